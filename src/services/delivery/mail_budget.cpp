#include "services/delivery/mail_budget.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/text/ascii.hpp"

#include <iterator>
#include <string>

namespace sluice::delivery {

namespace {

/// Many providers deliver "A.nn+1@example.com" to ann@example.com.
std::string mailbox_of(std::string_view address) {
  auto mailbox = ascii_lower_case(address.substr(0, address.find_first_of("+@")));
  mailbox += ascii_lower_case(address.substr(std::min(address.find('@'), address.size())));
  std::erase(mailbox, '.');
  return mailbox;
}

} // namespace

bool mail_budget::take(host_time now, std::string_view address, notice_cause cause, std::string_view record) {
  while (!order_.empty() && (now - order_.front().first >= period || order_.size() >= mails_remembered)) {
    sent_.erase(order_.front().second);
    order_.pop_front();
  }
  mail wanted{hash_of(mailbox_of(address) + ' ' + std::to_string(static_cast<int>(cause))), hash_of(record)};
  if (sent_.contains(wanted))
    return true;
  auto sent = std::distance(sent_.lower_bound({wanted.first, 0}), sent_.upper_bound({wanted.first, UINT64_MAX}));
  if (static_cast<std::size_t>(sent) >= limit_of(cause))
    return false;
  sent_.insert(wanted);
  order_.emplace_back(now, wanted);
  return true;
}

} // namespace sluice::delivery
