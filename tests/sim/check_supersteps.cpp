#include "check_supersteps.hpp"

#include "cluster/partition/superstep.hpp"
#include "domain/messages.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

static_assert(domain::removal_steps + 3 < partition::superstep::steps_max);

template <class Tell>
std::size_t count_tells(const partition::delivery& d) {
  if (d.to.kind != entity_kind::event)
    return 0;
  return static_cast<std::size_t>(std::ranges::count_if(d.messages, [](const partition::inbound& m) {
    const auto* told = static_cast<const domain::event_message*>(m.tell.body.get());
    return told != nullptr && std::holds_alternative<Tell>(*told);
  }));
}

/// The messages with which an erasure ends its entry.
bool is_of_erasure(entity_kind to, const partition::inbound& m) {
  if (m.tell.body == nullptr)
    return false;
  if (to == entity_kind::event) {
    const auto& told = *static_cast<const domain::event_message*>(m.tell.body.get());
    return std::holds_alternative<domain::put_off_erasure>(told) ||
           std::holds_alternative<domain::session_released>(told);
  }
  if (to != entity_kind::session)
    return false;
  const auto& told = *static_cast<const domain::session_message*>(m.tell.body.get());
  return std::holds_alternative<domain::release_session>(told) || std::holds_alternative<domain::adopt_session>(told) ||
         std::holds_alternative<domain::rename_partners>(told);
}

} // namespace

void superstep_checker::check(scene& run, const partition::delivery& d) {
  if (count_tells<domain::put_off_definition>(d) > 0)
    several_definitions_at_ = d.index;
  auto of_erasure = std::ranges::count_if(d.messages, [&d](const auto& m) { return is_of_erasure(d.to.kind, m); });
  if (count_tells<domain::put_off_removal>(d) + static_cast<std::size_t>(of_erasure) == d.messages.size())
    return;
  run.counts.longest_chain = std::max(run.counts.longest_chain, d.step);
  auto limit = several_definitions_at_ == d.index ? partition::superstep::steps_max - 1 : domain::removal_steps;
  if (d.step > limit)
    run.fail("supersteps", to_string(d.to) + " gets a message in superstep " + std::to_string(d.step) + " of index " +
                               std::to_string(d.index) + ", beyond the limit of " + std::to_string(limit));
}

} // namespace sluice::simulation
