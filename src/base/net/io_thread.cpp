#include "base/net/io_thread.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include <pthread.h>
#include <sys/socket.h>

namespace sluice::net {

namespace {

using reuse_port = asio::detail::socket_option::boolean<SOL_SOCKET, SO_REUSEPORT>;

constexpr std::chrono::milliseconds tick_every{20};
constexpr std::chrono::milliseconds sweep_every{500};
constexpr std::uint64_t spare_max = 64;   // descriptors are kept free for them
constexpr unsigned accepts_per_turn = 16; // of the event loop; as much work as one TLS handshake

} // namespace

void require_free(const asio::ip::tcp::endpoint& at) {
  asio::io_context context;
  asio::ip::tcp::acceptor probe{context, at.protocol()};
  probe.set_option(asio::socket_base::reuse_address{true});
  probe.bind(at);
}

io_thread::io_thread(edge& shared, const asio::ip::tcp::endpoint& at)
    : shared_{shared}, acceptor_{context_}, tick_{context_, tick_every, [this] { return tick(); }},
      sweep_{context_, sweep_every, [this] { return sweep(); }}, accept_pause_{context_},
      handshakes_{context_, shared}, now_{std::chrono::steady_clock::now()} {
  acceptor_.open(at.protocol());
  acceptor_.set_option(asio::socket_base::reuse_address{true});
  acceptor_.set_option(reuse_port{true});
  acceptor_.non_blocking(true);
  acceptor_.set_option(asio::socket_base::enable_connection_aborted{true}); // or Asio would wait for the next one
  acceptor_.bind(at);
  acceptor_.listen(65'535); // the kernel lowers it to net.core.somaxconn
}

io_thread::~io_thread() {
  stop();
  join();
}

void io_thread::start(const std::string& name) {
  thread_ = std::thread{[this, name] {
    pthread_setname_np(pthread_self(), name.c_str());
    accept();
    tick_.start();
    auto work = asio::make_work_guard(context_);
    context_.run();
    handshakes_.clear();
    connections_.clear();
  }};
}

void io_thread::drain() {
  asio::post(context_, [this] {
    draining_ = true;
    boost::system::error_code ignored;
    acceptor_.close(ignored);
    accept_pause_.cancel();
  });
}

void io_thread::close_idle() {
  asio::post(context_, [this] {
    auto all = connections_;
    for (auto& c : all)
      if (c->is_idle())
        c->close();
  });
}

void io_thread::stop() {
  asio::post(context_, [this] {
    stopping_ = true;
    boost::system::error_code ignored;
    acceptor_.close(ignored);
    accept_pause_.cancel();
    auto all = connections_;
    for (auto& c : all)
      c->close();
    context_.stop();
  });
}

void io_thread::join() {
  if (thread_.joinable())
    thread_.join();
}

void io_thread::accept() {
  acceptor_.async_accept(
      context_, [this](const boost::system::error_code& ec, tcp_socket socket) { on_accept(ec, std::move(socket)); });
}

void io_thread::on_accept(const boost::system::error_code& ec, tcp_socket socket) {
  if (stopping_ || draining_)
    return;
  if (ec) {
    // Probably out of file descriptors: pause, or the loop would spin until one is free.
    ++shared_.figures.accept_errors;
    if (ec == boost::system::errc::too_many_files_open || ec == boost::system::errc::too_many_files_open_in_system)
      shared_.figures.out_of_descriptors.note(std::chrono::steady_clock::now());
    accept_pause_.expires_after(std::chrono::milliseconds{100});
    accept_pause_.async_wait([this](const boost::system::error_code& cancelled) {
      if (!cancelled)
        accept();
    });
    return;
  }
  add_connection(std::move(socket));
  // A busy thread's turn takes milliseconds. With one connection in each, a crowd would wait in the backlog for seconds.
  for (unsigned accepted = 1; accepted < accepts_per_turn; ++accepted) {
    boost::system::error_code none; // an error recurs in the asynchronous call
    auto next = acceptor_.accept(context_, none);
    if (none)
      break;
    add_connection(std::move(next));
  }
  accept();
}

void io_thread::add_connection(tcp_socket socket) {
  now_ = std::chrono::steady_clock::now();
  boost::system::error_code gone;
  auto peer = socket.remote_endpoint(gone);
  if (gone)
    return;
  ++shared_.figures.connections_total;
  auto address = peer.address().to_string();
  auto client = client_address::from(address).value_or(client_address{});
  bool counted = shared_.counts(client);
  // Streams left `connections`, but each one uses a file descriptor, too.
  bool is_at_limit = shared_.figures.connections + shared_.figures.streams >= shared_.limits.connections_max;
  bool is_preferred = shared_.prefers(client, now_);
  if (is_at_limit)
    shared_.figures.limit_reached.note(now_);
  if (is_at_limit && is_preferred && handshakes_.evict_newest())
    is_at_limit = false;
  bool is_full =
      is_at_limit || (counted && !shared_.addresses.enter(address, shared_.limits.connections_per_address_allowed()));
  if (is_full && shared_.figures.spare >= spare_max) {
    turn_away(std::move(socket));
  } else {
    ++(is_full ? shared_.figures.spare : shared_.figures.connections);
    auto c =
        std::make_shared<connection>(client_socket{std::move(socket), shared_.tls ? shared_.tls->current() : nullptr},
                                     *this, std::move(address), counted);
    c->spare = is_full;
    c->place = connections_.size();
    connections_.push_back(c);
    sweep_.start();
    if (!shared_.tls)
      return c->start();
    handshakes_.add(std::move(c), is_preferred);
  }
}

void io_thread::turn_away(tcp_socket socket) {
  if (shared_.tls) { // a handshake only to refuse would cost too much
    ++shared_.figures.connections_refused;
    return;
  }
  request none;
  std::string bytes;
  auto refusal = refuse(errc::too_many_connections, none);
  append_head(bytes, refusal, http_date(), false, true);
  bytes += refusal.body;
  boost::system::error_code ignored;
  socket.non_blocking(true, ignored);
  socket.write_some(asio::buffer(bytes), ignored);
  socket.shutdown(tcp_socket::shutdown_send, ignored);
}

void io_thread::handle(request& r, exchange reply) {
  now_ = std::chrono::steady_clock::now();
  handler_->handle(r, std::move(reply));
}

response io_thread::refuse(errc why, const request& r) {
  shared_.figures.connections_refused += why == errc::too_many_connections ? 1 : 0;
  return handler_->refuse(why, r);
}

void io_thread::closed(connection& c) {
  --(c.spare ? shared_.figures.spare : shared_.figures.connections);
  if (c.counted() && !c.spare)
    shared_.addresses.leave(c.peer());
  auto place = c.place;
  connections_[place] = std::move(connections_.back());
  connections_[place]->place = place;
  connections_.pop_back();
}

void io_thread::answered(unsigned status) {
  ++shared_.figures.answers[std::min(status / 100, 5u)];
}

bool io_thread::tick() {
  now_ = std::chrono::steady_clock::now();
  if (handler_ == nullptr || stopping_)
    return false;
  handler_->tick(now_);
  return handler_->is_busy();
}

bool io_thread::sweep() {
  now_ = std::chrono::steady_clock::now();
  for (std::size_t i = 0; i < connections_.size();) {
    auto c = connections_[i];
    c->check_deadline(now_);
    if (i < connections_.size() && connections_[i] == c)
      ++i; // else it was closed, and another connection has its index
  }
  return !connections_.empty();
}

} // namespace sluice::net
