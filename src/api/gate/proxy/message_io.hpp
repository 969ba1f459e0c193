// Reads and writes HTTP messages on a `stream`. The caller sets the stream's deadline.
#pragma once

#include "api/gate/proxy/stream.hpp"

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/message.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::gate {

namespace web = boost::beast::http;

/// Most messages fit, and a connection that waits holds no more than this.
constexpr std::size_t first_read_bytes = 4 * 1024;

enum class read_until : std::uint8_t { progress, head, end };

/// Feeds `parser` from `buffer`, and refills that from `from`. Fails with the same errors as `web::async_read_some`.
/// Instantiated for requests and for responses in the source file.
template <bool IsRequest>
asio::awaitable<error_code> read_message(stream& from, beast::flat_buffer& buffer, web::basic_parser<IsRequest>& parser,
                                         read_until goal);

/// Writes one message. The body is chunked if the head says so. Each call is one write to the stream.
class message_writer {
public:
  message_writer(stream& to, const web::request_header<>& head);
  message_writer(stream& to, const web::response_header<>& head);

  asio::awaitable<error_code> write_head();
  /// Writes the head too, unless an earlier call did.
  asio::awaitable<error_code> write_body(std::string_view piece, bool is_last);

private:
  void add_fields(const web::fields& fields);
  asio::awaitable<error_code> flush();

  stream& to_;
  std::string unsent_;
  bool is_chunked_ = false;
};

} // namespace sluice::gate
