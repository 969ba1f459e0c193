#include "formats/event_file/event_file_billing.hpp"

#include "base/core/image_file.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "formats/event_file/event_file_assets.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"

namespace sluice::event_file {

namespace {

bool is_absent(const json::document* value) {
  return value == nullptr || value->is == json::document::kind::null;
}

/// A list of lines, or one text with line breaks.
std::vector<std::string> read_legal_lines(json::object_reader& r) {
  const auto* value = r.take("legal");
  if (is_absent(value))
    return {};
  std::vector<std::string> lines;
  for (const auto& item : value->is == json::document::kind::array ? value->items : std::vector{*value}) {
    auto text = scalar_text(item);
    if (item.is == json::document::kind::object || item.is == json::document::kind::array)
      r.fail("legal", "must be a text or a list of lines; put a line with a colon in quotes");
    for (std::size_t from = 0; from < text.size();) {
      auto end = std::min(text.find('\n', from), text.size());
      if (auto line = trimmed(text.substr(from, end - from)); !line.empty())
        lines.push_back(std::move(line));
      from = end + 1;
    }
  }
  return lines;
}

void read_organiser(const json::document& written, domain::event_definition& d,
                    std::vector<json::document_error>& errors) {
  if (written.is == json::document::kind::string) {
    d.organiser.name = written.text;
    return;
  }
  json::object_reader r{written, "/organiser", errors};
  read_text(r, "name", d.organiser.name);
  read_text(r, "logo", d.organiser.logo);
  if (pixels_in(decode_data_uri(d.organiser.logo)) > picture_pixels_max)
    r.fail("logo", "has more than 50 million pixels, which phones cannot show; save it 400 pixels wide");
  d.organiser.logo = uri_without_location(d.organiser.logo);
  d.organiser.colour = read_colour(r);
  auto& seller = d.seller;
  r.read("email", seller.email).read("website", seller.website).read("terms", seller.terms);
  r.read("privacy", seller.privacy);
  if (const auto* phone = r.take("phone"); !is_absent(phone) && phone->is != json::document::kind::string)
    r.fail("phone", "must be in quotes, since a number loses its + or its leading 0");
  else
    r.read("phone", seller.phone);
  seller.legal = read_legal_lines(r);
  r.finish();
}

std::uint32_t read_rate(json::object_reader& r, std::string_view name) {
  const auto* value = r.take(name);
  auto rate = is_absent(value) ? std::optional{0U} : domain::tax_rate_from(scalar_text(*value));
  if (!rate)
    r.fail(name, "must be a percentage up to 100, such as 19 or 5.5, or {exemption: the reason why no tax is due}");
  return rate.value_or(0);
}

void read_fee(json::object_reader& r, const json::document& file, domain::booking_fee& fee, price_reader& prices,
              std::vector<json::document_error>& errors) {
  const auto* written = r.take("bookingFee");
  if (is_absent(written))
    return;
  if (written->is != json::document::kind::object) {
    if (written->text.ends_with('%'))
      return r.fail("bookingFee", "must be an amount for each ticket, such as 1.50; a percentage is not supported");
    fee.amount = prices.read(r, file, "bookingFee");
    return;
  }
  json::object_reader own{*written, "/bookingFee", errors};
  fee.amount = prices.read(own, *written, "amount");
  read_text(own, "name", fee.name);
  fee.tax = read_tax(own, errors);
  own.finish();
}

} // namespace

std::string tidy_colour(std::string_view written) {
  auto colour = ascii_lower_case(written);
  if (!colour.empty() && colour[0] != '#')
    colour.insert(0, 1, '#');
  if (colour.size() == 4)
    return {'#', colour[1], colour[1], colour[2], colour[2], colour[3], colour[3]};
  return colour;
}

std::string read_colour(json::object_reader& r) {
  std::string colour;
  read_text(r, "colour", colour);
  read_text(r, "color", colour);
  return tidy_colour(colour);
}

std::optional<domain::tax_rule> read_tax(json::object_reader& r, std::vector<json::document_error>& errors,
                                         std::string* name) {
  const auto* written = r.take("tax");
  if (is_absent(written))
    return std::nullopt;
  if (written->is != json::document::kind::object)
    return domain::tax_rule{read_rate(r, "tax")};
  json::object_reader own{*written, r.pointer_to("tax"), errors};
  domain::tax_rule tax{read_rate(own, "rate")};
  own.read("exemption", tax.exemption);
  tax.exemption = trimmed(tax.exemption);
  if (name != nullptr)
    own.read("name", *name);
  stop_at_comma(own, *written, "rate", "\"5,5\", or write 5.5");
  own.finish();
  return tax;
}

void read_billing(json::object_reader& r, const json::document& file, domain::event_definition& d, price_reader& prices,
                  std::vector<json::document_error>& errors) {
  if (const auto* organiser = r.take("organiser"))
    read_organiser(*organiser, d, errors);
  d.tax = read_tax(r, errors, &d.tax_name).value_or(domain::tax_rule{});
  read_fee(r, file, d.fee, prices, errors);
}

void write_tax(json::json_writer& w, const std::optional<domain::tax_rule>& tax, const std::string& name) {
  if (!tax)
    return;
  w.key("tax").begin_object().key("rate").raw(domain::tax_rate_text(tax->rate));
  if (!tax->exemption.empty())
    w.field("exemption", tax->exemption);
  if (!name.empty())
    w.field("name", name);
  w.end_object();
}

void write_seller(json::json_writer& w, const domain::organiser_details& o) {
  for (auto [name, value] : {std::pair{"email", &o.email},
                             {"phone", &o.phone},
                             {"website", &o.website},
                             {"terms", &o.terms},
                             {"privacy", &o.privacy}})
    if (!value->empty())
      w.field(name, *value);
  write_texts(w, "legal", o.legal);
}

void write_billing(json::json_writer& w, const domain::event_definition& d, const price_writer& write_price) {
  if (const auto& o = d.organiser; o != domain::organiser_look{} || d.seller != domain::organiser_details{}) {
    w.key("organiser").begin_object();
    for (auto [name, value] : {std::pair{"name", &o.name}, {"logo", &o.logo}, {"colour", &o.colour}})
      if (!value->empty())
        w.field(name, *value);
    write_seller(w, d.seller);
    w.end_object();
  }
  if (d.tax != domain::tax_rule{} || !d.tax_name.empty())
    write_tax(w, d.tax, d.tax_name);
  if (d.fee == domain::booking_fee{})
    return;
  write_price(w.key("bookingFee").begin_object(), "amount", d.fee.amount);
  if (!d.fee.name.empty())
    w.field("name", d.fee.name);
  write_tax(w, d.fee.tax);
  w.end_object();
}

} // namespace sluice::event_file
