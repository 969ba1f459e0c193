// sluiced: runs one node until it is told to stop.
#include "api/gate/gate.hpp"
#include "base/core/assert.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "node/config/config.hpp"
#include "node/monitoring/certificate_watch.hpp"
#include "node/monitoring/log_lines.hpp"
#include "node/node.hpp"
#include "services/backup/verification.hpp"
#include "services/control/backup.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/private_files.hpp"

#include <csignal>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <memory>
#include <thread>

#include <sys/prctl.h>
#include <unistd.h>

#ifdef SLUICE_WRITES_PROFILE
extern "C" void __gcov_dump();
#endif

namespace {

constexpr int restart_signal = SIGUSR1; // the node sends it to itself

bool is_stop_signal(int received) {
  return received == SIGINT || received == SIGTERM;
}

/// Waits for the requests in flight, until the time-out or a second stop signal.
void drain(sluice::gate::gate& gate, std::chrono::seconds timeout, const sigset_t& signals) {
  gate.begin_drain();
  const timespec interval{0, 20'000'000};
  auto until = std::chrono::steady_clock::now() + timeout;
  while (gate.open_connections() > 0 && std::chrono::steady_clock::now() < until)
    if (is_stop_signal(sigtimedwait(&signals, nullptr, &interval)))
      break;
  if (auto left = gate.open_connections(); left > 0)
    sluice::logging::warn("gate.drain-cut connections={}: their requests had not finished; see --drain-timeout", left);
}

int stand_at_gate(const sluice::gate::settings& settings, const sigset_t& signals) {
  try {
    sluice::gate::gate gate{settings};
    sluice::node::certificate_watch certificates;
    if (!settings.certificate.empty())
      certificates.add({.certificates = {settings.certificate},
                        .key = settings.key,
                        .reload = [&gate] { return gate.reload_certificate(); },
                        .reloaded_event = "gate.certificate-read",
                        .kept_event = "gate.certificate-kept"});
    if (!settings.site_ca_file.empty())
      certificates.add({.certificates = {settings.site_ca_file},
                        .reload = [&gate] { return gate.reload_site_ca(); },
                        .may_be_public_bundle = true,
                        .reloaded_event = "gate.certificate-read",
                        .kept_event = "gate.certificate-kept"});
    const timespec interval{1, 0};
    int received = 0;
    while (!is_stop_signal(received = sigtimedwait(&signals, nullptr, &interval))) {
      certificates.look(sluice::wall_now(), received == SIGHUP);
      gate.look_at_rules(received == SIGHUP);
    }
    sluice::logging::info("gate.stopping connections={}", gate.open_connections());
    drain(gate, settings.drain_timeout, signals);
    sluice::logging::info("gate.stopped signal={}", received);
    return 0;
  } catch (const std::runtime_error& e) {
    sluice::logging::error("gate.can-not-start {}", e.what());
    return 1;
  }
}

/// Replaces this process with a new one of the same program, even if an upgrade has replaced its file.
[[noreturn]] void start_again(char** argv) {
  ::close_range(3, ~0U, CLOSE_RANGE_CLOEXEC); // other threads may still use them
  ::execv("/proc/self/exe", argv);
  std::cerr << "cannot restart: " << std::strerror(errno) << '\n';
  _exit(1);
}

int verify_backup(const sluice::node::config& settings) {
  try {
    return sluice::backup::verify_backup({settings.restore_source, settings.restore_identity, settings.restore_until},
                                         std::cout)
               ? 0
               : 1;
  } catch (const std::runtime_error& e) {
    std::cerr << "cannot verify: " << sluice::backup::explain(e) << '\n';
    return 1;
  }
}

} // namespace

int main(int argc, char** argv) {
  ::prctl(PR_SET_NAME, std::filesystem::path{argv[0]}.filename().c_str()); // `start_again` leaves "exe"
  auto settings = sluice::node::read_command_line(argc, argv);
  ::unsetenv(sluice::node::rejection_variable);
  if (settings.exit_after_join && settings.join_token.empty())
    return 0;
  if (settings.exit_after_join) // it serves nobody, and its certificate may come with the join
    settings.tls_certificate.clear();
  sluice::control::make_files_private();
  sluice::node::log_to_stderr(settings.name, settings.log_level, settings.log_format == "json");

  sluice::name_for_fail_stop(settings.name);

  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN); // at the file size limit the write fails instead, and the storage reports it
  if (settings.verifies_backup)
    return verify_backup(settings);

  // Block these signals in all threads, which inherit the mask: `sigwait` below receives them.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGHUP);
  if (!settings.gate)
    sigaddset(&signals, restart_signal);
  if (!settings.exit_after_restore && !settings.exit_after_join) // these can be interrupted, and repeated
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);

  if (settings.gate)
    return stand_at_gate(*settings.gate, signals);
  std::unique_ptr<sluice::node::node> node;
  try {
    node = std::make_unique<sluice::node::node>(
        settings, [] { ::kill(::getpid(), restart_signal); }, [argv] { start_again(argv); });
  } catch (const sluice::control::restart_needed&) {
    if (settings.exit_after_join)
      return 0;
    start_again(argv);
  } catch (const sluice::control::finished& e) {
    sluice::logging::info("node.finished {}", e.what());
    return 0;
  } catch (const sluice::control::start_failure& e) {
    sluice::logging::error("node.can-not-start {}", e.what());
    if (!settings.shared.is_trial || !settings.recover_unsafe.empty())
      return 1;
    ::setenv(sluice::node::rejection_variable, (settings.shared.id + ' ' + e.what()).c_str(), 1);
    start_again(argv);
  }
  int received = 0;
  while (sigwait(&signals, &received) == 0 && received == SIGHUP)
    node->reload_certificates();
  sluice::logging::info("node.stopping signal={}", received);
  // If a clean stop takes longer than 15 s, exit anyway: everything acknowledged is on disk.
  std::thread{[received, argv] {
    std::this_thread::sleep_for(std::chrono::seconds{15});
    if (received == restart_signal)
      start_again(argv);
    _exit(0);
  }}.detach();
  node->stop();
  if (received == restart_signal)
    start_again(argv);
#ifdef SLUICE_WRITES_PROFILE
  __gcov_dump(); // `_exit` does not
#endif
  _exit(0);
}
