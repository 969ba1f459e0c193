// One limit on the memory that slow clients hold: responses that they have not read, and requests that they have not finished.
#pragma once

#include "base/net/shared_bytes.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>

namespace sluice::net {

/// Beyond the limit, evicts the clients that have gone longest without progress. Thread-safe.
class buffer_budget {
public:
  static constexpr std::size_t default_bytes_max = std::size_t{48} << 20;
  static constexpr std::size_t progress_step = std::size_t{16} << 10; // a client that trickles single bytes is slow

  struct usage {
    std::size_t own = 0;
    shared_bytes shared = {};      // counted once for all clients
    std::uint64_t transferred = 0; // of this request or response
  };

  /// One client's part of the budget. Belongs to that client's thread.
  class lease {
  public:
    explicit lease(buffer_budget& budget) : budget_{budget} {}

    lease(const lease&) = delete;
    lease& operator=(const lease&) = delete;

    ~lease() { release(); }

    /// Replaces what the lease holds. `evict` is called at most once, on any thread, and must only post the closing.
    void hold(const usage& now, std::function<void()> evict);
    void release();

    /// From `hold` until `release`, also after an eviction.
    bool is_held() const { return rank_ != 0; }

  private:
    buffer_budget& budget_;
    std::uint64_t rank_ = 0;
    std::uint64_t steps_ = 0;
  };

  explicit buffer_budget(std::size_t bytes_max = default_bytes_max) : bytes_max_{bytes_max} {}

  std::size_t used() const { return used_; }

  std::uint64_t evictions() const { return evictions_; }

private:
  struct holder {
    std::size_t own = 0;
    std::string_view shared;
    std::function<void()> evict;
  };

  using holder_map = std::map<std::uint64_t, holder>;

  /// A large download, such as a report, counts as a quarter of the budget, so that it does not evict everybody else.
  std::size_t cost_of(std::size_t bytes) const;
  // With `lock_` held.
  void add(std::uint64_t rank, holder added);
  holder remove(holder_map::iterator at);

  std::size_t bytes_max_;
  std::mutex lock_;
  holder_map holders_;                         // by rank: the slowest first
  std::map<const char*, std::size_t> sharers_; // by the address of shared bytes
  std::uint64_t last_rank_ = 0;
  std::atomic<std::size_t> used_{0};
  std::atomic<std::uint64_t> evictions_{0};
};

} // namespace sluice::net
