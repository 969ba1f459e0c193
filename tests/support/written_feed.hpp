// One partition's feed in a real store, written by the test.
#pragma once

#include "base/storage/rocks_store.hpp"
#include "formats/codec/fact.hpp"
#include "sluice/feed.pb.h"
#include "support/temp_folder.hpp"

#include <utility>
#include <vector>

namespace sluice::test {

struct written_feed {
  using facts = std::vector<std::pair<event_number, domain::fact>>;

  static constexpr partition_id partition{3};

  /// Each entry is one second after the one before, plus `shift`.
  static std::string record_of(log_index index, const facts& all, std::int64_t shift = 0) {
    proto::FeedRecord record;
    record.set_wall_time_ms(1'900'000'000'000 + static_cast<std::int64_t>(index) * 1000 + shift);
    for (const auto& [event, fact] : all) {
      auto& item = *record.add_items();
      item.set_event(event.value);
      item.set_fact(codec::encode(fact));
    }
    return record.SerializeAsString();
  }

  log_index append(const facts& all) {
    ++last;
    store.append_feed(partition, last, record_of(last, all));
    return last;
  }

  temp_folder folder;
  storage::rocks_store store{{folder.path()}};
  log_index last = 0;
};

} // namespace sluice::test
