// A simulated sale on the real state machines, which compares what a serving board tells people with how long they then wait.
#pragma once

#include "analytics/recorded_timeline.hpp"
#include "domain/model/feature_level.hpp"
#include "platform/views/serving_board.hpp"
#include "platform/views/site_use.hpp"
#include "services/analytics/forecast.hpp"
#include "services/analytics/forecast_inputs.hpp"
#include "services/analytics/queue_history.hpp"
#include "support/group.hpp"
#include "support/property.hpp"

#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <numbers>
#include <optional>
#include <string>
#include <vector>

namespace sluice::test {

/// Times are in seconds, shares between 0 and 1.
struct simulated_sale {
  admission_settings admission;
  std::uint32_t people = 0;
  std::uint32_t seats = 0;    // 0: nothing is sold
  double rush = 0;            // the share that joins in the first five seconds
  double arrival_seconds = 0; // during which the others join
  double visit_median = 0;    // of those who end their visit themselves; log-normal
  double visit_sigma = 0;
  double no_shows = 0;           // never claim their turn
  double idlers = 0;             // stay until the visit expires
  double patience = 0;           // mean, exponential; 0: nobody gives up
  double silent = 0;             // of those who give up, the share that does not say so
  std::uint32_t lane_weight = 0; // 0: no lanes
  double in_lane = 0;
  double opens_after = 0;
  double pause_at = 0;
  double pause_seconds = 0;
  bool raffle = false;
  double exodus = 0; // the share of the queue that leaves within `exodus_seconds` before `exodus_until`
  double exodus_seconds = 0;
  double exodus_until = 0;
  // Behind a gate, the visit's figures are those of the time for which people use the site.
  gate_mode gate = gate_mode::off;
  double tail_index = 0;             // that time has a Pareto tail with this index; 0: it is log-normal
  double pause_median = 0;           // between two requests, log-normal; 0: shorter than any timeout
  std::optional<double> usual_visit; // as the node knows it from earlier sales
  double restart_at = 0;             // the node loses its board; 0: never
  bool gets_history = true;          // after that
};

/// How the places behind a gate were used.
struct site_usage {
  double places = 0; // the cap, times the seconds during which people waited
  double used = 0;   // of those, by somebody between their first and last request
  std::uint32_t visits = 0;
  std::uint32_t cut_off = 0; // their timeout came before their last request
};

struct told_wait {
  views::wait_estimate told;
  double at = 0;
  double real = 0; // infinite: the event sold out first
};

class wait_simulation {
public:
  /// Changes an update on its way to the board.
  using tampering = std::function<void(board_update&)>;

  wait_simulation(const simulated_sale& sale, std::uint64_t seed, tampering tamper = {})
      : sale_{sale}, dice_{seed}, tamper_{std::move(tamper)}, people_(sale.people) {}

  /// Leaves out people who gave up or went away: they have no real wait.
  std::vector<told_wait> run() {
    define();
    for (std::uint32_t who = 0; who < sale_.people; ++who)
      after(uniform() * (uniform() < sale_.rush ? 5 : sale_.arrival_seconds), [this, who] { arrive(who); });
    if (sale_.pause_seconds > 0) {
      after(sale_.pause_at, [this] { control(event_action::pause); });
      after(sale_.pause_at + sale_.pause_seconds, [this] { control(event_action::resume); });
    }
    if (sale_.raffle)
      after(sale_.opens_after + 3, [this] { draw(); });
    if (sale_.restart_at > 0)
      after(sale_.restart_at, [this] { restart(); });
    after(1, [this] { look(); });
    if (sale_.gate != gate_mode::off)
      after(1, [this] { report_visits(1); });
    if (sale_.admission.away_after_seconds > 0)
      after(5, [this] { mark_silent(); });
    while (!is_over())
      step();
    for (const auto& p : people_)
      for (const auto& told : p.is_waiting ? p.told : std::vector<told_wait>{})
        results_.push_back({told.told, told.at, std::numeric_limits<double>::infinity()});
    return std::move(results_);
  }

  const site_usage& usage() const { return usage_; }

  /// From admission until the place was free again.
  double mean_visit() const {
    return place_seconds_ / static_cast<double>(board_.figures().admitted_total - board_.figures().active);
  }

private:
  struct person {
    ticket_number ticket;
    bool is_waiting = false;
    std::optional<double> silent_since;
    std::vector<told_wait> told;
  };

  static std::string name(std::uint32_t who) { return std::to_string(who); }

  double uniform() { return (static_cast<double>(below(dice_, 1'000'000)) + 0.5) / 1'000'000; }

  double normal() {
    auto radius = std::sqrt(-2 * std::log(uniform()));
    return radius * std::cos(2 * std::numbers::pi * uniform());
  }

  double seconds() const { return std::chrono::duration<double>{group_.now.log - start_}.count(); }

  steady_time steady() const { return steady_time{group_.now.log.time_since_epoch()}; }

  bool is_over() const {
    return (arrived_ == sale_.people && board_.figures().waiting == board_.away()) ||
           board_.figures().phase == event_phase::sold_out;
  }

  void after(double delay, std::function<void()> act) {
    agenda_.emplace(group_.now.log + milliseconds{static_cast<std::int64_t>(delay * 1'000)}, std::move(act));
  }

  void step() {
    auto next = agenda_.begin();
    if (auto due = group_.the_event().next_deadline(group_.now); due && *due < next->first) {
      auto latency = milliseconds{1 + below(dice_, 10)};
      group_.pass(std::max(*due - group_.now.log, milliseconds{}) + latency);
      send(pulse{});
      return;
    }
    group_.pass(std::max(next->first - group_.now.log, milliseconds{}));
    agenda_.extract(next).mapped()();
  }

  void define() {
    group_.now.level = feature_level();
    auto d = group::two_blocks_and_a_floor();
    d.sections.clear();
    d.areas[0].capacity = sale_.seats > 0 ? sale_.seats : 100'000;
    if (sale_.gate != gate_mode::off)
      d.areas.clear();
    d.gate = sale_.gate;
    d.admission = sale_.admission;
    d.raffle = sale_.raffle;
    if (sale_.lane_weight > 0)
      d.lanes.push_back({"members", "Members", sale_.lane_weight, {"MEMBER"}});
    if (sale_.opens_after > 0) {
      d.sale_opens_at = group_.now.wall + milliseconds{static_cast<std::int64_t>(sale_.opens_after * 1'000)};
      d.pre_queue_seconds = 3'600;
    }
    board_.set_outline(views::sale_outline::of(d));
    if (sale_.usual_visit)
      board_.set_usual_visit(*sale_.usual_visit);
    group_.define(d);
    publish();
  }

  std::optional<reply> send(const any_message& command, const entity_ref& to = entity_ref::of_event(group::number)) {
    auto answer = group_.run(to, command);
    publish();
    return answer;
  }

  void publish() {
    for (auto& published : group_.publications) {
      auto* update = std::get_if<board_update>(&published);
      if (update == nullptr)
        continue;
      for (auto ticket : update->admitted)
        admit(static_cast<std::uint32_t>(std::stoul(std::string{group_.the_event().room().book().user_of(ticket)})),
              ticket);
      if (tamper_)
        tamper_(*update);
      board_.apply(group_.index, *update, group_.now.wall, steady());
    }
    group_.publications.clear();
    if (seconds() <= sale_.restart_at)
      timeline_.take(group_);
    group_.facts.clear();
  }

  /// The new board gets a snapshot, and then what admission::estimate_watch asks for.
  void restart() {
    auto outline = board_.outline();
    board_ = {};
    board_.set_outline(std::move(outline));
    effects snapshot;
    group_.the_event().publish_all(group_.now, snapshot);
    for (auto& one : snapshot)
      group_.publications.push_back(std::move(std::get<domain::publish>(one).body));
    publish();
    auto timeline = timeline_.read();
    if (timeline.head().sums.vacated >= analytics::visits_needed) {
      auto lengths = analytics::survival_of(timeline.visits(group_.now.wall));
      lengths.limit = lengths.oldest + sale_.admission.active_ttl_seconds;
      board_.set_usual_visit(lengths.summary().mean);
    }
    if (sale_.gets_history)
      after(0.5, [this, history = analytics::queue_history_of(timeline, group_.now.wall)] {
        board_.restore(history, steady());
      });
  }

  void control(event_action action) { send(control_event{action, {}, false, {}}); }

  void draw() {
    send(draw_places{std::string(64, 'a'), std::string(64, 'b')});
    for (std::uint32_t who = 0; who < sale_.people; ++who)
      people_[who].ticket = group_.the_event().room().book().find(name(who));
  }

  void arrive(std::uint32_t who) {
    ++arrived_;
    auto& p = people_[who];
    p.is_waiting = true;
    auto answer = send(join{name(who), false, {}, sale_.lane_weight > 0 && uniform() < sale_.in_lane ? "MEMBER" : ""});
    p.ticket = std::get<ticket_reply>(*answer).ticket;
    if (sale_.patience > 0)
      after(-sale_.patience * std::log(uniform()), [this, who] { give_up(who); });
    if (sale_.exodus > 0 && seconds() < sale_.exodus_until && uniform() < sale_.exodus)
      after(sale_.exodus_until - seconds() - uniform() * sale_.exodus_seconds, [this, who] { give_up(who); });
  }

  void give_up(std::uint32_t who) {
    auto& p = people_[who];
    if (!p.is_waiting)
      return;
    p.is_waiting = false;
    p.told.clear();
    if (uniform() >= sale_.silent) {
      send(leave{name(who), p.ticket});
      return;
    }
    p.silent_since = seconds();
    if (uniform() < 0.25)
      after(60 + 240 * uniform(), [this, who] {
        people_[who].silent_since.reset();
        send(come_back{name(who), people_[who].ticket});
      });
  }

  /// As a node does it: only near the front.
  void mark_silent() {
    const auto& a = sale_.admission;
    auto last = board_.figures().now_serving.value + 2 * a.users_per_minute + a.max_active_users;
    mark_away silent;
    for (const auto& p : people_)
      if (p.silent_since && seconds() - *p.silent_since >= a.away_after_seconds && p.ticket.value <= last &&
          board_.users_ahead(p.ticket) && !board_.is_away(p.ticket))
        silent.tickets.push_back(p.ticket);
    if (!silent.tickets.empty())
      send(silent);
    after(5, [this] { mark_silent(); });
  }

  void admit(std::uint32_t who, ticket_number ticket) {
    auto& p = people_[who];
    p.is_waiting = false;
    for (const auto& told : std::exchange(p.told, {}))
      results_.push_back({told.told, told.at, seconds() - told.at});
    if (!p.silent_since && uniform() >= sale_.no_shows)
      after(0.3 + 3 * uniform(), [this, who, ticket] { visit(who, ticket); });
  }

  template <class Id>
  static Id id_of(std::uint32_t who) {
    Id id;
    id.bytes[0] = 1;
    id.bytes[13] = static_cast<std::uint8_t>(who >> 16);
    id.bytes[14] = static_cast<std::uint8_t>(who >> 8);
    id.bytes[15] = static_cast<std::uint8_t>(who);
    return id;
  }

  void visit(std::uint32_t who, ticket_number ticket) {
    send(claim_turn{name(who), ticket, id_of<admission_id>(who)});
    if (sale_.gate != gate_mode::off)
      return begin_using(ticket);
    if (uniform() < sale_.idlers)
      return;
    after(sale_.visit_median * std::exp(sale_.visit_sigma * normal()), [this, who, ticket] {
      if (sale_.seats > 0)
        buy(who);
      send(complete_visit{name(who), ticket});
    });
  }

  void begin_using(ticket_number ticket) {
    auto factor = sale_.tail_index > 0
                      ? (std::pow(uniform(), -1 / sale_.tail_index) - 1) / (std::pow(2, 1 / sale_.tail_index) - 1)
                      : std::exp(sale_.visit_sigma * normal());
    ++usage_.visits;
    ++using_site_;
    request(ticket, seconds() + sale_.visit_median * factor);
  }

  void request(ticket_number ticket, double last) {
    bool is_inside = board_.is_inside(ticket);
    usage_.cut_off += is_inside ? 0 : 1;
    if (is_inside)
      used_.used(ticket);
    if (!is_inside || seconds() >= last - 0.01) {
      --using_site_;
      if (is_inside && uniform() >= sale_.idlers)
        ended_.used(ticket);
      return;
    }
    auto pause = sale_.pause_median > 0 ? sale_.pause_median * std::exp(0.8 * normal())
                                        : sale_.admission.active_ttl_seconds / 2.0;
    after(std::min(pause, last - seconds()), [this, ticket, last] { request(ticket, last); });
  }

  /// As a node does it, once a second.
  void report_visits(std::uint32_t second) {
    const auto& f = board_.figures();
    place_seconds_ += f.active;
    if (f.waiting > board_.away()) {
      usage_.places += f.admission.max_active_users;
      usage_.used += std::min(using_site_, f.active);
    }
    if (auto ended = ended_.take(); !ended.empty())
      send(end_visits{std::move(ended)});
    if (second % views::visit_report_interval(f.admission.active_ttl_seconds).count() == 0)
      send(renew_visits{used_.take()});
    after(1, [this, second] { report_visits(second + 1); });
  }

  void buy(std::uint32_t who) {
    auto session = entity_ref::of_session(group::number, name(who));
    auto admission = id_of<admission_id>(who);
    auto hold = id_of<hold_id>(who);
    for (auto wanted = static_cast<std::uint32_t>(1 + below(dice_, 3)); wanted > 0; --wanted) {
      idempotency once{"hold-" + std::to_string(wanted), {wanted, 1}};
      if (!std::holds_alternative<hold_reply>(
              *send(request_hold{once, admission, hold, {group::places(1, wanted)}}, session)))
        continue;
      send(pay_hold{{"pay", {1, 2}}, admission, hold, id_of<reservation_id>(who), payment_method::free, {}}, session);
      return;
    }
  }

  /// About 20 of those who wait look at their page: often in the first seconds, then every 20 s.
  void look() {
    auto share = 20.0 / std::max(board_.figures().waiting, 100u);
    for (auto& p : people_)
      if (p.is_waiting && uniform() < share)
        if (auto standing = board_.standing_of(p.ticket, steady(), group_.now.wall))
          p.told.push_back({standing->wait, seconds(), 0});
    after(std::min(seconds(), 20.0), [this] { look(); });
  }

  simulated_sale sale_;
  rng dice_;
  tampering tamper_;
  std::vector<person> people_;
  group group_;
  log_time start_ = group_.now.log;
  views::serving_board board_;
  recorded_timeline timeline_; // until the restart
  std::multimap<log_time, std::function<void()>> agenda_;
  std::uint32_t arrived_ = 0;
  views::site_use used_;
  views::site_use ended_;
  std::uint32_t using_site_ = 0;
  site_usage usage_;
  double place_seconds_ = 0;
  std::vector<told_wait> results_;
};

} // namespace sluice::test
