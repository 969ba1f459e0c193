#include "actors/fault_journal.hpp"

#include "base/core/at_work.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstring>
#include <ctime>
#include <new>
#include <system_error>

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

namespace sluice::actors {

struct fault_journal::content {
  using text = std::array<char, 256>;

  static constexpr std::uint64_t present_layout = 1;

  std::uint64_t layout;
  std::int64_t booted_ms;
  text build;
  std::uint64_t start;
  std::array<log_index, 256> completed; // by partition: no later entry was ever completed here
  int signal;                           // 0: no fault
  fault_site site;
  text cause;
};

namespace {

constexpr auto unknown_index = ~log_index{0};

std::atomic<fault_journal::content*> open_journal{nullptr};

void copy_text(const char* from, fault_journal::content::text& to) {
  to.fill('\0');
  for (std::size_t i = 0; i + 1 < to.size() && from[i] != '\0'; ++i)
    to[i] = from[i] >= ' ' && from[i] <= '~' ? from[i] : '?';
}

std::string text_in(const fault_journal::content::text& from) {
  return {from.begin(), std::ranges::find(from, '\0')};
}

/// Identifies this boot of the machine. The kernel's boot id is hidden from a sandboxed service.
std::int64_t boot_time_ms() {
  timespec wall{};
  timespec uptime{};
  ::clock_gettime(CLOCK_REALTIME, &wall);
  ::clock_gettime(CLOCK_BOOTTIME, &uptime);
  return (wall.tv_sec - uptime.tv_sec) * 1'000 + (wall.tv_nsec - uptime.tv_nsec) / 1'000'000;
}

void record_fatal_signal(int signal, siginfo_t* info, void*) {
  bool is_own = info->si_code > 0 || info->si_pid == ::getpid(); // not sent by an operator or a watchdog
  if (is_own && current_fault_site.index != 0) {
    if (auto* journal = open_journal.exchange(nullptr)) {
      journal->booted_ms = boot_time_ms(); // the clock may have been set since the start
      journal->site = current_fault_site;
      copy_text(fail_stop_cause(), journal->cause);
      std::atomic_signal_fence(std::memory_order_release);
      journal->signal = signal;
    } else {
      ::sleep(1); // another thread is writing its record, and then ends the process
    }
  }
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

void install_fault_handlers() {
  struct sigaction action {};

  action.sa_sigaction = record_fatal_signal;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  for (int signal : {SIGABRT, SIGSEGV, SIGFPE, SIGILL}) // SIGBUS means a failing disk or memory
    ::sigaction(signal, &action, nullptr);
  std::set_new_handler([] {
    current_fault_site = {};
    throw std::bad_alloc{};
  });
}

fault_journal::content* map_journal(const std::filesystem::path& file) {
  constexpr auto size = sizeof(fault_journal::content);
  int descriptor = ::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  int failure = descriptor < 0 ? errno : ::posix_fallocate(descriptor, 0, size);
  void* mapped = failure == 0 ? ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0) : MAP_FAILED;
  if (failure == 0)
    failure = errno; // only read if mmap has failed
  ::close(descriptor);
  if (mapped == MAP_FAILED)
    throw std::system_error{failure, std::generic_category(), "cannot write " + file.string()};
  return static_cast<fault_journal::content*>(mapped);
}

} // namespace

fault_journal::fault_journal(const std::filesystem::path& file, std::uint64_t start, const std::string& build)
    : mapped_{map_journal(file)} {
  constexpr std::int64_t tolerance_ms = 1'000;
  auto& m = *mapped_;
  bool is_of_last_process = m.layout == content::present_layout && m.start + 1 == start;
  if (!is_of_last_process || std::abs(boot_time_ms() - m.booted_ms) > tolerance_ms)
    m.completed.fill(unknown_index);
  if (is_of_last_process && m.signal != 0) {
    auto cause = m.cause.front() != '\0' ? text_in(m.cause) : std::string{::strsignal(m.signal)};
    auto unit = partition::unit_of({m.site.event, m.site.kind, {}, {}});
    last_fault_ = {m.site.partition,
                   {{m.site.index, unit, std::string{name_of(m.site.kind)} + ": " + cause}, text_in(m.build)}};
  }
  m.signal = 0;
  copy_text(build.c_str(), m.build);
  m.layout = content::present_layout;
  m.booted_ms = boot_time_ms();
  m.start = start;
  open_journal = mapped_;
  install_fault_handlers();
}

fault_journal::~fault_journal() {
  open_journal = nullptr;
  ::munmap(mapped_, sizeof(content));
}

void fault_journal::resume(partition_id partition, log_index last_index,
                           std::vector<partition::fault_record>& records) {
  auto& completed = mapped_->completed.at(partition.value);
  if (completed == unknown_index)
    completed = last_index;
  if (last_fault_ && last_fault_->first == partition)
    partition::add_fault(records, last_fault_->second.fault, last_fault_->second.build, completed);
}

void fault_journal::note_completed(partition_id partition, log_index index) {
  if (auto& completed = mapped_->completed[partition.value]; index > completed)
    completed = index;
}

void use_signal_stack() {
  struct signal_stack {
    std::vector<char> memory = std::vector<char>(64 * 1024);

    signal_stack() { set({memory.data(), 0, memory.size()}); }

    ~signal_stack() { set({nullptr, SS_DISABLE, 0}); }

    static void set(const stack_t& stack) { ::sigaltstack(&stack, nullptr); }
  };

  [[maybe_unused]] thread_local const signal_stack stack;
}

} // namespace sluice::actors
