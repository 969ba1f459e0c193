#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "base/storage/snapshot_sink.hpp"
#include "cluster/partition/wire.hpp"
#include "domain/model/feature_level.hpp"
#include "services/control/age_process.hpp"
#include "services/control/backup.hpp"
#include "services/control/backup_files.hpp"
#include "services/control/identity.hpp"
#include "sluice/peer.pb.h"

#include <algorithm>
#include <fstream>
#include <optional>
#include <sstream>
#include <stdexcept>

namespace sluice::control {

namespace {

namespace fs = std::filesystem;

constexpr node_id first_node{1};

struct backed_up {
  std::uint32_t partition = 0;
  fs::path file;
  std::uint64_t index = 0;
  std::uint64_t term = 0;
  std::uint64_t bytes = 0;
  std::string sha256;
  std::uint64_t own_checkpoint = 0; // its number in the new store
};

struct manifest {
  std::string id;
  std::string cluster;
  std::uint32_t epoch = 0;
  bool is_encrypted = false;
  std::vector<backed_up> partitions;
};

[[noreturn]] void refuse(const fs::path& where, const std::string& why) {
  throw std::runtime_error{where.string() + ": " + why};
}

const json::document& need(const fs::path& file, const json::document& in, std::string_view name,
                           json::document::kind kind) {
  const auto* value = in.find(name);
  if (value == nullptr || value->is != kind)
    refuse(file, "is not a valid backup manifest: '" + std::string{name} + "' is missing or has the wrong type");
  return *value;
}

std::uint64_t number(const fs::path& file, const json::document& in, std::string_view name) {
  const auto& value = need(file, in, name, json::document::kind::integer);
  if (value.integer < 0)
    refuse(file, "'" + std::string{name} + "' is negative");
  return static_cast<std::uint64_t>(value.integer);
}

manifest read_manifest(const fs::path& backup) {
  auto file = backup / "manifest.json";
  std::ifstream in{file};
  if (!in)
    refuse(backup, "is not a backup: it has no manifest.json");
  std::ostringstream text;
  text << in.rdbuf();
  auto parsed = json::parse_json(text.str());
  if (!parsed)
    refuse(file, "is damaged");
  manifest m;
  m.id = need(file, *parsed, "id", json::document::kind::string).text;
  if (auto cluster = parsed->text_of("clusterId"); cluster.starts_with("sluice-") && is_valid_name(cluster))
    m.cluster = cluster;
  m.is_encrypted = parsed->find("encryption") != nullptr;
  m.epoch = static_cast<std::uint32_t>(number(file, *parsed, "epoch"));
  for (const auto& p : need(file, *parsed, "partitions", json::document::kind::array).items) {
    backed_up b;
    b.partition = static_cast<std::uint32_t>(number(file, p, "id"));
    b.file = backup / fs::path{need(file, p, "file", json::document::kind::string).text}.filename();
    b.index = number(file, p, "index");
    b.term = number(file, p, "term");
    b.bytes = number(file, p, "bytes");
    b.sha256 = need(file, p, "sha256", json::document::kind::string).text;
    if (b.partition != m.partitions.size())
      refuse(file, "does not list its partitions in order");
    m.partitions.push_back(std::move(b));
  }
  if (m.partitions.empty())
    refuse(file, "lists no partition");
  return m;
}

void check_file(const backed_up& b) {
  std::ifstream in{b.file, std::ios::binary};
  if (!in)
    refuse(b.file, "is missing");
  crypto::sha256_stream hash;
  std::string some(1024 * 1024, '\0');
  std::uint64_t bytes = 0;
  while (in.read(some.data(), static_cast<std::streamsize>(some.size())) || in.gcount() > 0) {
    hash.add({some.data(), static_cast<std::size_t>(in.gcount())});
    bytes += static_cast<std::uint64_t>(in.gcount());
  }
  if (bytes != b.bytes || hash.hex_so_far() != b.sha256)
    refuse(b.file, "is damaged: its size or SHA-256 differs from the manifest; copy the backup again, or use another "
                   "one");
}

/// Copies a partition's pieces and facts into the store, as a checkpoint with a number that no earlier try has used.
/// Returns the partition's own record.
proto::PartitionRecord copy_in(storage::log_store& store, backed_up& b, const fs::path& identity) {
  partition_id partition{b.partition};
  b.own_checkpoint = store.recover(partition).attempts + 1;
  storage::log_batch attempt;
  attempt.partition = partition;
  attempt.checkpoint_attempt = b.own_checkpoint;
  store.write({attempt});
  backup_reader in{b.file, identity};
  proto::PartitionRecord record;
  bool have_record = false;
  std::string position;
  unsigned char head[4];
  while (in.read(reinterpret_cast<char*>(head), sizeof(head))) {
    std::string bytes(
        std::uint32_t{head[0]} << 24 | std::uint32_t{head[1]} << 16 | std::uint32_t{head[2]} << 8 | head[3], '\0');
    proto::SnapshotPart part;
    if (!in.read(bytes.data(), bytes.size()) || !part.ParseFromString(bytes) || part.position() != position)
      refuse(b.file, "is damaged: its parts do not fit together");
    storage::chunk_place place{partition, part.checkpoint(), position};
    if (!storage::apply_chunk(store, place, b.own_checkpoint, {part.next(), part.bytes(), part.checksum()}))
      refuse(b.file, "is damaged: the checksum of a part is wrong");
    if (!part.record().empty())
      have_record = record.ParseFromString(part.record());
    position = part.next();
  }
  if (!have_record || !position.empty() || record.index() != b.index)
    refuse(b.file, "is incomplete");
  return record;
}

void put_in_force(storage::log_store& store, const backed_up& b, const proto::PartitionRecord& record) {
  raft::membership alone;
  alone.voters = {first_node};
  storage::log_batch batch;
  batch.partition = {b.partition};
  batch.vote = storage::vote_record{b.term, {}, false};
  batch.install = storage::install_record{
      {b.own_checkpoint, b.index, b.term, record.SerializeAsString(), partition::encode(alone)}};
  store.write({batch});
}

} // namespace

void check_restorable(storage::log_store& store) {
  if (store.get_fact("node") || (store.get_fact("partitions") && !store.get_fact("restoring")))
    throw std::runtime_error{"the data folder is not empty; restore into a new one"};
}

void restore_backup(storage::log_store& store, const fs::path& backup, const std::string& name,
                    const fs::path& identity, restore_purpose purpose) {
  check_restorable(store);
  auto m = read_manifest(backup);
  check_purpose(purpose, m.cluster);
  bool is_clone = purpose == restore_purpose::clone;
  if (m.is_encrypted && identity.empty())
    refuse(backup, "is encrypted; name the file with its private key: --restore-identity FILE");
  std::optional<age_identity> keys;
  auto key = m.is_encrypted ? keys.emplace(identity).path() : fs::path{};
  for (const auto& b : m.partitions) {
    check_file(b);
    char first = 0;
    backup_reader{b.file, key}.read(&first, 1); // a wrong key fails here, before the store changes
  }
  store.put_fact("restoring", "1");
  std::vector<proto::PartitionRecord> records;
  for (auto& b : m.partitions)
    records.push_back(copy_in(store, b, key));
  store.flush();
  for (std::size_t p = 0; p < records.size(); ++p)
    put_in_force(store, m.partitions[p], records[p]);
  // Founding raises the feature level, so this is the last moment at which the old one is known.
  bool is_listed = std::any_of(records.begin(), records.end(),
                               [](const auto& r) { return r.feature_level() >= domain::listed_payments_level; });
  store.put_fact(unlisted_fact, is_listed ? "" : "1");
  remember_inherited(store, m.epoch + 1,
                     {.cluster = successor_id(m.cluster, is_clone),
                      .predecessor = is_clone ? "" : m.cluster,
                      .catalogue_index = m.partitions.front().index});
  store.put_fact(clone_fact, is_clone ? backup.string() : "");
  // Last: until the folder has an identity, an interrupted restore can start over.
  found_restored(store, name, static_cast<std::uint32_t>(m.partitions.size()), m.epoch + 1);
}

} // namespace sluice::control
