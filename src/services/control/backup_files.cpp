#include "services/control/backup_files.hpp"

#include <cerrno>
#include <utility>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::control {

namespace {

std::error_code last_file_error() {
  return {errno, std::generic_category()};
}

const char* fix_for_backup_folder(std::error_code why) {
  switch (why.value()) {
  case ENOSPC:
  case EDQUOT:
    return "free space on that disk, for example by deleting old backups, or set `backups` to a folder on another disk";
  case EFBIG:
    return "raise the node's file size limit, or set `backups` to a file system that allows larger files";
  case EACCES:
  case EPERM:
    return "create the backup folder, and make the user this node runs as its owner";
  case EROFS:
    return "mount the file system writable; under systemd, create the backup folder and add it to the service's "
           "ReadWritePaths";
  case ENOENT:
  case ENOTDIR:
  case EEXIST:
  case ELOOP:
  case ENAMETOOLONG:
    return "check that the `backups` setting names a folder, and that its disk is mounted";
  case EMFILE:
  case ENFILE:
    return "raise the node's limit on open files";
  default:
    return "check that disk and the kernel's log, or set `backups` to a folder on another disk";
  }
}

} // namespace

backup_storage_error::backup_storage_error(std::string_view action, const std::filesystem::path& path,
                                           std::error_code why)
    : std::runtime_error{"cannot " + std::string{action} + ' ' + path.string() + ": " + why.message() + "; " +
                         fix_for_backup_folder(why)} {}

backup_storage_error::backup_storage_error(const std::filesystem::path& path, const age_error& why)
    : std::runtime_error{"cannot write the encrypted file " + path.string() + ": " + why.what()} {}

backup_file::backup_file(std::filesystem::path path, const std::vector<std::string>& recipients)
    : path_{std::move(path)}, descriptor_{::open(path_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600)} {
  if (descriptor_ < 0) {
    auto why = last_file_error();
    throw backup_storage_error{"create", path_, why};
  }
  if (recipients.empty())
    return;
  std::vector<std::string> arguments{"--encrypt"};
  for (const auto& recipient : recipients)
    arguments.push_back("--recipient=" + recipient);
  try {
    encryption_.emplace(std::move(arguments), descriptor_, age_process::direction::to_file);
  } catch (const age_error& e) {
    ::close(descriptor_);
    throw backup_storage_error{path_, e};
  }
}

backup_file::~backup_file() {
  ::close(descriptor_);
}

void backup_file::append(std::string_view bytes) {
  while (!bytes.empty()) {
    auto written = ::write(encryption_ ? encryption_->pipe() : descriptor_, bytes.data(), bytes.size());
    if (written >= 0)
      bytes.remove_prefix(static_cast<std::size_t>(written));
    else if (auto why = last_file_error(); why != std::errc::interrupted) {
      if (encryption_)
        sync(); // age has ended, and its message has the cause
      throw backup_storage_error{"write", path_, why};
    }
  }
}

void backup_file::sync() {
  try {
    if (encryption_)
      encryption_->finish();
  } catch (const age_error& e) {
    throw backup_storage_error{path_, e};
  }
  if (::fsync(descriptor_) != 0) {
    auto why = last_file_error();
    throw backup_storage_error{"write", path_, why};
  }
}

backup_reader::backup_reader(std::filesystem::path path, const std::filesystem::path& identity)
    : path_{std::move(path)}, descriptor_{::open(path_.c_str(), O_RDONLY | O_CLOEXEC)} {
  if (descriptor_ < 0)
    throw std::runtime_error{path_.string() + ": " + last_file_error().message()};
  if (identity.empty())
    return;
  try {
    decryption_.emplace(
        std::vector<std::string>{"--decrypt", "--identity=" + std::filesystem::absolute(identity).string()},
        descriptor_, age_process::direction::from_file);
  } catch (const age_error&) {
    ::close(descriptor_);
    throw;
  }
}

backup_reader::~backup_reader() {
  ::close(descriptor_);
}

bool backup_reader::read(char* to, std::size_t size) {
  while (size > 0) {
    auto got = ::read(decryption_ ? decryption_->pipe() : descriptor_, to, size);
    if (got == 0)
      break;
    if (got > 0) {
      to += got;
      size -= static_cast<std::size_t>(got);
    } else if (auto why = last_file_error(); why != std::errc::interrupted) {
      throw std::runtime_error{path_.string() + ": " + why.message()};
    }
  }
  try {
    if (size > 0 && decryption_)
      decryption_->finish();
  } catch (const age_error& e) {
    throw std::runtime_error{path_.string() + ": cannot be decrypted (" + e.what() +
                             "); --restore-identity must name a readable file with the private key of a recipient"};
  }
  return size == 0;
}

void sync_backup_folder(const std::filesystem::path& folder) {
  int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  auto why = descriptor < 0 || ::fsync(descriptor) != 0 ? last_file_error() : std::error_code{};
  if (descriptor >= 0)
    ::close(descriptor);
  if (why)
    throw backup_storage_error{"write", folder, why};
}

} // namespace sluice::control
