#include "payments/provider_client.hpp"

#include "core/wall_clock.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <algorithm>

#include <pthread.h>

namespace sluice::http {

namespace {

constexpr std::chrono::milliseconds tick_every{20};
constexpr std::uint64_t answer_bytes_max = 64 * 1024;
constexpr std::chrono::milliseconds connect_patience{2'000}; // if there is another address to try
/// A node is suspended for a moment when it starts. A call held for longer could arrive after another leader's calls.
constexpr std::chrono::milliseconds held_max{1'000};

host_time host_time_of(std::chrono::steady_clock::time_point t) {
  return host_time{std::chrono::duration_cast<host_time::duration>(t.time_since_epoch())};
}

} // namespace

/// One connection to the provider. It carries one call at a time.
class provider_client::line : public std::enable_shared_from_this<line> {
public:
  explicit line(provider_client& owner) : owner_{owner}, socket_{owner.context_} {}

  bool busy() const { return wanted_.has_value(); }

  void begin(wanted w) {
    wanted_ = std::move(w);
    out_ = provider_request_text(wanted_->request, owner_.settings_.at.text());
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
      ++owner_.figures_.timeouts;
      fail();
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
      return fail();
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
    const auto& r = parser_->get();
    auto retry_after = r[boost::beast::http::field::retry_after];
    auto now = wall_now();
    finish(read_provider_answer(wanted_->request, {r.result_int(), {retry_after.data(), retry_after.size()}, r.body()},
                                now),
           usable);
  }

  void fail() {
    if (!wanted_)
      return close();
    ++owner_.figures_.failures;
    if (connected_)
      owner_.distrust(at_);
    finish({}, false);
  }

  void finish(domain::provider_answer answer, bool usable) {
    auto w = std::move(*wanted_);
    wanted_.reset();
    connecting_until_.reset();
    if (!usable)
      close();
    auto self = shared_from_this();
    owner_.released(*this, usable);
    owner_.note(w.request, answer);
    w.done(std::move(answer));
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

provider_client::provider_client(const settings& s) : settings_{s}, tick_{context_}, resolver_{context_} {
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), "payments");
    auto stay = asio::make_work_guard(context_);
    on_tick();
    context_.run();
  }};
}

provider_client::~provider_client() {
  stop();
}

void provider_client::stop() {
  if (!thread_.joinable())
    return;
  asio::post(context_, [this] {
    stopping_ = true;
    context_.stop();
  });
  thread_.join();
}

std::optional<wall_time> provider_client::away_since() const {
  auto ms = figures_.away_since_ms.load();
  return ms == 0 ? std::nullopt : std::make_optional(wall_time_from_ms(ms));
}

// ---- calls -----------------------------------------------------------------------------------------------------------

void provider_client::call(actors::provider_request request, std::function<void(domain::provider_answer)> done) {
  auto deadline = clock::now() + request.deadline;
  asio::post(context_,
             [this, w = wanted{std::move(request), std::move(done), deadline}]() mutable { submit(std::move(w)); });
}

void provider_client::submit(wanted w) {
  bool is_bank = w.request.step == domain::charge_step::authorise && !w.request.inquire;
  auto& queue = is_bank ? banks_ : waiting_;
  bool must_hold = is_suspended();
  if ((must_hold ? held_.size() : queue.size()) >= settings_.waiting_max) {
    ++figures_.failures;
    return w.done({});
  }
  if (must_hold)
    return held_.push_back({std::move(w), clock::now() + held_max});
  queue.push_back(std::move(w));
  pump();
}

/// Fails the calls that were held for too long, and submits the others if the suspension has ended.
void provider_client::release_held(clock::time_point now) {
  bool may_send = !held_.empty() && !is_suspended();
  for (auto& held : std::exchange(held_, {})) {
    if (std::min(held.until, held.what.deadline) <= now) {
      ++figures_.failures;
      held.what.done({});
    } else if (may_send) {
      submit(std::move(held.what));
    } else {
      held_.push_back(std::move(held));
    }
  }
}

void provider_client::pump() {
  while (begin_first(waiting_, settings_.connections_max)) {
  }
  while (begin_first(banks_, settings_.connections_max - settings_.connections_max / 4)) {
  }
  figures_.waiting = waiting_.size() + banks_.size();
  figures_.connections = lines_.size();
}

/// Starts the queue's first call. False: the queue is empty, or `lines_max` connections are busy.
bool provider_client::begin_first(std::deque<wanted>& queue, std::size_t lines_max) {
  if (queue.empty())
    return false;
  auto busy = std::count_if(lines_.begin(), lines_.end(), [](const auto& l) { return l->busy(); });
  if (static_cast<std::size_t>(busy) >= lines_max)
    return false;
  auto free = std::find_if(lines_.begin(), lines_.end(), [](const auto& l) { return !l->busy(); });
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
  figures_.timeouts += late.size();
  for (auto& w : late)
    w.done({});
}

void provider_client::on_tick() {
  auto now = clock::now();
  auto all = lines_;
  for (auto& l : all)
    l->tick(now);
  drop_late(banks_, now);
  drop_late(waiting_, now);
  release_held(now);
  look_after(now);
  tick_.expires_after(tick_every);
  tick_.async_wait([this](const boost::system::error_code& cancelled) {
    if (!cancelled && !stopping_)
      on_tick();
  });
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

// ---- whether the provider answers -----------------------------------------------------------------------------------

void provider_client::note(const actors::provider_request& r, const domain::provider_answer& a) {
  if (r.makes_token)
    return; // not every provider has this call, so its failure says nothing
  if (a.is_told() || a.come_back.count() > 0) {
    watch_.on_answer(host_time_of(clock::now()));
    figures_.away_since_ms = 0;
  } else {
    watch_.on_failure(host_time_of(clock::now()));
  }
}

void provider_client::look_after(clock::time_point now) {
  auto at = host_time_of(now);
  bool may_send = !is_suspended();
  if (!may_send)
    watch_ = {}; // this may not be the cluster's provider
  figures_.answers = watch_.answers(at);
  if (auto since = watch_.away_since(at); !since)
    figures_.away_since_ms = 0;
  else if (figures_.away_since_ms == 0)
    figures_.away_since_ms = to_ms(wall_now() - std::chrono::duration_cast<milliseconds>(at - *since));
  if (!may_send || !watch_.take_probe(at, settings_.is_probe_wanted && settings_.is_probe_wanted()))
    return;
  actors::provider_request probe; // asks about the reservation id of all zeros, which no payment has
  probe.inquire = true;
  probe.deadline = provider_watch::probe_timeout;
  submit({std::move(probe), [](const domain::provider_answer&) {}, now + provider_watch::probe_timeout});
}

} // namespace sluice::http
