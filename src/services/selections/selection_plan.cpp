#include "services/selections/selection_plan.hpp"

#include "base/core/hash/hash.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/placed_lookups.hpp"
#include "domain/model/privacy/alias.hpp"
#include "domain/model/rules/requirements.hpp"
#include "domain/model/rules/rule_check.hpp"
#include "platform/views/json/sale_settings_view.hpp"
#include "platform/views/json/wanted_items.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace sluice::selections {

namespace {

/// FNV-1a in base 36, as in the pages' seen_terms.js.
std::string seen_digest(std::string_view json) {
  std::uint32_t hash = 0x811c9dc5;
  for (char c : json)
    hash = (hash ^ static_cast<unsigned char>(c)) * 0x01000193;
  std::array<char, 8> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), hash, 36).ptr};
}

struct saved_area {
  domain::selected_area result;
  domain::line_item item = {};
  std::size_t unit = 0; // areas that require each other have the same
};

struct buyer_plan {
  const std::string* user;
  const selecting_buyer* buyer;
  std::vector<std::string> groups;
  std::vector<saved_area> areas = {};
};

class selection_planner {
public:
  selection_planner(const views::plan_view& plan, const std::vector<views::block_view>& stock, wall_time now)
      : plan_{plan}, rules_{domain::rules_of(plan.placed())}, stock_{stock}, now_{now} {}

  selection_plan run(const selection_book& book, const user_test& is_blocked) {
    std::vector<buyer_plan> buyers;
    for (const auto& [user, buyer] : book.buyers())
      if (!buyer.selection.empty() && !buyer.is_signed_out && !domain::is_alias(user) && !is_blocked(user)) {
        auto& own = buyers.emplace_back(buyer_plan{&user, &buyer, buyer.groups()});
        read_selection(own);
        apply_rules(own);
        count(own);
      }
    find_oversubscribed();
    for (auto& own : buyers)
      add_order(own);
    return std::move(made_);
  }

private:
  void read_selection(buyer_plan& own) {
    auto saved = json::parse_json(own.buyer->selection);
    const auto* items = saved ? saved->find("items") : nullptr;
    if (items == nullptr)
      return;
    auto booked = own.buyer->booked();
    std::vector<json::document_error> ignored;
    for (const auto& named : views::read_items(*items, {}, ignored)) {
      const auto* block = plan_.find_place(named.area);
      bool is_known = std::ranges::any_of(own.areas, [&](const auto& area) { return area.result.id == named.area; });
      if (named.area.empty() || is_known ||
          (block != nullptr && (std::ranges::count(booked, block->number, &domain::line_item::block) > 0 ||
                                own.buyer->dropped.contains(block->number))))
        continue;
      auto& area = own.areas.emplace_back(saved_area{{named.area, errc::area_unknown}, {}, own.areas.size()});
      if (block == nullptr || !block->area)
        continue;
      area.item = {block->number, true, 0, named.quantity, block->category};
      const auto* seen = saved->find("seen");
      area.result.refusal = why_not_bookable(block->number, named, seen != nullptr ? seen->text_of(named.area) : "");
      made_.demand[block->number].saved += named.quantity;
    }
  }

  errc why_not_bookable(block_number block, const views::named_item& named, std::string_view seen) {
    auto [known, is_new] = terms_.try_emplace(block);
    auto& [refusal, digests] = known->second;
    if (is_new) {
      const auto& d = plan_.definition();
      const auto& area = *domain::area_at(plan_.placed(), block);
      const auto& category = d.categories.at(area.category);
      auto has_price = [&](const auto& type) { return domain::price_of(type, category).value_or(0) > 0; };
      bool is_priced = category.price > 0 || std::ranges::any_of(d.ticket_types, has_price);
      refusal = area.cancelled ? errc::area_unknown : is_priced ? errc::action_not_allowed : errc::ok;
      digests = seen_terms_of(d, area) + '.';
    }
    return refusal != errc::ok                           ? refusal
           : !named.type.empty()                         ? errc::action_not_allowed
           : !seen.empty() && !seen.starts_with(digests) ? errc::preview_outdated
                                                         : errc::ok;
  }

  void join_units(std::vector<saved_area>& areas) const {
    for (const auto& area : areas)
      for (auto requirement :
           area.item.block ? domain::requirements_of(rules_, area.item) : std::vector<std::string_view>{})
        for (const auto& other : areas)
          if (other.item.block && domain::is_of_required_kind(rules_, other.item, requirement)) {
            auto [first, later] = std::minmax({area.unit, other.unit});
            for (auto& member : areas)
              member.unit = member.unit == later ? first : member.unit;
          }
  }

  void apply_rules(buyer_plan& own) const {
    join_units(own.areas);
    domain::buyer_position position{.has = own.buyer->booked(), .groups = own.groups};
    position.relies_on = position.has;
    auto limit = plan_.definition().limit_per_user;
    for (std::size_t unit = 0; unit < own.areas.size(); ++unit) {
      auto is_open = [unit](const saved_area& area) { return area.unit == unit && area.result.refusal == errc::ok; };
      std::vector<domain::line_item> wants;
      for (const auto& area : own.areas)
        if (is_open(area))
          wants.push_back(area.item);
      if (wants.empty())
        continue;
      auto broken = domain::check_rules(rules_, position, wants);
      auto count = domain::live_count(rules_, position.has) + domain::live_count(rules_, wants);
      auto why = !domain::has_a_phase(plan_.definition(), own.groups) ? errc::not_eligible
                 : broken                                             ? broken->why
                 : limit > 0 && count > limit                         ? errc::limit_per_user
                                                                      : errc::ok;
      for (auto& area : own.areas)
        area.result.refusal = is_open(area) ? why : area.result.refusal;
      if (why == errc::ok)
        position.has.insert(position.has.end(), wants.begin(), wants.end());
    }
  }

  /// Members use up their reserved shares first.
  void count(const buyer_plan& own) {
    for (const auto& area : own.areas) {
      if (area.result.refusal != errc::ok)
        continue;
      made_.demand[area.item.block].allowed += area.item.quantity;
      auto rest = area.item.quantity;
      for (auto& share : stock_[area.item.block.value - 1].reserved)
        if (share.applies_at(now_) && share.is_for(own.groups)) {
          auto taken = std::min(rest, share.places);
          share.places -= taken;
          rest -= taken;
        }
      has_public_demand_[area.item.block] |= rest > 0;
    }
  }

  void find_oversubscribed() {
    auto counts_of = [this](block_number block) { return stock_[block.value - 1].counts; };
    auto rooms = plan_.layout().rooms_left(counts_of);
    for (const auto& block : plan_.placed().blocks) {
      if (!block.area || block.retired)
        continue;
      auto& demand = made_.demand[block.number];
      demand.available = plan_.layout().capped(block.number, counts_of(block.number), rooms).available;
      auto needed = demand.allowed;
      for (const auto& share : stock_[block.number.value - 1].reserved)
        needed += share.applies_at(now_) && has_public_demand_[block.number] ? share.places : 0;
      demand.is_oversubscribed = needed > counts_of(block.number).available;
    }
    for (std::size_t i = 0; i < rooms.size(); ++i) {
      const auto& areas = plan_.layout().capacities()[i].areas;
      std::uint64_t needed = 0;
      for (auto area : areas)
        needed += made_.demand[area].allowed;
      for (auto area : areas)
        made_.demand[area].is_oversubscribed |= needed > rooms[i];
    }
  }

  void add_order(buyer_plan& own) {
    std::set<std::size_t> contested;
    for (auto& area : own.areas)
      if (area.result.refusal == errc::ok && made_.demand[area.item.block].is_oversubscribed) {
        area.result.refusal = errc::seat_not_available;
        contested.insert(area.unit);
      }
    selection_order order{.user = *own.user, .told = own.buyer->told};
    for (auto& area : own.areas) {
      if (area.result.refusal == errc::ok && contested.contains(area.unit))
        area.result.refusal = errc::requirement_missing;
      if (area.result.refusal == errc::ok)
        order.parts.push_back({area.item.block, true, {}, area.item.quantity});
      order.areas.push_back(area.result);
    }
    if (!order.is_news())
      return;
    made_.without_address += lacks_address(own) ? 1 : 0;
    made_.orders.push_back(std::move(order));
  }

  /// A selection has no checkout that would ask for one.
  bool lacks_address(const buyer_plan& own) const {
    const auto& d = plan_.definition();
    bool is_given = d.contact != domain::contact_policy::off &&
                    (own.buyer->has_address || std::ranges::count(d.provider.report_claims, "email") > 0);
    return d.notices != domain::notice_languages::off && d.provider.login.empty() && !is_given &&
           own.user->find('@') == std::string::npos;
  }

  const views::plan_view& plan_;
  domain::rule_set rules_;
  std::vector<views::block_view> stock_; // its shares shrink as members are counted
  wall_time now_;
  std::map<block_number, std::pair<errc, std::string>> terms_;
  std::map<block_number, bool> has_public_demand_;
  selection_plan made_;
};

} // namespace

std::string seen_terms_of(const domain::event_definition& d, const domain::area_definition& area) {
  std::string text;
  json::json_writer w{text};
  views::write_area_settings(w.begin_object(), d, area);
  w.end_object();
  auto shown = *json::parse_json(text);
  std::vector<std::string> times;
  if (const auto* slots = shown.find("slots"))
    for (const auto& slot : slots->items) {
      auto& joined = times.emplace_back();
      for (const char* name : {"weekday", "from", "until"})
        joined += json::canonical_json(*slot.find(name)) + ',';
      joined.append(slot.text_of("date"))
          .append(",")
          .append(slot.text_of("firstDate"))
          .append(",")
          .append(slot.text_of("lastDate"));
    }
  std::ranges::sort(times);
  std::string list;
  for (const auto& time : times)
    list.append(list.empty() ? "\"" : ",\"").append(time).append("\"");
  const auto* credits = shown.find("credits");
  return seen_digest('[' + list + ']') + '.' + seen_digest(credits != nullptr ? json::canonical_json(*credits) : "0");
}

void selection_order::leave_out(const domain::refusal& why) {
  auto named = why.rule && why.rule->item ? why.rule->item->block : block_number{};
  bool names_one = std::ranges::count(parts, named, &domain::wanted_part::block) > 0;
  auto part = parts.begin();
  for (auto& area : areas)
    if (area.refusal == errc::ok && names_one && part->block != named) {
      ++part;
    } else if (area.refusal == errc::ok) {
      area.refusal = why.why;
      part = parts.erase(part);
    }
}

std::uint64_t selection_plan::fingerprint() const {
  std::string text;
  for (const auto& order : orders) {
    text.append("\n").append(order.user);
    for (const auto& area : order.areas)
      text.append(" ").append(area.id).append(code_of(area.refusal));
  }
  return hash_of(text);
}

selection_plan plan_selections(const views::plan_view& plan, const selection_book& book,
                               const std::vector<views::block_view>& stock, const user_test& is_blocked,
                               wall_time now) {
  return selection_planner{plan, stock, now}.run(book, is_blocked);
}

} // namespace sluice::selections
