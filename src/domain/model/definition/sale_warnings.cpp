// Warnings about the settings of sale_settings.hpp: what is valid but probably not meant.
#include "base/core/text/near_word.hpp"
#include "domain/model/definition/group_warnings.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/sale_checks.hpp"

#include <set>

namespace sluice::domain {

namespace {

constexpr std::size_t sale_warnings_max = 50;

void add_doubt(std::vector<definition_error>& doubts, definition_error doubt) {
  if (doubts.size() == sale_warnings_max && !is_risk(doubt))
    doubt.detail += ". Any further warnings like these are left out";
  if (doubts.size() <= sale_warnings_max || is_risk(doubt))
    doubts.push_back(std::move(doubt));
}

void add_doubt(std::vector<definition_error>& doubts, std::string pointer, std::string detail) {
  add_doubt(doubts, {std::move(pointer), std::move(detail)});
}

/// An override with a mistyped id adds a category, and leaves the price that it was meant to change.
void doubt_unused_categories(const event_definition& d, std::vector<definition_error>& doubts) {
  std::set<std::size_t> used;
  for (const auto& area : d.areas)
    used.insert(area.category);
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          used.insert(seat.category);
  std::vector<std::string_view> used_ids;
  used_ids.reserve(used.size());
  for (auto i : used)
    used_ids.push_back(d.categories.at(i).id);
  for (std::size_t i = 0; i < d.categories.size(); ++i) {
    if (used.contains(i))
      continue;
    auto text = "('" + d.categories[i].id + "') has no seats or areas: ";
    if (auto meant = word_meant(d.categories[i].id, used_ids); !meant.empty())
      add_doubt(doubts, risk(pointer_to("/categories", i),
                             text + "to change the price of '" + std::string{meant} + "', correct the id"));
    else
      add_doubt(doubts, pointer_to("/categories", i), text + "to change another category's price, correct the id");
  }
}

void doubt_ticket_types(const event_definition& d, std::vector<definition_error>& doubts) {
  for (std::size_t i = 0; i < d.ticket_types.size(); ++i) {
    const auto& type = d.ticket_types[i];
    auto here = pointer_to("/ticketTypes", i);
    if (std::ranges::none_of(d.categories, [&](const auto& c) { return price_of(type, c).has_value(); }))
      add_doubt(doubts, here, "is sold in no category: add it to a category's `ticketTypes`");
  }
  for (std::size_t i = 0; i < d.categories.size(); ++i) {
    const auto& category = d.categories[i];
    auto is_sold = [&](const auto& type) { return price_of(type, category).has_value(); };
    auto has_its_price = [&](const auto& type) { return price_of(type, category) == category.price; };
    if (std::ranges::any_of(d.ticket_types, is_sold) && std::ranges::none_of(d.ticket_types, has_its_price))
      add_doubt(
          doubts,
          risk(
              pointer_to("/categories", i) + "/price",
              "of '" + category.id +
                  "' is not the price of any ticket type, so nobody pays it: add a first type without a price, such as "
                  "{id: adult, name: Adult}"));
  }
}

void doubt_rules(const event_definition& d, std::vector<definition_error>& doubts) {
  for (std::size_t i = 0; i < d.buyer_groups.size(); ++i)
    if (const auto& group = d.buyer_groups[i];
        group.codes.empty() && group.conditions().empty() && group.credits_per_user == 0)
      add_doubt(doubts, pointer_to("/buyerGroups", i),
                "('" + group.id +
                    "') gets no members unless staff add them: give it `codes`, or a `claim` with `values`");
  std::set<std::string_view> used;
  for (const auto& area : d.areas)
    used.insert(area.groups.begin(), area.groups.end());
  for (std::size_t i = 0; i < d.groups.size(); ++i) {
    const auto& group = d.groups[i];
    if (used.contains(group.id))
      continue;
    auto fix = ": add `groups: [" + group.id + "]` to them";
    if (group.eligible.empty())
      add_doubt(doubts, pointer_to("/groups", i), "has no areas" + fix);
    else
      add_doubt(doubts, risk(pointer_to("/groups", i), "has no areas, so its `eligible` restricts nobody" + fix));
  }
  if (d.credits_per_user == 0)
    return;
  if (std::ranges::all_of(d.areas, [](const auto& area) { return area.credits == 0; }))
    add_doubt(doubts, "/creditsPerUser", "does nothing, since no area has `credits`");
  auto most = d.credits_per_user;
  for (const auto& group : d.buyer_groups)
    most = std::max(most, group.credits_per_user);
  for (std::size_t i = 0; i < d.areas.size(); ++i)
    if (d.areas[i].credits > most)
      add_doubt(doubts, pointer_to("/areas", i) + "/credits", "is above creditsPerUser, so nobody can take this area");
}

/// 0 means no limit.
bool is_lowered(std::uint32_t before, std::uint32_t after) {
  return after != 0 && (before == 0 || after < before);
}

bool is_narrowed(const std::vector<std::string>& before, const std::vector<std::string>& after) {
  auto is_dropped = [&](const std::string& id) { return std::ranges::count(after, id) == 0; };
  return !after.empty() && (before.empty() || std::ranges::any_of(before, is_dropped));
}

class rule_change {
public:
  rule_change(const event_definition& before, const event_definition& after, const taken_places& taken)
      : before_{before}, after_{after}, taken_{taken} {}

  std::vector<definition_error> run() {
    if (is_lowered(hundredths(before_, before_.credits_per_user), hundredths(after_, after_.credits_per_user)))
      stricter("/creditsPerUser");
    for (std::size_t i = 0; i < after_.categories.size(); ++i)
      if (const auto* was = find_by_id(before_.categories, after_.categories[i].id))
        compare_rules(*was, after_.categories[i], pointer_to("/categories", i));
    for (std::size_t i = 0; i < after_.ticket_types.size(); ++i)
      compare_type(after_.ticket_types[i], pointer_to("/ticketTypes", i));
    for (std::size_t i = 0; i < after_.areas.size(); ++i)
      compare_area(after_.areas[i], pointer_to("/areas", i));
    for (std::size_t i = 0; i < after_.groups.size(); ++i)
      compare_group(after_.groups[i], pointer_to("/groups", i));
    return std::move(doubts_);
  }

private:
  static std::uint32_t hundredths(const event_definition& d, std::uint32_t credits) {
    return credit_hundredths(credits, d.credit_decimals);
  }

  void stricter(std::string pointer) {
    add_doubt(doubts_, std::move(pointer),
              "is stricter than before, but applies only to new holds: buyers keep what they have");
  }

  void compare_rules(const auto& was, const auto& is, const std::string& here) {
    if (is_lowered(was.limit_per_user, is.limit_per_user))
      stricter(here + "/limitPerUser");
    if (is_narrowed(was.eligible, is.eligible))
      stricter(here + "/eligible");
  }

  void compare_type(const ticket_type_definition& type, const std::string& here) {
    const auto* was = find_by_id(before_.ticket_types, type.id);
    if (was == nullptr)
      return;
    if (type.quota && (!was->quota || *type.quota < *was->quota))
      stricter(here + "/quota");
    if (is_narrowed(was->eligible, type.eligible))
      stricter(here + "/eligible");
  }

  void compare_area(const area_definition& area, const std::string& here) {
    const auto* was = areas_before_.find(area.id);
    if (was == nullptr || taken_.in(area.id) == 0 || area.cancelled)
      return;
    compare_rules(*was, area, here);
    if (hundredths(after_, area.credits) > hundredths(before_, was->credits) && after_.credits_per_user != 0)
      stricter(here + "/credits");
    for (const auto& group : area.groups)
      members_[group].push_back(was);
  }

  void compare_group(const area_group_definition& group, const std::string& here) {
    const auto* was = groups_before_.find(group.id);
    bool is_lower = is_lowered(was != nullptr ? was->limit_per_user : 0, group.limit_per_user);
    auto is_affected = [&](const area_definition* area) {
      return is_lower || std::ranges::count(area->groups, group.id) == 0;
    };
    if (group.limit_per_user != 0 && std::ranges::any_of(members_[group.id], is_affected))
      stricter(here + "/limitPerUser");
    if (members_[group.id].empty())
      return;
    auto admitted = [&](const area_definition* area) {
      return std::ranges::none_of(area->groups, [&](const auto& id) { return groups_before_.find(id)->is_extra; });
    };
    if (group.is_extra && std::ranges::any_of(members_[group.id], admitted))
      add_doubt(doubts_,
                risk(here + "/extra",
                     "makes an extra of an area with sold places: their tickets will no longer admit anybody"));
    const area_group_definition none;
    const auto& before = was != nullptr ? *was : none;
    if (is_narrowed(before.eligible, group.eligible))
      stricter(here + "/eligible");
    if (std::ranges::any_of(group.needs, [&](const auto& id) { return std::ranges::count(before.needs, id) == 0; }))
      stricter(here + "/requires");
    if (group.capacity && (!before.capacity || group.capacity < before.capacity))
      stricter(here + "/capacity");
  }

  const event_definition& before_;
  const event_definition& after_;
  const taken_places& taken_;
  id_index<area_definition> areas_before_{before_.areas};
  id_index<area_group_definition> groups_before_{before_.groups};
  std::map<std::string, std::vector<const area_definition*>> members_; // taken areas as they were, by their new groups
  std::vector<definition_error> doubts_;
};

} // namespace

void add_doubts_about_sale_settings(const event_definition& definition, std::vector<definition_error>& doubts) {
  if (definition.contact != contact_policy::off && definition.notices == notice_languages::off)
    add_doubt(doubts, risk("/contact", "asks for an e-mail address, but no mail is sent with `notices: off`: delete "
                                       "that line, unless your shop mails the buyers itself"));
  if (sale_settings_level_of(definition) >= sale_settings_level)
    doubt_unused_categories(definition, doubts);
  doubt_ticket_types(definition, doubts);
  doubt_rules(definition, doubts);
  for (auto& warning : warnings_about_groups(definition))
    add_doubt(doubts, std::move(warning));
}

std::vector<definition_error> doubts_about_rule_change(const event_definition& before, const event_definition& after,
                                                       const taken_places& taken) {
  return taken.total == 0 ? std::vector<definition_error>{} : rule_change{before, after, taken}.run();
}

} // namespace sluice::domain
