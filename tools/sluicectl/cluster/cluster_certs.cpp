#include "sluicectl/cluster/cluster_certs.hpp"

#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/authority.hpp"
#include "sluicectl/cli/failure.hpp"

#include <cerrno>
#include <cstring>
#include <set>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::ctl {

namespace fs = std::filesystem;

namespace {

[[noreturn]] void refuse(const std::string& why) {
  throw failure{exit_code::refused, why};
}

/// Writes a new file; never overwrites one.
void write_new(const fs::path& file, const std::string& text, ::mode_t mode, made_certificates& made) {
  int fd = ::open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (fd < 0)
    refuse("cannot create " + file.string() + ": " + std::strerror(errno));
  made.files.push_back(file);
  bool kept = ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size()) && ::fsync(fd) == 0;
  auto why = errno;
  ::close(fd);
  if (kept)
    return;
  ::unlink(file.c_str());
  made.files.pop_back();
  refuse("cannot write " + file.string() + ": " + std::strerror(why));
}

crypto::authority load_authority(const fs::path& folder) {
  try {
    return crypto::read_authority(folder / "ca.crt", folder / "ca.key", wall_now());
  } catch (const std::runtime_error& e) {
    refuse(e.what());
  }
}

/// Checks names and existing files before anything is written.
void check(const fs::path& folder, const std::vector<std::string>& names) {
  std::set<std::string> seen;
  for (const auto& name : names) {
    if (!is_valid_name(name))
      refuse("'" + name + "' cannot be a node's name: use 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
    if (name == "ca")
      refuse("a node cannot be called 'ca': ca.crt and ca.key are the files of the CA; choose another name");
    if (!seen.insert(name).second)
      refuse("'" + name + "' is given twice");
    for (const char* ending : {".crt", ".key"}) {
      auto file = folder / (name + ending);
      std::error_code ignored;
      if (fs::exists(fs::symlink_status(file, ignored)))
        refuse(file.string() + " already exists; move it away to make a new one");
    }
  }
  bool certificate = fs::exists(folder / "ca.crt");
  bool key = fs::exists(folder / "ca.key");
  if (certificate != key)
    refuse((folder / (certificate ? "ca.key" : "ca.crt")).string() + " is missing: a CA needs both ca.crt and ca.key");
}

} // namespace

made_certificates make_cluster_certificates(const fs::path& folder, const std::vector<std::string>& names) {
  check(folder, names);
  std::error_code ec;
  if (fs::create_directories(folder, ec))
    fs::permissions(folder, fs::perms::owner_all, ec);
  if (ec)
    refuse("cannot create " + folder.string() + ": " + ec.message());
  made_certificates made;
  made.new_authority = !fs::exists(folder / "ca.crt");
  auto by = made.new_authority ? crypto::new_authority(wall_now()) : load_authority(folder);
  if (made.new_authority) {
    write_new(folder / "ca.key", by.key, 0600, made);
    write_new(folder / "ca.crt", by.certificate, 0644, made);
  }
  for (const auto& name : names) {
    auto key = crypto::new_private_key();
    auto certificate = crypto::issue_certificate(by, crypto::public_key_of(key), name, wall_now());
    write_new(folder / (name + ".key"), key, 0600, made);
    write_new(folder / (name + ".crt"), certificate, 0644, made);
  }
  return made;
}

} // namespace sluice::ctl
