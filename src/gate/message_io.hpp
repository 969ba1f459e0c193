// Reads and writes HTTP messages on a `stream` with Beast's parser and serializer. The caller sets the stream's deadline.
// The templates are instantiated once, for requests and for responses, in the source file.
#pragma once

#include "gate/stream.hpp"

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/message.hpp>

#include <memory>
#include <string_view>

namespace sluice::gate {

namespace web = boost::beast::http;

enum class read_until : std::uint8_t { progress, head, end };

/// Feeds `parser` from `buffer`, and refills that from `from`. Fails with the same errors as `web::async_read_some`.
template <bool IsRequest>
asio::awaitable<error_code> read_message(stream& from, beast::flat_buffer& buffer, web::basic_parser<IsRequest>& parser,
                                         read_until goal);

/// Writes one message. The body is chunked if the head says so.
template <bool IsRequest>
class message_writer {
public:
  message_writer(stream& to, web::header<IsRequest> head);
  ~message_writer();

  asio::awaitable<error_code> write_head();
  /// Writes the head first, unless `write_head` did.
  asio::awaitable<error_code> write_body(std::string_view piece, bool is_last);

private:
  struct state;

  asio::awaitable<error_code> flush(bool head_only);

  stream& to_;
  std::unique_ptr<state> state_;
};

extern template class message_writer<true>;
extern template class message_writer<false>;

using request_writer = message_writer<true>;
using response_writer = message_writer<false>;

} // namespace sluice::gate
