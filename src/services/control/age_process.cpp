#include "services/control/age_process.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <fstream>
#include <sstream>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

namespace sluice::control {

namespace {

/// Returns an error number. The child gets neither the node's sockets nor its blocked signals.
int spawn_age(std::vector<std::string> arguments, const std::array<int, 3>& streams, pid_t& child) {
  arguments.insert(arguments.begin(), "age");
  std::vector<char*> words;
  words.reserve(arguments.size() + 1);
  for (auto& word : arguments)
    words.push_back(word.data());
  words.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  for (std::size_t i = 0; i < streams.size(); ++i)
    posix_spawn_file_actions_adddup2(&actions, streams[i], static_cast<int>(i));
  posix_spawn_file_actions_addclosefrom_np(&actions, static_cast<int>(streams.size()));
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t none;
  sigemptyset(&none);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
  int failure = ::posix_spawnp(&child, words.front(), &actions, &attributes, words.data(), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  return failure;
}

bool has_succeeded(pid_t child) {
  int status = 0;
  while (::waitpid(child, &status, 0) < 0)
    if (errno != EINTR)
      return false;
  return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

/// One on each line.
std::string plain_keys_in(std::string text) {
  constexpr std::string_view prefix = "AGE-SECRET-KEY-1";
  constexpr std::size_t key_size = 74;
  std::erase(text, '\0'); // of UTF-16
  std::string keys;
  for (auto at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at + 1))
    keys += text.substr(at, key_size) + '\n';
  return keys;
}

} // namespace

age_identity::age_identity(const std::filesystem::path& file) : path_{std::filesystem::absolute(file)} {
  std::ostringstream text;
  if (!(text << std::ifstream{file, std::ios::binary}.rdbuf()))
    throw age_error{"the key file " + file.string() + " is missing, empty or not readable"};
  auto keys = plain_keys_in(text.str());
  if (keys.empty())
    return;
  copy_ = ::memfd_create("age-identity", MFD_CLOEXEC);
  if (::write(copy_, keys.data(), keys.size()) == std::ssize(keys))
    path_ = "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(copy_);
}

age_identity::~age_identity() {
  if (copy_ >= 0)
    ::close(copy_);
}

age_process::age_process(std::vector<std::string> arguments, int file, direction way)
    : messages_{::memfd_create("age", MFD_CLOEXEC)} {
  std::array<int, 2> ends{-1, -1};
  int failure = messages_ < 0 || ::pipe2(ends.data(), O_CLOEXEC) != 0 ? errno : 0;
  bool writes = way == direction::to_file;
  if (failure == 0)
    failure = spawn_age(std::move(arguments), {writes ? ends[0] : file, writes ? file : ends[1], messages_}, child_);
  pipe_ = ends[writes ? 1 : 0];
  ::close(ends[writes ? 0 : 1]);
  if (failure == 0)
    return;
  ::close(pipe_);
  ::close(messages_);
  throw age_error{"cannot run the program age: " + std::generic_category().message(failure) +
                  (failure == ENOENT ? "; install the package age" : "")};
}

age_process::~age_process() {
  if (child_ != 0) {
    ::close(pipe_);
    ::kill(child_, SIGKILL);
    has_succeeded(child_);
  }
  ::close(messages_);
}

void age_process::finish() {
  if (child_ == 0)
    return;
  ::close(std::exchange(pipe_, -1));
  if (has_succeeded(std::exchange(child_, 0)))
    return;
  std::string text(500, '\0');
  auto size = ::pread(messages_, text.data(), text.size(), 0);
  text.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
  throw age_error{text.empty() ? "the program age was ended" : text.substr(0, text.find('\n'))};
}

} // namespace sluice::control
