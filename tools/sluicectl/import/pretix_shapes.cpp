#include "sluicectl/import/pretix_shapes.hpp"

#include "base/core/text/letters.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/pretix_fields.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace sluice::ctl::pretix {

namespace {

/// Everything in an area is relative to its position, and turns clockwise around that.
class area_reader {
public:
  area_reader(const json::document& area, position origin) : area_{area}, origin_{origin} {
    auto degrees = std::remainder(number_at(area, "rotation"), 360);
    angle_ = degrees * std::numbers::pi / 180;
    shape_.rotation = whole(degrees);
  }

  std::optional<domain::plan_shape> read() {
    read_form();
    read_label();
    if (shape_.kind != domain::shape_kind::label) {
      shape_.colour = colour("color");
      shape_.border = colour("border_color");
    }
    bool is_visible = shape_.kind != domain::shape_kind::label || !shape_.label.empty();
    return is_visible && is_in_range_ ? std::optional{std::move(shape_)} : std::nullopt;
  }

private:
  std::int32_t whole(double number) {
    is_in_range_ = is_in_range_ && std::abs(number) < domain::plan_coordinate_max;
    return is_in_range_ ? static_cast<std::int32_t>(std::lround(number)) : 0;
  }

  position placed(position inner) const {
    return {origin_.x + inner.x * std::cos(angle_) - inner.y * std::sin(angle_),
            origin_.y + inner.x * std::sin(angle_) + inner.y * std::cos(angle_)};
  }

  void set_box(domain::shape_kind kind, position centre, double width, double height) {
    auto at = placed(centre);
    width = std::max(std::abs(width), 1.0);
    height = std::max(std::abs(height), 1.0);
    shape_.kind = kind;
    shape_.numbers = {whole(at.x - width / 2), whole(at.y - height / 2), whole(width), whole(height)};
  }

  void read_form() {
    auto named = field_text(area_, "shape");
    auto form = [&](std::string_view name) { return named.empty() || named == name ? area_.find(name) : nullptr; };
    bool has_own_size = area_.find("width") != nullptr && area_.find("height") != nullptr; // as some exporters write it
    if (const auto* box = form("rectangle");
        box != nullptr || (has_own_size && (named.empty() || named == "rectangle"))) {
      box = box != nullptr ? box : &area_;
      position size{number_at(*box, "width"), number_at(*box, "height")};
      set_box(domain::shape_kind::rectangle, {size.x / 2, size.y / 2}, size.x, size.y);
    } else if (const auto* circle = form("circle")) {
      set_box(domain::shape_kind::ellipse, {}, 2 * number_at(*circle, "radius"), 2 * number_at(*circle, "radius"));
    } else if (const auto* ellipse = form("ellipse"); ellipse != nullptr && ellipse->find("radius") != nullptr) {
      const auto& radius = *ellipse->find("radius");
      set_box(domain::shape_kind::ellipse, {}, 2 * number_at(radius, "x"), 2 * number_at(radius, "y"));
    } else if (const auto* polygon = form("polygon"); polygon != nullptr && items_in(*polygon, "points").size() > 1) {
      const auto& corners = items_in(*polygon, "points");
      shape_.kind = domain::shape_kind::polygon;
      for (std::size_t i = 0; i < corners.size(); i += (corners.size() - 1) / domain::shape_corners_max + 1) {
        auto at = placed({number_at(corners[i], "x"), number_at(corners[i], "y")});
        shape_.numbers.insert(shape_.numbers.end(), {whole(at.x), whole(at.y)});
      }
    }
  }

  void read_label() {
    constexpr double usual_size = 16;
    const auto* text = area_.find("text");
    if (text == nullptr)
      return;
    auto label = text->is == json::document::kind::object ? field_text(*text, "text") : trimmed(text->text);
    std::ranges::replace_if(
        label, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
    if (label.empty() || control_in(label))
      return;
    shape_.label = cut_to(std::move(label), 200);
    shape_.label_size =
        static_cast<std::uint32_t>(whole(number_at(*text, "size") > 0 ? number_at(*text, "size") : usual_size));
    if (auto inner = position_in(*text, position{}); inner || shape_.kind == domain::shape_kind::label) {
      auto at = placed(inner.value_or(position{}));
      shape_.label_at = {whole(at.x), whole(at.y)};
    }
  }

  /// Names of colours, and those with transparency, become the usual grey.
  std::string colour(std::string_view name) const {
    auto written = field_text(area_, name);
    auto tidy = event_file::tidy_colour(written);
    bool is_colour = written.starts_with('#') && tidy.size() == 7 &&
                     tidy.find_first_not_of("0123456789abcdef", 1) == std::string::npos;
    return is_colour ? tidy : std::string{};
  }

  const json::document& area_;
  position origin_;
  double angle_ = 0;
  bool is_in_range_ = true;
  domain::plan_shape shape_;
};

} // namespace

std::optional<domain::plan_shape> read_shape(const json::document& area, const json::document& zone) {
  auto origin = position_in(area, position_in(zone, position{}).value_or(position{}));
  return origin ? area_reader{area, *origin}.read() : std::nullopt;
}

} // namespace sluice::ctl::pretix
