#include "sluicectl/events/earlier_event.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "domain/model/definition/credits.hpp"
#include "domain/model/definition/lookups.hpp"
#include "formats/event_file/event_file.hpp"
#include "sluicectl/events/event_text.hpp"
#include "sluicectl/import/hall_arrangement.hpp"
#include "sluicectl/import/seat_marks.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace sluice::ctl {

namespace {

/// Turns an index into the categories of `earlier` into one into those of `d`, and adds the category if `d` lacks it.
void keep_category(const domain::event_definition& earlier, domain::event_definition& d, std::uint32_t& index) {
  const auto& category = earlier.categories.at(index);
  auto same = std::ranges::find(d.categories, category.id, &domain::category_definition::id);
  index = static_cast<std::uint32_t>(same - d.categories.begin());
  if (same == d.categories.end())
    d.categories.push_back(category);
}

} // namespace

earlier_event read_earlier_event(const std::string& path) {
  std::vector<mistake> mistakes;
  auto file = std::move(read_event(path, mistakes).front());
  if (file.is_date)
    file.definition.id = std::exchange(file.definition.series, {}).id;
  std::erase_if(mistakes, [](const mistake& m) {
    return m.pointer != "/id" && !m.pointer.starts_with("/sections") && !m.pointer.empty();
  });
  if (!mistakes.empty())
    throw failure{exit_code::refused, "cannot read the ids in " + path + "; nothing was written", std::move(mistakes)};
  return {std::move(file.definition), path, file.document.find("timeZone") != nullptr,
          file.document.find("startsAt") != nullptr};
}

domain::event_definition with_settings_of(const domain::event_definition& earlier, domain::event_definition imported) {
  auto d = earlier;
  d.name = std::move(imported.name);
  d.venue = std::move(imported.venue);
  if (d.sale_closes_at == d.starts_at && d.phases.empty())
    d.sale_closes_at = imported.starts_at;
  d.starts_at = imported.starts_at;
  d.time_zone = std::move(imported.time_zone);
  d.local_date = std::move(imported.local_date);
  d.currency = std::move(imported.currency);
  d.categories = std::move(imported.categories);
  bool keeps_prices = d.currency == earlier.currency && !earlier.categories.empty();
  for (auto& category : d.categories)
    if (const auto* before = domain::find_by_id(earlier.categories, category.id); before != nullptr && keeps_prices) {
      auto with_rules = *before;
      with_rules.name = category.name;
      with_rules.price = category.price;
      category = std::move(with_rules);
    }
  if (!keeps_prices) {
    d.sections.clear();
    d.areas.clear();
    d.ticket_types.clear();
    d.fee = {};
  }
  if (imported.areas.empty()) {
    keep_seat_marks(earlier, imported);
    d.sections = std::move(imported.sections);
    d.off_sale = std::move(imported.off_sale);
    d.focal_point = imported.focal_point;
    if (!std::ranges::all_of(imported.shapes, is_schematic_notice))
      d.shapes.clear();
    std::erase_if(d.shapes, is_schematic_notice);
    d.shapes.insert(d.shapes.end(), imported.shapes.begin(), imported.shapes.end());
    std::erase_if(d.shapes, [&d](const domain::plan_shape& shape) {
      return !shape.section.empty() && domain::find_by_id(d.sections, shape.section) == nullptr;
    });
    for (auto& area : d.areas)
      keep_category(earlier, d, area.category);
    return d;
  }
  domain::set_credit_decimals(d, domain::credit_decimals_max);
  domain::set_credit_decimals(imported, domain::credit_decimals_max);
  d.areas = std::move(imported.areas);
  d.groups = std::move(imported.groups);
  d.buyer_groups = std::move(imported.buyer_groups);
  domain::reduce_credit_decimals(d);
  for (auto& section : d.sections)
    for (auto& block : section.blocks)
      for (auto& row : block.rows)
        for (auto& seat : row.seats)
          keep_category(earlier, d, seat.category);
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
    auto answer = api.try_get("/admin/v1/events/" + percent_encoded(id));
    if (answer.status == 404)
      return std::nullopt;
    std::vector<json::document_error> errors; // a newer node may have settings that this program does not know
    if (answer.status == 200)
      return earlier_event{event_file::read_event_file(answer.body, errors, event_file::file_of::node), "the node"};
    obstacle = "it answered with status " + std::to_string(answer.status);
  } catch (const failure& why) {
    obstacle = why.message();
  }
  asks_node_ = false;
  say("sluicectl: the node was not asked for the ids of an existing event: " + printable(obstacle));
  return std::nullopt;
}

} // namespace sluice::ctl
