#include "services/abuse/edge_book.hpp"

#include <algorithm>

namespace sluice::abuse {

edge_book::noted& edge_book::place_of(std::vector<noted>& all, std::uint64_t id, wall_time now) {
  auto first = all.begin() + static_cast<std::ptrdiff_t>(id % (all.size() / ways) * ways);
  auto last = first + ways;
  auto is_known = [id](const noted& n) { return n.id == id && n.calls > 0; };
  auto calls_lately = [now](const noted& n) { return n.last + lately > now ? n.calls : 0; };
  auto place = std::find_if(first, last, is_known);
  if (place == last)
    place =
        std::min_element(first, last, [&](const auto& a, const auto& b) { return calls_lately(a) < calls_lately(b); });
  if (!is_known(*place) || calls_lately(*place) == 0)
    *place = {};
  return *place;
}

std::vector<edge_book::client> edge_book::busiest(std::size_t most, wall_time now) const {
  std::vector<client> found;
  std::lock_guard lock{lock_};
  for (const auto* table : {&all_, &seen_}) {
    std::vector<client> some;
    for (const auto& n : *table)
      if (n.calls > 0 && n.last + lately > now)
        some.push_back(n);
    std::sort(some.begin(), some.end(), [](const auto& a, const auto& b) { return a.calls > b.calls; });
    some.resize(std::min(some.size(), most));
    found.insert(found.end(), some.begin(), some.end());
  }
  return found;
}

void edge_book::forget_users() {
  std::lock_guard lock{lock_};
  for (auto* table : {&all_, &seen_})
    for (auto& n : *table)
      if (n.is_user())
        n = {};
}

std::vector<edge_book::total> edge_book::totals() const {
  std::lock_guard lock{lock_};
  std::vector<total> all;
  for (const auto& [key, calls] : totals_)
    all.push_back({std::get<0>(key), std::get<1>(key), std::get<2>(key), calls});
  return all;
}

} // namespace sluice::abuse
