// Changed bits, truncated files and lost files in real data folders. SLUICE_DAMAGE_SEEDS sets the number of seeds.
#include "cluster/partition/wire.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/recovery/recover.hpp"
#include "services/control/recovery/salvage.hpp"
#include "services/control/recovery/store_repair.hpp"
#include "support/property.hpp"
#include "support/temp_folder.hpp"

#include <rocksdb/env.h>

#include <deque>
#include <fstream>

namespace damage_test {

using namespace sluice;
using namespace sluice::control;
using namespace sluice::storage;
using test::below;
using test::rng;
namespace fs = std::filesystem;

constexpr std::uint32_t partitions = 3;

std::uint64_t seeds() {
  const char* given = std::getenv("SLUICE_DAMAGE_SEEDS");
  return given != nullptr ? std::stoull(given) : 24;
}

/// Compactions would make a seed's files depend on timing. One that meets damage restarts the process, as tests/e2e shows.
class without_compactions final : public rocksdb::EnvWrapper {
public:
  without_compactions() : EnvWrapper{rocksdb::Env::Default()} {}

  void Schedule(void (*run)(void*), void* job, Priority priority, void* store, void (*cancel)(void*)) override {
    if (priority != LOW)
      return EnvWrapper::Schedule(run, job, priority, store, cancel);
    std::lock_guard lock{lock_};
    waiting_[store].emplace_back(cancel, job);
  }

  int UnSchedule(void* store, Priority priority) override {
    if (priority != LOW)
      return EnvWrapper::UnSchedule(store, priority);
    std::lock_guard lock{lock_};
    auto jobs = std::exchange(waiting_[store], {});
    for (auto [cancel, job] : jobs)
      cancel(job);
    return static_cast<int>(jobs.size());
  }

private:
  std::mutex lock_;
  std::map<void*, std::vector<std::pair<void (*)(void*), void*>>> waiting_;
};

rocks_settings settings_of(const fs::path& data) {
  static without_compactions env;
  return {data, &env};
}

/// Hardly compressible, so that a table has several blocks.
std::string sale_of(partition_id p, log_index index) {
  rng r{index * partitions + p.value};
  std::string text(400, ' ');
  std::ranges::generate(text, [&] { return static_cast<char>('0' + below(r, 70)); });
  return text;
}

entity_ref buyer_of(log_index index) {
  return entity_ref::of_session({1}, "buyer-" + std::to_string(index));
}

/// A stopped member that has acknowledged entries 1 to `last` of each partition. Every entry but the first is a sale.
struct member {
  test::temp_folder folder;
  const fs::path& data = folder.path();

  member(std::uint32_t id, log_index last, const std::set<node_id>& voters, rng& r) {
    std::optional<rocks_store> store{std::in_place, settings_of(data)};
    fact_map facts{{"disk", "9"}, {"name", "n"}, {"node", std::to_string(id)}, {"starts", "1"}, {"cluster", "c"}};
    facts["partitions"] = std::to_string(partitions);
    facts["peers"] = voters.size() > 1 || test::chance(r, 50) ? "members or bridges" : "";
    facts[sole_voter_fact] = std::string(partitions, voters.size() > 1 ? '0' : '1');
    for (const auto& [name, value] : facts)
      store->put_fact(name, value);
    damage_files{data}.save_facts(facts);
    auto members = partition::encode(raft::membership{voters, {}});
    for (log_index index = 1; index <= last; ++index) {
      std::vector<log_batch> batches(partitions);
      for (partition_id p{0}; auto& b : batches) {
        b.partition = p;
        if (index == 1)
          b.vote = vote_record{1, {1}};
        auto kind = index == 1 ? raft::entry_kind::members : raft::entry_kind::commands;
        b.append = {{index, 1, static_cast<std::uint8_t>(kind),
                     std::make_shared<std::string>(index == 1 ? members : sale_of(p, index))}};
        ++p.value;
      }
      store->write(batches);
      if (partition_id p{static_cast<std::uint32_t>(below(r, partitions))}; index > 1 && test::chance(r, 10))
        take_checkpoint(*store, p, index, members);
      if (test::chance(r, 3)) { // a start writes the log into tables
        store.reset();
        store.emplace(settings_of(data));
      }
    }
  }

  static void take_checkpoint(rocks_store& store, partition_id p, log_index index, const std::string& members) {
    auto found = store.recover(p);
    log_batch b;
    b.partition = p;
    b.checkpoint_attempt = found.attempts + 1;
    store.write({b});
    for (auto sold = found.checkpoint ? found.checkpoint->index + 1 : 2; sold <= index; ++sold) {
      store.put_pieces(p, *b.checkpoint_attempt, {{buyer_of(sold), 0, sale_of(p, sold)}});
      store.append_feed(p, sold, sale_of(p, sold));
    }
    store.flush();
    b.checkpoint = checkpoint_record{*std::exchange(b.checkpoint_attempt, std::nullopt), index, 1, "", members};
    b.drop_below = index + 1;
    store.write({b});
  }

  /// Returns what it did.
  std::string damage_a_file(rng& r) const {
    std::vector<fs::path> files;
    for (const auto& file : fs::recursive_directory_iterator{data})
      if (auto name = file.path().filename().string();
          file.is_regular_file() && file.file_size() > 0 && !name.starts_with("LOG") && !name.starts_with("OPTIONS"))
        files.push_back(file.path());
    std::ranges::sort(files);
    const auto& file = files[below(r, files.size())];
    auto at = below(r, fs::file_size(file));
    auto how = below(r, 4);
    if (how == 0) {
      fs::remove(file);
    } else if (how == 1) {
      fs::resize_file(file, at);
    } else {
      std::fstream bytes{file, std::ios::in | std::ios::out | std::ios::binary};
      auto old = bytes.seekg(static_cast<std::streamoff>(at)).get();
      bytes.seekp(static_cast<std::streamoff>(at)).put(static_cast<char>(old ^ 1 << below(r, 8)));
    }
    return (how == 0   ? "lost "
            : how == 1 ? "truncated "
                       : "changed ") +
           file.filename().string() + " at " + std::to_string(at);
  }

  /// As a node does: it starts, scrubs, and restarts to rebuild its store if that finds anything.
  opened_store start() const {
    auto opened = open_store(settings_of(data));
    std::string damage;
    for (auto files = std::distance(fs::directory_iterator{data / "rocks"}, {}); files > 0 && damage.empty(); --files)
      damage = opened.store->scrub().damage;
    if (damage.empty())
      return opened;
    opened = {};
    damage_files{data}.note_damage(damage);
    damage_files{data}.request_rebuild();
    return open_store(settings_of(data));
  }
};

/// Whether the store has every sale up to `last`, in its log or in both its checkpoint and its feed.
bool has_sales(log_store& store, partition_id p, log_index last) {
  auto found = store.recover(p);
  std::map<log_index, std::string> sales;
  store.scan_feed(p, 0, [&](log_index index, std::string_view record) {
    if (store.load(p, buyer_of(index)) == loaded_pieces{{0, std::string{record}}})
      sales[index] = record;
    return true;
  });
  for (const auto& e : found.log)
    sales[e.index] = *e.payload;
  for (log_index index = 2; index <= last; ++index)
    if (sales[index] != sale_of(p, index))
      return false;
  return true;
}

std::set<node_id> three() {
  return {{1}, {2}, {3}};
}

TEST_CASE("damage: a member starts, and each replica has all that it acknowledged or does not vote",
          "[control][damage]") {
  std::size_t kept = 0;
  std::size_t rejoining = 0;
  for (std::uint64_t seed = 1; seed <= seeds(); ++seed) {
    rng r{seed};
    member damaged{2, 40, three(), r};
    auto what = damaged.damage_a_file(r);
    CAPTURE(seed, what);
    auto opened = damaged.start();
    CHECK(opened.obstacle.empty());
    CHECK(opened.store->get_fact("node") == "2");
    CHECK_FALSE(damage_files{damaged.data}.damage());
    for (partition_id p{0}; p.value < partitions; ++p.value) {
      auto found = opened.store->recover(p);
      bool votes = !found.damage && !(found.vote && found.vote->rejoining);
      ++(votes ? kept : rejoining);
      CHECK((!votes || (found.vote == vote_record{1, {1}} && has_sales(*opened.store, p, 40))));
    }
  }
  CHECK(kept > seeds() / 2);
  CHECK(rejoining > seeds() / 2);
}

TEST_CASE("damage: the only copy is whole, or the operator is told and it stays in place", "[control][damage]") {
  for (std::uint64_t seed = 1; seed <= seeds(); ++seed) {
    rng r{seed + 1'000'000};
    member alone{1, 40, {{1}}, r};
    auto what = alone.damage_a_file(r);
    CAPTURE(seed, what);
    std::string told;
    try {
      auto opened = alone.start();
      told = opened.obstacle;
      for (partition_id p{0}; told.empty() && p.value < partitions; ++p.value)
        CHECK((opened.store->recover(p).damage || has_sales(*opened.store, p, 40)));
    } catch (const start_failure& e) {
      told = e.what();
    }
    CHECK((told.empty() || (told.contains("backup restore") && !damage_files{alone.data}.last_repair())));
  }
}

TEST_CASE("damage: with a dead, a stale and a damaged member, a recovery has every sale or reports a loss",
          "[control][damage]") {
  std::size_t complete = 0;
  std::size_t lossy = 0;
  for (std::uint64_t seed = 1; seed <= seeds(); ++seed) {
    rng r{seed + 2'000'000};
    member stale{2, 10 + below(r, 30), three(), r};
    member damaged{3, 40, three(), r};
    auto what = damaged.damage_a_file(r);
    bool was_started = test::chance(r, 40); // so that it has repaired itself as far as it could alone
    CAPTURE(seed, what, was_started);
    if (was_started)
      damaged.start();
    std::deque<test::temp_folder> folders;
    std::deque<rocks_store> intact;
    std::vector<survivor> survivors;
    for (const auto* m : {&stale, &damaged}) {
      checked_store checked{m->data};
      checked.copy_to(intact.emplace_back(rocks_settings{folders.emplace_back().path()}),
                      checked_store::purpose::recovery);
      survivors.push_back({"", &intact.back()});
    }
    for (partition_id p{0}; const auto& choice : choose_copies(survivors)) {
      bool is_complete = choice.kind == replica_kind::member;
      ++(is_complete ? complete : lossy);
      CHECK((!is_complete || has_sales(*choice.from->store, p, 40)));
      ++p.value;
    }
  }
  CHECK(complete > seeds() / 2);
  CHECK(lossy > seeds() / 2);
}

TEST_CASE("damage: a replacement of the store that was interrupted is completed by the next start",
          "[control][damage]") {
  rng r{1};
  member m{2, 5, three(), r};
  damage_files files{m.data};
  files.note_damage("a test");
  rocks_store{{files.begin_replacement()}}.put_fact("node", "new");
  SECTION("before its commit, it is discarded") {
    files.settle_replacement();
    CHECK(rocks_store{{m.data}}.get_fact("node") == "2");
  }
  SECTION("after its commit") {
    fs::rename(m.data / "repair.new", m.data / "repair");
    auto moves = GENERATE(0, 1, 2);
    if (moves > 0)
      fs::rename(m.data / "rocks", m.data / "repair" / "rocks");
    if (moves > 1)
      fs::rename(m.data / "repair" / "new" / "rocks", m.data / "rocks");
    CHECK(open_store({m.data}).store->get_fact("node") == "new");
    CHECK(checked_store{files.replaced_stores().at(0)}.facts().at("node") == "2");
    CHECK_FALSE(files.damage());
  }
}

} // namespace damage_test
