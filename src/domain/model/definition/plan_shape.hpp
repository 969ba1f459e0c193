// What a hall's plan shows besides seats: the stage, walls, bars and labels. Feature level 6.
#pragma once

#include "domain/model/definition/sale_settings.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

constexpr std::size_t shapes_max = 2'000;
constexpr std::size_t shape_corners_max = 1'000;
constexpr std::int32_t plan_coordinate_max = 1'000'000;

enum class shape_kind : std::uint8_t { label = 0, rectangle = 1, ellipse = 2, polygon = 3 };

inline constexpr std::string_view shape_kind_words[] = {"label", "rectangle", "ellipse", "polygon"};

constexpr bool is_known(shape_kind kind) {
  return kind <= shape_kind::polygon;
}

/// In the units of the seats' positions.
struct plan_shape {
  shape_kind kind{};
  /// Of a rectangle or an ellipse: left, top, width and height. Of a polygon: x and y of each corner in turn.
  std::vector<std::int32_t> numbers = {};
  std::int32_t rotation =
      0; // degrees clockwise: a rectangle or an ellipse turns around its centre, and so does the label
  std::string label = {};
  std::optional<plan_point> label_at = std::nullopt; // its centre; empty: that of the shape
  std::uint32_t label_size = 0;                      // 0: as high as a seat is wide
  std::string colour = {};                           // "#rrggbb"; empty: grey
  std::string border = {};                           // likewise; empty: none
  bool is_stage = false;
  std::string section = {}; // id of the section with which it moves, if that lies on top of another

  /// Of its bounding box.
  plan_point centre() const;

  static void fields(auto& m, auto& f) {
    f(1, m.kind)(2, m.numbers)(3, m.rotation)(4, m.label)(5, m.label_at)(6, m.label_size)(7, m.colour)(8, m.border);
    f(9, m.is_stage)(10, m.section);
  }

  friend bool operator==(const plan_shape&, const plan_shape&) = default;
};

} // namespace sluice::domain
