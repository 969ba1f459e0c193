// A reconciler with everything around it: one event's real state machines, and providers that keep a history of each payment.
// Calls are answered in virtual time.
#pragma once

#include "base/core/slot.hpp"
#include "base/core/text/text_id.hpp"
#include "services/reconciliation/metadata.hpp"
#include "services/reconciliation/reconciler.hpp"
#include "support/group.hpp"

#include <deque>
#include <functional>

namespace sluice::test {

using namespace reconciliation;
using namespace std::chrono_literals;

/// Two entries a page. The default account lists one sale in full. "stripe" lists the account, and its changes only by id.
class model_provider {
public:
  struct version {
    wall_time at;
    std::string account;
    listed_payment entry;
  };

  milliseconds lag{};
  std::vector<list_query> queries;
  std::size_t reads = 0;
  /// May answer in the provider's place.
  std::function<std::optional<list_page>(const list_query&)> list_habit;

  /// Begins a new version of the payment, for the caller to change.
  listed_payment& change(const reservation_id& id, wall_time at) {
    auto& past = payments_[id];
    past.push_back(past.empty() ? version{at, {}, {id}} : past.back());
    past.back().at = at;
    return past.back().entry;
  }

  void add(const std::string& account, const reservation_id& id, wall_time at, payment_state state, std::int64_t amount,
           std::string metadata) {
    auto& entry = change(id, at);
    payments_[id].back().account = account;
    entry.state = state;
    entry.report.amount = amount;
    entry.metadata = std::move(metadata);
    if (!account.empty()) {
      entry.report.ref.payment = "pi_" + to_text(id);
      entry.report.refunded = 0;
    }
  }

  list_page list(const std::string& account, const list_query& q, wall_time now) {
    queries.push_back(q);
    if (auto other = list_habit ? list_habit(q) : std::nullopt)
      return *other;
    std::vector<listed_payment> all;
    for (const auto& payment : payments_) {
      const version* shown = nullptr;
      for (const auto& v : payment.second)
        shown = v.at + lag <= now ? &v : shown;
      if (shown == nullptr || shown->account != account)
        continue;
      if (q.what == list_query::kind::changes && shown->at >= q.from)
        all.push_back({.is_complete = false, .report = {.ref = shown->entry.report.ref}});
      if (q.what == list_query::kind::changes && shown->at >= q.from && shown->entry.report.refunded == 0)
        all.back().reservation = payment.first; // the change of a refund does not name it
      if (q.what == list_query::kind::all &&
          (account.empty() ? is_of_sale(shown->entry.metadata, q.sale) : payment.second.front().at >= q.from))
        all.push_back(shown->entry);
    }
    list_page page{.is = list_page::outcome::listed};
    std::size_t next = q.cursor.empty() ? 0 : std::stoul(q.cursor);
    for (; next < all.size() && page.payments.size() < 2; ++next)
      page.payments.push_back(all[next]);
    page.next = next < all.size() ? std::to_string(next) : "";
    return page;
  }

  provider_answer read(const read_call& c) {
    ++reads;
    provider_answer a;
    a.payment = payment_state::none;
    for (const auto& payment : payments_) {
      const auto& entry = payment.second.back().entry;
      if (c.reservation ? payment.first != *c.reservation : entry.report.ref != c.ref)
        continue;
      a.payment = entry.state;
      a.state_text = entry.state_text;
      a.report = entry.report;
      a.metadata = entry.metadata;
      a.reservation = payment.first;
    }
    return a;
  }

private:
  std::map<reservation_id, std::vector<version>> payments_;
};

class sale_world {
public:
  static constexpr std::uint64_t sale_key = 7;
  static inline const auto show = entity_ref::of_event(group::number);

  group cluster;
  model_provider provider;
  catalogue_update catalogue;
  std::vector<std::string> log;
  std::vector<session_call> session_calls;
  std::vector<register_event> catalogue_calls;
  wall_time backup_end{};
  bool is_secured = false;
  bool is_confirmed_leader = true;
  /// If set, snapshots end before this record, as on a leader that was paused.
  std::optional<std::size_t> records_seen;

  explicit sale_world(const std::string& payment = {}) {
    cluster.now.level = catalogue.feature_level = feature_level();
    catalogue.epoch = 1;
    auto d = group::two_blocks_and_a_floor();
    d.payment = payment;
    cluster.define(d);
    restart();
  }

  const placed_event& placed() { return *cluster.the_event().head().placement.placed; }

  const mismatches& found() { return cluster.the_event().head().guard.found; }

  std::string sale() { return sale_name(placed().definition.id, sale_key); }

  listed_payment& change(const reservation_id& id) { return provider.change(id, cluster.now.wall); }

  /// The reconciler loses its memory.
  void restart() {
    machine_.emplace(20s);
    calls_.clear();
    feed(observe());
  }

  void restore(restore_loss loss = {}) {
    ++catalogue.epoch;
    catalogue.restored_at = cluster.now.wall;
    restart();
    feed(restore_begun{observe().sales, loss});
    pass(200ms);
  }

  /// A payment for a seat of block 1 that only the provider knows.
  reservation_id lose(seat_index seat, payment_state state = payment_state::captured,
                      event_number event = group::number, ticket_number payer = {}) {
    auto id = next_id(event, payer);
    provider.add(placed().definition.payment, id, cluster.now.wall, state, 5'000, metadata_of(seat));
    return id;
  }

  /// A purchase of a seat of block 1. On a page, it ends while the buyer is there unless `completes`.
  reservation_id buy(const std::string& user, seat_index seat, bool completes = true) {
    auto account = placed().definition.payment;
    auto admission = cluster.admit(user);
    auto id = next_id(group::number);
    hold_id hold{id.bytes};
    auto session = entity_ref::of_session(group::number, user);
    auto held = cluster.get<hold_reply>(session, request_hold{{"hold"}, admission, hold, {group::seats(1, {seat})}});
    id.bytes.back() = static_cast<std::uint8_t>(++entries_);
    pay_hold pay{{"pay"}, admission, hold, id, payment_method::card, "tok"};
    if (!account.empty())
      pay = {{"pay"},
             admission,
             hold,
             id,
             payment_method::redirect,
             {},
             {account, account_mode::test},
             checkout_terms{"https://a.example/return", "https://a.example/", "Show", "en", 600s}};
    cluster.run(session, pay);
    provider.add(account, id, cluster.now.wall, payment_state::open, held.amount, metadata_of(seat));
    payment_report report{.ref = change(id).report.ref, .redirect_url = "https://pay.example/1"};
    if (!account.empty())
      settle(user, id, payment_state::open, report);
    if (completes) {
      if (!account.empty())
        cluster.run(session, payment_hint{id, account});
      settle(user, id, payment_state::authorised);
      settle(user, id, payment_state::captured);
      change(id).state = payment_state::captured;
    }
    pass(100ms);
    return id;
  }

  /// Answers the reservation's open charge.
  void settle(const std::string& user, const reservation_id& id, payment_state state,
              std::optional<payment_report> report = std::nullopt) {
    auto open = std::find_if(cluster.charges.rbegin(), cluster.charges.rend(),
                             [&](const charge& c) { return c.reservation == id; });
    REQUIRE(open != cluster.charges.rend());
    cluster.run(entity_ref::of_session(group::number, user),
                charge_settled{id, open->step, open->attempt, charge_outcome::done, {}, state, std::move(report)});
  }

  booking booking_of(const reservation_id& id) {
    stamp_records();
    auto sale = snapshot();
    REQUIRE(sale->records.book.find(id) != nullptr);
    return *sale->records.book.find(id);
  }

  void pass(milliseconds time, milliseconds step = 100ms) {
    for (; time > 0ms; time -= step) {
      stamp_records();
      cluster.pass(step);
      if (to_ms(cluster.now.log) / 1'000 != to_ms(cluster.now.log - step) / 1'000)
        feed(observe());
      else if (machine_->is_busy())
        feed(tick{});
      while (!calls_.empty()) {
        auto call = std::move(calls_.front());
        calls_.pop_front();
        std::visit([this](const auto& c) { this->perform(c); }, call);
      }
    }
  }

  result<std::shared_ptr<const sale_report>> try_reconcile(bool repairs = false,
                                                           std::vector<std::string> accepted = {}) {
    pass(100ms);
    answer_.reset();
    feed(observe());
    feed(operator_request{1, group::number, repairs, std::move(accepted), "seen", "night"});
    for (int steps = 0; !answer_ && steps < 3'000; ++steps)
      pass(100ms);
    REQUIRE(answer_);
    return answer_->report;
  }

  sale_report reconcile(bool repairs = false, std::vector<std::string> accepted = {}) {
    auto report = try_reconcile(repairs, std::move(accepted));
    INFO((report ? "" : report.why().detail));
    REQUIRE(report);
    return **report;
  }

  /// The ids of the mismatches that `reconcile` lists.
  std::vector<std::string> listed(bool repairs = false, std::vector<std::string> accepted = {}) {
    std::vector<std::string> ids;
    for (auto& m : reconcile(repairs, std::move(accepted)).mismatches)
      ids.push_back(std::move(m.id));
    return ids;
  }

  bool has_logged(std::string_view text) const {
    return std::ranges::any_of(log, [&](const auto& line) { return line.find(text) != std::string::npos; });
  }

  template <class Command>
  std::size_t sent() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(session_calls, [](const auto& c) { return std::holds_alternative<Command>(c.message); }));
  }

private:
  reservation_id next_id(event_number event, ticket_number entry = {}) {
    return make_routed_id<reservation_id>(slot_of(event), event, {static_cast<std::uint8_t>(++ids_)}, entry);
  }

  std::string metadata_of(seat_index seat) { return payment_metadata(sale(), placed(), {{{1}, false, {{seat}}}}); }

  void stamp_records() { times_.resize(cluster.facts.size(), cluster.now.wall); }

  observation observe() {
    auto board = std::find_if(cluster.publications.rbegin(), cluster.publications.rend(),
                              [](const auto& p) { return std::holds_alternative<board_update>(p); });
    auto status = status_of(cluster.the_event().head().placement.placed, std::get<board_update>(*board));
    status.sale_key = sale_key;
    return {std::make_shared<catalogue_update>(catalogue),
            {{{}, false, false, provider.lag}, {"stripe", true, true, provider.lag}},
            {status},
            backup_end};
  }

  std::shared_ptr<const sale_snapshot> snapshot() {
    auto sale = std::make_shared<sale_snapshot>();
    sale->placed = cluster.the_event().head().placement.placed;
    sale->found = found();
    for (std::size_t i = 0; i < records_seen.value_or(cluster.facts.size()); ++i)
      sale->records.take(times_[i], cluster.facts[i]);
    for (const auto& seat : cluster.block(1).state().seats)
      sale->stock[{1}].seats.push_back(seat.status);
    if (!records_seen) {
      sale->extra_seats = static_cast<std::int64_t>(cluster.the_event().head().sales.sold) - sale->records.book.sold;
      sale->extra_revenue = cluster.the_event().head().sales.revenue - sale->records.book.revenue;
    }
    return sale;
  }

  void feed(const input& in) {
    outputs out;
    machine_->on({host_time{cluster.now.log.time_since_epoch()}, cluster.now.wall}, in, out);
    for (auto& call : out)
      calls_.push_back(std::move(call));
  }

  void perform(const list_call& c) { feed(page_listed{c, provider.list(c.account, c.query, cluster.now.wall)}); }

  void perform(const read_call& c) { feed(payment_read{c, provider.read(c)}); }

  void perform(const snapshot_call& c) {
    stamp_records();
    feed(snapshot_taken{c.from, snapshot()});
  }

  void perform(const barrier_call& c) {
    feed(replied{c.from, is_confirmed_leader ? reply{done{}} : refusal{errc::node_not_ready, {}, {}}});
  }

  void perform(const event_call& c) {
    if (const auto* query = std::get_if<ask_owner>(&c.message))
      return feed(replied{c.from, cluster.the_event().ask(cluster.now, *query)});
    feed(replied{c.from, *cluster.run(show, std::visit([](const auto& m) { return any_message{m}; }, c.message))});
  }

  void perform(const session_call& c) {
    session_calls.push_back(c);
    if (const auto* query = std::get_if<ask_reservation>(&c.message))
      return feed(replied{c.from, cluster.of(c.user).ask(cluster.now, *query)});
    auto message = std::visit([](const auto& m) { return any_message{m}; }, c.message);
    feed(replied{c.from, *cluster.run(entity_ref::of_session(group::number, c.user), message)});
  }

  void perform(const catalogue_call& c) {
    catalogue_calls.push_back(c.message);
    feed(replied{c.from, done{}});
  }

  void perform(const request_answered& a) { answer_.emplace(a); }

  void perform(const restore_secured&) { is_secured = true; }

  void perform(const log_line& line) { log.push_back(line.text); }

  std::optional<reconciler> machine_;
  std::deque<output> calls_;
  std::vector<wall_time> times_; // of the records
  std::optional<request_answered> answer_;
  unsigned ids_ = 0;
  unsigned entries_ = 0; // in the queue: each purchase is by a new user
};

inline std::string id_of(const std::string& kind, const reservation_id& id) {
  return kind + "-" + to_text(id);
}

using ids = std::vector<std::string>;

} // namespace sluice::test
