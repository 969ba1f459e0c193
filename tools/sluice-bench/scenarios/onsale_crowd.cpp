#include "sluice-bench/scenarios/onsale_crowd.hpp"

#include "sluice-bench/scenarios/onsale_network.hpp"
#include "sluice-bench/scenarios/onsale_recorder.hpp"
#include "sluice-bench/scenarios/onsale_requests.hpp"
#include "sluice-bench/scenarios/onsale_timers.hpp"

#include <algorithm>
#include <charconv>
#include <random>
#include <thread>
#include <utility>

namespace sluice::bench::onsale {

namespace {

using namespace std::chrono_literals;

constexpr auto request_timeout = 12s;
constexpr auto first_event_timeout = 5s;
constexpr auto silence_timeout = 13s;
constexpr auto blocked_for = 300s;
constexpr std::size_t arriving_max = 512; // at once in each process, if the crowd is so large that pages rest

/// Zero if the response has no Retry-After.
std::chrono::seconds retry_after(const answer& a) {
  auto text = header_field(a, "Retry-After");
  unsigned seconds = 0;
  std::from_chars(text.data(), text.data() + text.size(), seconds);
  return std::chrono::seconds{seconds};
}

nanoseconds scaled(nanoseconds t, double factor) {
  return std::chrono::duration_cast<nanoseconds>(t * factor);
}

std::string_view description_of(loss cause) {
  return cause == loss::node_killed ? "cut off by a kill" : "connection lost";
}

class crowd final : network_listener {
public:
  crowd(const crowd_plan& plan, const ledger& book, crowd_share share)
      : plan_{plan}, book_{book}, run_{book.run()}, record_{plan, book, share.client}, dice_{static_cast<std::uint32_t>(
                                                                                           share.client + 1)},
        people_(share.size()), timers_{share.size(), plan.begin}, network_{(plan.has_cdn ? make_edge_network
                                                                                         : make_direct_network)(
                                                                      plan, book, share, *this)} {
    for (person_index who = 0; who < people_.size(); ++who) {
      auto& p = people_[who];
      p.index = who;
      p.number = static_cast<std::uint32_t>(share.number_of(who));
      p.arrived = plan_.begin + scaled(plan_.join_window, p.number / static_cast<double>(share.everybody));
      p.is_watching = chance() < plan_.watching;
      if (chance() < plan_.leaving)
        p.leaves_at = 1 + static_cast<std::uint32_t>(chance() * static_cast<double>(plan_.seats));
    }
    while (invited_ < std::min(people_.size(), plan_.awake > 0 ? arriving_max : people_.size()))
      invite_next();
  }

  /// Input goes before timers. Real people each have their own CPU: if this process lacks time, it must delay new
  /// requests, not let those that were answered time out.
  void run() {
    while (!run_.is_over)
      if (network_->serve() && wake_some() && wake_after_draw())
        std::this_thread::sleep_for(2ms); // waking for each packet would take much of the CPU from the nodes
  }

private:
  double chance() { return std::uniform_real_distribution<double>{}(dice_); }

  // ---- timers ----

  /// Buyers go first, since their retries are timed.
  void wake_at(const person& p, time_point due) { timers_.set(p.index, due, p.is_admitted); }

  /// True: nobody else is due.
  bool wake_some() {
    auto now = clock::now();
    for (int woken = 0; woken < 32; ++woken) {
      auto next = timers_.pop(now);
      if (!next)
        return true;
      record_.time(measure::client_delay, now - next->due);
      wake(people_[next->who], now);
    }
    return false;
  }

  /// Of the hidden pages that have rested, those near the front go on polling. True: none is left.
  bool wake_after_draw() {
    if (run_.draw_ended == 0)
      return true;
    for (int looked = 0; looked < 4'096 && !awaiting_draw_.empty(); ++looked, awaiting_draw_.pop_back()) {
      auto& p = people_[awaiting_draw_.back()];
      if (book_.people[p.number].drawn - book_.people.all().size() > plan_.awake) {
        record_.rests(p);
        continue;
      }
      p.far->assume_current(clock::now());
      p.news_due = clock::now() + scaled(progress_hidden_every, chance());
      rest(p);
    }
    return awaiting_draw_.empty();
  }

  void invite_next() {
    auto& p = people_[invited_++];
    wake_at(p, p.arrived);
  }

  void arrive(person& p, time_point now) {
    nanoseconds pause{p.number < ahead_of_guests ? 0 : run_.guest_pause.load()};
    if (pause < 0ns)
      return wake_at(p, now + 100ms);
    p.has_arrived = true;
    p.arrived += pause;
    p.arrived > now ? wake_at(p, p.arrived) : attempt(p);
  }

  void wake(person& p, time_point now) {
    if (!p.has_arrived) {
      arrive(p, now);
    } else if (p.is_calling) {
      record_.note(p.step, "timed out", true);
      retry(p);
    } else if (!p.is_resting) {
      if (p.far && (p.step == measure::ticket || p.step == measure::progress)) // a retry chooses anew
        p.step = far_step(p, now);
      attempt(p);
    } else if (now >= p.news_due && p.far) {
      far_step(p, now) == measure::ticket ? go(p, measure::ticket) : poll(p, measure::progress);
    } else if (now >= p.news_due) {
      record_.note(measure::stream, "fell silent", true);
      follow_again(p, {});
    } else if (now >= p.availability_due) {
      p.availability_due = now + availability_every;
      poll(p, measure::availability);
    } else {
      rest(p);
    }
  }

  // ---- requests ----

  void attempt(person& p) {
    p.attempt_began = clock::now();
    if (p.failures == 0)
      p.step_began = p.attempt_began;
    if (p.step == measure::join)
      record_.join_sent(p);
    if (const auto* cached = network_->call(p, p.attempt_began))
      return proceed(p, *cached);
    p.is_calling = true;
    wake_at(p, p.attempt_began + (is_stream(p.step) ? first_event_timeout : request_timeout));
  }

  void abort_call(person& p) {
    if (std::exchange(p.is_calling, false))
      network_->abort_call(p.index);
  }

  void set_step(person& p, measure step, bool is_poll) {
    abort_call(p);
    p.step = step;
    p.failures = 0;
    p.is_resting = false;
    p.is_polling = is_poll;
  }

  void go(person& p, measure step, nanoseconds after = {}) {
    set_step(p, step, false);
    if (after == nanoseconds{})
      return attempt(p);
    wake_at(p, clock::now() + after);
  }

  void poll(person& p, measure step) {
    set_step(p, step, true);
    attempt(p);
  }

  /// The pages' `backoff`.
  void retry(person& p, nanoseconds wanted_by_node = {}) {
    abort_call(p);
    if (p.is_polling && p.step == measure::availability)
      return rest(p);
    if (p.step == measure::readiness) // the checkout does without it
      return next_purchase_step(p);
    if (p.step == measure::plan_stream)
      --p.purchase_steps_begun;
    if (is_stream(p.step))
      return go(p, p.step == measure::stream ? measure::ticket : measure::plan_state, 500ms);
    if (p.step == measure::progress)
      p.far->check_age(p.place, clock::now());
    p.is_fallback = p.step == measure::progress && far_step(p, clock::now()) == measure::ticket;
    if (p.is_fallback)
      return go(p, measure::ticket);
    auto spread = scaled(std::min<nanoseconds>(500ms * (1 << std::min(++p.failures, 4U)), 6s), 0.75 + chance() / 2);
    wake_at(p, std::max(clock::now() + wanted_by_node + scaled(250ms, chance()), p.attempt_began + spread));
  }

  void proceed(person& p, const answer& a) {
    if (!p.is_polling)
      ++p.requests[static_cast<std::size_t>(p.step)];
    if (p.step == measure::bundle)
      p.has_bundle = true;
    if (p.is_admitted)
      continue_purchase(p, a);
    else
      continue_waiting(p, a);
  }

  void refused(person& p, const answer& a) {
    auto code = text_field(a.body, "code");
    auto what = std::to_string(a.status).append(" ").append(code);
    bool is_busy = a.status == 429 || a.status == 503;
    if (is_busy || code == "IDEMPOTENCY_KEY_IN_USE") {
      // A node that is not ready says so to /readyz; that is an answer, not a refusal.
      bool lacks_delay = is_busy && retry_after(a) == 0s && p.step != measure::readiness;
      record_.note(p.step, lacks_delay ? what + " without Retry-After" : what, lacks_delay);
      return retry(p, retry_after(a));
    }
    record_.note(p.step, what, p.step != measure::hold || code != "NOT_ENOUGH_SEATS");
    if (a.status >= 500)
      return retry(p);
    finish(p);
  }

  void finish(person& p) {
    close_stream(p);
    set_far(p, std::nullopt);
    network_->abort_call(p.index);
    p.is_calling = false;
    timers_.cancel(p.index);
    record_.gone(p);
  }

  // ---- in the queue ----

  void continue_waiting(person& p, const answer& a) {
    switch (p.step) {
    case measure::availability:
      return p.is_polling ? rest(p) : go(p, p.token.empty() ? measure::join : measure::ticket);
    case measure::join:
      p.token = text_field(a.body, "token");
      p.place.queue_number = number_field(a.body, "ticketNumber").value_or(0);
      record_.joined(p);
      if (invited_ < people_.size())
        invite_next();
      if (!take_entry(p, a.body, false))
        return;
      set_far(p, far_back::of(a.body, clock::now()));
      p.has_joined_far_back = p.far.has_value();
      return go(p, p.far ? measure::progress : measure::ticket);
    case measure::ticket:
      ++run_.entry_reads;
      if (!take_entry(p, a.body, false))
        return;
      if (std::exchange(p.is_fallback, false) && !p.has_seen_progress) {
        record_.note(measure::progress, "taken for blocked", false);
        p.blocked_until = clock::now() + blocked_for;
      }
      set_far(p, clock::now() < p.blocked_until ? std::nullopt : far_back::of(a.body, clock::now()));
      return listen(p);
    case measure::progress:
      take_progress(p, progress_.read(a));
      return wants_to_leave(p) ? go(p, measure::leave) : listen(p);
    case measure::bundle:
      return listen(p);
    case measure::stream:
      p.is_following = true;
      p.has_heard_position = false;
      ++run_.streams;
      return settle(p);
    case measure::leave:
      record_.left(p);
      return finish(p);
    default:
      return go(p, static_cast<measure>(static_cast<unsigned>(p.step) + 1));
    }
  }

  /// After an answer about the queue entry: opens a stream, or rests until the next request.
  void listen(person& p) {
    if (!p.has_bundle)
      return go(p, measure::bundle);
    if (!p.far)
      return go(p, measure::stream);
    if (plan_.awake > 0 && !p.is_watching && !p.is_settled && (p.place.is_in_draw || p.place.position > plan_.awake))
      return rest_for_long(p);
    p.news_due = std::min(clock::now() + (p.is_watching ? progress_every : progress_hidden_every), p.far->read_at());
    settle(p);
  }

  /// Such a page only polls the cache, and millions of them would take the nodes' cores.
  void rest_for_long(person& p) {
    timers_.cancel(p.index);
    record_.settled(p);
    if (p.place.is_in_draw)
      awaiting_draw_.push_back(p.index);
    else
      record_.rests(p);
  }

  void settle(person& p) {
    record_.settled(p);
    if (p.is_watching && p.availability_due == never)
      p.availability_due = clock::now() + scaled(availability_every, chance());
    rest(p);
  }

  void rest(person& p) {
    p.is_resting = true;
    wake_at(p, std::max(clock::now(), std::min(p.news_due, p.availability_due)));
  }

  static measure far_step(person& p, time_point now) {
    return p.far->begins_read(now, !p.is_watching) ? measure::ticket : measure::progress;
  }

  void set_far(person& p, const std::optional<far_back>& far) {
    if (far.has_value() != p.far.has_value())
      run_.far_back += far ? 1 : -1;
    p.far = far;
  }

  bool wants_to_leave(const person& p) const { return p.leaves_at != 0 && run_.sold >= p.leaves_at; }

  void close_stream(person& p) {
    network_->close_stream(p.index);
    if (std::exchange(p.is_following, false))
      --run_.streams;
  }

  void follow_again(person& p, nanoseconds after) {
    close_stream(p);
    if (p.step == measure::leave)
      return;
    p.stream_lost = clock::now();
    ++run_.recovering;
    go(p, measure::ticket, after);
  }

  void take_progress(person& p, const queue_progress& news) {
    p.has_seen_progress = true;
    auto before = p.place;
    p.far->advance(p.place, news, clock::now());
    if (p.place.position != before.position)
      record_.moved(p, before, true);
    if (!p.place.is_in_draw)
      record_.placed(p);
    if (news.has_message && news.version >= before.version)
      record_.saw_notice(p);
  }

  /// True: the person goes on waiting.
  bool take_entry(person& p, std::string_view json, bool is_update) {
    auto state = text_field(json, "state");
    if (auto number = number_field(json, "ticketNumber").value_or(0); number != p.place.queue_number) {
      p.place.queue_number = number;
      record_.renumbered(p);
    }
    if (state == "ADMITTED") {
      begin_purchase(p, json);
      return false;
    }
    if (state != "WAITING") {
      record_.lost_place(state);
      finish(p);
      return false;
    }
    auto before = p.place;
    p.place.position = number_field(json, "position").value_or(0);
    p.place.version = number_field(json, "version").value_or(0);
    p.place.is_in_draw = json.find(R"("inDraw":true)") != std::string_view::npos;
    record_.moved(p, before, is_update);
    if (!p.place.is_in_draw)
      record_.placed(p);
    if (!is_update && !text_field(json, "message").empty())
      record_.saw_notice(p);
    p.may_wait =
        std::chrono::milliseconds{p.place.position > front_size ? number_field(json, "pollAfterMs").value_or(0) : 0};
    return true;
  }

  // ---- the purchase ----

  void begin_purchase(person& p, std::string_view entry) {
    record_.admitted(p, entry);
    set_far(p, std::nullopt);
    p.is_admitted = true;
    network_->prioritise(p.index);
    p.has_bundle ? next_purchase_step(p) : go(p, measure::bundle);
  }

  void next_purchase_step(person& p) {
    auto steps = purchase_steps();
    if (p.purchase_steps_begun == steps.size()) {
      record_.got_tickets(p);
      return finish(p);
    }
    auto step = steps[p.purchase_steps_begun++];
    go(p, step, step == measure::hold || step == measure::pay ? plan_.think : nanoseconds{});
  }

  void continue_purchase(person& p, const answer& a) {
    if (p.step == measure::claim) {
      if (a.status != 200) {
        record_.note(p.step, "admission taken back", true);
        return retry(p);
      }
      p.token = text_field(a.body, "admissionToken");
      close_stream(p);
    } else if (p.step == measure::hold) {
      p.subject = text_field(a.body, "holdId");
      close_stream(p);
    } else if (p.step == measure::pay || p.step == measure::reservation) {
      return take_reservation(p, a.body);
    }
    next_purchase_step(p);
  }

  void take_reservation(person& p, std::string_view json) {
    auto state = text_field(json, "state");
    p.subject = text_field(json, "reservationId");
    if (state == "PAYING" && !p.has_bought)
      return go(p, measure::reservation, 250ms);
    if (state != "CONFIRMED") {
      record_.note(p.step, state, true);
      return finish(p);
    }
    if (!std::exchange(p.has_bought, true))
      record_.bought(p, json);
    next_purchase_step(p);
  }

  // ---- what the network says ----

  void answered(person_index who, const answer& a) override {
    auto& p = people_[who];
    p.is_calling = false;
    if (p.number == 0 && p.token.empty()) {
      ++run_.visit_requests;
      run_.visit_bytes += a.size;
    }
    if (a.status >= 300 && a.status != 304)
      return refused(p, a);
    record_.time(p.step, clock::now() - p.step_began);
    proceed(p, a);
  }

  void heard(person_index who, std::string_view event, std::string_view data, bool is_first) override {
    auto& p = people_[who];
    p.news_due = clock::now() + silence_timeout;
    if (is_first)
      answered(who, {});
    if (event == "notice")
      record_.saw_notice(p);
    bool is_entry = event == "position" || event == "admitted" || event == "expired";
    if (!is_entry || p.is_admitted || p.step == measure::leave)
      return;
    if (!take_entry(p, data, std::exchange(p.has_heard_position, true)))
      return;
    if (wants_to_leave(p))
      return go(p, measure::leave);
    if (auto far = far_back::of(data, clock::now()); far && p.is_resting && clock::now() >= p.blocked_until) {
      close_stream(p);
      set_far(p, far);
      listen(p);
    }
  }

  void call_lost(person_index who, loss cause) override {
    auto& p = people_[who];
    p.is_calling = false;
    if (cause == loss::idle_connection) { // browsers repeat such a request by themselves
      record_.note(p.step, "idle connection closed", false);
      return attempt(p);
    }
    // A node drops a handshake that has waited for so long. The page of someone who is reconnecting just tries again.
    bool is_shed = plan_.has_tls && p.stream_lost != never && clock::now() - p.attempt_began >= 5s;
    record_.note(p.step, is_shed ? "handshake dropped" : description_of(cause), cause != loss::node_killed && !is_shed);
    retry(p);
  }

  void stream_lost(person_index who, loss cause) override {
    auto& p = people_[who];
    if (p.step != measure::leave) // leaving ends the stream
      record_.note(p.is_following ? measure::stream : measure::plan_stream, description_of(cause),
                   cause != loss::node_killed);
    if (p.is_admitted)
      return close_stream(p);
    follow_again(p, 500ms + scaled(std::clamp<nanoseconds>(p.may_wait, 3s, 16s), chance()));
  }

  const crowd_plan& plan_;
  const ledger& book_;
  progress& run_;
  recorder record_;
  std::mt19937 dice_;
  std::vector<person> people_;
  std::size_t invited_ = 0;                 // so many have a time of arrival
  std::vector<person_index> awaiting_draw_; // hidden pages that rest until then
  crowd_timers timers_;
  progress_reader progress_;
  std::unique_ptr<network> network_;
};

} // namespace

void run_crowd(const crowd_plan& plan, const ledger& book, std::size_t client) {
  crowd{plan, book, {client, book.clients.all().size(), book.people.all().size()}}.run();
}

} // namespace sluice::bench::onsale
