// A mail that is no feed record, since the feed would store its address and its secret.
#pragma once

#include "domain/model/catalogue/consumers_messages.hpp"
#include "platform/rpc/delivery_calls.hpp"

#include <memory>

namespace sluice::delivery {

using direct_mail = rpc::calls::send_mail::mail;

/// What only a webhook's sender knows, and not the consumers entity.
struct mail_status {
  std::string link_failure = {}; // why a waiting link could not be sent
  bool is_throttled = false;
};

/// Thread-safe.
class mail_port {
public:
  virtual ~mail_port() = default;
  /// Passes it to the sender of its event's mail webhook. Never blocks, and logs a failure.
  virtual void send(direct_mail mail) = 0;
  /// The terms of all consumers, as of a second ago. Null: this node has not learnt them yet.
  virtual std::shared_ptr<const std::vector<domain::consumer_terms>> known_terms() const = 0;
};

} // namespace sluice::delivery
