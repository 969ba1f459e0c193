// No step of an entity does work in proportion to the crowd, because its whole partition waits for it.
#pragma once

#include "sim/scene.hpp"

#include "cluster/partition/types.hpp"
#include "domain/event/queue/ticket_book.hpp"

namespace sluice::simulation {

/// Lives for one delivery, and counts the rows of queue tables that it reads or writes.
class work_checker {
public:
  void check(scene& run, const partition::delivery& d) const {
    constexpr std::uint64_t per_step = 500'000; // some tens of milliseconds
    constexpr std::uint64_t per_message = 50;
    auto used = domain::ticket_book::rows_used() - before_;
    if (auto budget = per_step + per_message * d.messages.size(); used > budget)
      run.fail("work", to_string(d.to) + " uses " + std::to_string(used) + " rows at index " + std::to_string(d.index) +
                           ", beyond its budget of " + std::to_string(budget));
  }

private:
  std::uint64_t before_ = domain::ticket_book::rows_used();
};

} // namespace sluice::simulation
