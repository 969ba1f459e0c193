// Series on the command line: reports about the dates of a file, and commands that act on every date.
#pragma once

#include "sluicectl/cli/admin_api.hpp"
#include "sluicectl/events/event_text.hpp"

#include <functional>
#include <span>
#include <string>
#include <vector>

namespace sluice::ctl {

/// The events of each file: one, or the dates of a series.
std::vector<std::span<const loaded_event>> by_file(std::span<const loaded_event> events);

/// Lines for people: a table of the dates, and their admission rate together.
std::string series_summary(std::span<const loaded_event> dates);

/// After a dry run or an apply: prints the total admission rate, and the node's dates that the file no longer has.
void report_series(const settings& s, admin_api& api, std::span<const loaded_event> dates);

/// Asks on the terminal about each upcoming date that the file lacks. A date without an id gets a new one when its day changes,
/// so one of the file's new dates may replace it, and then gets its id.
void ask_about_dropped_dates(admin_api& api, std::span<loaded_event> dates);
/// Without a terminal, each such date is a reason to refuse the file.
std::vector<mistake> dropped_dates(admin_api& api, std::span<const loaded_event> dates);

/// A date of a series on a node.
struct series_member {
  std::string id;
  bool has_started = false;
  bool is_cancelled = false;
  std::string start = {}; // for people
};

/// In the order of their start. Empty if there is no such series.
std::vector<series_member> members_of(admin_api& api, const std::string& series);

/// Whether a call about the event `id` may have failed because `id` names a series.
bool may_name_series(admin_api& api, const std::string& id, const failure& why);

/// Removes the events that a limited key does not reach.
void keep_in_scope(admin_api& api, std::vector<std::string>& events);

/// Runs `command` for the event `id`. If there is no such event but a series, runs it for each date that `choose` leaves in
/// the list, and throws at the end if some of them failed.
void for_event_or_series(const settings& s, const std::string& id,
                         const std::function<void(const std::string&)>& command,
                         const std::function<void(std::vector<series_member>&)>& choose = {});

/// `event open|pause|resume|drain|close`. Opening a series leaves out the dates that have started.
void act_on_event_or_series(const settings& s, const std::string& id, const std::string& action);

/// `event delete`. A series is confirmed once, for all its dates.
void delete_event_or_series(const settings& s, const std::string& id, bool force, bool yes);

} // namespace sluice::ctl
