#include "support/group.hpp"

#include "base/core/overloaded.hpp"

#include <algorithm>

namespace sluice::test {

group::group() = default;
group::group(const group&) = default;
group& group::operator=(const group&) = default;
group::~group() = default;

template <class Machine>
void group::feed(const entity_ref& to, Machine& machine, const any_message& m) {
  effects out;
  moment at{now, index};
  machine.begin(at, out);
  auto understood = narrowed<typename Machine::message>(m);
  REQUIRE(understood);
  machine.apply(at, *understood, out);
  machine.finish(at, out);
  deadlines_[to] = machine.next_deadline(now);
  for (auto& e : out)
    std::visit(overloaded{
                   [&](answer& a) {
                     CHECK_FALSE(answers_[ordinal_]); // one command, one answer
                     answers_[ordinal_] = std::move(a.body);
                   },
                   [&](tell& t) { tells_.emplace_back(ordinal_, std::move(t)); },
                   [&](note& n) { notes.push_back(std::move(n)); },
                   [&](publish& p) { publications.push_back(std::move(p.body)); },
                   [&](charge& c) {
                     close(c.reservation, c.step);
                     charges.push_back(std::move(c));
                   },
                   [&](charge_closed& c) { close(c.reservation, c.step); },
                   [&](fact& f) { facts.push_back(std::move(f)); },
                   [](forget_group&) {},
               },
               e);
}

std::optional<reply> group::run(const entity_ref& to, const any_message& command) {
  return run_together(to, {command}).front();
}

std::vector<std::optional<reply>> group::run_together(const entity_ref& to, const std::vector<any_message>& commands) {
  std::vector<std::pair<entity_ref, any_message>> entry;
  entry.reserve(commands.size());
  for (const auto& command : commands)
    entry.emplace_back(to, command);
  return run_entry(entry);
}

std::vector<std::optional<reply>> group::run_entry(const std::vector<std::pair<entity_ref, any_message>>& commands) {
  answers_.assign(commands.size(), std::nullopt);
  ++index;
  for (ordinal_ = 0; ordinal_ < commands.size(); ++ordinal_)
    deliver(commands[ordinal_].first, commands[ordinal_].second);
  for (std::uint32_t steps = 2; !tells_.empty(); ++steps) {
    longest_entry = std::max(longest_entry, steps);
    auto step = std::move(tells_);
    tells_.clear();
    std::stable_sort(step.begin(), step.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    bool is_busy = std::ranges::any_of(step, [](const auto& told) { return !told.second.is_deferred; });
    for (auto& [ordinal, t] : step) {
      ordinal_ = ordinal;
      if (t.is_deferred && is_busy)
        tells_.emplace_back(ordinal, std::move(t));
      else
        deliver(t.to, widened(t.body));
    }
  }
  return answers_;
}

errc group::refused(const entity_ref& to, const any_message& command) {
  auto r = run(to, command);
  REQUIRE(r);
  REQUIRE(std::holds_alternative<refusal>(*r));
  return std::get<refusal>(*r).why;
}

void group::pulse_all() {
  std::vector<entity_ref> due;
  for (const auto& [ref, at] : deadlines_)
    if (at && *at <= now.log)
      due.push_back(ref);
  for (const auto& ref : due)
    run(ref, pulse{});
}

domain::event& group::the_event() {
  if (!event_)
    event_.emplace(number);
  return *event_;
}

seat_block& group::block(std::uint32_t n) {
  return blocks_.try_emplace({n}, number, block_number{n}).first->second;
}

area& group::the_area(std::uint32_t n) {
  return areas_.try_emplace({n}, number, block_number{n}).first->second;
}

session& group::of(const std::string& user) {
  return sessions_.try_emplace(user, number, user).first->second;
}

event_definition group::two_blocks_and_a_floor() {
  event_definition d;
  d.id = "demo";
  d.name = "Demo";
  d.local_date = "2027-03-01";
  d.categories = {{"front", "Front", 5'000}, {"free", "Free", 0}};
  section_definition section{"s", "S", {}};
  for (const char* id : {"A", "B"}) {
    block_definition b{id, id, {{"1", {}}}};
    for (int n = 1; n <= 10; ++n)
      b.rows[0].seats.push_back({std::string{id} + "-" + std::to_string(n), std::to_string(n), id[0] == 'A' ? 0u : 1u});
    section.blocks.push_back(std::move(b));
  }
  d.sections.push_back(std::move(section));
  d.areas.push_back({"floor", "Floor", 1, 50});
  d.admission.users_per_minute = 60'000;
  d.admission.max_active_users = 100;
  return d;
}

event_reply group::define(const event_definition& d) {
  return get<event_reply>(entity_ref::of_event(number), define_event{d, 42, "test"});
}

admission_id group::admit(const std::string& user) {
  auto ticket = get<ticket_reply>(entity_ref::of_event(number), join{user});
  admission_id id;
  id.bytes[0] = static_cast<std::uint8_t>(ticket.ticket.value);
  id.bytes[1] = 0xAD;
  return get<visit_reply>(entity_ref::of_event(number), claim_turn{user, ticket.ticket, id}).id;
}

hold_id group::hold_named(std::uint8_t n) {
  hold_id id;
  id.bytes[19] = n;
  return id;
}

reservation_id group::reservation_named(std::uint8_t n) {
  reservation_id id;
  id.bytes[19] = n;
  return id;
}

std::optional<reply> group::hold(const std::string& user, const admission_id& id, std::uint8_t hold,
                                 std::vector<wanted_part> parts, const std::string& key) {
  auto once = idempotency{key.empty() ? "hold-" + std::to_string(hold) : key, {hold, 1}};
  return run(entity_ref::of_session(number, user), request_hold{once, id, hold_named(hold), std::move(parts)});
}

std::optional<reply> group::pay(const std::string& user, const admission_id& id, std::uint8_t hold,
                                std::uint8_t reservation, payment_method method) {
  auto once = idempotency{"pay-" + std::to_string(reservation), {hold, reservation}};
  return run(entity_ref::of_session(number, user),
             pay_hold{once, id, hold_named(hold), reservation_named(reservation), method,
                      method == payment_method::card ? "4242424242424242" : ""});
}

void group::settle(const std::string& user, charge_step step, charge_outcome outcome, const std::string& reason,
                   std::optional<payment_state> payment) {
  for (const auto& c : charges)
    if (c.step == step) {
      run(entity_ref::of_session(number, user),
          charge_settled{c.reservation, step, c.attempt, outcome, reason, payment});
      return;
    }
  FAIL("no such charge is open");
}

bool group::awaits(charge_step step) const {
  return std::any_of(charges.begin(), charges.end(), [&](const charge& c) { return c.step == step; });
}

reservation_state group::state_of(const std::string& user, std::uint8_t reservation) {
  auto r = of(user).ask(now, ask_reservation{reservation_named(reservation)});
  REQUIRE(std::holds_alternative<reservation_reply>(r));
  return std::get<reservation_reply>(r).state;
}

void group::deliver(const entity_ref& to, const any_message& m) {
  switch (to.kind) {
  case entity_kind::event:
    return feed(to, the_event(), m);
  case entity_kind::seat_block:
    return feed(to, block(to.block.value), m);
  case entity_kind::area:
    return feed(to, the_area(to.block.value), m);
  case entity_kind::session:
    return feed(to, of(to.user), m);
  default:
    FAIL("nobody there");
  }
}

void group::close(const reservation_id& id, charge_step step) {
  std::erase_if(charges, [&](const charge& c) { return c.reservation == id && c.step == step; });
}

} // namespace sluice::test
