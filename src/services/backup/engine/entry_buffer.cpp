#include "services/backup/engine/entry_buffer.hpp"

#include <algorithm>

namespace sluice::backup {

void entry_buffer::continue_after(partition_id partition, log_index index) {
  std::lock_guard lock{lock_};
  added_.at(partition.value) = taken_.at(partition.value) = index;
}

void entry_buffer::add(partition_id partition, std::vector<partition::executed_entry> entries, wall_time now) {
  std::lock_guard lock{lock_};
  auto& last = added_.at(partition.value);
  for (auto& e : entries) {
    if (e.index <= last)
      continue;
    if (last == 0 || e.index != last + 1 || bytes_ > bytes_max_)
      ++gaps_;
    if (bytes_ > bytes_max_)
      while (!items_.empty())
        pop();
    last = e.index;
    items_.push_back({partition, std::move(e), now});
    bytes_ += items_.back().bytes();
  }
}

entry_buffer::item entry_buffer::pop() {
  auto first = std::move(items_.front());
  items_.pop_front();
  bytes_ -= first.bytes();
  taken_[first.partition.value] = first.entry.index;
  return first;
}

std::optional<proto::BackupLogFile> entry_buffer::take(std::size_t bytes) {
  proto::BackupLogFile file;
  std::vector<item> taken;
  {
    std::lock_guard lock{lock_};
    file.mutable_before()->mutable_indexes()->Assign(taken_.begin(), taken_.end());
    for (std::size_t size = 0; size < bytes && !items_.empty(); size += taken.back().bytes())
      taken.push_back(pop());
  }
  if (taken.empty())
    return std::nullopt;
  file.mutable_before()->set_time_ms(to_ms(taken.front().at));
  for (const auto& [partition, entry, at] : taken) {
    auto& out = *file.add_entries();
    out.set_partition(partition.value);
    out.set_index(entry.index);
    out.set_term(entry.term);
    if (entry.payload)
      out.set_payload(*entry.payload);
    out.set_state_hash(entry.state_hash);
    out.set_time_ms(to_ms(at));
  }
  return file;
}

entry_buffer::summary entry_buffer::summarise() const {
  std::lock_guard lock{lock_};
  return {added_, gaps_, bytes_, items_.empty() ? std::nullopt : std::optional{items_.front().at}};
}

} // namespace sluice::backup
