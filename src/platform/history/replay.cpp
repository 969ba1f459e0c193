#include "platform/history/replay.hpp"

#include "cluster/partition/superstep.hpp"

#include <algorithm>

namespace sluice::history {

const stretch* stretch_for(const std::deque<stretch>& all, wall_time at) {
  // After a jump of the clock several stretches span the moment. The one that began closest before it has it.
  const stretch* found = nullptr;
  for (const auto& s : all) {
    bool is_open = &s == &all.back() && !s.has_ended;
    if (s.from <= at && (at <= s.until || is_open) && (found == nullptr || s.from >= found->from))
      found = &s;
  }
  return found;
}

replay::replay(const storage::shelf& shelf, stretch of, wall_time until, const on_fact& told)
    : shelf_{shelf}, of_{std::move(of)} {
  shelf_.scan(of_.entries(), {}, [&](std::string_view version, std::string_view bytes) {
    auto index = storage::read_be<log_index>(version);
    if (index > of_.last + of_.index_shift)
      return false;
    auto entry = partition::decode_entry(std::string{bytes}).value();
    return entry.now.wall <= until && execute(index, std::move(entry), told);
  });
}

actors::entity_shell& replay::entity(const entity_ref& of) {
  auto& known = entities_[of];
  if (!known) {
    loaded_pieces pieces;
    shelf_.scan(of_.pieces_of(of), {}, [&](std::string_view number, std::string_view bytes) {
      pieces.emplace_back(static_cast<std::uint32_t>(storage::read_be<std::uint64_t>(number)), bytes);
      return true;
    });
    known = actors::make_entity(of, pieces);
  }
  return *known;
}

bool replay::execute(log_index version, partition::log_entry entry, const on_fact& told) {
  partition::superstep step;
  for (auto due = step.begin(version, std::move(entry), [](const auto&) { return false; });
       !due.empty() && !step.ran_away(); due = step.next())
    for (auto& d : due) {
      d.as_of = version;
      step.accept(entity(d.to).deliver(d));
    }
  bool goes_on = true;
  for (const auto& [from, done] : step.finish()) {
    goes_on = goes_on && !done.forget_group;
    if (told)
      for (const auto& fact : done.facts)
        told(version, fact);
  }
  return goes_on;
}

} // namespace sluice::history
