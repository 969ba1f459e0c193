#include "api/gate/proxy/relay.hpp"

#include <boost/asio/experimental/awaitable_operators.hpp>

#include <algorithm>

namespace sluice::gate {

namespace {

/// Reads larger pieces as long as the sender fills them: a download takes few system calls, and a quiet stream little memory.
class piece_reader {
public:
  piece_reader(stream& from, beast::flat_buffer& into) : from_{from}, into_{into} {}

  asio::awaitable<error_code> read() {
    error_code error;
    auto size = co_await from_.read_some(into_.prepare(wanted_), error);
    into_.commit(size);
    if (size == wanted_)
      wanted_ = std::min(4 * wanted_, piece_bytes_max);
    co_return error;
  }

private:
  stream& from_;
  beast::flat_buffer& into_;
  std::size_t wanted_ = first_read_bytes;
};

/// Decodes all body bytes in `buffer` into `storage`, however many chunks they came in.
template <bool IsRequest>
std::string_view decode_buffered(beast::flat_buffer& buffer, web::parser<IsRequest, web::buffer_body>& in,
                                 beast::flat_buffer& storage, error_code& error) {
  if (in.is_done() || buffer.size() == 0)
    return {};
  auto room = storage.prepare(buffer.size());
  auto& body = in.get().body();
  body.data = room.data();
  body.size = room.size();
  in.eager(true);
  buffer.consume(in.put(buffer.data(), error));
  if (error == web::error::need_more && buffer.size() <= head_bytes_max) // more would be an endless chunk header
    error = {};
  return {static_cast<const char*>(room.data()), room.size() - body.size};
}

/// Copies until either stream ends, then ends the opposite direction too.
asio::awaitable<void> pump(stream& from, beast::flat_buffer& buffer, stream& to, stream& upstream,
                           activity_reporter& activity) {
  piece_reader reader{from, buffer};
  for (error_code error; !error;) {
    error = co_await to.write(std::string_view(static_cast<const char*>(buffer.data().data()), buffer.size()));
    buffer.clear();
    if (error || upstream.is_closed())
      break;
    error = co_await reader.read();
    if (!error)
      activity.note();
  }
  upstream.close();
  from.cancel();
  to.cancel();
}

} // namespace

void activity_reporter::note() {
  auto now = std::chrono::steady_clock::now();
  if (!report_ || now - last_ < std::chrono::seconds{1})
    return;
  last_ = now;
  report_();
}

template <bool IsRequest>
asio::awaitable<relay_end> relay(stream& from, beast::flat_buffer& buffer, web::parser<IsRequest, web::buffer_body>& in,
                                 stream& to, const web::header<IsRequest>& head, std::chrono::seconds timeout,
                                 activity_reporter& activity) {
  message_writer writer{to, head};
  piece_reader reader{from, buffer};
  beast::flat_buffer storage;
  for (;;) {
    error_code error;
    auto piece = decode_buffered(buffer, in, storage, error);
    if (error)
      co_return relay_end(side::from, error);
    to.expires_after(timeout);
    error = co_await writer.write_body(piece, in.is_done());
    if (!error && in.is_done())
      co_return relay_end();
    if (error || to.is_closed())
      co_return relay_end(side::to, error ? error : make_error_code(asio::error::operation_aborted));
    activity.note();
    to.expires_after(stream_idle_timeout); // the opposite direction must not time out while this one waits
    from.expires_after(stream_idle_timeout);
    error = co_await reader.read();
    if (error == asio::error::eof)
      in.put_eof(error); // success if the end of the connection marks the end of the body
    if (error)
      co_return relay_end(side::from, error);
  }
}

template asio::awaitable<relay_end> relay<true>(stream&, beast::flat_buffer&, request_parser&, stream&,
                                                const web::header<true>&, std::chrono::seconds, activity_reporter&);
template asio::awaitable<relay_end> relay<false>(stream&, beast::flat_buffer&, response_parser&, stream&,
                                                 const web::header<false>&, std::chrono::seconds, activity_reporter&);

asio::awaitable<void> tunnel(stream& client, beast::flat_buffer& from_client, stream& upstream,
                             beast::flat_buffer& from_upstream, activity_reporter& activity) {
  client.expires_never();
  upstream.expires_never();
  return run_both(pump(client, from_client, upstream, upstream, activity),
                  pump(upstream, from_upstream, client, upstream, activity));
}

asio::awaitable<void> run_both(asio::awaitable<void> one, asio::awaitable<void> other) {
  return asio::experimental::awaitable_operators::operator&&(std::move(one), std::move(other));
}

} // namespace sluice::gate
