// Moves a restored reservation to the session of its buyer.
#pragma once

#include "domain/model/session/session_messages.hpp"

namespace sluice::domain {

class key_store;
class quota_usage;
class reservation_table;
struct session_context;

class assignment_handler {
public:
  assignment_handler(const session_context& ctx, reservation_table& reservations, key_store& keys, quota_usage& quotas)
      : ctx_{ctx}, reservations_{reservations}, keys_{keys}, quotas_{quotas} {}

  void on(const assign_reservation& c);
  void on(const adopt_reservation& t);
  void on(const report_reservation& t);

private:
  const session_context& ctx_;
  reservation_table& reservations_;
  key_store& keys_;
  quota_usage& quotas_;
};

} // namespace sluice::domain
