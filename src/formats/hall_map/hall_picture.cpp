#include "formats/hall_map/hall_picture.hpp"

#include "base/core/text/markup.hpp"
#include "domain/model/definition/placement.hpp"
#include "formats/hall_map/hall_drawing.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <span>
#include <utility>

namespace sluice::hall_map {

namespace {

constexpr std::array<std::string_view, 8> category_colours{"#1f66b5", "#2b7a3d", "#a85d00", "#b02a74",
                                                           "#6b46c1", "#00838f", "#c62828", "#4d5f66"};
constexpr std::string_view off_sale_colour = "#c8ced0";

using attributes = std::initializer_list<std::pair<std::string_view, std::string>>;

std::string figure(std::int64_t n) {
  return std::to_string(n);
}

class picture_writer {
public:
  explicit picture_writer(const domain::placed_event& placed)
      : d_{placed.definition}, drawing_{draw_hall(placed)}, size_{std::max<std::int64_t>(drawing_.layout.seat_size, 1)},
        low_{drawing_.layout.focal_point}, high_{low_} {
    for (const auto& seat : drawing_.layout.seats)
      include({seat.x, seat.y});
    for (const auto& shape : drawing_.shapes)
      include(shape);
    text_size_ = std::max<std::int64_t>(size_ * 2 / 3, std::max(high_.x - low_.x, high_.y - low_.y) / 90);
  }

  std::string write() {
    body_ += R"(<g opacity="0.5">)";
    for (const auto& shape : drawing_.shapes)
      add_shape(shape);
    body_ += "</g>\n";
    for (const auto& place : drawing_.places)
      add_outlines(place);
    add_seats();
    for (const auto& shape : drawing_.shapes)
      add_text(shape.label, shape.label_at.value_or(domain::plan_point{}),
               shape.label_size != 0 ? shape.label_size : size_, shape.rotation);
    for (const auto& place : drawing_.places)
      add_name(place);
    add_focal_point();
    auto margin = 3 * std::max(size_, text_size_);
    auto left = low_.x - margin;
    auto top = low_.y - margin;
    auto width = std::max<std::int64_t>(high_.x - low_.x + 2 * margin, 30 * text_size_);
    auto height = add_legend(low_.x, high_.y + margin) + margin - top;
    std::string box = figure(left) + ' ' + figure(top) + ' ' + figure(width) + ' ' + figure(height);
    return R"(<svg xmlns="http://www.w3.org/2000/svg" font-family="sans-serif" text-anchor="middle" viewBox=")" + box +
           "\">\n<title>" + markup_escaped(d_.name) + "</title>\n<rect fill=\"#fff\" x=\"" + figure(left) + "\" y=\"" +
           figure(top) + "\" width=\"100%\" height=\"100%\"/>\n" + body_ + "</svg>\n";
  }

private:
  void include(domain::plan_point p) {
    low_ = {std::min(low_.x, p.x), std::min(low_.y, p.y)};
    high_ = {std::max(high_.x, p.x), std::max(high_.y, p.y)};
  }

  void include(const domain::plan_shape& shape) {
    const auto& n = shape.numbers;
    if (!shape.label.empty() && shape.label_at)
      include(*shape.label_at);
    for (std::size_t i = 0; i + 1 < n.size(); i += 2)
      include(i == 0 || shape.kind == domain::shape_kind::polygon ? domain::plan_point{n[i], n[i + 1]}
                                                                  : domain::plan_point{n[0] + n[2], n[1] + n[3]});
  }

  void add(std::string_view element, attributes all, std::string_view content = {}) {
    body_.append("<").append(element);
    for (const auto& [name, value] : all)
      if (!value.empty())
        body_.append(" ").append(name).append("=\"").append(value).append("\"");
    body_.append(">").append(markup_escaped(content)).append("</").append(element).append(">\n");
  }

  static std::string turned(std::int32_t degrees, domain::plan_point around) {
    return degrees == 0 ? "" : "rotate(" + figure(degrees) + ' ' + figure(around.x) + ' ' + figure(around.y) + ')';
  }

  void add_text(std::string_view text, domain::plan_point at, std::int64_t size, std::int32_t rotation = 0,
                std::string anchor = {}) {
    if (!text.empty())
      add("text",
          {{"x", figure(at.x)},
           {"y", figure(at.y)},
           {"dy", "0.35em"},
           {"font-size", figure(size)},
           {"text-anchor", std::move(anchor)},
           {"transform", turned(rotation, at)}},
          text);
  }

  void add_shape(const domain::plan_shape& shape) {
    const auto& n = shape.numbers;
    if (shape.kind == domain::shape_kind::label)
      return;
    auto fill = shape.colour.empty() ? "#888888" : shape.colour;
    if (shape.kind == domain::shape_kind::polygon) {
      std::string points;
      for (auto number : n)
        points.append(figure(number)).append(" ");
      return add("polygon", {{"points", points}, {"fill", fill}, {"stroke", shape.border}});
    }
    add("rect", {{"x", figure(n[0])},
                 {"y", figure(n[1])},
                 {"width", figure(n[2])},
                 {"height", figure(n[3])},
                 {"rx", shape.kind == domain::shape_kind::ellipse ? figure(n[2]) : ""},
                 {"ry", shape.kind == domain::shape_kind::ellipse ? figure(n[3]) : ""},
                 {"fill", fill},
                 {"stroke", shape.border},
                 {"transform", turned(shape.rotation, shape.centre())}});
  }

  void add_outlines(const drawn_place& place) {
    std::string path;
    for (const auto& corners : place.outlines) {
      path += 'M';
      for (auto p : corners)
        path.append(figure(p.x)).append(" ").append(figure(p.y)).append(" ");
      path += 'Z';
    }
    add("path", {{"d", path},
                 {"fill", "#eef2f3"},
                 {"fill-rule", "evenodd"},
                 {"stroke", "#7f9196"},
                 {"stroke-linejoin", "round"},
                 {"vector-effect", "non-scaling-stroke"}});
  }

  void add_seats() {
    std::vector<std::string> dots(d_.categories.size() + 1); // the last: off sale
    std::span<const domain::hall_seat> rest{drawing_.layout.seats};
    for (const auto& section : d_.sections)
      for (const auto& block : section.blocks)
        for (const auto& row : block.rows) {
          auto seats = rest.first(row.seats.size());
          rest = rest.subspan(seats.size());
          for (std::size_t i = 0; i < seats.size(); ++i)
            dots[row.seats[i].off_sale != 0 ? d_.categories.size() : row.seats[i].category] +=
                'M' + figure(seats[i].x) + ' ' + figure(seats[i].y) + "h0";
          add_row_name(row.id, seats);
        }
    for (std::size_t i = 0; i < dots.size(); ++i)
      add_dots(dots[i], colour_of(i), size_ * 3 / 4);
  }

  void add_dots(const std::string& path, std::string_view colour, std::int64_t size) {
    if (!path.empty())
      add("path", {{"d", path},
                   {"stroke", std::string{colour}},
                   {"stroke-width", figure(std::max<std::int64_t>(size, 1))},
                   {"stroke-linecap", "round"}});
  }

  std::string_view colour_of(std::size_t category) const {
    return category < d_.categories.size() ? category_colours.at(category % category_colours.size()) : off_sale_colour;
  }

  /// Before the first seat.
  void add_row_name(const std::string& name, std::span<const domain::hall_seat> seats) {
    if (seats.empty())
      return;
    bool has_neighbour = seats.size() > 1 && !seats[1].starts_segment;
    auto x = has_neighbour ? 2 * seats[0].x - seats[1].x : seats[0].x - static_cast<std::int32_t>(size_);
    add_text(name, {x, has_neighbour ? 2 * seats[0].y - seats[1].y : seats[0].y}, std::max<std::int64_t>(size_ / 2, 1));
  }

  void add_name(const drawn_place& place) {
    if (place.outlines.empty() || drawing_.places.size() == 1)
      return;
    domain::plan_shape largest{domain::shape_kind::polygon};
    for (auto p : place.outlines.front())
      largest.numbers.insert(largest.numbers.end(), {p.x, p.y});
    add("text",
        {{"x", figure(largest.centre().x)},
         {"y", figure(largest.centre().y)},
         {"dy", "0.35em"},
         {"font-size", figure(text_size_)},
         {"font-weight", "bold"},
         {"stroke", "#fff"},
         {"stroke-width", "0.35em"},
         {"stroke-linejoin", "round"},
         {"paint-order", "stroke"}},
        place.place.name);
  }

  void add_star(domain::plan_point at) {
    add("text",
        {{"x", figure(at.x)},
         {"y", figure(at.y)},
         {"dy", "0.35em"},
         {"font-size", figure(2 * text_size_)},
         {"fill", "#d00"}},
        "★");
  }

  void add_focal_point() { add_star(drawing_.layout.focal_point); }

  /// Returns its bottom.
  std::int64_t add_legend(std::int32_t left, std::int64_t top) {
    constexpr std::size_t listed_max = 40;
    auto y = top;
    auto entry = [&](std::string_view text) {
      add_text(text, {left + static_cast<std::int32_t>(3 * text_size_ / 2), static_cast<std::int32_t>(y)}, text_size_,
               0, "start");
      y += 3 * text_size_ / 2;
    };
    add_star({left, static_cast<std::int32_t>(y)});
    entry("The best seats are nearest to this point");
    for (std::size_t i = 0; i <= d_.categories.size(); ++i) {
      if (i < d_.categories.size() ? i >= listed_max : d_.off_sale.empty())
        continue;
      add_dots('M' + figure(left) + ' ' + figure(y) + "h0", colour_of(i), text_size_);
      entry(i < d_.categories.size() ? std::string_view{d_.categories[i].name} : "Off sale");
    }
    return y;
  }

  const domain::event_definition& d_;
  hall_drawing drawing_;
  std::int64_t size_; // of a seat
  domain::plan_point low_;
  domain::plan_point high_;
  std::int64_t text_size_ = 0; // legible when the whole hall is shown
  std::string body_;
};

} // namespace

std::string picture_of(const domain::event_definition& definition) {
  auto placed = domain::place({}, nullptr, {}, definition, nullptr, false);
  return placed ? picture_writer{*placed}.write() : std::string{};
}

} // namespace sluice::hall_map
