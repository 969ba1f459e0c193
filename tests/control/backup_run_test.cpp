// A backup of two partitions whose leader is this node, stepped in virtual time.
#include "services/control/backup_run.hpp"

#include "actors/cluster_router.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace backup_run_test {

using namespace sluice;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct backed_up_cluster {
  test::temp_folder folder;
  actors::cluster_router routes{node_id{1}, 1, 2};
  rpc::rpc_channel channel{node_id{1}, routes};
  std::chrono::milliseconds waited{0};
  std::vector<std::uint32_t> begun; // partitions
  std::string slot_history = "none";
  int busy_replies = 0;

  backed_up_cluster() {
    routes.leader_is({0}, 1, node_id{1});
    routes.leader_is({1}, 1, node_id{1});
    channel.answer_with<rpc::calls::slots>([this](const auto&, const auto& done) {
      done(rpc::calls::slots::answer{false, slot_history});
    });
    channel.answer_with<rpc::calls::begin_backup>([this](const auto& call, const auto& done) {
      begun.push_back(call.at.value);
      done(rpc::calls::begin_backup::answer{7, 100, 1});
    });
    channel.answer_with<rpc::calls::backup_part>([this](const auto& call, const auto& done) {
      if (busy_replies-- > 0)
        return done(rpc::declined());
      proto::SnapshotPart part;
      part.set_checkpoint(7);
      part.set_record("\xF8\x07\x01"); // a record with nothing but an unknown field
      part.set_next(call.body.position().empty() ? "second" : "");
      done(rpc::calls::document{part.SerializeAsString()});
    });
  }

  control::backup_run new_run() {
    control::backup_request request;
    request.folder = folder.path() / "backups";
    request.partitions = 2;
    request.leaders = &channel;
    return control::backup_run{request, [this] { return control::backup_run::clock::time_point{waited}; }};
  }

  void finish(control::backup_run run) {
    while (auto delay = run.step())
      waited += *delay;
    CHECK_THAT(run.manifest(), Contains("p-0.parts") && Contains("p-1.parts"));
  }

  bool has_files() const { return !std::filesystem::is_empty(folder.path() / "backups"); }
};

} // namespace

TEST_CASE_METHOD(backed_up_cluster, "backup_run: the catalogue is copied last, without a delay", "[control]") {
  finish(new_run());
  CHECK(begun == std::vector<std::uint32_t>{1, 0});
  CHECK(waited == 0ms);
  CHECK(has_files());
}

TEST_CASE_METHOD(backed_up_cluster, "backup_run: a busy leader is asked again after a delay", "[control]") {
  busy_replies = 3;
  finish(new_run());
  CHECK(begun.size() == 2);
  CHECK(waited == 750ms);
}

TEST_CASE_METHOD(backed_up_cluster, "backup_run: it gives up after five tries, and leaves no files", "[control]") {
  busy_replies = 1'000;
  CHECK_THROWS_WITH(finish(new_run()), Contains("partition 1 could not be read"));
  CHECK(waited == 5 * 10s + 4 * 500ms);
  CHECK_FALSE(has_files());
}

TEST_CASE_METHOD(backed_up_cluster, "backup_run: a partition without a leader fails it", "[control]") {
  routes.leader_is({1}, 2, node_id{});
  CHECK_THROWS_WITH(finish(new_run()), Contains("partition 1 does not answer"));
  CHECK(waited == 3s);
}

TEST_CASE_METHOD(backed_up_cluster, "backup_run: a move or a stop between its steps fails it", "[control]") {
  {
    auto run = new_run();
    while (begun.empty())
      run.step();
    auto run_to_end = [&] {
      while (run.step()) {
      }
    };
    SECTION("a move") {
      slot_history = "moved";
      CHECK_THROWS_WITH(run_to_end(), Contains("an event moved"));
    }
    SECTION("a stop") {
      channel.stop();
      CHECK_THROWS_WITH(run_to_end(), "the node is stopping");
    }
  }
  CHECK_FALSE(has_files());
}

} // namespace backup_run_test
