#include "sim/clock_faults.hpp"

#include "base/core/time/wall_correction.hpp"

#include <algorithm>
#include <array>

namespace sluice::simulation {

void clock_faults::begin() {
  if (run_.settings.wrong_clock_every == 0)
    return;
  run_.time.after(dice_.about(run_.settings.wrong_clock_every), [this] {
    if (!run_.stormy)
      return;
    strike();
    begin();
  });
}

void clock_faults::end() {
  run_.clock_errors.clear();
  if (run_.options.level_max >= wall_correction_level) // recorded runs of older levels keep their offsets
    run_.node_offsets_ms.clear();
}

void clock_faults::strike() {
  using namespace std::chrono;
  constexpr std::array<milliseconds, 4> sizes{minutes{2}, hours{8}, days{3}, years{20}};
  const auto& plan = run_.settings;
  ++run_.counts[fault::wrong_clock];
  auto size = dice_.one_of(sizes);
  run_.clock_error_max = std::max(run_.clock_error_max, size);
  auto error = dice_.coin() ? size : -size;
  bool strikes_all = !plan.compares_clocks && dice_.coin();
  auto victim = 1 + (plan.compares_clocks ? run_.options.seed % plan.nodes : dice_.below(plan.nodes));
  run_.clock_errors.clear();
  for (std::uint32_t n = 1; n <= plan.nodes; ++n)
    if (strikes_all || n == victim)
      run_.clock_errors[{n}] = error;
  if (run_.telling())
    run_.say((strikes_all ? std::string{"every clock"} : "the clock of node " + std::to_string(victim)) +
             " is wrong by " + std::to_string(error.count()) + " ms");
  run_.time.after(dice_.between(100, 12'000) * ms, [this, number = ++strikes_] {
    if (number != strikes_)
      return;
    run_.clock_errors.clear();
    run_.say("the clocks are corrected");
  });
}

} // namespace sluice::simulation
