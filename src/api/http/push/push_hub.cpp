#include "api/http/push/push_hub.hpp"

#include "api/http/login/revocation.hpp"
#include "api/http/push/plan_stream.hpp"
#include "api/http/push/push_stream.hpp"
#include "api/http/push/seats_stream.hpp"
#include "api/http/push/status_stream.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <array>

#include <netinet/tcp.h>
#include <sys/socket.h>

namespace sluice::http {

namespace {

/// False: the count has reached `most`.
bool increment_below(std::atomic<std::uint64_t>& count, std::uint64_t most) {
  for (auto seen = count.load(); seen < most;)
    if (count.compare_exchange_weak(seen, seen + 1))
      return true;
  return false;
}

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

push_hub::push_hub(bridge& owner)
    : bridge_{owner}, shared_{owner.services().shared}, models_{owner.services().models}, clock_{owner.clock()} {
  models_.add_listener(*this);
}

void push_hub::use_timer() {
  ticker_.emplace(bridge_.context(), tick_every, [this] {
    // The kernel lets a thread that often sleeps run at once, so its own time does not show that others wait.
    if (shared_.is_machine_busy && shared_.figures.streams > queue_front)
      pace_.add_busy(tick_every);
    return tick();
  });
}

void push_hub::stop() {
  is_stopped_ = true;
  for (auto& s : streams_)
    s.stream->close();
}

void push_hub::add(const call_ptr& c, const maker& make, std::string_view accept) {
  if (is_stopped_)
    return bridge_.fail(c, errc::node_not_ready, "this node is stopping");
  if (!increment_below(shared_.figures.streams, shared_.limits.streams_allowed()))
    return bridge_.fail(c, errc::overloaded, "too many streams are open; poll instead");
  if (c->req.method == net::method::head) {
    --shared_.figures.streams;
    net::response r;
    r.content_type = "text/event-stream";
    return bridge_.answer(c, std::move(r));
  }
  auto stream = take_over(*c, make);
  if (!stream) {
    --shared_.figures.streams;
    return;
  }
  stream->sends_pings = c->req.parameter("ping") == "true";
  stream->is_chunked = c->req.version >= 11 && accept.empty();
  streams_.push_back({stream, {}});
  if (ticker_)
    ticker_->start();
  if (const auto* who = stream->listener()) {
    by_user_.emplace(key_of(who->event, who->user), stream.get());
    listening_users_.add(who->user);
  }
  stream->begin("X-Request-ID: " + c->request_id + "\r\n" + bridge_.fields_for_origin(c), accept);
  look_at(std::array{streams_.size() - 1}, clock_.steady());
}

std::shared_ptr<push_stream> push_hub::take_over(const call& c, const maker& make) {
  auto socket = c.reply.take_over();
  if (!socket)
    return nullptr;
  std::string address;
  if (shared_.counts(c.req.peer)) {
    boost::system::error_code gone;
    address = socket->next_layer().remote_endpoint(gone).address().to_string();
    if (gone || !shared_.addresses.enter(address, shared_.limits.connections_per_address_allowed()))
      return nullptr;
  }
  // A phone in a tunnel keeps its connection for a quarter of an hour, as far as TCP goes. What it does not take for so long
  // ends the stream, so that the visitor counts as silent.
  constexpr unsigned unread_max_ms = 30'000;
  ::setsockopt(socket->next_layer().native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &unread_max_ms,
               sizeof unread_max_ms);
  auto stream = make(std::move(*socket));
  stream->address = std::move(address);
  return stream;
}

void push_hub::add_ticket_stream(const call_ptr& c) {
  add(c, [this, c](net::client_socket s) { return std::make_shared<ticket_stream>(*this, std::move(s), c); });
}

void push_hub::add_ticket_socket(const call_ptr& c) {
  add(
      c, [this, c](net::client_socket s) { return std::make_shared<ticket_stream>(*this, std::move(s), c); },
      net::web_socket::accept_for(c->req.websocket_key));
}

void push_hub::add_status_stream(const call_ptr& c) {
  add(c, [this, c](net::client_socket s) {
    return std::make_shared<status_stream>(*this, std::move(s), c, broadcast_for(c->event, status_broadcasts_));
  });
}

void push_hub::add_seats_stream(const call_ptr& c) {
  add(c, [this, c](net::client_socket s) {
    return std::make_shared<seats_stream>(*this, std::move(s), c, broadcast_for(c->event, seats_broadcasts_));
  });
}

void push_hub::add_plan_stream(const call_ptr& c) {
  add(c, [this, c](net::client_socket s) {
    return std::make_shared<plan_stream>(*this, std::move(s), c, broadcast_for(c->event, plan_broadcasts_));
  });
}

void push_hub::add_reservation_stream(const call_ptr& c, const reservation_id& id) {
  add(c,
      [this, c, id](net::client_socket s) { return std::make_shared<reservation_stream>(*this, std::move(s), c, id); });
}

void push_hub::changed(const std::shared_ptr<const domain::reservation_update>& update) {
  if (!listening_users_.may_have(update->user))
    return;
  asio::post(bridge_.context(), [this, update] {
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
  listening_users_.remove(who->user);
}

bool push_hub::tick() {
  auto now = clock_.steady();
  pace_.tick(now);
  position_interval_ = pace_.back_interval();
  if (!is_in_pass_)
    continue_pass(0);
  return !streams_.empty() || pace_.back_interval() > position_pace::interval_min;
}

void push_hub::continue_pass(std::size_t from) {
  auto now = clock_.steady();
  std::vector<std::size_t> ready;
  auto next = from;
  for (std::size_t checked = 0; next < streams_.size() && checked < slice_size;) {
    auto& open = streams_[next];
    if (now < open.rests_until) {
      ++next;
      continue;
    }
    ++checked;
    if (open.stream->over()) {
      forget(*open.stream);
      std::swap(open, streams_.back());
      streams_.pop_back();
      continue;
    }
    if (check(*open.stream, now))
      ready.push_back(next);
    ++next;
  }
  look_at(ready, now);
  is_in_pass_ = next < streams_.size();
  if (!is_in_pass_)
    return pace_.add_busy(clock_.steady() - now);
  asio::post(bridge_.context(), [this, next, now] {
    pace_.add_busy(clock_.steady() - now); // includes the requests in between, so that positions yield to them
    continue_pass(next);
  });
}

bool push_hub::check(push_stream& s, steady_time now) {
  if (auto changes = models_.ended().changes(); std::exchange(s.access_checked, changes) != changes)
    if (const auto* who = s.listener(); who != nullptr && has_ended(models_, *who))
      s.close();
  if (s.over() || s.is_busy(now, shared_.limits.write_timeout))
    return false; // a slow client must first read what was sent
  if (!s.end_if_stale(now))
    return true;
  s.keep_alive(now);
  return false;
}

void push_hub::look_at(std::span<const std::size_t> indexes, steady_time now) {
  board_batch batch;
  for (auto i : indexes)
    streams_[i].stream->prepare(batch, now);
  batch.run(bridge_.partitions());
  for (auto i : indexes) {
    auto& s = *streams_[i].stream;
    s.look(now);
    s.keep_alive(now);
    streams_[i].rests_until = s.rests_until(now);
  }
}

} // namespace sluice::http
