// The mail with a link to a buyer's bookings.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "domain/model/publications.hpp"
#include "services/delivery/direct_mail.hpp"

#include <chrono>
#include <string>

namespace sluice::login {

/// The link signs in for this long, and the login lasts this much longer.
constexpr std::chrono::minutes link_lifetime{15};
constexpr std::chrono::hours mail_login_lifetime{2};

/// In the name of the event's organiser.
delivery::direct_mail link_mail(const domain::placed_event& placed, const std::string& to, const std::string& link,
                                wall_time expires, std::string_view wished_language);

} // namespace sluice::login
