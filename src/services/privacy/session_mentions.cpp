#include "services/privacy/session_mentions.hpp"

#include "cluster/partition/entry.hpp"
#include "cluster/raft/types.hpp"
#include "formats/codec/message.hpp"
#include "platform/history/stretch.hpp"

#include <algorithm>
#include <limits>

namespace sluice::privacy {

namespace {

template <class Message>
bool message_names(std::string_view bytes, const std::string& user) {
  auto names = [&](const auto& body) {
    bool is_named = false;
    if constexpr (requires { body.user; })
      is_named = body.user == user;
    if constexpr (requires { body.party.begin(); })
      is_named = is_named || std::ranges::count(body.party, user) > 0;
    return is_named;
  };
  auto message = codec::decode<Message>(bytes);
  return message && std::visit(names, *message);
}

bool entry_names(std::string_view bytes, const std::string& user) {
  if (bytes.find(user) == std::string_view::npos)
    return false;
  auto entry = partition::decode_entry(std::string{bytes}).value_or(partition::log_entry{});
  return std::ranges::any_of(entry.commands, [&](const partition::logged_command& command) {
    if (command.to.kind == entity_kind::session)
      return command.to.user == user || message_names<domain::session_message>(command.body, user);
    return message_names<domain::event_message>(command.body, user);
  });
}

} // namespace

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
      auto entry = partition::decode_entry(stored.payload).value_or(partition::log_entry{});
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

bool history_names(const storage::shelf& shelf, event_number event, const std::string& user) {
  std::vector<history::stretch> stretches;
  shelf.scan(shelf_key(storage::shelf_part::stretches, event), {}, [&](auto, std::string_view bytes) {
    if (history::stretch s; wire::read(bytes, s))
      stretches.push_back(std::move(s));
    return true;
  });
  return std::ranges::any_of(stretches, [&](const history::stretch& s) {
    bool is_named = false;
    shelf.scan(s.pieces_of(entity_ref::of_session(event, user)), {}, [&](auto, auto) {
      is_named = true;
      return false;
    });
    if (!is_named)
      shelf.scan(s.entries(), {}, [&](auto, std::string_view bytes) {
        is_named = entry_names(bytes, user);
        return !is_named;
      });
    return is_named;
  });
}

} // namespace sluice::privacy
