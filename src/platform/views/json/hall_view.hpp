// The whole hall for clients that draw it: its plan, which rarely changes, and the state of all seats, in compact forms.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/seating/seat_request.hpp"
#include "platform/views/read_models.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace sluice::views {

/// The plan, encoded once for each definition. Immutable.
struct hall_view {
  explicit hall_view(const domain::placed_event& placed);

  std::vector<domain::seat_ref> seats; // in the plan's order, by which the state and its changes number them
  std::string tag;                     // changes with the plan
  std::string json;
  std::string gzip; // of `json`
};

/// All seats, blocks and areas at one moment.
class hall_state {
public:
  hall_state(const event_view& event, std::shared_ptr<const plan_view> plan);

  log_index version() const { return version_; }

  const std::shared_ptr<const plan_view>& plan() const { return plan_; }

  std::string json() const;
  /// What changed since an earlier state of the same plan; empty: nothing.
  std::string changes_since(const hall_state& before) const;

private:
  /// All blocks and areas on sale, or with `before` those whose counts differ from it.
  bool write_places(json::json_writer& w, const hall_state* before) const;

  std::shared_ptr<const plan_view> plan_;
  log_index version_ = 0;
  std::vector<std::uint8_t> codes_;          // of each seat: 0 available, 1 held, 2 confirmed, 3 blocked
  std::vector<domain::stock_counts> counts_; // by block
};

/// The seats that are off sale or in an `offSale` group, and the groups, for operators.
std::string off_sale_json(const event_view& event, const plan_view& plan);

} // namespace sluice::views
