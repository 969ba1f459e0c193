// The event's decisions about routed holds: rules, ticket types and prices.
#pragma once

#include "domain/event/rules/price_list.hpp"
#include "domain/model/publications.hpp"
#include "domain/model/stock/stock_messages.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

/// Part of an event, but not of its state: it has only what follows from the definition, and the holds that it let through
/// in the current entry. Deterministic.
class hold_router {
public:
  /// Call before anything else, for each message.
  void prepare(const std::shared_ptr<const placed_event>& placed, log_index entry);

  /// The part of it that a query needs.
  void follow(const std::shared_ptr<const placed_event>& placed);

  const std::shared_ptr<const rule_set>& rules() const { return rules_; }

  bool has_requirements() const { return has_requirements_; }

  /// Those of the areas that the request names, or takes for extras, which are extras.
  extra_areas extras_in(const route_hold& t) const;

  bool has_waiting_lists() const { return has_waiting_lists_; }

  bool has_shares() const { return has_shares_; }

  /// What the session reported, and what the buyer was granted since.
  buyer_position position_of(const route_hold& t) const;

  /// The event's own `limitPerUser`.
  std::optional<refusal> check_limit(const route_hold& t, const sale_terms& terms, std::uint32_t level) const;

  /// The items of these parts, without prices. Empty if the definition does not have all of them.
  std::optional<std::vector<line_item>> items_in(const std::vector<wanted_part>& parts) const;

  /// Checks the rules and gives the items their types and prices.
  std::optional<refusal> decide(const buyer_position& buyer, const type_counts& taken,
                                std::vector<line_item>& items) const;

  /// Adds every rule per buyer that these items break, except the event's own limit. They must have their ticket types.
  void name_broken_rules(const route_hold& t, const std::vector<line_item>& items, needed_overrides& needs) const;

  /// By number: the categories in which the buyer may have all of the seats of `best`, together with `beside`. If rules
  /// exclude all that the wish allows, the first refusal.
  std::variant<std::vector<bool>, refusal> categories_for(const best_wish& best, const buyer_position& buyer,
                                                          const type_counts& taken,
                                                          const std::vector<line_item>& beside) const;

  /// Parts that were sold before a restore, at today's prices. The definition must have them.
  std::vector<priced_part> price_sold(const std::vector<wanted_part>& parts) const;

  const price_list& prices() const { return prices_; }

  void note_granted(const route_hold& t, std::vector<line_item> items);

  /// Whether a hold was granted in this entry for a box office booking with this id.
  bool has_granted(const reservation_id& booking) const;

  /// In this entry.
  std::size_t granted_count() const { return granted_.size(); }

private:
  struct grant {
    std::string user;
    std::size_t number = 0; // in this entry
    std::vector<line_item> items;
    std::optional<reservation_id> booking;
    std::uint64_t cancelled_given = 0;
  };

  /// Places of cancelled areas that an exchange gives back.
  std::uint64_t cancelled_given_by(const route_hold& t) const;

  std::shared_ptr<const placed_event> placed_;
  std::shared_ptr<const rule_set> rules_;
  price_list prices_;
  std::vector<bool> has_seats_; // by category
  bool has_waiting_lists_ = false;
  bool has_shares_ = false;
  bool has_requirements_ = false;
  bool has_extras_ = false;
  log_index entry_ = 0;
  std::map<hold_id, grant> granted_;
};

} // namespace sluice::domain
