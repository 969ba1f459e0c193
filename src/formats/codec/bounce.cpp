#include "formats/codec/bounce.hpp"

#include "domain/event/rebooking/rebooking_relay.hpp"
#include "formats/codec/message.hpp"

#include <type_traits>

namespace sluice::codec {

std::optional<std::pair<event_number, std::string>> bounce(std::string_view note) {
  using relay = domain::rebooking_relay;
  std::optional<std::pair<event_number, relay::message>> reply;
  auto find_reply = [&reply]<class Body>([[maybe_unused]] const Body& body) {
    if constexpr (std::is_constructible_v<relay::message, Body>)
      reply = relay::failure_reply(body, errc::event_unknown);
  };
  if (auto decoded = decode<domain::event_message>(note))
    std::visit(find_reply, *decoded);
  if (!reply)
    return std::nullopt;
  return {{reply->first, std::visit([](const auto& body) { return encode(body); }, reply->second)}};
}

} // namespace sluice::codec
