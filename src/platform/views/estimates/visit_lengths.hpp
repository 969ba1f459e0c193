// How long visits really last, measured on a bounded sample of them.
#pragma once

#include "base/core/ids.hpp"
#include "platform/views/estimates/queue_history.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <vector>

namespace sluice::views {

/// The share of visits that last beyond a given age. Times are in seconds.
struct survival_curve {
  std::vector<double> ages;   // ascending: where the share falls
  std::vector<double> shares; // from each of them on
  double oldest = 0;          // no visit was observed at a greater age
  double residual = 1;        // assumed: the mean time that a visit has left at that age
  double limit = 0;           // no visit lasts longer

  double at(double age) const;

  struct moments {
    double mean = 0;
    double dispersion = 0; // variance / mean²
  };

  moments summary() const;
};

/// What was seen of the visits between two ages.
struct age_bin {
  double ended = 0;
  double exposure = 0; // the time that they spent there, in widths of the bin
};

/// Follows visits from their admission until they free their slot, whether or not the turn was claimed. Pure: times come
/// with the calls, in seconds. Not thread-safe.
class visit_lengths {
public:
  static constexpr std::size_t open_max = 1'024;
  static constexpr std::size_t ended_max = 512;

  static bool is_sampled(ticket_number t, std::uint32_t stride);

  void begin(ticket_number t, double now);
  void claim(ticket_number t);
  void end(ticket_number t, double now);

  /// Forgets the open visits, after updates may have been missed.
  void forget_open();

  /// From `forget_open` until `restore`.
  bool has_gap() const { return has_gap_; }

  /// Adds what was missed. The history may be a few seconds old.
  void restore(const queue_history& history, double claim_window, double now);

  /// One bin between each two of the ascending `edges`. Open visits count too: the first ones to end are the short ones,
  /// so their mean alone would be too low.
  std::vector<age_bin> count(const std::vector<double>& edges, double now) const;

  /// The share of turns that expire unclaimed. Open ones count once they are older than `claimed_within`.
  double no_shows(double claimed_within, double claim_window, double now) const;

  /// Of the sampled open visits, ascending.
  std::vector<double> ages(double now) const;

  /// How many visits each sampled one stands for.
  std::uint32_t stride() const { return stride_; }

  std::size_t ended() const { return ended_.size(); }

private:
  struct span {
    double begun = 0;
    double ended = 0; // of an open visit: 0
    bool is_claimed = false;
  };

  std::map<ticket_number, span> open_;
  std::deque<span> ended_;    // the latest
  double complete_since_ = 0; // every sampled visit that ended later is in `ended_`
  std::uint32_t stride_ = 1;  // a power of two
  bool has_gap_ = false;
  std::deque<ticket_number> ended_since_gap_; // the latest; a history may still list them as open
};

} // namespace sluice::views
