#include "services/control/backup.hpp"
#include "services/control/backup_files.hpp"
#include "services/control/backup_run.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace backup_files_test {

using namespace sluice;
using Catch::Contains;

TEST_CASE("backup files: each lasting failure names its path, its cause and its fix", "[control]") {
  auto [cause, fix] = GENERATE(table<std::errc, std::string>({{std::errc::no_space_on_device, "free space"},
                                                              {std::errc::permission_denied, "its owner"},
                                                              {std::errc::read_only_file_system, "ReadWritePaths"},
                                                              {std::errc::not_a_directory, "names a folder"},
                                                              {std::errc::file_too_large, "file size limit"},
                                                              {std::errc::io_error, "check that disk"}}));
  auto why = std::make_error_code(cause);
  std::string message = control::backup_storage_error{"write", "/srv/backups/p-0.parts", why}.what();
  CHECK_THAT(message, Contains("cannot write /srv/backups/p-0.parts: " + why.message()) && Contains(fix));
  CHECK_THAT(message, !Contains("try again"));
}

TEST_CASE("backup files: a full disk is reported as such", "[control]") {
  control::backup_file full{"/dev/full"};
  CHECK_THROWS_WITH(full.append("data"), Contains("No space left on device; free space"));
}

TEST_CASE("backup files: an unusable folder fails a backup and the list, and a missing one is empty", "[control]") {
  test::temp_folder folder;
  control::backup_file{folder.path() / "file"}.sync();
  control::backup_request request;
  request.folder = folder.path() / "file" / "backups";
  CHECK_THROWS_AS(control::backup_run{request}, control::backup_storage_error);
  CHECK_THROWS_AS(control::list_backups(request.folder), control::backup_storage_error);
  CHECK_THAT(control::list_backups(folder.path() / "missing"), Contains(R"("backups":[])"));
}

} // namespace backup_files_test
