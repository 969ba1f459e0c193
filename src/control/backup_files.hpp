// Writes the files of a backup, and explains the failures that a retry cannot fix.
#pragma once

#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>

namespace sluice::node {

/// A failure of the backup folder or its disk. It lasts until an operator acts; the message names the cause and the fix.
struct backup_storage_error : std::runtime_error {
  /// `action`: a verb such as "write".
  backup_storage_error(std::string_view action, const std::filesystem::path& path, std::error_code why);
};

/// A new file, or an existing one that is overwritten. All functions throw backup_storage_error.
class backup_file {
public:
  explicit backup_file(std::filesystem::path path);
  ~backup_file();
  backup_file(const backup_file&) = delete;
  backup_file& operator=(const backup_file&) = delete;

  void append(std::string_view bytes);
  /// Returns once everything appended is on the disk.
  void sync();

private:
  std::filesystem::path path_;
  int descriptor_;
};

/// Makes a folder's entries durable. Throws backup_storage_error.
void sync_backup_folder(const std::filesystem::path& folder);

} // namespace sluice::node
