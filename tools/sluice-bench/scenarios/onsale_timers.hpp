// One timer for each person, in slots of 5 ms. The cost of a timer does not depend on the number of people.
#pragma once

#include "sluice-bench/scenarios/onsale_plan.hpp"

#include <algorithm>
#include <deque>
#include <optional>

namespace sluice::bench::onsale {

class crowd_timers {
public:
  struct expiry {
    person_index who = 0;
    time_point due;
  };

  crowd_timers(std::size_t people, time_point begin)
      : due_(people, time_point::max()), urgent_{begin, {}}, others_{begin, {}} {}

  /// Replaces the person's timer.
  void set(person_index who, time_point due, bool is_urgent) {
    due_[who] = due;
    auto& c = is_urgent ? urgent_ : others_;
    auto slot = static_cast<std::size_t>((std::max(due, c.begin) - c.begin) / slot_length);
    if (slot >= c.slots.size())
      c.slots.resize(slot + 1);
    c.slots[slot].push_back(who);
  }

  void cancel(person_index who) { due_[who] = time_point::max(); }

  /// Removes a timer that is due: an urgent one first, or else one of the oldest slot.
  std::optional<expiry> pop(time_point now) {
    auto found = pop(urgent_, now);
    return found ? found : pop(others_, now);
  }

private:
  static constexpr std::chrono::milliseconds slot_length{5};

  struct calendar {
    time_point begin;                            // of the first slot
    std::deque<std::vector<person_index>> slots; // a replaced timer stays in its slot, and is skipped
  };

  std::optional<expiry> pop(calendar& c, time_point now) {
    for (; !c.slots.empty() && c.begin + slot_length <= now; c.slots.pop_front(), c.begin += slot_length) {
      for (auto& slot = c.slots.front(); !slot.empty();) {
        expiry next{slot.back(), due_[slot.back()]};
        slot.pop_back();
        if (next.due < c.begin + slot_length) {
          cancel(next.who);
          return next;
        }
      }
    }
    return std::nullopt;
  }

  std::vector<time_point> due_; // by person
  calendar urgent_;
  calendar others_;
};

} // namespace sluice::bench::onsale
