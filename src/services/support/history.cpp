#include "services/support/history.hpp"

#include "base/core/text/ascii.hpp"
#include "domain/model/payment/dispute_failures.hpp"
#include "domain/model/queue/lot_table.hpp"
#include "platform/views/json/exchange_view.hpp"
#include "services/support/search_terms.hpp"

#include <algorithm>
#include <utility>

namespace sluice::support {

namespace {

const char* code_of_end(domain::ticket_state before, domain::ticket_state end) {
  using state = domain::ticket_state;
  if (end != state::expired)
    return end == state::left ? "queue.left" : "queue.completed";
  return before == state::waiting    ? "queue.expired"
         : before == state::admitted ? "queue.turn_missed"
                                     : "queue.visit_expired";
}

/// Below feature level 5 a refund has no records of its own, only these states of its reservation.
const char* refund_code_of(domain::reservation_state state) {
  switch (state) {
  case domain::reservation_state::refund_pending:
    return "refund.pending";
  case domain::reservation_state::refunded:
    return "refund.succeeded";
  case domain::reservation_state::refund_failed:
    return "refund.failed";
  default:
    return nullptr;
  }
}

/// What a dispute's new state means depends on the one before it.
std::string code_of_note(const domain::payment_noted& m, const std::vector<history_entry>& earlier) {
  auto last = std::find_if(earlier.rbegin(), earlier.rend(), [&m](const history_entry& entry) {
    return entry.reservation == m.reservation && entry.code.starts_with("payment.");
  });
  auto follows = [&](std::string_view code) { return last != earlier.rend() && last->code == code; };
  if (m.what == "dispute_won" && follows("payment.dispute_inquiry"))
    return "payment.inquiry_closed";
  if (m.what == "disputed" && follows("payment.dispute_lost"))
    return "payment.dispute_reopened";
  return m.type();
}

} // namespace

void customer_history::survey(const domain::fact& f) {
  if (!names_user(f, user_))
    return;
  is_known_ = true;
  if (const auto* id = bookings::reservation_in(f))
    reservations_.insert(*id);
  if (const auto* moved = std::get_if<domain::reservation_moved>(&f))
    holds_.insert(moved->hold);
  if (const auto* held = std::get_if<domain::items_held>(&f))
    (held->purpose == domain::hold_purpose::exchange ? exchange_holds_ : holds_).insert(held->hold);
}

void customer_history::take(log_index index, wall_time at, const domain::fact& f) {
  index_ = index;
  at_ = at;
  survey(f); // it may be newer than the first pass
  const auto* id = bookings::reservation_in(f);
  const auto* stock = std::get_if<domain::stock_moved>(&f);
  const auto* contact = std::get_if<domain::contact_noted>(&f);
  if ((id != nullptr && reservations_.contains(*id)) || (contact != nullptr && contact->user == user_) ||
      (stock != nullptr && holds_.contains(stock->hold)))
    book_.take(at, f);
  std::visit(
      [this](const auto& m) {
        if constexpr (requires { this->follow(m); }) {
          this->follow(m);
        } else if constexpr (requires { this->tell(m); }) {
          if (m.user == user_)
            this->tell(m);
        }
      },
      f);
}

std::vector<bookings::booking> customer_history::bookings() const {
  auto own = book_.all();
  std::erase_if(own, [this](const auto& b) { return b.last.user != user_; });
  return own;
}

history_entry& customer_history::add(std::string code) {
  is_truncated_ = is_truncated_ || entries_.size() == entries_max;
  history_entry entry{at_, std::move(code)};
  return is_truncated_ ? beyond_limit_ = std::move(entry) : entries_.emplace_back(std::move(entry));
}

// ---- the queue ----

history_entry& customer_history::add_for_queue(const char* code, ticket_number entry) {
  auto& added = add(code);
  added.queue_entry = entry;
  return added;
}

void customer_history::add_for_own(const std::vector<ticket_number>& entries, const char* code) {
  for (auto entry : entries)
    if (queue_.contains(entry))
      add_for_queue(code, entry);
}

void customer_history::follow(const domain::user_joined& m) {
  last_queue_entry_ = m.ticket;
  if (m.user != user_ && std::ranges::find(m.party, user_) == m.party.end())
    return;
  queue_[m.ticket].is_shared = !m.party.empty();
  auto& added = add_for_queue("queue.joined", m.ticket);
  added.party_size = m.party.empty() ? 0 : m.party.size() + 1;
  if (m.user == user_)
    added.groups = m.groups;
}

void customer_history::follow(const domain::users_admitted& m) {
  for (auto entry : m.tickets)
    if (auto own = queue_.find(entry); own != queue_.end()) {
      own->second.state = domain::ticket_state::admitted;
      add_for_queue("queue.admitted", entry);
    }
}

void customer_history::follow(const domain::user_called& m) {
  if (queue_.contains(m.ticket))
    add_for_queue("queue.called", m.ticket).until = m.claim_before;
}

void customer_history::follow(const domain::turn_claimed& m) {
  if (auto own = queue_.find(m.ticket); own != queue_.end()) {
    own->second.state = domain::ticket_state::active;
    add_for_queue("queue.claimed", m.ticket);
  }
}

void customer_history::follow(const domain::presence_changed& m) {
  add_for_own(m.away, "queue.away");
  add_for_own(m.back, "queue.back");
}

void customer_history::follow(const domain::turns_kept& m) {
  add_for_own(m.missed, "queue.away");
  add_for_own(m.back, "queue.back");
  add_for_own(m.readmitted, "queue.admitted");
}

void customer_history::follow(const domain::places_drawn& m) {
  for (auto former : order_of(m)) {
    ++last_queue_entry_.value;
    if (auto own = queue_.extract(former)) {
      queue_[last_queue_entry_] = own.mapped();
      add_for_queue("queue.drawn", last_queue_entry_);
    }
  }
}

void customer_history::follow(const domain::ticket_ended& m) {
  if (m.state == domain::ticket_state::drawn)
    return;
  if (auto own = queue_.extract(m.ticket))
    add_for_queue(code_of_end(own.mapped().state, m.state), m.ticket);
}

void customer_history::follow(const domain::event_changed& m) {
  if (m.what == "cancelled" && !entries_.empty())
    add("event.cancelled").reason = m.detail;
  else if (m.what == "close" && !queue_.empty())
    add("event.closed");
  else if (m.what == "phase")
    for (const auto& [entry, place] : std::exchange(queue_, {}))
      add_for_queue("queue.phase_ended", entry);
}

// ---- holds ----

void customer_history::forget_hold(const hold_id& hold) {
  presumed_holds_.erase(hold);
  holds_.erase(hold);
  std::erase_if(entries_, [&](const auto& entry) { return entry.hold == hold; });
}

void customer_history::follow(const domain::stock_moved& m) {
  using move = domain::stock_move;
  if (auto own = queue_.find(m.hold.queue_entry());
      m.move == move::held && own != queue_.end() && !own->second.is_shared && !holds_.contains(m.hold))
    presumed_holds_.insert(m.hold);
  bool is_presumed = presumed_holds_.contains(m.hold);
  if ((!is_presumed && !holds_.contains(m.hold)) || exchange_holds_.contains(m.hold))
    return;
  for (auto entry = entries_.rbegin(); entry != entries_.rend() && entry->at == at_; ++entry)
    if (entry->hold == m.hold && !entry->source.empty())
      return; // an exchange is followed by records that release its hold and make it again
  // A restore brings back bookings whose queue entries were given out again.
  bool is_foreign = is_presumed && (m.move == move::pinned || m.move == move::confirmed);
  bool was_refused = m.move == move::released && held_in_[m.hold] == index_; // by another of its blocks
  if (is_foreign || (was_refused && is_presumed))
    return forget_hold(m.hold);
  const char* code = m.move == move::held       ? "hold.made"
                     : m.move == move::released ? "hold.released"
                     : m.move == move::lapsed   ? "hold.lapsed"
                                                : nullptr;
  if (code == nullptr || (m.seats.empty() && m.quantity == 0))
    return;
  if (m.move == move::held)
    held_in_[m.hold] = index_;
  bool continues = !entries_.empty() && entries_.back().hold == m.hold && entries_.back().code == code;
  auto& entry = continues ? entries_.back() : add(code);
  entry.hold = m.hold;
  entry.parts.push_back(part_moved_by(m));
}

// ---- reservations ----

void customer_history::tell(const domain::reservation_moved& m) {
  using state = domain::reservation_state;
  const auto& booking = *book_.find(m.reservation);
  auto add_entry = [&](const char* code) -> history_entry& {
    auto& added = add(code);
    added.reservation = m.reservation;
    added.parts = booking.last.parts;
    added.amount = m.amount;
    added.currency = m.currency;
    return added;
  };
  if (m.state == state::paying && m.amount > 0) {
    add_entry("payment.started");
  } else if (m.state == state::confirmed && confirmed_.insert(m.reservation).second) {
    auto& added = add_entry("reservation.confirmed");
    if (m.box_office) {
      added.by = m.box_office->by;
      added.reason = m.box_office->reason;
    }
  } else if (m.state == state::failed) {
    add_entry("payment.failed").reason = m.reason;
  } else if (m.state == state::stuck) {
    add_entry("payment.stuck");
  } else if (m.state != state::paying && m.state != state::confirmed) {
    if (confirmed_.erase(m.reservation) > 0)
      add_entry("reservation.cancelled").amount.reset();
    if (const auto* code = refund_code_of(m.state); code != nullptr && booking.refunds.empty())
      add_entry(code).parts.clear();
  }
}

void customer_history::tell(const domain::refund_moved& m) {
  const auto& refund = m.refund;
  auto add_entry = [&](std::string code) -> history_entry& {
    auto& added = add(std::move(code));
    added.reservation = m.reservation;
    added.source = word_of(refund.source);
    if (m.is_new) {
      added.by = refund.by;
      added.reason = refund.reason;
    }
    return added;
  };
  if (m.is_new && !refund.parts.empty())
    add_entry("reservation.returned").parts = refund.parts;
  if (refund.assigned > 0 && !m.before) {
    auto& assigned = add_entry("refund.assigned");
    assigned.amount = refund.assigned;
    assigned.currency = m.currency;
    assigned.by = refund.by;
    assigned.reason = refund.reason;
  }
  if (refund.replaced_by != 0 && m.before == domain::refund_state::pending)
    return; // the next record says what remains of it
  if (refund.amount == 0 || (m.before == refund.state && refund.state != domain::refund_state::resolved))
    return;
  bool is_by_bank = refund.state == domain::refund_state::resolved && domain::is_settled_by_dispute(refund.failure);
  auto& added = add_entry(is_by_bank               ? "refund.charged_back"
                          : refund.is_waiting()    ? "refund.waiting"
                          : refund.is_taken_over() ? "refund.forwarded"
                                                   : "refund." + ascii_lower_case(word_of(refund.state)));
  added.amount = refund.amount;
  added.currency = m.currency;
  if (refund.is_owed())
    added.reason = refund.failure;
  if (refund.state == domain::refund_state::resolved || refund.payout) {
    added.by = m.by;
    added.reason = m.note;
  }
}

void customer_history::tell(const domain::payment_noted& m) {
  if (m.what == "adjusted") // only the sale's totals change
    return;
  auto& added = add(code_of_note(m, entries_));
  added.reservation = m.reservation;
  added.reason = m.detail;
  added.by = m.by;
  const auto* booking = book_.find(m.reservation);
  if (booking != nullptr && m.what == "received") {
    added.amount = m.amount;
    added.currency = booking->last.currency;
  }
  if (booking != nullptr && booking->last.state == domain::reservation_state::confirmed)
    confirmed_.insert(m.reservation);
}

void customer_history::tell(const domain::items_exchanged& m) {
  auto& added = add(m.took.empty()  ? "reservation.returned"
                    : m.reservation ? "reservation.exchanged"
                                    : "hold.exchanged");
  added.reservation = m.reservation;
  added.hold = m.hold;
  added.parts = m.took.empty() ? m.gave : m.took;
  if (!m.took.empty())
    added.gave = m.gave;
  added.source = word_of(m.source);
  added.reason = m.reason;
  added.by = m.by;
}

void customer_history::tell(const domain::waiting_entry_moved& m) {
  auto& added = add(views::record_type_of(m));
  added.wish = m.wish;
  added.parts = m.parts;
  added.by = m.by;
  if (m.skipped_for != errc::ok)
    added.reason = code_of(m.skipped_for);
  if (m.state == domain::waiting_state::offered)
    added.until = m.expires;
}

void customer_history::tell(const domain::ticket_scanned& m) {
  auto& added = add(m.undone ? "checkin.undone" : "checkin.admitted");
  added.reservation = m.reservation;
  added.by = m.by;
  // An area's place is its seat 0; only the plan can tell the two apart.
  added.parts = {{m.ticket.block, false, {{m.ticket.seat, 0, 0, m.ticket_type}}}};
}

void customer_history::tell(const domain::tickets_requested& m) {
  auto& added = add(m.is_reissue ? "reservation.reissued" : "reservation.resent");
  added.reservation = m.reservation;
  added.by = m.by;
}

void customer_history::tell(const domain::contact_noted& m) {
  // A booking gets its claims by a second record of the same log entry.
  auto is_same = [&](const history_entry& e) { return e.code == "contact.noted" && e.reservation == m.reservation; };
  auto same =
      std::find_if(entries_.rbegin(), entries_.rend(), [&](const auto& e) { return e.at != at_ || is_same(e); });
  auto& added = same != entries_.rend() && same->at == at_ ? *same : add("contact.noted");
  added.reservation = m.reservation;
  added.email = m.email;
  added.name = m.name;
  added.claims = m.claims;
}

void customer_history::tell(const domain::group_grant_changed& m) {
  auto& added = add(m.is_granted ? "group.granted" : "group.revoked");
  added.groups = {m.group};
  added.by = m.by;
}

void customer_history::tell(const domain::user_rescheduled& m) {
  add("event.rescheduled").until = m.change.starts_at;
}

void customer_history::tell(const domain::areas_moved& m) {
  auto& added = add("event.moved");
  for (const auto& move : m.moves)
    added.parts.push_back({move.block, true, {}, 1});
}

void customer_history::tell(const domain::awaited_area_changed& m) {
  add("waitlist.changed").parts = {{m.area, true, {}, 1}};
}

} // namespace sluice::support
