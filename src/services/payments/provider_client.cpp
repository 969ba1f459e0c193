#include "services/payments/provider_client.hpp"

#include "base/core/text/ascii.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <algorithm>

#include <pthread.h>

namespace sluice::payments {

using net::tcp_socket;

namespace {

constexpr std::chrono::milliseconds tick_every{20};
constexpr std::uint64_t answer_bytes_max = 64 * 1024;
constexpr std::chrono::milliseconds connect_patience{2'000}; // if there is another address to try

} // namespace

std::string request_bytes(const http_call& call, std::string_view host, std::string_view prefix) {
  std::string text;
  text.reserve(512 + call.body.size());
  text.append(call.method).append(" ").append(prefix).append(call.target);
  text.append(" HTTP/1.1\r\nHost: ").append(host).append("\r\n");
  for (const auto& header : call.headers)
    text.append(header).append("\r\n");
  if (call.method != "GET")
    text.append("Content-Length: ").append(std::to_string(call.body.size())).append("\r\n");
  text.append("\r\n").append(call.body);
  return text;
}

/// One connection to the provider. It carries one call at a time.
class provider_client::line : public std::enable_shared_from_this<line> {
public:
  explicit line(provider_client& owner) : owner_{owner}, socket_{owner.context_} {}

  bool busy() const { return wanted_.has_value(); }

  void begin(wanted w) {
    wanted_ = std::move(w);
    out_ = std::move(wanted_->bytes);
    done_ = 0;
    parser_.emplace();
    parser_->body_limit(answer_bytes_max);
    parser_->eager(true);
    in_size_ = 0;
    if (connected_ && went_away())
      reopen();
    if (connected_)
      return write();
    owner_.find_addresses([self = shared_from_this()] {
      if (!self->wanted_)
        return;
      self->to_try_ = self->owner_.addresses_;
      self->connect();
    });
  }

  void tick(clock::time_point now) {
    if (!wanted_)
      return;
    if (wanted_->deadline <= now) {
      fail(call_failure::timeout, "no response in time");
    } else if (connecting_until_ && *connecting_until_ <= now) {
      connecting_until_.reset();
      boost::system::error_code ignored;
      socket_.close(ignored); // the connect handler tries the next address
    }
  }

  void close() {
    boost::system::error_code ignored;
    socket_.close(ignored);
    connected_ = false;
  }

private:
  void connect() {
    if (to_try_.empty()) {
      owner_.look_up_ = true;
      if (owner_.addresses_.empty())
        return fail(call_failure::dns, "the provider's name has no address");
      return fail(call_failure::connect, "no address of the provider accepts a connection");
    }
    at_ = to_try_.front();
    to_try_.erase(to_try_.begin());
    if (!to_try_.empty())
      connecting_until_ = clock::now() + connect_patience;
    socket_.async_connect(at_, [self = shared_from_this()](const boost::system::error_code& ec) {
      self->connecting_until_.reset();
      if (!self->wanted_)
        return self->close();
      if (ec) {
        self->owner_.distrust(self->at_);
        self->reopen();
        return self->connect();
      }
      self->connected_ = true;
      boost::system::error_code ignored;
      self->socket_.non_blocking(true, ignored);
      self->socket_.set_option(asio::ip::tcp::no_delay{true}, ignored);
      self->write();
    });
  }

  /// Whether the provider closed the idle connection. Checked before each call, so that no charge is sent into it.
  bool went_away() {
    char byte = 0;
    boost::system::error_code ec;
    socket_.receive(asio::buffer(&byte, 1), tcp_socket::message_peek, ec);
    return ec != asio::error::would_block;
  }

  void reopen() {
    close();
    socket_ = tcp_socket{owner_.context_};
  }

  void write() {
    boost::system::error_code ec;
    auto size = socket_.write_some(asio::buffer(out_.data() + done_, out_.size() - done_), ec);
    if (ec && ec != asio::error::would_block)
      return fail();
    done_ += ec ? 0 : size;
    if (done_ < out_.size()) {
      socket_.async_wait(tcp_socket::wait_write, [self = shared_from_this()](const boost::system::error_code& failed) {
        if (failed)
          return self->fail();
        self->write();
      });
      return;
    }
    read();
  }

  void read() {
    socket_.async_read_some(asio::buffer(in_.data() + in_size_, in_.size() - in_size_),
                            [self = shared_from_this()](const boost::system::error_code& ec, std::size_t size) {
                              if (ec == asio::error::eof)
                                return self->end();
                              if (ec)
                                return self->fail();
                              self->in_size_ += size;
                              self->parse();
                            });
  }

  /// The provider closed the connection, which completes an answer without a length.
  void end() {
    if (!wanted_)
      return close();
    if (!parser_->got_some())
      return fail();
    boost::system::error_code ec;
    parser_->put_eof(ec);
    if (ec || !parser_->is_done())
      return fail();
    answered(false);
  }

  void parse() {
    if (!wanted_)
      return close();
    boost::system::error_code ec;
    std::size_t used = 0;
    while (used < in_size_ && !parser_->is_done()) {
      auto taken = parser_->put(asio::const_buffer{in_.data() + used, in_size_ - used}, ec);
      used += taken;
      if (ec == boost::beast::http::error::need_more)
        ec = {};
      else if (ec)
        return fail();
      if (taken == 0)
        break;
    }
    in_size_ -= used;
    std::copy(in_.begin() + static_cast<std::ptrdiff_t>(used),
              in_.begin() + static_cast<std::ptrdiff_t>(used + in_size_), in_.begin());
    if (!parser_->is_done())
      return in_size_ == in_.size() ? fail() : read();
    answered(parser_->keep_alive());
  }

  void answered(bool usable) {
    auto& response = parser_->get();
    call_result result;
    result.reply.status = response.result_int();
    for (const auto& header : response) {
      auto name = header.name_string();
      auto value = header.value();
      result.reply.headers.emplace(ascii_lower_case({name.data(), name.size()}),
                                   std::string{value.data(), value.size()});
    }
    result.reply.body = std::move(response.body());
    finish(std::move(result), usable);
  }

  void fail(call_failure failure = call_failure::broken, const char* cause = "the response is incomplete or invalid") {
    if (!wanted_)
      return close();
    if (connected_)
      owner_.distrust(at_);
    finish({{}, failure, cause}, false);
  }

  void finish(call_result result, bool usable) {
    auto w = std::move(*wanted_);
    wanted_.reset();
    connecting_until_.reset();
    if (!usable)
      close();
    auto self = shared_from_this();
    owner_.released(*this, usable);
    w.done(std::move(result));
  }

  provider_client& owner_;
  tcp_socket socket_;
  endpoint at_;
  std::vector<endpoint> to_try_;
  std::optional<clock::time_point> connecting_until_;
  std::optional<wanted> wanted_;
  std::string out_;
  std::size_t done_ = 0;
  std::array<char, 8192> in_{};
  std::size_t in_size_ = 0;
  std::optional<boost::beast::http::response_parser<boost::beast::http::string_body>> parser_;
  bool connected_ = false;
};

provider_client::provider_client(const settings& s)
    : settings_{s}, host_{s.at.text()}, tick_{context_, tick_every, [this] { return tick(); }}, resolver_{context_} {
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), "payments");
    auto stay = asio::make_work_guard(context_);
    context_.run();
  }};
}

provider_client::~provider_client() {
  join();
}

void provider_client::join() {
  if (!thread_.joinable())
    return;
  asio::post(context_, [this] { context_.stop(); });
  thread_.join();
}

// ---- calls -----------------------------------------------------------------------------------------------------------

void provider_client::send(http_call call, call_limits limits, callback done) {
  wanted next{request_bytes(call, host_, settings_.path_prefix), limits.is_slow, std::move(done),
              clock::now() + limits.timeout};
  asio::post(context_, [this, w = std::move(next)]() mutable { submit(std::move(w)); });
}

void provider_client::submit(wanted w) {
  auto& queue = w.is_slow ? banks_ : waiting_;
  if (queue.size() >= settings_.waiting_max)
    return w.done({{}, call_failure::busy, "too many calls wait for a connection"});
  queue.push_back(std::move(w));
  tick_.start();
  pump();
}

void provider_client::pump() {
  while (begin_first(waiting_, settings_.connections_max)) {
  }
  while (begin_first(banks_, settings_.connections_max - settings_.connections_max / 4)) {
  }
}

/// Starts the queue's first call. False: the queue is empty, or `lines_max` connections are busy.
bool provider_client::begin_first(std::deque<wanted>& queue, std::size_t lines_max) {
  if (queue.empty())
    return false;
  auto is_busy = [](const auto& l) { return l->busy(); };
  if (lines_.size() >= lines_max && static_cast<std::size_t>(std::ranges::count_if(lines_, is_busy)) >= lines_max)
    return false;
  auto free = std::ranges::find_if_not(lines_, is_busy);
  if (free == lines_.end()) {
    lines_.push_back(std::make_shared<line>(*this));
    free = std::prev(lines_.end());
  }
  auto w = std::move(queue.front());
  queue.pop_front();
  (*free)->begin(std::move(w));
  return true;
}

void provider_client::released(line& l, bool usable) {
  if (!usable)
    std::erase_if(lines_, [&](const auto& known) { return known.get() == &l; });
  if (!waiting_.empty() || !banks_.empty())
    asio::post(context_, [this] { pump(); });
}

/// Fails calls past their deadline. Checks the whole queue, since calls have different timeouts.
void provider_client::drop_late(std::deque<wanted>& queue, clock::time_point now) {
  std::deque<wanted> late;
  std::erase_if(queue, [&](wanted& w) {
    if (w.deadline > now)
      return false;
    late.push_back(std::move(w));
    return true;
  });
  for (auto& w : late)
    w.done({{}, call_failure::expired, "no connection became free in time"});
}

bool provider_client::tick() {
  auto now = clock::now();
  auto all = lines_;
  for (auto& l : all)
    l->tick(now);
  drop_late(banks_, now);
  drop_late(waiting_, now);
  return !banks_.empty() || !waiting_.empty() || std::ranges::any_of(lines_, [](const auto& l) { return l->busy(); });
}

// ---- addresses ------------------------------------------------------------------------------------------------------

void provider_client::find_addresses(std::function<void()> then) {
  if (!look_up_)
    return then();
  finding_.push_back(std::move(then));
  if (std::exchange(looking_up_, true))
    return;
  resolver_.async_resolve(settings_.at.host, std::to_string(settings_.at.port),
                          asio::ip::tcp::resolver::numeric_service,
                          [this](const boost::system::error_code& ec, const auto& results) { found(ec, results); });
}

void provider_client::found(const boost::system::error_code& ec, const asio::ip::tcp::resolver::results_type& results) {
  looking_up_ = false;
  if (!ec) { // on failure, keep the known addresses
    std::vector<endpoint> fresh;
    for (const auto& r : results)
      if (std::find(fresh.begin(), fresh.end(), r.endpoint()) == fresh.end())
        fresh.push_back(r.endpoint());
    auto is_as_before = std::is_permutation(fresh.begin(), fresh.end(), addresses_.begin(), addresses_.end());
    if (!is_as_before)
      addresses_ = std::move(fresh);
    look_up_ = false;
  }
  for (auto& then : std::exchange(finding_, {}))
    then();
}

/// Moves a failed address to the end, so that the others are tried first.
void provider_client::distrust(const endpoint& at) {
  if (!addresses_.empty() && addresses_.front() == at)
    std::rotate(addresses_.begin(), addresses_.begin() + 1, addresses_.end());
}

} // namespace sluice::payments
