#include "services/control/policy/clock_agreement.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace sluice::control {

namespace {

/// The two clocks are not read at exactly the same instant.
constexpr clock_offset clock_reading_noise{500};
/// Clocks that are set together do not jump at the same instant. Samples from this period accuse none of them.
constexpr milliseconds clock_jump_grace{1'000};
/// An error outlasts the last sample that showed it, so that readiness does not flap when answers are late.
constexpr milliseconds clock_error_lifetime{10'000};

clock_offset offset_between(precise_wall_time wall, host_time steady) {
  return wall.time_since_epoch() - steady.time_since_epoch();
}

bool is_plausible(const clock_report& r) {
  return is_date(std::chrono::floor<milliseconds>(r.machine)) && is_date(std::chrono::floor<milliseconds>(r.used));
}

} // namespace

clock_offset clock_agreement::range::excess(clock_offset x) const {
  return x - std::clamp(x, low, high);
}

clock_agreement::clock_agreement(const clock_reading& now, bool is_member, const std::vector<node_id>& members)
    : is_member_{is_member}, started_{now.steady}, machine_{offset_between(now.wall, now.steady)}, used_{machine_} {
  set_members(members);
  step(now);
}

// ---- inputs ----------------------------------------------------------------------------------------------------------

void clock_agreement::set_members(const std::vector<node_id>& members) {
  std::erase_if(peers_, [&](const auto& p) { return std::count(members.begin(), members.end(), p.first) == 0; });
  for (auto member : members)
    peers_.try_emplace(member);
}

void clock_agreement::step(const clock_reading& now) {
  decide(now, false);
}

void clock_agreement::on_answer(const clock_reading& now, node_id from, host_time asked, const clock_report& report) {
  auto known = peers_.find(from);
  if (known == peers_.end() || asked > now.steady || now.steady - asked > sample_lifetime)
    return;
  auto& peer = known->second;
  if (peer.latest && peer.latest->asked > asked)
    return;
  peer.latest.reset();
  peer.is_member = report.is_member;
  if (report.is_member && is_plausible(report)) {
    auto bounds = [&](precise_wall_time t) { return range{offset_between(t, now.steady), offset_between(t, asked)}; };
    peer.latest = sample{asked, bounds(report.machine), bounds(report.used), report.is_confirmed};
  }
  bool is_first = !std::exchange(peer.has_answered, true);
  decide(now, is_first && peer.latest);
}

clock_report clock_agreement::report(const clock_reading& now) const {
  return {now.wall, precise_wall_time{now.steady.time_since_epoch() + used_}, status_.is_confirmed, is_member_};
}

bool clock_agreement::has_compared_with(node_id peer) const {
  auto known = peers_.find(peer);
  return status_.is_confirmed || known == peers_.end() || known->second.has_answered;
}

// ---- choosing the time -----------------------------------------------------------------------------------------------

void clock_agreement::decide(const clock_reading& now, bool is_first_answer) {
  observe(now);
  auto p = propose();
  bool is_small = std::chrono::abs(p.offset - used_) <= precision;
  // A time that nobody has confirmed is only a guess, and gives way to new information at once.
  bool replaces_guess = !status_.is_confirmed && (p.is_confirmed || is_first_answer);
  if (is_small || replaces_guess || is_used_by_a_peer(p.offset) || has_lasted(now.steady, p)) {
    if (!is_small)
      previous_ = used_;
    used_ = p.offset;
    pending_.reset();
    status_.is_confirmed = status_.is_confirmed || p.is_confirmed;
  }
  update_status(now.steady);
}

void clock_agreement::observe(const clock_reading& now) {
  auto seen = offset_between(now.wall, now.steady);
  auto change = std::chrono::abs(seen - machine_);
  if (change > clock_reading_noise)
    machine_ = seen;
  if (change > precision)
    jumped_at_ = now.steady;
  for (auto& [id, peer] : peers_)
    if (peer.latest && now.steady - peer.latest->asked > sample_lifetime)
      peer.latest.reset();
}

/// The clocks of a majority are certainly not below this range, and those of a majority not above it. With a sample of
/// every member it is the median; missing samples widen it. Nothing: it is too wide, or too few are known.
std::optional<clock_agreement::range> clock_agreement::majority_range() const {
  std::vector<clock_offset> lows;
  std::vector<clock_offset> highs;
  std::size_t members = 0;
  if (is_member_) {
    ++members;
    lows.push_back(machine_);
    highs.push_back(machine_);
  }
  for (const auto& [id, peer] : peers_) {
    members += peer.is_member ? 1 : 0;
    if (peer.latest) {
      lows.push_back(peer.latest->machine.low);
      highs.push_back(peer.latest->machine.high);
    }
  }
  if (lows.size() <= members / 2)
    return std::nullopt;
  std::sort(lows.begin(), lows.end(), std::greater<>{});
  std::sort(highs.begin(), highs.end());
  range median{lows[members / 2], highs[members / 2]};
  return median.high - median.low <= tolerance ? std::optional{median} : std::nullopt;
}

clock_agreement::proposal clock_agreement::propose() const {
  // A bridge follows the time that a single member uses, not its clock: that member may be waiting out a jump.
  if (auto majority = majority_range(); majority && (is_member_ || peers_.size() > 1))
    return {nearest_in(*majority), true};
  // No majority agrees just now. A member keeps its confirmed time; other nodes take the confirmed time of a member.
  if (!status_.is_confirmed || !is_member_)
    for (const auto& [id, peer] : peers_)
      if (peer.latest && peer.latest->is_confirmed)
        return {nearest_in(peer.latest->used), true};
  if (status_.is_confirmed)
    return {used_, false};
  // Nothing shows who is right. All take the earliest clock: a sale that opens late can be put right, unlike one that
  // has opened or closed early.
  std::optional<range> earliest;
  if (is_member_)
    earliest = range{machine_, machine_};
  for (const auto& [id, peer] : peers_)
    if (peer.latest && (!earliest || peer.latest->machine.high < earliest->high))
      earliest = peer.latest->machine;
  return {earliest ? nearest_in(*earliest) : machine_, false};
}

/// The machine's clock if it is close enough, otherwise the smallest change. The limit for leaving the machine's clock is
/// wider than that for returning to it, so that the time does not alternate between the two.
clock_offset clock_agreement::nearest_in(const range& r) const {
  if (r.is_within(machine_, precision) || (used_ == machine_ && std::chrono::abs(r.excess(machine_)) <= 2 * precision))
    return machine_;
  return std::clamp(used_, r.low, r.high);
}

/// That peer has already waited for the step, or never needed it because this node's steady clock was paused.
bool clock_agreement::is_used_by_a_peer(clock_offset offset) const {
  return std::any_of(peers_.begin(), peers_.end(), [&](const auto& p) {
    const auto& s = p.second.latest;
    return s && s->is_confirmed && std::chrono::abs(s->used.excess(offset)) <= precision;
  });
}

bool clock_agreement::has_lasted(host_time now, const proposal& p) {
  if (!pending_ || std::chrono::abs(pending_->offset - p.offset) > tolerance)
    pending_ = pending_step{p.offset, now};
  bool has_samples =
      std::any_of(peers_.begin(), peers_.end(), [](const auto& e) { return e.second.latest.has_value(); });
  bool is_return = previous_ && std::chrono::abs(p.offset - *previous_) <= tolerance;
  return now - pending_->since >= ((p.is_confirmed && has_samples) || is_return ? short_hold : long_hold);
}

// ---- judging the machine's clock -------------------------------------------------------------------------------------

/// The machine's clock is wrong if it is far from a confirmed time that another member's clock still shows. That member
/// has no error, so the members never all have one for long.
void clock_agreement::update_status(host_time now) {
  auto difference = machine_ - used_;
  bool is_far = std::chrono::abs(difference) > (refuted_at_ ? error_ends : tolerance);
  bool has_majority = majority_range().has_value();
  bool has_members = false;
  bool has_answers = false;
  clock_status next;
  next.is_confirmed = status_.is_confirmed;
  for (const auto& [id, peer] : peers_) {
    has_members = has_members || peer.is_member;
    has_answers = has_answers || (peer.is_member && peer.has_answered);
    if (!peer.latest)
      continue;
    const auto& s = *peer.latest;
    if (is_far && next.is_confirmed && !pending_ && s.machine.is_within(used_, error_ends) &&
        (!jumped_at_ || s.asked >= *jumped_at_ + clock_jump_grace))
      refuted_at_ = now;
    if (auto by = s.machine.excess(machine_); !has_majority && !is_far && std::chrono::abs(by) > tolerance) {
      next.disputed_with = id;
      next.dispute = std::chrono::round<milliseconds>(by);
    }
  }
  if (!is_far || (refuted_at_ && now - *refuted_at_ > clock_error_lifetime))
    refuted_at_.reset();
  if (is_far)
    (refuted_at_ ? next.error : next.held_jump) = std::chrono::round<milliseconds>(difference);
  next.is_comparing = !next.is_confirmed && has_members && !has_answers && now - started_ < first_answer_wait;
  status_ = next;
}

} // namespace sluice::control
