#include "services/delivery/receiver_breaker.hpp"

#include "domain/catalogue/consumers.hpp"

#include <algorithm>

namespace sluice::delivery {

bool receiver_breaker::is_open() const {
  return failures_ >= domain::consumers::failures_in_a_row || rejections_ >= rejections_max;
}

bool receiver_breaker::allows(host_time now, bool is_retry) const {
  return !is_held(now) && (!is_open() || now >= rests_until_[is_retry ? 1 : 0]);
}

void receiver_breaker::rest(host_time now, bool is_retry) {
  rests_until_[is_retry ? 1 : 0] =
      now + std::clamp<host_time::duration>(now - failing_since_, domain::consumers::first_rest,
                                            domain::consumers::longest_rest);
}

void receiver_breaker::started(host_time now, bool is_retry) {
  if (is_open())
    rest(now, is_retry);
}

bool receiver_breaker::record(host_time now, const std::string& recipient, bool is_retry, const attempt& result) {
  if (result.status == attempt_status::delivered) {
    close();
    return false;
  }
  if (result.status == attempt_status::skipped || result.status == attempt_status::postponed) {
    rests_until_[is_retry ? 1 : 0] = {}; // the next record takes its turn
    return false;
  }
  held_until_ = std::max<host_time>(held_until_, now + result.retry_after);
  if (is_retry || result.status == attempt_status::refused)
    return false;
  if (is_open())
    return true;
  if (result.status != attempt_status::unreachable && !recipient.empty() && !recipients_.insert(recipient).second)
    return false;
  if (failures_ + rejections_ == 0)
    failing_since_ = now;
  ++(result.status == attempt_status::rejected ? rejections_ : failures_);
  rest(now, false);
  rest(now, true);
  return true;
}

void receiver_breaker::inherit(host_time now, bool is_failing, host_time::duration failing_for,
                               host_time::duration rest) {
  held_until_ = now + rest;
  if (!is_failing)
    return;
  failures_ = domain::consumers::failures_in_a_row;
  failing_since_ = now - failing_for;
}

void receiver_breaker::close() {
  ++streak_;
  recipients_.clear();
  failures_ = rejections_ = 0;
  rests_until_ = {};
}

void receiver_breaker::reset() {
  close();
  held_until_ = {};
}

} // namespace sluice::delivery
