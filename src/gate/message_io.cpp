#include "gate/message_io.hpp"

#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/read_size.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/serializer.hpp>

#include <optional>
#include <string>
#include <utility>

namespace sluice::gate {

template <bool IsRequest>
asio::awaitable<error_code> read_message(stream& from, beast::flat_buffer& buffer, web::basic_parser<IsRequest>& parser,
                                         read_until goal) {
  constexpr std::size_t read_bytes_max = 64 * 1024;
  parser.eager(goal == read_until::end);
  error_code error;
  for (bool needs_more = buffer.size() == 0;;) {
    if (needs_more) {
      auto size = co_await from.read_some(buffer.prepare(beast::read_size(buffer, read_bytes_max)), error);
      buffer.commit(size);
      if (error == asio::error::eof) {
        error = web::error::end_of_stream;
        if (parser.got_some())
          parser.put_eof(error); // success if the end of the connection marks the end of the body
        co_return error;
      }
      if (error)
        co_return error;
    }
    buffer.consume(parser.put(buffer.data(), error));
    if (error && error != web::error::need_more)
      co_return error;
    if (!error &&
        (goal == read_until::progress || (goal == read_until::head ? parser.is_header_done() : parser.is_done())))
      co_return error;
    needs_more = error || buffer.size() == 0;
    error = {};
  }
}

template asio::awaitable<error_code> read_message(stream&, beast::flat_buffer&, web::basic_parser<true>&, read_until);
template asio::awaitable<error_code> read_message(stream&, beast::flat_buffer&, web::basic_parser<false>&, read_until);

template <bool IsRequest>
struct message_writer<IsRequest>::state {
  explicit state(web::header<IsRequest> head) : message{std::move(head)} {}

  /// Takes what the serializer has ready, as one buffer: one system call, or one TLS record. Empty: there is nothing.
  std::optional<std::string> take(error_code& error) {
    std::optional<std::string> bytes;
    serializer.next(error, [&bytes](error_code&, const auto& buffers) { bytes = beast::buffers_to_string(buffers); });
    if (bytes)
      serializer.consume(bytes->size());
    return bytes;
  }

  web::message<IsRequest, web::buffer_body> message;
  web::serializer<IsRequest, web::buffer_body> serializer{message};
};

template <bool IsRequest>
message_writer<IsRequest>::message_writer(stream& to, web::header<IsRequest> head)
    : to_{to}, state_{std::make_unique<state>(std::move(head))} {}

template <bool IsRequest>
message_writer<IsRequest>::~message_writer() = default;

template <bool IsRequest>
asio::awaitable<error_code> message_writer<IsRequest>::write_head() {
  return flush(true);
}

template <bool IsRequest>
asio::awaitable<error_code> message_writer<IsRequest>::write_body(std::string_view piece, bool is_last) {
  auto& body = state_->message.body();
  body.data = piece.empty() ? nullptr : const_cast<char*>(piece.data()); // the serializer only reads it
  body.size = piece.size();
  body.more = !is_last;
  return flush(false);
}

template <bool IsRequest>
asio::awaitable<error_code> message_writer<IsRequest>::flush(bool head_only) {
  auto& serializer = state_->serializer;
  serializer.split(head_only);
  error_code error;
  while (!error && !(head_only ? serializer.is_header_done() : serializer.is_done())) {
    auto bytes = state_->take(error);
    if (bytes)
      error = co_await to_.write(*bytes);
  }
  if (error == web::error::need_buffer) // the piece is written, and more will follow
    error = {};
  co_return error;
}

template class message_writer<true>;
template class message_writer<false>;

} // namespace sluice::gate
