#include "sluice-bench/scenarios/onsale_crowd.hpp"

#include "base/core/hash/hash.hpp"
#include "sluice-bench/load/crowd_sockets.hpp"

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
constexpr auto idle_timeout = 70s; // a little less than a node's
constexpr auto availability_every = 10s;
constexpr auto readiness_every = 15s;
constexpr auto never = time_point::max();

std::int64_t stamp(time_point t) {
  return nanoseconds{t.time_since_epoch()}.count();
}

bool is_stream(measure step) {
  return step == measure::stream || step == measure::plan_stream;
}

/// The response is the same for everybody, and says that shared caches may keep it.
bool is_cacheable(measure step) {
  return step < measure::join || step == measure::bundle || step == measure::plan_state || step == measure::plan;
}

/// Zero if the response has no Retry-After.
std::chrono::seconds retry_after(const answer& a) {
  constexpr std::string_view name = "\r\nRetry-After: ";
  unsigned seconds = 0;
  if (auto at = a.head.find(name); at != std::string_view::npos)
    std::from_chars(a.head.data() + at + name.size(), a.head.data() + a.head.size(), seconds);
  return std::chrono::seconds{seconds};
}

/// Like a browser, a person has up to two connections: a stream takes over the one that served the last request.
struct person {
  std::size_t number = 0; // in the ledger
  lane_number call_lane = 0;
  std::array<std::size_t, 2> nodes{}; // by lane modulo 2
  measure step = measure::page;       // under way, or the next
  bool is_calling = false;
  bool is_following = false; // the queue stream has delivered an event, and is open
  bool is_settled = false;
  bool is_watching = false;
  bool is_admitted = false;
  bool has_bundle = false;
  bool was_idle = false;       // the call uses a connection that its node may be closing for idleness
  unsigned failures = 0;       // of this step
  std::uint64_t leaves_at = 0; // once so many seats are sold; 0: stays
  std::uint64_t position = 0;
  std::uint64_t version = 0; // of `position`
  nanoseconds may_wait{};    // before a broken stream is replaced; `mayWaitMs` of the pages
  time_point arrived;
  time_point step_began;
  time_point attempt_began;
  time_point heard;
  time_point stream_lost = never;
  time_point availability_due = never;
  time_point readiness_due = never;
  std::string token;
  std::string subject; // of the next request: the plan's tag, the hold or the reservation

  lane_number stream_lane() const { return call_lane ^ 1U; }
};

class crowd final : crowd_listener {
public:
  crowd(const crowd_plan& plan, const ledger& book, std::size_t client)
      : plan_{plan}, book_{book}, run_{book.run()}, own_{book.clients[client]},
        dice_{static_cast<std::uint32_t>(client + 1)}, people_{populate(client)}, sockets_{2 * people_.size(),
                                                                                           plan.has_tls, *this} {
    for (const auto& p : people_)
      due_.push_back(p.arrived);
  }

  /// Input goes before timers. Real people each have their own CPU: if this process lacks time, it must delay new
  /// requests, not let those that were answered time out.
  void run() {
    while (!run_.is_over)
      if (sockets_.serve() && wake_some())
        std::this_thread::sleep_for(2ms); // waking for each packet would take much of the CPU from the nodes
  }

private:
  /// Wakes a few of the people who are due: buyers first, since their retries are timed, then those who have waited
  /// longest. True: nobody else is due.
  bool wake_some() {
    auto now = clock::now();
    if (now - scanned_at_ >= (woken_ == overdue_.size() ? 10ms : 200ms))
      scan(now);
    for (auto until = std::min(woken_ + 32, overdue_.size()); woken_ < until; ++woken_) {
      auto who = overdue_[woken_];
      if (due_[who] > now) // an answer has come since the scan
        continue;
      time(measure::client_delay, now - due_[who]);
      wake(people_[who]);
    }
    return woken_ == overdue_.size();
  }

  void scan(time_point now) {
    scanned_at_ = now;
    overdue_.clear();
    woken_ = 0;
    for (std::size_t who = 0; who < due_.size(); ++who)
      if (due_[who] <= now)
        overdue_.push_back(who);
    auto others =
        std::partition(overdue_.begin(), overdue_.end(), [this](auto who) { return people_[who].is_admitted; });
    std::sort(others, overdue_.end(), [this](auto a, auto b) { return due_[a] < due_[b]; });
  }

  std::vector<person> populate(std::size_t client) {
    std::vector<person> people;
    auto all = book_.people.all().size();
    for (auto number = client; number < all; number += book_.clients.all().size()) {
      person p;
      p.number = number;
      p.call_lane = static_cast<lane_number>(2 * people.size());
      p.arrived = plan_.begin + scaled(plan_.join_window, static_cast<double>(number) / static_cast<double>(all));
      p.is_watching = chance() < plan_.watching;
      if (chance() < plan_.leaving)
        p.leaves_at = 1 + static_cast<std::uint64_t>(chance() * static_cast<double>(plan_.seats));
      people.push_back(std::move(p));
    }
    return people;
  }

  double chance() { return std::uniform_real_distribution<double>{}(dice_); }

  static nanoseconds scaled(nanoseconds t, double factor) {
    return std::chrono::duration_cast<nanoseconds>(t * factor);
  }

  time_point& due(const person& p) { return due_[p.call_lane / 2]; }

  person_record& record(const person& p) { return book_.people[p.number]; }

  void time(measure what, nanoseconds taken) { own_.times[static_cast<std::size_t>(what)].record(taken); }

  void note(measure step, std::string_view what, bool is_error) {
    own_.note(std::string{name_of(step)}.append(": ").append(what), is_error);
  }

  // ---- connections ----

  /// Each person has an address, by whose hash a load balancer chooses among the running nodes.
  void open(person& p) {
    auto& node = p.nodes[p.call_lane % 2];
    auto hash = mix(p.number + 1);
    while (run_.is_killed[node = hash % plan_.nodes.size()])
      hash = mix(hash);
    sockets_.open(p.call_lane, plan_.nodes[node], {htonl(static_cast<std::uint32_t>(0x7F01'0000 + p.number))});
    count(p, p.call_lane, true);
  }

  void count(const person& p, lane_number lane, bool is_open) {
    if (is_counted_[lane] != is_open)
      run_.connections[p.nodes[lane % 2]] += is_open ? 1 : -1;
    is_counted_[lane] = is_open;
  }

  void close(const person& p, lane_number lane) {
    sockets_.close(lane);
    count(p, lane, false);
  }

  void close_stream(person& p) {
    close(p, p.stream_lane());
    if (std::exchange(p.is_following, false))
      --run_.streams;
  }

  void abort_call(person& p) {
    if (std::exchange(p.is_calling, false))
      close(p, p.call_lane);
  }

  // ---- requests ----

  std::string request_of(const person& p) const {
    auto event = "/api/v1/events/" + plan_.event;
    auto user = "guest-" + std::to_string(p.number);
    auto build = [&](std::string line, bool has_token = false, const std::string& fields = {},
                     const std::string& body = {}) {
      line += " HTTP/1.1\r\nHost: tickets.example\r\nAccept-Encoding: gzip, deflate, br\r\n" + fields;
      if (has_token)
        line += "X-Queue-Token: " + p.token + "\r\n";
      if (!body.empty())
        line += "Content-Type: application/json\r\n";
      if (line.starts_with("POST"))
        line += "Content-Length: " + std::to_string(body.size()) + "\r\n";
      return line + "\r\n" + body;
    };
    switch (p.step) {
    case measure::page:
      return build("GET /");
    case measure::icon:
      return build("GET /pages/icon.svg");
    case measure::event:
      return build("GET " + event);
    case measure::status:
      return build("GET " + event + "/status");
    case measure::availability:
      return build("GET " + event + "/availability");
    case measure::join:
      return build("POST " + event + "/queue", false, {}, R"({"userId":")" + user + "\"}");
    case measure::ticket:
      return build("GET " + event + "/queue", true);
    case measure::bundle:
      return build("GET " + plan_.bundle);
    case measure::stream:
      return build("GET " + event + "/queue/stream?token=" + p.token + "&ping=true");
    case measure::readiness:
      return build("GET /readyz");
    case measure::claim:
      return build("POST " + event + "/queue/admission", true);
    case measure::plan_state:
      return build("GET " + event + "/plan/state");
    case measure::plan:
      return build("GET " + event + "/plan?tag=" + plan_.hall_tag);
    case measure::plan_stream:
      return build("GET " + event + "/plan/stream?ping=true");
    case measure::hold:
      return build("POST " + event + "/holds", true, "Idempotency-Key: hold-" + user + "\r\n",
                   R"({"best":{"allowSplit":true,"quantity":)" + std::to_string(party_size) + "}}");
    case measure::pay:
      return build("POST " + event + "/holds/" + p.subject + "/payment", true,
                   "Idempotency-Key: pay-" + user + "\r\nPrefer: wait=2\r\n",
                   R"({"method":"card","card":"4242424242424242"})");
    case measure::reservation:
      return build("GET /api/v1/reservations/" + p.subject + "?waitMs=10000", true);
    default:
      return build("DELETE " + event + "/queue", true);
    }
  }

  void attempt(person& p) {
    if (plan_.has_cdn && is_cacheable(p.step))
      return proceed(p, {});
    auto previous = std::exchange(p.attempt_began, clock::now());
    p.was_idle = sockets_.is_open(p.call_lane) && p.attempt_began - previous >= idle_timeout;
    if (p.failures == 0)
      p.step_began = p.attempt_began;
    if (p.step == measure::join && record(p).join_sent == 0)
      record(p).join_sent = stamp(p.attempt_began);
    if (!sockets_.is_open(p.call_lane))
      open(p);
    sockets_.send(p.call_lane, request_of(p), is_stream(p.step));
    p.is_calling = true;
    due(p) = p.attempt_began + (is_stream(p.step) ? first_event_timeout : request_timeout);
  }

  void go(person& p, measure step, nanoseconds after = {}) {
    abort_call(p);
    p.step = step;
    p.failures = 0;
    if (after == nanoseconds{})
      return attempt(p);
    due(p) = clock::now() + after;
  }

  /// The pages' `backoff`.
  void retry(person& p, nanoseconds wanted_by_node = {}) {
    abort_call(p);
    if (p.is_following && !p.is_admitted && p.step != measure::leave)
      return wait_in_queue(p); // a poll is not repeated
    if (is_stream(p.step))
      return go(p, p.step == measure::stream ? measure::ticket : measure::plan_state, 500ms);
    auto spread = scaled(std::min<nanoseconds>(500ms * (1 << std::min(++p.failures, 4U)), 6s), 0.75 + chance() / 2);
    due(p) = std::max(clock::now() + wanted_by_node + scaled(250ms, chance()), p.attempt_began + spread);
  }

  /// Between two polls. `ticket` stands for "no step": see `wake`.
  void wait_in_queue(person& p) {
    p.step = measure::ticket;
    due(p) = std::max(clock::now(), std::min({p.heard + silence_timeout, p.availability_due, p.readiness_due}));
  }

  void wake(person& p) {
    if (p.is_calling) {
      note(p.step, "timed out", true);
      return retry(p);
    }
    if (!p.is_following || p.step != measure::ticket)
      return attempt(p);
    auto now = clock::now();
    if (now >= p.heard + silence_timeout) {
      note(measure::stream, "fell silent", true);
      follow_again(p, {});
    } else if (now >= p.availability_due) {
      p.availability_due = now + availability_every;
      go(p, measure::availability);
    } else if (now >= p.readiness_due) {
      p.readiness_due = now + readiness_every;
      go(p, measure::readiness);
    } else {
      wait_in_queue(p);
    }
  }

  void follow_again(person& p, nanoseconds after) {
    close_stream(p);
    if (p.step == measure::leave)
      return;
    p.stream_lost = clock::now();
    ++run_.recovering;
    go(p, measure::ticket, after);
  }

  /// The person has a stream, or needs none any more.
  void settle(person& p) {
    if (!std::exchange(p.is_settled, true))
      ++run_.settled;
    if (auto lost = std::exchange(p.stream_lost, never); lost != never) {
      time(measure::reconnect, clock::now() - lost);
      --run_.recovering;
    }
  }

  void finish(person& p) {
    settle(p);
    close_stream(p);
    close(p, p.call_lane);
    p.is_calling = false;
    due(p) = never;
  }

  // ---- what the nodes say ----

  void answered(lane_number lane, const answer& a) override {
    auto& p = people_[lane / 2];
    count(p, lane, sockets_.is_open(lane));
    p.is_calling = false;
    if (p.number == 0 && p.token.empty()) {
      ++run_.visit_requests;
      run_.visit_bytes += a.size;
    }
    if (a.status >= 300)
      return refused(p, a);
    time(p.step, clock::now() - p.step_began);
    proceed(p, a);
  }

  void proceed(person& p, const answer& a) {
    if (p.step < measure::claim)
      continue_waiting(p, a);
    else
      continue_purchase(p, a);
  }

  void refused(person& p, const answer& a) {
    auto code = text_field(a.body, "code");
    auto what = std::to_string(a.status).append(" ").append(code);
    bool is_busy = a.status == 429 || a.status == 503;
    if (is_busy || code == "IDEMPOTENCY_KEY_IN_USE") {
      // A node that is not ready says so to /readyz; that is an answer, not a refusal.
      bool lacks_delay = is_busy && retry_after(a) == 0s && p.step != measure::readiness;
      note(p.step, lacks_delay ? what + " without Retry-After" : what, lacks_delay);
      return retry(p, retry_after(a));
    }
    note(p.step, what, p.step != measure::hold || code != "NOT_ENOUGH_SEATS");
    if (a.status >= 500)
      return retry(p);
    finish(p);
  }

  void continue_waiting(person& p, const answer& a) {
    if (p.is_following)
      return wait_in_queue(p);
    switch (p.step) {
    case measure::event:
      return go(p, p.is_admitted ? measure::plan_state : measure::status);
    case measure::availability:
      return go(p, p.token.empty() ? measure::join : measure::ticket);
    case measure::join:
      p.token = text_field(a.body, "token");
      record(p).ticket = number_field(a.body, "ticketNumber").value_or(0);
      record(p).join_acknowledged = stamp(clock::now());
      time(measure::first_position, clock::now() - p.arrived);
      if (take_ticket(p, a.body, false))
        go(p, measure::availability);
      return;
    case measure::ticket:
      if (take_ticket(p, a.body, false))
        go(p, p.has_bundle ? measure::stream : measure::bundle);
      return;
    case measure::bundle:
      p.has_bundle = true;
      return go(p, p.is_admitted ? measure::claim : measure::stream);
    default:
      return go(p, static_cast<measure>(static_cast<unsigned>(p.step) + 1));
    }
  }

  void continue_purchase(person& p, const answer& a) {
    switch (p.step) {
    case measure::claim:
      if (a.status != 200) {
        note(p.step, "admission taken back", true);
        return retry(p);
      }
      p.token = text_field(a.body, "admissionToken");
      close_stream(p);
      return go(p, measure::event);
    case measure::plan_state:
      return go(p, measure::plan);
    case measure::plan:
      return go(p, measure::plan_stream);
    case measure::hold:
      p.subject = text_field(a.body, "holdId");
      close_stream(p);
      return go(p, measure::pay, plan_.think);
    case measure::leave:
      record(p).has_left = true;
      return finish(p);
    default:
      return take_reservation(p, a.body);
    }
  }

  void take_reservation(person& p, std::string_view json) {
    auto state = text_field(json, "state");
    if (state == "PAYING") {
      p.subject = text_field(json, "reservationId");
      return go(p, measure::reservation, 250ms);
    }
    if (state != "CONFIRMED") {
      note(p.step, state, true);
      return finish(p);
    }
    json.remove_prefix(std::min(json.find(R"("seats":[)"), json.size()));
    for (auto& seat : record(p).seats) {
      auto id = text_field(json, "id");
      if (id.empty())
        break;
      seat.set(id);
      json.remove_prefix(static_cast<std::size_t>(id.data() - json.data()) + id.size());
      ++run_.sold;
    }
    finish(p);
  }

  /// True: the person goes on waiting.
  bool take_ticket(person& p, std::string_view json, bool is_update) {
    auto& told = record(p);
    auto now = stamp(clock::now());
    auto state = text_field(json, "state");
    auto version = number_field(json, "version").value_or(0);
    if (number_field(json, "ticketNumber") != told.ticket)
      note(measure::ticket, "the queue number changed", true);
    if (state == "ADMITTED") {
      told.admitted_at = version;
      run_.note_admission(version, now);
      p.is_admitted = true;
      sockets_.prioritise(p.call_lane);
      sockets_.prioritise(p.stream_lane());
      settle(p);
      go(p, p.has_bundle ? measure::claim : measure::bundle);
      return false;
    }
    if (state != "WAITING") {
      note(measure::ticket, state, true);
      finish(p);
      return false;
    }
    auto position = number_field(json, "position").value_or(0);
    // After a change of node, an older version only shows that this node is behind.
    if (p.position != 0 && position > p.position)
      note(measure::ticket, version < p.version ? "an older position" : "the position rose",
           is_update || version >= p.version);
    if (auto since = run_.outdated_at(p.version); is_update && since != 0 && position != p.position)
      time(p.position <= front_size ? measure::front_update : measure::back_update, nanoseconds{now - since});
    p.may_wait = std::chrono::milliseconds{position > front_size ? number_field(json, "pollAfterMs").value_or(0) : 0};
    p.position = position;
    p.version = version;
    told.waiting_at = std::max(told.waiting_at, version);
    return true;
  }

  void heard(lane_number lane, std::string_view event, std::string_view data) override {
    auto& p = people_[lane / 2];
    p.heard = clock::now();
    bool is_first = lane == p.call_lane;
    if (is_first)
      begin_stream(p);
    if (event == "notice" && !is_first) {
      time(measure::notice, nanoseconds{stamp(p.heard) - run_.notice_sent});
      ++run_.notices;
    }
    bool is_ticket = event == "position" || event == "admitted" || event == "expired";
    if (!is_ticket || p.is_admitted || p.step == measure::leave)
      return;
    if (take_ticket(p, data, !is_first) && p.leaves_at != 0 && run_.sold >= p.leaves_at)
      go(p, measure::leave);
  }

  void begin_stream(person& p) {
    time(p.step, p.heard - p.step_began);
    p.is_calling = false;
    close(p, p.stream_lane());
    p.call_lane = p.stream_lane();
    if (p.step == measure::plan_stream)
      return go(p, measure::hold, plan_.think);
    p.is_following = true;
    ++run_.streams;
    settle(p);
    if (p.is_watching && p.availability_due == never) {
      p.availability_due = p.heard + scaled(availability_every, chance());
      p.readiness_due = p.heard + scaled(readiness_every, chance());
    }
    wait_in_queue(p);
  }

  void lost(lane_number lane) override {
    auto& p = people_[lane / 2];
    count(p, lane, false);
    bool is_killed = run_.is_killed[p.nodes[lane % 2]];
    std::string_view what = is_killed ? "cut off by a kill" : "connection lost";
    if (lane == p.call_lane) {
      if (!p.is_calling)
        return;                       // an idle connection
      if (p.was_idle && !is_killed) { // browsers repeat such a request by themselves
        note(p.step, "idle connection closed", false);
        return attempt(p);
      }
      // A node drops a handshake that has waited for so long. The page of someone who is reconnecting just tries again.
      bool is_shed = plan_.has_tls && p.stream_lost != never && clock::now() - p.attempt_began >= 5s;
      note(p.step, is_shed ? "handshake dropped" : what, !is_killed && !is_shed);
      return retry(p);
    }
    if (p.step != measure::leave) // leaving ends the stream
      note(p.is_following ? measure::stream : measure::plan_stream, what, !is_killed);
    if (p.is_admitted)
      return close_stream(p);
    follow_again(p, 500ms + scaled(std::clamp<nanoseconds>(p.may_wait, 3s, 16s), chance()));
  }

  const crowd_plan& plan_;
  const ledger& book_;
  progress& run_;
  client_record& own_;
  std::mt19937 dice_;
  std::vector<person> people_;
  std::vector<time_point> due_;                                          // by person; apart, so that a scan is cheap
  std::vector<bool> is_counted_ = std::vector<bool>(2 * people_.size()); // by lane, in `progress::connections`
  crowd_sockets sockets_;
  std::vector<std::size_t> overdue_; // people, as of the last scan
  std::size_t woken_ = 0;            // of `overdue_`
  time_point scanned_at_;
};

} // namespace

void run_crowd(const crowd_plan& plan, const ledger& book, std::size_t client) {
  crowd{plan, book, client}.run();
}

} // namespace sluice::bench::onsale
