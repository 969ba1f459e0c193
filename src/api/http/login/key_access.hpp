// What a key or a member of staff may reach.
#pragma once

#include "api/http/route.hpp"
#include "domain/model/publications.hpp"
#include "platform/auth/login.hpp"

#include <memory>
#include <span>
#include <string>
#include <vector>

namespace sluice::http {

/// What a route with a role is about. A key that is limited to events or series cannot call a route about the cluster.
enum class route_scope : std::uint8_t { cluster, event, series, reservation, filtered };

/// By the route's first path parameter, so a new route is closed to limited keys unless it names its subject.
route_scope scope_of(const route& r);

/// Who sends a request with a key or a console session.
struct principal {
  std::string name; // for the audit log
  std::shared_ptr<const domain::catalogue_update> catalogue;
  std::vector<const domain::key_entry*> grants = {}; // in `catalogue`; a key has one, staff may have several

  /// Of all grants together.
  domain::key_scope scope() const;
  /// The grant with the highest role; null if there is none.
  const domain::key_entry* best() const;
  /// Drops the grants that do not reach the subject of this request.
  void keep_reaching(const route& r, std::span<const std::string> parameters);
};

/// With the staff entries that match the login now.
principal staff_principal(const auth::login& who, std::shared_ptr<const domain::catalogue_update> catalogue,
                          wall_time now);

bool has_event(const domain::key_scope& scope, const domain::catalogue_update& catalogue, event_number event);

} // namespace sluice::http
