#include "services/backup/engine/base_writer.hpp"

namespace sluice::backup {

base_writer::progress base_writer::step(destination& to) {
  if (!unsent_) {
    while (next_.partition.value < wanted_.size() && wanted_[next_.partition.value] == 0)
      ++next_.partition.value;
    if (next_.partition.value == wanted_.size())
      return progress::complete;
    if (next_.number == 0 && !pin_checkpoint())
      return progress::waiting;
    unsent_ = read_file();
  }
  to.put(into_.base_file(files_), *unsent_);
  bytes_ += unsent_->size();
  unsent_.reset();
  return progress::copied;
}

bool base_writer::pin_checkpoint() {
  auto partition = next_.partition;
  auto replica = node_.replica_of(partition);
  if (replica.checkpoint_index < wanted_[partition.value]) {
    for (auto later = partition; later.value < wanted_.size(); ++later.value) // all at once, since each takes a moment
      if (auto r = node_.replica_of(later); r.checkpoint_index < wanted_[later.value] && !r.checkpointing)
        node_.request_checkpoint(later);
    return false;
  }
  // The source's clock stands still, so the pin lasts as long as this writer.
  if (source_.open(into_.node, partition, replica.checkpoint, {}) != storage::pinning::pinned)
    return false;
  next_.number = replica.checkpoint;
  auto& listed = *manifest_.add_checkpoints();
  listed.set_partition(partition.value);
  listed.set_number(next_.number);
  listed.set_record(source_.record_of(into_.node, partition, next_.number).value().record);
  listed.set_first_file(files_ + 1);
  return true;
}

/// Files are small, because the log waits while one is uploaded.
std::string base_writer::read_file() {
  constexpr std::size_t file_bytes = 512 * 1024;
  proto::BackupBaseFile file;
  auto at = next_;
  do {
    auto chunk = source_.read(into_.node, at, storage::chunk_bytes_max, {});
    if (!chunk)
      throw destination_error{"partition " + std::to_string(at.partition.value) +
                              " has a record that is too large to copy"};
    auto& out = *file.add_chunks();
    out.set_next(chunk->next);
    out.set_bytes(std::move(chunk->bytes));
    out.set_checksum(chunk->checksum);
    at.position = chunk->next;
  } while (!at.position.empty() && file.ByteSizeLong() < file_bytes);
  manifest_.mutable_checkpoints()->rbegin()->set_last_file(++files_);
  next_ = at;
  if (at.position.empty()) {
    source_.close(into_.node, at.partition);
    next_ = {{at.partition.value + 1}, 0, {}};
  }
  return file.SerializeAsString();
}

} // namespace sluice::backup
