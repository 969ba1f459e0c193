// What a node notices of its disk, its processor time and its certificates.
#include "node/certificate_watch.hpp"
#include "node/cpu_share.hpp"
#include "node/disk_pressure.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

#include <cstdlib>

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

TEST_CASE("node: a certificate's end is told weeks ahead, and a new file is read by itself", "[node]") {
  test::temp_folder folder;
  auto file = (folder.path() / "node.crt").string();
  auto make = [&](const std::string& days) {
    auto command =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout /dev/null -out " +
        file + " -days " + days + " 2>/dev/null";
    REQUIRE(std::system(command.c_str()) == 0); // NOLINT(cert-env33-c,concurrency-mt-unsafe)
  };
  make("10");
  int read = -1; // once at first
  certificate_watch watch;
  watch.add(file, [&] { return ++read == 1 ? std::string{"the key is of another one"} : std::string{}; });
  auto now = std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now());
  REQUIRE(watch.warnings(now).size() == 1);
  CHECK(watch.warnings(now)[0].find(" ends on ") != std::string::npos);
  CHECK(watch.warnings(now + 240h)[0].find(" ended on ") != std::string::npos);
  watch.look(now);
  CHECK(read == 0);
  make("100");
  std::filesystem::last_write_time(file, std::filesystem::last_write_time(file) + 5s);
  watch.look(now); // the key follows a moment later
  REQUIRE(watch.warnings(now).size() == 1);
  CHECK(watch.warnings(now)[0].find("the key is of another one") != std::string::npos);
  watch.look(now);
  CHECK(watch.warnings(now).empty());
  watch.look(now);
  CHECK(read == 2);
}

} // namespace watching_test
