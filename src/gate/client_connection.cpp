#include "gate/client_connection.hpp"

#include "gate/answers.hpp"
#include "gate/head_rules.hpp"

#include <memory>
#include <utility>

#include <poll.h>

namespace sluice::gate {

asio::awaitable<bool> client_connection::read_head(request_parser& in) {
  constexpr std::chrono::seconds idle_timeout{75};
  constexpr std::chrono::seconds spare_timeout{5};
  in.header_limit(head_bytes_max);
  in.body_limit(boost::none);
  stream_.expires_after(is_spare_ ? spare_timeout : idle_timeout);
  error_code error = co_await read_message<true>(stream_, buffer_, in, read_until::head);
  if (error == web::error::end_of_stream || error == asio::error::connection_reset || error == beast::error::timeout ||
      error == asio::error::eof || error == asio::error::operation_aborted)
    co_return false;
  if (error || !is_end_clear(in.get()) || !to_origin_form(in.get())) {
    co_await respond(answer_for(trouble::wrong_request, in.get()), in);
    co_return false;
  }
  if (is_spare_)
    co_return co_await respond(answer_for(trouble::too_busy, in.get()), in);
  expects_continue_ = beast::iequals(in.get()[web::field::expect], "100-continue");
  in.get().erase(web::field::expect);
  co_return true;
}

asio::awaitable<void> client_connection::ask_for_body() {
  if (std::exchange(expects_continue_, false))
    throw_on(co_await stream_.write("HTTP/1.1 100 Continue\r\n\r\n"));
}

asio::awaitable<std::optional<std::string>> client_connection::read_body(request_parser& in) {
  constexpr std::size_t body_bytes_max = 64 * 1024;
  co_await ask_for_body();
  std::string body(body_bytes_max + 1, '\0');
  in.get().body().data = body.data();
  in.get().body().size = body.size();
  while (!in.is_done() && in.get().body().size > 0) {
    error_code error = co_await read_message<true>(stream_, buffer_, in, read_until::progress);
    if (error != web::error::need_buffer)
      throw_on(error);
  }
  body.resize(body.size() - in.get().body().size);
  if (body.size() > body_bytes_max)
    co_return std::nullopt;
  body.shrink_to_fit(); // the request may wait for a long time
  co_return body;
}

bool client_connection::finish_request(const request_parser& in) {
  is_unread_ = !in.is_done();
  bool is_crowded = shared_.connections > shared_.how.connections_max / 4 * 3;
  return in.is_header_done() && !is_unread_ && in.get().keep_alive() && !is_spare_ && !is_crowded;
}

asio::awaitable<bool> client_connection::respond(said response, request_parser& in) {
  bool keep_alive = finish_request(in);
  drop_hop_fields(response);
  response.version(11);
  response.keep_alive(keep_alive);
  response.prepare_payload();
  stream_.expires_after(std::chrono::seconds{10});
  response_writer writer{stream_, std::move(response.base())};
  if (in.get().method() == web::verb::head)
    throw_on(co_await writer.write_head());
  else
    throw_on(co_await writer.write_body(response.body(), true));
  co_return keep_alive;
}

asio::awaitable<void> client_connection::close() {
  co_await stream_.shut_down();
  if (!is_unread_)
    co_return;
  // Closing a socket with unread data resets the connection, possibly before the client has read the response.
  constexpr std::size_t discarded_bytes_max = 1 << 20;
  auto chunk = std::make_unique<char[]>(chunk_bytes);
  error_code error;
  stream_.expires_after(std::chrono::seconds{2});
  for (std::size_t discarded = 0; !error && discarded < discarded_bytes_max;)
    discarded += co_await stream_.read_some(asio::buffer(chunk.get(), chunk_bytes), error);
}

bool client_connection::has_gone() {
  pollfd p{stream_.socket().native_handle(), POLLRDHUP, 0};
  return poll(&p, 1, 0) > 0;
}

} // namespace sluice::gate
