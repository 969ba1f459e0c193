// Real copiers of a node, its clones and restored clusters at one destination, with reboots and outages.
#include "model/memory_feed.hpp"
#include "services/backup/engine/copier.hpp"
#include "sim/chance.hpp"
#include "support/memory_destination.hpp"

#include <catch2/catch.hpp>

#include <list>

namespace backup_owners_test {

using namespace sluice;
using namespace sluice::backup;

namespace {

/// A node without replicas. Times are in seconds.
struct machine final : model::memory_feed, local_node, destination {
  machine(test::memory_destination& to, std::string id) : shared{to}, cluster{std::move(id)} {}

  // clang-format off
  std::optional<std::string> get_fact(std::string_view) override { return disk; }
  void put_fact(std::string_view, std::string_view value) override { disk = value; }
  storage::recovered recover(partition_id) override { return {}; }
  partition::status replica_of(partition_id) override { return {}; }
  void request_checkpoint(partition_id) override {}
  bool is_removed(node_id) override { return false; }
  void put(const std::string& name, const std::string& bytes) override { connect().put(name, bytes); }
  std::optional<std::string> get(const std::string& name) override { return connect().get(name); }
  std::vector<std::string> list(const std::string& folder) override { return connect().list(folder); }
  void remove(const std::string& name) override { connect().remove(name); }

  // clang-format on

  destination& connect() {
    if (away_for > 0)
      throw destination_error{"unreachable"};
    return shared;
  }

  void stop() {
    process.reset();
    wait = {};
    sells = false;
    seen_for = 0;
  }

  test::memory_destination& shared;
  std::string cluster;
  std::string disk;
  copier_settings settings{{1}, 1};
  std::optional<copier> process;
  start_wait wait;
  bool sells = false;
  bool has_sold = false;
  int away_for = 0;
  int seen_for = 0; // it has sold and reached the destination
};

class site {
public:
  site(std::uint64_t seed, bool has_one_place) : dice_{seed}, has_one_place_{has_one_place} {
    boot(machines_.emplace_back(files_, "sluice-0"));
  }

  /// Returns the broken promise, if any.
  std::string run() {
    for (; second_ < 1'200 && broken_.empty(); ++second_) {
      if (second_ > 60 && dice_.below(30) == 0)
        disturb(*std::next(machines_.begin(), dice_.between(0, std::ssize(machines_) - 1)));
      for (auto& m : machines_)
        step(m);
      if (std::ranges::count_if(machines_, [](const machine& m) { return m.seen_for > settles_in; }) > 1)
        broken_ = "two clusters sell";
    }
    return broken_;
  }

  std::set<fence> fences;

private:
  static constexpr int settles_in = 45;

  partition::reading now() const {
    return {host_time{std::chrono::seconds{second_}}, wall_time{std::chrono::seconds{second_}}};
  }

  void boot(machine& m) {
    m.stop();
    m.settings.place = has_one_place_ ? 1 : dice_.next();
    m.process.emplace(m.settings, m, m, m, m.cluster, now().wall);
  }

  void disturb(machine& m) {
    auto choice = dice_.below(machines_.size() < 4 ? 8 : 6);
    if (choice == 0 && m.sells && dice_.coin())
      m.process.value().finish(now());
    if (choice == 0)
      m.stop();
    else if (choice == 1)
      m.away_for = static_cast<int>(dice_.between(1, 120));
    else if (choice < 6)
      boot(m);
    else if (choice == 6)
      clone(m);
    else
      restore();
    is_first_disturbed_ = is_first_disturbed_ || (choice < 6 && &m == &machines_.front());
  }

  void clone(const machine& original) {
    auto& copy = machines_.emplace_back(files_, original.cluster);
    copy.disk = original.disk;
    copy.settings = original.settings;
    copy.has_sold = original.has_sold;
    copy.away_for = dice_.coin() ? 0 : 40;
    boot(copy);
  }

  /// While a node runs, only a snapshot can be restored. The drill may start much later, or never.
  void restore() {
    auto last = lineage_of("sluice-0", read_successions(files_)).back();
    bool is_snapshot = std::ranges::any_of(machines_, [](const machine& m) { return m.sells && m.away_for == 0; });
    auto& drill = machines_.emplace_back(files_, "sluice-" + std::to_string(machines_.size()));
    drill.settings.takeover = {last, {}, is_snapshot ? 0 : digest_of(read_heartbeats(files_, {last}))};
    if (dice_.coin())
      boot(drill);
  }

  void step(machine& m) {
    m.away_for = std::max(0, m.away_for - 1);
    if (!m.process)
      return;
    if (m.sells)
      m.process->step(now());
    else
      m.process->check_fence(now());
    auto status = m.process->status();
    if (!m.sells && m.wait.repeats(m.away_for > 0, status.is_watching, m.settings.takeover && !m.has_sold))
      return;
    if (status.fence != fence::none)
      return note_fence(m, status.fence);
    if (m.away_for > 0 && m.settings.takeover && !m.has_sold)
      return m.stop();
    if (!m.sells && m.away_for == 0 &&
        std::ranges::any_of(machines_, [](const machine& other) { return other.seen_for > settles_in; }))
      broken_ = "a newcomer sells beside a live writer";
    m.sells = m.has_sold = true;
    m.seen_for = m.away_for > 0 ? 0 : m.seen_for + 1;
  }

  void note_fence(machine& m, fence why) {
    fences.insert(why);
    m.stop();
    if (&m == &machines_.front() && (!is_first_disturbed_ || std::ranges::count_if(machines_, &machine::has_sold) == 1))
      broken_ = "production was stopped";
  }

  simulation::chance dice_;
  bool has_one_place_; // a planted bug
  test::memory_destination files_;
  std::list<machine> machines_;
  int second_ = 1;
  bool is_first_disturbed_ = false;
  std::string broken_;
};

} // namespace

TEST_CASE("sim: of the clones and restored clusters at one destination, only one sells", "[sim][owners]") {
  std::set<fence> fences;
  for (std::uint64_t seed = 1; seed <= 1'000; ++seed) {
    site s{seed, false};
    auto broken = s.run();
    CAPTURE(seed, broken);
    CHECK(broken.empty());
    fences.merge(s.fences);
  }
  CHECK(fences == std::set{fence::superseded, fence::cloned, fence::occupied, fence::outdated});
}

TEST_CASE("sim: a clone that takes itself for its original is found", "[sim][owners]") {
  std::set<std::string> broken;
  for (std::uint64_t seed = 1; seed <= 30; ++seed)
    broken.insert(site{seed, true}.run());
  CHECK(broken.contains("two clusters sell"));
  CHECK(broken.contains("a newcomer sells beside a live writer"));
}

} // namespace backup_owners_test
