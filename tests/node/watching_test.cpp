// What a node notices of its disk, its processor time and its certificates.
#include "node/monitoring/certificate_watch.hpp"
#include "node/monitoring/cpu_share.hpp"
#include "node/monitoring/cpu_shortage.hpp"
#include "node/monitoring/disk_pressure.hpp"
#include "support/self_signed_tls.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

#include <fstream>

namespace watching_test {

using namespace sluice;
using namespace sluice::node;
using namespace std::chrono_literals;

TEST_CASE("node: a disk that fills up is told of, then refuses joins until there is room again", "[node]") {
  constexpr std::uint64_t gib = 1ull << 30;
  constexpr std::uint64_t size = 100 * gib;
  CHECK_FALSE(disk_pressure_of(3 * gib, size, false).low);
  CHECK(disk_pressure_of(gib, size, false).low);
  CHECK_FALSE(disk_pressure_of(gib, size, false).full);
  CHECK(disk_pressure_of(gib / 5, size, false).full);
  CHECK(disk_pressure_of(gib / 3, size, true).full);
  CHECK_FALSE(disk_pressure_of(gib / 3, size, false).full);
  CHECK_FALSE(disk_pressure_of(gib / 2, size, true).full);
  CHECK_FALSE(disk_pressure_of(gib / 10, gib, false).full); // a small disk has a small reserve
  CHECK_FALSE(disk_pressure_of(0, 0, true).full);           // nobody knows
}

TEST_CASE("node: the load is that of this process, over the last minute", "[node]") {
  cpu_share share;
  cpu_share::moment at{};
  CHECK(share.percent(at, 0us, 2) == 0);
  CHECK(share.percent(at + 10s, 10s, 2) == 50);
  CHECK(share.percent(at + 20s, 30s, 2) == 75);
  CHECK(share.percent(at + 200s, 30s, 2) < 10);
  CHECK(share.percent(at + 300s, 30s, 2) == 0);
}

TEST_CASE("node: CPU time is short on a busy machine, for a process that uses it", "[node]") {
  const cpu_sample before{{}, 1s, 1'000, 5'000};
  auto after_a_second = [&](std::chrono::milliseconds used, std::uint64_t idle_ticks) {
    return cpu_shortage_between(before, {before.at + 1s, before.used + used, before.idle_ticks + idle_ticks, 5'200});
  };
  CHECK_FALSE(after_a_second(900ms, 50).is_machine_busy);
  CHECK_FALSE(after_a_second(900ms, 50).affects_process);
  CHECK(after_a_second(300ms, 49).is_machine_busy);
  CHECK_FALSE(after_a_second(300ms, 49).affects_process);
  CHECK(after_a_second(400ms, 49).affects_process);
  CHECK_FALSE(cpu_shortage_between({}, before).is_machine_busy); // the first sample
  CHECK_FALSE(cpu_shortage_between(before, {}).is_machine_busy); // /proc/stat is hidden
  CHECK(sample_cpu().all_ticks > 0);
}

namespace {

/// A certificate, its key and a CA bundle, with a `reload` that counts its calls and returns `error`.
struct watched_files {
  watched_files() {
    append_certificate(certificate, "leaf", 100);
    append_certificate(bundle, "root", 300);
    std::ofstream{key} << "key";
  }

  static void append_certificate(const std::string& file, const std::string& name, int days) {
    test::append_self_signed(file, "/dev/null", name, days);
  }

  void start(bool may_be_public_bundle = false) {
    auto reload = [this] {
      ++reloads;
      return error;
    };
    watch.add({.certificates = {certificate, bundle},
               .key = key,
               .reload = reload,
               .may_be_public_bundle = may_be_public_bundle});
    reloads = 0;
  }

  test::temp_folder folder;
  std::string certificate = (folder.path() / "node.crt").string();
  std::string bundle = (folder.path() / "ca.crt").string();
  std::string key = (folder.path() / "node.key").string();
  certificate_watch watch;
  int reloads = 0;
  std::string error;
};

} // namespace

TEST_CASE("certificates: a change of any file reloads them all, and so does a request", "[node]") {
  watched_files files;
  files.start();
  files.watch.look({});
  CHECK(files.reloads == 0);
  int expected = 0;
  for (const auto& file : {files.certificate, files.bundle, files.key}) {
    std::ofstream{file, std::ios::app} << "\n";
    files.watch.look({});
    files.watch.look({});
    CHECK(files.reloads == ++expected);
  }
  files.watch.look({}, true);
  CHECK(files.reloads == 4);
}

TEST_CASE("certificates: the earliest expiry in a chain or bundle counts, once it is in use", "[node]") {
  watched_files files;
  files.start();
  auto before = files.watch.observe();
  REQUIRE(before.size() == 2);
  CHECK(before[0].name == "/CN=leaf");
  CHECK(before[1].name == "/CN=root");

  watched_files::append_certificate(files.bundle, "intermediate", 10);
  files.error = "the key does not match";
  files.watch.look({});
  CHECK(files.watch.observe()[0].load_error == "the key does not match");
  CHECK(files.watch.observe()[1].expires == before[1].expires);

  files.error.clear();
  files.watch.look({}); // retried without another change
  auto after = files.watch.observe();
  CHECK(after[0].load_error.empty());
  CHECK(after[1].name == "/CN=intermediate");
  CHECK(std::chrono::round<std::chrono::days>(*before[1].expires - *after[1].expires).count() == 290);
}

TEST_CASE("certificates: a large bundle of public CAs has no expiry", "[node]") {
  watched_files files;
  std::ofstream{files.bundle, std::ios::app} << std::string(certificate_watch::private_bundle_bytes_max, '\n');
  files.start(true);
  CHECK(files.watch.observe()[0].expires.has_value());
  CHECK_FALSE(files.watch.observe()[1].expires.has_value());
}

} // namespace watching_test
