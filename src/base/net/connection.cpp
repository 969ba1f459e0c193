#include "base/net/connection.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/error.hpp>

#include <cstring>

namespace sluice::net {

namespace {

constexpr std::size_t read_size = 4096;
constexpr std::size_t kept_output_max = 2048; // most connections are idle, and many have served a page
constexpr std::size_t copied_max = 16 * 1024; // smaller shared bodies are copied, to leave in one write
constexpr std::size_t drained_max = 1024 * 1024;
constexpr std::chrono::seconds drain_timeout{2};
constexpr std::size_t slowest_upload = 1024; // bytes a second, behind a first `body_timeout`
constexpr std::chrono::seconds spare_timeout{1};

/// What monitors ask.
bool asks_how_the_node_is(const request& r) {
  return (r.method == method::get || r.method == method::head) &&
         (r.path == "/readyz" || r.path == "/healthz" || r.path == "/metrics");
}

} // namespace

void exchange::answer(const response& r) const {
  if (auto to = to_.lock())
    to->answer(turn_, r);
}

bool exchange::alive() const {
  auto to = to_.lock();
  return to && to->awaits(turn_);
}

std::optional<client_socket> exchange::take_over() const {
  if (auto to = to_.lock())
    return to->take_over(turn_);
  return std::nullopt;
}

connection::connection(client_socket socket, connection_owner& owner, std::string peer, bool counted)
    : socket_{std::move(socket)}, owner_{owner}, peer_{std::move(peer)},
      address_{client_address::from(peer_).value_or(client_address{})}, counted_{counted}, lease_{owner.buffers()} {}

connection::~connection() = default;

void connection::start() {
  boost::system::error_code ignored;
  socket_.next_layer().set_option(asio::ip::tcp::no_delay{true}, ignored);
  enter(phase::idle);
  // A new client must begin its first request within the header timeout, not the longer idle timeout. A TLS handshake
  // gets as much again: when a crowd reconnects, one that is cut off has cost its CPU time in vain, and comes back.
  auto timeout = owner_.limits().header_timeout * (socket_.is_secure() ? 2 : 1);
  deadline_ = owner_.now() + (spare ? spare_timeout : timeout);
  read_more();
}

void connection::read_more() {
  if (in_.size() < in_size_ + read_size)
    in_.resize(in_size_ + read_size);
  reading_ = true;
  socket_.async_read_some(
      asio::buffer(in_.data() + in_size_, in_.size() - in_size_),
      [self = shared_from_this()](const boost::system::error_code& ec, std::size_t size) { self->on_read(ec, size); });
}

void connection::on_read(const boost::system::error_code& ec, std::size_t size) {
  reading_ = false;
  if (phase_ == phase::closed)
    return;
  if (ec) {
    // Includes a client that ends its side in the middle of a request: it gets no answer.
    return close();
  }
  switch (phase_) {
  case phase::idle:
    enter(phase::header);
    break;
  case phase::header:
  case phase::body:
    break;
  case phase::draining:
    drained_ += size;
    return drain();
  default:
    return; // the request timed out and was refused: ignore the rest of it
  }
  in_size_ += size;
  parse();
}

void connection::parse() {
  if (!parser_)
    parser_.emplace(owner_.limits());
  boost::system::error_code ec;
  std::size_t used = 0;
  while (used < in_size_ && !parser_->is_done()) {
    auto taken = parser_->parse(in_.data() + used, in_size_ - used, ec);
    used += taken;
    if (ec == beast::http::error::need_more) {
      ec = {};
      break;
    }
    if (ec)
      return refuse(parser_->refusal(ec));
    if (parser_->is_header_done() && !header_checked_ && !header_complete())
      return;
    if (taken == 0)
      break;
  }
  if (parser_->is_header_done() && !header_checked_ && !header_complete())
    return;
  if (used > 0) {
    parsed_ += used;
    in_size_ -= used;
    std::memmove(in_.data(), in_.data() + used, in_size_);
  }
  if (parser_->is_done())
    return dispatch();
  // Chunked bodies announce no length: check them against the route's limit as they arrive.
  if (header_checked_ && is_too_large(parser_->get().body.size()))
    return refuse(terms_->beyond);
  // A slow line may take its time, as long as it moves.
  if (phase_ == phase::body)
    deadline_ = owner_.limits().body_timeout +
                std::min(owner_.now(), body_began_ + std::chrono::seconds{parser_->get().body.size() / slowest_upload});
  // Unused bytes belong to an incomplete line of a chunk header or trailer, which the parser does not limit.
  if (in_size_ > owner_.limits().header_bytes_max)
    return refuse(errc::bad_request);
  read_more();
  hold_buffers(parsed_);
}

void connection::hold_buffers(std::uint64_t transferred) {
  // The parser has copied the request. A large upload has a permit, which limits how many there are.
  auto request_bytes = terms_ || !parser_ ? 0 : parsed_ - parser_->get().body.size() + parser_->get().body.capacity();
  auto own = sizeof(*this) + in_.capacity() + out_.capacity() + request_bytes + socket_.buffered_bytes();
  lease_.hold({own, shared_, transferred}, [weak = weak_from_this(), executor = socket_.get_executor()] {
    asio::post(executor, [weak] {
      if (auto self = weak.lock(); self && self->lease_.is_held()) {
        self->socket_.abort();
        self->close();
      }
    });
  });
}

/// Asks for the route's own limit only if the body exceeds the usual one.
bool connection::is_too_large(std::uint64_t body) {
  if (body <= owner_.limits().body_bytes_max)
    return false;
  if (!terms_)
    terms_ = owner_.terms_for(parser_->get());
  return body > terms_->bytes_max;
}

bool connection::header_complete() {
  header_checked_ = true;
  parser_->get().secure = socket_.is_secure();
  parser_->get().local = address_.is_loopback();
  parser_->get().peer = address_;
  if (spare && !asks_how_the_node_is(parser_->get())) {
    refuse(errc::too_many_connections);
    return false;
  }
  if (auto length = parser_->content_length(); length && is_too_large(*length)) {
    refuse(terms_->beyond);
    return false;
  }
  if (parser_->is_done())
    return true;
  enter(phase::body);
  if (parser_->expects_continue() && parser_->is_http11()) {
    boost::system::error_code ignored;
    constexpr std::string_view go_on = "HTTP/1.1 100 Continue\r\n\r\n";
    socket_.write_some(asio::buffer(go_on), ignored);
  }
  return true;
}

void connection::refuse(errc why) {
  // After a malformed request, the start of the next one is unknown: answer and close.
  keep_alive_ = false;
  ++turn_;
  enter(phase::answering);
  auto r = owner_.refuse(why, parser_->get());
  r.close = true;
  answer(turn_, r);
}

void connection::dispatch() {
  lease_.release();
  keep_alive_ = parser_->keep_alive() && !spare;
  ++turn_;
  enter(phase::answering);
  owner_.handle(parser_->get(), exchange{weak_from_this(), turn_});
}

void connection::answer(std::uint32_t turn, const response& r) {
  if (!awaits(turn))
    return;
  bool head = parser_ && parser_->get().method == method::head;
  bool http11 = !parser_ || parser_->is_http11();
  keep_alive_ = keep_alive_ && !r.close && !owner_.is_draining();
  out_.clear();
  out_done_ = 0;
  append_head(out_, r, http_date(), keep_alive_, http11);
  head_size_ = out_.size();
  if (r.has_content() && !head) {
    if (r.shared.bytes.size() > copied_max)
      shared_ = r.shared;
    else
      out_ += r.shared.bytes;
    out_ += r.body;
  }
  owner_.answered(r.status);
  enter(phase::writing);
  // After the other requests of this turn of the event loop. Responses that leave in a burst wake a proxy once, not
  // once each, and the kernel's send path stays in the CPU's caches.
  asio::post(socket_.get_executor(), [self = shared_from_this()] { self->on_writable({}); });
}

std::string_view connection::unsent_part() const {
  std::string_view own = out_;
  if (shared_.bytes.empty())
    return own.substr(out_done_);
  if (out_done_ < head_size_)
    return own.substr(out_done_, head_size_ - out_done_);
  if (out_done_ < head_size_ + shared_.bytes.size())
    return shared_.bytes.substr(out_done_ - head_size_);
  return own.substr(out_done_ - shared_.bytes.size());
}

void connection::write() {
  // Most answers fit into the socket's buffer: write directly, and wait for the socket only if it is full.
  for (auto part = unsent_part(); !part.empty(); part = unsent_part()) {
    boost::system::error_code ec;
    auto size = socket_.write_some(asio::buffer(part), ec);
    if (ec == asio::error::would_block || ec == asio::error::try_again) {
      if (in_size_ == 0 && !reading_)
        std::vector<char>{}.swap(in_);
      hold_buffers(out_done_);
      return socket_.async_wait_writable(
          [self = shared_from_this()](const boost::system::error_code& failed) { self->on_writable(failed); });
    }
    if (ec)
      return close();
    out_done_ += size; // TLS writes one record at a time
  }
  written();
}

void connection::on_writable(const boost::system::error_code& ec) {
  if (phase_ == phase::closed)
    return;
  if (ec)
    return close();
  write();
}

void connection::written() {
  lease_.release();
  shared_ = {};
  if (out_.capacity() > kept_output_max)
    std::string{}.swap(out_); // an assignment would keep the buffer
  parser_.reset();
  terms_.reset();
  parsed_ = 0;
  if (!keep_alive_) {
    socket_.shutdown_send();
    enter(phase::draining);
    return drain();
  }
  header_checked_ = false;
  enter(phase::idle);
  if (in_size_ == 0) {
    if (in_.size() > read_size)
      std::vector<char>{}.swap(in_);
    return read_more();
  }
  // The next request was pipelined. Parse it from the event queue, so that one client does not starve the others.
  enter(phase::header);
  asio::post(socket_.get_executor(), [self = shared_from_this()] {
    if (self->phase_ == phase::header)
      self->parse();
  });
}

void connection::drain() {
  if (reading_)
    return; // on_read continues
  // Discard input before closing: unread input would reset the connection, and the client could lose the answer.
  if (drained_ > drained_max)
    return close();
  in_size_ = 0;
  read_more();
}

std::optional<client_socket> connection::take_over(std::uint32_t turn) {
  if (!awaits(turn))
    return std::nullopt;
  phase_ = phase::closed;
  auto self = shared_from_this();
  owner_.closed(*this);
  return std::move(socket_);
}

void connection::check_deadline(std::chrono::steady_clock::time_point now) {
  if (phase_ == phase::closed || phase_ == phase::answering || now < deadline_)
    return;
  if (phase_ == phase::header || phase_ == phase::body)
    return refuse(errc::request_timeout);
  close();
}

void connection::close() {
  if (phase_ == phase::closed)
    return;
  phase_ = phase::closed;
  lease_.release();
  socket_.close();
  auto self = shared_from_this();
  owner_.closed(*this);
}

void connection::enter(phase p) {
  wait_for(p);
  if (spare) // many want the few there are
    deadline_ = std::min(deadline_, owner_.now() + spare_timeout);
}

void connection::wait_for(phase p) {
  phase_ = p;
  const auto& limits = owner_.limits();
  switch (p) {
  case phase::idle:
    deadline_ = owner_.now() + limits.idle_timeout;
    return;
  case phase::header:
    deadline_ = owner_.now() + limits.header_timeout;
    return;
  case phase::body:
    body_began_ = owner_.now();
    deadline_ = body_began_ + limits.body_timeout;
    return;
  case phase::writing:
    deadline_ = owner_.now() + limits.write_timeout;
    return;
  case phase::draining:
    deadline_ = owner_.now() + drain_timeout;
    return;
  case phase::answering:
  case phase::closed:
    return;
  }
}

} // namespace sluice::net
