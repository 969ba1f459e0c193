#include "api/http/push/push_framing.hpp"

#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "base/net/response.hpp"
#include "base/net/web_socket.hpp"

#include <array>
#include <charconv>

namespace sluice::http {

namespace {

std::string event_stream_head(std::string_view fields, std::string_view) {
  std::string head = "HTTP/1.1 200 OK\r\nDate: ";
  head += net::http_date();
  head += "\r\nContent-Type: text/event-stream\r\nCache-Control: no-store, no-transform\r\n"
          "X-Accel-Buffering: no\r\nConnection: close\r\n";
  head += fields;
  return head + "\r\n";
}

/// Each client gets another delay, so that those of a stopped node do not return all at once.
std::string retry_field(std::chrono::milliseconds spread) {
  std::uint32_t jitter = 0;
  crypto::fill_random(&jitter, sizeof(jitter));
  return "retry: " + std::to_string(1'000 + jitter % spread.count()) + "\n\n";
}

std::string server_sent_event(std::string_view event, std::string_view id, std::string_view json, bool) {
  std::string bytes;
  bytes.reserve(event.size() + id.size() + json.size() + 40); // with room for the framing of a chunk
  bytes += "event: ";
  bytes += event;
  if (!id.empty())
    (bytes += "\nid: ") += id;
  ((bytes += "\ndata: ") += json) += "\n\n";
  return bytes;
}

std::string web_socket_head(std::string_view fields, std::string_view accept) {
  std::string head =
      "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ";
  ((head += accept) += "\r\n") += fields;
  return head + "\r\n";
}

std::string web_socket_event(std::string_view event, std::string_view id, std::string_view json, bool last) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("event", event);
  if (!id.empty())
    w.field("id", id);
  w.key("data").raw(json).end_object();
  std::string frames;
  net::web_socket::append(frames, net::web_socket::frame::text, text);
  if (last)
    net::web_socket::append(frames, net::web_socket::frame::close, "\x03\xE8"); // 1000: all is said
  return frames;
}

std::string ping() {
  std::string frame;
  net::web_socket::append(frame, net::web_socket::frame::ping);
  return frame;
}

std::string close_for_retry() {
  std::string frame;
  net::web_socket::append(frame, net::web_socket::frame::close, "\x03\xF5"); // 1013: try again later
  return frame;
}

} // namespace

const push_framing push_framing::server_sent{event_stream_head,
                                             server_sent_event,
                                             retry_field,
                                             [] { return std::string{": still here\n\n"}; },
                                             [] { return std::string{": reconnect\n\n"}; },
                                             false};
const push_framing push_framing::web_socket{web_socket_head,
                                            web_socket_event,
                                            [](std::chrono::milliseconds) { return std::string{}; },
                                            ping,
                                            close_for_retry,
                                            true};

void frame_as_chunk(std::string& bytes, bool last) {
  if (!bytes.empty()) {
    std::array<char, 16> digits{};
    auto* end = std::to_chars(digits.data(), digits.data() + digits.size(), bytes.size(), 16).ptr;
    bytes.insert(0, std::string{digits.data(), end} + "\r\n").append("\r\n");
  }
  if (last)
    bytes += "0\r\n\r\n";
}

} // namespace sluice::http
