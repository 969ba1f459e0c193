// One placement group in a test: the machines of an event, told things and telling each other, without a log around them.
#pragma once

#include "domain/event/event.hpp"
#include "domain/session/session.hpp"
#include "domain/stock/area.hpp"
#include "domain/stock/seat_block.hpp"
#include "support/any_message.hpp"

#include <catch2/catch.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::test {

using namespace domain;

/// Runs a command as a log entry of its own, supersteps included.
class group {
public:
  static constexpr event_number number{1};

  entry_time now{log_time_from_ms(1'000'000), wall_time_from_ms(1'800'000'000'000)};
  log_index index = 0;
  std::uint32_t longest_entry = 0; // in supersteps

  std::vector<charge> charges; // asked for and not closed
  std::vector<fact> facts;
  std::vector<publication> publications;
  std::vector<note> notes;

  // Out of line: they contain those of every entity.
  group();
  group(const group&);
  group& operator=(const group&);
  ~group();

  void pass(milliseconds time) {
    now.log += time;
    now.wall += time;
  }

  /// One log entry with one command; the answer, if any.
  std::optional<reply> run(const entity_ref& to, const any_message& command);

  /// One log entry with several commands; the answer of each, if any.
  std::vector<std::optional<reply>> run_together(const entity_ref& to, const std::vector<any_message>& commands);

  /// The same for commands to several entities.
  std::vector<std::optional<reply>> run_entry(const std::vector<std::pair<entity_ref, any_message>>& commands);

  template <class Reply>
  Reply get(const entity_ref& to, const any_message& command) {
    auto r = run(to, command);
    REQUIRE(r);
    if (auto* refused = std::get_if<refusal>(&*r); refused && !std::is_same_v<Reply, refusal>)
      FAIL("refused: " << code_of(refused->why) << " " << refused->detail);
    REQUIRE(std::holds_alternative<Reply>(*r));
    return std::get<Reply>(*r);
  }

  errc refused(const entity_ref& to, const any_message& command);

  /// Lets everything that is due happen, as the partition's pulses would.
  void pulse_all();

  domain::event& the_event();

  seat_block& block(std::uint32_t n);

  area& the_area(std::uint32_t n);

  session& of(const std::string& user);

  // ---- common steps ----

  static event_definition two_blocks_and_a_floor();

  event_reply define(const event_definition& d);

  /// Joins and claims; the user can hold from here on.
  admission_id admit(const std::string& user);

  static hold_id hold_named(std::uint8_t n);

  static reservation_id reservation_named(std::uint8_t n);

  std::optional<reply> hold(const std::string& user, const admission_id& id, std::uint8_t hold,
                            std::vector<wanted_part> parts, const std::string& key = {});

  static wanted_part seats(std::uint32_t block, std::vector<seat_index> which) {
    return {{block}, false, std::move(which), 0};
  }

  static wanted_part places(std::uint32_t block, std::uint32_t quantity) { return {{block}, true, {}, quantity}; }

  std::optional<reply> pay(const std::string& user, const admission_id& id, std::uint8_t hold, std::uint8_t reservation,
                           payment_method method = payment_method::card);

  /// The provider's answer to the open charge of that step.
  void settle(const std::string& user, charge_step step, charge_outcome outcome, const std::string& reason = {},
              std::optional<payment_state> payment = std::nullopt);

  bool awaits(charge_step step) const;

  reservation_state state_of(const std::string& user, std::uint8_t reservation);

private:
  void deliver(const entity_ref& to, const any_message& m);

  template <class Machine>
  void feed(const entity_ref& to, Machine& machine, const any_message& m);

  void close(const reservation_id& id, charge_step step);

  std::optional<domain::event> event_;
  std::map<block_number, seat_block> blocks_;
  std::map<block_number, area> areas_;
  std::map<std::string, session> sessions_;
  std::map<entity_ref, std::optional<log_time>> deadlines_;
  std::vector<std::pair<std::size_t, tell>> tells_; // with the command that led to them
  std::vector<std::optional<reply>> answers_;       // by command of the entry
  std::size_t ordinal_ = 0;
};

} // namespace sluice::test
