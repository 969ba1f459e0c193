#include "services/delivery/backlog.hpp"

#include "services/delivery/feed_text.hpp"

#include <utility>

namespace sluice::delivery {

namespace {

std::size_t bytes_of(const feed_line& line) {
  return line.json.size() + (line.for_customer ? 2 * line.for_customer->text.size() : 0); // with its sections
}

bool is_finished(const delivery_job& job) {
  return job.stage >= job_stage::settled && (job.outcome.reason.empty() || job.outcome.is_final);
}

bool is_deferred(const domain::letter& l) {
  return l.last.reason == awaits_earlier_text || l.last.reason == awaits_answer_text;
}

} // namespace

void backlog::clear(bool has_lanes) {
  auto next = next_;
  *this = backlog{};
  has_lanes_ = has_lanes;
  window_begin_ = next_ = next;
}

bool backlog::has_lane(const delivery_job& job) const {
  return has_lanes_ && !job.is_urgent && job.line && !job.line->user.empty();
}

void backlog::index(rank r, delivery_job& job) {
  ranks_[job.outcome.fact] = r;
  if (is_finished(job))
    return;
  if (!job.line) {
    unfetched_[r] = &job;
    unfetched_events_.insert(job.outcome.event);
    return;
  }
  if (has_lane(job)) {
    auto& lane = lanes_[{job.line->event, job.line->user}];
    lane.insert(r);
    if (*lane.begin() != r)
      return;
    if (lane.size() > 1)
      ready_.erase(*std::next(lane.begin()));
  }
  if (job.stage == job_stage::queued)
    ready_[r] = &job;
  if (job.stage == job_stage::queued && job.is_urgent)
    urgent_[r] = &job;
}

backlog::rank backlog::append(std::shared_ptr<const feed_line> line, bool is_urgent) {
  auto& job = jobs_[next_];
  const auto& id = line->id;
  job.outcome = {fact_text(id), id.partition, line->event, line->type, {}};
  job.passes[id.partition] = {id.index, id.item + 1, id.at};
  window_bytes_ += bytes_of(*line);
  job.line = std::move(line);
  job.is_urgent = is_urgent;
  index(next_, job);
  return next_++;
}

bool backlog::extend(const feed_offset& positions) {
  if (window_size() == 0)
    return false;
  jobs_.rbegin()->second.passes = positions;
  return true;
}

void backlog::pass_first(bool stays) {
  auto first = jobs_.find(window_begin_++);
  window_bytes_ -= bytes_of(*first->second.line);
  first->second.passes.clear();
  if (stays)
    return;
  ranks_.erase(first->second.outcome.fact);
  jobs_.erase(first);
}

void backlog::set_letters(const std::vector<domain::letter>& stored) {
  if (stored.empty() && window() == jobs_.begin())
    return;
  job_map letters;
  for (const auto& l : stored) {
    auto known = rank_of(l.last.fact);
    if (l.is_dead() || (known && *known >= window_begin_))
      continue;
    auto& job = letters[letters.size()];
    if (known)
      job = std::move(jobs_.at(*known));
    if (job.stage == job_stage::sending || job.stage == job_stage::settled)
      continue;
    job.stage = job_stage::queued;
    job.outcome = {l.last.fact, l.last.partition, l.last.event, l.last.type, {}};
    job.is_retry = !is_deferred(l);
    job.due = l.retry_at;
  }
  jobs_.erase(jobs_.begin(), window());
  jobs_.merge(letters);
  ranks_.clear();
  lanes_.clear();
  ready_.clear();
  urgent_.clear();
  unfetched_.clear();
  unfetched_events_.clear();
  for (auto& [r, job] : jobs_)
    index(r, job);
}

void backlog::forget_unfetched(rank r) {
  if (unfetched_.erase(r) > 0)
    unfetched_events_.erase(unfetched_events_.find(jobs_.at(r).outcome.event));
}

void backlog::set_record(rank r, std::shared_ptr<const feed_line> line, bool is_urgent) {
  forget_unfetched(r);
  auto& job = jobs_.at(r);
  if (job.line && has_lane(job) && !is_finished(job)) // the buyer may have an alias by now
    leave_lane(r, job);
  ready_.erase(r);
  urgent_.erase(r);
  if (r >= window_begin_)
    window_bytes_ = window_bytes_ - bytes_of(*job.line) + bytes_of(*line);
  job.line = std::move(line);
  job.is_urgent = is_urgent;
  index(r, job);
}

void backlog::start(rank r) {
  jobs_.at(r).stage = job_stage::sending;
  ready_.erase(r);
  urgent_.erase(r);
}

void backlog::requeue(rank r) {
  auto& job = jobs_.at(r);
  job.stage = job_stage::queued;
  index(r, job);
}

void backlog::settle(rank r, host_time now) {
  auto& job = jobs_.at(r);
  job.stage = job_stage::settled;
  job.settled_at = now;
  ready_.erase(r);
  urgent_.erase(r);
  forget_unfetched(r);
  if (is_finished(job) && has_lane(job))
    leave_lane(r, job);
}

void backlog::leave_lane(rank r, const delivery_job& job) {
  auto lane = lanes_.find({job.line->event, job.line->user});
  lane->second.erase(r);
  if (lane->second.empty())
    lanes_.erase(lane);
  else if (auto& next = jobs_.at(*lane->second.begin()); next.stage == job_stage::queued)
    ready_[*lane->second.begin()] = &next;
}

std::optional<backlog::rank> backlog::rank_of(const std::string& id) const {
  auto known = ranks_.find(id);
  return known == ranks_.end() ? std::nullopt : std::optional{known->second};
}

} // namespace sluice::delivery
