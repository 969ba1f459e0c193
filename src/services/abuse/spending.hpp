// How much of its limits each client has used, in a table of fixed size.
#pragma once

#include "domain/model/definition/call_limit.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <mutex>
#include <vector>

namespace sluice::abuse {

/// Nodes tell each other about calls that others took; times are durations, so their clocks need not agree. Clients that meet in
/// a full corner of the table are forgotten, those first who would soonest be free anyway. Thread-safe.
class spending {
public:
  using nanoseconds = std::chrono::nanoseconds;

  struct terms {
    std::uint32_t most = 1;
    std::uint32_t seconds = 1;
    domain::limit_method method{};

    friend bool operator==(const terms&, const terms&) = default;
  };

  struct outcome {
    bool fits = true;
    std::uint32_t left = 0; // calls that fit right after this one
    nanoseconds wait{};     // until one more fits; zero: none was spent
  };

  /// Calls that one client made here, for the other nodes.
  struct spent {
    std::uint64_t client = 0;
    std::uint32_t calls = 0;
    terms by;
  };

  /// Remembers so many clients, a power of two from 4 on.
  explicit spending(std::size_t clients = 1 << 17);

  /// `now`: since any fixed moment. A call that does not fit costs nothing.
  outcome take(std::uint64_t client, const terms& t, nanoseconds now) { return look(client, t, now, true); }

  /// Tells this node's own calls from those of others.
  std::uint64_t node() const { return node_; }

  /// What `take` would say.
  outcome ask(std::uint64_t client, const terms& t, nanoseconds now) { return look(client, t, now, false); }

  /// One call less: it came to nothing.
  void give_back(std::uint64_t client, const terms& t, nanoseconds now);

  /// What clients above half of a limit took here since the last call, for at most so many of them.
  std::vector<spent> news(std::size_t most, nanoseconds now);
  /// What they took at another node.
  void add(const spent& s, nanoseconds now);

private:
  static constexpr unsigned slots = 10; // of a window: nine make it up, and one is still filling
  static constexpr unsigned ways = 4;
  static constexpr unsigned locks = 256;

  /// All zero at first.
  struct entry {
    std::uint64_t client; // 0: free
    std::int64_t free_at; // when nothing is left of what was spent
    std::uint32_t untold;
    bool is_listed;
    std::array<std::uint32_t, slots> counts; // of a window
  };

  struct listed {
    std::uint64_t client;
    terms by;
  };

  struct returned {
    void operator()(entry* all) const { std::free(all); }
  };

  outcome look(std::uint64_t client, const terms& t, nanoseconds now, bool takes);

  std::size_t corner_of(std::uint64_t client) const { return client % corners_; }

  std::mutex& lock_of(std::size_t corner) { return locks_[corner % locks]; }

  /// The client's entry, or null. The corner's lock must be held.
  entry* find(std::uint64_t client);
  /// The same; a new one takes the place of whoever is free first.
  entry& make(std::uint64_t client);

  std::size_t corners_;
  std::uint64_t node_;                         // random
  std::unique_ptr<entry[], returned> entries_; // untouched pages cost no memory
  std::array<std::mutex, locks> locks_;
  std::mutex listed_lock_;
  std::vector<listed> listed_;
};

} // namespace sluice::abuse
