// A period of a sale, with its own queue, for everybody or for some buyer groups.
#pragma once

#include "base/core/time/time.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::domain {

struct event_definition;

constexpr std::size_t phases_max = 32;

/// An event without `phases` has one, with an empty id, that is made of its own settings.
struct sale_phase {
  std::string id = {};
  std::string name = {};
  std::optional<wall_time> opens_at = std::nullopt;  // only the first can lack it
  std::optional<wall_time> closes_at = std::nullopt; // only the last
  std::uint32_t pre_queue_seconds = 0;
  bool raffle = false;
  std::vector<std::string> eligible = {}; // buyer groups, of which a buyer needs one; empty: everybody

  std::optional<wall_time> queue_opens_at() const {
    return opens_at ? std::optional{*opens_at - std::chrono::seconds{pre_queue_seconds}} : std::nullopt;
  }

  bool opens_after(wall_time now) const { return opens_at && now < *opens_at; }

  bool has_closed_by(wall_time now) const { return closes_at && *closes_at <= now; }

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.opens_at)(4, m.closes_at)(5, m.pre_queue_seconds)(6, m.raffle)(7, m.eligible);
  }

  friend bool operator==(const sale_phase&, const sale_phase&) = default;
};

/// Points to a phase of a definition, which must outlive it, or holds the only phase of an event without `phases`.
class phase_ref {
public:
  explicit phase_ref(const sale_phase* listed) : listed_{listed} {}

  explicit phase_ref(sale_phase only) : only_{std::move(only)} {}

  const sale_phase& operator*() const { return listed_ != nullptr ? *listed_ : only_; }

  const sale_phase* operator->() const { return &**this; }

private:
  const sale_phase* listed_ = nullptr;
  sale_phase only_;
};

/// Never empty.
std::vector<sale_phase> phases_of(const event_definition& d);
/// Those of `d.phases` that have not closed.
std::span<const sale_phase> remaining_phases(const event_definition& d, wall_time now);
/// The first that has not closed, or else the last.
phase_ref phase_at(const event_definition& d, wall_time now);
/// The first if there is no such phase.
phase_ref phase_named(const event_definition& d, std::string_view id);

/// Of a setting of the phase, as the event file has it: "/sale/phases/1/raffle", or "/raffle" without phases.
std::string pointer_in_phase(const event_definition& d, const sale_phase& phase, std::string_view setting);

} // namespace sluice::domain
