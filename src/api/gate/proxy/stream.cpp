#include "api/gate/proxy/stream.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <cerrno>
#include <new>
#include <utility>
#include <vector>

#include <netinet/tcp.h>
#include <openssl/x509v3.h>

namespace sluice::gate {

void throw_on(const error_code& error) {
  if (error)
    throw boost::system::system_error{error};
}

struct stream::layers : std::enable_shared_from_this<layers> {
  using clock = std::chrono::steady_clock;

  layers(asio::ip::tcp::socket socket, std::shared_ptr<asio::ssl::context> tls_context)
      : tcp{std::move(socket)}, timer{tcp.get_executor()}, context{std::move(tls_context)} {
    if (context)
      SSL_set_accept_state(add_tls());
  }

  /// OpenSSL uses the descriptor itself and frees its buffers while idle. Asio's TLS stream would keep four of 17 KB.
  SSL* add_tls() {
    error_code ignored;
    tcp.native_non_blocking(true, ignored);
    tls.reset(SSL_new(context->native_handle()));
    if (!tls)
      throw std::bad_alloc{};
    SSL_set_fd(tls.get(), tcp.native_handle());
    SSL_set_mode(tls.get(),
                 SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER | SSL_MODE_RELEASE_BUFFERS);
    SSL_set_options(tls.get(), SSL_OP_IGNORE_UNEXPECTED_EOF); // many peers close without TLS's close_notify
    SSL_set_read_ahead(tls.get(), 1);
    return tls.get();
  }

  /// Repeats an OpenSSL call until it returns a positive number or fails. Like any operation, it never completes inline.
  template <class Call>
  asio::awaitable<error_code> run_tls(Call call) {
    error_code error;
    bool has_waited = false;
    while (!error) {
      if (!tls || !tcp.is_open()) // the descriptor's number may belong to another file by now
        co_return make_error_code(asio::error::operation_aborted);
      ERR_clear_error();
      auto result = call(tls.get());
      if (result > 0)
        break;
      auto why = SSL_get_error(tls.get(), result);
      if (why == SSL_ERROR_WANT_READ || why == SSL_ERROR_WANT_WRITE) {
        has_waited = true;
        auto wanted = why == SSL_ERROR_WANT_READ ? asio::socket_base::wait_read : asio::socket_base::wait_write;
        co_await tcp.async_wait(wanted, asio::redirect_error(asio::use_awaitable, error));
      } else {
        error = tls_failure(why);
      }
    }
    if (!has_waited)
      co_await asio::post(tcp.get_executor(), asio::use_awaitable);
    co_return error;
  }

  static error_code tls_failure(int why) {
    if (why == SSL_ERROR_SYSCALL && errno != 0)
      return {errno, boost::system::system_category()};
    if (auto code = ERR_get_error(); why == SSL_ERROR_SSL && code != 0)
      return {static_cast<int>(code), asio::error::get_ssl_category()};
    return asio::error::eof;
  }

  /// Call `begin` and `end` around each operation.
  void begin() {
    ++running;
    watch_deadline();
  }

  void end(error_code& error) {
    --running;
    if (error && closed_by)
      error = closed_by;
  }

  /// A later deadline leaves the timer alone until it fires, so a busy connection makes no system calls for it.
  void watch_deadline() {
    if (running == 0 || deadline >= timer_at)
      return;
    timer_at = deadline;
    timer.expires_at(deadline);
    timer.async_wait([weak = weak_from_this()](const error_code& cancelled) {
      if (auto self = weak.lock(); self && !cancelled)
        self->on_timer();
    });
  }

  void on_timer() {
    timer_at = clock::time_point::max();
    if (running > 0 && clock::now() >= deadline)
      close(beast::error::timeout);
    else
      watch_deadline();
  }

  void close(const error_code& why) {
    if (!closed_by)
      closed_by = why;
    error_code ignored;
    tcp.close(ignored);
  }

  asio::ip::tcp::socket tcp;
  asio::steady_timer timer;
  std::shared_ptr<asio::ssl::context> context; // stays alive across a reload
  std::unique_ptr<SSL, decltype(&SSL_free)> tls{nullptr, &SSL_free};
  clock::time_point deadline = clock::time_point::max();
  clock::time_point timer_at = clock::time_point::max();
  unsigned running = 0;
  error_code closed_by;
};

stream::stream(asio::ip::tcp::socket socket, std::shared_ptr<asio::ssl::context> tls)
    : layers_{std::make_shared<layers>(std::move(socket), std::move(tls))} {}

stream::~stream() = default;

bool stream::is_secure() const {
  return layers_->context != nullptr;
}

asio::ip::tcp::socket& stream::socket() {
  return layers_->tcp;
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
  layers_->deadline = layers::clock::now() + timeout;
  layers_->watch_deadline();
}

void stream::expires_never() {
  layers_->deadline = layers::clock::time_point::max();
}

void stream::cancel() {
  error_code ignored;
  socket().cancel(ignored);
}

void stream::close() {
  layers_->close(asio::error::operation_aborted);
}

bool stream::is_closed() const {
  return layers_->closed_by.failed();
}

asio::awaitable<error_code> stream::connect(const host_port& to) {
  std::vector<asio::ip::tcp::endpoint> endpoints;
  error_code error;
  auto address = asio::ip::make_address(to.host, error);
  if (error) {
    asio::ip::tcp::resolver resolver{socket().get_executor()};
    auto port = std::to_string(to.port);
    auto found = co_await resolver.async_resolve(to.host, port, asio::redirect_error(asio::use_awaitable, error));
    for (const auto& entry : found)
      endpoints.push_back(entry.endpoint());
  } else {
    endpoints.emplace_back(address, to.port);
  }
  error_code ignored;
  for (const auto& endpoint : endpoints) {
    if (is_closed())
      co_return layers_->closed_by;
    socket().close(ignored); // after a failed attempt
    layers_->begin();
    co_await socket().async_connect(endpoint, asio::redirect_error(asio::use_awaitable, error));
    layers_->end(error);
    if (!error)
      break;
  }
  socket().set_option(asio::ip::tcp::no_delay{true}, ignored);
  co_return error;
}

asio::awaitable<error_code> stream::start_tls(std::shared_ptr<asio::ssl::context> trust, const std::string& name) {
  layers_->context = std::move(trust);
  auto* ssl = layers_->add_tls();
  SSL_set_connect_state(ssl);
  SSL_set_verify(ssl, SSL_VERIFY_PEER, nullptr);
  bool is_address = X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), name.c_str()) == 1; // SNI has only names
  if (!is_address && (SSL_set1_host(ssl, name.c_str()) != 1 || SSL_set_tlsext_host_name(ssl, name.c_str()) != 1))
    co_return make_error_code(asio::error::invalid_argument);
  layers_->begin();
  auto error = co_await layers_->run_tls(&SSL_do_handshake);
  layers_->end(error);
  co_return error;
}

asio::awaitable<void> stream::handshake() {
  if (!layers_->tls)
    co_return;
  expires_after(std::chrono::seconds{10});
  layers_->begin();
  auto error = co_await layers_->run_tls(&SSL_do_handshake);
  layers_->end(error);
  throw_on(error);
}

asio::awaitable<std::size_t> stream::read_some(asio::mutable_buffer into, error_code& error) {
  std::size_t size = 0;
  layers_->begin();
  auto read = [&](SSL* ssl) { return SSL_read_ex(ssl, into.data(), into.size(), &size); };
  if (layers_->tls && into.size() > 0)
    error = co_await layers_->run_tls(read);
  else
    size = co_await socket().async_read_some(into, asio::redirect_error(asio::use_awaitable, error));
  layers_->end(error);
  co_return size;
}

asio::awaitable<error_code> stream::write(std::string_view bytes) {
  error_code error;
  asio::const_buffer rest{bytes.data(), bytes.size()};
  layers_->begin();
  while (!error && rest.size() > 0) {
    std::size_t size = 0;
    auto write_some = [&](SSL* ssl) { return SSL_write_ex(ssl, rest.data(), rest.size(), &size); };
    if (layers_->tls)
      error = co_await layers_->run_tls(write_some);
    else
      size = co_await socket().async_write_some(rest, asio::redirect_error(asio::use_awaitable, error));
    rest += size;
  }
  layers_->end(error);
  co_return error;
}

asio::awaitable<void> stream::shut_down() {
  error_code ignored;
  if (layers_->tls) {
    expires_after(std::chrono::seconds{1});
    layers_->begin();
    auto notify = [](SSL* ssl) { return SSL_shutdown(ssl) < 0 ? -1 : 1; }; // does not wait for the peer's reply
    ignored = co_await layers_->run_tls(notify);
    layers_->end(ignored);
    layers_->tls.reset();
  }
  socket().shutdown(asio::ip::tcp::socket::shutdown_send, ignored);
}

} // namespace sluice::gate
