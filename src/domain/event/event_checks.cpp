// The event's part that acts on what nodes found: it opens after its warm-up, and stops blocks whose counts are in doubt.
#include "domain/event/event.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/planted.hpp"
#include "domain/payment/restores.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

bool is_stopped(const mismatches& m, block_number block) {
  return std::binary_search(m.stopped.begin(), m.stopped.end(), block);
}

/// Whether the seats in doubt could be anywhere, and so also in a block that a new definition adds.
bool awaits_all(const mismatches& m, const placed_event& placed) {
  return m.with_provider && m.stopped.size() == placed.blocks.size();
}

} // namespace

bool event::awaits_warm_up() const {
  // Once a raffle's entry has closed its public value may be known: nothing may open it again.
  bool has_begun = head_.window_told_open || head_.raffle.at == raffle_state::stage::closed;
  return definition().warm_up == warm_up_policy::require && !head_.warm.has_passed() && !has_begun;
}

std::uint64_t event::sale_key() const {
  if (sale_key_ == 0)
    for (auto byte : sha256("sale " + std::to_string(head_.index_seed)))
      sale_key_ = sale_key_ << 8 | byte;
  return sale_key_;
}

void event::on(const moment& at, const note_warm_up& c, effects& out) {
  if (c.revision != head_.placed->revision) {
    out.push_back(answer{refusal{errc::action_not_allowed, "the event changed during its warm-up; run it again", {}}});
    return;
  }
  head_.warm = {at.now.wall, is_planted(planted::opens_cold) ? std::string{} : c.failure};
  board_changed_ = true;
  out.push_back(fact{sale_checked{c.failure.empty() ? "warmed_up" : "warm_up_failed", {}, c.failure, c.by}});
  out.push_back(answer{done{}});
}

void event::on(const moment& at, const note_mismatches& c, effects& out) {
  out.push_back(answer{done{}});
  set_mismatches(c.found, out);
  count_for_lists(at, {});
}

void event::stop_after_restore(const moment& at, const define_event& c, const placed_event* before, effects& out) {
  if (at.now.level < accounts_level)
    return;
  const auto& d = definition();
  auto is_paid = [](const event_definition& of) { return takes_money(of) || of.pays_externally(); };
  bool is_other_sale = before == nullptr || !is_paid(before->definition) || before->definition.payment != d.payment;
  auto found = head_.found;
  if (c.after_restore && is_other_sale && is_paid(d))
    found = stop_for_restore(*head_.placed, found.awaits_list || !d.pays_externally(),
                             found.awaits_orders || d.pays_externally());
  else if (before != nullptr && awaits_all(found, *before))
    found.stopped = stop_for_restore(*head_.placed, false, false).stopped;
  set_mismatches(std::move(found), out);
}

void event::set_mismatches(mismatches found, effects& out) {
  std::sort(found.stopped.begin(), found.stopped.end());
  std::erase_if(found.stopped, [&](block_number b) { return !b || b.value > head_.placed->blocks.size(); });
  if (found.awaits_list || found.awaits_orders) // the sender may not know the latest definition
    found.stopped = stop_for_restore(*head_.placed, false, false).stopped;
  if (found == head_.found)
    return;
  for (const auto& block : head_.placed->blocks)
    if (bool stops = is_stopped(found, block.number); stops != is_stopped(head_.found, block.number))
      out.push_back(tell{ref_of(block), sale_stop{stops && !is_planted(planted::sells_in_doubt)}});
  out.push_back(fact{sale_checked{found.count > 0 ? "mismatch" : "agreed", {}, found.first, {}, found.stopped}});
  head_.found = std::move(found);
  board_changed_ = true;
}

void event::on(const moment& at, const settle_mismatch& c, effects& out) {
  auto can_be_booked = [&](const wanted_part& part) {
    return is_stopped(head_.found, part.block) && head_.placed->blocks[part.block.value - 1].area == part.area &&
           head_.stock[part.block].available >= part.quantity + part.seats.size();
  };
  if (!std::all_of(c.parts.begin(), c.parts.end(), can_be_booked)) {
    out.push_back(
        answer{refusal{errc::action_not_allowed, "the stock changed since it was compared; compare again", {}}});
    return;
  }
  out.push_back(fact{sale_checked{c.what, c.mismatch, c.detail, c.by}});
  out.push_back(answer{done{}});
  if (!c.reservation || c.parts.empty())
    return;
  hold_id hold{c.reservation->bytes};
  reservation_moved booked{*c.reservation,       hold, {}, reservation_state::confirmed, 0, c.amount, "RESTORED",
                           definition().currency};
  for (const auto& part : c.parts) {
    const auto& block = head_.placed->blocks[part.block.value - 1];
    out.push_back(tell{ref_of(block), book_lost_sale{hold, part.seats, part.quantity}});
    auto& told = booked.parts.emplace_back(priced_part{part.block, part.area, {}, part.quantity, block.category, 0});
    for (auto seat : part.seats)
      told.seats.push_back({seat, seat < block.seats.size() ? block.seats[seat].category : 0, 0});
    booked.seats += told.count();
  }
  on(at, sale_settled{booked.seats, c.amount}, out);
  out.push_back(fact{std::move(booked)});
}

} // namespace sluice::domain
