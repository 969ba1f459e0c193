#include "services/privacy/erasure_driver.hpp"

#include "domain/model/privacy/free_text.hpp"
#include "formats/codec/fact.hpp"
#include "services/privacy/purge_timing.hpp"

#include <algorithm>

namespace sluice::privacy {

namespace {

std::optional<error> error_in(const domain::reply& reply) {
  const auto* why = std::get_if<domain::refusal>(&reply);
  if (why == nullptr)
    return std::nullopt;
  return error{why->why, why->detail.empty() ? std::string{code_of(why->why)} : why->detail};
}

error no_answer_from(partition_id partition) {
  return {errc::node_not_ready, "the leader of partition " + std::to_string(partition.value) + " does not answer"};
}

/// Whether both may erase the same person in the same event.
bool may_overlap(const domain::request_erasure& a, const domain::request_erasure& b) {
  if (a.user.empty() != b.user.empty())
    return true;
  return a.user.empty() ? std::ranges::find_first_of(a.events, b.events) != a.events.end() : a.user == b.user;
}

} // namespace

std::string erasure_driver::step(time_point now) {
  constexpr std::chrono::seconds first_wait{2};
  constexpr std::chrono::seconds failed_wait_max{60};
  constexpr std::chrono::seconds blocked_wait_max{3'600}; // each attempt reads all feeds
  if (!pass_)
    begin_pass(now);
  auto& p = *pass_;
  for (const auto& ledger = p.catalogue->erasures; p.next < ledger.all.size(); ++p.next) {
    const auto& e = ledger.all[p.next];
    const auto& id = e.request.id;
    if (e.is_applied) {
      if (e.round == 0)
        p.applied.push_back(id);
      continue;
    }
    auto& next = retries_[id];
    if (!attempt_ && ((next.wait.count() > 0 && p.began < next.at) || (!next.has_failed && overlaps_failed(e, ledger))))
      continue;
    auto outcome = apply(e, ledger.round + 1, next);
    if (outcome && *outcome == progress::paused)
      return {};
    attempt_.reset();
    next.has_failed = !outcome;
    next.wait = std::clamp(2 * next.wait, first_wait, outcome ? blocked_wait_max : failed_wait_max);
    next.at = p.began + next.wait;
    if (!outcome)
      p.failure = "erasure=" + id + " why=" + outcome.why().detail;
    else if (*outcome == progress::complete)
      p.applied.push_back(id);
  }
  return end_pass();
}

void erasure_driver::begin_pass(time_point now) {
  pass_.emplace(pass{cluster_.catalogue(), now});
  std::erase_if(retries_, [this](const auto& known) {
    const auto* e = pass_->catalogue->erasures.find(known.first);
    return e == nullptr || e->is_applied;
  });
}

std::string erasure_driver::end_pass() {
  auto p = *std::exchange(pass_, std::nullopt);
  if (p.applied.empty() && !owes_purge_) {
    purge_due_.reset();
  } else if (!waits_for_rush(p.began)) {
    if (auto why = begin_purge(std::move(p.applied)))
      return "why=" + why->detail;
    purge_due_.reset();
  }
  return p.failure;
}

/// A failed erasure may have renamed somebody in an event but not in its former partition. Another would use another alias there.
bool erasure_driver::overlaps_failed(const domain::erasure& e, const domain::erasure_ledger& ledger) const {
  return std::ranges::any_of(retries_, [&](const auto& other) {
    return other.second.has_failed && may_overlap(e.request, ledger.find(other.first)->request);
  });
}

/// After a trim, every follower that lags needs a whole snapshot.
bool erasure_driver::waits_for_rush(time_point now) {
  purge_due_ = purge_due_.value_or(now);
  return cluster_.is_in_rush() && now < *purge_due_ + rush_wait_max;
}

result<erasure_driver::progress> erasure_driver::apply(const domain::erasure& e, std::uint32_t round, retry& earlier) {
  const auto& request = e.request;
  if (!attempt_) {
    attempt_.emplace(attempt{request, earlier, round});
    // A later attempt skips somebody who was erased and has come back. It leaves the period due, so that a new erasure follows.
    bool is_first = e.blocked == 0 && earlier.wait.count() == 0;
    if (is_first && request.kind == domain::erasure_kind::retention && cluster_.exists(request.events.front())) {
      auto reply = cluster_.ask_retention(request.events.front()); // first: who joins during the erasure may be missed
      if (auto why = error_in(reply))
        return *why;
      attempt_->last_entry = std::get<domain::retention_reply>(reply).last_entry;
    }
  }
  auto& a = *attempt_;
  while (!a.is_called_off && (!a.batches.empty() || a.partition.value < cluster_.partitions())) {
    if (a.batches.empty()) {
      if (auto why = find_batches(a))
        return *why;
      continue;
    }
    if (auto why = erase_batch(a.batches.front(), a))
      return *why;
    a.batches.pop_front();
    if (cluster_.needs_pause())
      return progress::paused;
  }
  std::ranges::sort(a.erased);
  earlier.erased = std::move(a.erased);
  auto blocked = a.is_called_off ? 0 : static_cast<std::uint32_t>(a.blocked.size());
  if (blocked == 0 && a.last_entry && !a.is_called_off)
    if (auto why = error_in(cluster_.note_retention(request.events.front(), *a.last_entry)))
      return *why;
  if (blocked == 0 || blocked != e.blocked)
    if (auto why = error_in(cluster_.tell_catalogue(domain::settle_erasure{request.id, blocked})))
      return *why;
  return blocked == 0 ? progress::complete : progress::blocked;
}

/// Reads the next page of the search.
std::optional<error> erasure_driver::find_batches(attempt& a) {
  auto page = cluster_.find({a.partition, a.after, a.request.user, a.request.events});
  if (!page)
    return no_answer_from(a.partition);
  if (!a.request.issuer.empty())
    std::erase_if(page->found,
                  [&](const auto& found) { return std::ranges::count(a.request.events, found.event) == 0; });
  for (auto& [event, users] : page->found)
    for (std::size_t i = 0; i < users.size(); ++i) {
      if (i % domain::erase_users::users_max == 0)
        a.batches.push_back({a.partition, event});
      a.batches.back().users.push_back(std::move(users[i]));
    }
  a.after = page->next;
  if (a.after == 0)
    ++a.partition.value;
  return std::nullopt;
}

/// The event goes first, since it may refuse. The partition then gets the record too, in case the event has left it.
std::optional<error> erasure_driver::erase_batch(const batch& b, attempt& a) {
  auto event = b.event;
  std::vector<domain::renaming> users;
  users.reserve(b.users.size());
  for (const auto& user : b.users)
    users.push_back({user, domain::alias_for(a.request.salt, event, user)});
  domain::users_erased record{.event = event, .round = a.round};
  if (cluster_.exists(event)) {
    bool is_retention = a.request.kind == domain::erasure_kind::retention;
    auto reply = cluster_.erase(event, {users, a.round, a.request.by, is_retention});
    if (auto why = error_in(reply)) {
      a.is_called_off = is_retention && why->code == errc::action_not_allowed;
      return a.is_called_off ? std::nullopt : why;
    }
    const auto& outcome = std::get<domain::erasure_reply>(reply);
    std::erase_if(users, [&](const auto& r) { return std::ranges::count(outcome.blocked, r.alias) > 0; });
    a.blocked.insert(outcome.blocked.begin(), outcome.blocked.end());
    record.keeps_marks = outcome.keeps_marks;
  }
  if (users.empty())
    return std::nullopt;
  for (const auto& user : users) { // every attempt finds somebody again who has come back, but erases nothing
    a.erased.push_back(std::hash<std::string>{}(user.alias));
    owes_purge_ = owes_purge_ || !std::ranges::binary_search(a.earlier.erased, a.erased.back());
  }
  record.count = static_cast<std::uint32_t>(users.size());
  record.users = std::move(users);
  if (!cluster_.log_step({b.partition, event, codec::encode(domain::fact{std::move(record)})}))
    return no_answer_from(b.partition);
  return std::nullopt;
}

/// Every log is trimmed, since a refused command leaves a name in a log and in no feed. Letters are cleaned just before, and
/// get no new free text until the erasure has finished: see `is_erasing`.
std::optional<error> erasure_driver::begin_purge(std::vector<std::string> applied) {
  if (auto why = error_in(cluster_.redact_letters()))
    return why;
  for (partition_id p{0}; p.value < cluster_.partitions(); ++p.value)
    if (!cluster_.log_step({p, {}, {}}))
      return no_answer_from(p);
  auto why = error_in(cluster_.tell_catalogue(domain::begin_purge{std::move(applied), random_()}));
  owes_purge_ = owes_purge_ && why.has_value();
  return why;
}

// ---- retention ------------------------------------------------------------------------------------------------------

void erasure_driver::apply_retention(event_number event, const std::string& id, wall_time now) {
  auto reply = cluster_.ask_retention(event);
  if (const auto* known = std::get_if<domain::retention_reply>(&reply);
      known != nullptr && known->due && *known->due <= now)
    request_retention(event, id, domain::erasure_kind::retention);
}

void erasure_driver::apply_retention_of_deleted(wall_time now) {
  auto catalogue = cluster_.catalogue();
  for (const auto& event : catalogue->erasures.deleted)
    if (event.due <= now)
      request_retention(event.number, event.id,
                        event.due == wall_time{} ? domain::erasure_kind::event : domain::erasure_kind::retention);
}

/// It leaves room in the list for operators' requests. What is left out, or fails, is still due at the next look.
void erasure_driver::request_retention(event_number event, const std::string& id, domain::erasure_kind kind) {
  auto catalogue = cluster_.catalogue();
  const auto& all = catalogue->erasures.all;
  auto unfinished = std::ranges::count_if(all, [](const auto& e) { return !e.is_finished(); });
  bool is_requested = std::ranges::any_of(all, [&](const auto& e) {
    return !e.is_applied && e.request.user.empty() && std::ranges::count(e.request.events, event) > 0;
  });
  if (!is_requested && static_cast<std::size_t>(unfinished) < domain::erasure_ledger::unfinished_max / 2)
    cluster_.tell_catalogue(domain::request_erasure{random_(), kind, {}, id, {event}, random_(), {}});
}

} // namespace sluice::privacy
