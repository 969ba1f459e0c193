#include "services/reconciliation/verdict.hpp"

#include "domain/model/payment/restores.hpp"

#include <algorithm>
#include <array>
#include <set>

namespace sluice::reconciliation {

namespace {

bool keeps_earlier(const comparison& c) {
  const auto& before = c.sale->found;
  bool ends_wait = before.awaits_list && !c.awaits_list;
  return before.with_provider && (c.is_blind() || !c.is_complete) && !ends_wait;
}

bool awaits_operator(const comparison& c) {
  return c.sale->found.awaits_operator || (c.needs_operator && !c.awaits_list);
}

void add_waits(const comparison& c, milliseconds lag_left, std::vector<mismatch>& to) {
  const auto& placed = *c.sale->placed;
  auto add = [&](std::string_view id, std::string remedy) {
    auto stop = domain::stop_for_restore(placed, false, false);
    to.push_back({std::string{id}, "UNCHECKED", std::move(stop.first), std::move(remedy), std::move(stop.stopped)});
  };
  if (c.sale->found.awaits_orders)
    add(orders_id, "have the shop send every order since the backup again, and its refunds. Then resume the sale with "
                   "`sluicectl reconcile " +
                       placed.definition.id + " --accept orders --reason TEXT`");
  if (awaits_operator(c))
    add(restored_id,
        std::string{
            c.lacks_a_list
                ? "the payment provider offers no list, so look there for payments since the backup, and book or refund them. Also "
                : ""} +
            "repeat what no payment provider knows: changes of the event, exchanges, and free and box office "
            "bookings since the backup, and any reissues, blocks, erasures and deletions of keys that it lacks. Then resume the sale with `sluicectl reconcile " +
            placed.definition.id +
            " --repair`, or with `--accept restored --reason TEXT` while other mismatches remain");
  if (c.awaits_list && !c.is_blind())
    add(catching_up_id, "none; this ends by itself once the payment provider's list has caught up, in about " +
                            std::to_string(std::max<std::int64_t>(1, (lag_left.count() + 999) / 1'000)) + " s");
}

void add_frozen(std::set<reservation_id> frozen, domain::mismatches& to) {
  frozen.insert(to.frozen.begin(), to.frozen.end());
  to.has_many_frozen = to.has_many_frozen || frozen.size() > domain::mismatches::frozen_max;
  to.with_provider = to.with_provider || !frozen.empty();
  if (to.has_many_frozen)
    frozen.clear();
  to.frozen.assign(frozen.begin(), frozen.end());
}

} // namespace

domain::mismatches summary_of(const comparison& c) {
  auto found = keeps_earlier(c) ? c.sale->found : domain::mismatches{};
  std::set<block_number> stopped{found.stopped.begin(), found.stopped.end()};
  auto add = [&](const mismatch& m) {
    stopped.insert(m.stops.begin(), m.stops.end());
    found.with_provider = found.with_provider || m.reservation;
    if (found.first.empty())
      found.first = m.detail;
  };
  std::vector<mismatch> waits;
  add_waits(c, {}, waits);
  std::ranges::for_each(c.mismatches, add);
  std::ranges::for_each(waits, add);
  found.count = std::max(found.count, static_cast<std::uint32_t>(c.mismatches.size() + waits.size()));
  found.stopped.assign(stopped.begin(), stopped.end());
  found.with_provider = found.with_provider || c.awaits_list;
  found.awaits_list = c.awaits_list;
  found.awaits_orders = c.sale->found.awaits_orders;
  found.awaits_operator = awaits_operator(c);
  found.books_lost_sales = c.sale->found.books_lost_sales && !found.stopped.empty();
  add_frozen(c.frozen, found);
  return found;
}

comparison seen_twice(comparison first, comparison second) {
  // A payment that only one of them shows may still be real, so earlier stops and the wait after a restore go on.
  bool has_doubt = first.awaits_list || second.awaits_list;
  if (first.is_blind() != second.is_blind()) {
    auto& sighted = second.is_blind() ? first : second;
    sighted.awaits_list = has_doubt;
    sighted.strays.clear();
    return std::move(sighted);
  }
  second.frozen.merge(first.frozen);
  auto key_of = [](const mismatch& m) { return std::pair{m.reservation ? m.id : std::string{m.kind}, m.stops}; };
  std::set<decltype(key_of({}))> seen;
  for (const auto& m : first.mismatches)
    seen.insert(key_of(m));
  std::erase_if(second.mismatches, [&](const mismatch& m) {
    bool is_new = !seen.contains(key_of(m));
    second.is_complete = second.is_complete && !(is_new && m.reservation && !m.stops.empty());
    return is_new;
  });
  std::set<reservation_id> strays;
  for (const auto& stray : first.strays)
    strays.insert(stray.reservation);
  auto new_strays =
      std::erase_if(second.strays, [&](const auto& stray) { return !strays.contains(stray.reservation); });
  second.awaits_list = second.sale->found.awaits_list && (has_doubt || !second.is_complete || new_strays > 0);
  return second;
}

std::vector<mismatch> listed_mismatches(const comparison& c, milliseconds lag_left) {
  auto all = c.mismatches;
  add_waits(c, lag_left, all);
  // Lets an operator accept what stands from an earlier comparison, although the provider is gone.
  if (c.is_blind() && keeps_earlier(c))
    all.push_back(
        {std::string{unchecked_id}, "UNCHECKED",
         "cannot recheck an earlier mismatch without the payment provider's list: " + c.sale->found.first,
         "wait for the provider; or remove the affected seats from the event's file, and accept the mismatch"});
  return all;
}

std::string_view provider_word(const comparison& c) {
  if (c.provider == list_outcome::listed && (c.sale->records.has_unlisted || c.lacks_a_list))
    return "PARTIAL";
  constexpr std::array<std::string_view, 4> words{"COMPARED", "NO_LIST", "AWAY", "NOT_NEEDED"};
  return words.at(static_cast<std::size_t>(c.provider));
}

refund_totals refunds_in(const sale_book& book) {
  using state = domain::reservation_state;
  refund_totals totals;
  for (const auto& b : book.all()) {
    std::uint64_t seats = 0;
    for (const auto& refund : b.refunds)
      for (const auto& part : refund.parts)
        seats += part.count();
    auto amount = domain::refunded_amount(b.refunds) - b.split().overlap;
    // A cancellation below feature level 5 has no record of its seats, and returns everything.
    if (auto s = b.last.state;
        seats == 0 && (s == state::refunded || s == state::cancelled || s == state::refund_failed)) {
      seats = b.last.seats;
      amount = b.last.amount;
    }
    totals.seats += seats;
    totals.amount += amount;
  }
  return totals;
}

std::optional<milliseconds> proven_backup_lag(const comparison& c, wall_time backup_end) {
  constexpr std::chrono::seconds normal_max{15}; // an idle backup ends at its last heartbeat
  auto lag = c.last_lost_payment - backup_end;
  return c.sale->found.books_lost_sales && backup_end != wall_time{} && lag > normal_max ? std::optional{lag}
                                                                                         : std::nullopt;
}

} // namespace sluice::reconciliation
