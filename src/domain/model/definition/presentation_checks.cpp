#include "domain/model/definition/presentation_checks.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/web_address.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

constexpr std::size_t legal_lines_max = 12;

void check_printed_text(const std::string& pointer, std::string_view text, std::size_t most, definition_checker& c) {
  c.text(pointer, text, most);
  if (auto odd = control_in(text))
    c.fail(pointer, complaint_about(*odd));
}

void check_colour(const std::string& pointer, const std::string& colour, definition_checker& c) {
  bool is_colour =
      colour.size() == 7 && colour[0] == '#' && colour.find_first_not_of("0123456789abcdef", 1) == std::string::npos;
  if (!colour.empty() && !is_colour)
    c.fail(pointer, "must be a colour such as \"#1a5fb4\", in quotes");
}

void check_organiser(const organiser_look& o, definition_checker& c) {
  c.text("/organiser/name", o.name, 200);
  check_colour("/organiser/colour", o.colour, c);
  constexpr std::string_view kinds[] = {"png", "jpeg", "webp", "gif", "svg+xml"};
  auto is_image = [&](std::string_view kind) {
    return o.logo.starts_with("data:image/" + std::string{kind} + ";base64,");
  };
  if (o.logo.size() > logo_bytes_max * 4 / 3 + 100)
    c.fail("/organiser/logo", "must be at most 64 KiB; a logo is shown 48 pixels high");
  else if (!o.logo.empty() && std::none_of(std::begin(kinds), std::end(kinds), is_image))
    c.fail("/organiser/logo",
           "must be a PNG, JPEG, WebP, GIF or SVG image: the name of a file beside this one, which sluicectl "
           "reads, or its bytes as data:image/png;base64,...");
}

/// It goes into a mail header and a mailto: link as it is.
bool is_plain_mail_address(std::string_view text) {
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.+_'-@";
  auto at = text.find('@');
  return at != 0 && at != std::string_view::npos && text.rfind('@') == at && text.size() <= 254 &&
         text.find('.', at + 2) < text.size() - 1 && text.find_first_not_of(allowed) == std::string_view::npos;
}

void check_seller(const organiser_details& o, definition_checker& c) {
  if (!o.email.empty() && !is_plain_mail_address(o.email))
    c.fail("/organiser/email", "must be one e-mail address in ASCII, such as tickets@theatre.example");
  check_printed_text("/organiser/phone", o.phone, 100, c);
  for (auto [name, url] : {std::pair{"website", &o.website}, {"terms", &o.terms}, {"privacy", &o.privacy}}) {
    auto pointer = std::string{"/organiser/"} + name;
    check_printed_text(pointer, *url, 2'000, c);
    if (!url->empty() && !web_address::from(*url))
      c.fail(pointer, "must be a URL that begins with https://, without spaces or a user name");
  }
  if (o.legal.size() > legal_lines_max)
    c.fail("/organiser/legal", "must have at most " + std::to_string(legal_lines_max) + " lines");
  for (const auto& line : o.legal)
    check_printed_text("/organiser/legal", line, 500, c);
}

void check_tax(const std::string& pointer, const tax_rule& tax, definition_checker& c) {
  if (tax.rate > tax_rate_max)
    c.fail(pointer, "must be at most 100 percent");
  if (tax.rate > 0 && !tax.exemption.empty())
    c.fail(pointer, "must have either a rate or an exemption");
  check_printed_text(pointer + "/exemption", tax.exemption, 500, c);
}

void check_shape(const event_definition& d, const plan_shape& shape, const std::string& here, definition_checker& c) {
  const auto& numbers = shape.numbers;
  auto is_in_plan = [](std::int32_t n) { return n >= -plan_coordinate_max && n <= plan_coordinate_max; };
  auto label_at = shape.label_at.value_or(plan_point{});
  if (!std::ranges::all_of(numbers, is_in_plan) || !is_in_plan(label_at.x) || !is_in_plan(label_at.y))
    c.fail(here, "must have positions up to 1000000");
  if (shape.kind == shape_kind::label && (shape.label.empty() || !shape.label_at || !numbers.empty()))
    c.fail(here, "must have a rectangle, an ellipse or a polygon, or else a label and its position `at`");
  else if (shape.kind == shape_kind::polygon &&
           (numbers.size() % 2 != 0 || numbers.size() < 4 || numbers.size() > 2 * shape_corners_max))
    c.fail(here + "/polygon", "must have 2 to " + std::to_string(shape_corners_max) + " corners");
  else if ((shape.kind == shape_kind::rectangle || shape.kind == shape_kind::ellipse) &&
           (numbers.size() != 4 || numbers[2] <= 0 || numbers[3] <= 0))
    c.fail(here, "must be [left, top, width, height], with a width and a height above 0");
  if (shape.rotation < -360 || shape.rotation > 360)
    c.fail(here + "/rotation", "must be between -360 and 360 degrees");
  c.range(here + "/labelSize", shape.label_size, 0, plan_coordinate_max);
  check_printed_text(here + "/label", shape.label, 200, c);
  check_colour(here + "/colour", shape.colour, c);
  check_colour(here + "/border", shape.border, c);
  if (!shape.section.empty() && find_by_id(d.sections, shape.section) == nullptr)
    c.fail(here + "/section", "must be the id of a section");
}

std::string tax_rule_text(const tax_rule& tax) {
  return tax.exemption.empty() ? tax_rate_text(tax.rate) + " %" : tax.exemption;
}

void check_languages(const std::vector<event_language>& languages, definition_checker& c) {
  if (languages.size() > languages_max)
    c.fail("/languages", "must be at most " + std::to_string(languages_max));
  std::size_t bytes = 0;
  for (const auto& language : languages) {
    c.name("/languages", language.tag);
    for (const auto& [name, translated] : language.names)
      check_printed_text("/translations/" + language.tag + "/names", translated, 2'000, c);
    for (const auto* texts : {&language.names, &language.messages})
      for (const auto& [key, text] : *texts)
        bytes += key.size() + text.size();
  }
  if (bytes > translations_bytes_max)
    c.fail("/translations",
           "must be at most 1 MiB together; for a built-in language, give only the messages that you change");
}

/// Something that differs where shapes do.
std::string shapes_text(const std::vector<plan_shape>& shapes) {
  std::string all;
  for (const auto& s : shapes) {
    auto at = s.label_at.value_or(s.centre());
    all.append(s.label).append(s.colour).append(s.border).append(s.section).append(s.is_stage ? "!" : "\n");
    for (auto n : {static_cast<std::int32_t>(s.kind), s.rotation, at.x, at.y, static_cast<std::int32_t>(s.label_size)})
      all.append(std::to_string(n)).append(" ");
    for (auto n : s.numbers)
      all.append(std::to_string(n)).append(" ");
  }
  return std::to_string(shapes.size()) + " (" + hex_of(sha256(all)).substr(0, 8) + ")";
}

} // namespace

std::vector<std::string> event_definition::asset_digests() const {
  std::vector digests{description.digest, picture.digest};
  for (const auto& language : languages)
    digests.push_back(language.description.digest);
  std::erase(digests, "");
  return digests;
}

void check_presentation(const event_definition& d, definition_checker& c) {
  check_organiser(d.organiser, c);
  check_seller(d.seller, c);
  check_languages(d.languages, c);
  check_tax("/tax", d.tax, c);
  check_printed_text("/tax/name", d.tax_name, 60, c);
  for (std::size_t i = 0; i < d.categories.size(); ++i)
    if (const auto& tax = d.categories[i].tax)
      check_tax(pointer_to("/categories", i) + "/tax", *tax, c);
  c.price("/bookingFee/amount", d.fee.amount);
  check_printed_text("/bookingFee/name", d.fee.name, 100, c);
  if (d.fee.tax)
    check_tax("/bookingFee/tax", *d.fee.tax, c);
  for (std::size_t i = 0; i < d.sections.size(); ++i)
    check_printed_text(pointer_to("/sections", i) + "/floor", d.sections[i].floor, 100, c);
  if (d.shapes.size() > shapes_max)
    return c.fail("/shapes", "must be at most " + std::to_string(shapes_max));
  for (std::size_t i = 0; i < d.shapes.size(); ++i)
    check_shape(d, d.shapes[i], pointer_to("/shapes", i), c);
}

void flatten_presentation(const event_definition& d, std::map<std::string, std::string>& flat) {
  flat["/organiser/name"] = d.organiser.name;
  flat["/organiser/colour"] = d.organiser.colour;
  flat["/organiser/logo"] =
      d.organiser.logo.empty() ? "" : "an image, " + hex_of(sha256(d.organiser.logo)).substr(0, 8);
  auto put = [&flat](const std::string& pointer, const std::string& value) {
    if (!value.empty())
      flat[pointer].append(flat[pointer].empty() ? "" : "; ").append(value);
  };
  put("/description", d.description.digest.empty() ? "" : "a text, " + d.description.digest.substr(0, 8));
  put("/picture", d.picture.digest.empty() ? "" : "an image, " + d.picture.digest.substr(0, 8));
  for (const auto& language : d.languages) {
    auto here = "/translations/" + language.tag;
    put("/languages", language.tag);
    for (const auto& [name, translated] : language.names)
      put(std::string{here}.append("/names/").append(name), translated);
    if (const auto& digest = language.description.digest; !digest.empty())
      put(here + "/description", "a text, " + digest.substr(0, 8));
    if (const auto& digest = language.messages_digest; !digest.empty())
      put(here + "/messages", std::to_string(language.messages.size()) + " (" + digest.substr(0, 8) + ")");
  }
  const auto& o = d.seller;
  for (auto [name, value] : {std::pair{"email", &o.email},
                             {"phone", &o.phone},
                             {"website", &o.website},
                             {"terms", &o.terms},
                             {"privacy", &o.privacy}})
    put(std::string{"/organiser/"} + name, *value);
  for (const auto& line : o.legal)
    put("/organiser/legal", line);
  put("/tax", d.tax == tax_rule{} ? "" : tax_rule_text(d.tax));
  put("/tax/name", d.tax_name);
  for (const auto& category : d.categories)
    put("/categories/" + category.id + "/tax", category.tax ? tax_rule_text(*category.tax) : "");
  put("/bookingFee/amount", d.fee.amount == 0 ? "" : std::to_string(d.fee.amount));
  put("/bookingFee/name", d.fee.name);
  put("/bookingFee/tax", d.fee.tax ? tax_rule_text(*d.fee.tax) : "");
  for (const auto& section : d.sections)
    put("/sections/" + section.id + "/floor", section.floor);
  put("/shapes", d.shapes.empty() ? "" : shapes_text(d.shapes));
}

} // namespace sluice::domain
