// What a machine wants to happen. Effects are data: every replica computes them, only the leader carries out those that
// reach the outside.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/large_variant.hpp"
#include "domain/model/facts.hpp"
#include "domain/model/messages.hpp"
#include "domain/model/publications.hpp"
#include "domain/model/replies.hpp"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace sluice::domain {

/// To whoever sent the command that led here.
struct answer {
  reply body;
};

/// To another entity of the same placement group: delivered in the next superstep of the same entry.
struct tell {
  entity_ref to;
  std::variant<event_message, seat_block_message, area_message, session_message> body;
  bool is_deferred = false; // delivered only when the group has no other message left in the entry

  template <entity_kind... Kinds, is_for<Kinds...> Body>
  tell(const entity_at<Kinds...>& entity, Body what) : to{entity} {
    // NOLINTNEXTLINE(bugprone-use-after-move): an entity is of one kind
    ((entity.kind == Kinds ? void(body = typename understood_by<Kinds>::message{std::move(what)}) : void()), ...);
  }
};

/// To an entity of another placement group: delivered exactly once, through the outbox.
struct note {
  entity_ref to;
  std::variant<event_summary, sold_count, count_received, replace_items, replacement_settled, check_pin, release_pin,
               forward_refund, refund_forwarded>
      body;

  template <entity_kind Kind, is_for<Kind> Body>
  note(const entity_at<Kind>& entity, Body what) : to{entity}, body{std::move(what)} {}
};

struct publish {
  publication body;
};

/// To the payment provider. Stays open, and is carried out again by every new leader, until `charge_closed`.
/// The provider's idempotency key is (reservation, step): repeating it is harmless.
struct charge {
  reservation_id reservation;
  charge_step step{};
  std::uint32_t attempt = 0;
  std::int64_t amount = 0;
  std::string currency;
  std::string card;
  std::vector<priced_part> parts = {}; // of an authorisation, for the provider's records; since feature level 4
  std::optional<charge_details> details = std::nullopt; // of every charge from feature level 5

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.step)(3, m.attempt)(4, m.amount)(5, m.currency)(6, m.card)(7, m.parts)(8, m.details);
  }

  friend bool operator==(const charge&, const charge&) = default;
};

/// No more is awaited from the provider for this step.
struct charge_closed {
  reservation_id reservation;
  charge_step step{};
};

/// The whole placement group ended: its entities and records go.
struct forget_group {};

using effect = large_variant<std::variant<answer, tell, note, publish, charge, charge_closed, fact, forget_group>>;
using effects = std::vector<effect>;

/// Where in the log a message is being applied.
struct moment {
  entry_time now;
  log_index index = 0;
};

} // namespace sluice::domain
