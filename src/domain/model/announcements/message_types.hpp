// An operator's message to the holders of an event's bookings, and the notice that their areas have other times. Feature level 6.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/definition/time_slot.hpp"
#include "domain/model/feature_level.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

constexpr std::size_t message_subject_bytes_max = 300;
constexpr std::size_t message_text_bytes_max = 6'000;

/// Command of an operator, to the event. Answered with `done` once the message is queued.
struct message_holders {
  std::string subject;
  std::string text;
  std::string place = {}; // see `blocks_named`; empty: the whole event
  std::string by = {};
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 241;

  static void fields(auto& m, auto& f) { f(1, m.subject)(2, m.text)(3, m.place)(4, m.by)(5, m.request_id); }

  static std::uint32_t level() { return announcements_level; }
};

struct area_move {
  block_number block;
  std::vector<time_slot> before = {};
  std::optional<std::uint32_t> credits_before =
      std::nullopt; // in hundredths, if they have changed; since `correction_level`

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.before)(3, m.credits_before); }

  friend bool operator==(const area_move&, const area_move&) = default;
};

struct holder_message {
  std::uint32_t number = 0; // within its event, from 1
  std::string subject;
  std::string text;
  std::vector<block_number> blocks = {}; // ascending; empty: all
  std::string by = {};
  std::vector<area_move> moves = {};  // of `blocks`, in their order; with these it has no subject and text
  bool is_after_cancellation = false; // it also goes to those whose items the cancellation took

  static void fields(auto& m, auto& f) {
    f(1, m.number)(2, m.subject)(3, m.text)(4, m.blocks)(5, m.by)(6, m.moves)(7, m.is_after_cancellation);
  }

  friend bool operator==(const holder_message&, const holder_message&) = default;
};

/// Tell of the event. A session can get it several times.
struct deliver_message {
  std::shared_ptr<const holder_message> message;
};

/// Feed record: one for each address that a user's bookings have.
struct holder_messaged {
  std::string user;
  reservation_id reservation;
  std::uint32_t number = 0;
  std::string subject;
  std::string text;
  std::uint32_t link_generation = 0; // see `reservation`
  bool is_after_cancellation = false;

  static constexpr std::uint32_t wire_number = 240;

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.reservation)(3, m.number)(4, m.subject)(5, m.text)(6, m.is_after_cancellation)(241,
                                                                                                     m.link_generation);
  }
};

/// Feed record: areas that the user has booked have other times or credits. One for each address of the bookings concerned.
struct areas_moved {
  std::string user;
  reservation_id reservation;
  std::vector<area_move> moves = {};
  std::vector<block_number> booked = {}; // all of the user's areas, ascending
  std::uint32_t link_generation = 0;     // see `reservation`

  static constexpr std::uint32_t wire_number = 243;

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.reservation)(3, m.moves)(4, m.booked)(241, m.link_generation);
  }
};

} // namespace sluice::domain
