#include "api/http/push/push_hub.hpp"

#include "api/http/login/revocation.hpp"
#include "api/http/push/plan_stream.hpp"
#include "api/http/push/push_stream.hpp"
#include "api/http/push/seats_stream.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>

#include <netinet/tcp.h>
#include <pthread.h>
#include <sys/socket.h>

namespace sluice::http {

namespace {

constexpr std::size_t slice = 500; // streams per event loop turn

std::string key_of(event_number event, const std::string& user) {
  return std::to_string(event.value) + '/' + user;
}

/// The event's broadcast in `all`, created for its first stream.
template <class Broadcast>
std::shared_ptr<Broadcast> broadcast_for(const std::shared_ptr<views::event_view>& event,
                                         std::unordered_map<const views::event_view*, std::weak_ptr<Broadcast>>& all) {
  auto broadcast = all[event.get()].lock();
  if (!broadcast) {
    std::erase_if(all, [](const auto& entry) { return entry.second.expired(); });
    all[event.get()] = broadcast = std::make_shared<Broadcast>(event);
  }
  return broadcast;
}

} // namespace

push_hub::push_hub(net::edge& shared, views::read_models& models, const clock_source& clock)
    : shared_{shared}, models_{models}, clock_{clock} {
  models_.add_listener(*this);
}

push_hub::~push_hub() {
  stop();
}

void push_hub::connect(actors::router& routes, std::atomic<std::uint64_t>& in_flight) {
  requester_ = std::make_unique<rpc::requester>(
      context_, routes, rpc::requester::limits{shared_.limits.in_flight_max, shared_.limits.answer_timeout}, in_flight);
}

void push_hub::start(actors::router& routes, std::atomic<std::uint64_t>& in_flight) {
  connect(routes, in_flight);
  ticker_.emplace(context_, tick_every, [this] {
    // The kernel lets a thread that often sleeps run at once, so its own time does not show that others wait.
    if (shared_.is_machine_busy && streams_.size() > queue_front)
      pace_.add_busy(tick_every);
    return tick();
  });
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), "push");
    tick();
    auto work = asio::make_work_guard(context_);
    context_.run();
    streams_.clear();
  }};
}

void push_hub::stop() {
  if (!thread_.joinable())
    return;
  asio::post(context_, [this] {
    for (auto& s : streams_)
      s.stream->close();
    context_.stop();
  });
  thread_.join();
}

void push_hub::add(bridge& b, const call_ptr& c, maker make, std::string accept) {
  if (shared_.figures.streams.load() >= shared_.limits.streams_allowed())
    return b.fail(c, errc::overloaded, "too many streams are open; poll instead");
  if (c->req.method == net::method::head) {
    net::response r;
    r.content_type = "text/event-stream";
    return b.answer(c, std::move(r));
  }
  auto socket = c->reply.take_over();
  if (!socket)
    return;
  ++shared_.figures.streams;
  // A socket belongs to its thread's io_context: release it here, and adopt its descriptor on the hub's thread.
  boost::system::error_code failed;
  auto peer = socket->next_layer().remote_endpoint(failed).address();
  auto protocol = socket->next_layer().local_endpoint(failed).protocol();
  auto address = failed ? std::string{} : peer.to_string();
  bool counted = !failed && shared_.counts(net::client_address::from(address).value_or(net::client_address{}));
  if (!counted)
    address.clear();
  if (!failed && counted && !shared_.addresses.enter(address, shared_.limits.connections_per_address_allowed()))
    failed = asio::error::no_descriptors;
  std::pair<int, std::shared_ptr<ssl_st>> handle{-1, nullptr};
  if (!failed) {
    handle = socket->release(failed);
    if (failed && counted)
      shared_.addresses.leave(address);
  }
  // A phone in a tunnel keeps its connection for a quarter of an hour, as far as TCP goes. What it does not take for so long
  // ends the stream, so that the visitor counts as silent.
  constexpr unsigned unread_max_ms = 30'000;
  if (!failed)
    ::setsockopt(handle.first, IPPROTO_TCP, TCP_USER_TIMEOUT, &unread_max_ms, sizeof unread_max_ms);
  if (failed) {
    --shared_.figures.streams;
    return;
  }
  asio::post(context_,
             [this, protocol, handle, address, make = std::move(make), pings = c->req.parameter("ping") == "true",
              is_http11 = c->req.version >= 11,
              fields = "X-Request-ID: " + c->request_id + "\r\n" + b.fields_for_origin(c), accept = std::move(accept)] {
               auto stream = make(net::client_socket::moved_to(context_, protocol, handle.first, handle.second));
               stream->address = address;
               stream->sends_pings = pings;
               stream->is_chunked = is_http11 && accept.empty();
               streams_.push_back({stream, {}});
               if (ticker_)
                 ticker_->start();
               if (const auto* who = stream->listener()) {
                 by_user_.emplace(key_of(who->event, who->user), stream.get());
                 reservation_streams_ = by_user_.size();
               }
               stream->begin(fields, accept);
               stream->look(clock_.steady());
             });
}

void push_hub::add_ticket_stream(bridge& b, const call_ptr& c) {
  add(b, c, [this, c](net::client_socket s) { return std::make_shared<ticket_stream>(*this, std::move(s), c); });
}

void push_hub::add_ticket_socket(bridge& b, const call_ptr& c) {
  add(
      b, c, [this, c](net::client_socket s) { return std::make_shared<ticket_stream>(*this, std::move(s), c); },
      net::web_socket::accept_for(c->req.websocket_key));
}

void push_hub::add_status_stream(bridge& b, const call_ptr& c) {
  add(b, c, [this, c](net::client_socket s) { return std::make_shared<status_stream>(*this, std::move(s), c); });
}

void push_hub::add_seats_stream(bridge& b, const call_ptr& c) {
  add(b, c, [this, c](net::client_socket s) {
    return std::make_shared<seats_stream>(*this, std::move(s), c, broadcast_for(c->event, seats_broadcasts_));
  });
}

void push_hub::add_plan_stream(bridge& b, const call_ptr& c) {
  add(b, c, [this, c](net::client_socket s) {
    return std::make_shared<plan_stream>(*this, std::move(s), c, broadcast_for(c->event, plan_broadcasts_));
  });
}

void push_hub::add_reservation_stream(bridge& b, const call_ptr& c, const reservation_id& id) {
  add(b, c,
      [this, c, id](net::client_socket s) { return std::make_shared<reservation_stream>(*this, std::move(s), c, id); });
}

void push_hub::changed(const std::shared_ptr<const domain::reservation_update>& update) {
  if (reservation_streams_.load(std::memory_order_acquire) == 0)
    return;
  asio::post(context_, [this, update] {
    auto [first, last] = by_user_.equal_range(key_of(update->event, update->user));
    for (auto at = first; at != last; ++at)
      if (!has_ended(models_, *at->second->listener()))
        at->second->changed(*update);
  });
}

void push_hub::forget(const push_stream& s) {
  --shared_.figures.streams;
  if (!s.address.empty())
    shared_.addresses.leave(s.address);
  const auto* who = s.listener();
  if (who == nullptr)
    return;
  auto [first, last] = by_user_.equal_range(key_of(who->event, who->user));
  auto own = std::find_if(first, last, [&](const auto& entry) { return entry.second == &s; });
  if (own != last)
    by_user_.erase(own);
  reservation_streams_ = by_user_.size();
}

bool push_hub::tick() {
  auto now = clock_.steady();
  requester_->tick(now);
  pace_.tick(now);
  shared_.figures.position_interval = pace_.back_interval();
  std::erase_if(streams_, [&](const open_stream& s) {
    bool is_over = now >= s.rests_until && s.stream->over();
    if (is_over)
      forget(*s.stream);
    return is_over;
  });
  if (!looking_)
    look_at(0);
  return !streams_.empty() || requester_->is_busy() || pace_.back_interval() > position_pace::interval_min;
}

void push_hub::look_at(std::size_t from) {
  auto now = clock_.steady();
  auto to = std::min(streams_.size(), from + slice);
  for (auto i = from; i < to; ++i) {
    if (now < streams_[i].rests_until)
      continue;
    auto& s = *streams_[i].stream;
    if (auto changes = models_.ended().changes(); std::exchange(s.access_checked, changes) != changes)
      if (const auto* who = s.listener(); who != nullptr && has_ended(models_, *who))
        s.close();
    if (s.over() || s.is_busy(now, shared_.limits.write_timeout))
      continue; // a slow client must first read what was sent
    if (!s.end_if_stale(now)) {
      s.look(now);
      streams_[i].rests_until = s.rests_until(now);
    }
    s.keep_alive(now);
  }
  pace_.add_busy(clock_.steady() - now);
  looking_ = to < streams_.size();
  if (looking_)
    asio::post(context_, [this, to] { look_at(to); });
}

} // namespace sluice::http
