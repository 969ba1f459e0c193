#include "services/control/private_files.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

#include <fstream>

#include <sys/stat.h>

namespace private_files_test {

using namespace sluice;
namespace fs = std::filesystem;

namespace {

mode_t mode_of(const fs::path& path) {
  struct stat info {};

  REQUIRE(::lstat(path.c_str(), &info) == 0);
  return info.st_mode & 0777;
}

void make_open(const fs::path& path) {
  std::ofstream{path} << "something";
  REQUIRE(::chmod(path.c_str(), 0644) == 0);
}

} // namespace

TEST_CASE("private files: what an earlier version left open is closed", "[node]") {
  test::temp_folder folder;
  test::temp_folder elsewhere;
  auto data = folder.path() / "data";
  auto backup = data / "backups" / "backup-1";
  fs::create_directories(backup);
  fs::create_directories(data / "rocks");
  make_open(data / "durable");
  make_open(data / "admin.key");
  make_open(data / "rocks" / "000001.log");
  make_open(backup / "p-0.parts");
  make_open(elsewhere.path() / "mine");
  fs::create_symlink(elsewhere.path() / "mine", data / "link");
  for (const auto& p : {data, data / "rocks", data / "backups", backup})
    REQUIRE(::chmod(p.c_str(), 0755) == 0);
  CHECK(control::close_to_others(data, data / "backups") == 7);
  for (const auto& p : {data, data / "rocks", data / "backups", backup})
    CHECK(mode_of(p) == 0700);
  for (const auto& p : {data / "durable", data / "rocks" / "000001.log", backup / "p-0.parts"})
    CHECK(mode_of(p) == 0600);
  CHECK(mode_of(elsewhere.path() / "mine") == 0644);
  CHECK(mode_of(data / "admin.key") == 0644); // the node refuses to start with it
  CHECK(control::close_to_others(data, data / "backups") == 0);
}

TEST_CASE("private files: a folder of others is not taken from them", "[node]") {
  test::temp_folder folder;
  REQUIRE(::chmod(folder.path().c_str(), 0755) == 0);
  make_open(folder.path() / "notes.txt");
  fs::create_directory(folder.path() / "backup-2");
  CHECK(control::close_to_others(folder.path(), "/nowhere/backups") == 0);
  CHECK(mode_of(folder.path()) == 0755);
  CHECK(mode_of(folder.path() / "notes.txt") == 0644);
}

} // namespace private_files_test
