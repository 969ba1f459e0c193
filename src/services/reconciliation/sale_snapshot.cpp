#include "services/reconciliation/sale_snapshot.hpp"

namespace sluice::reconciliation {

void sale_records::take(wall_time at, const domain::fact& f) {
  created = created.value_or(at);
  book.take(at, f);
  const auto* check = std::get_if<domain::sale_checked>(&f);
  if (check == nullptr)
    return;
  if (check->what == "accepted")
    accepted[check->mismatch].push_back(check->detail);
  if (check->what == "mismatch" && check->detail.starts_with(unlisted_mark))
    has_unlisted = true;
}

} // namespace sluice::reconciliation
