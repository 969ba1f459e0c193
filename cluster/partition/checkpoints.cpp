#include "cluster/partition/checkpoints.hpp"

#include "base/core/assert.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::partition {

std::shared_ptr<const std::string> manifest_of(std::uint64_t checkpoint) {
  return std::make_shared<const std::string>(std::to_string(checkpoint));
}

std::uint64_t checkpoint_in(const raft::snapshot_ref& ref) {
  std::uint64_t number = 0;
  if (ref.manifest)
    std::from_chars(ref.manifest->data(), ref.manifest->data() + ref.manifest->size(), number);
  return number;
}

void checkpoints::start(std::uint64_t in_force, std::uint64_t attempts, const std::vector<raft::entry>& log) {
  in_force_ = {in_force, state_.applied, state_.applied_term};
  attempts_ = attempts;
  for (const auto& e : log) {
    log_bytes_ += e.bytes();
    log_sizes_.emplace_back(e.index, e.bytes());
  }
}

void checkpoints::count(const raft::write& w) {
  if (w.truncate_from)
    while (!log_sizes_.empty() && log_sizes_.back().first >= *w.truncate_from)
      log_sizes_.pop_back();
  for (const auto& e : w.append) {
    log_bytes_ += e.bytes();
    log_sizes_.emplace_back(e.index, e.bytes());
  }
}

// ---- own ones --------------------------------------------------------------------------------------------------------

bool checkpoints::is_due(bool disputed) const {
  if (is_busy() || state_.applied == in_force_.index)
    return false;
  // While the voters' states differ, take no checkpoint: it might save a wrong state. Exception: if execution waits for
  // the checkpoint, this replica would otherwise produce no more hashes, and the difference would never be resolved.
  if (disputed && !awaits_cleaning())
    return false;
  return forced_ || log_bytes_ >= config_.checkpoint_log_bytes ||
         state_.applied - in_force_.index >= config_.checkpoint_entries;
}

void checkpoints::begin(const raft::membership& members, outputs& out) {
  SLUICE_ASSERT(taking_ == 0, "a checkpoint began during another");
  forced_ = is_complete_ = false;
  log_bytes_ = 0;
  taking_ = ++attempts_;
  taken_ = {state_.applied, state_.applied_term, members, manifest_of(taking_)};
  taken_state_ = state_.encode();
  // Only groups that ended before the cut: a replay from here may need the records of groups that end later.
  taken_forgotten_ = std::exchange(forgotten_, {});
  out.begins.push_back({taking_, taken_.index});
  entities_.begin_checkpoint(taking_, out);
}

void checkpoints::collect(outputs& out) {
  if (taking_ == 0 || is_complete_)
    return;
  entities_.collect(config_.collect_per_turn, out);
  if (!entities_.checkpoint_complete())
    return;
  is_complete_ = true;
  out.ends.push_back({taking_});
}

std::optional<raft::snapshot_taken> checkpoints::flushed(std::uint64_t checkpoint) {
  if (checkpoint != taking_ || !is_complete_ || committing_)
    return std::nullopt;
  committing_ = true;
  return raft::snapshot_taken{taken_, keep_from()};
}

checkpoint_commit checkpoints::commit(log_index kept_from) {
  SLUICE_ASSERT(committing_, "a checkpoint was committed before its pieces were durable");
  SLUICE_ASSERT(kept_from <= taken_.index + 1, "the log after a checkpoint would be dropped");
  while (!log_sizes_.empty() && log_sizes_.front().first < kept_from)
    log_sizes_.pop_front();
  return {taking_, taken_.index, taken_.term, std::move(taken_state_), taken_.members, taken_forgotten_};
}

void checkpoints::committed(std::uint64_t checkpoint, outputs& out) {
  if (!committing_ || checkpoint != taking_)
    return;
  committing_ = false;
  in_force_ = {taking_, taken_.index, taken_.term};
  taking_ = 0;
  taken_forgotten_.clear();
  entities_.checkpoint_in_force();
  if (auto wanted = std::exchange(fetch_wanted_, std::nullopt))
    fetch(*wanted, out);
}

/// The first log index to keep: some log before the checkpoint stays, limited by entries and by bytes.
log_index checkpoints::keep_from() const {
  auto from = taken_.index + 1;
  std::size_t bytes = 0;
  log_index kept = 0;
  for (auto at = log_sizes_.rbegin(); at != log_sizes_.rend(); ++at) {
    if (at->first > taken_.index)
      continue;
    bytes += at->second + 64;
    if (bytes > config_.kept_bytes || ++kept > config_.kept_entries)
      break;
    from = at->first;
  }
  for (const auto& [unit, suspended] : state_.suspensions) // a later request may have replaced its trim
    if (suspended.fault.index <= taken_.index)
      from = std::max(from, suspended.fault.index + 1);
  return trim_through_ <= taken_.index ? std::max(from, trim_through_ + 1) : from;
}

bool checkpoints::awaits_cleaning() const {
  auto comes_back = [this](event_number event) {
    const auto* s = state_.slots.find(event);
    return s != nullptr && (s->where == slot_state::stage::arriving ||
                            (s->where == slot_state::stage::here && !state_.ended_groups.contains(event)));
  };
  return std::any_of(forgotten_.begin(), forgotten_.end(), comes_back) ||
         std::any_of(taken_forgotten_.begin(), taken_forgotten_.end(), comes_back);
}

// ---- another replica's -----------------------------------------------------------------------------------------------

void checkpoints::fetch(const raft::fetch_snapshot& wanted, outputs& out) {
  to_install_.reset();
  // The own checkpoint's commit deletes forgotten groups' records in all versions: fetched pieces must come after it.
  if (taking_ != 0 && !committing_ && !taken_forgotten_.empty()) {
    fetch_wanted_ = wanted;
    fetching_ = 0;
    return;
  }
  fetch_wanted_.reset();
  fetching_ = ++attempts_;
  out.begins.push_back({fetching_, wanted.ref.index});
  out.fetches.push_back({wanted.from, wanted.ref, fetching_});
}

fetched checkpoints::take_arrived() {
  fetching_ = 0;
  auto f = std::move(*to_install_);
  to_install_.reset();
  return f;
}

std::uint64_t checkpoints::begin_empty(outputs& out) {
  out.begins.push_back({++attempts_, 0});
  return attempts_;
}

void checkpoints::start_over() {
  in_force_ = {};
  trim_through_ = 0;
  forgotten_.clear();
  log_bytes_ = 0;
  log_sizes_.clear();
  taking_ = 0;
  taken_forgotten_.clear();
  is_complete_ = committing_ = false;
  fetch_wanted_.reset();
}

} // namespace sluice::partition
