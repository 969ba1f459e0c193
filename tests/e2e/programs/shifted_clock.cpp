// Preloaded into a process, shifts its wall clock by the seconds in the file $SLUICE_CLOCK_FILE (a 64-bit integer), which
// a test may change at any time. libfaketime hangs in programs that use jemalloc.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <ctime>

namespace {

const volatile std::int64_t* map_shift() noexcept {
  const char* path = std::getenv("SLUICE_CLOCK_FILE");
  int file = path == nullptr ? -1 : ::open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0)
    std::abort();
  void* mapped = ::mmap(nullptr, sizeof(std::int64_t), PROT_READ, MAP_SHARED, file, 0);
  ::close(file);
  if (mapped == MAP_FAILED)
    std::abort();
  return static_cast<const volatile std::int64_t*>(mapped);
}

const volatile std::int64_t* const shift = map_shift(); // null while earlier libraries initialise

} // namespace

extern "C" __attribute__((visibility("default"))) int clock_gettime(clockid_t id, timespec* to) noexcept {
  auto failed = static_cast<int>(::syscall(SYS_clock_gettime, id, to));
  if (failed == 0 && shift != nullptr && (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE))
    to->tv_sec += *shift;
  return failed;
}
