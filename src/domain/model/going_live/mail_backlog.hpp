// Where a new mail server begins in the feed, so that no notice is lost or sent twice.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/replies.hpp"

#include <span>

namespace sluice::domain {

struct mail_backlog {
  bool is_taken = false; // another webhook sends the notices of its events, so it begins at the feed's end
  feed_offset sent = {}; // it begins no earlier
};

/// `mailing` has the ids of the events whose mail matters. Fails if one offset cannot suit all events of `added`: for example,
/// a webhook has sent the notices of one event, while those of another are still waiting.
result<mail_backlog> backlog_of(const consumer_terms& added, const consumers_reply& known,
                                std::span<const std::string> mailing);

} // namespace sluice::domain
