#include "platform/configuration/folder.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <iterator>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::configuration {

namespace fs = std::filesystem;

namespace {

void sync_folder(const fs::path& path) {
  if (int descriptor = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC); descriptor >= 0) {
    ::fsync(descriptor);
    ::close(descriptor);
  }
}

void create_private(const fs::path& path) {
  if (!fs::create_directories(path))
    return;
  fs::permissions(path, fs::perms::owner_all);
  sync_folder(path.parent_path());
}

} // namespace

std::optional<std::string> read_file(const fs::path& file) {
  std::error_code ignored;
  std::ifstream in{file, std::ios::binary};
  if (!in || fs::is_directory(file, ignored))
    return std::nullopt;
  return std::string{std::istreambuf_iterator<char>{in}, {}};
}

void write_file(const fs::path& file, std::string_view text) {
  auto temporary = file.string() + ".new";
  ::unlink(temporary.c_str()); // with O_EXCL, no symbolic link is followed
  int descriptor = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (descriptor < 0)
    throw std::runtime_error{"cannot write " + temporary + ": " + std::strerror(errno)};
  bool is_written = ::write(descriptor, text.data(), text.size()) == std::ssize(text) && ::fsync(descriptor) == 0;
  ::close(descriptor);
  if (!is_written || ::rename(temporary.c_str(), file.c_str()) != 0)
    throw std::runtime_error{"cannot write " + file.string() + ": " + std::strerror(errno)};
  sync_folder(file.parent_path());
}

values folder::read(const std::string& id) const {
  values all;
  for (const auto& entry : fs::directory_iterator{file_of(id, "")}) {
    auto value = read_file(entry.path());
    if (!value)
      throw std::runtime_error{"cannot read " + entry.path().string()};
    if (auto name = entry.path().filename().string(); is_shared(name))
      all[name] = *value;
  }
  return all;
}

void folder::unpack(const bundle& b) const {
  create_private(path_);
  create_private(file_of(b.id, "").parent_path());
  for (const auto& [name, value] : b.values)
    write_file(file_of(b.id, name), value);
}

void folder::stage(const bundle& b) const {
  if (b.id == current()) {
    fs::remove(path_ / "next");
    for (const auto& [name, value] : b.values)
      if (read_file(file_of(b.id, name)) != value) // it was damaged
        write_file(file_of(b.id, name), value);
  } else if (b.id != next()) {
    unpack(b);
    write_file(path_ / "next", b.id);
  }
}

void folder::commit(const std::string& id) const {
  write_file(path_ / "current", id);
  fs::remove(path_ / "next");
  for (const auto& entry : fs::directory_iterator{path_})
    if (auto name = entry.path().filename().string(); name.starts_with("settings-") && name != "settings-" + id)
      fs::remove_all(entry.path());
}

bool folder::renew_certificate(const bundle& b, const std::string& node, wall_time now) const {
  auto own = read_file(certificate_file()).value_or("");
  if (crypto::is_renewal_due(own, b.signer(), node, now)) {
    auto key = crypto::new_private_key();
    own = key + crypto::issue_certificate(b.signer(), crypto::public_key_of(key), node, now);
  } else if (read_file(authorities_file()) == b.trusted()) {
    return false;
  }
  write_certificate(b.trusted(), own);
  return true;
}

void folder::write_certificate(const std::string& authorities, const std::string& key_and_certificate) const {
  create_private(path_);
  write_file(certificate_file(), key_and_certificate);
  write_file(authorities_file(), authorities); // last, since it says that the node has a certificate
}

void folder::install(const bundle& b, const std::string& node, wall_time now) const {
  renew_certificate(b, node, now);
  unpack(b);
  commit(b.id);
}

} // namespace sluice::configuration
