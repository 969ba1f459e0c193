// One event's timeline on a shelf in memory, fed as the follower feeds it.
#pragma once

#include "services/analytics/timeline_projection.hpp"
#include "services/analytics/timeline_reader.hpp"
#include "support/group.hpp"
#include "support/memory_shelf.hpp"

namespace sluice::test {

class recorded_timeline {
public:
  /// Takes the group's facts as those of its last entry.
  void take(group& from) {
    add(from.index, from.now.wall, std::move(from.facts));
    from.facts.clear();
  }

  void add(log_index index, wall_time at, std::vector<fact> entry) {
    std::uint32_t number = 0;
    for (auto& f : entry)
      if (projection_.wants(std::visit([](const auto& one) { return one.wire_number; }, f)))
        items_.push_back({group::number, index, index, number++, at, std::move(f)});
  }

  /// Ends the batch.
  void flush() {
    edit([this](indexing::batch& out) { projection_.apply({}, items_, out); });
    items_.clear();
  }

  void edit(const std::function<void(indexing::batch&)>& change) {
    storage::shelf::changes changes;
    indexing::batch out{section(), changes};
    change(out);
    shelf_.apply(changes);
  }

  analytics::timeline_reader read() {
    flush();
    return {section(), group::number};
  }

  std::map<std::string, std::string> contents() {
    flush();
    std::map<std::string, std::string> all;
    section().scan({}, {},
                   [&](std::string_view key, std::string_view value) { return all.emplace(key, value).second; });
    return all;
  }

private:
  indexing::section section() const { return {shelf_, "T"}; }

  memory_shelf shelf_;
  analytics::timeline_projection projection_;
  std::vector<indexing::feed_item> items_;
};

} // namespace sluice::test
