// The client's side of a session: reads requests and writes the gate's own responses.
#pragma once

#include "api/gate/gate_thread.hpp"
#include "api/gate/proxy/relay.hpp"

#include <optional>
#include <string>

namespace sluice::gate {

/// The most that a request may send if it waits for its turn at the gate.
inline constexpr std::size_t held_body_bytes_max = std::size_t{64} * 1024;

/// For one thread. The coroutines throw boost::system::system_error when the client disconnects.
class client_connection {
public:
  client_connection(gate_thread& thread, stream& client, bool is_spare)
      : thread_{thread}, stream_{client}, is_spare_{is_spare} {}

  stream& io() { return stream_; }

  beast::flat_buffer& buffer() { return buffer_; }

  /// Reads the head of the next request. Returns false if the connection must end; a malformed request, or one over the
  /// connection limit, has then been answered.
  asio::awaitable<bool> read_head(request_parser& in);
  /// Empty: the body is too large to keep in memory.
  asio::awaitable<std::optional<std::string>> read_body(request_parser& in);
  /// Returns false if the connection must end.
  asio::awaitable<bool> respond(said response, request_parser& in);
  /// Call this before writing a response. Returns whether the connection can serve another request after it.
  bool finish_request(const request_parser& in);
  asio::awaitable<void> close();

  /// Whether the client has closed its side, for example after waiting too long.
  bool has_gone();

private:
  gate_thread& thread_;
  stream& stream_;
  beast::flat_buffer buffer_;
  bool is_spare_;
  bool is_unread_ = false; // the last request was not read to its end
};

} // namespace sluice::gate
