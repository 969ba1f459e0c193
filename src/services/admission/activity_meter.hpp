// Measures how many visitors really use the site behind a gate, and which timeout their visits need.
#pragma once

#include "base/core/ids.hpp"
#include "platform/views/visit_activity.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <vector>

namespace sluice::admission {

/// For one event. Pure: it is fed with samples of the running visits. Its memory is bounded by theirs.
class activity_meter {
public:
  static constexpr std::uint32_t visits_needed = 30; // for an advice

  struct reading {
    ticket_number ticket;
    std::uint32_t silence = 0; // seconds since its last request
  };

  struct sample {
    std::uint32_t elapsed = 0;   // seconds since the sample before
    std::uint32_t inside = 0;    // running visits
    std::vector<reading> latest; // of those; the ones with the highest numbers, ascending
    bool is_renewed = false;
  };

  views::visit_activity take(const sample& now);

private:
  struct visit {
    std::uint32_t age = 0;
    std::uint32_t silence = 0;
    std::uint32_t needed = 0; // the shortest timeout with which all its requests so far would have passed
  };

  std::optional<std::uint32_t> advice() const;

  std::map<ticket_number, visit> running_;
  std::deque<std::uint32_t> needed_; // by the latest visits that ended after more than one page
};

} // namespace sluice::admission
