#include "gate/stream.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core/tcp_stream.hpp>

#include <optional>
#include <utility>

#include <netinet/tcp.h>

namespace sluice::gate {

void throw_on(const error_code& error) {
  if (error)
    throw boost::system::system_error{error};
}

struct stream::layers {
  layers(asio::ip::tcp::socket socket, std::shared_ptr<asio::ssl::context> context)
      : tcp{std::move(socket)}, certificate{std::move(context)} {
    if (certificate)
      tls.emplace(tcp, *certificate);
  }

  beast::tcp_stream tcp;
  std::shared_ptr<asio::ssl::context> certificate; // stays alive across a reload
  std::optional<asio::ssl::stream<beast::tcp_stream&>> tls;
};

stream::stream(asio::ip::tcp::socket socket, std::shared_ptr<asio::ssl::context> tls)
    : layers_{std::make_unique<layers>(std::move(socket), std::move(tls))} {}

stream::~stream() = default;

bool stream::is_secure() const {
  return layers_->certificate != nullptr;
}

asio::ip::tcp::socket& stream::socket() {
  return layers_->tcp.socket();
}

void stream::enable_keep_alive() {
  using idle_seconds = asio::detail::socket_option::integer<IPPROTO_TCP, TCP_KEEPIDLE>;
  using interval_seconds = asio::detail::socket_option::integer<IPPROTO_TCP, TCP_KEEPINTVL>;
  using probes = asio::detail::socket_option::integer<IPPROTO_TCP, TCP_KEEPCNT>;
  error_code ignored;
  socket().set_option(asio::ip::tcp::no_delay{true}, ignored);
  socket().set_option(asio::socket_base::keep_alive{true}, ignored);
  socket().set_option(idle_seconds{60}, ignored);
  socket().set_option(interval_seconds{15}, ignored);
  socket().set_option(probes{4}, ignored);
}

void stream::expires_after(std::chrono::milliseconds timeout) {
  layers_->tcp.expires_after(timeout);
}

void stream::expires_never() {
  layers_->tcp.expires_never();
}

void stream::cancel() {
  layers_->tcp.cancel();
}

asio::awaitable<void> stream::connect(const std::string& host, unsigned port, std::chrono::milliseconds timeout) {
  asio::ip::tcp::resolver resolver{socket().get_executor()};
  auto found = co_await resolver.async_resolve(host, std::to_string(port), asio::use_awaitable);
  expires_after(timeout);
  co_await layers_->tcp.async_connect(found, asio::use_awaitable);
  socket().set_option(asio::ip::tcp::no_delay{true});
}

asio::awaitable<void> stream::handshake() {
  if (!layers_->tls)
    co_return;
  expires_after(std::chrono::seconds{10});
  co_await layers_->tls->async_handshake(asio::ssl::stream_base::server, asio::use_awaitable);
}

asio::awaitable<std::size_t> stream::read_some(asio::mutable_buffer into, error_code& error) {
  if (layers_->tls)
    return layers_->tls->async_read_some(into, asio::redirect_error(asio::use_awaitable, error));
  return layers_->tcp.async_read_some(into, asio::redirect_error(asio::use_awaitable, error));
}

asio::awaitable<error_code> stream::write(std::string_view bytes) {
  error_code error;
  asio::const_buffer rest{bytes.data(), bytes.size()};
  while (!error && rest.size() > 0) {
    if (layers_->tls)
      rest += co_await layers_->tls->async_write_some(rest, asio::redirect_error(asio::use_awaitable, error));
    else
      rest += co_await layers_->tcp.async_write_some(rest, asio::redirect_error(asio::use_awaitable, error));
  }
  co_return error;
}

asio::awaitable<void> stream::shut_down() {
  error_code ignored;
  if (layers_->tls) {
    expires_after(std::chrono::seconds{1});
    co_await layers_->tls->async_shutdown(asio::redirect_error(asio::use_awaitable, ignored));
    layers_->tls.reset();
  }
  socket().shutdown(asio::ip::tcp::socket::shutdown_send, ignored);
}

} // namespace sluice::gate
