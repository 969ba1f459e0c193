// The user's current visit: the time between claiming a turn and leaving, in which they may hold seats.
#pragma once

#include "domain/model/session/session_messages.hpp"
#include "domain/session/party_shares.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace sluice::domain {

struct session_context;

struct open_admission {
  ticket_number ticket;
  admission_id id;
  log_time expires{};
  visit_terms terms;
  bool booked = false;       // something was paid for: the visit ends as soon as nothing else is held or being paid for
  bool told_holding = false; // what the event knows
  // The rest since feature level 5.
  std::optional<std::uint32_t> told_served = std::nullopt; // likewise
  std::vector<user_seats> members = {}; // of the party, with what was charged to each elsewhere when the visit began
  std::optional<log_time> set_aside_until = std::nullopt; // see stock_demand.hpp; feature level 8

  static void fields(auto& m, auto& f) {
    f(1, m.ticket)(2, m.id)(3, m.expires)(4, m.terms)(5, m.booked)(6, m.told_holding)(7, m.told_served)(8, m.members);
    f(9, m.set_aside_until);
  }

  friend bool operator==(const open_admission&, const open_admission&) = default;
};

class active_visit {
public:
  /// Whether a visit is open. It may have expired before the event has closed it.
  explicit operator bool() const { return admission_.has_value(); }

  /// Needs an open visit.
  const open_admission* operator->() const { return &*admission_; }

  bool is_running(log_time now) const { return admission_ && now < admission_->expires; }

  bool admits(log_time now, const admission_id& id) const { return is_running(now) && admission_->id == id; }

  /// Begins a visit, or renews the one that has this id.
  void open(const open_visit& t, std::uint32_t level);
  /// False: the open visit, if any, belongs to another queue entry.
  bool close(ticket_number entry);
  void on(const member_counted& t);

  /// What the visitor wanted is sold out. Stock stays set aside just long enough to choose something else.
  void note_sold_out(log_time now);
  /// When the stock that is set aside becomes free for others.
  std::optional<log_time> next_deadline() const;

  // These need an open visit.
  void mark_booked() { admission_->booked = true; }

  /// Sends later holds through the event.
  void require_routing() { admission_->terms.routed = true; }

  /// Each tells the event, unless it has this value already.
  void report_holding(const session_context& ctx, bool is_holding);
  void report_served(const session_context& ctx, std::uint32_t people);

  void rename_members(const alias_table& aliases);

  static void fields(auto& m, auto& f) { f(1, m.admission_); }

  bool operator==(const active_visit&) const = default;

private:
  std::optional<open_admission> admission_;
};

} // namespace sluice::domain
