// Encrypts and decrypts through the program age (https://age-encryption.org). The plain text passes through a pipe, and
// never reaches a disk.
#pragma once

#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

#include <sys/types.h>

namespace sluice::control {

struct age_error : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A file of private keys as age can read it. age rejects the byte order mark or the blanks that a pasted key may have, so it
/// gets a copy in memory. A file without plain keys, such as one with a passphrase, is passed on as it is.
class age_identity {
public:
  /// Throws age_error.
  explicit age_identity(const std::filesystem::path& file);
  ~age_identity();
  age_identity(const age_identity&) = delete;
  age_identity& operator=(const age_identity&) = delete;

  const std::filesystem::path& path() const { return path_; }

private:
  std::filesystem::path path_;
  int copy_ = -1;
};

/// The constructor and `finish` throw age_error. The process that uses it must ignore SIGPIPE.
class age_process {
public:
  enum class direction : bool { to_file, from_file };

  /// Runs age between the open `file` and a pipe.
  age_process(std::vector<std::string> arguments, int file, direction way);
  /// Kills an unfinished process.
  ~age_process();
  age_process(const age_process&) = delete;
  age_process& operator=(const age_process&) = delete;

  /// To write the plain text to, or to read it from.
  int pipe() const { return pipe_; }

  /// Closes the pipe and waits. Throws with age's message unless it succeeded.
  void finish();

private:
  pid_t child_ = 0;
  int pipe_ = -1;
  int messages_ = -1;
};

} // namespace sluice::control
