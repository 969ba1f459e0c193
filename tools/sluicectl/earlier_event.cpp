#include "earlier_event.hpp"

#include "codec/event_file.hpp"
#include "event_text.hpp"

#include <algorithm>
#include <filesystem>

namespace sluice::ctl {

earlier_event read_earlier_event(const std::string& path) {
  std::vector<mistake> mistakes;
  auto file = read_event(path, mistakes);
  std::erase_if(mistakes, [](const mistake& m) {
    return m.pointer != "/id" && !m.pointer.starts_with("/sections") && !m.pointer.empty();
  });
  if (!mistakes.empty())
    throw failure{exit_code::refused, "cannot read the ids in " + path + "; nothing was written", std::move(mistakes)};
  return {std::move(file.definition), path};
}

domain::event_definition with_settings_of(const domain::event_definition& earlier, domain::event_definition imported) {
  auto d = earlier;
  d.name = std::move(imported.name);
  d.venue = std::move(imported.venue);
  d.starts_at = imported.starts_at;
  d.time_zone = std::move(imported.time_zone);
  d.local_date = std::move(imported.local_date);
  d.currency = std::move(imported.currency);
  d.categories = std::move(imported.categories);
  d.sections = std::move(imported.sections);
  if (d.currency != earlier.currency || earlier.categories.empty())
    d.areas.clear();
  for (auto& area : d.areas) {
    const auto& category = earlier.categories.at(area.category);
    auto same =
        std::find_if(d.categories.begin(), d.categories.end(), [&](const auto& c) { return c.id == category.id; });
    area.category = static_cast<std::uint32_t>(same - d.categories.begin());
    if (same == d.categories.end())
      d.categories.push_back(category);
  }
  return d;
}

earlier_event_finder::earlier_event_finder(settings s, const std::string& output) : settings_{std::move(s)} {
  if (settings_.timeout_seconds == 0)
    settings_.timeout_seconds = 5; // an import also works without a node
  std::error_code ignored;
  if (output == "-" || !std::filesystem::is_regular_file(output, ignored) || std::filesystem::is_empty(output, ignored))
    return;
  try {
    in_output_ = read_earlier_event(output);
  } catch (const failure&) {
    say("sluicectl: " + printable(output) + " is not a valid event file, so its ids are not kept");
  }
}

std::optional<earlier_event> earlier_event_finder::find(const std::string& id) {
  if (auto live = ask_node(id))
    return live;
  return in_output_ && in_output_->definition.id == id ? in_output_ : std::nullopt;
}

std::optional<earlier_event> earlier_event_finder::ask_node(const std::string& id) {
  if (!asks_node_)
    return std::nullopt;
  std::string obstacle;
  try {
    admin_api api{settings_};
    if (!api.has_key())
      return std::nullopt;
    auto answer = api.try_get("/admin/v1/events/" + url_part(id));
    if (answer.status == 404)
      return std::nullopt;
    std::vector<codec::document_error> errors; // a newer node may have settings that this program does not know
    if (answer.status == 200)
      return earlier_event{codec::read_event_file(answer.body, errors, codec::file_of::node), "the node"};
    obstacle = "it answered with status " + std::to_string(answer.status);
  } catch (const failure& why) {
    obstacle = why.message();
  }
  asks_node_ = false;
  say("sluicectl: the node was not asked for the ids of an existing event: " + printable(obstacle));
  return std::nullopt;
}

} // namespace sluice::ctl
