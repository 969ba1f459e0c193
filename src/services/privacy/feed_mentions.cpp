#include "services/privacy/feed_mentions.hpp"

#include "domain/model/privacy/personal_fields.hpp"
#include "formats/codec/fact.hpp"
#include "sluice/feed.pb.h"

namespace sluice::privacy {

namespace {

/// `is_promising` looks at the bytes of a record or of a fact, and `is_event` at a fact's event.
template <class IsPromising, class IsEvent, class IsUser>
mentions find_mentions(storage::log_store& store, partition_id partition, log_index after,
                       const IsPromising& is_promising, const IsEvent& is_event, const IsUser& is_user) {
  constexpr std::size_t bytes_max = 64 * 1024 * 1024;
  constexpr std::size_t users_max = 5'000;
  mentions found;
  std::size_t bytes = 0;
  std::size_t users = 0;
  proto::FeedRecord record;
  store.scan_feed(partition, after, [&](log_index index, std::string_view text) {
    if (is_promising(text) && record.ParseFromArray(text.data(), static_cast<int>(text.size())))
      for (const auto& item : record.items()) {
        event_number event{item.event()};
        auto fact = is_event(event) && is_promising(item.fact()) ? codec::decode_fact(item.fact()) : std::nullopt;
        for (const auto* user : fact ? domain::users_in(*fact) : std::vector<std::string*>{})
          if (is_user(*user, fact.value()) && found.users[event].insert(*user).second)
            ++users;
      }
    bytes += text.size();
    if (bytes >= bytes_max || users >= users_max)
      found.next = index;
    return found.next == 0;
  });
  return found;
}

} // namespace

mentions find_user(storage::log_store& store, partition_id partition, log_index after, const std::string& user) {
  return find_mentions(
      store, partition, after, [&](std::string_view bytes) { return bytes.find(user) != std::string_view::npos; },
      [](event_number event) { return event && event < first_rehearsal; },
      [&](const std::string& named, domain::fact&) { return named == user; });
}

mentions find_everybody(storage::log_store& store, partition_id partition, log_index after,
                        const std::set<event_number>& events) {
  return find_mentions(
      store, partition, after, [](std::string_view) { return true; },
      [&](event_number event) { return events.contains(event); },
      [](const std::string& named, domain::fact& record) {
        return domain::is_alias(named) ? domain::has_personal_text(record) : !domain::is_restored_owner(named);
      });
}

} // namespace sluice::privacy
