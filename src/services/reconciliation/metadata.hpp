// The text that Sluice stores with each payment at the provider, by which a restored cluster finds its seats.
#pragma once

#include "domain/model/publications.hpp"
#include "domain/model/stock/parts.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::reconciliation {

/// "concert.9f86d081884c7d65": names the events of one id in one cluster, also after a restore.
std::string sale_name(std::string_view event_id, std::uint64_t sale_key);

/// "sale=NAME; seats=A-1-1,A-1-2" or "sale=NAME; area=floor; quantity=2". With ticket types or several areas:
/// "sale=NAME; items=A-1-1@child,parking*1". Ids have none of these separators.
std::string payment_metadata(const std::string& sale, const domain::placed_event& placed,
                             const std::vector<domain::priced_part>& parts);

bool is_of_sale(std::string_view metadata, const std::string& sale);

/// "; at=1900000000", which follows the rest.
std::string time_metadata(wall_time began);
/// "; prices=5050*2,8150", which follows the time: one price for each entry of `payment_metadata`, those of seats first. Empty if
/// it would be too long.
std::string price_metadata(const std::vector<domain::priced_part>& parts);
/// Zero: it has none.
wall_time time_in(std::string_view metadata);
/// Without the sale and the time.
std::string_view items_in(std::string_view metadata);

/// Finds the seats and areas that metadata names. `placed` must outlive it.
class place_finder {
public:
  explicit place_finder(const domain::placed_event& placed);

  /// Empty if it names nothing, or something that the event does not have.
  std::vector<domain::wanted_part> parts_in(std::string_view metadata) const;
  /// The same items with their prices. Empty also if it has none.
  std::vector<domain::priced_part> paid_in(std::string_view metadata) const;

private:
  /// Empty: the event does not have it.
  std::optional<domain::line_item> item_of(std::string_view text) const;
  std::vector<domain::line_item> listed_in(std::string_view metadata) const;

  std::map<std::string_view, std::pair<block_number, seat_index>> seats_;
  std::map<std::string_view, block_number> areas_;
};

} // namespace sluice::reconciliation
