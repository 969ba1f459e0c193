// Tells the event's waiting lists when a buyer whom they passed over may qualify for an offer. From `screening_level` on, it
// reports the buyer's whole standing; below, only that something has changed.
#pragma once

#include "domain/session/waitlist/standing_watch.hpp"

#include <cstdint>
#include <optional>

namespace sluice::domain {

class group_membership;
class item_exchanger;
class purchase_limit;
struct buyer_view;
struct session_context;

class standing_reporter {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    const group_membership& groups;
    purchase_limit& limit;
    const item_exchanger& exchanger;
  };

  /// Whether the event waits for a report.
  bool is_active() const { return passed_over_with_ || watch_.is_watched(); }

  /// The event gets the next report even if nothing has changed.
  void report_again() { watch_.report_again(); }

  void on_offer_refused(const dependencies& d);
  /// Tells the event if the standing has changed.
  void report(const dependencies& d);

  static void legacy_fields(auto& m, auto& f) { f(123, m.passed_over_with_); }

  static void fields(auto& m, auto& f) { f.unless(standing_watch{}, 241, m.watch_); }

  bool operator==(const standing_reporter&) const = default;

private:
  void report_change(const dependencies& d);
  void report_standing(const dependencies& d);

  /// A digest of the buyer's items when an offer was last refused. Only below `screening_level`.
  std::optional<std::uint64_t> passed_over_with_;
  standing_watch watch_;
};

} // namespace sluice::domain
