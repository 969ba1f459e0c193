#include "sluicectl/import/area_builder.hpp"

#include "domain/model/definition/credits.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/import/ids.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <charconv>
#include <tuple>

namespace sluice::ctl {

namespace {

constexpr std::size_t area_name_bytes_max = 200;

/// Gives ids to names. Spellings of one name share an id, and what `earlier` has under that id or name keeps its id.
class id_table {
public:
  using key_function = std::string (*)(std::string_view);

  explicit id_table(key_function key_of) : key_of_{key_of} {}

  void add(const std::string& name) {
    if (index_of_.try_emplace(key_of_(name), requests_.size()).second)
      requests_.push_back({name});
  }

  template <class Item>
  void assign(const std::vector<Item>& earlier, std::string_view noun) {
    auto loose = [](std::string text) { // a spreadsheet may have dropped zeros since
      std::ranges::replace(text, '-', ' ');
      return match_key(text);
    };
    std::map<std::string, const std::string*> kept;
    for (const auto& item : earlier)
      kept.emplace(loose(item.id), &item.id);
    for (const auto& item : earlier)
      kept.emplace(loose(item.name), &item.id);
    auto fresh = assign_ids(requests_, noun);
    for (std::size_t i = 0; i < fresh.size(); ++i)
      if (fresh[i].starts_with('-')) // such as of "후드티-S": a command line would take it for an option
        requests_[i].kept = fresh[i].insert(0, noun);
    for (std::size_t i = 0; i < requests_.size(); ++i)
      if (domain::find_by_id(earlier, fresh[i]) != nullptr)
        requests_[i].kept = fresh[i];
      else if (auto found = kept.find(loose(requests_[i].name));
               found != kept.end() && std::ranges::count(fresh, *found->second) == 0)
        requests_[i].kept = *found->second;
    ids_ = assign_ids(requests_, noun);
  }

  const std::string& id_of(const std::string& name) const { return ids_[index_of_.at(key_of_(name))]; }

private:
  key_function key_of_;
  std::map<std::string, std::size_t> index_of_;
  std::vector<id_request> requests_;
  std::vector<std::string> ids_;
};

void add_once(std::vector<std::string>& ids, const std::string& id) {
  if (std::ranges::count(ids, id) == 0)
    ids.push_back(id);
}

std::string part_key(const std::string& whole, const std::string& type) {
  return whole + " " + type;
}

class area_builder {
public:
  area_builder(const area_list& list, const import_options& options, const area_rules& rules,
               const domain::event_definition& id_source, const domain::event_definition& earlier)
      : list_{list}, options_{options}, rules_{rules}, id_source_{id_source}, earlier_{earlier} {}

  imported_event run() {
    d_ = described_event(options_, {});
    d_.buyer_groups = earlier_.buyer_groups;
    d_.credit_decimals = earlier_.credit_decimals;
    domain::set_credit_decimals(d_, domain::credit_decimals_max); // the unit of the list
    if (!earlier_.id.empty())                                     // its claims are valid only with these
      d_.identity = earlier_.identity;
    d_.identity_key = earlier_.identity_key;
    d_.provider = earlier_.provider;
    assign_all_ids();
    for (const auto& listed : list_.areas)
      add_area(listed);
    for (auto& group : d_.groups) // the table may no longer have what an earlier rule required, or that link
      std::erase_if(group.needs, [&](const std::string& id) {
        bool was_link =
            type_groups_.contains(group.id) && type_groups_.contains(id) && !link_groups_.contains(group.id);
        return was_link || (id != domain::any_admission && !group_indexes_.contains(id));
      });
    domain::reduce_credit_decimals(d_);
    for (const auto& [name, price] : options_.prices)
      if (std::ranges::none_of(d_.categories, [&n = name](const auto& c) { return c.name == n || c.id == n; }))
        made_.errors.push_back(
            {errc::bad_value, "/categories", "contain no '" + name + "', but --price sets its price", 0});
    return std::move(made_);
  }

private:
  void assign_all_ids() {
    for (const auto& listed : list_.areas) {
      prices_of_[match_key(listed.category)].insert(listed.price);
      auto course = *courses_.insert(code_key(listed.family)).first;
      if (auto link = code_key(listed.link); link != course)
        uneven_names_.insert({course, link});
    }
    for (const auto& listed : list_.areas) {
      areas_.add(listed.key);
      categories_.add(category_name(listed));
      if (!listed.family.empty())
        groups_.add(listed.family);
      for (const auto& name : listed.groups)
        groups_.add(name);
      if (listed.family_types > 1)
        groups_.add(part_key(listed.family, listed.type));
      if (!listed.requires_types.empty())
        groups_.add(link_key(listed, listed.type));
      if (!listed.cross_list.empty())
        groups_.add(cross_list_key(listed));
      for (const auto& name : listed.eligible)
        buyer_groups_.add(name);
    }
    areas_.assign(id_source_.areas, "area");
    categories_.assign(id_source_.categories, "category");
    groups_.assign(id_source_.groups, "group");
    buyer_groups_.assign(id_source_.buyer_groups, "buyers");
  }

  /// A category has one price, so areas without one are grouped by price, and one with several prices is split.
  std::string category_name(const listed_area& listed) const {
    if (!listed.price)
      return listed.category.empty() ? "Standard" : listed.category;
    auto amount = domain::amount_text(*listed.price, options_.currency);
    if (listed.category.empty())
      return amount;
    return prices_of_.at(match_key(listed.category)).size() > 1 ? listed.category + " " + amount : listed.category;
  }

  std::uint32_t category_of(const listed_area& listed) {
    auto name = category_name(listed);
    const auto& id = categories_.id_of(name);
    if (const auto* known = domain::find_by_id(d_.categories, id))
      return static_cast<std::uint32_t>(known - d_.categories.data());
    auto price = listed.price ? listed.price : options_.default_price;
    for (const auto& given : {id, name})
      if (auto found = options_.prices.find(given); found != options_.prices.end())
        price = found->second;
    if (const auto* before = domain::find_by_id(earlier_.categories, id);
        !price && before != nullptr && before->price > 0 && earlier_.currency == d_.currency)
      price = before->price;
    if (!price && !list_.is_timetable) // courses are free unless somebody says otherwise
      made_.unpriced.insert(id);
    d_.categories.push_back({id, cut_to(name, area_name_bytes_max), price.value_or(0)});
    return static_cast<std::uint32_t>(d_.categories.size() - 1);
  }

  template <class Item>
  static std::uint32_t limit_or_earlier(std::optional<std::uint32_t> given, const Item* before, std::uint32_t usual) {
    return given.value_or(before != nullptr ? before->limit_per_user : usual);
  }

  /// The name of a cross-listing can also be that of a course.
  static std::string cross_list_key(const listed_area& listed) { return "class " + listed.cross_list; }

  /// A link that is named after a course shares that course's groups only if both have the same sections.
  std::string link_key(const listed_area& listed, const std::string& type) const {
    auto link = code_key(listed.link);
    bool differs = courses_.contains(link) && uneven_names_.contains(link);
    return part_key(differs ? "link " + listed.link : listed.link, type);
  }

  /// Adds the group if it is new, with the other rules that it had before. A limit that was given must be the same for all areas of the group.
  domain::area_group_definition& join_group(domain::area_definition& area, const std::string& key,
                                            const std::string& name, std::optional<std::uint32_t> given,
                                            std::uint32_t usual, int line) {
    const auto& id = groups_.id_of(key);
    add_once(area.groups, id);
    const auto* before = domain::find_by_id(earlier_.groups, id);
    auto limit = limit_or_earlier(given, before, usual);
    auto [known, is_new] = group_indexes_.try_emplace(id, d_.groups.size());
    auto& group = is_new ? d_.groups.emplace_back(before != nullptr ? *before : domain::area_group_definition{})
                         : d_.groups[known->second];
    if (is_new)
      std::tie(group.id, group.name, group.limit_per_user) = std::tie(id, name, limit);
    else if (given && group.limit_per_user != limit)
      made_.errors.push_back(
          {errc::bad_value,
           {},
           "gives '" + name + "' another limit per user than an earlier line: write the same limit in all its lines",
           line});
    return group;
  }

  void join_related(domain::area_definition& area, const listed_area& listed, std::optional<std::uint32_t> limit) {
    auto name = cut_to(listed.family_name.empty() ? listed.link : listed.family_name, area_name_bytes_max / 2) + ", " +
                cut_to(listed.type, area_name_bytes_max / 4);
    if (listed.family_types > 1)
      type_groups_.insert(join_group(area, part_key(listed.family, listed.type), name, limit, 1, listed.line).id);
    if (!listed.requires_types.empty()) {
      auto& part = join_group(area, link_key(listed, listed.type), name, std::nullopt, 0, listed.line);
      link_groups_.insert(part.id);
      part.needs.clear();
      for (const auto& type : listed.requires_types)
        part.needs.push_back(groups_.id_of(link_key(listed, type)));
    }
    if (!listed.cross_list.empty())
      join_group(area, cross_list_key(listed), cut_to(listed.cross_list, area_name_bytes_max), std::nullopt, 1,
                 listed.line)
          .capacity = listed.shared_capacity;
  }

  void add_area(const listed_area& listed) {
    domain::area_definition area{areas_.id_of(listed.key), cut_to(listed.name, area_name_bytes_max),
                                 category_of(listed), listed.capacity};
    const auto* before = domain::find_by_id(earlier_.areas, area.id);
    auto limit = listed.limit != 0 ? std::optional{listed.limit} : rules_.limit_per_user;
    std::uint32_t usual = list_.is_timetable ? 1 : 0;
    area.limit_per_user = limit_or_earlier(limit, before, usual);
    if (!listed.family.empty())
      join_group(area, listed.family, listed.family_name,
                 listed.family_types > 1 ? limit.value_or(1) * listed.family_types : limit, usual, listed.line);
    join_related(area, listed, limit);
    for (const auto& name : listed.groups)
      join_group(area, name, name, rules_.group_limit, 0, listed.line);
    for (const auto& name : listed.eligible) {
      const auto& id = buyer_groups_.id_of(name);
      add_once(area.eligible, id);
      if (domain::find_by_id(d_.buyer_groups, id) == nullptr)
        d_.buyer_groups.push_back({id, name});
    }
    area.credits = listed.credits;
    area.slots = listed.slots;
    area.description = listed.description;
    area.waiting_list =
        listed.waiting_list.value_or(rules_.waiting_list || (before != nullptr && before->waiting_list));
    area.cancelled = listed.cancelled || (before != nullptr && before->cancelled);
    made_.kept_seats += before != nullptr ? 1 : 0;
    d_.areas.push_back(std::move(area));
  }

  const area_list& list_;
  const import_options& options_;
  const area_rules& rules_;
  const domain::event_definition& id_source_;
  const domain::event_definition& earlier_; // supplies what the table and the options do not say
  imported_event made_;
  domain::event_definition& d_ = made_.definition;
  std::map<std::string, std::set<std::optional<std::int64_t>>> prices_of_; // by category
  std::map<std::string, std::size_t> group_indexes_;                       // by id
  std::set<std::string> courses_;
  std::set<std::string> uneven_names_; // the course and the link of each section in which they differ
  std::set<std::string> type_groups_;  // ids of the groups that limit a course's sections of one type
  std::set<std::string> link_groups_;  // ids of those that a link requires
  id_table areas_{code_key};
  id_table categories_{match_key};
  id_table groups_{code_key};
  id_table buyer_groups_{match_key};
};

/// The first area of the table that a mistake in the event file is about. Null: none.
const listed_area* area_behind(std::string_view pointer, const area_list& list, const domain::event_definition& d) {
  std::size_t index = 0;
  auto is_in = [&](std::string_view list_pointer) {
    return pointer.starts_with(list_pointer) &&
           std::from_chars(pointer.data() + list_pointer.size(), pointer.data() + pointer.size(), index).ec ==
               std::errc{};
  };
  auto first = [&](auto is_it) {
    return static_cast<std::size_t>(std::ranges::find_if(d.areas, is_it) - d.areas.begin());
  };
  if (is_in("/groups/"))
    index = first([&](const auto& area) { return std::ranges::count(area.groups, d.groups.at(index).id) > 0; });
  else if (is_in("/categories/"))
    index = first([&](const auto& area) { return area.category == index; });
  else if (!is_in("/areas/"))
    return nullptr;
  return index < list.areas.size() ? &list.areas[index] : nullptr;
}

} // namespace

imported_event build_areas(const area_list& list, const import_options& options, const area_rules& rules,
                           const domain::event_definition& earlier) {
  imported_event made;
  made.errors = list.errors;
  if (made.errors.empty())
    made = area_builder{list, options, rules, earlier, earlier}.run();
  check_imported(made, [&](const std::string& pointer) {
    const auto* area = area_behind(pointer, list, made.definition);
    return area != nullptr ? import_source{area->key, area->line} : import_source{};
  });
  return made;
}

domain::event_definition areas_as_listed(const area_list& list, const import_options& options, const area_rules& rules,
                                         const domain::event_definition& earlier) {
  return area_builder{list, options, rules, earlier, {}}.run().definition;
}

} // namespace sluice::ctl
