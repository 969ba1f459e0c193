#include "views/dry_run.hpp"

#include "domain/placement.hpp"

namespace sluice::http {

result<tried_definition> try_definition(const event_view& event, const plan_view& plan,
                                        const domain::event_definition& next, bool force, std::uint32_t feature_level) {
  const auto& placed = plan.placed();
  auto question = domain::question_for(placed, next);
  domain::taken_stock taken;
  std::map<block_number, domain::stock_counts> stock;
  for (const auto& block : placed.blocks)
    event.with_block(block.number, [&](const block_view& b) {
      stock[block.number] = b.counts;
      taken.counts.emplace(block.number, b.counts.held + b.counts.confirmed);
      auto asked = question.seats.find(block.number);
      if (asked == question.seats.end())
        return;
      for (auto seat : asked->second)
        if (seat < b.seats.size() && domain::is_taken(b.seats[seat]))
          taken.seats[block.number].push_back(seat);
    });
  bool looks = feature_level >= 4;
  auto made = domain::place(placed.number, &placed, stock, next, looks ? &taken : nullptr, force);
  if (!made)
    return made.why();
  return tried_definition{made->blocks != placed.blocks, looks ? domain::describe_conflicts(*made) : std::string{}};
}

} // namespace sluice::http
