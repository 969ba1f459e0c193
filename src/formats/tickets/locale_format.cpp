#include "formats/tickets/locale_format.hpp"

#include "base/json/times.hpp"
#include "domain/model/money.hpp"

#include <unicode/datefmt.h>
#include <unicode/numberformatter.h>
#include <unicode/timezone.h>

#include <array>
#include <map>
#include <memory>

namespace sluice::tickets {

namespace {

/// Some fonts and gateways lack the narrow space that ICU puts before "pm".
std::string plain_utf8(icu::UnicodeString text) {
  std::string bytes;
  return text.findAndReplace(u"\u202F", u" ").toUTF8String(bytes);
}

/// Null if ICU lacks its data. Building one takes about a millisecond.
const icu::DateFormat* time_format(const std::string& time_zone, const std::string& language) {
  thread_local std::map<std::string, std::unique_ptr<icu::DateFormat>> formats;
  auto& format = formats[language + ' ' + time_zone];
  if (format)
    return format.get();
  std::array<char, 8> region{};
  auto status = U_ZERO_ERROR;
  icu::TimeZone::getRegion(icu::UnicodeString::fromUTF8(time_zone), region.data(), region.size(), status);
  status = U_ZERO_ERROR; // a zone may have no region
  auto locale = icu::Locale::forLanguageTag(language, status);
  auto name = std::string{locale.getName()} + (*locale.getCountry() == '\0' ? std::string{"_"} + region.data() : "");
  format.reset(icu::DateFormat::createDateTimeInstance(icu::DateFormat::kFull, icu::DateFormat::kShort,
                                                       icu::Locale{(name + "@calendar=gregorian").c_str()}));
  if (format)
    format->setTimeZone(*icu::TimeZone::getGMT());
  return format.get();
}

} // namespace

std::string format_time(wall_time at, const std::string& time_zone, const std::string& language, zone_label label) {
  // The offset comes from the system's zone files, which are newer than the copy in ICU.
  auto zoned = json::zoned_text(at, time_zone);
  auto offset_at = zoned.find_last_of("+-Z");
  auto local = json::time_from(zoned.substr(0, offset_at) + "Z", "UTC");
  const auto* format = time_format(time_zone, language);
  if (format == nullptr || !local)
    return json::local_text(at, time_zone);
  icu::UnicodeString formatted;
  auto text = plain_utf8(format->format(static_cast<UDate>(to_ms(*local)), formatted));
  if (label == zone_label::omitted && time_zone != "UTC" && !zoned.ends_with('Z'))
    return text;
  return text + " (UTC" + (*local == at ? "" : zoned.substr(offset_at)) + ")";
}

std::string format_money(std::int64_t amount, const std::string& currency, const std::string& language) {
  auto digits = domain::amount_text(amount, currency);
  auto status = U_ZERO_ERROR;
  auto text =
      icu::number::NumberFormatter::withLocale(icu::Locale::forLanguageTag(language, status))
          .unit(icu::CurrencyUnit{icu::StringPiece{currency}, status})
          .precision(icu::number::Precision::fixedFraction(static_cast<int>(domain::decimals_of(currency).value_or(2))))
          .formatDecimal(digits, status)
          .toString(status);
  return U_FAILURE(status) != 0 ? digits + " " + currency : plain_utf8(text);
}

} // namespace sluice::tickets
