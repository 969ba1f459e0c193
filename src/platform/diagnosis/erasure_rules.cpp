// The rule for erasures that have missed their deadline.
#include "base/json/times.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "platform/diagnosis/wording.hpp"

namespace sluice::diagnosis {

findings diagnose_erasures(const std::vector<overdue_erasure>& overdue) {
  findings out;
  if (overdue.empty())
    return out;
  const auto& oldest = overdue.front();
  std::string cause = "has not replaced all names";
  std::string fix = "look for erasure.delayed in the nodes' logs";
  if (oldest.is_blocked) {
    cause = "waits for an open hold, payment, refund, dispute or visit";
    fix = "settle what is open";
  } else if (!oldest.awaited_nodes.empty()) {
    cause = "waits for the purge of " + named("node", oldest.awaited_nodes);
    fix = "start or remove a node that is down, or look for erasure.purge-waits in its log";
  }
  add(out, code::erasure_overdue,
      "personal data is still stored after the deadline of " + counted(overdue.size(), "erasure") +
          "; the oldest, of " + json::to_text(oldest.requested) + ", " + cause,
      fix + "; see: sluicectl customer erasures");
  return out;
}

} // namespace sluice::diagnosis
