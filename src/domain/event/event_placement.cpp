#include "domain/event/event_placement.hpp"

#include "domain/model/billing/receipt_texts.hpp"
#include "domain/model/changes/change_rules.hpp"
#include "domain/model/definition/area_edits.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

namespace {

std::vector<std::string> set_live_after_edit(const placed_event& before, const event_definition& edited,
                                             std::uint32_t level) {
  constexpr std::size_t pointers_max = 1'000;
  std::set<std::string> names{before.set_live.begin(), before.set_live.end()};
  id_index areas{before.definition.areas};
  for (const auto& area : edited.areas)
    if (const auto* was = areas.find(area.id); was != nullptr && was->capacity != area.capacity)
      names.insert(live_capacity_name(area.id));
  if (level >= console_level)
    for (auto& change : difference(before.definition, edited))
      if (names.size() < pointers_max &&
          !(change.pointer.starts_with("/areas/") && change.pointer.ends_with("/capacity")))
        names.insert(std::move(change.pointer));
  return {names.begin(), names.end()};
}

} // namespace

bool event_placement::define(event_context& ctx, const define_event& c, const inventory& stock,
                             const taken_stock* taken, bool has_sold) {
  const auto* before = current().get();
  // A repeat finds its own revision, and changes nothing.
  if (c.expected_revision && *c.expected_revision != (before ? before->revision : 0) &&
      !(before && before->definition == c.definition)) {
    ctx.respond(outdated_refusal());
    return false;
  }
  auto next = place(ctx.number(), before, stock.state().blocks, c.definition, taken, c.force, c.allows_cuts);
  if (!next) {
    ctx.refuse(next.why().code, next.why().detail, next.why().cause);
    return false;
  }
  if (before && before->definition == c.definition && next->blocks == before->blocks) {
    ctx.respond(event_reply{ctx.number(), before->revision, false});
    return false;
  }
  if (!before)
    state_.index_seed = c.index_seed;
  else if (c.is_live_edit)
    next->set_live = set_live_after_edit(*before, c.definition, ctx.now().level);
  bool is_proven_from_now_on = taken && before && before->definition.identity == identity_mode::trusted &&
                               c.definition.identity != identity_mode::trusted;
  if (is_proven_from_now_on)
    next->names_from = std::chrono::floor<std::chrono::seconds>(ctx.now().wall) + std::chrono::seconds{1};
  if (before && has_sold && ctx.is_active(accounting_level))
    keep_receipt_texts(*before, *next, ctx.now().wall);
  replace(std::move(*next));
  return true;
}

bool event_placement::keep_taken(event_number number, const inventory& stock, const taken_stock& taken) {
  auto next = place(number, current().get(), stock.state().blocks, current()->definition, &taken, true);
  if (!next || next->blocks == current()->blocks)
    return false;
  replace(std::move(*next));
  return true;
}

std::string event_placement::change_admission(const event_context& ctx, const admission_settings& settings) {
  auto next = *current();
  auto before = std::exchange(next.definition.admission, settings);
  std::string changes;
  for (const auto& row : admission_table) {
    auto from = row.text_in(before);
    auto to = row.text_in(settings);
    if (from == to)
      continue;
    auto& names = next.set_live;
    if (ctx.is_active(live_settings_level) && std::find(names.begin(), names.end(), row.name) == names.end())
      names.emplace_back(row.name);
    if (ctx.is_active(schedule_level))
      changes.append(changes.empty() ? "" : ", ").append(row.name).append(" ").append(from).append(" -> ").append(to);
  }
  ++next.revision;
  replace(std::move(next));
  return changes;
}

void event_placement::mark_cancelled(std::string_view area) {
  auto next = *current();
  std::ranges::find(next.definition.areas, area, &area_definition::id)->cancelled = true;
  ++next.revision;
  replace(std::move(next));
}

std::size_t event_placement::mark_off_sale(const std::vector<wanted_part>& parts, bool off_sale) {
  auto next = *current();
  std::size_t count = 0;
  for (const auto& part : parts) {
    auto& block = next.blocks[part.block.value - 1];
    for (auto index : part.seats)
      if (auto& seat = block.seats[index]; !seat.retired && std::exchange(seat.off_sale, off_sale) != off_sale)
        ++count;
    auto places = std::min(part.quantity, off_sale ? block.capacity - block.off_sale : block.off_sale);
    block.off_sale = off_sale ? block.off_sale + places : block.off_sale - places;
    count += places;
  }
  if (count > 0) {
    ++next.revision;
    replace(std::move(next));
  }
  return count;
}

void event_placement::clear() {
  state_ = {};
  is_changed_ = true;
}

void event_placement::replace(placed_event next) {
  state_.placed = std::make_shared<const placed_event>(std::move(next));
  is_changed_ = true;
}

} // namespace sluice::domain
