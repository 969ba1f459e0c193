#include "gate/relay.hpp"

#include <boost/asio/experimental/awaitable_operators.hpp>

#include <array>
#include <memory>

#include <sys/socket.h>

namespace sluice::gate {

namespace {

/// A site can reject an upload without reading it to the end.
bool has_rejected(stream& site) {
  std::array<char, 10> begin{}; // "HTTP/1.1 4"
  auto got = recv(site.socket().native_handle(), begin.data(), begin.size(), MSG_PEEK | MSG_DONTWAIT);
  return got == static_cast<ssize_t>(begin.size()) && (begin.back() == '4' || begin.back() == '5');
}

std::string_view buffered(const beast::flat_buffer& buffer) {
  return {static_cast<const char*>(buffer.data().data()), buffer.size()};
}

/// Copies until either stream ends, then cancels the opposite direction.
asio::awaitable<void> pump(stream& from, stream& to) {
  auto chunk = std::make_unique<char[]>(chunk_bytes);
  error_code error;
  while (!error) {
    auto size = co_await from.read_some(asio::buffer(chunk.get(), chunk_bytes), error);
    if (!error)
      error = co_await to.write(std::string_view(chunk.get(), size));
  }
  from.cancel();
  to.cancel();
}

} // namespace

template <bool IsRequest>
asio::awaitable<relay_end> relay(stream& from, beast::flat_buffer& buffer, web::parser<IsRequest, web::buffer_body>& in,
                                 stream& to, const web::header<IsRequest>& head, std::chrono::seconds timeout) {
  message_writer<IsRequest> writer{to, head};
  auto chunk = std::make_unique<char[]>(chunk_bytes);
  to.expires_after(timeout);
  error_code error = co_await writer.write_head();
  for (bool is_last = false; !error && !is_last;) {
    if (IsRequest && has_rejected(to))
      co_return relay_end{side::to, error_code{}};
    std::size_t filled = 0;
    if (!in.is_done()) {
      in.get().body().data = chunk.get();
      in.get().body().size = chunk_bytes;
      from.expires_after(stream_idle_timeout);
      error_code read_error = co_await read_message<IsRequest>(from, buffer, in, read_until::progress);
      if (read_error && read_error != web::error::need_buffer)
        co_return relay_end{side::from, read_error};
      filled = chunk_bytes - in.get().body().size;
      if (filled == 0 && !in.is_done())
        continue;
    }
    is_last = in.is_done();
    to.expires_after(timeout);
    error = co_await writer.write_body(std::string_view(chunk.get(), filled), is_last);
  }
  co_return error ? relay_end{side::to, error} : relay_end{};
}

template asio::awaitable<relay_end> relay<true>(stream&, beast::flat_buffer&, request_parser&, stream&,
                                                const web::header<true>&, std::chrono::seconds);
template asio::awaitable<relay_end> relay<false>(stream&, beast::flat_buffer&, response_parser&, stream&,
                                                 const web::header<false>&, std::chrono::seconds);

asio::awaitable<void> tunnel(stream& one, beast::flat_buffer& from_one, stream& other, beast::flat_buffer& from_other) {
  using namespace asio::experimental::awaitable_operators;
  one.expires_never();
  other.expires_never();
  throw_on(co_await other.write(buffered(from_one)));
  throw_on(co_await one.write(buffered(from_other)));
  co_await (pump(one, other) && pump(other, one));
}

} // namespace sluice::gate
