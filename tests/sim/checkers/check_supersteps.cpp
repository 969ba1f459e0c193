#include "sim/checkers/check_supersteps.hpp"

#include "cluster/partition/superstep.hpp"
#include "domain/model/messages.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

namespace {

constexpr std::uint32_t released_steps_max = 15; // version 0.3 stops at more
constexpr std::uint32_t expected_steps_max = 30;
static_assert(expected_steps_max < partition::superstep::steps_max);

enum class role : std::uint8_t {
  other,
  waits,   // a removal or an erasure that counts down
  decides, // one that has waited
  erases,  // moves the sessions of an erasure
};

role role_of(const domain::event_message& told) {
  if (const auto* removal = std::get_if<domain::put_off_removal>(&told))
    return removal->steps > 0 ? role::waits : role::decides;
  if (const auto* erasure = std::get_if<domain::deferred_erasure>(&told))
    return erasure->steps > 0 ? role::waits : role::decides;
  return std::holds_alternative<domain::session_released>(told) ? role::erases : role::other;
}

role role_of(const domain::session_message& told) {
  bool erases = std::holds_alternative<domain::release_session>(told) ||
                std::holds_alternative<domain::adopt_session>(told) ||
                std::holds_alternative<domain::rename_partners>(told);
  return erases ? role::erases : role::other;
}

role role_of(entity_kind to, const partition::inbound& m) {
  const void* told = m.tell.body.get();
  if (told != nullptr && to == entity_kind::event)
    return role_of(*static_cast<const domain::event_message*>(told));
  if (told != nullptr && to == entity_kind::session)
    return role_of(*static_cast<const domain::session_message*>(told));
  return role::other;
}

} // namespace

void superstep_checker::check(scene& run, const partition::delivery& d) {
  if (std::exchange(index_, d.index) != d.index)
    events_.clear();
  auto& event = events_[d.to.event];
  for (const auto& m : d.messages)
    if (auto plays = role_of(d.to.kind, m); plays == role::other)
      event.other = d.step;
    else if (plays == role::decides && event.decided == 0)
      event.decided = d.step;
  run.counts.longest_chain = std::max(run.counts.longest_chain, event.other);
  auto fail = [&](const std::string& why) {
    run.fail("supersteps", to_string(d.to) + " gets a message in superstep " + std::to_string(d.step) + " of index " +
                               std::to_string(d.index) + ", " + why);
  };
  bool defers = d.now.level >= domain::deferral_level;
  if (auto limit = defers ? expected_steps_max : released_steps_max; d.step > limit)
    return fail("beyond the limit of " + std::to_string(limit));
  // An erasure that counts down asks the sessions in its last superstep, and they hear of that in the next.
  if (event.decided != 0 && event.other > event.decided - (defers ? 1 : 0))
    fail("although a removal or an erasure was decided in superstep " + std::to_string(event.decided));
}

} // namespace sluice::simulation
