// Facts as JSON: schema 1 of the feed, as docs/reference/feed.md and openapi.json have it. Fields and types are only ever added.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/facts.hpp"
#include "platform/views/read_models.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::views {

/// In a filter: whatever has a notice for a customer.
constexpr std::string_view notice_type = "notice";
constexpr std::string_view unreadable_type = "feed.unreadable";

/// "hold.made".
std::string type_of(const domain::fact& f);
/// Whether a filter's word is that type, or its first word.
bool names_type(std::string_view word, std::string_view type);
/// What is wrong with a filter's words; empty: nothing.
std::string complaint_about_types(const std::vector<std::string>& words);

std::string_view step_word(domain::charge_step step);

/// The owner of a reservation; empty for a restored one that no operator has assigned.
std::string buyer_of(const std::string& owner);
/// Those of `method`, `account`, `mode`, the provider's ids, `orderId` and `restored` that the reservation has.
void write_payment_fields(json::json_writer& w, const domain::reservation_moved& r);

/// Whether the plan is new enough to name the fact's blocks and seats.
bool can_name(const plan_view& plan, const domain::fact& f);
/// The fields of its `data`. Without a plan, blocks and seats have only their numbers.
void write_fact_data(json::json_writer& w, const domain::fact& f, const plan_view* plan);

} // namespace sluice::views
