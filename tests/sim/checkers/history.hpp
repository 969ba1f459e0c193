// What clients and operators asked for, whatever became of it. Nothing may happen that is not in here.
#pragma once

#include "base/core/entity.hpp"
#include "support/any_message.hpp"

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace sluice::simulation {

struct asked_hold {
  event_number event;
  std::string user;
  domain::idempotency once;
  std::vector<domain::wanted_part> parts;
  bool is_restore = false; // of a payment that was found after a restore
  domain::hold_purpose purpose{};
  std::optional<domain::best_wish> best = {};
  std::optional<domain::refund_source> exchange_source = {};
  std::optional<domain::book_at_box_office> booking = {};
  domain::override_set overrides = {};
  std::optional<domain::replaced_items> replaces = {};
  std::vector<domain::wanted_part> late_items = {}; // that the shop orders if the hold has ended

  /// A box office booking or an operator's exchange, which a closed sale does not refuse.
  bool is_by_staff() const { return booking || exchange_source == domain::refund_source::admin; }

  /// A shop's exchange counts as by staff while the shop repeats its orders after a restore.
  bool is_by_shop() const { return exchange_source == domain::refund_source::shop; }

  bool ignores_limits() const { return booking && (booking->sale.ignores_limits || overrides.limits); }

  bool is_complimentary() const { return booking && booking->sale.paid_by == domain::tender::complimentary; }
};

struct asked_payment {
  event_number event;
  std::string user;
  domain::idempotency once;
  hold_id hold;
  domain::payment_method method{};
  std::string account = {};
  milliseconds window{}; // of a checkout
  bool is_restore = false;
};

/// Owned by one run.
class history {
public:
  /// A message is on its way for the first or another time.
  void invoked(const entity_ref& to, const test::any_message& m);

  /// Also the temporary hold of an exchange, and the offers that may come of joining a waiting list.
  const asked_hold* hold(const hold_id& id) const;

  const asked_payment* payment(const reservation_id& id) const {
    auto found = payments_.find(id);
    return found == payments_.end() ? nullptr : &found->second;
  }

  /// How many different payments were requested for this hold.
  std::size_t payments_for(const hold_id& hold) const;

  bool joined(event_number event, const std::string& user) const { return joins_.contains({event, user}); }

  bool left(event_number event, ticket_number t, const std::string& user) const {
    return leaves_.contains({event, t, user}) || erased(event, user) || removed(event, user);
  }

  /// Unknown if the user has never joined with one.
  domain::client_id client_of(event_number event, const std::string& user) const {
    auto found = clients_.find({event, user});
    return found == clients_.end() ? domain::client_id{} : found->second;
  }

  /// An operator asked to remove the user's address or network.
  bool removed(event_number event, const std::string& user) const {
    auto client = client_of(event, user);
    return removals_.contains({event, client}) || removals_.contains({event, {client.network}});
  }

  bool erased(event_number event, const std::string& user) const { return erasures_.contains({event, user}); }

  /// Asked for a hold or joined a waiting list, or an operator booked for them.
  bool wanted_stock(event_number event, const std::string& user) const { return customers_.contains({event, user}); }

  bool used(event_number event, ticket_number t) const { return uses_.contains({event, t}); }

  bool ended_by_site(event_number event, ticket_number t) const { return site_ends_.contains({event, t}); }

  bool fell_silent(event_number event, ticket_number t) const { return silent_.contains({event, t}); }

  bool completed(event_number event, ticket_number t, const std::string& user) const {
    return completes_.contains({event, t, user});
  }

  bool claimed(event_number event, ticket_number t, const std::string& user) const {
    return claims_.contains({event, t, user});
  }

  /// A user's claims are all alike.
  bool claims_in_background(event_number event, const std::string& user) const {
    return hidden_pages_.contains({event, user});
  }

  bool released(const hold_id& id, const std::string& user) const {
    return releases_.contains({id, user}) || removed(id.event(), user);
  }

  /// How many requests to extend it there were, each sent any number of times.
  std::size_t extensions(const hold_id& id) const {
    auto found = extensions_.find(id);
    return found == extensions_.end() ? 0 : found->second.size();
  }

  bool cancelled(const reservation_id& id, const std::string& user) const { return cancels_.contains({id, user}); }

  bool cancelled_by_operator(const reservation_id& id) const { return operator_cancels_.contains(id); }

  bool ordered(const hold_id& hold, const std::string& order, std::int64_t amount) const {
    return orders_.contains({hold, order, amount});
  }

  /// An operator or the shop asked for some refund of it.
  bool refunded(const reservation_id& id) const { return refunds_.contains(id); }

  bool assigned(const reservation_id& id, const std::string& user) const { return assignments_.contains({id, user}); }

  bool capped(event_number event, std::uint32_t rate) const { return caps_.contains({event, rate}); }

  bool controlled(event_number event, const std::string& what) const { return controls_.contains({event, what}); }

  /// The user joined with this access code, or with a claim for this buyer group.
  bool showed(event_number event, const std::string& user, const std::string& proof) const {
    return proofs_.contains({event, user, proof});
  }

  /// By their keys. `of` is a hold, or has the bytes of a reservation.
  std::map<std::string, domain::exchange_items> exchanges_of(const hold_id& of) const {
    auto found = exchanges_.find(of);
    return found == exchanges_.end() ? std::map<std::string, domain::exchange_items>{} : found->second;
  }

  bool listed(event_number event, const std::string& user, const domain::waiting_wish& wish) const;

  /// `user` is empty for an operator.
  bool unlisted(event_number event, domain::entry_number entry, const std::string& user) const {
    return unlistings_.contains({event, entry, user});
  }

  /// `seat` is empty for a group.
  bool set_off_sale(event_number event, bool off_sale, const std::string& seat) const {
    return off_sale_.contains({event, off_sale, seat});
  }

  /// An operator returned something that was to stay off sale.
  bool wrote_off(event_number event) const { return write_offs_.contains(event); }

  /// Every rate an operator sets for an event is set once, so that it names the settings it came with. Null: nobody did.
  const domain::event_definition* defined(event_number event, std::uint32_t rate) const {
    auto found = definitions_.find({event, rate});
    return found == definitions_.end() ? nullptr : &found->second;
  }

  const domain::admission_patch* patched(event_number event, std::uint32_t rate) const {
    auto found = patches_.find({event, rate});
    return found == patches_.end() ? nullptr : &found->second;
  }

private:
  void restore_invoked(const entity_ref& to, const domain::restore_payment& c);
  void sale_invoked(const entity_ref& to, const test::any_message& m);

  std::map<hold_id, asked_hold> holds_;
  std::map<reservation_id, asked_payment> payments_;
  std::set<std::pair<event_number, std::string>> joins_, erasures_, customers_;
  std::set<std::pair<event_number, ticket_number>> silent_, uses_, site_ends_;
  std::set<std::tuple<event_number, ticket_number, std::string>> leaves_, completes_, claims_;
  std::set<std::pair<hold_id, std::string>> releases_;
  std::map<hold_id, std::set<std::string>> extensions_;
  std::set<std::pair<reservation_id, std::string>> cancels_;
  std::set<reservation_id> operator_cancels_, refunds_;
  std::set<std::tuple<hold_id, std::string, std::int64_t>> orders_;
  std::set<std::pair<reservation_id, std::string>> assignments_;
  std::set<std::pair<event_number, std::uint32_t>> caps_;
  std::set<std::pair<event_number, std::string>> controls_;
  std::map<std::pair<event_number, std::uint32_t>, domain::event_definition> definitions_;
  std::map<std::pair<event_number, std::uint32_t>, domain::admission_patch> patches_;
  std::set<std::tuple<event_number, std::string, std::string>> proofs_;
  std::map<hold_id, std::map<std::string, domain::exchange_items>> exchanges_;
  std::map<hold_id, asked_hold> offers_; // by what their ids have in common
  std::multimap<std::pair<event_number, std::string>, domain::waiting_wish> listings_;
  std::set<std::tuple<event_number, domain::entry_number, std::string>> unlistings_;
  std::set<std::tuple<event_number, bool, std::string>> off_sale_;
  std::set<event_number> write_offs_;
  std::set<std::pair<event_number, std::string>> hidden_pages_;
  std::map<std::pair<event_number, std::string>, domain::client_id> clients_;
  std::set<std::pair<event_number, domain::client_id>> removals_;
};

} // namespace sluice::simulation
