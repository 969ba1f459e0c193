#include "domain/model/going_live/mail_backlog.hpp"

#include <algorithm>

namespace sluice::domain {

result<mail_backlog> backlog_of(const consumer_terms& added, const consumers_reply& known,
                                std::span<const std::string> mailing) {
  auto includes = [](const std::vector<std::string>& filter, const std::string& event) {
    return filter.empty() || std::ranges::contains(filter, event);
  };
  auto overlaps = [&](const std::vector<std::string>& filter) {
    return added.events.empty() ||
           std::ranges::any_of(added.events, [&](const auto& e) { return includes(filter, e); });
  };
  auto present = terms_of(known.consumers);
  mail_backlog backlog{
      std::ranges::any_of(present, [&](const auto& other) { return other.takes_notices() && overlaps(other.events); })};
  auto sent_where = [&known](const auto& matches) {
    feed_offset furthest;
    for (const auto& sent : known.notified)
      if (matches(sent.events))
        advance(furthest, sent.offset);
    return furthest;
  };
  backlog.sent = sent_where(overlaps);
  for (const auto& event : mailing)
    if (added.covers(event) && !can_notify(present, event) &&
        (backlog.is_taken || sent_where([&](const auto& filter) { return includes(filter, event); }) != backlog.sent))
      return error{errc::action_not_allowed,
                   "the unsent mail of " + event +
                       " would be lost, or that of other events be sent twice. Limit this webhook to that event "
                       "(--event), or send only new mail (--from now)"};
  return backlog;
}

} // namespace sluice::domain
