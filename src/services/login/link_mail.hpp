// The mail with a link to a buyer's bookings.
#pragma once

#include "domain/definition/event_definition.hpp"
#include "services/delivery/mail_message.hpp"

#include <chrono>
#include <string>

namespace sluice::login {

/// The link signs in for this long, and the login lasts this much longer.
constexpr std::chrono::minutes link_lifetime{15};
constexpr std::chrono::hours mail_login_lifetime{2};

/// In the name of the event's organiser.
delivery::mail_message link_mail(const domain::event_definition& event, const std::string& to, const std::string& link,
                                 bool is_korean);

/// Thread-safe.
class mail_sender {
public:
  virtual ~mail_sender() = default;

  /// Tries once, through the mail webhook of this event. Never blocks, and logs a failure.
  virtual void send(const std::string& event, delivery::mail_message mail) = 0;
};

} // namespace sluice::login
