#include "services/delivery/progress_report.hpp"

#include "domain/catalogue/consumers.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

using domain::outcome_kind;

constexpr std::size_t report_outcomes_max = 500;
/// A request in progress becomes a letter when later records have been waiting this long for their commit. This bounds
/// what one slow recipient keeps in memory, and what a crash repeats.
constexpr std::chrono::seconds overtaken_max{2};
/// Letters that the sender can do without leave this much room for failures.
constexpr std::size_t reserved_room = domain::consumers::letters_max / 2;

class progress_collector {
public:
  progress_collector(backlog& from, const letter_list& letters, const report_context& at, domain::report_sent& report)
      : from_{from}, letters_{letters}, at_{at}, report_{report}, room_{letters.room} {}

  void collect() {
    for (auto job = from_.jobs().begin(), end = from_.window(); job != end && !is_full(); ++job)
      if (job->second.stage == job_stage::settled)
        add_settled(job->second);
    while (from_.window_size() > 0 && !is_full() && pass_first()) {
    }
  }

private:
  bool is_full() const { return report_.outcomes.size() >= report_outcomes_max; }

  void add(domain::fact_outcome outcome) {
    // The entity takes its rest from the last failure, and the sender reads the end of a rest as an operator's resume.
    if (!outcome.reason.empty() && !outcome.is_final)
      outcome.wait = std::max(outcome.wait, at_.hold);
    report_.outcomes.push_back(std::move(outcome));
  }

  void add_settled(delivery_job& job) {
    auto outcome = job.outcome;
    if (!outcome.reason.empty() && !outcome.is_final && job.streak != at_.streak)
      outcome.kind = outcome_kind::isolated;
    add(std::move(outcome));
    job.stage = job_stage::reported;
  }

  bool take_room(std::size_t reserved = 0) {
    if (room_ <= reserved)
      return false;
    --room_;
    return true;
  }

  bool pass_first() {
    auto& [rank, job] = *from_.window();
    auto stays = job.stage == job_stage::settled ? pass_settled(job) : defer(rank, job);
    if (!stays)
      return false;
    for (const auto& [partition, position] : job.passes)
      report_.offset[partition] = position;
    from_.pass_first(*stays);
    return true;
  }

  /// These two return whether the job stays as a letter, or nothing if the offset cannot pass it.
  std::optional<bool> pass_settled(delivery_job& job) {
    const auto& outcome = job.outcome;
    if (outcome.reason.empty()) {
      if (letters_.ids.contains(outcome.fact))
        add(outcome);
      return false;
    }
    if (outcome.kind == outcome_kind::skipped) {
      add(outcome);
      return false;
    }
    // If only an operator can make room, the report exceeds the limit, which pauses the webhook.
    if (!take_room() && (letters_.has_retries || !report_.outcomes.empty()))
      return std::nullopt;
    add_settled(job);
    return true;
  }

  std::optional<bool> defer(backlog::rank rank, const delivery_job& job) {
    bool is_sending = job.stage == job_stage::sending;
    bool may_defer = is_sending ? is_overtaken() && take_room(reserved_room) //
                                : !from_.ready().contains(rank) && take_room();
    if (!may_defer)
      return std::nullopt;
    auto outcome = job.outcome;
    outcome.reason = is_sending ? awaits_answer_text : awaits_earlier_text;
    outcome.kind = outcome_kind::deferred;
    add(std::move(outcome));
    return true;
  }

  bool is_overtaken() {
    return std::any_of(from_.window(), from_.jobs().end(), [&](const auto& later) {
      return later.second.stage == job_stage::settled && !later.second.is_urgent &&
             at_.now - later.second.settled_at >= overtaken_max;
    });
  }

  backlog& from_;
  const letter_list& letters_;
  const report_context& at_;
  domain::report_sent& report_;
  std::size_t room_;
};

} // namespace

letter_list letter_list_of(const std::vector<domain::letter>& stored) {
  letter_list list{{}, domain::consumers::letters_max, false};
  for (const auto& l : stored) {
    list.ids.insert(l.last.fact);
    list.has_retries = list.has_retries || !l.is_dead();
    if (list.room > 0 && !domain::is_replaceable(l))
      --list.room;
  }
  return list;
}

void collect_progress(backlog& from, const letter_list& letters, const report_context& at,
                      domain::report_sent& report) {
  progress_collector{from, letters, at, report}.collect();
}

} // namespace sluice::delivery
