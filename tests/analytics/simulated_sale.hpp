// A sale on the real state machines, with buyers who do not follow the forecast's assumptions: arrivals have a heavy tail and a
// second wave, patience and visits are not exponential, holds are abandoned, cards are declined, and late buyers are less keen.
#pragma once

#include "analytics/recorded_timeline.hpp"
#include "domain/model/feature_level.hpp"
#include "services/analytics/forecast.hpp"
#include "support/property.hpp"

#include <cmath>
#include <numbers>

namespace sluice::test {

class sale_dice {
public:
  explicit sale_dice(std::uint64_t seed) : numbers_{seed} {}

  double uniform(double low = 0, double high = 1) {
    return low + (high - low) * (static_cast<double>(below(numbers_, 1'000'000)) + 0.5) / 1'000'000;
  }

  bool happens(double share) { return uniform() < share; }

  /// Log-normal.
  double around(double median, double sigma) {
    auto radius = std::sqrt(-2 * std::log(uniform()));
    return median * std::exp(sigma * radius * std::cos(2 * std::numbers::pi * uniform()));
  }

private:
  rng numbers_;
};

/// Times are in seconds from the opening, shares between 0 and 1.
struct sale_script {
  static constexpr double pre_queue = 900;
  static constexpr double closes = 3 * 3'600;

  admission_settings admission;
  std::uint32_t seats = 0;
  bool raffle = false;
  double people = 0;
  double early = 0; // join the pre-queue
  double rush = 0;  // join just after the opening
  double tail_median = 0;
  double second_wave = 0; // of the tail
  double patience = 0;    // the scale of a Weibull distribution
  double no_shows = 0;
  double buyers = 0;     // want seats, at first
  double fatigue = 0;    // of them, the share that is lost by the time the last seats are left
  double abandoners = 0; // hold seats and vanish
  double choice_median = 0;
  double choice_sigma = 0;
  double company = 0; // the chance of each further seat
  /// The operator changes the rate and the cap by this factor, after asking what that will do; 0: never.
  double change_at = 0;
  double change_factor = 1;

  /// An organiser's usual audience and settings.
  static sale_script typical(sale_dice& dice, double people) {
    sale_script s;
    s.people = people;
    s.early = dice.uniform(0.1, 0.5);
    s.rush = dice.uniform(0.1, 0.3);
    s.tail_median = dice.uniform(200, 1'500);
    s.second_wave = dice.uniform(0, 0.25);
    s.patience = dice.around(4'000, 0.7);
    s.no_shows = dice.uniform(0.02, 0.2);
    s.buyers = dice.uniform(0.35, 0.9);
    s.fatigue = dice.uniform(0, 0.25);
    s.abandoners = dice.uniform(0.02, 0.15);
    s.choice_median = dice.uniform(20, 80);
    s.choice_sigma = dice.uniform(0.4, 0.9);
    s.company = dice.uniform(0.2, 0.65);
    auto rate = people / dice.uniform(15, 45);
    s.admission.users_per_minute = static_cast<std::uint32_t>(rate);
    s.admission.max_active_users = static_cast<std::uint32_t>(rate * dice.uniform(1.2, 6));
    s.admission.batch_ms = 1'000;
    s.admission.admit_by_stock = dice.happens(0.2);
    s.raffle = dice.happens(0.2);
    s.seats = static_cast<std::uint32_t>(people * s.buyers / (1 - s.company) * dice.uniform(0.25, 0.9));
    return s;
  }

  /// Another sale of the same organiser.
  sale_script varied(sale_dice& dice) const {
    auto s = *this;
    s.people = dice.around(people, 0.3);
    for (auto* value : {&s.early, &s.rush, &s.tail_median, &s.patience, &s.no_shows, &s.abandoners})
      *value = dice.around(*value, 0.2);
    for (auto* value : {&s.buyers, &s.choice_median, &s.company})
      *value = dice.around(*value, 0.1);
    if (dice.happens(0.3)) {
      s.change_at = dice.uniform(240, 480);
      s.change_factor = dice.happens(0.5) ? 2 : 0.6;
    }
    return s;
  }
};

/// A forecast, and what then happened.
struct checked_forecast {
  analytics::sale_forecast told;
  double at = 0;
  bool is_what_if = false;
  std::uint32_t last_ticket = 0;
  std::optional<double> wait;     // empty: the seats ran out first
  std::optional<double> sell_out; // empty: never
};

class simulated_sale {
public:
  static constexpr double first_look = -300;

  simulated_sale(const sale_script& script, std::uint64_t seed, std::vector<analytics::sale_profile> earlier = {})
      : script_{script}, dice_{seed}, earlier_{std::move(earlier)} {}

  /// Until the seats run out or nothing happens any more. At each forecast, it checks the timeline against the machines.
  std::vector<checked_forecast> run() {
    define();
    people_.resize(static_cast<std::size_t>(script_.people));
    for (std::uint32_t who = 0; who < people_.size(); ++who)
      at(arrival(), [this, who] { arrive(who); });
    if (script_.raffle)
      at(2, [this] { draw(); });
    at(60, [this] { rush_ticket_ = board_.last_ticket.value; });
    if (script_.change_at > 0)
      at(script_.change_at, [this] { change_settings(); });
    for (double time : {first_look, 120.0, 240.0, 420.0, 600.0, 900.0, 1'200.0, 1'800.0})
      at(time, [this] { look({}); });
    while (!agenda_.empty() && !sold_out_ && seconds() < sale_script::closes)
      step();
    for (auto& f : forecasts_)
      add_outcome(f);
    return std::move(forecasts_);
  }

  /// For a sale that asks as long before its opening as this one did.
  analytics::sale_profile profile() {
    // People go on joining while seats are held, until the sale is sold out.
    for (auto end = seconds() + 300; !agenda_.empty() && seconds() < end;)
      step();
    return analytics::profile_of(timeline_.read(), group_.now.wall, sold_out_.has_value(),
                                 std::chrono::seconds{std::llround(-first_look)});
  }

  wall_time opening() const { return *definition_.sale_opens_at; }

private:
  struct person {
    ticket_number ticket;
    bool is_waiting = false;
  };

  static std::string name(std::uint32_t who) { return std::to_string(who); }

  static entity_ref session_of(std::uint32_t who) { return entity_ref::of_session(group::number, name(who)); }

  template <class Id>
  static Id id_of(std::uint32_t who) {
    Id id;
    for (std::size_t i = 0; i < 4; ++i)
      id.bytes[12 + i] = static_cast<std::uint8_t>((who + 1) >> (8 * i));
    return id;
  }

  double seconds() const { return std::chrono::duration<double>{group_.now.wall - opening()}.count(); }

  void at(double time, std::function<void()> act) { after(time - seconds(), std::move(act)); }

  void after(double delay, std::function<void()> act) {
    agenda_.emplace(group_.now.log + milliseconds{std::llround(std::max(delay, 0.0) * 1'000)}, std::move(act));
  }

  void step() {
    auto next = agenda_.begin();
    auto event_due = group_.the_event().next_deadline(group_.now).value_or(log_time::max());
    auto area_due = group_.the_area(1).next_deadline(group_.now).value_or(log_time::max());
    auto due = std::min(event_due, area_due);
    group_.pass(std::max(std::min(due, next->first) - group_.now.log, milliseconds{}));
    if (due > next->first)
      return agenda_.extract(next).mapped()();
    group_.pass(milliseconds{5});
    if (due == event_due)
      send(pulse{});
    else
      send(pulse{}, entity_ref::of_stock(group::number, {1}, true));
  }

  void define() {
    group_.now.level = feature_level();
    auto& d = definition_;
    d.sections.clear();
    d.areas[0].category = 0;
    d.areas[0].capacity = script_.seats;
    d.admission = script_.admission;
    d.raffle = script_.raffle;
    d.pre_queue_seconds = static_cast<std::uint32_t>(sale_script::pre_queue);
    d.sale_opens_at = group_.now.wall + std::chrono::seconds{d.pre_queue_seconds};
    d.sale_closes_at = opening() + std::chrono::seconds{std::llround(sale_script::closes)};
    send(define_event{d, 42, "test"});
    at(sale_script::closes, [] {});
  }

  std::optional<reply> send(const any_message& command, const entity_ref& to = entity_ref::of_event(group::number)) {
    auto answer = group_.run(to, command);
    timeline_.take(group_);
    for (auto& published : group_.publications)
      if (auto* update = std::get_if<board_update>(&published)) {
        board_ = std::move(*update);
        for (auto ticket : board_.admitted)
          admit(ticket);
      }
    group_.publications.clear();
    if (!sold_out_ && stock().available == 0)
      sold_out_ = seconds();
    return answer;
  }

  stock_counts stock() { return group_.the_area(1).counts(); }

  double arrival() {
    if (dice_.happens(script_.early))
      return -sale_script::pre_queue * std::pow(dice_.uniform(), 1.5);
    if (dice_.happens(script_.rush / (1 - std::min(script_.early, 0.6))))
      return dice_.around(12, 0.9);
    if (dice_.happens(script_.second_wave))
      return dice_.around(1.5 * script_.tail_median, 0.2);
    return dice_.around(script_.tail_median, 1.2);
  }

  void arrive(std::uint32_t who) {
    auto& p = people_[who];
    p.is_waiting = true;
    auto answer = send(join{name(who)});
    const auto* entry = std::get_if<ticket_reply>(&*answer);
    p.is_waiting = p.is_waiting && entry != nullptr;
    if (!p.is_waiting)
      return;
    p.ticket = entry->ticket;
    after(std::max(-seconds(), 0.0) + script_.patience * std::pow(-std::log(dice_.uniform()), 1 / 1.4), [this, who] {
      if (std::exchange(people_[who].is_waiting, false))
        send(leave{name(who), people_[who].ticket});
    });
  }

  void draw() {
    send(draw_places{std::string(64, 'a'), std::string(64, 'b')});
    for (std::uint32_t who = 0; who < people_.size(); ++who)
      people_[who].ticket = group_.the_event().room().book().find(name(who));
  }

  void admit(ticket_number ticket) {
    auto who = static_cast<std::uint32_t>(std::stoul(std::string{group_.the_event().room().book().user_of(ticket)}));
    people_[who] = {ticket, false};
    if (!sold_out_)
      admissions_[ticket.value] = seconds();
    if (!dice_.happens(script_.no_shows))
      after(dice_.around(3, 0.8), [this, who] { enter(who); });
  }

  void enter(std::uint32_t who) {
    send(claim_turn{name(who), people_[who].ticket, id_of<admission_id>(who)});
    after(dice_.around(script_.choice_median, script_.choice_sigma), [this, who] { choose(who); });
  }

  void choose(std::uint32_t who) {
    auto gone = 1 - static_cast<double>(stock().available) / script_.seats;
    std::uint32_t wanted = 1;
    while (wanted < 6 && dice_.happens(script_.company))
      ++wanted;
    wanted = std::min(wanted, stock().available);
    if (wanted == 0 || !dice_.happens(script_.buyers * (1 - script_.fatigue * gone))) {
      if (dice_.happens(0.6)) // the others close the tab
        send(leave{name(who), people_[who].ticket});
      return;
    }
    send(request_hold{{"hold", {1, 1}}, id_of<admission_id>(who), id_of<hold_id>(who), {group::places(1, wanted)}},
         session_of(who));
    if (!dice_.happens(script_.abandoners))
      after(dice_.around(35, 0.6), [this, who] { pay(who); });
  }

  void pay(std::uint32_t who) {
    send(pay_hold{{"pay", {1, 2}},
                  id_of<admission_id>(who),
                  id_of<hold_id>(who),
                  id_of<reservation_id>(who),
                  payment_method::card,
                  "4242424242424242"},
         session_of(who));
    auto outcome = dice_.happens(0.05) ? charge_outcome::refused : charge_outcome::done;
    while (!group_.charges.empty()) {
      auto c = group_.charges.back();
      group_.charges.pop_back();
      send(charge_settled{c.reservation, c.step, c.attempt, std::exchange(outcome, charge_outcome::done), {}},
           session_of(who));
    }
  }

  void change_settings() {
    auto& a = definition_.admission;
    auto changed = [&](std::uint32_t value) { return static_cast<std::uint32_t>(value * script_.change_factor + 1); };
    rpc::forecast_request what_if{group::number, 0, changed(a.users_per_minute), changed(a.max_active_users)};
    forecasts_.clear(); // they assumed the old settings
    look(what_if);
    admission_patch patch;
    patch.set<&admission_settings::users_per_minute>(a.users_per_minute = *what_if.rate);
    patch.set<&admission_settings::max_active_users>(a.max_active_users = *what_if.max_active);
    send(set_admission{patch, "test"});
  }

  void look(const rpc::forecast_request& asked) {
    auto timeline = timeline_.read();
    const auto& sums = timeline.head().sums;
    REQUIRE(sums.now() == analytics::levels{board_.waiting, board_.active, stock().held});
    REQUIRE(sums.sold == static_cast<std::int64_t>(board_.sold));
    REQUIRE(sums.revenue == board_.revenue);
    if (sold_out_)
      return;
    auto sale = views::sale_state::of(definition_, board_, 0, stock());
    forecasts_.push_back({analytics::forecast_of(sale, timeline, earlier_, asked, group_.now.wall),
                          seconds(),
                          asked.rate.has_value(),
                          board_.last_ticket.value,
                          {},
                          {}});
  }

  void add_outcome(checked_forecast& f) const {
    f.sell_out = sold_out_;
    auto last = f.at < 0 ? rush_ticket_ : f.last_ticket;
    auto next = admissions_.upper_bound(last);
    if (next == admissions_.end() && board_.waiting > 0)
      return;
    auto start = std::max(f.at, 0.0);
    f.wait = next == admissions_.begin() ? 0 : std::max(std::prev(next)->second - start, 0.0);
  }

  sale_script script_;
  sale_dice dice_;
  std::vector<analytics::sale_profile> earlier_;
  event_definition definition_ = group::two_blocks_and_a_floor();
  group group_;
  board_update board_;
  recorded_timeline timeline_;
  std::vector<person> people_;
  std::multimap<log_time, std::function<void()>> agenda_;
  std::map<std::uint32_t, double> admissions_; // by ticket, while there were seats
  std::uint32_t rush_ticket_ = 0;
  std::optional<double> sold_out_;
  std::vector<checked_forecast> forecasts_;
};

} // namespace sluice::test
