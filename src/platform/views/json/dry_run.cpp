#include "platform/views/json/dry_run.hpp"

#include "base/json/times.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/placement.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <set>

namespace sluice::views {

namespace {

std::set<std::string_view> seats_listed_off_sale(const domain::event_definition& d) {
  std::set<std::string_view> ids;
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          if (seat.off_sale != 0)
            ids.insert(seat.id);
  return ids;
}

/// Warns if seats that the file newly keeps off sale belong to buyers already.
void doubt_taken_off_sale(const event_view& event, const plan_view& plan, const domain::event_definition& next,
                          std::vector<domain::definition_error>& doubts) {
  auto added = seats_listed_off_sale(next);
  for (auto id : seats_listed_off_sale(plan.definition()))
    added.erase(id);
  if (added.empty())
    return;
  std::vector<std::string> taken;
  for (const auto& block : plan.placed().blocks)
    event.with_block(block.number, [&](const block_view& b) {
      for (std::size_t s = 0; s < b.seats.size() && s < block.seats.size(); ++s)
        if (domain::is_taken(b.seats[s]) && added.contains(block.seats[s].id))
          taken.push_back(block.seats[s].id);
    });
  if (!taken.empty())
    doubts.push_back({"/offSale", "lists held or sold seats (" + taken.front() +
                                      (taken.size() > 1 ? " and " + std::to_string(taken.size() - 1) + " more" : "") +
                                      "): they stay with their buyers, and go off sale only if they are returned"});
}

void doubt_second_draws(const event_view& event, const domain::event_definition& next, wall_time now,
                        std::vector<domain::definition_error>& doubts) {
  auto raffles = event.with_board([](const serving_board& board) {
    auto all = board.figures().past_raffles;
    all.push_back({board.figures().phase_id, board.figures().raffle});
    return all;
  });
  for (const auto& phase : domain::phases_of(next))
    if (auto known = std::ranges::find(raffles, phase.id, &domain::past_raffle::phase_id);
        phase.raffle && phase.opens_after(now) && known != raffles.end() && known->progress.replaced)
      doubts.push_back(
          domain::risk(domain::pointer_in_phase(next, phase, "raffle"),
                       "was drawn already, so the later opening has no draw, and admits people in order of arrival. "
                       "For another draw, make it an entry of `sale.phases` with a new id"));
}

} // namespace

domain::taken_places taken_places_of(const event_view& event, const plan_view& plan) {
  domain::taken_places taken;
  for (const auto& block : plan.placed().blocks)
    event.with_block(block.number, [&](const block_view& b) {
      taken.total += b.counts.held + b.counts.confirmed;
      if (block.area)
        taken.by_area[block.id] = b.counts.held + b.counts.confirmed;
    });
  return taken;
}

result<tried_definition> try_definition(const event_view& event, const plan_view& plan,
                                        const domain::event_definition& next, bool force, bool allows_cuts) {
  const auto& placed = plan.placed();
  auto phase_conflict = event.with_board([&](const serving_board& board) {
    const auto& f = board.figures();
    bool has_people = f.has_people() && f.phase != domain::event_phase::closed;
    return has_people ? domain::phase_conflict(placed.definition, next, f.phase_id, event.clock().wall())
                      : std::string{};
  });
  if (!phase_conflict.empty())
    return error{errc::event_in_sale, std::move(phase_conflict)};
  if (auto why = domain::reopened_area(placed.definition, next); !force && !why.empty())
    return error{errc::event_in_sale, std::move(why)};
  auto question = domain::question_for(placed, next);
  domain::taken_stock taken;
  std::map<block_number, domain::stock_counts> stock;
  for (const auto& block : placed.blocks)
    event.with_block(block.number, [&](const block_view& b) {
      stock[block.number] = b.counts;
      taken.counts.emplace(block.number, b.counts.held + b.counts.confirmed);
      auto asked = question.seats.find(block.number);
      if (asked == question.seats.end())
        return;
      for (auto seat : asked->second)
        if (seat < b.seats.size() && domain::is_taken(b.seats[seat]))
          taken.seats[block.number].push_back(seat);
    });
  auto made = domain::place(placed.number, &placed, stock, next, &taken, force, allows_cuts);
  if (!made)
    return made.why();
  return tried_definition{made->blocks != placed.blocks, domain::describe_conflicts(*made)};
}

std::vector<domain::consequence> undone_changes(const event_view& event, const plan_view& plan,
                                                const domain::event_definition& next, std::uint32_t feature_level,
                                                wall_time now) {
  constexpr auto undone = domain::consequence_kind::undone;
  std::vector<domain::consequence> all;
  const auto& current = plan.definition();
  const auto& set_live = plan.placed().set_live;
  for (const auto& row : domain::admission_table) {
    auto live = row.text_in(current.admission);
    bool was_set_live = std::find(set_live.begin(), set_live.end(), row.name) != set_live.end();
    if (live == row.text_in(next.admission) || !was_set_live)
      continue;
    std::string detail = "is ";
    detail.append(row.text_in(next.admission)).append(" in this file, which replaces ").append(live);
    detail.append(", set with `sluicectl event set`. To keep ").append(live);
    all.push_back(
        {undone, "/admission/" + std::string{row.name}, detail.append(", write it in the file and apply that")});
  }
  std::string phase{event.with_board([](const serving_board& board) { return word_of(board.figures().phase); })};
  bool is_closed_early = phase == "CLOSED" && feature_level < domain::lasting_close_level &&
                         (!current.sale_closes_at || now < *current.sale_closes_at);
  std::string command = phase == "PAUSED" && next.phases.empty() ? "pause"
                        : phase == "DRAINING"                    ? "drain"
                        : is_closed_early                        ? "close"
                                                                 : "";
  auto due = domain::phase_at(next, now);
  if (!command.empty() && domain::schedules_opening(current, next, now))
    all.push_back({undone, domain::pointer_in_phase(next, *due, "opensAt"),
                   "undoes `sluicectl event " + command + "`: the sale opens by itself on " +
                       json::local_text(*due->opens_at, next.time_zone) + ". Choose a time at which it may open"});
  if (auto former = domain::phase_named(current, due->id);
      !due->id.empty() && former->id == due->id && former->has_closed_by(now) && !due->has_closed_by(now))
    all.push_back({undone, domain::pointer_in_phase(next, *due, "closesAt"),
                   "reopens this phase. To leave it closed, write the time at which it closed: " +
                       json::local_text(*former->closes_at, next.time_zone)});
  domain::id_index areas{current.areas};
  std::set<std::string_view> live_names{set_live.begin(), set_live.end()};
  for (std::size_t i = 0; i < next.areas.size(); ++i) {
    const auto& area = next.areas[i];
    if (const auto* was = areas.find(area.id);
        was != nullptr && was->capacity != area.capacity && live_names.contains(domain::live_capacity_name(area.id)))
      all.push_back({undone, domain::pointer_to("/areas", i) + "/capacity",
                     "'" + area.id + "' gets " + std::to_string(area.capacity) + " places instead of the " +
                         std::to_string(was->capacity) +
                         " that staff set in the console. To keep those, write them in the file",
                     area.id});
  }
  if (std::ranges::any_of(set_live, [](const std::string& name) { return name.starts_with('/'); }))
    for (auto& change : domain::difference(current, next))
      if (live_names.contains(change.pointer))
        all.push_back({undone, std::move(change.pointer),
                       "was changed in the console, and this file undoes that. To keep it, write it in the file"});
  domain::id_index groups{next.buyer_groups};
  for (const auto& group : current.buyer_groups)
    if (group.codes.empty() && group.conditions().empty() && groups.find(group.id) == nullptr)
      all.push_back({undone, "/buyerGroups",
                     "no longer have '" + group.id + "': anybody whom staff have added to it loses what it allows"});
  for (auto& one : all) // a rate decides only how long people wait
    one.needs_confirmation = !one.pointer.starts_with("/admission/") || one.pointer == "/admission/mode";
  return all;
}

std::vector<domain::definition_error> doubts_about_sale(const event_view& event, const plan_view& plan,
                                                        const domain::event_definition& next, wall_time now) {
  std::vector<domain::definition_error> doubts;
  const auto& current = plan.definition();
  auto due = domain::phase_at(next, now);
  bool moves_opening = due->opens_at != domain::phase_at(current, now)->opens_at;
  doubt_second_draws(event, next, now, doubts);
  auto sold = event.with_board([](const serving_board& board) { return board.figures().sold; });
  if (sold > 0 && next.starts_at != current.starts_at)
    doubts.push_back(
        domain::risk("/startsAt", "moves the event from " + json::local_text(current.starts_at, current.time_zone) +
                                      " to " + json::local_text(next.starts_at, next.time_zone) + ", and with it " +
                                      std::to_string(sold) + (sold == 1 ? " booked place" : " booked places") +
                                      ". Another performance needs an id of its own"));
  bool has_queue = event.with_board([](const serving_board& board) { return board.figures().has_people(); });
  bool tells_buyers = sold > 0 && next.starts_at != current.starts_at;
  bool tells_queue = has_queue && (next.starts_at != current.starts_at ||
                                   (moves_opening && due->id == domain::phase_at(current, now)->id));
  if (next.notices != domain::notice_languages::off && (tells_buyers || tells_queue))
    doubts.push_back({"/notices", std::string{"sends the new time to everybody "} +
                                      (tells_buyers ? "with a booking or " : "") +
                                      "in the queue at once, which cannot be undone"});
  for (auto& doubt : domain::doubts_about_rule_change(current, next, taken_places_of(event, plan)))
    doubts.push_back(std::move(doubt));
  doubt_taken_off_sale(event, plan, next, doubts);
  return doubts;
}

} // namespace sluice::views
