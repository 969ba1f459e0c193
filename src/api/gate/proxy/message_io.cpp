#include "api/gate/proxy/message_io.hpp"

#include <boost/beast/http/error.hpp>
#include <boost/beast/http/rfc7230.hpp>

#include <array>
#include <charconv>

namespace sluice::gate {

template <bool IsRequest>
asio::awaitable<error_code> read_message(stream& from, beast::flat_buffer& buffer, web::basic_parser<IsRequest>& parser,
                                         read_until goal) {
  parser.eager(goal == read_until::end);
  error_code error;
  for (bool needs_more = buffer.size() == 0;;) {
    if (needs_more) {
      auto size = co_await from.read_some(buffer.prepare(first_read_bytes), error);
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

message_writer::message_writer(stream& to, const web::request_header<>& head) : to_{to} {
  unsent_.append(head.method_string().data(), head.method_string().size()) += ' ';
  unsent_.append(head.target().data(), head.target().size()) += " HTTP/1.1\r\n";
  add_fields(head);
}

message_writer::message_writer(stream& to, const web::response_header<>& head)
    : to_{to}, unsent_{"HTTP/1.1 " + std::to_string(head.result_int()) + ' '} {
  unsent_.append(head.reason().data(), head.reason().size()) += "\r\n";
  add_fields(head);
}

void message_writer::add_fields(const web::fields& fields) {
  for (const auto& field : fields) {
    unsent_.append(field.name_string().data(), field.name_string().size()) += ": ";
    unsent_.append(field.value().data(), field.value().size()) += "\r\n";
    if (field.name() == web::field::transfer_encoding)
      for (const auto& coding : web::token_list{field.value()})
        is_chunked_ = beast::iequals(coding, "chunked"); // the last one counts
  }
  unsent_ += "\r\n";
}

asio::awaitable<error_code> message_writer::write_head() {
  return flush();
}

asio::awaitable<error_code> message_writer::write_body(std::string_view piece, bool is_last) {
  if (!is_chunked_ && unsent_.empty())
    return to_.write(piece);
  if (!is_chunked_) {
    unsent_ += piece;
  } else if (!piece.empty()) {
    std::array<char, 2 * sizeof(std::size_t)> size{};
    unsent_.append(size.data(), std::to_chars(size.data(), size.data() + size.size(), piece.size(), 16).ptr);
    ((unsent_ += "\r\n") += piece) += "\r\n";
  }
  if (is_chunked_ && is_last)
    unsent_ += "0\r\n\r\n";
  return flush();
}

asio::awaitable<error_code> message_writer::flush() {
  error_code error = co_await to_.write(unsent_);
  unsent_.clear();
  co_return error;
}

} // namespace sluice::gate
