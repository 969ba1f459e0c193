// Which events' series a scrape of the metrics wants.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace sluice::metrics {

class event_filter {
public:
  /// All events.
  event_filter() = default;

  /// Reads `all`, `active`, `none`, or event ids separated by commas. Empty: an id is missing.
  static std::optional<event_filter> from(std::string_view text) {
    event_filter filter;
    filter.kind_ = text == "all" ? kind::all : text == "active" ? kind::active : kind::listed;
    if (filter.kind_ != kind::listed || text == "none")
      return filter;
    for (std::size_t from = 0; from <= text.size();) {
      auto end = std::min(text.find(',', from), text.size());
      if (end == from)
        return std::nullopt;
      filter.ids_.emplace(text.substr(from, end - from));
      from = end + 1;
    }
    return filter;
  }

  bool includes(std::string_view event, bool is_idle) const {
    return kind_ == kind::listed ? ids_.contains(event) : kind_ == kind::all || !is_idle;
  }

private:
  enum class kind : std::uint8_t { all, active, listed };

  kind kind_ = kind::all;
  std::set<std::string, std::less<>> ids_;
};

} // namespace sluice::metrics
