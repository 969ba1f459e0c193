#include "privacy/session_mentions.hpp"

#include "cluster/partition/entry.hpp"
#include "cluster/raft/types.hpp"

#include <limits>

namespace sluice::privacy {

std::set<event_number> find_sessions(storage::log_store& store, partition_id partition, log_index checkpoint,
                                     log_index applied, const std::set<event_number>& events, const std::string& user) {
  constexpr std::size_t batch_bytes = std::size_t{4} << 20;
  std::set<event_number> found;
  // The log goes first: an entry that is dropped meanwhile is covered by a newer checkpoint.
  for (auto next = checkpoint + 1;;) {
    auto entries = store.read_log(partition, next, std::numeric_limits<log_index>::max(), batch_bytes);
    if (entries.empty() && next > applied)
      break;
    next = (entries.empty() ? next : entries.back().index) + 1;
    for (const auto& stored : entries) {
      if (stored.kind != static_cast<std::uint8_t>(raft::entry_kind::commands) || !stored.payload ||
          stored.payload->find(user) == std::string::npos)
        continue;
      auto entry = partition::decode_entry(*stored.payload).value_or(partition::log_entry{});
      for (const auto& command : entry.commands)
        if (command.to.user == user && events.contains(command.to.event))
          found.insert(command.to.event);
    }
  }
  for (auto event : events)
    if (!store.load(partition, entity_ref::of_session(event, user)).empty())
      found.insert(event);
  return found;
}

} // namespace sluice::privacy
