#include "domain/model/definition/plan_shape.hpp"

#include <algorithm>

namespace sluice::domain {

plan_point plan_shape::centre() const {
  if (kind == shape_kind::label || numbers.size() < 4)
    return label_at.value_or(plan_point{});
  if (kind != shape_kind::polygon)
    return {numbers[0] + numbers[2] / 2, numbers[1] + numbers[3] / 2};
  plan_point low{numbers[0], numbers[1]};
  auto high = low;
  for (std::size_t i = 2; i + 1 < numbers.size(); i += 2) {
    low = {std::min(low.x, numbers[i]), std::min(low.y, numbers[i + 1])};
    high = {std::max(high.x, numbers[i]), std::max(high.y, numbers[i + 1])};
  }
  return {(low.x + high.x) / 2, (low.y + high.y) / 2};
}

} // namespace sluice::domain
