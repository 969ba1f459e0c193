// Previews, overrides and rebookings as JSON. Each function writes members of the object that is open.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/changes/change_terms.hpp"
#include "domain/model/rebooking/rebooking_types.hpp"
#include "platform/views/read_models.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::views {

/// A fingerprint as clients repeat it in `expect`.
std::string expectation_text(std::uint64_t fingerprint);
std::optional<std::uint64_t> expectation_from(std::string_view text);

/// `overrides`, unless there are none.
void write_overrides(json::json_writer& w, const domain::override_set& overrides);
/// The same with `brokenRule` and `waived`.
void write_overrides(json::json_writer& w, const domain::needed_overrides& needs);

/// All but `expect` and `notice`.
void write_preview(json::json_writer& w, const plan_view& plan, const domain::change_preview& preview);

/// `replaces`, of a hold and of a reservation.
void write_replaces(json::json_writer& w, const domain::replaced_items& old);
void write_replaces(json::json_writer& w, const domain::rebooking& rebooking);

} // namespace sluice::views
