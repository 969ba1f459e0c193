// Bounds what one buyer can add to the feed.
#pragma once

#include "domain/model/session/saved_selection.hpp"

namespace sluice::domain {

struct session_context;

class selection_limit {
public:
  static constexpr std::uint32_t saves_max = 200; // in one `period`
  static constexpr std::chrono::hours period{24};

  bool empty() const { return saves_ == 0; }

  void on(const session_context& ctx, const save_selection& c);

  static void fields(auto& m, auto& f) { f(1, m.since_)(2, m.saves_); }

  bool operator==(const selection_limit&) const = default;

private:
  log_time since_{};
  std::uint32_t saves_ = 0;
};

} // namespace sluice::domain
