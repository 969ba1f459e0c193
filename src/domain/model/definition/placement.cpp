#include "domain/model/definition/placement.hpp"

#include "domain/model/definition/kept_places.hpp"
#include "domain/model/definition/kept_seats.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/seating/off_sale.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>

namespace sluice::domain {

namespace {

constexpr std::size_t categories_ever = 10'000;
constexpr std::size_t tax_rates_ever = 30;

std::vector<std::uint32_t> tax_rates_after(const placed_event* before, const event_definition& d) {
  std::set<std::uint32_t> rates;
  if (before != nullptr)
    rates.insert(before->tax_rates.begin(), before->tax_rates.end());
  for (const auto& category : d.categories) {
    auto includes = breakdown_in(d, category);
    rates.insert({includes.tax_rate, includes.fee_tax_rate});
  }
  rates.erase(0);
  return {rates.begin(), rates.end()};
}

/// Old seats keep their index; new ones are appended; those no longer named are retired. `numbers`: of the categories.
std::vector<placed_seat> place_seats(const std::vector<placed_seat>& before, const block_definition& block,
                                     const std::vector<std::uint32_t>& numbers) {
  auto seats = before;
  std::unordered_map<std::string, std::size_t> index_of;
  for (std::size_t i = 0; i < seats.size(); ++i) {
    seats[i].retired = true;
    index_of.emplace(seats[i].id, i);
  }
  for (const auto& row : block.rows)
    for (const auto& seat : row.seats) {
      placed_seat placed{seat.id, row.id, seat.number, numbers.at(seat.category), false};
      auto known = index_of.find(seat.id);
      if (known == index_of.end())
        seats.push_back(std::move(placed));
      else
        seats[known->second] = std::move(placed);
    }
  return seats;
}

std::size_t seats_in(const placed_event& placed) {
  std::size_t count = 0;
  for (const auto& block : placed.blocks)
    count += block.seats.size();
  return count;
}

class placer {
public:
  placer(event_number number, const placed_event* before, const std::map<block_number, stock_counts>& stock,
         const std::vector<category_definition>& categories, const taken_stock* taken)
      : before_{before}, stock_{stock}, taken_{taken} {
    made_.number = number;
    made_.revision = before ? before->revision + 1 : 1;
    if (before) {
      made_.blocks = before->blocks;
      made_.names_from = before->names_from;
      made_.past_texts = before->past_texts;
    }
    for (auto& block : made_.blocks)
      block.retired = true;
    for (const auto& block : made_.blocks)
      known_.emplace(block.id, block.number);
    number_categories(categories);
  }

  std::optional<error> add(const std::string& section, const block_definition& block) {
    auto& placed = slot(block.id);
    if (placed.number && placed.area)
      return error{errc::event_in_sale, "'" + block.id + "' is an area and cannot become a block"};
    listed(placed, block.id, block.name);
    placed.section = section;
    placed.seats = place_seats(placed.seats, block, category_numbers_);
    return std::nullopt;
  }

  std::optional<error> add(const area_definition& area) {
    auto& placed = slot(area.id);
    if (placed.number && !placed.area)
      return error{errc::event_in_sale, "'" + area.id + "' is a block and cannot become an area"};
    auto taken = taken_in(placed.number);
    if (taken_ == nullptr && area.capacity < taken)
      return error{errc::event_in_sale, too_few_places(area.id, taken)};
    listed(placed, area.id, area.name);
    placed.area = true;
    placed.category = category_numbers_.at(area.category);
    placed.capacity = area.capacity;
    return std::nullopt;
  }

  result<placed_event> finish(const event_definition& definition) {
    if (made_.categories.size() > categories_ever)
      return error{errc::event_in_sale, "the event has had too many categories; use the ids of earlier ones again"};
    for (auto& block : made_.blocks) {
      if (!block.retired)
        continue;
      if (taken_ == nullptr && taken_in(block.number) > 0)
        return error{errc::event_in_sale, can_not_go(block.id)};
      block.capacity = 0;
      for (auto& seat : block.seats)
        seat.retired = true;
    }
    if (taken_ != nullptr && (seats_in(made_) > seats_ever || made_.blocks.size() > blocks_ever))
      return error{errc::event_in_sale,
                   "the event has had too many blocks or seats; use the ids of earlier ones again"};
    bool in_sale = taken_ ? taken_->any() : sold_anywhere();
    if (before_ && before_->definition.currency != definition.currency && in_sale)
      return error{errc::event_in_sale, "the currency cannot change once seats are held or sold"};
    made_.tax_rates = tax_rates_after(before_, definition);
    if (made_.tax_rates.size() > tax_rates_ever)
      return error{errc::event_in_sale, "an event can have at most " + std::to_string(tax_rates_ever) +
                                            " tax rates, including those of its earlier files"};
    made_.definition = definition;
    place_off_sale(before_, made_);
    return std::move(made_);
  }

private:
  placed_block& slot(const std::string& id) {
    auto known = known_.find(id);
    if (known != known_.end())
      return made_.blocks[known->second.value - 1];
    made_.blocks.emplace_back();
    known_.emplace(id, block_number{static_cast<std::uint32_t>(made_.blocks.size())});
    return made_.blocks.back();
  }

  /// Old ones keep theirs; new ones are appended.
  void number_categories(const std::vector<category_definition>& categories) {
    std::map<std::string, std::uint32_t> number_of;
    if (before_)
      made_.categories = before_->categories;
    for (const auto& id : made_.categories)
      number_of.emplace(id, static_cast<std::uint32_t>(number_of.size()));
    for (const auto& category : categories) {
      auto [known, is_new] = number_of.emplace(category.id, static_cast<std::uint32_t>(number_of.size()));
      if (is_new)
        made_.categories.push_back(category.id);
      category_numbers_.push_back(known->second);
    }
  }

  void listed(placed_block& placed, const std::string& id, const std::string& name) const {
    if (!placed.number)
      placed.number = {static_cast<std::uint32_t>(made_.blocks.size())};
    placed.id = id;
    placed.name = name;
    placed.retired = false;
  }

  std::uint32_t taken_in(block_number block) const {
    auto found = stock_.find(block);
    return found == stock_.end() ? 0 : found->second.held + found->second.confirmed;
  }

  bool sold_anywhere() const {
    for (const auto& [block, counts] : stock_)
      if (counts.held + counts.confirmed > 0)
        return true;
    return false;
  }

  const placed_event* before_;
  const std::map<block_number, stock_counts>& stock_;
  const taken_stock* taken_;
  placed_event made_;
  std::map<std::string, block_number> known_;
  std::vector<std::uint32_t> category_numbers_; // by place in the definition
};

/// Where a definition has a seat.
struct listed_seat {
  const block_definition* block = nullptr;
  const row_definition* row = nullptr;
  const seat_definition* seat = nullptr;
};

/// By id; looked up only. The definition must outlive it.
std::unordered_map<std::string_view, listed_seat> seats_of(const event_definition& d) {
  std::unordered_map<std::string_view, listed_seat> seats;
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          seats.emplace(seat.id, listed_seat{&block, &row, &seat});
  return seats;
}

bool is_at(const listed_seat& listed, const placed_block& block, const placed_seat& seat) {
  return listed.block->id == block.id && listed.row->id == seat.row && listed.seat->number == seat.number;
}

/// Some area has fewer places, another name, or is gone; or it had been so when its places were somebody's.
bool takes_places(const placed_event& before, const event_definition& next) {
  id_index areas{next.areas};
  return std::any_of(before.blocks.begin(), before.blocks.end(), [&](const placed_block& block) {
    bool is_odd = block.kept > 0 || !block.sold_as.empty();
    if (!block.area || block.retired)
      return is_odd;
    const auto* area = areas.find(block.id);
    return is_odd || area == nullptr || area->capacity < block.capacity || area->name != block.name;
  });
}

} // namespace

bool taken_stock::any() const {
  return std::any_of(counts.begin(), counts.end(), [](const auto& block) { return block.second > 0; });
}

stock_question question_for(const placed_event& before, const event_definition& next) {
  stock_question q;
  q.all = before.definition.currency != next.currency || takes_places(before, next);
  auto listed = seats_of(next);
  auto were = names_in(before.definition);
  auto are = names_in(next);
  for (const auto& block : before.blocks) {
    auto was = were.find(block.id);
    auto is = are.find(block.id);
    bool is_renamed = was != were.end() && is != are.end() && was->second != is->second;
    for (seat_index i = 0; i < block.seats.size(); ++i) {
      auto found = listed.find(block.seats[i].id);
      if (is_renamed || !block.seats[i].sold_as.empty() || found == listed.end() ||
          !is_at(found->second, block, block.seats[i]))
        q.seats[block.number].push_back(i);
    }
  }
  return q;
}

result<placed_event> place(event_number number, const placed_event* before,
                           const std::map<block_number, stock_counts>& stock, const event_definition& definition,
                           const taken_stock* taken, bool force, bool allows_cuts) {
  placer p{number, before, stock, definition.categories, taken};
  for (const auto& section : definition.sections)
    for (const auto& block : section.blocks)
      if (auto why = p.add(section.id, block))
        return *why;
  for (const auto& area : definition.areas)
    if (auto why = p.add(area))
      return *why;
  auto made = p.finish(definition);
  if (!made || !before || !taken)
    return made;
  if (auto why = keep_owned_seats(*before, *made, *taken, force))
    return *why;
  if (auto why = keep_owned_places(*before, *made, *taken, force, allows_cuts))
    return *why;
  return made;
}

} // namespace sluice::domain
