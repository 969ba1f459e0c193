// When a sale and its phases are open, for the public API.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/publications.hpp"

namespace sluice::views {

/// Whether the phase that has the queue gives those who wait for its opening a draw. A raffle is drawn only once, however
/// often the opening moves.
bool promises_raffle(const domain::event_definition& d, const domain::board_update& board);

// Each writes fields of an object that is open.
void write_phase_times(json::json_writer& w, const domain::sale_phase& phase);
/// `saleWindow` and `raffle`.
void write_sale_window(json::json_writer& w, const domain::event_definition& d, const domain::board_update& board);

} // namespace sluice::views
