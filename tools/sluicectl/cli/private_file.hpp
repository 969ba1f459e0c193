// Files for keys and personal data.
#pragma once

#include "sluicectl/cli/failure.hpp"
#include "sluicectl/cli/output.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string>
#include <string_view>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::ctl {

/// A new file that only its owner can read. It is removed again unless `keep` is called.
class new_private_file {
public:
  explicit new_private_file(std::filesystem::path path)
      : path_{std::move(path)}, descriptor_{::open(path_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)} {
    if (descriptor_ < 0)
      throw failure{exit_code::refused, "cannot create " + path_.string() + ": " + std::strerror(errno)};
  }

  ~new_private_file() {
    ::close(descriptor_);
    if (!is_kept_)
      ::unlink(path_.c_str());
  }

  new_private_file(const new_private_file&) = delete;
  new_private_file& operator=(const new_private_file&) = delete;

  /// False if that fails; see `errno`.
  bool write(std::string_view bytes) const {
    while (!bytes.empty()) {
      auto written = ::write(descriptor_, bytes.data(), bytes.size());
      if (written <= 0)
        return false;
      bytes.remove_prefix(static_cast<std::size_t>(written));
    }
    return true;
  }

  /// Returns once the line and all before it are on the disk; false if that fails.
  bool write_line(const std::string& text) const { return write(text + "\n") && ::fsync(descriptor_) == 0; }

  bool give_to(uid_t user) const { return ::fchown(descriptor_, user, static_cast<gid_t>(-1)) == 0; }

  void keep() { is_kept_ = true; }

private:
  std::filesystem::path path_;
  int descriptor_;
  bool is_kept_ = false;
};

/// Writes a new private file, and says so.
inline void save_private_file(const std::string& path, std::string_view bytes) {
  new_private_file file{path};
  if (!file.write(bytes))
    throw failure{exit_code::refused, "cannot write " + path + ": " + std::strerror(errno)};
  file.keep();
  say("wrote " + printable(path));
}

} // namespace sluice::ctl
