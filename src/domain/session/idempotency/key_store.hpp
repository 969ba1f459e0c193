// The idempotency keys of a session's holds and payments that succeeded, and their answers. See also refusal_memory.hpp.
#pragma once

#include "domain/model/session/session_messages.hpp"
#include "domain/session/idempotency/refusal_memory.hpp"

#include <map>
#include <optional>
#include <string>

namespace sluice::domain {

class reservation_table;
struct buyer_view;
struct session_context;

/// What an Idempotency-Key was answered with.
struct remembered {
  idempotency once;
  log_time at{};
  std::optional<hold_reply> hold;            // of request_hold
  std::optional<reservation_id> reservation; // of pay_hold
  reservation_state first_state{};           // what pay_hold answered then

  static void fields(auto& m, auto& f) {
    f(1, m.once)(2, m.at)(3, m.hold)(4, m.reservation).unless(reservation_state{}, 5, m.first_state);
  }

  friend bool operator==(const remembered&, const remembered&) = default;
};

class key_store {
public:
  static constexpr std::size_t size_max = 500;

  bool empty() const { return keys_.empty(); }

  /// The answer that the key already has, or why it cannot be used; empty: the key is new.
  std::optional<reply> replay(log_time now, const idempotency& once, const buyer_view& buyer);
  reply ask(const ask_repeat& q, const refusal_memory& refusals, const reservation_table& reservations) const;

  /// Whether a key still remembers making this hold.
  bool has_made(const hold_id& hold) const;

  void remember_hold(log_time now, const idempotency& once, const hold_reply& hold);
  const remembered& remember_payment(log_time now, const idempotency& once, const reservation_id& id,
                                     reservation_state state);
  void forget_payment(const reservation_id& id);

  static void fields(auto& m, auto& f) {
    f.values(4, m.keys_, [](const remembered& r) -> const std::string& { return r.once.key; });
  }

  bool operator==(const key_store& other) const { return keys_ == other.keys_; }

private:
  void forget_expired(log_time now);

  std::map<std::string, remembered> keys_;
  log_time no_expiry_before_ = log_time::min(); // a bound, not state: saves a scan before every command
};

/// The answer that the key's first request got.
reply first_answer(const remembered& r, const reservation_table& reservations);

refusal key_reused_refusal();
refusal key_in_use_refusal();

/// What the session is to remember of a refusal; empty: nothing.
using keyed_refusal = std::optional<refused_request>;

keyed_refusal refusal_under(const session_context& ctx, std::optional<idempotency> key, const refusal& why);

/// Refuses a keyed command in a later superstep than its own.
[[nodiscard]] keyed_refusal refuse_keyed(const session_context& ctx, std::optional<idempotency> key, refusal why);
/// The same for an answer that may be a refusal.
[[nodiscard]] keyed_refusal answer_keyed(const session_context& ctx, std::optional<idempotency> key, reply answer);

} // namespace sluice::domain
