// waiting-list list and remove.
#pragma once

#include "sluicectl/bookings/refund_commands.hpp"

namespace sluice::ctl {

void list_waiting_entries(const settings& s, const refund_arguments& a);
void remove_waiting_entry(const settings& s, const refund_arguments& a);

} // namespace sluice::ctl
