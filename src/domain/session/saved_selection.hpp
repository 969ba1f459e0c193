// What a buyer means to book at their turn. It reserves nothing, and no rule reads it.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/feature_level.hpp"

#include <string>

namespace sluice::domain {

struct session_context;

/// Command to a session.
struct save_selection {
  std::string selection; // the body of a hold, as canonical JSON; empty: none

  static constexpr std::size_t bytes_max = 4'000;
  static constexpr std::uint32_t wire_number = 248;

  static void fields(auto& m, auto& f) { f(1, m.selection); }

  static std::uint32_t level() { return login_level; }
};

/// Feed record, from which the buyer's other devices get the selection. Readers of the feed never get it.
struct selection_saved {
  std::string user;
  std::string selection;

  static constexpr std::uint32_t wire_number = 241;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.selection); }
};

/// Bounds what one buyer can add to the feed.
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
