// A simulated cluster and its event loop. Owned by one run.
#pragma once

#include "sim/raft/raft_sim.hpp"
#include "sim/raft/raft_sim_safety.hpp"
#include "sim/raft/raft_sim_weather.hpp"

#include "cluster/raft/core.hpp"

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <set>

namespace sluice::sim {

struct event {
  enum class kind : std::uint8_t {
    deliver,
    timer,
    synced,
    loaded,
    fetched,
    checkpointed,
    start,
    resume,
    client,
    reader,
    // faults and administration
    crash,
    harass,
    pause,
    split,
    unsplit,
    slow_disk,
    transfer,
    hint,
    spurious_hint,
    change_members,
    administer,
    wipe,
    roll_back,
    besiege,
    ambush,
    vacate,
    absurd,
    scene,
    scene_loss,
  };

  std::int64_t at;
  std::uint64_t tie; // equal times are ordered by the seed
  kind what;
  std::uint16_t node;
  std::uint32_t life; // of the node; 0: whatever happened to it since
  std::uint32_t slot;
};

/// A snapshot of a node's disk.
struct disk_image {
  sim_disk disk;
  raft::membership bootstrap;
  std::uint64_t starts = 0;
};

/// What a process has heard from another node itself.
struct heard_of {
  std::set<std::uint64_t> incarnations;
  log_position acknowledged;
};

/// The one replica whose disk was rolled back, for as long as it may be told so.
struct rollback_case {
  node_id node{};
  bool is_unaware = true; // it neither rejoins nor has everything again
  log_position forgotten; // the end of its log before
  log_term forgotten_term = 0;
  log_position found; // the end of its log at its latest start
  log_term found_term = 0;
  std::set<std::pair<node_id, std::uint64_t>> first_witnesses; // the processes that had proof at that start
};

struct replica {
  node_id id;
  std::unique_ptr<raft::core> core; // null: down
  std::uint32_t life = 0;
  bool gone = false; // for ever
  bool away = false; // dead or deaf after the storm
  bool lost = false; // its disk was wiped or shortened, and it is not readmitted yet
  std::int64_t paused_until = 0;
  std::vector<event> missed; // while paused

  sim_disk disk;
  raft::membership bootstrap;
  indexed_log<log_term> forgotten; // what a wiped disk once had
  std::uint64_t starts = 0;        // goes back with a rolled-back disk
  std::uint64_t starts_max = 0;
  std::optional<disk_image> image;

  // Its clock began elsewhere and runs a little faster or slower.
  std::int64_t clock_zero = 0;
  std::int64_t clock_rate = 1000; // per mille

  host_time clock(std::int64_t now) const {
    return host_time{std::chrono::microseconds{clock_zero + now * clock_rate / 1000}};
  }

  /// When its clock shows this, or a moment later.
  std::int64_t when(host_time t) const { return (t.time_since_epoch().count() - clock_zero) * 1000 / clock_rate + 2; }

  // Of this life.
  raft::own_process process;
  std::map<node_id, heard_of> heard; // only in runs with rollbacks
  bool may_detect = false;           // that its disk was rolled back
  bool has_detected = false;
  shadow_log shadow;
  std::deque<raft::send> held; // until their write is durable
  std::uint64_t last_write = 0;
  std::uint32_t timer = 0; // only the last one set rings
  log_index commit = 0;
  log_index applied = 0;
  std::uint64_t state = 0;  // rolling hash
  raft::membership members; // committed, as a host sees them
  bool checkpointing = false;
  bool checkpoint_void = false; // it gave up its log meanwhile

  log_index snapshot_every = 0;
  log_index tail = 0;
};

class cluster_sim {
public:
  explicit cluster_sim(const raft_sim_options& options);

  raft_sim_report run();

private:
  static constexpr std::size_t nodes_max = 48;
  static constexpr int starts_shift = 32; // within an incarnation
  using kind = event::kind;

  // ---- raft_sim.cpp: phases
  void prepare();
  void storm();
  void heal();
  void work();
  void drain();
  bool converged();
  void run_until(std::int64_t until);

  // ---- raft_sim_cluster.cpp: one step, and what comes out of it
  void step(const event& e);
  void local_step(const event& e, replica& r);
  void schedule(std::int64_t at, kind what, std::size_t node = 0, std::uint32_t life = 0, std::uint32_t slot = 0);
  void reorder();
  void give(replica& r, raft::input in);
  void consume(replica& r);
  void check_log(const replica& r);
  void new_role(replica& r, const raft::role_changed& now);
  void proposal_done(const raft::proposal_result& p);
  void wrote(replica& r, raft::write w);
  void begin_sync(replica& r);
  void synced(replica& r, std::uint64_t upto);
  void perform(replica& r, const raft::write& w);
  void release(replica& r, std::uint64_t upto);
  void post(replica& r, node_id to, raft::message m);
  void check_commit(replica& r, const std::set<node_id>& voters);
  void count_copies(const replica& leader, const std::set<node_id>& voters, log_index index);
  void apply(replica& r, const raft::entry& e);
  void read_done(const raft::read_ready& done);
  void checkpoint(replica& r);
  void load(replica& r, const raft::load& wanted);
  void boot(replica& r);

  replica& node(node_id id) { return nodes_[id.value - 1]; }

  replica& new_node(raft::membership bootstrap);
  std::string portrait();
  void pause(replica& r, std::int64_t until);
  void resume(replica& r);
  replica* leader();
  replica* random_up();
  void say(const std::string& what);

  bool telling() const { return static_cast<bool>(options_.trace); }

  // ---- raft_sim_faults.cpp
  void fault(const event& e);
  void schedule_faults();
  void crash(replica& r, std::int64_t down_for, bool forgets_all = false);
  void crash_some();
  void harass(replica& leader);
  void choreograph(const replica& leader);
  void besiege();
  void ambush();
  void hint_all();
  void split();
  bool may_lose_disk();
  void wipe();
  static void remember_log(replica& r);
  void lose_disk(replica& r, std::int64_t down_for);
  void say_absurd();
  void change_members();
  void administer();
  void client();
  void reader();
  void again(kind what, std::int64_t mean);

  // ---- raft_sim_rollback.cpp
  void rollback_fault(const event& e);
  void snapshot_disk();
  void roll_back(replica& r);
  bool is_rolled_back(const replica& r) const;
  void number_process(replica& r);
  void check_detection(replica& r);
  void follow_rollback(replica& r, const raft::hard_state& state);
  static void hears(replica& r, const raft::received& in);
  bool is_forgotten_process(std::uint64_t incarnation);
  bool is_forgotten_entry(log_position entry) const;
  bool is_proof(const raft::sighting& s);
  bool has_proof(const raft::message& m);
  bool is_witness(replica& r);
  void check_witness(replica& r, const raft::send& s);
  bool is_newest_term(log_term term) const;
  bool is_within_limits(const raft::received& in);
  void deliver_after_rollback(replica& r, raft::received in);

  // ---- raft_sim_scenes.cpp: what chance alone would need ages for
  void scene(const event& e);
  void play(std::uint32_t act, replica& leader);
  void scene_of_promotion(std::uint32_t act, replica& leader);
  void scene_of_sleeper(std::uint32_t act, replica& leader);
  void scene_of_flood(std::uint32_t act, replica& leader);
  void scene_of_stranger(std::uint32_t act, replica& leader);
  void scene_of_overlap(std::uint32_t act, replica& leader);
  bool promote_unheard(replica& leader);
  void next_act(std::uint32_t act, std::int64_t in);
  node_id other_voter(const replica& than);
  void lose_dancer();

  raft_sim_options options_;
  chance dice_;
  weather weather_;
  raft_sim_report report_;
  raft_sim_counts& counts_;
  safety safety_;

  std::int64_t now_ = 0;
  std::vector<event> heap_;
  std::deque<replica> nodes_; // addresses stay
  std::array<std::array<bool, nodes_max>, nodes_max> cut_{};
  std::array<std::array<std::int64_t, nodes_max>, nodes_max> last_arrival_{};
  raft::outputs out_;

  struct parcel {
    std::uint32_t to = 0;
    raft::received body;
  };

  slab<parcel> parcels_;
  slab<raft::load> loads_;
  slab<raft::snapshot_ref> refs_;
  slab<raft::vacate> vacancies_;

  struct proposal {
    std::int64_t at;
    std::uint32_t node, life;
    bool answered = false, waiting = false, acknowledged = false;
    log_index index = 0;
    log_term term = 0;
  };

  std::vector<proposal> proposals_; // by id, from 1
  std::deque<std::uint64_t> waiting_;
  std::size_t outstanding_ = 0;
  std::int64_t last_ack_ = 0;

  struct reading {
    log_index at_least;
    std::uint32_t node, life;
    bool done = false;
  };

  std::vector<reading> reads_;

  std::optional<rollback_case> rollback_;
  log_term highest_led_term_ = 0;

  bool awaits_leader_ = false; // the next leader plays act 1
  node_id actor_{};            // who it is about
  raft::membership promoted_;  // what the first leader wrote
  raft::vacate outdated_;
  raft::membership target_;
  bool stormy_ = true;
  bool loaded_ = true; // clients are at work
  bool measuring_ = false;
  raft::membership core_of_health_; // who has to work after the storm
};

} // namespace sluice::sim
