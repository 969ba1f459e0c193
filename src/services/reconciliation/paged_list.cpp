#include "services/reconciliation/paged_list.hpp"

#include <algorithm>

namespace sluice::reconciliation {

bool throttle::note_refusal(host_time now, milliseconds come_back) {
  constexpr milliseconds first_delay{250};
  constexpr milliseconds delay_max{60'000};
  refused_since_ = refused_since_.value_or(now);
  milliseconds own = first_delay * (1 << std::min(refusals_++, 5U));
  until_ = now + std::min(std::max(come_back, own), delay_max);
  return now - *refused_since_ < refused_max;
}

void throttle::note_success() {
  refused_since_.reset();
  refusals_ = 0;
}

std::optional<domain::list_query> paged_list::next(host_time now) {
  if (is_asking_ || outcome_ || !throttle_.is_open(now))
    return std::nullopt;
  is_asking_ = true;
  return query_;
}

void paged_list::take(host_time now, const domain::list_page& page) {
  constexpr unsigned pages_max = 20'000;
  constexpr unsigned retries_max = 3;
  using answer = domain::list_page::outcome;
  is_asking_ = false;
  bool is_first = query_.cursor.empty();
  if (page.is == answer::not_offered && is_first) {
    outcome_ = list_outcome::not_offered;
  } else if (page.is != answer::listed) {
    // An error at the first page is reported at once. Later, a few retries save the pages that were read.
    bool is_busy = page.fault == domain::call_fault::busy;
    bool retries = is_busy || (!is_first && ++errors_ <= retries_max);
    if (!retries || !throttle_.note_refusal(now, page.come_back))
      return fail(page.failure.empty() ? "answered without a list" : page.failure);
  } else if (page.next.empty()) {
    outcome_ = list_outcome::listed;
  } else if (page.next == query_.cursor || ++pages_ >= pages_max) {
    fail("its list does not end");
  } else {
    query_.cursor = page.next;
    errors_ = 0;
    throttle_.note_success();
  }
}

void paged_list::fail(std::string why) {
  outcome_ = list_outcome::away;
  failure_ = std::move(why);
}

} // namespace sluice::reconciliation
