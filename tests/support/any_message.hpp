// One type for everything that entities can be told and asked: tests and the simulator say anything to anybody, production
// does not.
#pragma once

#include "domain/messages.hpp"
#include "formats/codec/message.hpp"

#include <boost/mp11.hpp>

#include <any>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <variant>

namespace sluice::test {

using message_types = boost::mp11::mp_unique<boost::mp11::mp_append<
    boost::mp11::mp_list<>, domain::event_message::variant, domain::event_query, domain::seat_block_message::variant,
    domain::area_message::variant, domain::session_message::variant, domain::session_query::variant,
    domain::catalogue_message::variant, domain::ranking_message, domain::consumers_message::variant,
    domain::consumers_query>>;

constexpr std::size_t message_type_count = boost::mp11::mp_size<message_types>::value;

template <class Body>
concept message_body = boost::mp11::mp_contains<message_types, Body>::value;

/// Not a std::variant: one of ninety alternatives adds a minute to the compile time of every file that copies it.
class any_message {
public:
  any_message() : any_message{domain::pulse{}} {}

  template <message_body Body>
  any_message(Body body) : index_{boost::mp11::mp_find<message_types, Body>::value}, body_{std::move(body)} {}

  /// The position of its type in `message_types`.
  std::size_t index() const { return index_; }

  template <message_body Body>
  Body* get_if() {
    return std::any_cast<Body>(&body_);
  }

  template <message_body Body>
  const Body* get_if() const {
    return std::any_cast<Body>(&body_);
  }

  template <message_body Body>
  const Body& get() const {
    return std::any_cast<const Body&>(body_);
  }

  template <class Visitor>
  auto visit(const Visitor& visitor) const {
    return boost::mp11::mp_with_index<message_type_count>(
        index_, [&](auto index) { return visitor(this->get<boost::mp11::mp_at<message_types, decltype(index)>>()); });
  }

private:
  std::size_t index_;
  std::any body_;
};

template <class Message>
bool is_alternative_of(const any_message& m) {
  return m.visit([]<class Body>(const Body&) { return domain::is_one_of<Body, Message>; });
}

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

inline bool is_query(const any_message& m) {
  return is_alternative_of<domain::event_query>(m) || is_alternative_of<domain::session_query>(m) ||
         is_alternative_of<domain::consumers_query>(m);
}

/// Whether entities of this kind can be told it.
inline bool is_told(entity_kind kind, const any_message& m) {
  switch (kind) {
  case entity_kind::event:
    return is_alternative_of<domain::event_message>(m);
  case entity_kind::seat_block:
    return is_alternative_of<domain::seat_block_message>(m);
  case entity_kind::area:
    return is_alternative_of<domain::area_message>(m);
  case entity_kind::session:
    return is_alternative_of<domain::session_message>(m);
  case entity_kind::catalogue:
    return is_alternative_of<domain::catalogue_message>(m);
  case entity_kind::ranking:
    return is_alternative_of<domain::ranking_message>(m);
  case entity_kind::consumers:
    return is_alternative_of<domain::consumers_message>(m);
  }
  return false;
}

/// Empty for a tell, which has no bytes.
inline std::string bytes_of(const any_message& m) {
  return m.visit([]<class Body>(const Body& body) -> std::string {
    if constexpr (codec::is_message<Body>)
      return codec::encode(body);
    else
      return {};
  });
}

inline bool has_bytes(const any_message& m) {
  return m.visit([]<class Body>(const Body&) { return codec::is_message<Body>; });
}

} // namespace sluice::test
