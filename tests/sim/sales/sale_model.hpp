// Who has which item, at which ticket type and price, as the feed tells it. The other checkers of this folder read it.
#pragma once

#include "sim/checkers/check_stock.hpp"
#include "sim/checkers/history.hpp"
#include "sim/checkers/queue/check_line.hpp"
#include "sim/sales/naive_rules.hpp"
#include "sim/scene.hpp"

#include "domain/model/facts.hpp"

#include <functional>
#include <map>
#include <set>

namespace sluice::simulation {

/// A buyer got items: by a hold, an offer or an exchange.
struct acquisition {
  hold_id hold; // that has them now
  std::string user;
  domain::hold_purpose purpose{};
  items took;
  items gave = {};
  bool is_routed = true;                // otherwise the feed has no prices
  std::optional<group_ids> groups = {}; // as the engine saw them, if the feed says
  std::optional<reservation_id> reservation = {};
  domain::refund_source source = domain::refund_source::buyer;
  std::optional<domain::entry_number> entry = {}; // on a waiting list
  bool may_be_off_sale = false;                   // at the box office
  domain::override_set overrides = {};
  items replaces = {}; // below feature level 7; from then on they are in `gave`
  bool is_late_order = false;
};

class sale_model {
public:
  sale_model(scene& run, const history& asked, const line_checker& lines, const stock_checker& stock)
      : run_{run}, asked_{asked}, lines_{lines}, stock_{stock} {}

  /// As last published, so perhaps without what the present entry has defined. Null: not known.
  std::function<const domain::placed_event*(event_number)> placed;

  void on(const entry_stamp& at, event_number event, const domain::event_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::sale_checked& f);
  void on(const entry_stamp& at, event_number event, const domain::user_joined& f);
  void on(const entry_stamp& at, event_number event, const domain::group_grant_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::stock_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::items_held& f);
  void on(const entry_stamp& at, event_number event, const domain::items_exchanged& f);
  void on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::refund_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::payment_noted& f);
  /// Returns what buyers got in the entry.
  std::vector<acquisition> end_entry(const entry_stamp& at, event_number event);

  /// An entity gets so many commands of this entry, at any replica.
  void commands_for(const entity_ref& to, log_index index, std::size_t count) {
    sales_[to.event].commands[index][to] = count;
  }

  /// One for each definition that counted in this entry; none if the event's names are unknown.
  std::vector<naive_rules> rules(const entry_stamp& at, event_number event) const;
  /// Whether the entry changed the definition, the seats on sale or the stopped blocks, or restored a booking.
  bool is_redefined(const entry_stamp& at, event_number event) const;
  /// Whether the entry had one command and changed no stock, so that the model is as that command found the event.
  bool is_quiet(const entry_stamp& at, event_number event) const;
  /// Whether the user's session had no command in this entry, and the user's items did not change.
  bool is_idle(const entry_stamp& at, event_number event, const std::string& user) const;
  /// Whether an operator gave the user a restored booking in this entry, which no rule refuses.
  bool was_assigned(const entry_stamp& at, event_number event, const std::string& user) const;

  items items_of_user(event_number event, const std::string& user) const;
  items booked_by(event_number event, const std::string& user) const;
  /// Those that are not booked yet.
  std::map<hold_id, items> holds_of(event_number event, const std::string& user) const;
  std::uint64_t count_of_type(event_number event, const std::string& type) const;
  /// Empty if the hold is gone.
  items items_of_hold(const hold_id& hold) const;
  items items_of_booking(event_number event, const reservation_id& booking) const;
  /// By holds and running payments of this user, or of everybody.
  items items_being_replaced(event_number event, const std::string& user = {}) const;
  /// The user is certainly in these; a later join with a live queue entry may have added more.
  group_ids least_groups(event_number event, const std::string& user) const;
  /// Every group that the user's joins may have given, or that staff had granted at any point of this entry.
  group_ids most_groups(const entry_stamp& at, event_number event, const std::string& user) const;
  bool was_in_party(event_number event, const std::string& user) const;

private:
  struct holding {
    std::string user;
    items all;
    bool is_priced = true;
    items replaces = {}; // until it is booked
    bool is_booked = false;
  };

  struct buyer {
    group_ids groups;
    bool was_in_party = false;
    log_index changed_at = 0;
    log_index assigned_at = 0;
    std::map<std::string, std::optional<log_index>> grants; // by group: when it was revoked
  };

  struct sale {
    std::map<hold_id, holding> holdings;
    std::map<reservation_id, hold_id> hold_of;
    std::map<std::string, buyer> buyers;
    std::map<log_index, std::map<entity_ref, std::size_t>> commands;
    log_index redefined_at = 0, stock_moved_at = 0;
    std::set<hold_id> touched; // these two in the present entry
    std::vector<acquisition> acquired;
  };

  const sale& sale_of(event_number event) const;
  const buyer& buyer_of(event_number event, const std::string& user) const;
  void add_direct_hold(event_number event, sale& s, const hold_id& hold);
  void fail(const entry_stamp& at, const hold_id& hold, const std::string& what);

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  const stock_checker& stock_;
  std::map<event_number, sale> sales_;
};

/// Reports a violation at an event.
void fail_at(scene& run, std::string_view checker, const entry_stamp& at, event_number event, const std::string& what);

} // namespace sluice::simulation
