#include "formats/event_file/event_file_shapes.hpp"

#include "domain/model/definition/json_pointer.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "formats/event_file/made_id.hpp"

namespace sluice::event_file {

namespace {

using domain::shape_kind;

std::string_view shape_word(shape_kind kind) {
  return domain::shape_kind_words[static_cast<std::size_t>(kind)];
}

void read_corners(json::object_reader& r, const json::document& list, domain::plan_shape& shape) {
  for (const auto& item : list.items) {
    auto corner = point_in(item);
    if (!corner)
      return r.fail("polygon", "has a corner that " + std::string{point_form});
    shape.numbers.insert(shape.numbers.end(), {corner->first, corner->second});
  }
}

void read_box(json::object_reader& r, const json::document& list, domain::plan_shape& shape) {
  for (const auto& item : list.items) {
    if (item.is != json::document::kind::integer || item.integer < -domain::plan_coordinate_max ||
        item.integer > domain::plan_coordinate_max)
      return r.fail(shape_word(shape.kind), "must be [left, top, width, height], whole numbers up to 1000000");
    shape.numbers.push_back(static_cast<std::int32_t>(item.integer));
  }
}

domain::plan_shape read_shape(json::object_reader& r) {
  domain::plan_shape shape;
  for (auto form : {shape_kind::rectangle, shape_kind::ellipse, shape_kind::polygon}) {
    const auto* list = r.take(shape_word(form), json::document::kind::array);
    if (list == nullptr)
      continue;
    if (std::exchange(shape.kind, form) != shape_kind::label)
      r.fail(shape_word(form), "is the second form of this shape; give it an entry of its own");
    (form == shape_kind::polygon ? read_corners : read_box)(r, *list, shape);
  }
  read_text(r, "label", shape.label);
  if (const auto* at = r.take("at")) {
    if (auto point = point_in(*at))
      shape.label_at = {point->first, point->second};
    else
      r.fail("at", std::string{point_form});
  }
  std::int64_t rotation = 0;
  r.read("rotation", rotation, -360, 360).read("labelSize", shape.label_size, 0, domain::plan_coordinate_max);
  shape.rotation = static_cast<std::int32_t>(rotation);
  r.read("stage", shape.is_stage);
  shape.colour = read_colour(r);
  read_text(r, "border", shape.border);
  shape.border = tidy_colour(shape.border);
  read_text(r, "section", shape.section);
  if (!shape.section.empty())
    shape.section = made_id(shape.section);
  r.finish();
  return shape;
}

void write_shape(json::json_writer& w, const domain::plan_shape& shape) {
  w.begin_object();
  for (auto [name, text] : {std::pair{"label", &shape.label},
                            {"colour", &shape.colour},
                            {"border", &shape.border},
                            {"section", &shape.section}})
    if (!text->empty())
      w.field(name, *text);
  if (shape.is_stage)
    w.field("stage", true);
  if (shape.label_at)
    w.key("at").begin_array().integer(shape.label_at->x).integer(shape.label_at->y).end_array();
  if (shape.label_size != 0)
    w.field("labelSize", shape.label_size);
  if (shape.rotation != 0)
    w.key("rotation").integer(shape.rotation);
  if (shape.kind != shape_kind::label) {
    w.key(shape_word(shape.kind)).begin_array();
    for (std::size_t i = 0; i + 1 < shape.numbers.size(); i += 2)
      if (shape.kind == shape_kind::polygon)
        w.begin_array().integer(shape.numbers[i]).integer(shape.numbers[i + 1]).end_array();
      else
        w.integer(shape.numbers[i]).integer(shape.numbers[i + 1]);
    w.end_array();
  }
  w.end_object();
}

} // namespace

std::vector<domain::plan_shape> read_shapes(json::object_reader& r, std::vector<json::document_error>& errors) {
  std::vector<domain::plan_shape> shapes;
  const auto* list = r.take("shapes", json::document::kind::array);
  for (std::size_t i = 0; list != nullptr && i < list->items.size(); ++i) {
    json::object_reader item{list->items[i], domain::pointer_to("/shapes", i), errors};
    shapes.push_back(read_shape(item));
  }
  return shapes;
}

void write_shapes(json::json_writer& w, const std::vector<domain::plan_shape>& shapes) {
  if (shapes.empty())
    return;
  w.key("shapes").begin_array();
  for (const auto& shape : shapes)
    write_shape(w, shape);
  w.end_array();
}

} // namespace sluice::event_file
