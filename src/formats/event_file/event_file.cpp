#include "formats/event_file/event_file.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/near_word.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "base/net/client_address.hpp"
#include "domain/model/money.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/model/privacy/retention.hpp"
#include "formats/event_file/event_file_assets.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "formats/event_file/event_file_languages.hpp"
#include "formats/event_file/event_file_phases.hpp"
#include "formats/event_file/event_file_rules.hpp"
#include "formats/event_file/event_file_seats.hpp"
#include "formats/event_file/event_file_shapes.hpp"
#include "formats/event_file/made_id.hpp"
#include "formats/event_file/seat_numbers.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <limits>
#include <span>
#include <unordered_map>
#include <utility>

namespace sluice::event_file {

namespace {

using domain::event_definition;
using kind = json::document::kind;

constexpr std::size_t part_name_bytes_max = 200;
constexpr std::size_t row_id_bytes_max = 64;
constexpr std::int64_t u32_max = std::numeric_limits<std::uint32_t>::max();

std::string list_of(std::span<const std::string_view> words) {
  std::string list;
  for (std::size_t i = 0; i < words.size(); ++i)
    list += (i == 0 ? "\"" : i + 1 == words.size() ? " or \"" : ", \"") + std::string{words[i]} + "\"";
  return list;
}

/// Empty: absent, or a mistake.
template <class Owner>
std::optional<std::uint32_t> read_setting(json::object_reader& r, const domain::setting<Owner>& row) {
  std::optional<std::uint32_t> value;
  if (row.is_flag()) {
    const auto* found = r.take(row.name);
    if (found != nullptr && found->is == kind::boolean)
      value = found->boolean ? 1 : 0;
    else if (found != nullptr && found->is == kind::string)
      value = row.value_of(found->text);
    if (found != nullptr && found->is == kind::array && row.name == "tickets")
      r.fail(row.name, "must be true or false; list what is sold in `areas`, and its prices in `ticketTypes`");
    else if (found != nullptr && !value && found->is != kind::null)
      r.fail(row.name, "must be true or false");
  } else if (row.credit_decimals != nullptr) {
    value = read_credits(r, row.name);
  } else if (row.words.empty()) {
    r.read(row.name, value, 0, u32_max);
  } else if (const auto* found = r.take(row.name); found != nullptr && found->is != kind::null) {
    // YAML reads the words off and on as false and true.
    auto word = found->is == kind::boolean ? (found->boolean ? "on" : "off") : std::string_view{found->text};
    value = row.value_of(row.name == "notices" && word == "on" ? "en" : word);
    if (!value)
      r.fail(row.name, "must be " + list_of(row.words));
  }
  return value;
}

/// A public key as it was meant: YAML folds its lines where it is not written after a `|`, and some paste the middle alone.
std::string tidy_pem(std::string_view text) {
  constexpr std::string_view head = "-----BEGIN PUBLIC KEY-----";
  constexpr std::string_view tail = "-----END PUBLIC KEY-----";
  auto from = text.find(head);
  auto to = text.find(tail);
  bool is_bare = from == std::string_view::npos && to == std::string_view::npos;
  auto body = is_bare ? text
              : from != std::string_view::npos && to != std::string_view::npos && from < to
                  ? text.substr(from + head.size(), to - from - head.size())
                  : std::string_view{};
  std::string letters;
  for (std::size_t i = 0; i < body.size(); ++i) {
    if (body.substr(i, 2) == "\\n") // in single quotes
      ++i;
    else if (std::string_view{" \t\r\n"}.find(body[i]) == std::string_view::npos)
      letters += body[i];
  }
  bool is_key = letters.starts_with("M") && letters.size() >= 56 && // the shortest there is, Ed25519's, has 60
                letters.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=") ==
                    std::string::npos;
  bool is_alone = is_bare || (text.substr(0, from).find_first_not_of(" \t\r\n") == std::string_view::npos &&
                              text.substr(to + tail.size()).find_first_not_of(" \t\r\n\\") == std::string_view::npos);
  if (!is_key || !is_alone)
    return std::string{text};
  std::string pem{head};
  for (std::size_t i = 0; i < letters.size(); i += 64)
    (pem += '\n') += letters.substr(i, 64);
  return ((pem += '\n') += tail) += '\n';
}

/// Walks an event file. Ranges and uniqueness are checked by domain::check afterwards, on the finished definition.
class event_reader {
public:
  event_reader(std::vector<json::document_error>& errors, std::vector<domain::definition_error>& doubts, file_of from)
      : errors_{errors}, doubts_{doubts}, from_{from} {}

  event_definition read(const json::document& file) {
    json::object_reader r{file, "", errors_};
    read_text(r, "id", d_.id, true);
    read_text(r, "name", d_.name, true);
    read_text(r, "venue", d_.venue);
    read_assets(r, d_);
    read_text(r, "identityKey", d_.identity_key);
    d_.identity_key = tidy_pem(d_.identity_key);
    if (const auto* provider = r.take("identityProvider", kind::object))
      read_identity_provider(*provider);
    read_text(r, "raffleValue", d_.raffle_value);
    if (const auto* lanes = r.take("lanes", kind::array))
      for (std::size_t i = 0; i < lanes->items.size(); ++i)
        read_lane(lanes->items[i], "/lanes/" + std::to_string(i));
    if (const auto* origins = r.take("origins")) {
      if (origins->is != kind::array)
        add_origin(origins->text);
      for (const auto& item : origins->items)
        add_origin(item.text);
    }
    for (const auto& text : texts(r, "sharedAddresses"))
      if (auto range = net::address_range::from(text))
        d_.shared_addresses.push_back(range->text());
      else
        r.fail("sharedAddresses", "must be addresses or networks, such as 203.0.113.7 or 203.0.113.0/24");
    if (const auto* limits = r.take("limits"); limits != nullptr && limits->is == kind::object)
      read_limit(*limits, "/limits/0"); // one alone
    else if (limits != nullptr && limits->is != kind::array && limits->is != kind::null)
      r.fail("limits", "must be a list");
    else if (limits != nullptr)
      for (std::size_t i = 0; i < limits->items.size(); ++i)
        read_limit(limits->items[i], "/limits/" + std::to_string(i));
    r.read("currency", d_.currency);
    // "eur", "Euro" and "€" can only be one; "WON" looks like a code and is none, which check_texts says.
    auto meant = domain::currency_meant(d_.currency);
    bool is_code = d_.currency.size() == 3 && (d_.currency[0] & 0x80) == 0;
    bool is_other_code = is_code && !meant.empty() && meant[0] != (d_.currency[0] & ~0x20);
    if (!meant.empty() && !is_other_code)
      d_.currency = meant;
    r.read("timeZone", d_.time_zone);
    if (const auto* written = file.find("timeZone"); written == nullptr || written->is == kind::null)
      r.fail("timeZone",
             "is required, since the file's times are local: write a zone such as Europe/Berlin or Asia/Seoul, or UTC",
             errc::missing_field);
    is_gate_ = file.find("gate") != nullptr; // nothing need be sold
    auto zone = json::time_zone_named(d_.time_zone);
    if (zone.empty())
      r.fail("timeZone", "is not a known IANA time zone such as Europe/Berlin (is the package tzdata installed?)");
    d_.time_zone = zone.empty() ? "UTC" : zone;
    auto written_currency = d_.currency;
    if (!r.has("currency")) // so that the prices get no errors of their own
      d_.currency = usual_currency(d_.time_zone);
    if (auto at = time(r, "startsAt", true))
      d_.starts_at = *at;
    d_.local_date = json::local_date(d_.starts_at, d_.time_zone);
    const json::document* phases = nullptr;
    if (const auto* sale = r.take("sale", kind::object)) {
      json::object_reader s{*sale, "/sale", errors_};
      d_.sale_opens_at = sale_time(s, "opensAt");
      d_.sale_closes_at = sale_time(s, "closesAt");
      phases = s.take("phases", kind::array);
      s.finish();
    }
    read_cancel_policy(r);
    read_retention(r);
    read_payment(r);
    read_billing(r, file, d_, prices_, errors_);
    read_categories(r);
    read_places(r);
    read_hall_settings(r, d_, errors_);
    d_.shapes = read_shapes(r, errors_);
    read_sale_lists(r, d_, prices_, from_, errors_, doubts_);
    read_settings(r);
    if (phases != nullptr)
      read_phases(*phases, d_, sale_time_, errors_);
    end_sale_at_start(file);
    resolve_references(d_);
    limit_extras(d_, from_);
    if (d_.currency != written_currency && domain::takes_money(d_))
      r.fail("currency",
             "is required, since prices in " + d_.time_zone + " are usually not in euros: write " + d_.currency +
                 ", or the code of another currency",
             errc::missing_field);
    d_.currency = written_currency;
    d_.credit_decimals = domain::credit_decimals_max;
    domain::reduce_credit_decimals(d_);
    read_languages(r, d_, errors_, doubts_);
    refuse_unexpanded(r);
    r.finish();
    return std::move(d_);
  }

private:
  std::optional<wall_time> time(json::object_reader& r, std::string_view name, bool required,
                                const char* other_forms = "") {
    std::string text;
    r.read(name, text);
    if (text.empty() && required)
      r.fail(name, "is required", errc::missing_field);
    if (text.empty())
      return std::nullopt;
    auto at = json::read_time(text, d_.time_zone);
    if (!at) {
      bool is_short = text.size() > 2 && text[2] == '-';
      r.fail(name, std::string{is_short ? "needs a year of four digits: " : "must be "} +
                       "a time such as 2026-12-24T19:30:00+01:00, or 2026-12-24T19:30 in the event's time zone" +
                       other_forms);
      return std::nullopt;
    }
    warn_about_time(r.pointer_to(name), text, *at);
    return at->at;
  }

  /// Also `startsAt`, or a duration before it, so that one line serves every date of a series.
  std::optional<wall_time> sale_time(json::object_reader& r, std::string_view name) {
    const auto* value = r.take(name);
    auto relative = value != nullptr ? domain::relative_cancel_policy(value->text) : std::nullopt;
    bool is_end = name == "closesAt";
    if (!relative || (relative->never && !is_end))
      return time(r, name, false,
                  is_end ? ", or startsAt, or a duration before the start such as 30m, or never"
                         : ", or startsAt, or a duration before the start such as 30m");
    if (relative->seconds_before > domain::cancel_policy::seconds_before_max)
      r.fail(name, "must be at most 366 days before the start; write a time instead");
    return relative->deadline(d_.starts_at);
  }

  /// Unless the file says when the sale ends. A node's file has no `closesAt` for `never` before version 2.0.
  void end_sale_at_start(const json::document& file) {
    const auto* last = file.find("sale");
    if (!d_.phases.empty())
      last = &last->find("phases")->items.back();
    const auto* written = last != nullptr ? last->find("closesAt") : nullptr;
    if ((written != nullptr && !written->is_empty()) || d_.gate != domain::gate_mode::off || from_ == file_of::node)
      return;
    d_.sale_closes_at = d_.starts_at;
    if (!d_.phases.empty())
      d_.phases.back().closes_at = d_.starts_at;
    if (errors_.empty() && (d_.phases.empty() ? d_.sale_opens_at : d_.phases.back().opens_at) >= d_.starts_at)
      errors_.push_back(
          {errc::missing_field,
           (d_.phases.empty() ? "/sale" : "/sale/phases/" + std::to_string(d_.phases.size() - 1)) + "/closesAt",
           "is required, since the sale would close at startsAt, before it has opened: write a time, or never",
           last->line});
  }

  /// Fields that are resolved before a file is read as one event.
  static void refuse_unexpanded(json::object_reader& r) {
    if (r.take("dates") != nullptr)
      r.fail("dates", "make this file a series: send it to /admin/v1/series/{id}, or apply it with sluicectl");
    if (r.take("include") != nullptr)
      r.fail("include", "is read only by sluicectl, and only at the top of the file that it is given");
  }

  void warn_about_time(std::string pointer, std::string_view text, const json::written_time& t) {
    if (t.is_skipped)
      doubt(std::move(pointer),
            "is a time that the clocks skip that night: " + json::local_text(t.at, d_.time_zone) + " is taken instead");
    else if (!t.is_local && has_stale_offset(text, t.at))
      doubt(std::move(pointer), "has a UTC offset that " + d_.time_zone + " does not have on that day, so it is " +
                                    json::local_text(t.at, d_.time_zone) +
                                    ": remove the offset if local time is meant");
  }

  /// What remains when a date is moved across a change of the clocks. Programs write UTC on purpose.
  bool has_stale_offset(std::string_view text, wall_time at) const {
    auto offset = text.substr(text.size() - std::min<std::size_t>(text.size(), 6));
    return d_.time_zone != "UTC" && offset.find_first_of("+-") == 0 && offset.substr(1) != "00:00" &&
           !json::zoned_text(at, d_.time_zone).ends_with(offset);
  }

  void read_cancel_policy(json::object_reader& r) {
    constexpr std::string_view name = "cancelUntil";
    const auto* value = r.take(name);
    if (value == nullptr || value->is == kind::null)
      return;
    if (auto policy = domain::relative_cancel_policy(value->text)) {
      d_.cancel_until = *policy;
    } else if (auto written = json::read_time(value->text, d_.time_zone)) {
      warn_about_time(r.pointer_to(name), value->text, *written);
      d_.cancel_until.at = written->at;
    } else {
      r.fail(name, "must be a time such as 2026-12-24T19:30, a duration before the start such as 48h (whole numbers "
                   "of d, h, m or s), startsAt, or never if buyers cannot cancel");
    }
  }

  void read_retention(json::object_reader& r) {
    const auto* value = r.take("retention");
    if (value == nullptr || value->is == kind::null)
      return;
    d_.retention_seconds = domain::retention_from(value->text).value_or(0);
    if (d_.retention_seconds == 0)
      r.fail("retention", "must be a number of days up to 3660, such as 90d; leave it out to keep personal data");
  }

  void read_payment(json::object_reader& r) {
    read_text(r, "payment", d_.payment);
    if (auto word = ascii_lower_case(d_.payment); word == "default")
      d_.payment.clear();
    else if (word == domain::external_payment)
      d_.payment = word;
    r.read("checkoutUrl", d_.checkout_url);
  }

  void read_lane(const json::document& d, const std::string& here) {
    domain::lane_definition lane;
    json::object_reader r{d, here, errors_};
    read_id_and_name(r, lane.id, lane.name);
    r.read("weight", lane.weight, 0, u32_max);
    read_access_codes(r, lane.codes, from_ == file_of::node, doubts_);
    r.finish();
    d_.lanes.push_back(std::move(lane));
  }

  void read_limit(const json::document& d, const std::string& here) {
    domain::call_limit limit;
    json::object_reader r{d, here, errors_};
    for (const auto& row : domain::limit_table) {
      if (auto value = read_setting(r, row))
        row.set(limit, *value);
      else if (row.name == "most")
        r.fail(row.name, "is required", errc::missing_field);
    }
    r.finish();
    d_.limits.push_back(limit);
  }

  /// As it stands in an address bar.
  void add_origin(std::string text) {
    text = ascii_lower_case(text);
    if (text.ends_with('/'))
      text.pop_back();
    d_.origins.push_back(std::move(text));
  }

  /// One text, or a list of them.
  static std::vector<std::string> texts(json::object_reader& r, std::string_view name) {
    std::vector<std::string> all;
    const auto* value = r.take(name);
    if (value == nullptr || value->is == kind::null)
      return all;
    for (const auto& item : value->is == kind::array ? value->items : std::vector{*value}) {
      if (item.is != kind::string)
        r.fail(name, "must be a text or a list of texts; put numbers in quotes");
      all.push_back(item.text);
    }
    return all;
  }

  void read_identity_provider(const json::document& d) {
    auto& p = d_.provider;
    json::object_reader r{d, "/identityProvider", errors_};
    r.read("issuer", p.issuer).read("jwksUrl", p.jwks_url).read("userClaim", p.user_claim).read("login", p.login);
    p.audiences = texts(r, "audience");
    p.report_claims = texts(r, "reportClaims");
    for (const auto& key : texts(r, "keys"))
      p.keys.push_back(tidy_pem(key));
    r.finish();
  }

  void doubt(std::string pointer, std::string detail) { doubts_.push_back({std::move(pointer), std::move(detail)}); }

  /// Checks the length at once, since later checks repeat the name for every seat.
  void read_ticket_name(json::object_reader& r, std::string& id, std::string& name) {
    read_id_and_name(r, id, name);
    if (name.size() > part_name_bytes_max)
      r.fail("name", "must be at most " + std::to_string(part_name_bytes_max) + " bytes", errc::definition_invalid);
  }

  void read_categories(json::object_reader& r) {
    const auto* list = r.take("categories", kind::array, !is_gate_);
    has_categories_ = list != nullptr;
    if (list == nullptr)
      return;
    for (std::size_t i = 0; i < list->items.size(); ++i) {
      domain::category_definition c;
      json::object_reader item{list->items[i], "/categories/" + std::to_string(i), errors_};
      auto written = read_id_and_name(item, c.id, c.name);
      c.price = prices_.read(item, list->items[i], "price");
      read_category_rules(item, c);
      c.tax = read_tax(item, errors_);
      item.finish();
      category_of_.emplace(c.id, static_cast<std::uint32_t>(i));
      category_of_.emplace(written, static_cast<std::uint32_t>(i));
      d_.categories.push_back(std::move(c));
    }
  }

  std::uint32_t category(json::object_reader& r, const std::string& inherited, bool needed) {
    std::string id = inherited;
    read_text(r, "category", id);
    if (id.empty()) {
      if (needed)
        miss_category(r);
      return 0;
    }
    auto known = category_of_.find(id);
    if (known == category_of_.end()) {
      if (id != inherited) // else it was reported where it is written
        no_category(r, id);
      return 0;
    }
    return known->second;
  }

  /// What seats inherit from their row, and rows from their block.
  std::string inherited(json::object_reader& r, const std::string& outer) {
    std::string id = outer;
    read_text(r, "category", id);
    if (id != outer && !category_of_.contains(id))
      no_category(r, id);
    return id;
  }

  void read_places(json::object_reader& r) {
    if (const auto* list = r.take("sections", kind::array))
      for (std::size_t i = 0; i < list->items.size(); ++i) {
        auto here = "/sections/" + std::to_string(i);
        domain::section_definition section;
        json::object_reader item{list->items[i], here, errors_};
        read_ticket_name(item, section.id, section.name);
        read_text(item, "floor", section.floor);
        if (const auto* blocks = item.take("blocks", kind::array, true))
          for (std::size_t b = 0; b < blocks->items.size(); ++b)
            section.blocks.push_back(read_block(blocks->items[b], here + "/blocks/" + std::to_string(b)));
        item.finish();
        d_.sections.push_back(std::move(section));
      }
    if (const auto* list = r.take("areas", kind::array))
      for (std::size_t i = 0; i < list->items.size(); ++i) {
        domain::area_definition area;
        json::object_reader item{list->items[i], "/areas/" + std::to_string(i), errors_};
        misses_category_ = false;
        read_id_and_name(item, area.id, area.name);
        item.read("capacity", area.capacity, 0, u32_max, true);
        area.category = category(item, {}, true);
        read_area_rules(item, area);
        area.reserved = read_shares(item, sale_time_, errors_);
        item.finish();
        d_.areas.push_back(std::move(area));
      }
  }

  domain::block_definition read_block(const json::document& d, const std::string& here) {
    domain::block_definition block;
    json::object_reader r{d, here, errors_};
    misses_category_ = false;
    read_ticket_name(r, block.id, block.name);
    auto outer = inherited(r, {});
    std::uint32_t per_row = 0;
    r.read("seatsPerRow", per_row, 1, domain::block_seats_max);
    const auto* rows = r.take("rows");
    if (rows == nullptr) {
      r.fail("rows", "is required", errc::missing_field);
    } else if (rows->is == kind::integer) {
      // The short form: so many rows of so many seats.
      if (per_row == 0)
        r.fail("seatsPerRow", "is required when rows is a number", errc::missing_field);
      auto most = static_cast<std::int64_t>(domain::block_seats_max);
      if (rows->integer < 1 || rows->integer > most)
        r.fail("rows", "must be between 1 and " + std::to_string(most));
      else if (per_row != 0 && rows->integer * per_row > most)
        r.fail("rows", "times seatsPerRow must be at most " + std::to_string(most) + "; split the block");
      else
        for (std::int64_t n = 1, category = category_index(r, outer);
             n <= rows->integer && per_row != 0 && !is_too_large_; ++n)
          block.rows.push_back(
              numbered_row(block.id, std::to_string(n), 1, per_row, static_cast<std::uint32_t>(category)));
    } else if (rows->is == kind::array) {
      for (std::size_t i = 0; i < rows->items.size(); ++i)
        block.rows.push_back(read_row(rows->items[i], r.pointer_to("rows") + "/" + std::to_string(i), block.id, outer));
    } else {
      r.fail("rows", "must be an array of rows, or their number");
    }
    r.finish();
    return block;
  }

  std::uint32_t category_index(json::object_reader& r, const std::string& id) {
    auto known = category_of_.find(id);
    if (known != category_of_.end())
      return known->second;
    if (id.empty())
      miss_category(r);
    return 0;
  }

  void no_category(json::object_reader& r, const std::string& id) {
    std::vector<std::string_view> known;
    for (const auto& [name, index] : category_of_)
      known.push_back(name);
    std::sort(known.begin(), known.end());
    auto meant = word_meant(id, known);
    if (has_categories_)
      r.fail("category", "names no category of this event" +
                             (meant.empty() ? std::string{} : "; did you mean " + std::string{meant} + "?"));
  }

  /// Once for a block, however many rows it has; not at all where the categories themselves are missing.
  void miss_category(json::object_reader& r) {
    if (has_categories_ && !std::exchange(misses_category_, true))
      r.fail("category", "is required here or further out", errc::missing_field);
  }

  domain::row_definition numbered_row(const std::string& block, const std::string& row, std::int64_t first,
                                      std::int64_t last, std::uint32_t category) {
    domain::row_definition made{row, {}};
    if (!has_room_for(static_cast<std::size_t>(last - first + 1)))
      return made;
    for (auto n = first; n <= last; ++n)
      made.seats.push_back(seat_of(block, row, std::to_string(n), category));
    return made;
  }

  /// A short file can ask for many seats: what no event may have is not even made.
  bool has_room_for(std::size_t more) {
    seats_ += more;
    if (seats_ <= domain::seats_max)
      return true;
    if (!std::exchange(is_too_large_, true))
      errors_.push_back(
          {errc::definition_invalid, "/sections", "have more than " + std::to_string(domain::seats_max) + " seats", 0});
    return false;
  }

  static domain::seat_definition seat_of(const std::string& block, const std::string& row, std::string number,
                                         std::uint32_t category) {
    auto id = seat_id(block, row, number);
    return {std::move(id), std::move(number), category};
  }

  domain::row_definition read_row(const json::document& d, const std::string& here, const std::string& block,
                                  const std::string& outer) {
    json::object_reader r{d, here, errors_};
    domain::row_definition row;
    read_text(r, "id", row.id, true);
    if (row.id.size() > row_id_bytes_max) { // every seat's id would be derived from it
      r.fail("id", "must be at most " + std::to_string(row_id_bytes_max) + " bytes", errc::definition_invalid);
      row.id.clear();
    }
    auto inner = inherited(r, outer);
    const auto* seats = r.take("seats");
    auto add = [&](const std::vector<std::string>& numbers) {
      auto category = category_index(r, inner);
      if (has_room_for(numbers.size()))
        for (const auto& number : numbers)
          row.seats.push_back(seat_of(block, row.id, number, category));
    };
    constexpr const char* forms = "must be the number of seats, or which: \"1-12, 14-20\", [1, 2, 4], or "
                                  "[{number: 1, category: …}, …]";
    if (seats == nullptr) {
      r.fail("seats", "is required", errc::missing_field);
    } else if (is_too_large_) {
      // The file is refused already: expand nothing more.
    } else if (seats->is == kind::array) {
      for (std::size_t i = 0; i < seats->items.size() && !is_too_large_; ++i) {
        const auto& item = seats->items[i];
        auto pointer = r.pointer_to("seats") + "/" + std::to_string(i);
        if (item.is == kind::object) {
          if (has_room_for(1))
            row.seats.push_back(read_seat(item, pointer, block, row.id, inner));
        } else if (auto numbers = numbers_in(item))
          add(*numbers);
        else
          errors_.push_back({errc::bad_value, pointer, "must be a seat's number, a range, or {number: …}", item.line});
      }
    } else if (auto count = count_in(*seats)) {
      row = numbered_row(block, row.id, 1, *count, category_index(r, inner));
    } else if (auto numbers = numbers_in(*seats)) {
      if (seats->is == kind::integer)
        doubt(r.pointer_to("seats"), "cannot be a number of seats, so it is taken as one seat with that number");
      add(*numbers);
    } else {
      r.fail("seats", forms);
    }
    read_positions(r, row);
    read_seat_marks(r, row);
    stop_at_comma(r, d, "seats", "\"1-5, 7-10\"");
    r.finish();
    return row;
  }

  /// `at` has a position for each seat; a straight row has that of its first and its last one.
  static void read_positions(json::object_reader& r, domain::row_definition& row) {
    const std::string wants{point_form};
    if (const auto* at = r.take("at", kind::array))
      for (const auto& item : at->items) {
        auto point = point_in(item);
        if (!point)
          return r.fail("at", "has a position that " + wants);
        row.at.insert(row.at.end(), {point->first, point->second});
      }
    const auto* from = r.take("from");
    const auto* to = r.take("to");
    if (from == nullptr && to == nullptr)
      return;
    auto first = from != nullptr ? point_in(*from) : std::nullopt;
    auto last = to != nullptr ? point_in(*to) : std::nullopt;
    if (!first || !last)
      return r.fail(first ? "to" : "from", wants,
                    (first ? to : from) == nullptr ? errc::missing_field : errc::bad_value);
    row.at = domain::straight_row(row.seats.size(), *first, *last);
  }

  /// How many seats, as a number or in quotes.
  static std::optional<std::int64_t> count_in(const json::document& d) {
    std::int64_t count = d.integer;
    if (d.is == kind::string) {
      auto parsed = std::from_chars(d.text.data(), d.text.data() + d.text.size(), count);
      if (parsed.ec != std::errc{} || parsed.ptr != d.text.data() + d.text.size())
        return std::nullopt;
    } else if (d.is != kind::integer) {
      return std::nullopt;
    }
    bool fits = count >= 1 && count <= static_cast<std::int64_t>(domain::block_seats_max);
    return fits ? std::optional{count} : std::nullopt;
  }

  static std::optional<std::vector<std::string>> numbers_in(const json::document& d) {
    if (d.is == kind::integer && d.integer >= 0)
      return std::vector{std::to_string(d.integer)};
    return d.is == kind::string ? seat_numbers(d.text, domain::block_seats_max) : std::nullopt;
  }

  domain::seat_definition read_seat(const json::document& d, const std::string& here, const std::string& block,
                                    const std::string& row, const std::string& outer) {
    json::object_reader r{d, here, errors_};
    domain::seat_definition seat;
    read_text(r, "number", seat.number, true);
    read_text(r, "id", seat.id);
    if (seat.id.empty())
      seat.id = seat_id(block, row, seat.number);
    seat.category = category(r, outer, true);
    r.finish();
    return seat;
  }

  void read_settings(json::object_reader& r) {
    if (const auto* a = r.take("admission", kind::object)) {
      std::vector<json::document_error> mistakes;
      auto patch = read_admission_patch(*a, mistakes);
      for (auto& mistake : mistakes) {
        mistake.pointer = "/admission" + mistake.pointer;
        errors_.push_back(std::move(mistake));
      }
      d_.admission = domain::patched(d_.admission, patch);
    }
    d_.identity = domain::identity_mode::anonymous;
    d_.fair_share = true;
    for (const auto& row : domain::event_table)
      if (auto value = read_setting(r, row))
        row.set(d_, *value);
    if (!r.has("identity") && !d_.identity_key.empty())
      r.fail("identityKey", "is only used with `identity: signed`; add that, or anybody can join without a token");
    // An address is asked for in order to send the booking to it.
    if (!r.has("notices") && d_.contact != domain::contact_policy::off)
      d_.notices = domain::notice_languages::english;
  }

  std::vector<json::document_error>& errors_;
  std::vector<domain::definition_error>& doubts_;
  file_of from_;
  const time_reader sale_time_ = [this](json::object_reader& r, std::string_view name) { return sale_time(r, name); };
  bool is_gate_ = false;
  bool has_categories_ = false;
  bool misses_category_ = false; // the block at hand, which was said
  std::size_t seats_ = 0;
  bool is_too_large_ = false;
  event_definition d_;
  price_reader prices_{d_.currency, doubts_};
  std::unordered_map<std::string, std::uint32_t> category_of_;
};

/// The line a pointer leads to, or the nearest one above it.
int line_of(const json::document& file, std::string_view pointer) {
  const auto* at = &file;
  int line = file.line;
  while (!pointer.empty() && pointer.front() == '/') {
    pointer.remove_prefix(1);
    auto end = std::min(pointer.find('/'), pointer.size());
    auto name = pointer.substr(0, end);
    pointer.remove_prefix(end);
    if (at->is == kind::object) {
      at = at->find(name);
    } else if (at->is == kind::array) {
      std::size_t index = 0;
      auto parsed = std::from_chars(name.data(), name.data() + name.size(), index);
      at = parsed.ec == std::errc{} && index < at->items.size() ? &at->items[index] : nullptr;
    } else {
      at = nullptr;
    }
    if (at == nullptr)
      break;
    if (at->line != 0)
      line = at->line;
  }
  return line;
}

} // namespace

std::string access_code(std::string_view typed) {
  std::string code;
  for (char c : typed)
    if (c != ' ' && c != '\t')
      code += c >= 'a' && c <= 'z' ? static_cast<char>(c - 32) : c;
  return code;
}

event_definition read_event_file(const json::document& file, std::vector<json::document_error>& errors, file_of from,
                                 std::vector<domain::definition_error>* doubts) {
  std::vector<domain::definition_error> unwanted;
  event_reader reader{errors, doubts != nullptr ? *doubts : unwanted, from};
  auto definition = reader.read(file);
  if (!errors.empty())
    return definition;
  auto mistakes = domain::check(definition);
  if (from == file_of::node) // it hides access codes from viewers
    std::erase_if(mistakes, [](const auto& m) { return m.pointer.ends_with("/codes"); });
  if (from == file_of::people)
    for (auto& mistake : domain::check_texts(definition))
      mistakes.push_back(std::move(mistake));
  for (auto& mistake : mistakes) {
    auto line = line_of(file, mistake.pointer);
    errors.push_back({errc::definition_invalid, std::move(mistake.pointer), std::move(mistake.detail), line});
  }
  return definition;
}

domain::admission_patch read_admission_patch(const json::document& body, std::vector<json::document_error>& errors) {
  domain::admission_patch patch;
  json::object_reader r{body, "", errors};
  for (std::size_t row = 0; row < patch.values.size(); ++row)
    patch.values[row] = read_setting(r, domain::admission_table[row]);
  r.finish();
  return patch;
}

} // namespace sluice::event_file
