#include "api/http/push/push_stream.hpp"

#include "base/core/text/text_id.hpp"
#include "platform/views/json/progress_view.hpp"

#include <boost/asio/buffer.hpp>

#include <algorithm>

namespace sluice::http {

namespace {

constexpr std::chrono::seconds silence_max{15}; // then a keep-alive comment is sent
constexpr std::chrono::seconds ping_after{10};  // the pages' watchdog (src/api/web/connection/follower.js) relies on it
constexpr milliseconds spread_step{4'000};      // also the shortest time over which clients reconnect
constexpr std::size_t behind_max = std::size_t{64} * 1024; // bytes kept for a slow client

/// The reservation waits for the payment provider.
bool awaits_provider(const domain::reservation_reply& r) {
  using enum domain::reservation_state;
  return r.state == paying || r.state == stuck || r.state == refund_pending;
}

} // namespace

// ---- the stream ------------------------------------------------------------------------------------------------------

push_stream::push_stream(push_hub& hub, net::client_socket socket, std::shared_ptr<views::event_view> event)
    : hub_{hub}, event_{std::move(event)}, socket_{std::move(socket)}, lease_{hub.shared_.buffers} {}

rpc::requester& push_stream::partitions() {
  return hub_.bridge_.partitions();
}

steady_time push_stream::steady_now() const {
  return hub_.clock_.steady();
}

const position_pace& push_stream::pace() const {
  return hub_.pace_;
}

const views::read_models& push_stream::models() const {
  return hub_.models_;
}

net::edge& push_stream::edge() {
  return hub_.shared_;
}

void push_stream::begin(std::string_view fields, std::string_view accept) {
  framing_ = accept.empty() ? &push_framing::server_sent : &push_framing::web_socket;
  spoken_ = steady_now();
  out_ = framing_->head(std::string{fields}.append(is_chunked ? "Transfer-Encoding: chunked\r\n" : ""), accept);
  spread_reconnect({});
  write({});
  if (!over_)
    watch();
}

bool push_stream::is_busy(std::chrono::steady_clock::time_point now, std::chrono::milliseconds patience) {
  if (writing_ && now - taken_ >= patience)
    close();
  return writing_;
}

void push_stream::keep_alive(std::chrono::steady_clock::time_point now) {
  if (over_ || writing_ || now - spoken_ < (sends_pings ? ping_after : silence_max))
    return;
  spoken_ = now;
  write(sends_pings ? framing_->event("ping", {}, "{}", false) : framing_->still_here());
}

bool push_stream::end_if_stale(steady_time now) {
  if (!event_ || !event_->is_stale()) {
    stale_since_.reset();
    return false;
  }
  stale_since_ = stale_since_.value_or(now);
  if (now - *stale_since_ >= patience()) {
    last_ = true;
    write(framing_->reconnect());
  }
  return true;
}

void push_stream::spread_reconnect(milliseconds spread) {
  spread = std::clamp(spread - spread % spread_step, spread_step, 4 * spread_step); // the most, as in the pages
  if (std::exchange(spread_, spread) != spread)
    next_ += framing_->retry_within(spread);
}

void push_stream::send(std::string_view event, std::string_view id, std::string_view json, bool last) {
  last_ = last_ || last;
  spoken_ = steady_now();
  write(framing_->event(event, id, json, last));
}

void push_stream::send_later(std::string_view event, std::string_view id, std::string_view json) {
  spoken_ = steady_now();
  next_ += framing_->event(event, id, json, false);
}

void push_stream::flush() {
  if (!next_.empty())
    write({});
}

void push_stream::send_booking(std::string_view id, const views::plan_view& plan, const domain::reservation_reply& r,
                               bool last) {
  std::string json;
  json::json_writer w{json};
  views::write_reservation(w, plan, r);
  send("booking", id, json, last);
}

void push_stream::write(std::string bytes) {
  if (over_)
    return;
  if (writing_) {
    // Little arrives here, since the hub skips busy streams: mostly bookings.
    next_ += bytes;
    if (next_.size() > behind_max)
      disconnect(); // the client reconnects and gets the full state again
    else
      hold_buffers();
    return;
  }
  next_ = next_.empty() ? std::move(bytes) : std::move(next_) + bytes;
  take_next();
  taken_ = spoken_;
  write_on();
}

void push_stream::take_next() {
  auto bytes = std::exchange(next_, {});
  if (is_chunked)
    frame_as_chunk(bytes, last_);
  out_ = out_.empty() ? std::move(bytes) : std::move(out_) + bytes;
  done_ = 0;
  is_complete_ = last_;
}

void push_stream::write_on() {
  for (;;) {
    boost::system::error_code ec;
    auto size = socket_.write_some(asio::buffer(out_.data() + done_, out_.size() - done_), ec);
    if (ec == asio::error::would_block || ec == asio::error::try_again) {
      writing_ = true;
      hold_buffers();
      socket_.async_wait_writable([self = shared_from_this()](const boost::system::error_code& failed) {
        if (failed || self->over_)
          return self->disconnect();
        self->taken_ = self->steady_now();
        self->write_on();
      });
      return;
    }
    if (ec)
      return disconnect();
    done_ += size;
    if (done_ < out_.size())
      continue;
    writing_ = false;
    lease_.release();
    std::string{}.swap(out_); // frees the buffer
    if (is_complete_ || next_.empty())
      break;
    take_next();
  }
  if (last_)
    disconnect();
}

void push_stream::hold_buffers() {
  auto own = out_.capacity() + next_.capacity() + socket_.buffered_bytes();
  lease_.hold({.own = own, .transferred = done_}, [weak = weak_from_this(), executor = executor()] {
    asio::post(executor, [weak] {
      if (auto self = weak.lock(); self && self->lease_.is_held()) {
        self->socket_.abort();
        self->disconnect();
      }
    });
  });
}

void push_stream::watch() {
  // The client has nothing to say; a failed read is how the stream learns that it disconnected.
  socket_.async_read_some(
      asio::buffer(ignored_), [self = shared_from_this()](const boost::system::error_code& ec, std::size_t size) {
        if (ec || self->over_)
          return self->disconnect();
        auto on_control = [&](net::web_socket::frame kind, const std::string& payload) { self->heard(kind, payload); };
        if (self->framing_->is_answered && !self->frames_.take({self->ignored_.data(), size}, on_control))
          return self->disconnect();
        if (!self->over_)
          self->watch();
      });
}

void push_stream::heard(net::web_socket::frame kind, std::string_view payload) {
  std::string answer;
  if (kind == net::web_socket::frame::ping)
    net::web_socket::append(answer, net::web_socket::frame::pong, payload);
  else if (kind == net::web_socket::frame::close)
    net::web_socket::append(answer, net::web_socket::frame::close, payload.substr(0, 2));
  else
    return;
  last_ = last_ || kind == net::web_socket::frame::close;
  write(std::move(answer));
}

void push_stream::close() {
  if (is_chunked && !writing_) { // the client has all events, so the stream is not broken
    last_ = true;
    next_.clear();
    write({});
  }
  disconnect();
}

void push_stream::disconnect() {
  if (std::exchange(over_, true))
    return;
  lease_.release();
  std::string{}.swap(out_); // the hub removes the stream only in its next pass
  socket_.shutdown_send();
  socket_.close();
}

// ---- one ticket -----------------------------------------------------------------------------------------------------

ticket_stream::ticket_stream(push_hub& hub, net::client_socket socket, const call_ptr& c)
    : push_stream{hub, std::move(socket), c->event}, who_{c->who}, peer_{c->req.peer},
      is_background_{is_from_hidden_page(c->req)} {
  who_.ticket = event_->current(who_.ticket);
}

void ticket_stream::prepare(board_batch& batch, steady_time now) {
  // Whoever reads is there: a client that takes nothing any more loses its connection, see push_hub.
  if (!is_background_ && presence_.is_due(now))
    batch.note_presence(*event_, who_);
  read_at_ = event_->board_changes();
  // The wait also changes while the queue stands still.
  constexpr std::chrono::seconds estimate_every{10};
  bool is_estimate_old = state_ == domain::ticket_state::waiting && now >= estimated_ + estimate_every;
  if (!asking_ && (read_at_ != seen_ || is_estimate_old))
    batch.read(*event_, *this);
}

/// If a position is not due yet, `seen_` stays behind, so that a later look sends it.
void ticket_stream::read_board(const views::serving_board& board, steady_time now, wall_time wall) {
  estimated_ = now;
  const auto& figures = board.figures();
  bool is_sale_unchanged = !known_.empty() && figures.text == text_ && figures.phase == circumstances_.phase;
  if (is_sale_unchanged && is_visit_unchanged(board)) {
    seen_ = read_at_;
    return;
  }
  // Between two positions, only the end of the wait is news. That check needs no estimate.
  if (is_sale_unchanged && state_ == domain::ticket_state::waiting && now < said_ + position_pace::interval_min &&
      board.users_ahead(who_.ticket))
    return;
  auto v = views::look_up(board, who_.ticket, now, wall);
  needs_leader_ = !v;
  if (!v)
    return;
  is_at_back_ = v->state == domain::ticket_state::waiting && v->users_ahead >= queue_front;
  if (now >= due_at(*v))
    due_ = std::make_unique<views::ticket_view>(std::move(*v));
}

bool ticket_stream::is_visit_unchanged(const views::serving_board& board) const {
  return state_ == domain::ticket_state::active && board.is_inside(who_.ticket) &&
         board.opens_at() == circumstances_.opens_at;
}

void ticket_stream::look(std::chrono::steady_clock::time_point now) {
  bool pays = std::any_of(told_.begin(), told_.end(), [](const auto& b) { return awaits_provider(b.second); });
  if (pays && watch_.is_due(now, true))
    tell_bookings();
  if (auto v = std::exchange(due_, nullptr)) {
    seen_ = read_at_;
    say(*v, now);
  }
  if (std::exchange(needs_leader_, false) && now >= ask_again_)
    ask_leader(now);
}

void ticket_stream::ask_leader(steady_time now) {
  is_at_back_ = false;
  if (auto drawn = event_->current(who_.ticket); std::exchange(who_.ticket, drawn) != drawn)
    return; // a raffle has replaced the number, and the next look finds the new one on the board
  seen_ = read_at_;
  asking_ = true;
  ask_again_ = now + std::chrono::milliseconds{500};
  auto self = std::static_pointer_cast<ticket_stream>(shared_from_this());
  partitions().ask(entity_ref::of_event(event_->number()), domain::ask_ticket{who_.user, who_.ticket},
                   [self, now](const domain::reply& reply, log_index version) {
                     self->asking_ = false;
                     if (const auto* told = std::get_if<domain::ticket_reply>(&reply)) {
                       self->event_->note_current(std::exchange(self->who_.ticket, told->ticket), told->ticket);
                       auto v = views::combine(*self->event_, *told, version);
                       self->say(v, self->steady_now());
                       self->ask_again_ = now + views::recheck_after(v, now - self->said_);
                     } else {
                       self->seen_ = 0; // the leader did not answer: ask again
                     }
                   });
}

/// A node that is only short of CPU time has news again soon. If it ended all streams at once, their handshakes would
/// starve it further.
milliseconds ticket_stream::patience() const {
  return is_at_back_ ? position_pace::interval_max * static_cast<int>(mix(who_.ticket.value) % 256) / 256
                     : milliseconds{};
}

steady_time ticket_stream::rests_until(steady_time now) const {
  if (!is_at_back_)
    return now;
  auto next_position = pace().next_at(said_, queue_front, who_.ticket.value);
  return next_position > now ? std::min(next_position, now + back_check_every) : now + back_check_every;
}

std::chrono::steady_clock::time_point ticket_stream::due_at(const views::ticket_view& v) const {
  if (known_.empty() || v.state != state_ || v.text != text_)
    return said_;
  bool has_only_moved = circumstances_of(v) == circumstances_;
  return pace().next_at(said_, has_only_moved ? v.users_ahead : 0, v.ticket.value);
}

void ticket_stream::say(const views::ticket_view& v, std::chrono::steady_clock::time_point now) {
  auto tag = views::etag_of(v) + (v.wait.unknown ? std::string{} : std::to_string(v.wait.shown_minutes()));
  if (tag == known_)
    return;
  // A visitor who connects after admission also gets the bookings made so far.
  if (known_.empty() && v.state != domain::ticket_state::waiting)
    tell_bookings();
  known_ = tag;
  said_ = now;
  std::string json;
  json.reserve(320);
  json::json_writer w{json};
  views::write_entry_fields(w.begin_object(), v);
  views::write_turn_terms(w, v);
  // The queue may have grown or slowed down. Checked rarely, since it takes locks and a client would change back and forth.
  if (is_at_back_ && now - far_back_checked_ >= std::chrono::seconds{20}) {
    far_back_checked_ = now;
    views::write_far_back(w, *event_, v);
  }
  w.end_object();
  auto id = std::to_string(v.version);
  spread_reconnect(milliseconds{is_at_back_ ? views::poll_after_ms(v) : 0});
  if (v.text != text_) {
    text_ = v.text;
    std::string notice;
    json::json_writer{notice}.begin_object().field("message", v.text).end_object();
    send_later("notice", id, notice);
  }
  // A postponement also concerns those admitted. So does a new slot, if the stream has not seen the wait for it.
  bool news = v.state != state_ || v.opens_at != circumstances_.opens_at || (circumstances_.is_missed && !v.is_missed);
  state_ = v.state;
  circumstances_ = circumstances_of(v);
  switch (v.state) {
  case domain::ticket_state::admitted:
  case domain::ticket_state::active:
    edge().prefer(peer_, now); // the claim needs a connection of its own
    return news ? send("admitted", id, json) : flush();
  case domain::ticket_state::waiting:
    return send("position", id, json);
  case domain::ticket_state::completed:
  case domain::ticket_state::left:
  case domain::ticket_state::expired:
  case domain::ticket_state::drawn:
    // End the stream, unless the event is closed: the page closes it then, since EventSource would reconnect.
    return send("expired", id, json, v.phase != domain::event_phase::closed);
  }
}

void ticket_stream::changed(const domain::reservation_update& update) {
  tell_booking(update.reservation);
}

void ticket_stream::tell_booking(const domain::reservation_reply& r) {
  auto plan = event_->plan();
  auto [known, is_new] = told_.try_emplace(r.reservation, r);
  if (!plan || (!is_new && known->second == r))
    return;
  known->second = r;
  send_booking({}, *plan, r);
}

void ticket_stream::tell_bookings() {
  auto self = std::static_pointer_cast<ticket_stream>(shared_from_this());
  partitions().ask(entity_ref::of_session(event_->number(), who_.user), domain::ask_reservations{},
                   [self](const domain::reply& reply, log_index) {
                     if (const auto* told = std::get_if<domain::reservations_reply>(&reply))
                       for (auto r = told->reservations.rbegin(); r != told->reservations.rend(); ++r)
                         self->tell_booking(*r);
                   });
}

// ---- one reservation ---------------------------------------------------------------------------------------------------

reservation_stream::reservation_stream(push_hub& hub, net::client_socket socket, const call_ptr& c,
                                       const reservation_id& id)
    : push_stream{hub, std::move(socket), c->event}, who_{c->who}, id_{id} {}

void reservation_stream::look(std::chrono::steady_clock::time_point now) {
  if (!watch_.is_due(now, awaits_provider(known_)))
    return;
  auto self = std::static_pointer_cast<reservation_stream>(shared_from_this());
  partitions().ask(entity_ref::of_session(event_->number(), who_.user), domain::ask_reservation{id_},
                   [self](const domain::reply& reply, log_index) {
                     if (const auto* r = std::get_if<domain::reservation_reply>(&reply))
                       self->say(*r);
                     else
                       self->close();
                   });
}

void reservation_stream::changed(const domain::reservation_update& update) {
  if (update.reservation.reservation == id_)
    say(update.reservation);
}

void reservation_stream::say(const domain::reservation_reply& r) {
  auto plan = event_->plan();
  if (!plan)
    return close();
  if (r == known_)
    return;
  known_ = r;
  using state = domain::reservation_state;
  bool last = r.state == state::failed || r.state == state::cancelled || r.state == state::refunded;
  send_booking(std::to_string(to_ms(r.changed)), *plan, r, last);
}

} // namespace sluice::http
