#include "services/delivery/feed_version.hpp"

#include <utility>

namespace sluice::delivery {

void feed_version::advance() {
  ++version_;
  if (has_waiters_)
    release_waiters();
}

void feed_version::await(std::optional<std::uint64_t> known, on_version done) {
  {
    std::lock_guard lock{lock_};
    // Set the flag before reading the version: a concurrent `advance` then either sees the flag, or is seen here.
    has_waiters_ = true;
    if (known == version_.load() && waiters_.size() < waiters_max) {
      waiters_.push_back(std::move(done));
      return;
    }
  }
  done(version_);
}

void feed_version::release_waiters() {
  std::unique_lock lock{lock_};
  has_waiters_ = false;
  auto released = std::exchange(waiters_, {});
  lock.unlock();
  for (const auto& done : released)
    done(version_);
}

} // namespace sluice::delivery
