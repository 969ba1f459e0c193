#include "sim/sales/exchange_reader.hpp"

#include "sim/sales/items.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <map>

namespace sluice::simulation {

namespace {

std::vector<domain::stock_moved> records_for(const part_replaced& change) {
  using enum domain::stock_move;
  std::vector<domain::stock_moved> records;
  auto add = [&](domain::stock_move move, const part_replaced::stock& stock) {
    if (stock.count() > 0)
      records.push_back({change.block, change.hold, move, stock.seats, stock.quantity});
  };
  add(change.is_booked ? returned : released, change.before);
  add(held, change.after);
  if (change.is_booked)
    add(confirmed, change.after);
  return records;
}

bool is_record(const domain::stock_moved& expected, const domain::fact& fact) {
  const auto* f = std::get_if<domain::stock_moved>(&fact);
  return f != nullptr && f->block == expected.block && f->hold == expected.hold && f->move == expected.move &&
         f->quantity == expected.quantity && std::ranges::is_permutation(f->seats, expected.seats);
}

} // namespace

void exchange_reader::on(const domain::refund_moved& f) {
  for (const auto& part : f.refund.parts)
    if (f.is_new && part.area)
      returns_.push_back({f.reservation, part.block, part.quantity});
}

void exchange_reader::on(const domain::items_exchanged& f) {
  for (auto& earlier : returns_)
    if (earlier.reservation == f.reservation)
      earlier.hold = f.hold;
  auto after = items_in(f.parts);
  std::map<block_number, part_replaced> changes;
  auto add = [&](const items& all, part_replaced::stock part_replaced::*side) {
    for (const auto& i : all) {
      auto& stock =
          changes.try_emplace(i.block, part_replaced{f.hold, i.block, f.reservation.has_value()}).first->second.*side;
      if (i.area)
        ++stock.quantity;
      else
        stock.seats.push_back(i.seat);
    }
  };
  add(merged(beyond(after, items_in(f.took)), items_in(f.gave)), &part_replaced::before);
  add(after, &part_replaced::after);
  for (const auto& [block, change] : changes)
    if (change.before != change.after)
      expected_.push_back(change);
}

std::optional<part_replaced> exchange_reader::read(std::span<const domain::fact>& facts) {
  if (const auto* f = std::get_if<domain::stock_moved>(&facts.front());
      f != nullptr && f->move == domain::stock_move::returned) {
    auto refund = std::ranges::find_if(returns_, [f](const returned_places& r) {
      return r.block == f->block && r.quantity == f->quantity && r.hold.value_or(f->hold) == f->hold;
    });
    bool is_refund = refund != returns_.end() && refund->hold;
    if (refund != returns_.end())
      returns_.erase(refund);
    if (is_refund)
      return std::nullopt;
  }
  for (auto change = expected_.begin(); change != expected_.end(); ++change) {
    auto records = records_for(*change);
    if (records.size() > facts.size() || !std::equal(records.begin(), records.end(), facts.begin(), is_record))
      continue;
    auto found = std::move(*change);
    expected_.erase(change);
    facts = facts.subspan(records.size());
    return found;
  }
  return std::nullopt;
}

void exchange_reader::end_entry(scene& run, const entry_stamp& at) const {
  if (!expected_.empty())
    run.fail("exchanges", to_string(at) + ": block " + std::to_string(expected_.front().block.value) +
                              " did not follow the exchange of hold " + to_text(expected_.front().hold));
}

} // namespace sluice::simulation
