#include "sim/sales/items.hpp"

#include <algorithm>
#include <iterator>

namespace sluice::simulation {

namespace {

template <class Matches>
bool remove_first(items& from, Matches matches) {
  auto found = std::find_if(from.begin(), from.end(), matches);
  if (found == from.end())
    return false;
  from.erase(found);
  return true;
}

} // namespace

items items_in(const std::vector<domain::priced_part>& parts) {
  items all;
  for (const auto& part : parts) {
    for (const auto& seat : part.seats)
      all.push_back({part.block, false, seat.seat, seat.type, seat.price, seat.category});
    for (const auto& places : part.places)
      all.insert(all.end(), places.quantity, {part.block, true, 0, places.type, places.price, part.category});
    if (part.places.empty())
      all.insert(all.end(), part.quantity, {part.block, true, 0, {}, part.price, part.category});
  }
  std::sort(all.begin(), all.end());
  return all;
}

items items_in(const std::vector<domain::wanted_part>& parts) {
  items all;
  for (const auto& part : parts)
    for (std::size_t i = 0; i < part.count(); ++i)
      all.push_back({part.block, part.area, part.area ? 0 : part.seats[i], i < part.types.size() ? part.types[i] : ""});
  std::sort(all.begin(), all.end());
  return all;
}

items merged(const items& a, const items& b) {
  items all;
  std::merge(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(all));
  return all;
}

bool remove_all(items& from, const items& gone) {
  // A part has one category, so places that join it in an exchange take that one.
  return std::ranges::all_of(gone, [&from](const item& g) {
    return remove_first(from, [&g](const item& i) { return i.is_at(g) && i.type == g.type && i.price == g.price; });
  });
}

bool remove_wanted(items& from, const items& wanted) {
  // From the back, so that named types are served first.
  return std::all_of(wanted.rbegin(), wanted.rend(), [&from](const item& w) {
    return remove_first(from, [&w](const item& i) { return i.is_at(w) && (w.type.empty() || i.type == w.type); });
  });
}

items beyond(items a, const items& b) {
  for (const auto& other : b)
    remove_first(a, [&other](const item& i) { return i.is_at(other); });
  return a;
}

std::int64_t total_price(const items& all) {
  std::int64_t sum = 0;
  for (const auto& i : all)
    sum += i.price;
  return sum;
}

} // namespace sluice::simulation
