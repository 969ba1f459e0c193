// Writes and reads the files of a backup, and explains the failures that a retry cannot fix.
#pragma once

#include "services/control/age_process.hpp"

#include <filesystem>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace sluice::control {

/// A failure of the backup folder or its disk. It lasts until an operator acts; the message names the cause and the fix.
struct backup_storage_error : std::runtime_error {
  /// `action`: a verb such as "write".
  backup_storage_error(std::string_view action, const std::filesystem::path& path, std::error_code why);
  backup_storage_error(const std::filesystem::path& path, const age_error& why);
};

/// A new file, or an existing one that is overwritten. All functions throw backup_storage_error.
class backup_file {
public:
  /// With `recipients`, which are age's public keys, the content is encrypted for each of them.
  explicit backup_file(std::filesystem::path path, const std::vector<std::string>& recipients = {});
  ~backup_file();
  backup_file(const backup_file&) = delete;
  backup_file& operator=(const backup_file&) = delete;

  void append(std::string_view bytes);
  /// Returns once everything appended is on the disk. Nothing may be appended afterwards.
  void sync();

private:
  std::filesystem::path path_;
  int descriptor_;
  std::optional<age_process> encryption_;
};

/// Reads a backup's file from start to end. All functions throw std::runtime_error.
class backup_reader {
public:
  /// With an `identity`, which is a file with age's private keys, the content is decrypted.
  backup_reader(std::filesystem::path path, const std::filesystem::path& identity);
  ~backup_reader();
  backup_reader(const backup_reader&) = delete;
  backup_reader& operator=(const backup_reader&) = delete;

  /// False: the file has ended before `size` bytes.
  bool read(char* to, std::size_t size);

private:
  std::filesystem::path path_;
  int descriptor_;
  std::optional<age_process> decryption_;
};

/// Makes a folder's entries durable. Throws backup_storage_error.
void sync_backup_folder(const std::filesystem::path& folder);

} // namespace sluice::control
