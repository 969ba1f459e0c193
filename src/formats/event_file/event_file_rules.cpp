#include "formats/event_file/event_file_rules.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/slot_text.hpp"
#include "formats/event_file/made_id.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <span>

namespace sluice::event_file {

namespace {

constexpr std::int64_t count_max = 10'000'000;
/// An area's `limitPerUser: none`, until `limit_extras` has seen it.
constexpr std::uint32_t explicitly_unlimited = std::numeric_limits<std::uint32_t>::max();

/// Elsewhere 0 stops a sale, so it must not silently mean "no limit" here.
void read_user_limit(json::object_reader& r, std::uint32_t& limit) {
  constexpr std::string_view name = "limitPerUser";
  if (const auto* value = r.take(name);
      value != nullptr && value->is == json::document::kind::integer && value->integer == 0)
    r.fail(name, "must be at least 1: leave it out for no limit, or set `capacity: 0` to stop the sale of an area");
  else
    r.read(name, limit, 1, 10'000);
}

/// Turns the name of a list's entry into its id. Unknown names stay, for domain::check to report.
class id_resolver {
public:
  template <class Item>
  explicit id_resolver(const std::vector<Item>& items) {
    for (const auto& item : items)
      ids_.emplace(item.id, item.id);
    for (const auto& item : items)
      ids_.emplace(item.name, item.id);
  }

  void resolve(std::string& written) const {
    auto found = ids_.find(written);
    if (found == ids_.end())
      found = ids_.find(made_id(written));
    if (found != ids_.end())
      written = found->second;
  }

  void resolve(std::vector<std::string>& all) const {
    for (auto& written : all)
      resolve(written);
  }

private:
  std::map<std::string, std::string> ids_;
};

/// Reads the id and name of each entry of a list, and the rest with `read_rest`.
template <class Item, class ReadRest>
void read_entries(json::object_reader& r, std::string_view name, std::vector<Item>& items,
                  std::vector<json::document_error>& errors, ReadRest read_rest) {
  const auto* list = r.take(name, json::document::kind::array);
  for (std::size_t i = 0; list != nullptr && i < list->items.size(); ++i) {
    json::object_reader entry{list->items[i], domain::pointer_to(r.pointer_to(name), i), errors};
    auto& item = items.emplace_back();
    read_id_and_name(entry, item.id, item.name);
    read_rest(entry, list->items[i], item);
    entry.finish();
  }
}

void read_type_prices(json::object_reader& r, const json::document& entry, domain::ticket_type_definition& type,
                      price_reader& prices, std::vector<json::document_error>& errors) {
  if (const auto* price = r.take("price"); price != nullptr && price->is != json::document::kind::null)
    type.price = prices.read(r, entry, "price");
  const auto* listed = r.take("prices");
  if (listed == nullptr || listed->is == json::document::kind::null)
    return;
  if (listed->fields.empty())
    return r.fail("prices", "must give a price for at least one category, such as {stalls: 15.00, circle: 9.00}");
  json::object_reader each{*listed, r.pointer_to("prices"), errors};
  for (auto before = errors.size(); const auto& field : listed->fields)
    if (errors.size() == before)
      type.prices.push_back({field.name, prices.read(each, *listed, field.name)});
}

void read_claims(json::object_reader& r, domain::buyer_group_definition& group,
                 std::vector<json::document_error>& errors) {
  const auto* listed = r.take("claims");
  if (listed == nullptr || listed->is == json::document::kind::null)
    return;
  if (listed->fields.empty())
    return r.fail("claims", "must give the values of at least one claim, such as {department: [CS, EE], year: 4}");
  json::object_reader each{*listed, r.pointer_to("claims"), errors};
  for (const auto& field : listed->fields)
    group.claims.push_back({field.name, read_words(each, field.name)});
  std::ranges::sort(group.claims, {}, &domain::claim_condition::claim); // the order of keys means nothing
}

void read_series_link(json::object_reader& r, domain::series_link& series, std::vector<json::document_error>& errors) {
  const auto* written = r.take("series", json::document::kind::object);
  if (written == nullptr)
    return;
  json::object_reader fields{*written, "/series", errors};
  read_id_and_name(fields, series.id, series.name);
  fields.finish();
}

} // namespace

std::span<const json::document> items_of(const json::document* value) {
  if (value == nullptr || value->is == json::document::kind::null)
    return {};
  return value->is == json::document::kind::array ? std::span{value->items} : std::span{value, 1};
}

std::vector<std::string> read_words(json::object_reader& r, std::string_view name) {
  std::vector<std::string> words;
  for (const auto& item : items_of(r.take(name))) {
    words.push_back(item.is == json::document::kind::boolean ? (item.boolean ? "true" : "false") : scalar_text(item));
    if (words.back().empty()) {
      r.fail(name, "must be a list of names, such as [first, second]");
      return {};
    }
  }
  return words;
}

void read_flag(json::object_reader& r, std::string_view name, bool& to) {
  const auto* value = r.take(name);
  auto word = value != nullptr ? ascii_lower_case(value->text) : std::string{};
  if (word == "yes" || word == "on" || word == "true")
    to = true;
  else if (word == "no" || word == "off" || word == "false")
    to = false;
  else
    r.read(name, to);
}

std::optional<std::uint32_t> read_credits(json::object_reader& r, std::string_view name) {
  const auto* value = r.take(name);
  if (value == nullptr || value->is == json::document::kind::null)
    return std::nullopt;
  auto credits = domain::credits_from(scalar_text(*value));
  if (!credits)
    r.fail(name, "must be a number with at most two decimals, such as 3 or 1.5");
  return credits;
}

void read_category_rules(json::object_reader& r, domain::category_definition& category) {
  read_user_limit(r, category.limit_per_user);
  category.eligible = read_words(r, "eligible");
  read_flag(r, "waitingList", category.waiting_list);
  const auto* types = r.take("ticketTypes");
  category.lists_ticket_types = types != nullptr && types->is != json::document::kind::null;
  category.ticket_types = read_words(r, "ticketTypes");
}

void read_area_rules(json::object_reader& r, domain::area_definition& area) {
  if (const auto* limit = r.take("limitPerUser"); limit != nullptr && limit->text == "none")
    area.limit_per_user = explicitly_unlimited;
  else
    read_user_limit(r, area.limit_per_user);
  area.groups = read_words(r, "groups");
  area.eligible = read_words(r, "eligible");
  read_flag(r, "waitingList", area.waiting_list);
  read_flag(r, "cancelled", area.cancelled);
  read_text(r, "description", area.description);
  std::ranges::replace(area.description, '\n', ' '); // YAML's block texts end with one
  area.description = trimmed(area.description);
  area.credits = read_credits(r, "credits").value_or(0);
  for (const auto& item : items_of(r.take("slots"))) {
    auto slots = domain::slots_from(scalar_text(item));
    if (!slots)
      return r.fail("slots", "have \"" + scalar_text(item) + "\", which " + slots.why().detail);
    if (area.slots.size() <= domain::slots_per_area_max) // domain::check refuses more
      area.slots.insert(area.slots.end(), slots->begin(), slots->end());
  }
}

void read_sale_lists(json::object_reader& r, domain::event_definition& d, price_reader& prices, file_of from,
                     std::vector<json::document_error>& errors, std::vector<domain::definition_error>& doubts) {
  read_entries(r, "buyerGroups", d.buyer_groups, errors,
               [&](json::object_reader& entry, const json::document&, domain::buyer_group_definition& group) {
                 if (read_access_codes(entry, group.codes, from == file_of::node, doubts))
                   group.codes = hidden_codes;
                 read_text(entry, "claim", group.claim);
                 group.values = read_words(entry, "values");
                 read_claims(entry, group, errors);
                 group.credits_per_user = read_credits(entry, "creditsPerUser").value_or(0);
               });
  read_entries(r, "ticketTypes", d.ticket_types, errors,
               [&](json::object_reader& entry, const json::document& written, domain::ticket_type_definition& type) {
                 read_type_prices(entry, written, type, prices, errors);
                 entry.read("quota", type.quota, 0, count_max);
                 type.eligible = read_words(entry, "eligible");
               });
  read_entries(r, "groups", d.groups, errors,
               [](json::object_reader& entry, const json::document&, domain::area_group_definition& group) {
                 read_user_limit(entry, group.limit_per_user);
                 entry.read("capacity", group.capacity, 0, count_max);
                 group.eligible = read_words(entry, "eligible");
                 group.needs = read_words(entry, "requires");
                 read_flag(entry, "extra", group.is_extra);
               });
  read_series_link(r, d.series, errors);
}

bool inherits_limit(const domain::event_definition& d, const domain::area_definition& area) {
  auto is_limited = [&d](const std::string& id) {
    const auto* group = domain::find_by_id(d.groups, id);
    return group != nullptr && group->limit_per_user != 0;
  };
  return domain::extra_group_of(d, area) != nullptr && area.category < d.categories.size() &&
         d.categories[area.category].limit_per_user == 0 && std::ranges::none_of(area.groups, is_limited);
}

void limit_extras(domain::event_definition& d, file_of from) {
  bool has_extras = std::ranges::any_of(d.groups, &domain::area_group_definition::is_extra);
  for (auto& area : d.areas)
    if (area.limit_per_user == explicitly_unlimited)
      area.limit_per_user = 0;
    else if (area.limit_per_user == 0 && from == file_of::people && has_extras && inherits_limit(d, area))
      area.limit_per_user = d.limit_per_user;
}

void resolve_references(domain::event_definition& d) {
  id_resolver buyer_groups{d.buyer_groups};
  id_resolver types{d.ticket_types};
  id_resolver groups{d.groups};
  id_resolver categories{d.categories};
  for (auto& type : d.ticket_types) {
    buyer_groups.resolve(type.eligible);
    for (auto& entry : type.prices)
      categories.resolve(entry.category);
    std::ranges::sort(type.prices, {}, &domain::category_price::category); // the order of keys means nothing
  }
  for (auto& category : d.categories) {
    buyer_groups.resolve(category.eligible);
    types.resolve(category.ticket_types);
  }
  for (auto& group : d.groups) {
    buyer_groups.resolve(group.eligible);
    groups.resolve(group.needs);
  }
  for (auto& area : d.areas) {
    buyer_groups.resolve(area.eligible);
    groups.resolve(area.groups);
    for (auto& share : area.reserved) {
      buyer_groups.resolve(share.groups);
      std::ranges::sort(share.groups); // they identify the share
    }
  }
  for (auto& phase : d.phases)
    buyer_groups.resolve(phase.eligible);
}

} // namespace sluice::event_file
