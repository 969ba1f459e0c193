// Admin routes for a sale's timeline and forecast.
#include "api/http/admin/admin_calls.hpp"
#include "api/http/feed_calls.hpp"

namespace sluice::http::routes {

namespace {

/// Reads optional query parameters, and keeps the first mistake.
class analytics_query {
public:
  explicit analytics_query(const call& c) : call_{c} {}

  std::optional<std::uint32_t> number(std::string_view name, std::uint32_t least, std::uint32_t most) {
    if (!call_.req.parameter(name))
      return std::nullopt;
    if (auto value = query_number(call_.req, name, 0); value && *value >= least && *value <= most)
      return static_cast<std::uint32_t>(*value);
    refuse(std::string{name} + " must be a whole number from " + std::to_string(least) + " to " + std::to_string(most));
    return std::nullopt;
  }

  std::optional<milliseconds> duration(std::string_view name) {
    constexpr std::uint32_t seconds_max = 366 * 86'400;
    auto seconds = number(name, 1, seconds_max);
    return seconds ? std::optional<milliseconds>{std::chrono::seconds{*seconds}} : std::nullopt;
  }

  std::optional<wall_time> moment(std::string_view name) {
    auto text = call_.req.parameter(name);
    auto at = text ? moment_from(*text, call_.plan->definition().time_zone) : std::nullopt;
    if (text && !at)
      refuse(std::string{name} + " must be a day or a time, such as 2030-06-21 or 2030-06-21T10:00:05");
    return at;
  }

  void refuse(std::string why) {
    if (!mistake_)
      mistake_ = error{errc::bad_value, std::move(why)};
  }

  const std::optional<error>& mistake() const { return mistake_; }

private:
  const call& call_;
  std::optional<error> mistake_;
};

void event_timeline(bridge& b, const call_ptr& c) {
  analytics_query query{*c};
  rpc::timeline_request asked{c->event->number()};
  asked.from = query.moment("from");
  asked.to = query.moment("to");
  asked.last = query.duration("last");
  asked.step = query.duration("step").value_or(milliseconds{});
  if (asked.from && asked.last)
    query.refuse("give either from or last");
  if (asked.from && asked.to && *asked.from >= *asked.to)
    query.refuse("from must be before to");
  if (query.mistake())
    return b.fail(c, *query.mistake());
  b.services().node.analytics->timeline(asked, answer_from_leader(b, c));
}

void event_forecast(bridge& b, const call_ptr& c) {
  constexpr std::uint32_t stock_max = 100'000'000;
  analytics_query query{*c};
  auto setting = [&](std::string_view parameter, std::string_view name) {
    const auto* row = std::ranges::find_if(domain::admission_table, [&](const auto& r) { return r.name == name; });
    return query.number(parameter, row->least, row->most);
  };
  rpc::forecast_request asked{c->event->number()};
  asked.rate = setting("rate", "usersPerMinute");
  asked.max_active = setting("maxActive", "maxActiveUsers");
  asked.stock = query.number("stock", 1, stock_max);
  if (asked.stock && !c->plan->definition().sells())
    query.refuse("the event sells nothing, so leave out stock");
  if (query.mistake())
    return b.fail(c, *query.mistake());
  b.services().node.analytics->forecast(asked, answer_from_leader(b, c));
}

} // namespace

std::vector<route> analytics_routes() {
  using enum boost::beast::http::verb;
  constexpr auto viewer = domain::key_role::viewer;
  return {
      {get, "/admin/v1/events/{event}/timeline", body_kind::none, viewer, event_timeline, an_event},
      {get, "/admin/v1/events/{event}/forecast", body_kind::none, viewer, event_forecast, an_event},
  };
}

} // namespace sluice::http::routes
