// What buyers and staff ask for in the scenario `sales`: ticket types, best seats, and items to give and take.
#pragma once

#include "sim/sales/items.hpp"
#include "sim/scene.hpp"

#include "domain/model/publications.hpp"

namespace sluice::simulation {

/// A random stream of its own. The `vary_` functions do nothing unless `is_active`.
class sale_wishes {
public:
  sale_wishes(const scene& run, std::uint64_t seed) : run_{run}, dice_{seed} {}

  /// The scenario is `sales`, and the cluster has reached feature level 5.
  bool is_active() const;

  /// Most of a user's joins show the same code or claim, if the user has one.
  void vary_join(domain::join& wish, const domain::event_definition& d);
  void vary_hold(domain::request_hold& wish, const domain::placed_event& plan);
  void vary_payment(domain::pay_hold& wish);

  /// Fills in `give`, `take` and `best`. `has` is not empty.
  void draw_exchange(domain::exchange_items& wish, const items& has, const domain::placed_event& plan);
  domain::waiting_wish some_list(const domain::event_definition& d);
  /// One or two of `has`, which is not empty.
  std::vector<domain::wanted_part> some_of(const items& has);
  std::vector<domain::wanted_part> some_items(const domain::placed_event& plan, std::size_t count);

private:
  domain::best_wish some_best(const domain::event_definition& d, std::uint32_t quantity);
  /// Sometimes the default, and rarely one that the event does not have.
  std::string some_type(const domain::event_definition& d);

  const scene& run_;
  chance dice_;
};

} // namespace sluice::simulation
