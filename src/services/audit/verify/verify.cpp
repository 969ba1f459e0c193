#include "services/audit/verify/verify.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "domain/model/queue/lot_table.hpp"
#include "platform/views/json/views.hpp"
#include "services/audit/verify/chair_index.hpp"
#include "services/audit/verify/limit_recount.hpp"
#include "services/audit/verify/line_recount.hpp"
#include "services/audit/verify/payment_entry.hpp"
#include "services/audit/verify/rule_recount.hpp"
#include "services/audit/verify/sealer.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

namespace sluice::audit {

namespace {

using domain::stock_move;

/// A hold's part in one block, according to the facts.
struct told_hold {
  std::set<seat_index> seats;
  std::uint32_t quantity = 0;
  bool confirmed = false;
};

/// The recount of one block or area.
struct told_block {
  std::uint32_t capacity = 0;
  std::uint32_t blocked = 0;
  std::uint64_t held = 0;
  std::uint64_t confirmed = 0;
  std::map<hold_id, told_hold> holds;
  std::map<seat_index, hold_id> owners;
  std::uint64_t two_owners = 0;
  std::uint64_t oversold = 0;
  std::uint64_t strange = 0; // moves that do not match a known hold
};

/// Counts each block's facts up to the log index in `until`. Deliberately simple, and shares no code with the machines.
class recount {
public:
  explicit recount(std::map<block_number, log_index> until) : until_{std::move(until)} {}

  void take(log_index index, const domain::fact& f) {
    ++facts_;
    if (std::exchange(index_, index) != index)
      end_entry();
    std::visit(overloaded{
                   [&](const domain::stock_defined& m) {
                     if (index > until_[m.block])
                       return;
                     auto& b = blocks_[m.block];
                     b.capacity = m.capacity;
                     b.blocked = m.blocked;
                   },
                   [&](const domain::stock_moved& m) {
                     if (index > until_[m.block])
                       return;
                     move(blocks_[m.block], m);
                     moved_.insert(m.block);
                   },
                   [](const auto&) {},
               },
               f);
  }

  /// Sums hold between entries: within one, a block tells its new capacity after the holds that use it.
  void end_entry() {
    for (auto number : std::exchange(moved_, {}))
      if (auto& b = blocks_[number]; b.held + b.confirmed + b.blocked > b.capacity)
        ++b.oversold;
  }

  std::map<block_number, told_block>& blocks() { return blocks_; }

  std::uint64_t facts() const { return facts_; }

private:
  static void move(told_block& b, const domain::stock_moved& m) {
    auto count = m.quantity + static_cast<std::uint32_t>(m.seats.size());
    auto known = b.holds.find(m.hold);
    bool fits = known != b.holds.end() && known->second.seats == std::set<seat_index>(m.seats.begin(), m.seats.end()) &&
                known->second.quantity == m.quantity;
    switch (m.move) {
    case stock_move::held:
      if (known != b.holds.end())
        ++b.strange;
      b.holds[m.hold] = {{m.seats.begin(), m.seats.end()}, m.quantity, false};
      for (auto s : m.seats)
        if (!b.owners.emplace(s, m.hold).second)
          ++b.two_owners;
      b.held += count;
      break;
    case stock_move::pinned:
      b.strange += fits && !known->second.confirmed ? 0 : 1;
      break;
    case stock_move::released:
    case stock_move::lapsed:
      if (!fits || known->second.confirmed) {
        ++b.strange;
        break;
      }
      b.held -= count;
      free(b, known);
      break;
    case stock_move::confirmed:
      if (!fits || known->second.confirmed) {
        ++b.strange;
        break;
      }
      known->second.confirmed = true;
      b.held -= count;
      b.confirmed += count;
      break;
    case stock_move::unpinned:
      if (!fits) {
        ++b.strange;
        break;
      }
      if (std::exchange(known->second.confirmed, false)) {
        b.held += count;
        b.confirmed -= count;
      }
      break;
    case stock_move::returned:
      if (known == b.holds.end() || !known->second.confirmed || !has_all(known->second, m)) {
        ++b.strange;
        break;
      }
      b.confirmed -= count;
      known->second.quantity -= m.quantity;
      for (auto s : m.seats) {
        known->second.seats.erase(s);
        b.owners.erase(s);
      }
      if (known->second.quantity == 0 && known->second.seats.empty())
        b.holds.erase(known);
      break;
    }
  }

  /// A booking may return any part of what it has, but nothing twice.
  static bool has_all(const told_hold& hold, const domain::stock_moved& m) {
    auto left = hold.seats;
    return m.quantity <= hold.quantity &&
           std::all_of(m.seats.begin(), m.seats.end(), [&](seat_index s) { return left.erase(s) == 1; });
  }

  static void free(told_block& b, std::map<hold_id, told_hold>::iterator hold) {
    for (auto s : hold->second.seats)
      b.owners.erase(s);
    b.holds.erase(hold);
  }

  std::map<block_number, log_index> until_;
  std::map<block_number, told_block> blocks_;
  std::uint64_t facts_ = 0;
  log_index index_ = 0;
  std::set<block_number> moved_; // in that entry
};

/// Differences only, which stay the same while the sale goes on.
std::string difference(const domain::stock_counts& counts, const told_block& b) {
  std::string text;
  auto add = [&](std::uint64_t said, std::uint64_t told, std::string_view what) {
    if (said != told)
      text.append(text.empty() ? "" : "; ").append(what).append(std::to_string(static_cast<std::int64_t>(said - told)));
  };
  add(counts.capacity(), b.capacity, "its capacity differs from the log by ");
  add(counts.held, b.held, "its count of held seats differs from the log by ");
  add(counts.confirmed, b.confirmed, "its count of sold seats differs from the log by ");
  add(counts.blocked, b.blocked, "its count of blocked seats differs from the log by ");
  add(b.strange, 0, "records that match no hold: ");
  add(b.two_owners, 0, "seats with two owners: ");
  add(b.oversold, 0, "times oversold: ");
  return text;
}

constexpr std::size_t listed_max = 100;

void write_clashes(json::json_writer& w, const std::vector<chair_index::clash>& clashes) {
  w.key("twoOwners").begin_array();
  for (std::size_t i = 0; i < clashes.size() && i < listed_max; ++i) {
    w.begin_object().field("chair", clashes[i].chair).key("owners").begin_array();
    for (const auto& o : clashes[i].owners)
      w.begin_object().field("block", o.block).field("seat", o.seat).end_object();
    w.end_array().end_object();
  }
  w.end_array();
}

/// Lists `kept` seats, which stay with their owners although the event file no longer has them, and `withheld` seats,
/// which are not sold because they may be the same chairs.
void write_conflicts(json::json_writer& w, const views::event_view& event, const domain::placed_event& placed) {
  for (bool kept : {true, false}) {
    std::size_t count = 0;
    w.key(kept ? "kept" : "withheld").begin_array();
    for (const auto& block : placed.blocks)
      event.with_block(block.number, [&](const views::block_view& b) {
        for (seat_index i = 0; i < block.seats.size() && i < b.seats.size(); ++i) {
          const auto& seat = block.seats[i];
          bool is_meant = kept ? seat.kept && is_taken(b.seats[i]) : seat.withheld;
          if (is_meant && ++count <= listed_max)
            w.begin_object()
                .field("id", seat.id)
                .field("block", block.id)
                .field("row", seat.row)
                .field("number", seat.number)
                .end_object();
        }
      });
    w.end_array().field(kept ? "keptSeats" : "withheldSeats", count);
  }
}

void write_breaches(json::json_writer& w, const rule_recount& rules) {
  w.field("rulesBroken", rules.breaches()).key("brokenRules").begin_array();
  for (const auto& breach : rules.listed()) {
    w.begin_object().field("index", breach.index); // no hold id: viewers read this
    w.field("kind", word_of(breach.kind)).field("id", breach.id).end_object();
  }
  w.end_array();
}

void write_seal(json::json_writer& w, const sealer& sealed) {
  w.field("seal", to_text(sealed.now()));
  if (auto lasting = sealed.lasting())
    w.field("lastingSeal", to_text(*lasting));
  if (auto holds = sealed.holds())
    w.field("sealHolds", *holds);
  if (sealed.is_outdated())
    w.field("sealErased", true);
}

/// Writes a fact that records what an operator did; skips all others. `last` keeps the last change of the event.
void write_record(json::json_writer& w, const indexing::told_fact& f, domain::event_changed& last) {
  auto begin = [&]() -> json::json_writer& {
    return w.begin_object().field("index", f.index).field("at", json::to_text(f.at));
  };
  if (const auto* m = std::get_if<domain::event_changed>(&*f.what)) {
    last = *m;
    begin().field("what", m->what).field("by", m->by);
    w.field("usersPerMinute", m->users_per_minute).field("maxActiveUsers", m->max_active_users);
    if (!m->detail.empty())
      w.field("detail", m->detail);
    w.end_object();
  } else if (const auto* c = std::get_if<domain::sale_checked>(&*f.what)) {
    if (c->by.empty() && c->what == "warmed_up")
      return; // routine
    begin().field("what", c->what).field("by", c->by).field("usersPerMinute", last.users_per_minute);
    w.field("maxActiveUsers", last.max_active_users).field("detail", c->detail).end_object();
  } else if (const auto* k = std::get_if<domain::cluster_changed>(&*f.what)) {
    begin().field("what", k->what).field("subject", k->subject);
    w.field("detail", k->detail).field("by", k->by).end_object();
  } else if (const auto* e = std::get_if<domain::users_erased>(&*f.what)) {
    if (e->by.empty())
      return; // the cluster's audit log has the erasure
    begin().field("what", "customers erased").field("by", e->by).field("usersPerMinute", last.users_per_minute);
    w.field("maxActiveUsers", last.max_active_users).field("detail", std::to_string(e->count)).end_object();
  } else if (const auto* g = std::get_if<domain::group_grant_changed>(&*f.what)) {
    begin().field("what", g->is_granted ? "group granted" : "group revoked").field("by", g->by);
    w.field("usersPerMinute", last.users_per_minute).field("maxActiveUsers", last.max_active_users);
    w.field("detail", g->group + ": " + g->user).end_object();
  } else if (auto entry = payment_entry_of(*f.what)) {
    begin().field("what", entry->what).field("by", entry->by).field("usersPerMinute", last.users_per_minute);
    w.field("maxActiveUsers", last.max_active_users).field("detail", entry->detail);
    w.field("reservationId", to_text(entry->reservation));
    if (!entry->reason.empty())
      w.field("reason", entry->reason);
    w.end_object();
  }
}

/// One pass over the feed, which recounts the blocks. `also` sees each readable fact.
struct stock_pass {
  stock_pass(const indexing::event_feed& feed, const views::event_view& event, const views::plan_view& plan,
             sealer& sealed, const std::function<void(const indexing::told_fact&)>& also) {
    // The machines' counts are as of each block's last change, so the recount of each block stops at that log index.
    std::map<block_number, log_index> until;
    for (const auto& block : plan.placed().blocks)
      event.with_block(block.number, [&](const views::block_view& b) {
        said[block.number] = b.counts;
        until[block.number] = b.version;
      });
    recount told{until};
    chair_index chairs{plan.placed()};
    last = feed.each([&](const indexing::told_fact& f) {
      sealed.take(f);
      if (!f.what) {
        ++unreadable;
        return;
      }
      also(f);
      told.take(f.index, *f.what);
      if (const auto* named = std::get_if<domain::seats_named>(&*f.what))
        chairs.take(*named);
      else if (const auto* moved = std::get_if<domain::stock_moved>(&*f.what))
        chairs.take(*moved);
    });
    told.end_entry();
    facts = told.facts();
    recounted = std::move(told.blocks());
    clashes = chairs.clashes();
  }

  std::map<block_number, domain::stock_counts> said;
  std::map<block_number, told_block> recounted;
  std::vector<chair_index::clash> clashes;
  log_index last = 0;
  std::uint64_t facts = 0;
  std::uint64_t unreadable = 0;
};

std::int64_t available_in(const told_block& b) {
  return std::int64_t{b.capacity} - static_cast<std::int64_t>(b.held + b.confirmed) - b.blocked;
}

bool agrees(const domain::stock_counts& counts, const told_block& b) {
  return b.capacity == counts.capacity() && b.held == counts.held && b.confirmed == counts.confirmed &&
         b.blocked == counts.blocked && available_in(b) == std::int64_t{counts.available} && b.strange == 0 &&
         b.two_owners == 0 && b.oversold == 0;
}

} // namespace

verified_stock verify_stock(const indexing::event_feed& feed, const views::event_view& event,
                            const views::plan_view& plan, const std::function<void(const indexing::told_fact&)>& also) {
  sealer sealed{{}, false};
  stock_pass pass{feed, event, plan, sealed, also};
  verified_stock found{{}, pass.clashes.size(), sealed.now()};
  for (const auto& block : plan.placed().blocks) {
    const auto& b = pass.recounted[block.number];
    if (const auto& counts = pass.said[block.number]; !agrees(counts, b))
      found.misfits[block.number] = difference(counts, b);
    found.oversold += b.oversold + b.two_owners;
  }
  return found;
}

std::string verify_event(const indexing::event_feed& feed, const views::event_view& event, const views::plan_view& plan,
                         std::optional<facts_seal> older) {
  line_recount line;
  limit_recount limits;
  rule_recount rules;
  sealer sealed{std::move(older)};
  stock_pass pass{feed, event, plan, sealed, [&](const indexing::told_fact& f) {
                    std::optional<domain::fact> listed; // both recounts need a draw's order, which takes seconds
                    if (const auto* draw = std::get_if<domain::places_drawn>(&*f.what))
                      listed = domain::places_drawn{{}, {}, {}, draw->entrants, order_of(*draw)};
                    line.take(f.at, listed ? *listed : *f.what);
                    limits.take(listed ? *listed : *f.what);
                    rules.take(f.index, *f.what, f.at);
                  }};
  rules.end_entry();

  std::string blocks;
  std::string mismatches;
  json::json_writer in_blocks{blocks};
  json::json_writer in_mismatches{mismatches};
  in_blocks.begin_array();
  in_mismatches.begin_array();
  domain::stock_counts total;
  std::uint64_t oversold = 0;
  const auto& clashes = pass.clashes;
  std::uint64_t two_owners = clashes.size();
  auto over_limit = limits.seats_over_limit(plan.definition().limit_per_user);
  bool ok = clashes.empty() && over_limit == 0 && rules.breaches() == 0 && line.overtaken == 0 &&
            pass.unreadable == 0 && sealed.holds().value_or(true);
  for (const auto& block : plan.placed().blocks) {
    const auto& b = pass.recounted[block.number];
    const auto& counts = pass.said[block.number];
    bool fits = agrees(counts, b);
    // Seats that the event file no longer has are recounted, too, but left out of the reported counts.
    auto listed = plan.listed(block.number, counts);
    auto gone = std::int64_t{counts.blocked} - listed.blocked;
    in_blocks.begin_object().field("id", block.id).field("capacity", std::int64_t{b.capacity} - gone);
    in_blocks.field("available", available_in(b)).field("held", b.held).field("confirmed", b.confirmed);
    in_blocks.field("blocked", listed.blocked).field("ok", fits);
    in_blocks.end_object();
    if (!fits) {
      in_mismatches.begin_object().field("block", block.id).field("available", counts.available);
      in_mismatches.field("held", counts.held).field("confirmed", counts.confirmed).field("blocked", counts.blocked);
      in_mismatches.field("strangeMoves", b.strange).end_object();
    }
    ok = ok && fits;
    oversold += b.oversold;
    two_owners += b.two_owners;
    total.available += counts.available;
    total.held += counts.held;
    total.confirmed += counts.confirmed;
    total.blocked += listed.blocked;
  }
  in_blocks.end_array();
  in_mismatches.end_array();
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("ok", ok).field("event", plan.definition().id).field("index", pass.last);
  w.field("facts", pass.facts).field("unreadable", pass.unreadable);
  write_seal(w, sealed);
  w.field("joined", line.joined).field("admitted", line.admitted);
  views::write_counts(w, total);
  w.field("oversold", oversold).field("seatsWithTwoOwners", two_owners).field("admissionInversions", line.overtaken);
  w.field("seatsOverLimit", over_limit);
  write_breaches(w, rules);
  write_clashes(w, clashes);
  write_conflicts(w, event, plan.placed());
  w.key("blocks").raw(blocks).key("mismatches").raw(mismatches).end_object();
  return text;
}

std::string audit_event(const indexing::event_feed& feed, std::optional<facts_seal> older) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("records").begin_array();
  domain::event_changed last;
  sealer sealed{std::move(older)};
  feed.each([&](const indexing::told_fact& f) {
    sealed.take(f);
    if (f.what)
      write_record(w, f, last);
  });
  w.end_array();
  write_seal(w, sealed);
  w.end_object();
  return text;
}

} // namespace sluice::audit
