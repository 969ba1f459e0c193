#include "sluicectl/events/forecast_command.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "sluicectl/events/forecast_text.hpp"

#include <memory>
#include <optional>

namespace sluice::ctl {

namespace {

struct forecast_arguments {
  std::string event;
  std::optional<std::uint32_t> rate;
  std::optional<std::uint32_t> max_active;
  std::optional<std::uint32_t> stock;
};

void show_forecast(const settings& s, const forecast_arguments& a) {
  std::string query;
  for (const auto& [name, value] : {std::pair{"rate", a.rate}, {"maxActive", a.max_active}, {"stock", a.stock}})
    if (value)
      query.append(query.empty() ? "?" : "&").append(name).append("=").append(std::to_string(*value));
  auto told = admin_api{s}.get("/admin/v1/events/" + percent_encoded(a.event) + "/forecast" + query);
  if (s.json)
    return put_line(told.text);
  for (const auto& line : forecast_lines(told.body))
    put_line(line);
}

} // namespace

void add_forecast_command(CLI::App& event, const settings& common, std::function<void()>& run,
                          const CLI::Validator& is_id) {
  auto a = std::make_shared<forecast_arguments>();
  auto* command = event.add_subcommand("forecast", "Project the wait and the time of sell-out; changes nothing");
  command->callback([&run, &common, a] { run = [&common, a] { show_forecast(common, *a); }; });
  command->add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
  command->add_option("--rate,--users-per-minute", a->rate, "Assume this admission rate, in users per minute")
      ->type_name("N");
  command->add_option("--max-active", a->max_active, "Assume this cap of active users")->type_name("N");
  command->add_option("--stock", a->stock, "Assume this many seats on sale, including the held and sold ones")
      ->type_name("N");
}

} // namespace sluice::ctl
