#include "services/control/backup_run.hpp"

#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "cluster/partition/slots.hpp"

#include <algorithm>
#include <fstream>
#include <stdexcept>
#include <utility>

namespace sluice::control {

namespace {

void append_part(backup_file& out, const std::string& part) {
  auto length = static_cast<std::uint32_t>(part.size());
  char head[4] = {static_cast<char>(length >> 24), static_cast<char>(length >> 16), static_cast<char>(length >> 8),
                  static_cast<char>(length)};
  out.append({head, sizeof(head)});
  out.append(part);
}

std::string hash_of_file(const std::filesystem::path& path, std::uint64_t& bytes) {
  std::ifstream in{path, std::ios::binary};
  crypto::sha256_stream hash;
  std::string some(1024 * 1024, '\0');
  bytes = 0;
  while (in.read(some.data(), static_cast<std::streamsize>(some.size())) || in.gcount() > 0) {
    hash.add({some.data(), static_cast<std::size_t>(in.gcount())});
    bytes += static_cast<std::uint64_t>(in.gcount());
  }
  return hash.hex_so_far();
}

bool has_slots_under_way(const std::string& record) {
  proto::PartitionRecord p;
  return !p.ParseFromString(record) || std::any_of(p.slots().begin(), p.slots().end(), [](const auto& s) {
    return partition::is_under_way(static_cast<partition::slot_state::stage>(s.stage()));
  });
}

} // namespace

backup_run::backup_run(backup_request request, std::function<clock::time_point()> now)
    : request_{std::move(request)}, now_{std::move(now)}, created_at_{json::to_text(wall_now())},
      id_{"backup-" + created_at_.substr(0, 10) + "-" + hex(crypto::random_bytes<4>())}, partial_{request_.folder /
                                                                                                  (id_ + ".partial")},
      files_(request_.partitions) {
  for (std::uint32_t p = 0; p < request_.partitions; ++p) {
    files_[p].partition = p;
    files_[p].name = "p-" + std::to_string(p) + (request_.recipients.empty() ? ".parts" : ".parts.age");
  }
  std::error_code failed;
  std::filesystem::create_directories(partial_, failed);
  if (failed)
    throw backup_storage_error{"create a backup in", request_.folder, failed};
}

backup_run::~backup_run() {
  out_.reset();
  std::error_code ignored;
  if (stage_ != stage::complete)
    std::filesystem::remove_all(partial_, ignored);
}

std::optional<backup_run::delay> backup_run::step() {
  switch (stage_) {
  case stage::read_slots:
    return read_slots();
  case stage::begin_copy:
    return begin_copy();
  case stage::copy_part:
    return copy_part();
  case stage::commit:
    commit();
    break;
  case stage::complete:
    break;
  }
  return std::nullopt;
}

template <class Call>
rpc::rpc_channel::answer_to<Call> backup_run::ask(std::uint32_t partition, const Call& call) const {
  if (request_.leaders->is_stopping())
    throw std::runtime_error{"the node is stopping"};
  return request_.leaders->wait_for_leader({partition}, call);
}

/// The catalogue (partition 0) is copied last, so that it knows the number of every event in the other partitions'
/// copies. It may list events that those copies do not have yet.
backup_run::partition_file& backup_run::current_file() {
  return files_[(copied_ + 1) % request_.partitions];
}

/// Reads one partition's summary of slots. Partitions are copied one after the other, so an event that moves meanwhile
/// would be in the backup twice or not at all: the summaries before and after the copies must be equal.
backup_run::delay backup_run::read_slots() {
  constexpr int tries_max = 10;
  auto p = static_cast<std::uint32_t>(slots_.size());
  if (tries_ > tries_max)
    throw std::runtime_error{"partition " + std::to_string(p) +
                             " does not answer; check that it has a leader: sluicectl cluster status"};
  auto summary = ask(p, rpc::calls::slots{{p}});
  if (!summary) {
    ++tries_;
    return delay{300}; // an election may be under way
  }
  if (summary->is_moving)
    throw std::runtime_error{"an event is moving to or from partition " + std::to_string(p) +
                             "; try again when it has arrived"};
  tries_ = 1;
  slots_.push_back(std::move(*summary));
  if (slots_.size() < request_.partitions)
    return {};
  if (!slots_before_) {
    slots_before_ = std::exchange(slots_, {});
    stage_ = stage::begin_copy;
  } else if (slots_ == *slots_before_) {
    stage_ = stage::commit;
  } else {
    throw std::runtime_error{"an event moved to another partition during the backup; try again"};
  }
  return {};
}

backup_run::delay backup_run::begin_copy() {
  auto& file = current_file();
  auto begun = ask(file.partition, rpc::calls::begin_backup{{file.partition}});
  if (!begun || begun->checkpoint == 0)
    return retry_copy("it has no leader");
  file.index = begun->index;
  file.term = begun->term;
  out_.emplace(partial_ / file.name, request_.recipients);
  pull_.Clear();
  pull_.set_partition(file.partition);
  pull_.set_checkpoint(begun->checkpoint);
  // Each replica numbers its own checkpoints, so a new leader may have another one with this number: the index tells.
  pull_.set_index(file.index);
  pull_.set_pull(request_.reader);
  stage_ = stage::copy_part;
  return {};
}

backup_run::delay backup_run::copy_part() {
  constexpr std::chrono::seconds part_timeout{10}; // five tries outlast the pins of other readers, which end after 30 s
  auto deadline = part_deadline_.value_or(now_() + part_timeout);
  part_deadline_.reset();
  auto answer = ask(pull_.partition(), rpc::calls::backup_part{pull_});
  if (!answer && now_() < deadline) { // there is no leader, or it is busy
    part_deadline_ = deadline;
    return delay{250};
  }
  proto::SnapshotPart part;
  bool is_first = pull_.position().empty();
  if (!answer || !part.ParseFromString(answer->text) || part.gone() || part.checkpoint() != pull_.checkpoint())
    return retry_copy(is_first ? "its checkpoint was replaced before it was read"
                               : "its checkpoint was deleted while it was read");
  if (is_first && (part.record().empty() || has_slots_under_way(part.record())))
    return retry_copy("an event was moving a moment before");
  append_part(*out_, answer->text);
  pull_.set_position(part.next());
  return part.next().empty() ? finish_copy() : delay{};
}

backup_run::delay backup_run::finish_copy() {
  auto& file = current_file();
  pull_.set_checkpoint(0);
  static_cast<void>(ask(file.partition, rpc::calls::backup_part{pull_})); // checkpoint 0 releases the pin
  out_->sync();
  out_.reset();
  file.sha256 = hash_of_file(partial_ / file.name, file.bytes);
  tries_ = 1;
  stage_ = ++copied_ < request_.partitions ? stage::begin_copy : stage::read_slots;
  return {};
}

/// Starts the partition again, as when its leader changes or replaces the checkpoint during the copy.
backup_run::delay backup_run::retry_copy(const char* why) {
  constexpr int tries_max = 5;
  const auto& file = current_file();
  out_.reset();
  if (++tries_ > tries_max)
    throw std::runtime_error{"partition " + std::to_string(file.partition) +
                             " could not be read: it has no leader, or its data changes too fast; try again"};
  logging::info("backup.again id={} partition={} term={} index={} try={} why={}", id_, file.partition, file.term,
                file.index, tries_, why);
  stage_ = stage::begin_copy;
  return delay{500};
}

void backup_run::commit() {
  manifest_ = manifest_text();
  backup_file out{partial_ / "manifest.json"};
  out.append(manifest_ + '\n');
  out.sync();
  sync_backup_folder(partial_);
  std::error_code failed;
  std::filesystem::rename(partial_, request_.folder / id_, failed);
  if (failed)
    throw backup_storage_error{"rename", partial_, failed};
  sync_backup_folder(request_.folder);
  logging::info("backup.made id={} folder={}", id_, request_.folder.string());
  stage_ = stage::complete;
}

std::string backup_run::manifest_text() const {
  std::string text;
  json::json_writer w{text};
  w.begin_object()
      .field("format", request_.recipients.empty() ? 1 : 2)
      .field("id", id_)
      .field("createdAt", created_at_);
  if (request_.is_scheduled)
    w.field("scheduled", true);
  if (!request_.recipients.empty())
    w.field("encryption", "age");
  w.field("clusterId", request_.cluster);
  w.field("epoch", request_.epoch).field("version", request_.version).key("partitions").begin_array();
  std::uint64_t bytes = 0;
  for (const auto& f : files_) {
    w.begin_object().field("id", f.partition).field("file", f.name).field("index", f.index).field("term", f.term);
    w.field("bytes", f.bytes).field("sha256", f.sha256).end_object();
    bytes += f.bytes;
  }
  w.end_array().field("bytes", bytes).end_object();
  return text;
}

} // namespace sluice::control
