// Writes an event definition as YAML, as a person would write it by hand.
#include "base/core/text/ascii.hpp"
#include "base/json/times.hpp"
#include "domain/privacy/retention.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "formats/event_file/event_file_phases.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"
#include "formats/event_file/made_id.hpp"
#include "sluicectl/events/event_text.hpp"

#include <algorithm>
#include <charconv>
#include <map>

namespace sluice::ctl {

namespace {

using domain::event_definition;

/// Unquoted if every YAML reader takes it for a string, else in double quotes (JSON strings are valid YAML).
std::string scalar(const std::string& text) {
  auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  auto is_plain = [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == ' ' || c == '-' || c == '_' || c == '.' || c == '/';
  };
  auto lower = ascii_lower_case(text);
  constexpr std::string_view words[] = {"true", "false", "yes", "no", "on", "off", "y", "n", "null"};
  bool is_word = std::find(std::begin(words), std::end(words), lower) != std::end(words);
  if (!text.empty() && is_letter(text.front()) && text.back() != ' ' && !is_word &&
      std::all_of(text.begin(), text.end(), is_plain))
    return text;
  std::string quoted;
  json::append_json(quoted, text);
  return quoted;
}

/// A value in YAML's flow style, on one line.
std::string flow(const json::document& value) {
  using value_kind = json::document::kind;
  if (value.is == value_kind::real)
    return value.text;
  if (value.is != value_kind::array && value.is != value_kind::object)
    return value.is == value_kind::string ? scalar(value.text) : json::canonical_json(value);
  std::string text;
  for (const auto& item : value.items)
    text.append(text.empty() ? "" : ", ").append(flow(item));
  for (const auto& field : value.fields)
    if (field.name != "name" || field.value.text != value.text_of("id"))
      text.append(text.empty() ? "" : ", ").append(scalar(field.name)).append(": ").append(flow(field.value));
  return value.is == value_kind::array ? "[" + text + "]" : "{" + text + "}";
}

/// The fields that `write` gives the JSON form of the file, so that both forms have one writer.
template <class Write>
std::vector<json::document_field> json_fields(Write write) {
  std::string text;
  json::json_writer w{text};
  write(w.begin_object());
  w.end_object();
  auto parsed = json::parse_json(text, {.values_max = text.size(), .keys_max = text.size()});
  if (!parsed)
    throw failure{exit_code::refused, "cannot write the event as YAML: " + parsed.why().detail};
  return std::move(parsed->fields);
}

/// The same as "name: value" entries.
template <class Write>
std::vector<std::string> flow_entries(Write write) {
  std::vector<std::string> entries;
  for (const auto& field : json_fields(write))
    entries.push_back(field.name + ": " + flow(field.value));
  return entries;
}

/// For the end of a flow mapping.
std::string after_commas(const std::vector<std::string>& entries) {
  std::string text;
  for (const auto& entry : entries)
    text.append(", ").append(entry);
  return text;
}

/// The most frequent category; the lowest one on a tie.
template <class Each>
std::uint32_t commonest(Each&& each) {
  std::map<std::uint32_t, std::size_t> counts;
  each([&](std::uint32_t category) { ++counts[category]; });
  auto most =
      std::max_element(counts.begin(), counts.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
  return most == counts.end() ? 0 : most->first;
}

std::optional<std::int64_t> whole_number(const std::string& text) {
  std::int64_t value = 0;
  auto parsed = std::from_chars(text.data(), text.data() + text.size(), value);
  if (parsed.ec != std::errc{} || parsed.ptr != text.data() + text.size() || std::to_string(value) != text ||
      value < 0 || value > 1'000'000'000)
    return std::nullopt;
  return value;
}

class writer {
public:
  writer(const event_definition& d, const std::set<std::string>& unpriced) : d_{d}, unpriced_{unpriced} {}

  std::string write(const std::string& heading) {
    out_ = heading;
    line(0, "id: " + scalar(d_.id));
    line(0, "name: " + scalar(d_.name));
    if (!d_.venue.empty())
      line(0, "venue: " + scalar(d_.venue));
    if (!d_.identity_key.empty())
      line(0, "identityKey: " + scalar(d_.identity_key));
    if (const auto& p = d_.provider; p.is_set()) {
      line(0, "identityProvider:");
      for (auto [name, text] : {std::pair{"login", &p.login},
                                {"issuer", &p.issuer},
                                {"jwksUrl", &p.jwks_url},
                                {"userClaim", &p.user_claim}})
        if (!text->empty())
          line(1, std::string{name} + ": " + scalar(*text));
      for (auto [name, texts] :
           {std::pair{"audience:", &p.audiences}, {"keys:", &p.keys}, {"reportClaims:", &p.report_claims}}) {
        if (!texts->empty())
          line(1, name);
        for (const auto& text : *texts)
          line(2, "- " + scalar(text));
      }
    }
    if (!d_.raffle_value.empty())
      line(0, "raffleValue: " + scalar(d_.raffle_value));
    for (const auto& [name, value] : json_fields([this](auto& w) { event_file::write_billing(w, d_); })) {
      line(0, name + ":");
      for (const auto& field : value.fields)
        line(1, field.name + ": " + flow(field.value));
    }
    if (!d_.origins.empty())
      line(0, "origins:");
    for (const auto& origin : d_.origins)
      line(1, "- " + scalar(origin));
    if (!d_.limits.empty())
      line(0, "limits:");
    for (const auto& limit : d_.limits) {
      std::string rows;
      for (const auto& row : domain::limit_table)
        rows += (rows.empty() ? "" : ", ") + std::string{row.name} + ": " + row.text_in(limit);
      line(1, "- {" + rows + "}");
    }
    line(0, "startsAt: " + when(d_.starts_at));
    line(0, "timeZone: " + scalar(d_.time_zone));
    if (d_.sale_opens_at || d_.sale_closes_at || !d_.phases.empty())
      line(0, "sale:");
    write_fields(1, json_fields([this](auto& w) { event_file::write_sale_times(w, d_, time_text_); }));
    if (const auto& policy = d_.cancel_until; !policy.is_default())
      line(0, "cancelUntil: " + (policy.at ? when(*policy.at) : domain::relative_text(policy)));
    if (d_.retention_seconds > 0)
      line(0, "retention: " + domain::retention_text(d_.retention_seconds));
    line(0, "currency: " + scalar(d_.currency));
    if (!d_.categories.empty())
      line(0, "categories:");
    for (const auto& c : d_.categories) {
      auto rules = after_commas(flow_entries([&c](auto& w) { event_file::write_category_rules(w, c); }));
      line(1, "- {id: " + scalar(c.id) + name_beside(c.id, c.name) +
                  (unpriced_.contains(c.id) ? rules + "} # price: is missing"
                                            : ", price: " + std::to_string(c.price) + rules + "}"));
    }
    write_places();
    write_fields(
        0, json_fields([this](auto& w) { event_file::write_sale_lists(w, d_, event_file::access_codes::shown); }));
    if (!d_.lanes.empty())
      line(0, "lanes:");
    for (const auto& lane : d_.lanes) {
      std::string codes;
      for (const auto& code : lane.codes)
        codes += (codes.empty() ? "" : ", ") + scalar(code);
      line(1, "- {id: " + scalar(lane.id) + name_beside(lane.id, lane.name) +
                  ", weight: " + std::to_string(lane.weight) + ", codes: [" + codes +
                  (lane.codes.empty() ? "], codesHidden: true}" : "]}"));
    }
    line(0, "admission:");
    for (const auto& row : domain::admission_table)
      if (!row.omits_usual || row.get(d_.admission) != row.usual())
        line(1, std::string{row.name} + ": " + row.text_in(d_.admission));
    for (const auto& row : domain::event_table)
      if (!is_left_out(row))
        line(0, std::string{row.name} + ": " + row.text_in(d_));
    return std::move(out_);
  }

private:
  void line(std::size_t depth, std::string_view text) {
    out_.append(depth * 2, ' ');
    out_ += text;
    out_ += '\n';
  }

  std::string when(wall_time t) const { return scalar(json::editable_text(t, d_.time_zone)); }

  static std::string name_beside(const std::string& id, const std::string& name) {
    return name == id ? std::string{} : ", name: " + scalar(name);
  }

  std::string category(std::uint32_t i) const { return scalar(d_.categories.at(i).id); }

  /// Older nodes do not know the newer settings. `notices: off` would keep a file that includes this one from sending mail.
  bool is_left_out(const domain::setting<event_definition>& row) const {
    return row.get(d_) == row.usual() &&
           (row.omits_usual || (row.name == "notices" && d_.contact == domain::contact_policy::off));
  }

  /// A list of objects gets one line for each.
  void write_fields(std::size_t depth, const std::vector<json::document_field>& fields) {
    for (const auto& [name, value] : fields) {
      bool is_list = !value.items.empty() && value.items.front().is == json::document::kind::object;
      line(depth, is_list ? name + ":" : name + ": " + flow(value));
      for (std::size_t i = 0; is_list && i < value.items.size(); ++i)
        line(depth + 1, "- " + flow(value.items[i]));
    }
  }

  void write_places() {
    if (!d_.sections.empty())
      line(0, "sections:");
    for (const auto& section : d_.sections) {
      line(1, "- id: " + scalar(section.id));
      if (section.name != section.id)
        line(2, "name: " + scalar(section.name));
      if (!section.floor.empty())
        line(2, "floor: " + scalar(section.floor));
      line(2, section.blocks.empty() ? "blocks: []" : "blocks:");
      for (const auto& block : section.blocks)
        write_block(block);
    }
    if (!d_.areas.empty())
      line(0, "areas:");
    for (const auto& area : d_.areas) {
      auto rules = flow_entries([&](auto& w) {
        event_file::write_area_slots(w, area);
        event_file::write_area_rules(w, d_, area);
        event_file::write_shares(w, area.reserved, time_text_);
      });
      line(1, "- {id: " + scalar(area.id) + name_beside(area.id, area.name) + ", category: " + category(area.category) +
                  ", capacity: " + std::to_string(area.capacity) + after_commas(rules) + "}");
    }
  }

  void write_block(const domain::block_definition& block) {
    auto usual = commonest([&](auto&& see) {
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          see(seat.category);
    });
    line(3, "- id: " + scalar(block.id));
    if (block.name != block.id)
      line(4, "name: " + scalar(block.name));
    line(4, "category: " + category(usual));
    line(4, block.rows.empty() ? "rows: []" : "rows:");
    for (const auto& row : block.rows)
      write_row(block, row, usual);
  }

  void write_row(const domain::block_definition& block, const domain::row_definition& row, std::uint32_t usual) {
    auto mine = row.seats.empty() ? usual : commonest([&](auto&& see) {
      for (const auto& seat : row.seats)
        see(seat.category);
    });
    auto short_form = range_of(block, row, mine);
    auto placed = positions(row);
    std::ranges::move(flow_entries([&row](auto& w) { event_file::write_seat_marks(w, row); }),
                      std::back_inserter(placed));
    if (!short_form.empty() || row.seats.empty()) {
      auto beside = after_commas(placed);
      line(5, "- {id: " + scalar(row.id) + (mine == usual ? std::string{} : ", category: " + category(mine)) +
                  ", seats: " + (row.seats.empty() ? "[]" : short_form) + beside + "}");
      return;
    }
    line(5, "- id: " + scalar(row.id));
    if (mine != usual)
      line(6, "category: " + category(mine));
    line(6, "seats:");
    for (const auto& seat : row.seats) {
      auto text = "- {number: " + scalar(seat.number);
      if (seat.id != event_file::seat_id(block.id, row.id, seat.number))
        text += ", id: " + scalar(seat.id);
      if (seat.category != mine)
        text += ", category: " + category(seat.category);
      line(7, text + "}");
    }
    for (const auto& entry : placed)
      line(6, entry);
  }

  /// Where its seats are, as entries of the row.
  static std::vector<std::string> positions(const domain::row_definition& row) {
    auto point = [&](std::size_t seat) {
      return "[" + std::to_string(row.at[2 * seat]) + ", " + std::to_string(row.at[2 * seat + 1]) + "]";
    };
    if (row.at.empty())
      return {};
    auto last = row.at.size() / 2 - 1;
    if (row.at == domain::straight_row(last + 1, {row.at[0], row.at[1]}, {row.at[2 * last], row.at[2 * last + 1]}))
      return {"from: " + point(0), "to: " + point(last)};
    std::string all;
    for (std::size_t i = 0; i <= last; ++i)
      all += (i == 0 ? "" : ", ") + point(i);
    return {"at: [" + all + "]"};
  }

  /// The short form of a row, such as "5-40", if its seats are numbered like that; else empty.
  static std::string range_of(const domain::block_definition& block, const domain::row_definition& row,
                              std::uint32_t mine) {
    std::optional<std::int64_t> first;
    for (std::size_t i = 0; i < row.seats.size(); ++i) {
      const auto& seat = row.seats[i];
      auto n = whole_number(seat.number);
      if (!n)
        return {};
      if (!first)
        first = n;
      if (*n != *first + static_cast<std::int64_t>(i) || seat.category != mine ||
          seat.id != event_file::seat_id(block.id, row.id, seat.number))
        return {};
    }
    if (!first)
      return {};
    auto last = *first + static_cast<std::int64_t>(row.seats.size()) - 1;
    return *first == 1 ? std::to_string(last) : "\"" + std::to_string(*first) + "-" + std::to_string(last) + "\"";
  }

  const event_definition& d_;
  const event_file::time_writer time_text_ = [this](wall_time t) { return json::editable_text(t, d_.time_zone); };
  const std::set<std::string>& unpriced_;
  std::string out_;
};

} // namespace

std::string write_yaml(const event_definition& definition, const std::string& heading,
                       const std::set<std::string>& unpriced) {
  return writer{definition, unpriced}.write(heading);
}

} // namespace sluice::ctl
