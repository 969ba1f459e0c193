#include "domain/event/event_context.hpp"

#include <utility>

namespace sluice::domain {

void event_context::refuse(errc why, std::string detail, error_cause cause) {
  respond(refusal{why, std::move(detail), {}, std::nullopt, cause});
}

void event_context::record_change(const char* what, std::string by, std::string detail) {
  const auto& a = definition().admission;
  record(event_changed{what, a.users_per_minute, a.max_active_users, std::move(by), std::move(detail)});
}

} // namespace sluice::domain
