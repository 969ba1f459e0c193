// WebSocket (RFC 6455) as far as a push stream needs it: whole text frames out, control frames both ways. What clients send as
// text or data is skipped. Beast's own stream would keep buffers of its own for each of thousands who only listen.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace sluice::net::web_socket {

enum class frame : std::uint8_t { text = 1, close = 8, ping = 9, pong = 10 };

/// The answer to Sec-WebSocket-Key.
std::string accept_for(std::string_view key);

void append(std::string& out, frame kind, std::string_view payload = {});

/// Reads a client's frames, in pieces as they arrive. Keeps at most one control frame.
class reader {
public:
  /// Calls `on_control` for each ping, pong and close. False: the client breaks the protocol, and has to be cut off.
  bool take(std::string_view bytes, const std::function<void(frame, std::string)>& on_control);

private:
  std::string held_;       // the beginning of a frame that is not complete
  std::uint64_t skip_ = 0; // bytes left of a data frame
};

} // namespace sluice::net::web_socket
