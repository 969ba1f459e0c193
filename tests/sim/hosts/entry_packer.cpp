#include "sim/hosts/entry_packer.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace sluice::simulation {

entry_packer::entry_packer(scene& run, std::function<void()> burst)
    : run_{run}, burst_{std::move(burst)}, dice_{mix(run.options.seed) ^ 0x9AC5} {}

void entry_packer::begin() {
  if (run_.settings.pack_every == 0)
    return;
  run_.time.after(dice_.about(run_.settings.pack_every), [this] {
    if (!run_.stormy)
      return;
    if (!run_.is_packing()) {
      ++run_.counts[fault::packed_entry];
      run_.packs_until = run_.time.now() + dice_.between(150, 900) * ms;
      burst_();
    }
    begin();
  });
}

bool held_commands::hold_back(std::vector<partition::proposal>& proposals) {
  bool was_empty = held_.empty();
  auto of_clients =
      std::stable_partition(proposals.begin(), proposals.end(), [](const auto& p) { return !p.from.node; });
  std::move(of_clients, proposals.end(), std::back_inserter(held_));
  proposals.erase(of_clients, proposals.end());
  return was_empty && !held_.empty();
}

std::vector<partition::proposal> held_commands::take(chance& dice) {
  for (std::size_t i = held_.size(); i > 1; --i)
    std::swap(held_[i - 1], held_[dice.below(i)]);
  return std::exchange(held_, {});
}

} // namespace sluice::simulation
