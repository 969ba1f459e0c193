// What a buyer means to book at their turn. It reserves nothing, but staff can have it booked beforehand.
#pragma once

#include "base/core/errc.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/stock/parts.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// Command to a session.
struct save_selection {
  std::string selection; // the body of a hold, as canonical JSON; empty: none

  static constexpr std::size_t bytes_max = 4'000;
  static constexpr std::uint32_t wire_number = 248;

  static void fields(auto& m, auto& f) { f(1, m.selection); }

  static std::uint32_t level() { return login_level; }
};

/// Feed record, from which the buyer's other devices get the selection. Readers of the feed never get it.
struct selection_saved {
  std::string user;
  std::string selection;

  static constexpr std::uint32_t wire_number = 241;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.selection); }
};

/// An area of a saved selection, and why it was not booked.
struct selected_area {
  std::string id;
  errc refusal = errc::ok;

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.refusal); }

  friend bool operator==(const selected_area&, const selected_area&) = default;
};

/// Feed record: the result of `book_selection`. The booked areas leave the selection, and the others stay for the buyer's turn.
struct selection_booked {
  std::string user;
  std::vector<selected_area> areas = {};
  std::optional<reservation_id> reservation = std::nullopt; // empty: none was booked
  std::string by = {};

  static constexpr std::uint32_t wire_number = 246;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.areas)(3, m.reservation)(4, m.by); }
};

/// Command of an operator to a session: books free places as the buyer's own, all or none, also before the sale opens. Every rule
/// applies. Answered with `done`, or with a refusal, after which nothing is recorded.
struct book_selection {
  reservation_id reservation; // these two are random
  hold_id hold;
  std::vector<wanted_part> parts = {};   // may be empty
  std::vector<selected_area> areas = {}; // the whole selection; those of `parts` have no refusal
  std::string by = {};

  static constexpr std::size_t areas_max = 100;
  static constexpr std::uint32_t wire_number = 269;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.hold)(3, m.parts)(4, m.areas)(5, m.by); }

  static std::uint32_t level() { return selection_booking_level; }
};

} // namespace sluice::domain
