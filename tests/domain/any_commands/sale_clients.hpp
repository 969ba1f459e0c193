// Buyers, operators, a shop and a payment provider that send random commands about one event. They act on what earlier
// entries have told them, which may be outdated, and draw names and keys from small pools.
#pragma once

#include "domain/any_commands/command_writer.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace sluice::test {

class sale_clients {
public:
  sale_clients(event_number event, dice& d, const entry_time& now, entry_host& host, command_writer& out);

  event_number event() const { return event_; }

  /// Adds a command, or sometimes none.
  void act();

  void learn(const entry_result& result);

private:
  enum class progress : std::uint8_t { outside, queued, inside };

  struct buyer {
    progress stage = progress::outside;
    ticket_number ticket;
    admission_id admission;
    std::vector<domain::hold_reply> holds;
    std::vector<domain::reservation_reply> reservations;
  };

  void learn(const encoded_command& command, const domain::reply& answer);

  /// Chooses the user and the placement that the next command is about.
  void choose_subject();

  // Each usually takes the step before it instead, if the user is not that far.
  void queue();
  void enter();
  void hold();
  void pay();
  void answer_charge();
  void use_shop();
  void refund();
  void exchange();
  void use_waiting_list();
  void use_ticket();
  void book_at_box_office();
  void restore();
  void define();
  void operate();
  void erase();
  void ask();

  bool has_booking() const;
  domain::hold_reply some_hold();
  domain::reservation_reply some_reservation();
  domain::change_terms some_terms(bool is_by_operator);
  std::optional<domain::replaced_items> some_replaced(const std::string& by);
  std::vector<domain::wanted_part> some_parts();
  std::vector<domain::wanted_part> some_of(const std::vector<domain::priced_part>& parts);
  std::optional<domain::best_wish> some_best();
  domain::refund_source some_source(const domain::reservation_reply& r);
  domain::payment_report some_report(std::int64_t amount);

  std::string some_user() { return dice_.name("u", users_); }

  /// Like a bridge's: random, and with the buyer's queue entry.
  template <class Id>
  Id new_id() {
    std::array<std::uint8_t, 14> random{};
    std::ranges::copy_n(dice_.fresh<Id>().bytes.begin(), random.size(), random.begin());
    return make_routed_id<Id>({}, event_, random, buyer_->ticket);
  }

  std::string new_key() { return "k" + std::to_string(dice_.chance(95) ? ++keys_ : dice_.below(keys_ + 1)); }

  std::string new_request_id() { return "r" + std::to_string(++keys_); }

  template <class Body>
  void to_event(Body body) {
    out_.add(entity_ref::of_event(event_), std::move(body));
  }

  template <class Body>
  void to_session(Body body) {
    out_.add(entity_ref::of_session(event_, user_), std::move(body));
  }

  event_number event_;
  dice& dice_;
  const entry_time& now_;
  entry_host& host_;
  command_writer& out_;
  std::vector<void (sale_clients::*)()> actions_; // each as often as its weight for this event
  std::uint32_t users_;
  std::uint32_t keys_ = 0;
  bool is_stopped_ = false;             // as after a restore
  std::map<std::string, buyer> buyers_; // and the other owners of reservations
  std::vector<std::shared_ptr<const domain::placed_event>> placements_;
  std::vector<session_charge> charges_; // also those that are settled
  std::string user_;
  buyer* buyer_ = nullptr;
  const domain::placed_event* placed_ = nullptr;
};

} // namespace sluice::test
