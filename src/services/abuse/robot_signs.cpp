#include "services/abuse/robot_signs.hpp"

#include <algorithm>

namespace sluice::abuse {

namespace {

using namespace std::chrono_literals;
using domain::limit_method;
using domain::limit_scope;
using domain::limited_call;

struct sign {
  domain::call_limit beyond;
  unsigned points;
  std::string_view reason;
};

/// A family shares a device, an office or a mobile network an address.
constexpr sign signs[] = {
    {{limited_call::join, limit_scope::device, 5, 3'600, limit_method::window, true}, 2, "many places from one device"},
    {{limited_call::join, limit_scope::address, 60, 600, limit_method::bucket, true},
     1,
     "many places from one address"},
    {{limited_call::hold, limit_scope::identity, 10, 10, limit_method::bucket, true}, 2, "holds without a pause"},
};

/// Robots with many addresses show only in the sum. It is a rush while more than half of this is spent.
constexpr domain::call_limit all_joins{limited_call::join, limit_scope::node, 1'200, 60, limit_method::bucket, true};

} // namespace

void machine_beat::hear(std::uint64_t device, clock::time_point now) {
  constexpr auto longest = 30s;
  constexpr auto shortest = 20ms; // one click can send two requests
  std::lock_guard lock{lock_};
  auto& r = all_[device % all_.size()];
  if (r.device != device)
    r = {device, {}, {}, 0};
  auto gap = now - r.last;
  if (gap < shortest)
    return;
  auto difference = gap > r.gap ? gap - r.gap : r.gap - gap;
  bool is_same = gap < longest && difference <= std::max<clock::duration>(r.gap / 50, 4ms);
  r.repeats = is_same ? r.repeats + 1 : 0;
  r.gap = gap;
  r.last = now;
}

bool machine_beat::is_steady(std::uint64_t device) const {
  constexpr unsigned enough = 4;
  std::lock_guard lock{lock_};
  const auto& r = all_[device % all_.size()];
  return r.device == device && r.repeats >= enough;
}

void note_deed(call_limits& counts, machine_beat& beat, const caller& who, limited_call what) {
  for (const auto& s : signs)
    if (s.beyond.call == what)
      counts.sense(s.beyond, who, true);
  if (what == limited_call::join)
    counts.sense(all_joins, who, true);
  if (!who.device.empty())
    beat.hear(counts.id_of(who.device), machine_beat::clock::now());
}

suspicion suspicion_of(call_limits& counts, const machine_beat& beat, const caller& who, const net::request& r) {
  suspicion found;
  auto add = [&](unsigned points, std::string_view reason) {
    found.points += points;
    (found.reasons += found.reasons.empty() ? "" : ", ") += reason;
  };
  for (const auto& s : signs)
    if (!counts.sense(s.beyond, who, false))
      add(s.points, s.reason);
  if (!who.device.empty() && beat.is_steady(counts.id_of(who.device)))
    add(2, "acts at a steady beat");
  if (r.user_agent.empty() || r.accept_language.empty())
    add(1, "no browser's header fields");
  found.is_rush = counts.left_of(all_joins, who) < all_joins.most / 2;
  return found;
}

} // namespace sluice::abuse
