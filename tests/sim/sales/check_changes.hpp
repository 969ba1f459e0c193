// A commit does what its preview showed, with no override that the clerk did not give. What it writes off stays off sale, and
// only one clerk is told to pay out a refund. A preview itself changes nothing: `history` does not count it as a request.
#pragma once

#include "sim/sales/check_seating.hpp"

#include <set>

namespace sluice::simulation {

class change_checker {
public:
  change_checker(scene& run, const sale_model& model, const seating_checker& seating)
      : run_{run}, model_{model}, seating_{seating} {}

  /// The commit has `reason` as its reason, and so have its feed records.
  void expect(const std::string& reason, const domain::change_preview& preview, const domain::change_terms& terms) {
    expected_.emplace(reason, commit{preview, terms});
  }

  void on(const entry_stamp& at, event_number event, const domain::event_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::items_exchanged& f);
  void on(const entry_stamp& at, event_number event, const domain::refund_moved& f);
  void end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired);

  void answered(const entry_stamp& at, const entity_ref& to, const domain::resolve_refund& m,
                const domain::reservation_reply& r);

private:
  struct commit {
    domain::change_preview preview;
    domain::change_terms terms;
  };

  struct outcome {
    items gave = {};
    items took = {};
    std::int64_t charge = 0;
    std::int64_t refund = 0;
    domain::override_set overrides = {};
  };

  void compare(const entry_stamp& at, event_number event, const std::string& reason, const outcome& done);

  scene& run_;
  const sale_model& model_;
  const seating_checker& seating_;
  std::map<std::string, commit> expected_;    // until it is made
  std::map<event_number, items> written_off_; // in the present entry
  std::map<event_number, log_index> released_at_;
  std::map<std::pair<reservation_id, std::uint32_t>, std::uint64_t> payouts_; // the request that was granted
  std::set<std::pair<reservation_id, std::uint32_t>> paid_at_provider_;       // resolving these hands no money over
};

} // namespace sluice::simulation
