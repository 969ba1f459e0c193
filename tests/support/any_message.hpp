// One type for everything that entities can be told and asked: tests and the simulator say anything to anybody, production
// does not.
#pragma once

#include "base/core/assert.hpp"
#include "domain/model/messages.hpp"

#include <boost/mp11.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

namespace sluice::test {

using message_types = boost::mp11::mp_unique<boost::mp11::mp_append<
    boost::mp11::mp_list<>, domain::event_message::variant, domain::event_query, domain::seat_block_message::variant,
    domain::area_message::variant, domain::session_message::variant, domain::session_query::variant,
    domain::catalogue_message::variant, domain::ranking_message, domain::consumers_message::variant,
    domain::consumers_query, domain::catalogue_query>>;

constexpr std::size_t message_type_count = boost::mp11::mp_size<message_types>::value;

template <class Body>
concept message_body = boost::mp11::mp_contains<message_types, Body>::value;

/// Immutable, and neither a std::variant nor a std::any: with those, every file that reads a message would compile the
/// copy constructors of ninety types.
class any_message {
public:
  any_message() : any_message{domain::pulse{}} {}

  template <message_body Body>
  any_message(Body body) : index_{index_of<Body>}, body_{std::make_shared<const Body>(std::move(body))} {}

  /// The position of its type in `message_types`.
  std::size_t index() const { return index_; }

  template <message_body Body>
  const Body* get_if() const {
    return index_ == index_of<Body> ? static_cast<const Body*>(body_.get()) : nullptr;
  }

  template <message_body Body>
  const Body& get() const {
    SLUICE_ASSERT(index_ == index_of<Body>, "the message is of another type");
    return *static_cast<const Body*>(body_.get());
  }

  template <class Visitor>
  auto visit(const Visitor& visitor) const {
    return boost::mp11::mp_with_index<message_type_count>(index_, [&](auto index) {
      return visitor(*static_cast<const boost::mp11::mp_at<message_types, decltype(index)>*>(body_.get()));
    });
  }

private:
  template <class Body>
  static constexpr std::size_t index_of = boost::mp11::mp_find<message_types, Body>::value;

  std::size_t index_;
  std::shared_ptr<const void> body_;
};

/// As one of `Message`'s alternatives; empty if it is none of them.
template <class Message>
std::optional<Message> narrowed(const any_message& m) {
  return m.visit([]<class Body>(const Body& body) -> std::optional<Message> {
    if constexpr (domain::is_one_of<Body, Message>)
      return Message{body};
    else
      return std::nullopt;
  });
}

/// Of a variant, or of a variant of variants such as `domain::tell::body`.
template <class... Messages>
any_message widened(const std::variant<Messages...>& m) {
  return std::visit(
      []<class Body>(const Body& body) -> any_message {
        if constexpr (message_body<Body>)
          return body;
        else
          return widened(body);
      },
      m);
}

bool is_query(const any_message& m);

/// Whether entities of this kind can be told it.
bool is_told(entity_kind kind, const any_message& m);

/// Empty for a tell, which has no bytes.
std::string bytes_of(const any_message& m);

bool has_bytes(const any_message& m);

} // namespace sluice::test
