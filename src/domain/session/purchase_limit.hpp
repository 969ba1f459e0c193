// What counts against a user's limit, alone or in a party, and the messages by which a party's sessions agree on that.
#pragma once

#include "domain/model/session/session_messages.hpp"
#include "domain/session/party_shares.hpp"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

struct buyer_view;
struct reservation;
struct session_context;

class purchase_limit {
public:
  const party_shares& shares() const { return shares_; }

  /// Those that the event has named for this user's items. They count against no limit.
  const extra_areas& extras() const { return extras_; }

  void set_extras(extra_areas extras) { extras_ = std::move(extras); }

  /// Lowers the shares of holds that were refused, released or returned.
  void settle(const session_context& ctx, const buyer_view& buyer);
  /// What counts against this user's limit, without one leader's part. Needs `settle` first, as does the next one.
  std::uint64_t seats_charged(const session_context& ctx, const buyer_view& buyer,
                              std::string_view except_by = {}) const;
  /// The same for everybody in the visit, the leader first.
  std::vector<std::uint64_t> seats_of_party(const session_context& ctx, const buyer_view& buyer) const;

  /// Shares a new hold among the people of the visit. Returns what the blocks compare with the limit.
  user_total charge_party(const session_context& ctx, const buyer_view& buyer, const hold_spec& spec);
  /// The same for a hold that is charged to this user alone.
  user_total charge_user(const session_context& ctx, const buyer_view& buyer, const hold_spec& spec);
  /// Charges `next` to those who have the shares of the `seats` that `old` is about to return for it, and its rest to this user.
  void hand_over(const session_context& ctx, const buyer_view& buyer, const reservation& old, std::uint64_t seats,
                 const reservation& next);

  void on(const session_context& ctx, const buyer_view& buyer, const count_member& t);
  void on(const session_context& ctx, const buyer_view& buyer, const share_excess& t);
  void on(const session_context& ctx, const buyer_view& buyer, const check_served& t);
  void on(const share_changed& t);
  /// Tells each member whose share has changed.
  void report(const session_context& ctx, const buyer_view& buyer);

  // For erasures.
  void rename_partners(const alias_table& aliases);
  /// Adds what leaders have charged to `other`.
  void merge_charges(const purchase_limit& other);
  /// Takes over the reports that `other` has yet to send.
  void take_unreported(purchase_limit& other);

  static void fields(auto& m, auto& f) { f.unless(party_shares{}, 7, m.shares_); }

  static void extra_fields(auto& m, auto& f) { f(251, m.extras_); }

  bool operator==(const purchase_limit& other) const { return shares_ == other.shares_ && extras_ == other.extras_; }

private:
  void add_share(const hold_id& hold, const std::string& user, std::uint64_t seats);

  party_shares shares_;
  extra_areas extras_;
  std::set<std::string> unreported_; // users whose share has changed; empty after `report`
};

} // namespace sluice::domain
