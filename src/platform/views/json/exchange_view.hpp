// Exchanges and waiting lists as JSON, and the requests for them.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/exchange/exchange_facts.hpp"
#include "domain/model/exchange/exchange_messages.hpp"
#include "domain/model/waitlist/waitlist_facts.hpp"
#include "platform/views/read_models.hpp"

#include <string>
#include <vector>

namespace sluice::views {

/// Reads the required array `name` of items that a buyer has. Unlike wanted items, they may have left the event file since.
/// Mistakes are reported to `r`.
std::vector<domain::wanted_part> read_given_items(const plan_view& plan, json::object_reader& r, std::string_view name);

/// Reads `give`, `take` and `best` into the command. Mistakes are reported to `r`.
void read_exchange(const plan_view& plan, json::object_reader& r, domain::exchange_items& command);

/// Writes the members of the object that is open.
void write_listed_entry(json::json_writer& w, const plan_view& plan, const domain::listed_entry& listed);

/// The data of feed records. Without a plan, items cannot be named and are left out.
void write_exchange_fields(json::json_writer& w, const plan_view* plan, const domain::items_exchanged& f);
void write_entry_fields(json::json_writer& w, const plan_view* plan, const domain::waiting_entry_moved& f);

/// "waitlist.joined", "waitlist.offered" and so on.
std::string record_type_of(const domain::waiting_entry_moved& f);

} // namespace sluice::views
