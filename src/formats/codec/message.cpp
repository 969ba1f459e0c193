#include "formats/codec/message.hpp"

#include "domain/model/feature_level.hpp"
#include "formats/codec/json_of.hpp"

#include <google/protobuf/io/coded_stream.h>

namespace sluice::codec {

template <class Message>
std::optional<Message> decode(std::string_view bytes) {
  std::optional<Message> found{std::in_place};
  auto is_active = [](const auto& body) { return domain::level_of(body) <= domain::feature_level(); };
  if (!wire::read(bytes, *found) || !std::visit(is_active, *found))
    found.reset();
  return found;
}

template std::optional<domain::event_message> decode(std::string_view);
template std::optional<domain::event_query> decode(std::string_view);
template std::optional<domain::seat_block_message> decode(std::string_view);
template std::optional<domain::area_message> decode(std::string_view);
template std::optional<domain::session_message> decode(std::string_view);
template std::optional<domain::session_query> decode(std::string_view);
template std::optional<domain::catalogue_message> decode(std::string_view);
template std::optional<domain::catalogue_query> decode(std::string_view);
template std::optional<domain::ranking_message> decode(std::string_view);
template std::optional<domain::consumers_message> decode(std::string_view);
template std::optional<domain::consumers_query> decode(std::string_view);

bool is_message_for(entity_kind kind, std::string_view bytes) {
  switch (kind) {
  case entity_kind::event:
    return decode<domain::event_message>(bytes).has_value();
  case entity_kind::seat_block:
    return decode<domain::seat_block_message>(bytes).has_value();
  case entity_kind::area:
    return decode<domain::area_message>(bytes).has_value();
  case entity_kind::session:
    return decode<domain::session_message>(bytes).has_value();
  case entity_kind::catalogue:
    return decode<domain::catalogue_message>(bytes).has_value();
  case entity_kind::ranking:
    return decode<domain::ranking_message>(bytes).has_value();
  case entity_kind::consumers:
    return decode<domain::consumers_message>(bytes).has_value();
  }
  return false;
}

bool is_query_for(entity_kind kind, std::string_view bytes) {
  if (kind == entity_kind::event)
    return decode<domain::event_query>(bytes).has_value();
  if (kind == entity_kind::catalogue)
    return decode<domain::catalogue_query>(bytes).has_value();
  if (kind == entity_kind::consumers)
    return decode<domain::consumers_query>(bytes).has_value();
  return kind == entity_kind::session && decode<domain::session_query>(bytes).has_value();
}

bool is_from_newer_version(std::string_view bytes) {
  for (auto kind : entity_kinds)
    if (is_message_for(kind, bytes) || is_query_for(kind, bytes))
      return false;
  return is_well_formed("Message", bytes);
}

bool is_exclusive(std::string_view bytes) {
  constexpr int wire_type_bits = 3;
  google::protobuf::io::CodedInputStream in{reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                            static_cast<int>(bytes.size())};
  auto number = in.ReadTag() >> wire_type_bits;
  if (number != domain::control_event::wire_number)
    return number == domain::define_event::wire_number || number == domain::erase_users::wire_number;
  auto command = decode<domain::event_message>(bytes);
  const auto* control = command ? std::get_if<domain::control_event>(&*command) : nullptr;
  return control != nullptr && control->action == domain::event_action::remove;
}

std::string describe_message(std::string_view bytes) {
  return json_of("Message", bytes, "sluice.proto.EventDefinition.sections");
}

std::string encode(const domain::charge& c) {
  return wire::write(c);
}

std::optional<domain::charge> decode_charge(std::string_view bytes) {
  std::optional<domain::charge> found{std::in_place};
  if (!wire::read(bytes, *found))
    found.reset();
  return found;
}

std::string charge_key(const reservation_id& id, domain::charge_step step) {
  std::string key{reinterpret_cast<const char*>(id.bytes.data()), id.bytes.size()};
  key += static_cast<char>(step);
  return key;
}

} // namespace sluice::codec
