#include "domain/session/active_visit.hpp"

#include "domain/session/session_context.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// A member's seats until their session reports them, later in the entry of the claim: more than any limit.
constexpr std::uint64_t not_counted = std::uint64_t{1} << 40;

} // namespace

void active_visit::open(const open_visit& t, std::uint32_t level) {
  if (admission_ && admission_->id == t.id) {
    if (t.expires >= admission_->expires) // otherwise the site has ended the visit
      admission_->set_aside_until = std::max(admission_->set_aside_until, t.set_aside_until);
    admission_->expires = t.expires;
    if (level >= queue_rules_level && t.terms.tells_holds)
      admission_->terms.tells_holds = true;
    return;
  }
  admission_ = open_admission{t.ticket, t.id, t.expires, t.terms, false, false};
  admission_->set_aside_until = t.set_aside_until;
  for (const auto& member : t.members)
    admission_->members.push_back({member, not_counted});
}

bool active_visit::close(ticket_number entry) {
  if (!admission_ || admission_->ticket != entry)
    return false;
  admission_.reset();
  return true;
}

void active_visit::on(const member_counted& t) {
  if (!admission_ || admission_->ticket != t.ticket)
    return;
  for (auto& member : admission_->members)
    if (member.user == t.user)
      member.seats = t.seats;
}

void active_visit::note_sold_out(log_time now) {
  constexpr std::chrono::seconds time_to_choose{30};
  if (admission_ && admission_->set_aside_until)
    admission_->set_aside_until = std::min(*admission_->set_aside_until, now + time_to_choose);
}

std::optional<log_time> active_visit::next_deadline() const {
  bool seeks = admission_ && admission_->terms.tells_holds && admission_->told_served <= admission_->terms.others;
  return seeks ? admission_->set_aside_until : std::nullopt;
}

void active_visit::report_holding(const session_context& ctx, bool is_holding) {
  if (std::exchange(admission_->told_holding, is_holding) != is_holding)
    ctx.tell_event(holding_changed{admission_->ticket, is_holding});
}

void active_visit::report_served(const session_context& ctx, std::uint32_t people) {
  if (std::exchange(admission_->told_served, people) != people)
    ctx.tell_event(served_changed{admission_->ticket, people});
}

void active_visit::rename_members(const alias_table& aliases) {
  if (admission_)
    for (auto& member : admission_->members)
      replace_by_alias(member.user, aliases);
}

} // namespace sluice::domain
