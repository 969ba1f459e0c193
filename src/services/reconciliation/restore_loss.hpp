// What a restored or recovered cluster may lack.
#pragma once

namespace sluice::reconciliation {

struct restore_loss {
  bool has_unlisted = false; // the old cluster made payments that no provider lists
  bool is_brief = false;     // a continuous backup was restored to its end, so only about a second is missing
};

} // namespace sluice::reconciliation
