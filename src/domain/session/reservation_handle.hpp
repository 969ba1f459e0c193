// One reservation while a message is handled, with the steps that payments, refunds, exchanges and the box office share.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/session/reservation.hpp"

#include <string>
#include <vector>

namespace sluice::domain {

struct sale_settled;
struct session_context;

reservation_reply describe_reservation(const reservation_id& id, const reservation& r);

/// Like a pointer: cheap to copy, possibly null, and valid while the context and the reservation exist.
class reservation_handle {
public:
  reservation_handle() = default;

  reservation_handle(const session_context& ctx, const reservation_id& id, reservation& record)
      : ctx_{&ctx}, id_{&id}, record_{&record} {}

  explicit operator bool() const { return record_ != nullptr; }

  reservation& operator*() const { return *record_; }

  reservation* operator->() const { return record_; }

  const reservation_id& id() const { return *id_; }

  const session_context& context() const { return *ctx_; }

  /// Changes the state, records that in the feed, and announces it.
  void move_to(reservation_state state) const;
  /// Publishes the reservation to those who watch it, and tells the event how its open money has changed.
  void announce() const;
  /// Tells the event how its revenue and sold seats have changed.
  void report_sale(sale_settled change) const;
  /// Tells the event what it has not counted yet of the open money, and of a payment with a test account.
  void recount() const;
  /// Answers the current command with the reservation.
  void respond() const;
  /// Records an event of the payment in the feed.
  void record_note(std::string what, std::string detail = {}, std::int64_t amount = 0) const;
  /// For a feed record about a refund or a dispute. 0 below feature level 8.
  std::uint32_t next_revision() const;
  /// Records the contact address in the feed, if there is one.
  void record_contact() const;

  /// Turns the pinned seats into sold ones.
  void confirm_seats() const;
  /// Frees the pinned seats.
  void release_seats() const;
  /// Frees sold seats. `kept`: what the reservation still has afterwards.
  void return_seats(const std::vector<priced_part>& returned, const std::vector<priced_part>& kept) const;

private:
  void count_open_money() const;

  const session_context* ctx_ = nullptr;
  const reservation_id* id_ = nullptr;
  reservation* record_ = nullptr;
};

} // namespace sluice::domain
