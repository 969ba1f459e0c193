// Prices and rules per buyer, computed from an event's definition as the manual describes them. None of the engine's code is used.
#pragma once

#include "sim/sales/items.hpp"

#include "base/core/errc.hpp"
#include "domain/model/publications.hpp"

#include <algorithm>
#include <optional>
#include <set>

namespace sluice::simulation {

using group_ids = std::vector<std::string>;

template <class Element>
const Element* with_id(const std::vector<Element>& all, const std::string& id) {
  auto found = std::ranges::find(all, id, &Element::id);
  return found == all.end() ? nullptr : &*found;
}

/// How a list relates to the buyer's groups. A further group can raise or lower the cap on credits.
enum class known_groups : std::uint8_t { exactly, at_least, at_most };

bool is_admissible(const group_ids& eligible, const group_ids& groups);

/// A view of one definition. `names` only translates block numbers and seat indexes, and may be older.
class naive_rules {
public:
  naive_rules(const domain::event_definition& definition, const domain::placed_event& names)
      : d_{definition}, names_{names} {}

  const domain::event_definition& definition() const { return d_; }

  /// Empty: `names` does not have it yet.
  std::string id_of(const item& i) const;

  /// As `names` has it.
  bool is_retired(const item& i) const { return !i.area && names_.blocks[i.block.value - 1].seats[i.seat].retired; }

  /// Null: a seat, or an area that the definition does not have.
  const domain::area_definition* area_of(const item& i) const;
  /// In which the definition sells it; null: it does not.
  const domain::category_definition* category_for_sale(const item& i) const;

  /// Empty: the type is not sold there. The type "" is sold only where no other is.
  std::optional<std::int64_t> price(const domain::category_definition& category, const std::string& type) const;
  /// The types that are sold there and open to these groups, in the file's order.
  std::vector<const domain::ticket_type_definition*> types_for(const domain::category_definition& category,
                                                               const group_ids& groups) const;

  /// The refusals that fit a buyer who takes `took`, gives `gave`, and then has `all`. Without the event's own limit, and
  /// without quotas. A limit is broken only by what adds to it.
  std::set<errc> broken(const items& all, const items& took, const items& gave, const group_ids& groups,
                        known_groups known) const;

  /// Those of `some` that require something that is not among `has`.
  items lacking(const items& some, const items& has) const;
  items without_cancelled(items all) const;
  /// Whether a buyer needs a group for it.
  bool is_restricted(const item& i) const;

private:
  bool is_open_to(const domain::area_definition& area, const group_ids& groups) const;
  /// The lowest possible one for `at_least`, and the highest for `at_most`.
  std::uint32_t credit_cap(const group_ids& groups, known_groups known) const;
  /// Whose limit it counts against: a seat stays in the category in which it was sold.
  const domain::category_definition* category_of(const item& i) const;
  bool clashes(const item& taken, const items& all) const;

  const domain::event_definition& d_;
  const domain::placed_event& names_;
};

} // namespace sluice::simulation
