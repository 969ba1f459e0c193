// How the events of a push stream look on the wire: as server-sent events, or as WebSocket messages with the same content.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

namespace sluice::http {

struct push_framing {
  std::string (*head)(std::string_view fields, std::string_view accept) = nullptr; // the response's header
  std::string (*event)(std::string_view event, std::string_view id, std::string_view json, bool last) = nullptr;
  std::string (*retry_within)(std::chrono::milliseconds spread) = nullptr; // when to return, should the stream end
  std::string (*still_here)() = nullptr;
  std::string (*reconnect)() = nullptr; // the last bytes of a stream that its client should open again
  bool is_answered = false;             // the client sends frames, too

  static const push_framing server_sent;
  static const push_framing web_socket;
};

/// Puts the bytes into the chunked transfer coding, and ends the response after the `last` ones.
void frame_as_chunk(std::string& bytes, bool last);

} // namespace sluice::http
