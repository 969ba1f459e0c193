// The holds of one session that are not being paid for, and how the latest ones ended.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/rebooking/rebooking_types.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

struct session_context;

/// Seats set aside for this user, not being paid for.
struct session_hold {
  std::vector<priced_part> parts;
  std::int64_t amount = 0;
  std::string currency;
  log_time deadline{};
  wall_time expires{};
  std::vector<std::string> extended_by; // request ids: each extends once, however late it is repeated
  std::uint32_t declined = 0;           // cards
  std::optional<replaced_items> replaces = std::nullopt;

  std::uint32_t count() const;

  static void fields(auto& m, auto& f) {
    f(2, m.parts)(3, m.amount)(4, m.currency)(5, m.deadline)(6, m.expires)(7, m.extended_by)(8, m.declined);
    f(240, m.replaces);
  }

  friend bool operator==(const session_hold&, const session_hold&) = default;
};

/// What a hold keeps of the visit that it has outlasted.
struct ended_visit {
  milliseconds payment_window{};

  static void fields(auto& m, auto& f) { f(2, m.payment_window); }

  friend bool operator==(const ended_visit&, const ended_visit&) = default;
};

/// Between log entries, a hold is held by all of its blocks or by none.
class session_holds {
public:
  static constexpr std::size_t size_max = 20;
  static constexpr std::size_t lapsed_max = 16;
  static constexpr std::size_t released_max = 2 * size_max;

  auto begin() const { return holds_.begin(); }

  auto end() const { return holds_.end(); }

  bool empty() const { return holds_.empty(); }

  std::size_t size() const { return holds_.size(); }

  bool contains(const hold_id& id) const { return holds_.contains(id); }

  const session_hold& at(const hold_id& id) const { return holds_.at(id); }

  /// Null: there is none.
  const session_hold* find(const hold_id& id) const;

  /// Adds a hold that its blocks have granted.
  void add(const hold_id& id, session_hold hold);
  /// Removes a hold without telling its blocks.
  session_hold take(const hold_id& id);
  /// Moves the deadline, here and in the blocks.
  void extend(const session_context& ctx, const hold_id& id, log_time deadline, const std::string& request_id);
  /// The caller tells the blocks.
  void set_parts(const hold_id& id, const std::vector<priced_part>& parts);

  /// These return the seats to their blocks. They differ in what the owner is told later.
  void drop(const session_context& ctx, const hold_id& id);
  void lapse(const session_context& ctx, const hold_id& id);
  void release(const session_context& ctx, const hold_id& id);
  /// False: no deadline has passed.
  bool lapse_due(const session_context& ctx);

  /// The hold, which may be being paid for, needs no visit from here on.
  void detach(const hold_id& id, ended_visit visit) { detached_.emplace(id, visit); }

  const std::map<hold_id, ended_visit>& detached() const { return detached_; }

  template <class Predicate>
  void prune_detached(const Predicate& is_being_paid) {
    std::erase_if(detached_, [&](const auto& entry) { return !contains(entry.first) && !is_being_paid(entry.first); });
  }

  /// For a hold that ended while it was being paid for.
  void remember_lapsed(const hold_id& id);
  bool has_lapsed(const hold_id& id) const;
  bool was_released(const hold_id& id) const;
  /// For a hold that staff or a block have ended. No late order may book its items.
  void remember_revoked(const hold_id& id);
  bool was_revoked(const hold_id& id) const;

  const std::vector<hold_id>& released() const { return released_; }

  bool remembers_ended() const { return !lapsed_.empty() || !released_.empty(); }

  void forget_ended();

  static void fields(auto& m, auto& f) { f(2, m.holds_); }

  static void ended_fields(auto& m, auto& f) { f(5, m.lapsed_)(6, m.released_); }

  static void detached_fields(auto& m, auto& f) { f(250, m.detached_); }

  static void revoked_fields(auto& m, auto& f) { f(252, m.revoked_); }

  bool operator==(const session_holds& other) const;

private:
  std::map<hold_id, session_hold> holds_;
  std::map<hold_id, ended_visit> detached_;
  std::vector<hold_id> lapsed_;   // the last few, so that their owner hears "lapsed", not "unknown"
  std::vector<hold_id> released_; // by their owner, the last few, so that a repeated release gets the same answer
  std::vector<hold_id> revoked_;  // the last few; since feature level 8
  log_time no_lapse_before_ = log_time::min(); // a bound, not state: saves a scan before every message
};

} // namespace sluice::domain
