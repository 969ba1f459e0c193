#include "sluicectl/import/stage.hpp"

#include "sluicectl/import/row_order.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <cmath>

namespace sluice::ctl {

namespace {

/// "S T A G E" is one word. Its gaps can be wider between words, so each whole text counts too.
bool names_stage(const std::string& label) {
  constexpr std::string_view stages = "stage mainstage screen buhne buehne hauptbuhne leinwand scene ecran escenario "
                                      "pantalla palco palcoscenico podium toneel scena panggung court pitch field "
                                      "spielfeld lapangan 무대 메인무대 스크린 舞台 ステージ сцена";
  auto words = words_of(label);
  std::string joined;
  for (const auto& word : words)
    joined += word;
  auto has = [&words](std::string_view list) {
    return std::ranges::any_of(words, [list](const auto& word) { return is_listed(word, list); });
  };
  return is_listed(joined, stages) ||
         (has(stages) &&
          !has("door entrance exit left right side box boxes food view to arah eingang links rechts 입구 방향"));
}

double size_of(const domain::plan_shape& shape) {
  const auto& n = shape.numbers;
  if (shape.kind != domain::shape_kind::polygon)
    return n.size() == 4 ? static_cast<double>(n[2]) * n[3] : 0;
  double twice = 0;
  for (std::size_t i = 0; i + 1 < n.size(); i += 2)
    twice += static_cast<double>(n[i]) * n[(i + 3) % n.size()] - static_cast<double>(n[i + 1]) * n[(i + 2) % n.size()];
  return std::abs(twice) / 2;
}

struct point_mean {
  double x = 0;
  double y = 0;
  double count = 0;

  void add(const seating_row& row) {
    for (const auto& seat : row.seats)
      if (seat.at) {
        ++count;
        x += (seat.at->first - x) / count;
        y += (seat.at->second - y) / count;
      }
  }
};

} // namespace

void find_stage(seating& seats) {
  std::vector<domain::plan_shape*> stages;
  for (auto& drawn : seats.shapes)
    if (names_stage(drawn.shape.label))
      stages.push_back(&drawn.shape);
  std::ranges::stable_sort(stages, std::greater{}, [](const auto* shape) { return size_of(*shape); });
  if (stages.empty())
    return;
  // Each floor may repeat the stage.
  auto is_rival = [&](const domain::plan_shape* other) {
    return other->centre() != stages.front()->centre() && 2 * size_of(*other) >= size_of(*stages.front());
  };
  if (auto rival = std::ranges::find_if(stages, is_rival); rival != stages.end()) {
    seats.notes.push_back("it has several stages, at " + point_text(stages.front()->centre()) + " and " +
                          point_text((*rival)->centre()) + "; --focal-point X,Y says where the best seats are");
    return;
  }
  stages.front()->is_stage = true;
  seats.focal_point = stages.front()->centre();
}

std::optional<domain::plan_point> front_of_first_rows(const seating& seats) {
  point_mean first;
  point_mean last;
  double rows = 0;
  for (const auto& zone : seats.zones) {
    auto [front, back] = std::ranges::minmax_element(zone.rows, is_counted_before, &seating_row::name);
    first.add(*front);
    last.add(*back);
    rows = std::max(rows, static_cast<double>(zone.rows.size()));
    if (first.count > 0 && zone.rows.size() > 1 && seats.zones.size() <= 2) // the second is most likely a balcony
      break;
  }
  if (first.count == 0 || last.count == 0 || rows < 2)
    return std::nullopt;
  auto ahead = 3 / (rows - 1); // three rows, as a share of the hall's depth
  auto before = [ahead](double front, double back) {
    return static_cast<std::int32_t>(std::lround(
        std::clamp<double>(front + ahead * (front - back), -domain::plan_coordinate_max, domain::plan_coordinate_max)));
  };
  return domain::plan_point{before(first.x, last.x), before(first.y, last.y)};
}

std::string point_text(domain::plan_point point) {
  return std::to_string(point.x) + "," + std::to_string(point.y);
}

} // namespace sluice::ctl
