#include "sluicectl/cli/api_fields.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "base/json/document.hpp"

namespace sluice::ctl {

std::string api_fields::json() const {
  std::string text;
  json::json_writer w{text};
  w.begin_object();
  auto write = [&]<class Value>(const std::map<std::string, Value>& all) {
    for (const auto& [name, value] : all)
      if (value != Value{})
        w.field(name, value);
  };
  write(texts);
  write(numbers);
  write(flags);
  for (const auto& [name, items] : lists) {
    if (items.empty())
      continue;
    w.key(name).begin_array();
    for (const auto& item : items)
      if (item != "*") // all
        w.string(item);
    w.end_array();
  }
  w.end_object();
  return text;
}

std::string api_fields::query() const {
  auto all = texts;
  for (const auto& [name, items] : lists)
    for (const auto& item : items)
      all[name].append(all[name].empty() ? "" : ",").append(item);
  std::string text = "?";
  for (const auto& [name, value] : all)
    if (!value.empty())
      text.append(name).append("=").append(percent_encoded(value)).append("&");
  return text;
}

} // namespace sluice::ctl
