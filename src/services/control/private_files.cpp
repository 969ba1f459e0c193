#include "services/control/private_files.hpp"

#include "base/logging/logging.hpp"

#include <cerrno>
#include <cstring>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace sluice::control {

namespace {

namespace fs = std::filesystem;

constexpr mode_t others = 077;
constexpr const char* store_folder = "rocks"; // the folder that storage::rocks_store creates

/// Removes other users' access to one path; returns 1 if it did. Skips symbolic links: their target may be anybody's.
std::size_t close_one(const fs::path& path) {
  struct stat info {};

  if (::lstat(path.c_str(), &info) != 0 || S_ISLNK(info.st_mode) || (info.st_mode & others) == 0)
    return 0;
  if (::chmod(path.c_str(), info.st_mode & 07777 & ~others) == 0)
    return 1;
  logging::warn("node.readable-by-others path={} why={}: change its owner to the user this node runs as", path.string(),
                std::strerror(errno));
  return 0;
}

/// Does the same for the files directly in a folder. Skips key files: others may have read them already, so
/// identity.cpp refuses to start instead.
std::size_t close_files(const fs::path& folder) {
  std::size_t closed = 0;
  std::error_code failed;
  for (fs::directory_iterator at{folder, failed}, end; !failed && at != end; at.increment(failed)) {
    std::error_code unknown;
    if (fs::is_regular_file(at->symlink_status(unknown)) && at->path().extension() != ".key")
      closed += close_one(at->path());
  }
  return closed;
}

} // namespace

void make_files_private() {
  ::umask(others);
}

std::size_t close_to_others(const fs::path& data, const fs::path& backups) {
  std::size_t closed = 0;
  std::error_code failed;
  bool has_store = fs::exists(data / store_folder, failed);
  if (has_store || fs::is_empty(data, failed))
    closed += close_one(data);
  if (has_store)
    closed += close_files(data) + close_one(data / store_folder) + close_files(data / store_folder);
  if (backups.parent_path() == data)
    closed += close_one(backups);
  for (fs::directory_iterator at{backups, failed}, end; !failed && at != end; at.increment(failed)) {
    std::error_code unknown;
    if (!at->path().filename().string().starts_with("backup-") || !fs::is_directory(at->symlink_status(unknown)))
      continue;
    closed += close_one(at->path()) + close_files(at->path());
  }
  return closed;
}

std::string not_for_us(const fs::path& data) {
  auto why = [](const fs::path& path, int wanted) {
    return ::faccessat(AT_FDCWD, path.c_str(), wanted, AT_EACCESS) == 0 || errno == ENOENT
               ? std::string{}
               : path.string() + ": " + std::strerror(errno);
  };
  for (const auto& folder : {data, data / store_folder})
    if (auto wrong = why(folder, R_OK | W_OK | X_OK); !wrong.empty())
      return wrong;
  std::error_code failed;
  for (fs::directory_iterator at{data / store_folder, failed}, end; !failed && at != end; at.increment(failed))
    if (auto wrong = why(at->path(), R_OK); !wrong.empty())
      return wrong;
  return {};
}

} // namespace sluice::control
