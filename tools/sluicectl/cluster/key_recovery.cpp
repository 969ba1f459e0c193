// key recover: replaces a lost admin key.
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "services/control/key_request.hpp"
#include "sluicectl/cli/failure.hpp"
#include "sluicectl/cli/private_file.hpp"
#include "sluicectl/cluster/key_commands.hpp"

#include <cerrno>
#include <cstring>
#include <optional>
#include <thread>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace sluice::ctl {

namespace {

/// The user that the folder's node runs as. Every node has a cluster.key, which only that user may read.
uid_t user_of_node(const std::filesystem::path& data) {
  struct stat info {};

  if (::stat((data / "cluster.key").c_str(), &info) == 0)
    return info.st_uid;
  throw failure{exit_code::refused,
                errno == EACCES
                    ? "cannot open " + data.string() + "; run this command as root, or as the folder's owner"
                    : data.string() + " is not the data folder of a node: it has no cluster.key"};
}

/// Replaces an earlier request that the node has not read yet.
void write_key_request(const std::filesystem::path& request, uid_t user, const std::string& hash) {
  auto temporary = request.string() + '.' + hash.substr(0, 8);
  new_private_file file{temporary};
  if (!file.give_to(user) || !file.write_line(hash) || ::rename(temporary.c_str(), request.c_str()) != 0)
    throw failure{exit_code::refused, "cannot write " + request.string() + ": " + std::strerror(errno)};
  file.keep();
}

/// Whether a running node consumes the request within a few seconds.
bool await_key_request(const std::filesystem::path& request) {
  auto until = std::chrono::steady_clock::now() + std::chrono::seconds{3};
  for (std::error_code failed; std::filesystem::exists(request, failed) || failed;) {
    if (std::chrono::steady_clock::now() >= until)
      return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{50});
  }
  return true;
}

} // namespace

void recover_key(const settings& s, const std::filesystem::path& data, const std::filesystem::path& output) {
  auto user = user_of_node(data);
  auto key = "slk_" + base32(crypto::random_bytes<25>());
  auto hash = crypto::sha256_hex(key);
  auto name = control::recovered_key_name(hash);
  std::optional<new_private_file> file;
  if (!output.empty() && !file.emplace(output).write_line(key))
    throw failure{exit_code::refused, "cannot write " + output.string() + ": " + std::strerror(errno)};
  auto request = data / control::key_request_file;
  write_key_request(request, user, hash);
  if (file)
    file->keep();
  if (!s.json) // before the wait, which the operator may interrupt
    put_line(file ? name + ": saved in " + output.string() : key);
  bool is_active = await_key_request(request);
  if (!s.json) {
    say("sluicectl: the admin key '" + name + "' " +
        (is_active ? "is valid" : "becomes valid once this node runs and its cluster has a majority") +
        ". The lost key stays valid until you delete it: sluicectl key list, then sluicectl key delete NAME");
    return;
  }
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("name", name).field("role", "admin").field("active", is_active);
  w.field(file ? "file" : "key", file ? output.string() : key).end_object();
  put_line(text);
}

} // namespace sluice::ctl
