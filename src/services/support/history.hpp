// One customer's history in one event, rebuilt from the event's feed records. Pure.
#pragma once

#include "services/bookings/sale_book.hpp"

#include <set>
#include <string>

namespace sluice::support {

/// What does not apply to the code is empty. The API's schema CustomerHistoryEntry lists the codes.
struct history_entry {
  wall_time at{};
  std::string code;
  ticket_number queue_entry = {};
  std::size_t party_size = 0;
  std::vector<std::string> groups = {};
  std::optional<hold_id> hold = std::nullopt;
  std::optional<reservation_id> reservation = std::nullopt;
  std::vector<domain::priced_part> parts = {};
  std::vector<domain::priced_part> gave = {}; // in an exchange
  std::optional<domain::waiting_wish> wish = std::nullopt;
  std::optional<std::int64_t> amount = std::nullopt;
  std::string currency = {};
  std::string reason = {}; // a code, or an operator's words
  std::string source = {}; // who asked for a refund or an exchange
  std::string by = {};     // name of the admin key
  std::string email = {};
  std::string name = {};
  std::vector<domain::claim_value> claims = {};
  wall_time until{}; // the deadline of a turn or an offer; the new start of an event
};

/// Needs two passes, because a hold's records precede the first one that ties the hold to its buyer.
class customer_history {
public:
  static constexpr std::size_t entries_max = 20'000;

  explicit customer_history(std::string user) : user_{std::move(user)} {}

  /// First pass: at least the facts that name the user.
  void survey(const domain::fact& f);

  /// Whether the first pass has found the user.
  bool is_known() const { return is_known_; }

  /// Second pass: all of the event's facts in order. `index` is the same for those of one log entry.
  void take(log_index index, wall_time at, const domain::fact& f);

  const std::string& user() const { return user_; }

  /// Oldest first.
  const std::vector<history_entry>& entries() const { return entries_; }

  bool is_truncated() const { return is_truncated_; }

  /// Those that the user owns now, oldest first.
  std::vector<bookings::booking> bookings() const;

private:
  struct queue_place {
    domain::ticket_state state = domain::ticket_state::waiting;
    bool is_shared = false; // by a party
  };

  history_entry& add(std::string code);
  history_entry& add_for_queue(const char* code, ticket_number entry);
  void add_for_own(const std::vector<ticket_number>& entries, const char* code);
  void forget_hold(const hold_id& hold);

  // Facts that find the user by a queue entry or a hold:
  void follow(const domain::user_joined& m);
  void follow(const domain::users_admitted& m);
  void follow(const domain::user_called& m);
  void follow(const domain::turn_claimed& m);
  void follow(const domain::presence_changed& m);
  void follow(const domain::turns_kept& m);
  void follow(const domain::places_drawn& m);
  void follow(const domain::ticket_ended& m);
  void follow(const domain::event_changed& m);
  void follow(const domain::stock_moved& m);

  // Facts that name the user:
  void tell(const domain::reservation_moved& m);
  void tell(const domain::refund_moved& m);
  void tell(const domain::payment_noted& m);
  void tell(const domain::items_exchanged& m);
  void tell(const domain::waiting_entry_moved& m);
  void tell(const domain::ticket_scanned& m);
  void tell(const domain::tickets_requested& m);
  void tell(const domain::contact_noted& m);
  void tell(const domain::group_grant_changed& m);
  void tell(const domain::user_rescheduled& m);
  void tell(const domain::areas_moved& m);
  void tell(const domain::awaited_area_changed& m);

  std::string user_;
  bool is_known_ = false;
  std::set<reservation_id> reservations_;
  std::set<hold_id> holds_;          // that a record ties to the user
  std::set<hold_id> exchange_holds_; // the exchange has its own entry
  std::set<hold_id> presumed_holds_; // whose ids name the user's queue entry

  log_index index_ = 0; // of the fact that is being taken
  wall_time at_{};
  ticket_number last_queue_entry_ = {}; // of anybody
  std::map<ticket_number, queue_place> queue_;
  std::map<hold_id, log_index> held_in_;
  std::set<reservation_id> confirmed_;
  bookings::sale_book book_;
  std::vector<history_entry> entries_;
  bool is_truncated_ = false;
  history_entry beyond_limit_;
};

} // namespace sluice::support
