// The reservations of one session. Features read the table directly, and change a reservation through a handle.
#pragma once

#include "domain/session/reservation_handle.hpp"

#include <map>
#include <optional>

namespace sluice::domain {

struct session_hold;

class reservation_table {
public:
  /// For the calls of shops and operators, which the number of idempotency keys does not bound.
  static constexpr std::size_t size_max = 1'000;

  auto begin() const { return records_.begin(); }

  auto end() const { return records_.end(); }

  bool empty() const { return records_.empty(); }

  std::size_t size() const { return records_.size(); }

  bool contains(const reservation_id& id) const { return records_.contains(id); }

  const reservation& at(const reservation_id& id) const { return records_.at(id); }

  /// Null, here and below: there is none.
  const reservation* find(const reservation_id& id) const;
  /// The hold's reservation that has not failed.
  const reservation_id* of_hold(const hold_id& hold) const;
  /// The reservation that is paying for the hold, and gives it back if that fails.
  const reservation* keeping(const hold_id& hold) const;
  std::optional<log_time> next_deadline() const;
  /// The reservation, or a refusal.
  reply describe(const reservation_id& id) const;

  reservation_handle open(const session_context& ctx, const reservation_id& id);
  /// Refuses the current command if there is no such reservation.
  reservation_handle open_or_refuse(const session_context& ctx, const reservation_id& id);

  template <class Visitor>
  void open_each(const session_context& ctx, const Visitor& visitor) {
    for (auto& [id, r] : records_)
      visitor(reservation_handle{ctx, id, r});
  }

  /// Adds and opens a reservation. If the id is known, it opens that one instead.
  reservation_handle add(const session_context& ctx, const reservation_id& id, reservation&& r = {});
  /// The same for a hold that its blocks have pinned in this entry.
  reservation_handle add_pinned(const session_context& ctx, const reservation_id& id, const hold_id& hold,
                                session_hold&& held);
  /// Removes a reservation that moves to another session.
  reservation take(const reservation_id& id);

  // For erasures, which have no effects.
  void merge(reservation_table& other) { records_.merge(other.records_); }

  template <class Visitor>
  void redact_each(const Visitor& redact) {
    for (auto& entry : records_)
      redact(entry.second);
  }

  static void fields(auto& m, auto& f) { f(3, m.records_); }

  bool operator==(const reservation_table&) const = default;

private:
  std::map<reservation_id, reservation> records_;
};

} // namespace sluice::domain
