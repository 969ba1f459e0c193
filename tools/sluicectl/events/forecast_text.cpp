#include "sluicectl/events/forecast_text.hpp"

#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"

#include <map>

namespace sluice::ctl {

namespace {

const json::document& forecast_part(const json::document& d, std::string_view name) {
  static const json::document none;
  const auto* found = d.find(name);
  return found != nullptr ? *found : none;
}

std::string rough_duration(std::int64_t seconds) {
  auto minutes = (seconds + 30) / 60;
  if (seconds < 90)
    return std::to_string(seconds) + " s";
  if (minutes < 60)
    return std::to_string(minutes) + " min";
  if (minutes < 48 * 60)
    return std::to_string(minutes / 60) + " h " + std::to_string(minutes % 60) + " min";
  return std::to_string((minutes + 720) / 1'440) + " days";
}

/// Of an object with any of `min`, `likely` and `max`.
std::string forecast_range(const json::document& range, std::string (*shown)(std::int64_t)) {
  if (range.find("min") == nullptr)
    return "unknown";
  auto least = shown(number_in(range, "min"));
  auto most = range.find("max") != nullptr ? shown(number_in(range, "max")) : std::string{};
  auto span = most.empty() ? "at least " + least : most == least ? least : least + " to " + most;
  if (range.find("likely") == nullptr || most == least)
    return span;
  return "about " + shown(number_in(range, "likely")) + " (" + span + ")";
}

std::string sell_out_text(const json::document& sell_out, const std::string& zone) {
  auto time = [&](std::string_view name) { return local_time_in(sell_out, name, zone).substr(0, 16); };
  auto outlook = text_in(sell_out, "outlook");
  if (outlook == "LIKELY")
    return "about " + time("likely") + ' ' + printable(zone) + " (" + time("earliest") +
           (sell_out.find("latest") != nullptr ? " to " + time("latest") + ")" : " at the earliest; possibly never)");
  if (outlook == "POSSIBLE")
    return "probably not; at the earliest " + time("earliest") + ' ' + printable(zone);
  if (outlook == "UNLIKELY")
    return "not expected at the present demand";
  return outlook == "REACHED" ? "reached: every seat is held or sold" : "unknown";
}

std::string forecast_basis_text(const json::document& forecast) {
  const auto& measured = forecast_part(forecast, "measured");
  auto basis = text_in(forecast, "basis");
  if (basis == "NONE")
    return "too little data: " + figure_in(measured, "visits") + " of " + figure_in(measured, "visitsNeeded") +
           " visits have ended, and there is no earlier sale";
  auto sales = number_in(measured, "earlierSales");
  auto text = basis == "THIS_SALE" ? grouped(number_in(measured, "visits")) + " visits of this sale"
              : sales == 1         ? std::string{"1 earlier sale"}
                                   : std::to_string(sales) + " earlier sales";
  text += "; a visit lasts " + rough_duration(number_in(measured, "visitSeconds"));
  if (measured.find("seatsPer100Visits") != nullptr)
    text += ", and 100 visitors take " + grouped(number_in(measured, "seatsPer100Visits")) + " seats";
  return text;
}

} // namespace

std::string limiting_factor_text(const json::document& limited_by) {
  auto figure = [&](std::string_view name) { return grouped(number_in(limited_by, name)); };
  auto rate = figure("usersPerMinute");
  auto lowered = rate + " of the configured " + figure("configuredUsersPerMinute") + " users per minute";
  auto setting = text_in(limited_by, "setting");
  auto cap = "the cap of " + figure("maxActiveUsers") + " active users is reached";
  if (setting == "activeTtlSeconds")
    cap += ", but " + figure("idleUsers") + " are idle: " + setting + " limits admission";
  else if (setting == "claimWindowSeconds")
    cap += ", but " + figure("unclaimedUsers") + " have not entered: " + setting + " limits admission";
  else if (limited_by.find("idleUsers") != nullptr)
    cap += ": " + setting + " limits admission";
  const std::map<std::string, std::string> texts{
      {"SUSPENDED", "the event is suspended after a fault"},
      {"CLOSED", "the sale is closed"},
      {"SOLD_OUT", "every seat is sold"},
      {"PAUSED", "admission is paused"},
      {"DRAW", "the raffle awaits its draw"},
      {"NOT_OPEN", "the sale has not opened"},
      {"STOPPED", "every block is off sale until reconciliation agrees"},
      {"PROVIDER_DOWN", "the payment provider does not answer"},
      {"STOCK", "every seat left is held, or set aside for a visitor"},
      {"CAP", cap},
      {"PROVIDER", "the payment account can serve " + lowered},
      {"ADAPTIVE", "the adaptive rate admits " + lowered},
      {"RATE", "the rate admits " + rate + " users per minute"},
      {"FAIR_SHARE", figure("slowedUsers") +
                         " entries wait because their address or login is over its share; see `sluicectl fairness`"},
      {"DEMAND", "nobody has to wait"},
  };
  auto found = texts.find(text_in(limited_by, "code"));
  return found != texts.end() ? found->second : std::string{};
}

std::string visits_text(const json::document& stats) {
  const auto* visits = stats.find("visits");
  if (visits == nullptr)
    return {};
  auto text = figure_in(*visits, "inUse") + " of " + figure_in(stats, "activeUsers") +
              " admitted visitors used the site in the last 30 s";
  auto advised = number_in(*visits, "advisedTtlSeconds");
  auto ttl = number_in(*visits, "ttlSeconds");
  if (advised == 0)
    return text;
  if (advised > ttl)
    return text + "; visits are cut off: raise activeTtlSeconds to " + std::to_string(advised);
  bool is_limiting = text_in(forecast_part(stats, "limitedBy"), "setting") == "activeTtlSeconds";
  if (2 * ttl <= 3 * advised)
    return text + (is_limiting ? "; a shorter timeout would cut visits off: end more visits, or raise the cap"
                               : "; activeTtlSeconds fits");
  bool has_queue = number_in(stats, "waitingUsers") > number_in(stats, "awayUsers");
  return has_queue ? text + "; places stand idle: lower activeTtlSeconds to " + std::to_string(advised) : text;
}

std::vector<std::string> forecast_lines(const json::document& forecast) {
  if (text_in(forecast, "status") == "CLOSED")
    return {"the sale is closed, so there is nothing to forecast"};
  const auto& assumed = forecast_part(forecast, "settings");
  const auto* sell_out = forecast.find("sellOut");
  const auto* queue = forecast.find("queueAtOpening");
  auto settings = grouped(number_in(assumed, "usersPerMinute")) + " users per minute";
  if (flag_in(assumed, "rateLowered"))
    settings += " (lowered by the payment account's limit or the adaptive rate)";
  settings += ", at most " + grouped(number_in(assumed, "maxActiveUsers")) + " active";
  if (sell_out != nullptr)
    settings += ", " + grouped(number_in(assumed, "stock")) + " seats";
  if (text_in(forecast, "phase") == "PAUSED")
    settings += ", if admission resumes now";
  std::vector<std::string> lines{"assuming  " + settings};
  if (queue != nullptr)
    lines.push_back("demand    " + forecast_range(*queue, grouped) + " in the queue at the opening");
  auto wait = "wait      " + forecast_range(forecast_part(forecast, "waitSeconds"), rough_duration) +
              " for the last in the queue";
  if (queue != nullptr)
    wait += ", from the opening";
  if (text_in(forecast, "basis") == "NONE")
    wait += ", if nobody gives up";
  if (sell_out != nullptr && flag_in(*sell_out, "beforeEndOfQueue"))
    wait += "; the seats probably run out first";
  lines.push_back(std::move(wait));
  if (sell_out != nullptr)
    lines.push_back("sell-out  " + sell_out_text(*sell_out, text_in(forecast, "timeZone")));
  lines.push_back("based on  " + forecast_basis_text(forecast));
  return lines;
}

} // namespace sluice::ctl
