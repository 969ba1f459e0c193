// Payments that a cluster restored from a backup does not know. Each gets a session of its own, until an operator assigns it
// to its buyer (assignment_handler.hpp). The event keeps the list of their owners.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/session/session_messages.hpp"

#include <optional>
#include <vector>

namespace sluice::domain {

class payment_saga;
class quota_usage;
class reservation_table;
class session_holds;
struct buyer_view;
struct session_context;

class restore_handler {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    session_holds& holds;
    reservation_table& reservations;
    quota_usage& quotas;
    const payment_saga& saga;
  };

  /// While it is, the blocks' replies are for this handler. Never between log entries.
  bool is_running() const { return running_.has_value(); }

  bool is_running(const hold_id& hold) const { return running_ && running_->request.hold == hold; }

  static void on(const dependencies& d, const restore_payment& c);
  void on(const dependencies& d, const restore_checked& t);
  void on(const dependencies& d, const part_held& t);
  void on(const dependencies& d, const part_refused& t);

private:
  /// A restored payment whose blocks have not all answered.
  struct pending_restore {
    restore_payment request;
    std::vector<priced_part> priced; // see restore_checked
    std::size_t outstanding = 0;
    std::vector<priced_part> held;
    refusal refused{}; // `errc::ok` while no block has refused
  };

  void count_reply(const dependencies& d);

  std::optional<pending_restore> running_;
};

} // namespace sluice::domain
