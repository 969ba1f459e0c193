#include "domain/catalogue/consumers.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/time/earliest.hpp"
#include "base/core/time/wall_correction.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "domain/model/privacy/personal_fields.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

namespace {

constexpr milliseconds first_resend = std::chrono::seconds{5};
constexpr milliseconds longest_resend = std::chrono::hours{10};

refusal no_such_consumer() {
  return {errc::consumer_unknown, "there is no consumer or webhook of that name", {}};
}

refusal generation_is_over() {
  return {errc::generation_over, generation_over_text, {}};
}

/// With only the letters that are due; of a group, those in the share of `member`.
consumer with_due_letters(consumer c, wall_time now, const std::string& member = {}) {
  std::erase_if(c.letters, [&](const letter& l) {
    return l.is_dead() || now < l.retry_at || !(c.terms.is_webhook() || c.gives(member, l.last.partition));
  });
  c.letters.resize(std::min(c.letters.size(), consumers::due_max));
  return c;
}

auto letter_about(consumer& of, const std::string& fact) {
  return std::find_if(of.letters.begin(), of.letters.end(), [&](const letter& l) { return l.last.fact == fact; });
}

outcome_kind kind_at(const fact_outcome& o, const entry_time& now) {
  return now.level >= delivery_level ? o.kind : outcome_kind::failure;
}

bool has_room_for(consumer& of, const std::vector<fact_outcome>& outcomes, const entry_time& now) {
  bool replaces = now.level >= delivery_level && of.terms.is_webhook();
  auto more = std::count_if(outcomes.begin(), outcomes.end(), [&](const fact_outcome& o) {
    if (o.reason.empty() || kind_at(o, now) == outcome_kind::skipped)
      return false;
    auto known = letter_about(of, o.fact);
    return known == of.letters.end() || (replaces && is_replaceable(*known));
  });
  auto replaceable = replaces ? std::count_if(of.letters.begin(), of.letters.end(), is_replaceable) : 0;
  return std::ssize(of.letters) + more - replaceable <= static_cast<std::ptrdiff_t>(consumers::letters_max);
}

void list_skipped(consumer& of, const fact_outcome& outcome, wall_time now) {
  std::uint32_t attempts = 0;
  auto last = outcome;
  if (auto known = letter_about(of, last.fact); known != of.letters.end()) {
    attempts = known->attempts;
    of.letters.erase(known);
  }
  ++of.skipped;
  of.last_skipped.push_back({std::move(last), attempts, now, {}});
}

/// Moves the oldest replaceable letters to the list of skipped notices, and drops the oldest entries of that list.
void trim_lists(consumer& of, wall_time now) {
  while (of.letters.size() > consumers::letters_max) {
    auto oldest = std::find_if(of.letters.begin(), of.letters.end(), is_replaceable);
    if (oldest == of.letters.end())
      break;
    list_skipped(of, oldest->last, now);
  }
  if (auto excess = std::ssize(of.last_skipped) - static_cast<std::ptrdiff_t>(consumers::skipped_max); excess > 0)
    of.last_skipped.erase(of.last_skipped.begin(), of.last_skipped.begin() + excess);
}

/// Each wait is twice the letter's age and up to a tenth more, so that letters of one moment spread. Zero: its time is over.
wall_time next_try(const letter& l, const consumer_terms& terms, wall_time now) {
  auto last = l.since + std::chrono::seconds{terms.retry_seconds};
  if (now >= last || l.last.is_final)
    return {};
  auto wait = std::clamp<milliseconds>(2 * (now - l.since), first_resend, longest_resend);
  wait += wait * static_cast<std::int64_t>(hash_of(l.last.fact) % 100) / 1'000;
  return std::min<wall_time>(now + std::max(wait, l.last.wait), last);
}

void take_outcome(consumer& of, const fact_outcome& outcome, wall_time now) {
  auto known = letter_about(of, outcome.fact);
  if (outcome.reason.empty()) {
    if (known != of.letters.end())
      of.letters.erase(known);
    return;
  }
  auto& l = known != of.letters.end() ? *known : of.letters.emplace_back(letter{{}, 0, now, {}});
  l.last = outcome;
  ++l.attempts;
  l.retry_at = next_try(l, of.terms, now);
}

void move_on(consumer& of, partition_id partition, const feed_position& to, const entry_time& now) {
  auto from = position_in(of.offset, partition);
  // A restored position with a time in the future can be ahead of the feed in both index and time.
  bool is_stranded = is_far_ahead(from.at, now.wall) && to.at < from.at && !is_far_ahead(to.at, now.wall);
  if (now.level >= wall_correction_level ? may_precede(from, to) || is_stranded : from.is_before(to))
    of.offset[partition] = to;
}

/// Shortens the waits that began while wall time was in the future.
void correct_waits(consumer& of, wall_time now) {
  auto rest_max = consumers::longest_rest;
  for (auto& l : of.letters) {
    rest_max = std::max(rest_max, l.last.wait);
    l.since = std::min(l.since, now);
    if (auto next = next_try(l, of.terms, now); next != wall_time{})
      l.retry_at = std::min(l.retry_at, next);
  }
  of.failing_since = std::min(of.failing_since, now);
  of.rests_until = std::min(of.rests_until, now + rest_max);
}

/// The receiver is back, or an operator says so: letters that wait for their next try get it at once.
void hurry_letters(consumer& of, wall_time now) {
  for (auto& l : of.letters)
    l.retry_at = std::min(l.retry_at, now);
}

void forget_failures(consumer& of) {
  of.failures = 0;
  of.failing_since = of.rests_until = {};
  of.last_failure.clear();
}

void count_failure(consumer& of, const fact_outcome& outcome, wall_time now) {
  if (of.failures++ == 0)
    of.failing_since = now;
  of.last_failure = outcome.reason;
  auto rest = outcome.wait;
  if (of.failures >= consumers::failures_in_a_row)
    rest = std::max(rest,
                    std::clamp<milliseconds>(now - of.failing_since, consumers::first_rest, consumers::longest_rest));
  of.rests_until = rest.count() > 0 ? now + rest : wall_time{};
}

void take_sent(consumer& of, const fact_outcome& outcome, const entry_time& now) {
  auto kind = kind_at(outcome, now);
  auto known = letter_about(of, outcome.fact);
  if (kind == outcome_kind::skipped)
    return list_skipped(of, outcome, now.wall);
  if (kind == outcome_kind::deferred) {
    if (known == of.letters.end())
      of.letters.push_back({outcome, 0, now.wall, now.wall});
    return;
  }
  // A letter that fails again says little about the receiver: it may be that one fact which it cannot take.
  bool is_first = known == of.letters.end() || known->attempts == 0;
  bool is_news = (is_first && kind == outcome_kind::failure) || outcome.wait.count() > 0;
  if (!outcome.reason.empty() && is_news && !outcome.is_final)
    count_failure(of, outcome, now.wall);
  if (known != of.letters.end() && known->attempts == 0)
    known->since = now.wall; // the time for retries begins with the first attempt
  take_outcome(of, outcome, now.wall);
}

} // namespace

std::string_view standing_of(const consumer& webhook, bool has_secret) {
  if (!has_secret)
    return "NEEDS_SECRET";
  if (webhook.state != consumer_state::active)
    return webhook.state == consumer_state::off ? "OFF" : "PAUSED";
  return webhook.failures >= consumers::failures_in_a_row ? "FAILING" : "ACTIVE";
}

void consumers::begin(const moment& at, effects&) {
  for (auto& [name, c] : state_.all)
    if (std::erase_if(c.members, [&](const auto& m) { return m.second.lease_ends <= at.now.log; }) > 0)
      next_generation(c);
}

void consumers::apply(const moment& at, const consumers_message& m, effects& out) {
  auto to_one = [&](const auto& c) {
    auto known = state_.all.find(c.name);
    auto said = known == state_.all.end() ? no_such_consumer() : on(at, known->second, c, out);
    out.push_back(answer{std::move(said)});
  };
  std::visit(overloaded{
                 [&](const pulse&) { // one follows every fall of wall time
                   if (at.now.level >= wall_correction_level)
                     for (auto& [name, c] : state_.all)
                       correct_waits(c, at.now.wall);
                 },
                 [&](const add_consumer& c) {
                   once(state_.requests, c.request_id, out, [&] { out.push_back(answer{add(c)}); });
                 },
                 [&](const control_consumer& c) { once(state_.requests, c.request_id, out, [&] { to_one(c); }); },
                 [&](const redact_letters& c) {
                   for (auto& [name, one] : state_.all) {
                     if (at.now.level >= free_text_level)
                       drop_free_text(one);
                     anonymise(one, c.user);
                   }
                   out.push_back(answer{done{}});
                 },
                 [&](const auto& c) { to_one(c); },
             },
             m);
}

reply consumers::ask(const entry_time& now, const consumers_query& q) const {
  const auto& asked = std::get<ask_consumers>(q);
  consumers_reply found{{}, state_.notified};
  for (const auto& [name, c] : state_.all)
    if (asked.name.empty() || asked.name == name) {
      auto& shown = found.consumers.emplace_back(asked.with_all_letters ? c : with_due_letters(c, now.wall));
      if (!asked.with_skipped)
        shown.last_skipped.clear();
    }
  if (found.consumers.empty() && !asked.name.empty())
    return no_such_consumer();
  return found;
}

std::optional<log_time> consumers::next_deadline(const entry_time&) const {
  std::optional<log_time> next;
  for (const auto& [name, c] : state_.all)
    for (const auto& [id, member] : c.members)
      keep_earliest(next, member.lease_ends);
  return next;
}

reply consumers::add(const add_consumer& c) {
  if (state_.all.contains(c.name))
    return refusal{errc::action_not_allowed,
                   "a consumer or webhook of this name exists; take another name, or delete it first",
                   {}};
  if (state_.all.size() >= consumers_max)
    return refusal{errc::action_not_allowed,
                   "there are " + std::to_string(consumers_max) + " consumers and webhooks; delete one first",
                   {}};
  auto& made = state_.all[c.name];
  made.name = c.name;
  made.terms = c.terms;
  made.offset = c.offset;
  next_generation(made);
  return done{};
}

void consumers::remember_sent(const consumer& deleted) {
  sent_notices sent{deleted.terms.events, deleted.offset};
  if (auto earlier = std::ranges::find(state_.notified, sent.events, &sent_notices::events);
      earlier != state_.notified.end()) {
    advance(sent.offset, earlier->offset);
    state_.notified.erase(earlier);
  }
  if (state_.notified.size() == consumers_max)
    state_.notified.erase(state_.notified.begin());
  state_.notified.push_back(std::move(sent));
}

reply consumers::on(const moment& at, consumer& of, const control_consumer& c, effects&) {
  std::set<std::string> facts{c.facts.begin(), c.facts.end()};
  switch (c.action) {
  case consumer_action::retry:
    for (auto& l : of.letters)
      if (facts.contains(l.last.fact))
        l.retry_at = at.now.wall;
    of.rests_until = {};
    return done{};
  case consumer_action::discard:
    std::erase_if(of.letters, [&](const letter& l) { return facts.contains(l.last.fact); });
    return done{};
  case consumer_action::remove:
    if (at.now.level >= mail_backlog_level && of.terms.takes_notices())
      remember_sent(of);
    state_.all.erase(c.name);
    return done{};
  case consumer_action::pause:
    of.state = consumer_state::paused;
    break;
  case consumer_action::change:
    of.terms = c.terms;
    forget_failures(of);
    hurry_letters(of, at.now.wall);
    break;
  case consumer_action::resume:
    of.state = consumer_state::active;
    forget_failures(of);
    hurry_letters(of, at.now.wall);
    return done{};
  case consumer_action::rewind:
    of.offset = c.offset;
    next_generation(of);
    break;
  }
  return done{};
}

reply consumers::on(const moment& at, consumer& of, const change_member& c, effects&) {
  if (of.terms.is_webhook())
    return refusal{errc::action_not_allowed, "this is a webhook, which has no members", {}};
  if (c.leaves) {
    if (of.members.erase(c.member) > 0)
      next_generation(of);
    return done{};
  }
  if (!of.members.contains(c.member)) {
    if (of.members.size() >= members_max)
      return refusal{errc::action_not_allowed,
                     "the consumer has " + std::to_string(members_max) + " members; let one leave first",
                     {}};
    next_generation(of);
  }
  of.members[c.member].lease_ends = at.now.log + std::chrono::seconds{of.terms.lease_seconds};
  return consumers_reply{{with_due_letters(of, at.now.wall, c.member)}};
}

reply consumers::on(const moment& at, consumer& of, const commit_offset& c, effects&) {
  auto known = of.members.find(c.member);
  if (known == of.members.end() || c.generation != of.generation)
    return generation_is_over();
  auto& member = known->second;
  if (c.request_id.empty() || c.request_id != member.last_commit) {
    if (at.now.log < member.next_commit)
      return refusal{errc::too_many_requests, "a member commits at most once a second: read on, and commit later", {}};
    if (!has_room_for(of, c.outcomes, at.now))
      return refusal{
          errc::action_not_allowed,
          "the consumer has too many dead letters, and nothing was committed: retry or discard some (sluicectl deadletter)",
          {}};
    member = {at.now.log + std::chrono::seconds{of.terms.lease_seconds}, at.now.log + commit_every, c.request_id};
    for (const auto& [partition, position] : c.offset)
      if (of.gives(c.member, partition))
        move_on(of, partition, position, at.now);
    for (const auto& outcome : c.outcomes)
      take_outcome(of, outcome, at.now.wall);
  }
  return consumers_reply{{with_due_letters(of, at.now.wall, c.member)}};
}

reply consumers::on(const moment& at, consumer& of, const report_sent& c, effects& out) {
  if (c.generation != of.generation)
    return generation_is_over();
  if (!c.request_id.empty() && std::exchange(of.last_report, c.request_id) == c.request_id)
    return done{};
  if (!has_room_for(of, c.outcomes, at.now)) {
    stop(of, consumer_state::paused, "it has " + std::to_string(letters_max) + " dead letters: retry or discard some",
         out);
    return done{};
  }
  auto now = at.now.wall;
  for (const auto& [partition, position] : c.offset)
    move_on(of, partition, position, at.now);
  if (c.delivered > 0) {
    of.delivered += c.delivered;
    if (of.failures >= failures_in_a_row)
      hurry_letters(of, now);
    forget_failures(of);
  }
  for (const auto& outcome : c.outcomes)
    take_sent(of, outcome, at.now);
  trim_lists(of, now);
  if (c.is_gone)
    stop(of, consumer_state::off, "the receiver answered 410 Gone", out);
  else if (!c.outcomes.empty() && of.failures >= failures_in_a_row &&
           now - of.failing_since >= std::chrono::seconds{of.terms.retry_seconds})
    stop(of, consumer_state::paused, of.last_failure, out);
  return done{};
}

void consumers::stop(consumer& of, consumer_state state, std::string why, effects& out) {
  of.last_failure = why;
  if (std::exchange(of.state, state) != state)
    out.push_back(
        fact{cluster_changed{state == consumer_state::off ? "webhook switched off" : std::string{webhook_paused_text},
                             of.name,
                             std::move(why),
                             {}}});
}

} // namespace sluice::domain
