#include "services/privacy/context.hpp"

#include <algorithm>

namespace sluice::privacy {

std::string event_id_of(const domain::catalogue_update& catalogue, event_number event) {
  if (auto found = std::ranges::find(catalogue.events, event, &domain::catalogue_entry::number);
      found != catalogue.events.end())
    return found->slug;
  auto former = std::ranges::find(catalogue.former_events, event, &domain::former_event::number);
  return former == catalogue.former_events.end() ? std::string{} : former->slug;
}

std::vector<event_number> events_on(const storage::shelf& shelf, storage::shelf_part part) {
  std::vector<event_number> events;
  for (std::size_t found = 0; found == events.size(); ++found) {
    std::string from;
    storage::append_be(from, events.empty() ? 0 : events.back().value + 1);
    shelf.scan({static_cast<char>(part)}, from, [&](std::string_view key, auto) {
      events.push_back({storage::read_be<std::uint32_t>(key)});
      return false;
    });
  }
  return events;
}

} // namespace sluice::privacy
