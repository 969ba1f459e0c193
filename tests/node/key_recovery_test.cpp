#include "base/storage/rocks_store.hpp"
#include "domain/model/request_memory.hpp"
#include "node/replicas/key_recovery.hpp"
#include "services/control/key_request.hpp"
#include "support/machine_host.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

#include <algorithm>
#include <fstream>

namespace key_recovery_test {

using namespace sluice;
namespace fs = std::filesystem;

namespace {

/// A bootstrapped catalogue with one admin key, and a node's data folder.
struct folder_with_node {
  test::temp_folder folder;
  fs::path file = folder.path() / control::key_request_file;
  std::string hash = std::string(64, 'a');
  std::unique_ptr<storage::rocks_store> store;
  views::read_models models;
  test::machine_host machines{machine_clock(), models};
  std::vector<std::unique_ptr<node::key_recovery>> processes; // the router keeps a pointer to each

  folder_with_node() {
    storage::rocks_settings settings;
    settings.folder = folder.path();
    store = std::make_unique<storage::rocks_store>(settings);
    domain::found_cluster bootstrap;
    bootstrap.cluster_id = "cluster";
    bootstrap.admin_key_hash = "lost";
    execute(bootstrap);
    restart();
  }

  template <class Command>
  void execute(const Command& command) {
    machines.execute(entity_ref::of_catalogue(), codec::encode(command));
  }

  void restart() {
    processes.push_back(
        std::make_unique<node::key_recovery>(node::key_recovery::parts{folder.path(), "n1", *store, models, machines}));
  }

  void request(const std::string& line) const {
    std::ofstream{file} << line << '\n';
    fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write);
  }

  void run() {
    for (int step = 0; step < 3; ++step)
      processes.back()->step();
  }

  bool has_key() const {
    auto catalogue = models.catalogue();
    return std::any_of(catalogue->keys.begin(), catalogue->keys.end(), [this](const auto& key) {
      return key.hash == hash && key.name == "recovered-aaaaaaaa" && key.role == domain::key_role::admin;
    });
  }
};

} // namespace

TEST_CASE_METHOD(folder_with_node, "key recovery: a request adds one admin key, once", "[node]") {
  request(hash);
  run();
  CHECK(has_key());
  CHECK(models.catalogue()->keys.size() == 2);
  CHECK_FALSE(fs::exists(file));

  execute(domain::remove_key{control::recovered_key_name(hash)});
  for (std::size_t n = 0; n < domain::request_memory::most; ++n) // the catalogue forgets the request's id
    execute(domain::remove_key{"unknown", std::to_string(n)});
  restart();
  request(hash);
  run();
  CHECK_FALSE(has_key());
  CHECK_FALSE(fs::exists(file));
}

TEST_CASE_METHOD(folder_with_node, "key recovery: a request waits for a leader", "[node]") {
  machines.has_leader = false;
  request(hash);
  run();
  CHECK_FALSE(has_key());
  CHECK(fs::exists(file));
  machines.has_leader = true;
  run();
  CHECK(has_key());
  CHECK_FALSE(fs::exists(file));
}

TEST_CASE_METHOD(folder_with_node, "key recovery: a crash after the commit leaves no request behind", "[node]") {
  execute(domain::add_key{control::recovered_key_name(hash), hash, domain::key_role::admin});
  request(hash);
  run();
  CHECK(has_key());
  CHECK_FALSE(fs::exists(file));
}

TEST_CASE_METHOD(folder_with_node, "key recovery: an invalid request adds nothing", "[node]") {
  SECTION("not a hash") {
    request(GENERATE(std::string{}, std::string(63, 'a'), std::string(65, 'a'), std::string(64, 'g')));
  }
  SECTION("other users can write it") {
    request(hash);
    fs::permissions(file, fs::perms::others_write, fs::perm_options::add);
  }
  SECTION("a symbolic link") {
    request(hash);
    fs::rename(file, folder.path() / "elsewhere");
    fs::create_symlink(folder.path() / "elsewhere", file);
  }
  run();
  CHECK(models.catalogue()->keys.size() == 1);
  CHECK(fs::exists(file));
}

} // namespace key_recovery_test
