#include "services/analytics/earlier_sales.hpp"

#include "services/analytics/forecast.hpp"

#include <algorithm>
#include <tuple>

namespace sluice::analytics {

std::vector<event_number> earlier_sales_of(const views::read_models& models, event_number event, wall_time now) {
  constexpr std::size_t sales_max = 5;
  auto catalogue = models.catalogue();
  auto own = std::ranges::find(catalogue->events, event, &domain::catalogue_entry::number);
  if (own == catalogue->events.end())
    return {};
  std::vector<std::tuple<int, wall_time, event_number>> found; // by likeness and opening
  for (const auto& other : catalogue->events) {
    auto view = other.number == event ? nullptr : models.find(other.number);
    if (!view)
      continue;
    view->with_board([&](const views::serving_board& board) {
      const auto& f = board.figures();
      bool is_over = f.phase == domain::event_phase::closed || f.phase == domain::event_phase::sold_out;
      bool is_old = f.opened != wall_time{} && f.opened <= now - std::chrono::days{1};
      if (f.cancellation || !(is_over || is_old) || std::cmp_less(f.admitted_total, visits_needed + f.active))
        return;
      auto likeness = !own->series.empty() && other.series == own->series ? 2
                      : !own->venue.empty() && other.venue == own->venue  ? 1
                                                                          : 0;
      found.emplace_back(likeness, f.opened, other.number);
    });
  }
  std::sort(found.begin(), found.end(), std::greater{});
  std::vector<event_number> chosen;
  for (const auto& [likeness, opened, number] : found)
    if (likeness == std::get<0>(found.front()) && chosen.size() < sales_max)
      chosen.push_back(number);
  return chosen;
}

} // namespace sluice::analytics
