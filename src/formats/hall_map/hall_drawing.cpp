#include "formats/hall_map/hall_drawing.hpp"

#include <polyclipping/clipper.hpp>

#include <algorithm>
#include <cmath>
#include <span>

namespace sluice::hall_map {

namespace {

namespace clipper = ClipperLib;

using seat_span = std::span<const domain::hall_seat>;

// Clipper computes in whole numbers, in which a seat is this wide.
constexpr double clipper_seat = 64;
constexpr double joining_distance = 1.9 * clipper_seat; // seats that are less than twice this apart share an outline
constexpr double outline_margin = 0.75 * clipper_seat;
/// Beyond this many points, such as in a hall of scattered single seats, a place is outlined by its bounding box.
constexpr std::size_t outlined_points_max = 6'000;

clipper::IntPoint scaled(const domain::hall_seat& seat, double scale) {
  return {std::llround(seat.x * scale), std::llround(seat.y * scale)};
}

double distance_to_line(clipper::IntPoint p, clipper::IntPoint a, clipper::IntPoint b) {
  auto dx = static_cast<double>(b.X - a.X);
  auto dy = static_cast<double>(b.Y - a.Y);
  return std::abs(dx * static_cast<double>(p.Y - a.Y) - dy * static_cast<double>(p.X - a.X)) /
         std::max(std::hypot(dx, dy), 1.0);
}

/// Adds a line through each run of neighbours, with a point only where it bends.
void add_lines(seat_span seats, double scale, clipper::Paths& lines) {
  clipper::IntPoint heading; // the seat after the line's last point but one
  for (std::size_t i = 0; i < seats.size(); ++i) {
    auto at = scaled(seats[i], scale);
    if (i == 0 || seats[i].starts_segment) {
      lines.push_back({at});
      continue;
    }
    auto& line = lines.back();
    auto gap = std::hypot(static_cast<double>(at.X - line.back().X), static_cast<double>(at.Y - line.back().Y));
    if (gap > 2 * joining_distance) {
      lines.push_back({at});
    } else if (line.size() > 1 && distance_to_line(heading, line[line.size() - 2], at) < clipper_seat / 12 &&
               distance_to_line(line.back(), line[line.size() - 2], at) < clipper_seat / 12) {
      line.back() = at;
    } else {
      line.push_back(heading = at);
    }
  }
}

clipper::Path box_around(const clipper::Paths& lines) {
  auto low = lines.front().front();
  auto high = low;
  for (const auto& line : lines)
    for (auto p : line) {
      low = {std::min(low.X, p.X), std::min(low.Y, p.Y)};
      high = {std::max(high.X, p.X), std::max(high.Y, p.Y)};
    }
  auto by = std::llround(outline_margin);
  return {{low.X - by, low.Y - by}, {high.X + by, low.Y - by}, {high.X + by, high.Y + by}, {low.X - by, high.Y + by}};
}

/// A morphological closing, which fills the gaps between rows and narrow aisles.
clipper::Paths closed_around(const clipper::Paths& lines) {
  constexpr double arc_tolerance = clipper_seat / 16;
  clipper::Paths widened;
  clipper::ClipperOffset widen{2, arc_tolerance};
  widen.AddPaths(lines, clipper::jtMiter, clipper::etOpenSquare);
  widen.Execute(widened, joining_distance);
  clipper::Paths narrowed;
  clipper::ClipperOffset narrow{2, arc_tolerance};
  narrow.AddPaths(widened, clipper::jtMiter, clipper::etClosedPolygon);
  narrow.Execute(narrowed, outline_margin - joining_distance);
  clipper::CleanPolygons(narrowed, clipper_seat / 8);
  return narrowed;
}

std::vector<outline> outlines_of(const clipper::Paths& lines, double scale) {
  std::size_t points = 0;
  for (const auto& line : lines)
    points += line.size();
  if (points == 0)
    return {};
  auto paths = points > outlined_points_max ? clipper::Paths{} : closed_around(lines);
  std::erase_if(paths, [](const clipper::Path& path) { // holes have a negative area
    auto area = clipper::Area(path);
    return path.size() < 3 || (area < 0 && -area < 30 * clipper_seat * clipper_seat);
  });
  if (paths.empty())
    paths.push_back(box_around(lines));
  std::ranges::stable_sort(paths, std::greater{}, [](const clipper::Path& path) { return clipper::Area(path); });
  std::vector<outline> outlines;
  for (const auto& path : paths) {
    auto& corners = outlines.emplace_back();
    for (auto p : path)
      corners.push_back({static_cast<std::int32_t>(std::lround(static_cast<double>(p.X) / scale)),
                         static_cast<std::int32_t>(std::lround(static_cast<double>(p.Y) / scale))});
  }
  return outlines;
}

domain::plan_shape moved_back(domain::plan_shape shape, std::int32_t by) {
  shape.label_at = shape.label_at.value_or(shape.centre());
  shape.label_at->y += by;
  auto moving =
      shape.kind == domain::shape_kind::polygon ? shape.numbers.size() : std::min<std::size_t>(shape.numbers.size(), 2);
  for (std::size_t i = 1; i < moving; i += 2)
    shape.numbers[i] += by;
  shape.section.clear();
  return shape;
}

} // namespace

hall_drawing draw_hall(const domain::placed_event& placed) {
  const auto& d = placed.definition;
  hall_drawing drawing{domain::lay_out(placed), {}, {}};
  auto scale = clipper_seat / std::max(drawing.layout.seat_size, 1);
  seat_span rest{drawing.layout.seats};
  for (const auto& section : d.sections) {
    std::vector<seat_span> of_block;
    for (const auto& block : section.blocks) {
      of_block.push_back(rest.first(block.seat_count()));
      rest = rest.subspan(block.seat_count());
    }
    for (auto& place : domain::places_in(d, section)) {
      clipper::Paths lines;
      for (auto index : place.blocks)
        add_lines(of_block[index], scale, lines);
      drawing.places.push_back({&section, std::move(place), outlines_of(lines, scale)});
    }
  }
  for (const auto& shape : d.shapes) {
    auto section = static_cast<std::size_t>(
        std::ranges::find(d.sections, shape.section, &domain::section_definition::id) - d.sections.begin());
    drawing.shapes.push_back(moved_back(shape, section < d.sections.size() ? drawing.layout.shifts[section] : 0));
  }
  return drawing;
}

} // namespace sluice::hall_map
