#include "sluicectl/events/consequence_text.hpp"

#include "base/core/text/ascii.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"

#include <cstdint>
#include <vector>

namespace sluice::ctl {

std::string consequence_text(const std::string& event, const json::document& answer) {
  struct total {
    std::string kind;
    std::int64_t areas = 0;
    std::int64_t people = 0; // once for each of their areas
  };

  std::vector<total> totals;
  std::string text;
  for (const auto& w : list_in(answer, "warnings")) {
    if (w.find("area") == nullptr)
      continue;
    auto kind = printable(ascii_lower_case(text_in(w, "kind")));
    if (totals.empty() || totals.back().kind != kind)
      totals.push_back({kind});
    ++totals.back().areas;
    totals.back().people += number_in(w, "people");
    text.append("\n  ").append(kind).append(": ").append(printable(text_in(w, "detail")));
  }
  for (const auto& [kind, areas, people] : totals)
    if (areas > 1)
      text += "\n  total " + kind + ": " + grouped(areas) + " areas" +
              (people > 1 ? ", " + grouped(people) + " bookings" : "");
  return text.empty() ? text : printable(event) + ": consequences for people, gravest first" + text;
}

} // namespace sluice::ctl
