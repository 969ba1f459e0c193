#include "formats/event_file/event_file_fields.hpp"

#include "base/core/text/edited_text.hpp"
#include "domain/model/money.hpp"
#include "formats/event_file/event_file.hpp"
#include "formats/event_file/made_id.hpp"

#include <unicode/timezone.h>
#include <unicode/ucurr.h>

#include <algorithm>
#include <array>
#include <cstdlib>

namespace sluice::event_file {

namespace {

/// One code, or several pasted as one text.
void add_codes(json::object_reader& r, const json::document& d, std::vector<std::string>& codes,
               std::vector<domain::definition_error>& doubts) {
  auto text = scalar_text(d);
  if (d.is == json::document::kind::object)
    r.fail("codes", "must be texts: put a code with a colon in quotes");
  if (d.is == json::document::kind::boolean)
    r.fail("codes",
           "have a " + std::string{d.boolean ? "true" : "false"} + ": put a code that is such a word in quotes");
  for (std::size_t from = 0; from < text.size();) {
    auto to = std::min(text.find_first_of(",;\n", from), text.size());
    auto typed = std::string_view{text}.substr(from, to - from);
    from = to + 1;
    auto code = access_code(typed);
    if (code.empty())
      continue;
    auto inner = trimmed_view(typed, " ");
    if (std::count(inner.begin(), inner.end(), ' ') > 1)
      doubts.push_back({r.pointer_to("codes"),
                        "have \"" + std::string{inner.substr(0, 60)} +
                            "\" as one code: put commas between codes, or each on a line of its own behind a -"});
    codes.push_back(std::move(code));
  }
}

} // namespace

std::string usual_currency(const std::string& time_zone) {
  auto status = U_ZERO_ERROR;
  std::array<char, 8> region{};
  icu::TimeZone::getRegion(icu::UnicodeString::fromUTF8(time_zone), region.data(), region.size(), status);
  std::array<UChar, 4> code{};
  ucurr_forLocale((std::string{"und_"} + region.data()).c_str(), code.data(), code.size(), &status);
  std::string currency;
  icu::UnicodeString{code.data()}.toUTF8String(currency);
  return status == U_ZERO_ERROR && currency != "XXX" && domain::decimals_of(currency) ? currency : "EUR";
}

std::string scalar_text(const json::document& value) {
  return value.is == json::document::kind::integer ? std::to_string(value.integer) : value.text;
}

void read_text(json::object_reader& r, std::string_view name, std::string& to, bool required) {
  const auto* d = r.take(name);
  if (d != nullptr && (d->is == json::document::kind::integer || d->is == json::document::kind::real))
    to = scalar_text(*d);
  else
    r.read(name, to, required);
}

std::string read_id_and_name(json::object_reader& r, std::string& id, std::string& name) {
  read_text(r, "id", id);
  read_text(r, "name", name);
  if (id.empty() && name.empty())
    r.fail("id", "is required", errc::missing_field);
  if (name.empty())
    name = id;
  auto written = id.empty() ? name : id;
  id = made_id(written);
  return written;
}

bool read_access_codes(json::object_reader& r, std::vector<std::string>& codes, bool may_be_hidden,
                       std::vector<domain::definition_error>& doubts) {
  if (const auto* written = r.take("codes")) {
    add_codes(r, *written, codes, doubts);
    for (const auto& item : written->items)
      add_codes(r, item, codes, doubts);
  }
  // Rejected even if codes were added: applying the file would drop the hidden ones.
  bool are_hidden = false;
  r.read("codesHidden", are_hidden);
  if (are_hidden && !may_be_hidden)
    r.fail("codesHidden", "says that this file was read with a key of role viewer, and lacks these access codes: read "
                          "the event again with a key of role operator");
  return are_hidden;
}

bool stop_at_comma(json::object_reader& r, const json::document& d, std::string_view name, const std::string& example) {
  bool is_cut = false;
  for (const auto& field : d.fields)
    if (field.value.is == json::document::kind::null && !field.name.empty() && field.name[0] >= '0' &&
        field.name[0] <= '9') {
      r.take(field.name);
      bool is_quoted = std::any_of(d.fields.begin(), d.fields.end(), [&](const auto& f) {
        return f.name == name && (f.value.text.starts_with("“") || f.value.text.starts_with("„"));
      });
      r.fail(name, std::string{is_quoted ? "is in a word processor's quotes, which do not count here: take plain ones, "
                                         : "has a comma, which ends it here: put it in quotes, "} +
                       example);
      is_cut = true;
    }
  return is_cut;
}

std::optional<std::pair<std::int32_t, std::int32_t>> point_in(const json::document& d) {
  auto fits = [](const json::document& n) {
    return n.is == json::document::kind::integer && n.integer >= -1'000'000 && n.integer <= 1'000'000;
  };
  if (d.is != json::document::kind::array || d.items.size() != 2 || !fits(d.items[0]) || !fits(d.items[1]))
    return std::nullopt;
  return std::pair{static_cast<std::int32_t>(d.items[0].integer), static_cast<std::int32_t>(d.items[1].integer)};
}

std::int64_t price_reader::read(json::object_reader& r, const json::document& object, std::string_view name) {
  using value_kind = json::document::kind;
  auto units = domain::units_of(currency_);
  const auto* d = r.take(name);
  if (d == nullptr || d->is == value_kind::null || (d->is == value_kind::string && d->text.empty())) {
    r.fail(name, "is required", errc::missing_field);
    return 0;
  }
  if (stop_at_comma(r, object, name, units == 1 ? "\"30,000\", or write 30000" : "\"89,00\", or write 89.00"))
    return 0;
  std::optional<std::int64_t> amount;
  bool is_digits = d->is == value_kind::string && d->text.size() < 16 &&
                   d->text.find_first_not_of("0123456789") == std::string::npos;
  bool is_whole = d->is == value_kind::integer || is_digits;
  if (is_whole)
    amount = is_digits ? std::strtoll(d->text.c_str(), nullptr, 10) : d->integer; // quotes make no difference
  else if (d->is == value_kind::string || (d->is == value_kind::real && has_all_decimals(d->text)))
    amount = domain::amount_from(d->text, currency_);
  if (is_whole && d->is_yaml && domain::decimals_of(currency_) > 0U &&
      *amount > 0) // an unknown currency has its own error
    r.fail(name, domain::complaint_about_whole_amount(*amount, currency_));
  else if (is_whole && *amount > 0 && *amount * (name == "amount" || name == "bookingFee" ? 10 : 1) < units)
    doubts_.push_back({r.pointer_to(name), "is " + domain::amount_text(*amount, currency_) + " " + currency_ +
                                               ", since whole numbers are minor units in JSON; if " +
                                               std::to_string(*amount) + " " + currency_ + " is meant, write " +
                                               std::to_string(*amount * units) + " or \"" +
                                               domain::amount_text(*amount * units, currency_) + "\""});
  auto grouped =
      !amount && d->is == value_kind::real && units == 1 ? domain::amount_from(d->text, currency_) : std::nullopt;
  if (grouped)
    r.fail(name, "is a decimal number, but " + currency_ + " has no decimals: if " + std::to_string(*grouped) + " " +
                     currency_ + " is meant, write " + std::to_string(*grouped));
  else if (!amount)
    r.fail(name, "must be an amount: write " + example(d->is_yaml));
  else if (*amount < 0)
    r.fail(name, "must not be below 0");
  return std::max<std::int64_t>(amount.value_or(0), 0);
}

std::string price_reader::example(bool is_yaml) const {
  if (domain::units_of(currency_) == 1)
    return "a whole number of " + currency_ + " without separators, such as 30000";
  auto units = 89 * domain::units_of(currency_);
  auto money = domain::amount_text(units, currency_) + " " + currency_;
  if (is_yaml)
    return domain::amount_text(units, currency_) + " for " + money;
  return std::to_string(units) + " (minor units) or \"" + money + "\" for " + money;
}

/// 89.00 was written by hand. A program that writes 49.9 writes 89 for 89.00, which would be 0.89: it has to use minor units.
bool price_reader::has_all_decimals(std::string_view number) const {
  auto point = number.find('.');
  return point != std::string_view::npos && number.size() - point - 1 == domain::decimals_of(currency_).value_or(2);
}

} // namespace sluice::event_file
