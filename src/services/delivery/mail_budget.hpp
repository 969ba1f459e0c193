// Limits the mails to an address that nobody has verified. One node sends all mail, so it can count in memory; the counts
// start again when another node takes over.
#pragma once

#include "base/core/time/time.hpp"
#include "services/delivery/notices/notice.hpp"

#include <cstdint>
#include <deque>
#include <set>
#include <string_view>
#include <utility>

namespace sluice::delivery {

class mail_budget {
public:
  static constexpr std::chrono::hours period{24};
  static constexpr std::size_t mails_remembered = 200'000;

  /// For one mailbox in any `period`. Separate, so that a flood of free bookings cannot keep out a paid one's mail.
  static constexpr std::size_t limit_of(notice_cause cause) {
    return cause == notice_cause::buyer || cause == notice_cause::offer ? 20 : 100;
  }

  /// Whether the mail for this feed record may go out. A retry is not counted again.
  bool take(host_time now, std::string_view address, notice_cause cause, std::string_view record);

private:
  using mail = std::pair<std::uint64_t, std::uint64_t>; // hashes of mailbox and cause, and of the record's id

  std::set<mail> sent_;
  std::deque<std::pair<host_time, mail>> order_; // oldest first
};

} // namespace sluice::delivery
