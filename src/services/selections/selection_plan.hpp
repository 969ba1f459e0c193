// Decides which saved areas can be booked without anybody competing for a place. Pure.
#pragma once

#include "domain/model/replies.hpp"
#include "platform/views/read_models.hpp"
#include "services/selections/selection_book.hpp"

#include <functional>

namespace sluice::selections {

struct area_demand {
  std::uint32_t available = 0; // within its shared capacities
  std::uint64_t saved = 0;
  std::uint64_t allowed = 0; // of `saved`: the rules per buyer allow it
  bool is_oversubscribed = false;
};

/// What is booked for one buyer, and what they are told.
struct selection_order {
  std::string user;
  std::vector<domain::wanted_part> parts = {};
  std::vector<domain::selected_area> areas = {}; // those without a refusal are `parts`, in the same order
  std::vector<domain::selected_area> told = {};  // what the buyer knows to be left out

  bool is_news() const { return !areas.empty() && areas != told; }

  /// Leaves out the area that the refusal names, or else all.
  void leave_out(const domain::refusal& why);
};

struct selection_plan {
  std::map<block_number, area_demand> demand; // of every area on sale
  std::vector<selection_order> orders;        // without those that book nothing, and tell nothing new
  std::size_t without_address = 0; // of their buyers: the event sends notices, but nothing names their address

  std::uint64_t fingerprint() const;
};

using user_test = std::function<bool(const std::string& user)>;

/// A buyer's areas are tried in the order in which they were saved, and those that require each other together. An area is
/// oversubscribed if not everybody whom the rules allow can have it; then nobody gets it, nor what requires it. Only free areas
/// are booked. `stock`: by block.
selection_plan plan_selections(const views::plan_view& plan, const selection_book& book,
                               const std::vector<views::block_view>& stock, const user_test& is_blocked, wall_time now);

/// The digests of an area's times and credits, as the pages save them in a selection's `seen`.
std::string seen_terms_of(const domain::event_definition& d, const domain::area_definition& area);

} // namespace sluice::selections
