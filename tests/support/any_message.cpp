#include "support/any_message.hpp"

#include "formats/codec/message.hpp"

namespace sluice::test {

namespace {

template <class Message>
bool is_alternative_of(const any_message& m) {
  return m.visit([]<class Body>(const Body&) { return domain::is_one_of<Body, Message>; });
}

} // namespace

bool is_query(const any_message& m) {
  return is_alternative_of<domain::event_query>(m) || is_alternative_of<domain::session_query>(m) ||
         is_alternative_of<domain::consumers_query>(m) || is_alternative_of<domain::catalogue_query>(m);
}

bool is_told(entity_kind kind, const any_message& m) {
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

std::string bytes_of(const any_message& m) {
  return m.visit([]<class Body>(const Body& body) -> std::string {
    if constexpr (codec::is_message<Body>)
      return codec::encode(body);
    else
      return {};
  });
}

bool has_bytes(const any_message& m) {
  return m.visit([]<class Body>(const Body&) { return codec::is_message<Body>; });
}

} // namespace sluice::test
