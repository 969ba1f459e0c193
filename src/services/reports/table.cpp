#include "services/reports/table.hpp"

#include "base/json/document.hpp"

namespace sluice::reports {

// {"next": "", "rows": [[cell, ..., order, ...], ...]}

std::string encode_page(const page& p) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("next", p.next).key("rows").begin_array();
  for (const auto& r : p.rows) {
    w.begin_array();
    for (const auto& c : r.cells)
      if (const auto* number = std::get_if<std::int64_t>(&c))
        w.integer(*number);
      else
        w.string(std::get<std::string>(c));
    for (auto rank : r.order)
      w.integer(rank);
    w.end_array();
  }
  w.end_array().end_object();
  return text;
}

result<page> decode_page(std::string_view text, std::size_t columns) {
  const error unreadable{errc::node_not_ready, "the event's leader has another version; try again after the upgrade"};
  auto parsed = json::parse_json(text, {.values_max = text.size()});
  const auto* rows = parsed ? parsed->find("rows") : nullptr;
  if (rows == nullptr)
    return unreadable;
  page p{{}, std::string{parsed->text_of("next")}};
  for (const auto& written : rows->items) {
    auto& r = p.rows.emplace_back();
    for (const auto& value : written.items)
      if (r.cells.size() == columns)
        r.order.push_back(value.integer);
      else if (value.is == json::document::kind::integer)
        r.cells.emplace_back(value.integer);
      else
        r.cells.emplace_back(value.text);
    if (r.cells.size() != columns)
      return unreadable;
  }
  return p;
}

} // namespace sluice::reports
