#include "services/delivery/webhook_sender.hpp"

#include "domain/catalogue/consumers.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "services/delivery/feed_text.hpp"

#include <algorithm>
#include <utility>

namespace sluice::delivery {

namespace {

constexpr milliseconds report_interval{100}; // each report is a log entry
constexpr milliseconds refresh_interval{1'000};
constexpr milliseconds call_retry_delay{500};
/// A sender that cannot reach the entity stops sending: it cannot commit, and another node may have taken over.
constexpr milliseconds confirmation_lasts{5'000};
/// After a failed retry, new records go first for this long: the next retry may hold a request until its timeout too.
constexpr milliseconds retries_yield_for{30'000};
constexpr std::size_t read_records_max = 1'000;
constexpr std::size_t read_records_min = 256;
constexpr std::size_t finds_max = 16;
constexpr std::size_t ended_turns_max = 16'384;

bool is_same_offset(const feed_offset& a, const feed_offset& b) {
  auto is_within = [](const feed_offset& part, const feed_offset& whole) {
    return std::all_of(part.begin(), part.end(),
                       [&](const auto& p) { return p.second == position_in(whole, p.first); });
  };
  return is_within(a, b) && is_within(b, a);
}

} // namespace

// ---- inputs ----------------------------------------------------------------------------------------------------------

/// False after a rewind, a change of what is sent or where to, a report of another sender, or a report that the entity
/// had no room for. Also after a pause, during which the turns of the notices in memory may have ended.
bool webhook_sender::continues(const domain::consumer& hook) const {
  const auto& before = hook_.terms;
  const auto& after = hook.terms;
  bool is_resumed = hook_.state != hook.state && hook.state == domain::consumer_state::active && sending_.empty();
  return has_hook_ && !is_resumed && hook.generation == hook_.generation && is_same_offset(hook.offset, hook_.offset) &&
         before.url == after.url && before.events == after.events && before.types == after.types &&
         is_ordered_by_buyer(before) == is_ordered_by_buyer(after);
}

void webhook_sender::restart(const sender_time& now, const domain::consumer& hook) {
  backlog_.clear(is_ordered_by_buyer(hook.terms));
  actions_.cancels = true;
  sending_.clear();
  urgent_.restart();
  passed_ = looked_to_ = read_to_ = hook.offset;
  open_read_ = 0;
  if (hook.generation == hook_.generation)
    return;
  breaker_.reset();
  breaker_.inherit(now.steady, hook.failures >= domain::consumers::failures_in_a_row, now.wall - hook.failing_since,
                   std::clamp<milliseconds>(hook.rests_until - now.wall, {}, std::chrono::hours{1}));
}

void webhook_sender::on_hook(const sender_time& now, const domain::consumer* hook, bool has_secret) {
  is_calling_ = false;
  if (hook == nullptr) {
    next_call_ = now.steady + call_retry_delay;
    return;
  }
  bool is_continued = continues(*hook);
  if (!is_continued && !asks_for_letters_) {
    has_hook_ = false;
    return;
  }
  bool was_rest_ended = hook_.rests_until != wall_time{} && hook->rests_until == wall_time{};
  if (was_rest_ended || hook->terms != hook_.terms || hook->state != hook_.state)
    breaker_.reset();
  if (!is_continued)
    restart(now, *hook);
  hook_ = *hook;
  hook_.letters.clear();
  has_hook_ = true;
  has_secret_ = has_secret;
  confirmed_at_ = now.steady;
  confirmed_rank_ = asked_rank_;
  if (!asks_for_letters_)
    return;
  letters_ = letter_list_of(hook->letters);
  backlog_.set_letters(hook->letters);
  unavailable_.clear();
  next_refresh_ = now.steady + refresh_interval;
  if (!is_running(now))
    return;
  for (const auto& [rank, job] : backlog_.jobs()) // an outdated notice must not wait for its retry, nor block its lane
    if (job.stage == job_stage::queued && job.line && job.line->turn)
      withdraw(now, rank);
}

void webhook_sender::on_reported(const sender_time& now, const domain::reply& reply) {
  is_calling_ = false;
  const auto* refused = std::get_if<domain::refusal>(&reply);
  if (refused != nullptr && refused->why != errc::generation_over && refused->why != errc::consumer_unknown) {
    next_call_ = now.steady + call_retry_delay;
    return;
  }
  hook_.offset = report_->offset;
  if (!report_->outcomes.empty())
    next_refresh_ = now.steady;
  if (report_->is_gone) {
    is_gone_ = false;
    hook_.state = domain::consumer_state::off;
  }
  has_hook_ = refused == nullptr;
  report_.reset();
}

void webhook_sender::remember_ended(const turn_id& turn) {
  if (ended_turns_.insert(turn).second)
    ended_order_.push_back(turn);
  if (ended_order_.size() > ended_turns_max) {
    ended_turns_.erase(ended_order_.front());
    ended_order_.pop_front();
  }
}

void webhook_sender::on_read(const sender_time& now, std::uint64_t number, result<feed_batch> batch) {
  if (batch) // also of a read from before a restart
    for (const auto& line : batch->lines)
      if (line.is_turn_end)
        remember_ended(*line.turn);
  if (number != open_read_)
    return;
  open_read_ = 0;
  if (!batch) {
    next_read_ = now.steady + call_retry_delay;
    return;
  }
  if (is_lookahead_)
    return on_lookahead(now, std::move(*batch));
  for (auto& line : batch->lines) {
    if (disposition_now(now, line).what == handling::ignore)
      continue;
    auto id = fact_text(line.id);
    bool goes_first = is_urgent(line, hook_.terms);
    auto early = goes_first ? urgent_.hand_over(id) : urgent_mail::progress::none;
    if (auto letter = backlog_.rank_of(id)) { // after a rewind
      backlog_.at(*letter).due = {};
    } else if (early != urgent_mail::progress::delivered) {
      auto rank = backlog_.append(std::make_shared<const feed_line>(std::move(line)), goes_first);
      backlog_.at(rank).purge_version = read_purge_version_;
      if (early == urgent_mail::progress::sending)
        backlog_.start(rank);
    }
  }
  read_to_ = std::move(batch->offset);
  if (!backlog_.extend(read_to_))
    passed_ = read_to_;
}

void webhook_sender::on_found(const sender_time& now, const std::string& id, result<feed_line> line) {
  auto asked = finding_.extract(id);
  auto rank = backlog_.rank_of(id);
  if (asked.empty() || !rank)
    return;
  auto& job = backlog_.at(*rank);
  if (job.stage >= job_stage::settled || (job.line && job.purge_version == now.purge_version))
    return;
  if (!line && line.why().code != errc::not_found) {
    unavailable_.insert(id);
    return;
  }
  job.purge_version = asked.mapped();
  if (line) {
    bool is_outdated = job.stage == job_stage::sending && line->json != job.line->json;
    bool goes_first = is_urgent(*line, hook_.terms);
    backlog_.set_record(*rank, std::make_shared<const feed_line>(std::move(*line)), goes_first);
    if (is_outdated)
      cancel_sends(now);
  } else if (job.stage == job_stage::queued) {
    job.outcome.reason = "the record was undone by a restore";
    job.outcome.is_final = true;
    backlog_.settle(*rank, now.steady);
  }
}

/// The host can only cancel all requests together. Their records are retried.
void webhook_sender::cancel_sends(const sender_time& now) {
  actions_.cancels = true;
  while (!sending_.empty())
    on_sent(now, sending_.begin()->first, {attempt_status::postponed, "an erasure interrupted the request"});
}

void webhook_sender::on_sent(const sender_time& now, std::uint64_t number, attempt result) {
  auto ended = sending_.extract(number);
  if (ended.empty())
    return;
  const auto& sent = ended.mapped();
  if (adapt_pace(now, sent, result) || settle_urgent(now, sent, result))
    return;
  bool counts = breaker_.record(now.steady, sent.recipient, sent.is_retry, result);
  delivered_ += result.status == attempt_status::delivered ? 1 : 0;
  is_gone_ = is_gone_ || result.status == attempt_status::gone;
  has_progress_ = true;
  if (sent.is_retry)
    retries_yield_until_ = result.status == attempt_status::delivered ? now.steady : now.steady + retries_yield_for;
  auto rank = backlog_.rank_of(sent.id);
  if (!rank || backlog_.at(*rank).stage != job_stage::sending) // its letter was discarded meanwhile
    return;
  auto& job = backlog_.at(*rank);
  job.outcome.reason =
      job.purge_version == now.purge_version ? result.reason : domain::without_server_reply(result.reason);
  job.outcome.wait = result.retry_after;
  job.outcome.is_final = result.status == attempt_status::refused || result.status == attempt_status::skipped;
  if (result.status == attempt_status::skipped) {
    job.outcome.kind = domain::outcome_kind::skipped;
    actions_.skipped.push_back(job.outcome);
  }
  job.streak = counts ? breaker_.streak() : 0;
  backlog_.settle(*rank, now.steady);
}

// ---- actions ---------------------------------------------------------------------------------------------------------

bool webhook_sender::is_running(const sender_time& now) const {
  return has_hook_ && has_secret_ && hook_.state == domain::consumer_state::active && !is_gone_ && !is_draining_ &&
         now.steady - confirmed_at_ < confirmation_lasts;
}

sender_actions webhook_sender::step(const sender_time& now, std::size_t requests_max) {
  recheck_sends(now);
  drop_urgent_after_purge(now);
  if (is_running(now)) {
    auto limit = std::min<std::size_t>({requests_max, concurrency_of(hook_.terms), pace_.limit(now.steady)});
    start_urgent(now, limit, urgent_.links());
    start_sends(now, limit, backlog_.urgent());
    start_urgent(now, limit, urgent_.notices());
    if (now.steady < retries_yield_until_)
      start_sends(now, limit, backlog_.ready(), backlog_.window_begin());
    start_sends(now, limit, backlog_.ready());
    fetch_letters(now);
    read_ahead(now);
  }
  if (!is_calling_ && now.steady >= next_call_)
    call_entity(now);
  return std::exchange(actions_, {});
}

disposition webhook_sender::disposition_now(const sender_time& now, const feed_line& line) const {
  return disposition_of(line, hook_.terms, now.wall, line.turn && ended_turns_.contains(*line.turn));
}

bool webhook_sender::withdraw(const sender_time& now, backlog::rank rank) {
  auto& job = backlog_.at(rank);
  auto [what, reason] = disposition_now(now, *job.line);
  if (what == handling::send)
    return false;
  job.outcome.reason = what == handling::ignore ? "the record no longer has a notice for this webhook" : reason;
  job.outcome.is_final = true;
  if (what != handling::undeliverable && what != handling::orphaned) {
    job.outcome.kind = domain::outcome_kind::skipped;
    actions_.skipped.push_back(job.outcome);
  }
  backlog_.settle(rank, now.steady);
  return true;
}

void webhook_sender::start_sends(const sender_time& now, std::size_t requests_max,
                                 const std::map<backlog::rank, delivery_job*>& ready, backlog::rank first) {
  std::set<std::string_view> delayed_events; // an earlier record of theirs is being read again
  for (auto next = ready.lower_bound(first); next != ready.end() && sending_.size() < requests_max;) {
    auto [rank, job] = *next;
    if (rank >= confirmed_rank_) // an operator may have paused the webhook before this record was written
      return;
    if (!job->is_urgent && !pace_.allows_bulk(now.steady))
      return;
    if ((job->is_retry && now.wall < job->due) || now.steady < job->not_before ||
        backlog_.awaits_letter_of(job->outcome.event)) {
      ++next;
      continue;
    }
    if (!breaker_.allows(now.steady, job->is_retry)) {
      if (!breaker_.allows(now.steady, !job->is_retry) || rank >= backlog_.window_begin())
        return;
    } else if (job->purge_version != now.purge_version) {
      if (!fetch(now, job->outcome.fact))
        return;
      delayed_events.insert(job->outcome.event);
    } else if (!delayed_events.contains(job->outcome.event) && !withdraw(now, rank)) {
      pace_.on_started(now.steady);
      breaker_.started(now.steady, job->is_retry);
      sending_[++numbers_] = {job->outcome.fact, job->line->user, job->is_retry, now.steady};
      actions_.sends.push_back({numbers_, job->line});
      backlog_.start(rank);
    }
    next = ready.upper_bound(rank);
  }
}

bool webhook_sender::fetch(const sender_time& now, const std::string& id) {
  if (finding_.size() >= finds_max)
    return finding_.contains(id);
  if (!unavailable_.contains(id) && finding_.try_emplace(id, now.purge_version).second)
    actions_.finds.push_back(id);
  return true;
}

void webhook_sender::fetch_letters(const sender_time& now) {
  bool needs_buyers = is_ordered_by_buyer(hook_.terms);
  for (const auto& [rank, job] : backlog_.unfetched())
    if ((needs_buyers || !job->is_retry || now.wall >= job->due) && !fetch(now, job->outcome.fact))
      return;
}

/// A request can wait for its receiver for many seconds. After a purge, `on_found` cancels one whose record has changed.
void webhook_sender::recheck_sends(const sender_time& now) {
  if (sends_purge_version_ == now.purge_version)
    return;
  bool are_current = true;
  for (const auto& [number, sent] : sending_)
    if (auto rank = backlog_.rank_of(sent.id); rank && backlog_.at(*rank).purge_version != now.purge_version) {
      are_current = false;
      fetch(now, sent.id);
    }
  if (are_current)
    sends_purge_version_ = now.purge_version;
}

void webhook_sender::read_ahead(const sender_time& now) {
  auto room = window_max - std::min(window_max, backlog_.window_size());
  bool is_full = room < read_records_min || backlog_.window_bytes() >= window_bytes_max;
  if (is_full)
    room = hook_.terms.is_mail() ? urgent_.room() : 0;
  if (open_read_ != 0 || now.steady < next_read_ || room < read_records_min)
    return;
  is_lookahead_ = is_full;
  open_read_ = ++numbers_;
  read_purge_version_ = now.purge_version;
  auto& order = actions_.read.emplace();
  order.number = open_read_;
  auto& r = order.request;
  r.after = is_lookahead_ ? lookahead_offset() : read_to_;
  r.events = hook_.terms.events;
  r.types = hook_.terms.types;
  r.limit = std::min(room, read_records_max);
  r.wait = refresh_interval;
  r.is_kept = true;
  r.with_offsets = false;
  r.is_for_notices = hook_.terms.takes_notices();
}

bool webhook_sender::prepare_report(const sender_time& now) {
  if (now.steady < next_report_ && !is_draining_)
    return false;
  next_report_ = now.steady + report_interval;
  has_progress_ = false;
  domain::report_sent report{name_, hook_.generation, passed_};
  collect_progress(backlog_, letters_, {now.steady, breaker_.streak(), breaker_.hold_left(now.steady)}, report);
  passed_ = report.offset;
  // A count of deliveries ends the rest that the entity has stored for a Retry-After.
  if (!breaker_.is_held(now.steady) || hook_.rests_until == wall_time{})
    report.delivered = std::exchange(delivered_, 0);
  report.is_gone = is_gone_;
  if (report.outcomes.empty() && report.delivered == 0 && !is_gone_ && is_same_offset(passed_, hook_.offset))
    return false;
  report.request_id = instance_ + '-' + std::to_string(++numbers_);
  report_ = std::move(report);
  return true;
}

void webhook_sender::call_entity(const sender_time& now) {
  bool needs_letters = !has_hook_ || now.steady >= next_refresh_;
  if (report_ || (!needs_letters && prepare_report(now))) {
    if (now.is_erasing)
      for (auto& outcome : report_->outcomes)
        outcome.reason = domain::without_server_reply(outcome.reason);
    actions_.report = report_;
  } else if (needs_letters || confirmed_rank_ < backlog_.next_rank()) {
    asks_for_letters_ = needs_letters;
    asked_rank_ = backlog_.next_rank();
    actions_.ask = domain::ask_consumers{name_, needs_letters};
  }
  is_calling_ = actions_.report || actions_.ask;
}

} // namespace sluice::delivery
