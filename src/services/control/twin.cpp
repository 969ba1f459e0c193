#include "services/control/twin.hpp"

#include "base/logging/logging.hpp"
#include "services/control/folder_lock.hpp"

#include <cerrno>
#include <cstddef>
#include <cstring>
#include <string>

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

namespace sluice::control {

disk_lock::disk_lock(std::uint64_t disk) {
  // An abstract socket name: it has no file, is unique within the network namespace, and ends with the process.
  sockaddr_un name{};
  name.sun_family = AF_UNIX;
  auto text = "sluice-disk-" + std::to_string(disk);
  std::memcpy(name.sun_path + 1, text.data(), text.size());
  auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + 1 + text.size());
  socket_ = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (socket_ >= 0 && ::bind(socket_, reinterpret_cast<const sockaddr*>(&name), size) != 0)
    is_taken_ = errno == EADDRINUSE;
}

disk_lock::~disk_lock() {
  if (socket_ >= 0)
    ::close(socket_);
}

home_folder::home_folder(const std::filesystem::path& data, storage::log_store& store) : data_{data}, store_{store} {
  struct stat info {};

  if (::stat(data_.c_str(), &info) == 0)
    here_ = std::to_string(info.st_ino); // not the device number, which may change at each boot
  auto before = store_.get_fact("folder");
  is_copy_ = before && *before != here_;
}

void home_folder::refuse() {
  if (!is_copy_)
    throw start_failure{"another process is running as this node, on a copy of the data folder " + data_.string() +
                        ". Together they would sell the same seats twice: stop that process, and delete its folder"};
  store_.put_fact(outdated_fact, "1");
  throw start_failure{
      "the data folder " + data_.string() +
      " is a copy, and another process is running on the original; together they would sell the same seats twice. To "
      "add a node, start with an empty folder and a token from `sluicectl cluster token`. To move the node, stop that "
      "process and copy its folder again. To try something with its data, restore a backup (`sluicectl backup "
      "restore`)"};
}

void home_folder::settle() {
  if (store_.get_fact(outdated_fact) == "1")
    throw start_failure{
        "the data folder " + data_.string() +
        " was copied while its node was running: seats sold after that are missing here, and would be sold again. "
        "Start the original, or stop it and copy it again. If the original is lost for good, see `sluicectl cluster "
        "recover --help`"};
  if (is_copy_)
    logging::warn("node.copied data={}: this folder was copied or restored; if its node kept running after that, its "
                  "later sales are missing here",
                  data_.string());
  store_.put_fact("folder", here_);
}

} // namespace sluice::control
