#include "sim/checkers/queue/check_clients.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

constexpr std::size_t household = 3; // entries that every address may have, and a third of what a network may

} // namespace

void client_checker::fail(const entry_stamp& at, event_number event, const std::string& what) {
  run_.fail("clients", "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

std::size_t client_checker::taken_by(event_number event, const domain::client_id& client,
                                     const std::set<ticket_number>& holders) const {
  std::size_t taken = 0;
  for (ticket_number t{1}; const auto& k : lines_.tickets(event)) {
    bool is_slowed = k.state == domain::ticket_state::waiting && domain::is_overflow_lane(k.lane);
    bool counts = holders.contains(t) || (!domain::is_terminal(k.state) && !is_slowed);
    taken += counts && client.covers(asked_.client_of(event, k.user)) ? 1 : 0;
    ++t.value;
  }
  return taken;
}

void client_checker::on(const entry_stamp& at, event_number event, const domain::user_joined& f) {
  const auto* d = lines_.definition(event);
  auto address = asked_.client_of(event, f.user);
  bool is_slowed = domain::is_overflow_lane(f.lane);
  run_.counts[deed::slowed] += is_slowed ? 1 : 0;
  if (d == nullptr || (!address && !is_slowed))
    return;
  const auto& known = holds_[event];
  if (is_slowed) {
    if (!d->fair_share || (taken_by(event, address, known.tried) < household &&
                           taken_by(event, {address.network}, known.tried) < 3 * household))
      fail(at, event, f.user + " is slowed, although its address and network have taken little");
  } else if (d->fair_share && d->sells()) {
    auto taken = taken_by(event, address, known.granted);
    if (taken >= household && (taken + 1) * d->limit_per_user * 20 > d->capacity())
      fail(at, event, "the address of " + f.user + " can take over a twentieth of the stock without being slowed");
  }
}

void client_checker::on(const entry_stamp& at, event_number event, const domain::users_admitted& f) {
  const auto* d = lines_.definition(event);
  if (d == nullptr || !d->fair_share || !d->sells() || d->admission.mode == domain::admission_mode::off)
    return;
  for (auto t : f.tickets) // with so little stock, an hour has only a few turns
    if (const auto* k = lines_.find(event, t);
        k != nullptr && domain::is_overflow_lane(k->lane) && at.log < k->since + std::chrono::minutes{1})
      fail(at, event, "ticket " + std::to_string(t.value) + " has left its overflow lane within a minute");
}

void client_checker::on(const entry_stamp& at, event_number event, const domain::stock_moved& f) {
  const auto* asked = asked_.hold(f.hold);
  const auto* k = lines_.find(event, f.hold.queue_entry());
  if (f.move != domain::stock_move::held || asked == nullptr || k == nullptr)
    return;
  holds_[event].tried.insert(f.hold.queue_entry());
  if (asked->purpose == domain::hold_purpose::hold && !asked->is_restore && k->user == asked->user)
    holds_[event].begun.try_emplace(f.hold, at.index);
}

void client_checker::end_entry(event_number event) {
  auto& known = holds_[event];
  std::erase_if(known.begun, [this](const auto& hold) { return !stock_.stage_of(hold.first); });
  for (const auto& [hold, index] : known.begun)
    known.granted.insert(hold.queue_entry());
}

void client_checker::removed(const entry_stamp& at, event_number event, const domain::remove_client& c) {
  if (lines_.definition(event) == nullptr || lines_.removed(event))
    return;
  ++run_.counts[deed::client_removed];
  auto before = not_before_.at(c.request_id);
  for (const auto& k : lines_.tickets(event))
    if (!domain::is_terminal(k.state) && k.joined_at <= before && c.client.covers(asked_.client_of(event, k.user)))
      return fail(at, event, k.user + " is still in the queue after its client was removed");
  for (const auto& [hold, index] : holds_[event].begun)
    if (index <= before && stock_.stage_of(hold) == hold_stage::held && asked_.payments_for(hold) == 0 &&
        c.client.covers(asked_.client_of(event, asked_.hold(hold)->user)))
      return fail(at, event, "hold " + to_text(hold) + " has outlasted the removal of its client");
}

} // namespace sluice::simulation
