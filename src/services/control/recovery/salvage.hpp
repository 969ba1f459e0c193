// Reads the store of a stopped node, which may be damaged, and copies what is intact into a new one.
#pragma once

#include "base/storage/rocks_store.hpp"
#include "services/control/recovery/damage_files.hpp"

namespace sluice::control {

/// What damage has cost a replica. `cluster recover` compares the best surviving copy with that.
struct replica_loss {
  log_term term = 0; // how far it had come before it lost part of its log
  log_index index = 0;
  bool is_doubtful = false; // its feed has holes, or its log may lack entries or have replaced ones
};

void store_loss(storage::log_store& store, partition_id partition, const replica_loss& loss);
replica_loss stored_loss(storage::log_store& store, partition_id partition);
/// Adds to what is stored.
void remember_lost_log(storage::log_store& store, partition_id partition,
                       const std::optional<storage::vote_record>& vote, log_index durable);

/// The name of the fact with a character for each partition: "1" if this node is its only voter. A damaged log cannot tell.
constexpr const char* sole_voter_fact = "sole-voter";

/// Replaces the partition in `to` with the checkpoint and the log in `from`. Leaves out damaged records of the feed.
void copy_replica(storage::log_store& from, storage::log_store& to, partition_id partition, bool with_feed);

/// The constructor reads everything, and changes nothing.
class checked_store {
public:
  explicit checked_store(const std::filesystem::path& folder);

  /// Null if it cannot be opened.
  storage::log_store* store() { return store_.get(); }

  /// From their copy if the store has lost any. Empty if that is lost too.
  const fact_map& facts() const { return facts_; }

  /// Whether a copy would lack nothing, and every replica could keep its vote.
  bool is_whole() const;
  /// The partitions that are damaged, and of which no other node has a replica.
  std::vector<std::uint32_t> irreparable() const;

  /// Whether `cluster recover` could start from this store.
  bool has_catalogue() const { return !replicas_.empty() && replicas_.front().has_state; }

  bool has_peers() const { return facts_.contains("peers") && !facts_.at("peers").empty(); }

  enum class purpose : std::uint8_t {
    repair,   // other replicas replace what is doubtful; until then, this one has no vote
    recovery, // it may be the best copy left, so it keeps all that can be read
  };

  /// `to` must be empty.
  void copy_to(storage::rocks_store& to, purpose why);
  /// History and archives, which may outlive the log that they were made from. False: they are damaged, and none was copied.
  bool copy_derived_data(storage::rocks_store& to);

private:
  struct replica {
    std::optional<storage::vote_record> vote = {};
    log_index durable = 0;
    bool is_shared = false;
    bool has_state = false; // its checkpoint is complete
    bool has_log = false;
    bool has_feed = false;

    bool is_intact() const { return has_state && has_log && has_feed; }
  };

  void read_facts(const std::filesystem::path& folder);
  void check_replica(partition_id partition, replica& out);

  std::unique_ptr<storage::rocks_store> store_;
  storage::rocks_store::losses lost_;
  fact_map facts_;
  std::vector<replica> replicas_;
};

} // namespace sluice::control
