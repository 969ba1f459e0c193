#include "services/alerts/visibility.hpp"

#include <algorithm>

namespace sluice::alerts {

namespace {

using diagnosis::code;

bool hides(const diagnosis::finding& cause, const diagnosis::finding& f, const std::string& observer) {
  using diagnosis::is;
  if (is(cause, code::node_unreachable))
    return f.node == cause.node && !is(f, code::node_unreachable);
  if (is(cause, code::partition_leaderless))
    return f.scope == diagnosis::scope::sale;
  if (cause.node != observer)
    return false;
  // The observer knows nothing yet, or nothing current.
  if (is(cause, code::waiting_for_keys) || is(cause, code::replicas_starting) || is(cause, code::node_removed))
    return true;
  return f.scope == diagnosis::scope::sale &&
         (is(cause, code::waiting_for_leader) || is(cause, code::events_loading) || is(cause, code::node_cut_off));
}

} // namespace

bool is_visible(const diagnosis::finding& f, const diagnosis::findings& present, const std::string& observer) {
  return std::none_of(present.begin(), present.end(), [&](const auto& cause) { return hides(cause, f, observer); });
}

} // namespace sluice::alerts
