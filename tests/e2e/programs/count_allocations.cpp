// Preloaded into a process, counts its calls of `operator new` in the file $SLUICE_COUNT_FILE (a 64-bit integer).
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <new>

namespace {

std::atomic<std::uint64_t>* map_count() noexcept {
  const char* path = std::getenv("SLUICE_COUNT_FILE");
  int file = path == nullptr ? -1 : ::open(path, O_RDWR | O_CLOEXEC);
  if (file < 0)
    std::abort();
  void* mapped = ::mmap(nullptr, sizeof(std::uint64_t), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  ::close(file);
  if (mapped == MAP_FAILED)
    std::abort();
  return static_cast<std::atomic<std::uint64_t>*>(mapped);
}

std::atomic<std::uint64_t>* const count = map_count(); // null while earlier libraries initialise

} // namespace

// NOLINTNEXTLINE(misc-new-delete-overloads,cert-dcl54-cpp): the process's own `operator delete` frees what `malloc` gave
__attribute__((visibility("default"))) void* operator new(std::size_t size) {
  if (count != nullptr)
    count->fetch_add(1, std::memory_order_relaxed);
  if (void* memory = std::malloc(size == 0 ? 1 : size))
    return memory;
  std::abort();
}
