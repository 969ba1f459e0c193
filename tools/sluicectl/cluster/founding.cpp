// Starts the first node of a cluster: a new one, one from a backup, or the survivor of a lost majority. The work is done
// by sluiced, which replaces this process.
#include "sluicectl/cli/commands.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iterator>

#include <unistd.h>

namespace sluice::ctl {

namespace {

/// sluiced is in the same folder as this program.
std::filesystem::path daemon_path() {
  std::error_code failed;
  auto self = std::filesystem::read_symlink("/proc/self/exe", failed);
  return failed ? std::filesystem::path{"sluiced"} : self.parent_path() / "sluiced";
}

} // namespace

void become_sluiced(std::vector<std::string> words, const std::vector<std::string>& more) {
  auto program = daemon_path().string();
  words.insert(words.begin(), program);
  words.insert(words.end(), more.begin(), more.end());
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (auto& w : words)
    arguments.push_back(w.data());
  arguments.push_back(nullptr);
  ::execv(program.c_str(), arguments.data());
  throw failure{exit_code::refused, "cannot run " + program + ": " + std::strerror(errno)};
}

void init_cluster(const std::filesystem::path& data, const std::vector<std::string>& options) {
  if (std::filesystem::exists(data) && !std::filesystem::is_empty(data))
    throw failure{exit_code::refused, data.string() +
                                          " is not empty; if it belongs to a node, start that with: sluiced --data " +
                                          data.string()};
  say("sluicectl: bootstrapping a new cluster on this node; add more nodes with: sluicectl cluster token");
  become_sluiced({"--data", data.string()}, options);
}

void recover_cluster(const std::filesystem::path& data, const std::string& cluster, bool unsafe,
                     const std::vector<std::string>& options) {
  if (!unsafe)
    throw failure{
        exit_code::usage,
        "recovery discards all data that only the lost nodes held, and rejects those nodes if they return. If they "
        "are permanently lost, confirm with --unsafe"};
  if (!std::filesystem::exists(data / "rocks"))
    throw failure{exit_code::refused, data.string() + " is not a node's data folder"};
  // A recovery serves nobody, so it must not depend on the default port being free.
  become_sluiced({"--data", data.string(), "--listen", "127.0.0.1:0", "--recover-unsafe", cluster}, options);
}

} // namespace sluice::ctl
