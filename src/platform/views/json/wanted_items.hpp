// Reads the `items` and `best` of a request. Mistakes in their form are added to `mistakes`; the result then says only that.
#pragma once

#include "base/core/result.hpp"
#include "base/json/document.hpp"
#include "domain/model/rules/route_messages.hpp"
#include "platform/views/read_models.hpp"

#include <string>
#include <vector>

namespace sluice::views {

/// An element of `items`, before its ids are looked up.
struct named_item {
  std::string seat = {};
  std::string area = {};
  std::uint32_t quantity = 1;
  std::string type = {};
};

/// `pointer` is that of the array. At most 100 items, with at most 1000 seats and places.
std::vector<named_item> read_items(const json::document& array, const std::string& pointer,
                                   std::vector<json::document_error>& mistakes);

/// A request with an idempotency key may repeat one that succeeded before the area was removed. Only its session knows.
enum class removed_areas : std::uint8_t { refused, passed_on };

/// Null: the event has none of that id.
const domain::placed_block* find_area(const plan_view& plan, const std::string& id, removed_areas removed);

/// The items in the order of the request, without prices.
result<std::vector<domain::line_item>> listed_items(const plan_view& plan, const json::document& array,
                                                    const std::string& pointer,
                                                    std::vector<json::document_error>& mistakes,
                                                    removed_areas removed = {});

/// The items by block. Whether their ticket types exist is for the event to say.
result<std::vector<domain::wanted_part>> wanted_items(const plan_view& plan, const json::document& array,
                                                      const std::string& pointer,
                                                      std::vector<json::document_error>& mistakes,
                                                      removed_areas removed = {});

result<domain::best_wish> wanted_best(const plan_view& plan, const json::document& object, const std::string& pointer,
                                      std::vector<json::document_error>& mistakes);

struct wanted_hold {
  std::vector<domain::wanted_part> parts;
  std::optional<domain::best_wish> best = std::nullopt;
};

/// The body of a hold, or an intent: {seats}, {area, quantity}, or {items} and {best}, alone or together.
result<wanted_hold> wanted_hold_of(const plan_view& plan, const json::document& body,
                                   std::vector<json::document_error>& mistakes);

} // namespace sluice::views
