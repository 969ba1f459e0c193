#include "sluicectl/cluster/local_machine.hpp"

#include "sluicectl/cli/failure.hpp"
#include "sluicectl/cli/output.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <memory>

#include <grp.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace sluice::ctl {

namespace {

std::string numeric_host(const sockaddr* address, socklen_t size) {
  std::array<char, NI_MAXHOST> text{};
  ::getnameinfo(address, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
  return text.data();
}

} // namespace

unix_user service_user() {
  const auto* found = ::getpwnam("sluice");
  if (found == nullptr)
    throw failure{exit_code::refused, "there is no user 'sluice'; install the Debian package, or give --config"};
  return {found->pw_uid, found->pw_gid};
}

unix_user owner_of(const std::filesystem::path& path) {
  struct stat info {};

  return ::stat(path.c_str(), &info) == 0 ? unix_user{info.st_uid, info.st_gid} : unix_user{::geteuid(), ::getegid()};
}

bool run_as(const unix_user& who, const std::function<void()>& task) {
  auto child = ::fork();
  if (child != 0) {
    int status = 0;
    return child > 0 && ::waitpid(child, &status, 0) == child && status == 0;
  }
  try {
    if (who.user != ::geteuid() &&
        (::setgroups(1, &who.group) != 0 || ::setgid(who.group) != 0 || ::setuid(who.user) != 0))
      throw failure{exit_code::refused, "cannot act as the node's user; run this command as root"};
    task();
    ::_exit(0);
  } catch (const std::exception& e) {
    say(std::string{"sluicectl: "} + e.what());
    ::_exit(1);
  }
}

bool has_systemd() {
  return ::access("/run/systemd/system", F_OK) == 0;
}

bool run_program(std::vector<std::string> arguments) {
  std::vector<char*> words(arguments.size() + 1);
  for (std::size_t i = 0; i < arguments.size(); ++i)
    words[i] = arguments[i].data();
  return run_as({::geteuid(), ::getegid()}, [&] {
    ::execvp(words.front(), words.data());
    throw failure{exit_code::refused, std::strerror(errno)};
  });
}

void control_service(const std::string& action) {
  if (!run_program({"systemctl", "--quiet", action, "sluiced"}))
    throw failure{exit_code::refused, "systemctl " + action + " has failed; see: journalctl -u sluiced"};
}

std::string host_name() {
  std::array<char, 256> text{};
  ::gethostname(text.data(), text.size() - 1);
  std::string name = text.data();
  return name.substr(0, name.find('.'));
}

/// Connecting a UDP socket sends nothing.
std::string address_towards(const host_port& peer) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  std::string own;
  if (::getaddrinfo(peer.host.c_str(), std::to_string(peer.port).c_str(), &wanted, &found) == 0) {
    sockaddr_storage storage{};
    auto* local = reinterpret_cast<sockaddr*>(&storage);
    socklen_t size = sizeof(storage);
    int probe = ::socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (::connect(probe, found->ai_addr, found->ai_addrlen) == 0 && ::getsockname(probe, local, &size) == 0)
      own = numeric_host(local, size);
    ::close(probe);
    ::freeaddrinfo(found);
  }
  if (own.empty())
    throw failure{exit_code::unreachable,
                  "this machine has no route to " + peer.host + "; check --join and the network"};
  return own;
}

std::string only_address() {
  ifaddrs* first = nullptr;
  std::vector<std::string> all;
  std::string list;
  if (::getifaddrs(&first) == 0) {
    for (const auto* one = first; one != nullptr; one = one->ifa_next)
      if (one->ifa_addr != nullptr && one->ifa_addr->sa_family == AF_INET &&
          (one->ifa_flags & (IFF_UP | IFF_LOOPBACK)) == IFF_UP)
        list += (list.empty() ? ": " : ", ") + all.emplace_back(numeric_host(one->ifa_addr, sizeof(sockaddr_in)));
    ::freeifaddrs(first);
  }
  if (all.size() != 1)
    throw failure{exit_code::usage, "give --address, at which the other nodes reach this machine. It has " +
                                        std::to_string(all.size()) + " IPv4 addresses" + list};
  return all.front();
}

} // namespace sluice::ctl
