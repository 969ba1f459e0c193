#include "audit/reconciler.hpp"

#include "auth/order_proof.hpp"
#include "codec/document.hpp"
#include "codec/times.hpp"
#include "core/wall_clock.hpp"
#include "rpc/request_id.hpp"
#include "views/views.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <ctime>

namespace sluice::node {

namespace {

domain::board_update figures_of(const http::event_view& event) {
  return event.with_board([](const http::serving_board& b) { return b.figures(); });
}

std::chrono::nanoseconds thread_cpu() {
  timespec used{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds{used.tv_sec} + std::chrono::nanoseconds{used.tv_nsec};
}

std::optional<error> error_in(const domain::reply& reply) {
  const auto* refused = std::get_if<domain::refusal>(&reply);
  return refused != nullptr ? std::optional{error{refused->why, refused->detail}} : std::nullopt;
}

/// What only the provider can show stands until it lists its payments again.
domain::mismatches summary_of(const comparison& c, const domain::mismatches& before) {
  auto found = c.is_blind() && before.with_provider ? before : domain::mismatches{};
  std::set<block_number> stopped{found.stopped.begin(), found.stopped.end()};
  for (const auto& m : c.mismatches) {
    stopped.insert(m.stops.begin(), m.stops.end());
    found.with_provider = found.with_provider || m.reservation;
    if (found.first.empty())
      found.first = m.detail;
  }
  found.count = std::max(found.count, static_cast<std::uint32_t>(c.mismatches.size()));
  found.stopped.assign(stopped.begin(), stopped.end());
  return found;
}

/// Where the provider answered only once, that comparison stands.
comparison seen_twice(comparison first, comparison second) {
  if (first.is_blind() != second.is_blind())
    return std::move(second.is_blind() ? first : second);
  auto key_of = [](const mismatch& m) { return std::pair{m.reservation ? m.id : std::string{m.kind}, m.stops}; };
  std::set<decltype(key_of({}))> seen;
  for (const auto& m : first.mismatches)
    seen.insert(key_of(m));
  std::erase_if(second.mismatches, [&](const auto& m) { return !seen.contains(key_of(m)); });
  return second;
}

domain::mismatches all_in_doubt(const http::plan_view& plan) {
  domain::mismatches found{1, "seats may have been sold after the backup", {}, true};
  for (block_number block{1}; plan.has(block); ++block.value)
    found.stopped.push_back(block);
  return found;
}

constexpr const char* unchecked = "unchecked";
constexpr milliseconds restored_retry_delay{500};

/// Lists what stands from an earlier comparison, so that an operator can accept it although the provider is gone.
void add_unchecked(comparison& to, const http::event_view& event) {
  if (auto found = figures_of(event).found; to.is_blind() && found.with_provider)
    to.mismatches.push_back(
        {unchecked, "UNCHECKED",
         "cannot recheck an earlier mismatch without the payment provider's list: " + found.first,
         "wait for the provider; or remove the affected seats from the event's file, and accept the mismatch"});
}

std::string_view provider_word(const comparison& c) {
  if (c.provider == provider_list::outcome::listed && c.book.has_unlisted)
    return "PARTIAL";
  constexpr std::string_view words[] = {"COMPARED", "NO_LIST", "AWAY", "NOT_NEEDED"};
  return words[static_cast<std::size_t>(c.provider)];
}

void write_mismatches(codec::json_writer& w, const std::vector<mismatch>& all) {
  constexpr std::size_t most = 10'000;
  w.key("mismatches").begin_array();
  for (std::size_t i = 0; i < all.size() && i < most; ++i) {
    const auto& m = all[i];
    w.begin_object().field("id", m.id).field("kind", m.kind).field("detail", m.detail).field("remedy", m.remedy);
    w.field("repairable", m.mend != mismatch::repair::none).end_object();
  }
  w.end_array();
}

} // namespace

void reconciler::stop() {
  stopping_ = true;
  worker_.stop();
}

result<comparison> reconciler::compare(event_number event) {
  error elsewhere{errc::node_not_ready, "the event is changing its leader; try again"};
  auto feed = awaited<std::optional<event_feed>>(stopping_, [&](auto done) { parts_.feeds->find(event, done); });
  auto view = parts_.models->find(event);
  auto plan = view ? view->plan() : nullptr;
  if (!feed || !*feed || !plan || figures_of(*view).sale_key == 0)
    return elsewhere;
  auto& first = checked_[event].first;
  if (auto& facts = **feed; facts.since == 0 && facts.before.empty())
    facts.since = first;
  try {
    auto made = compare_sale(**feed, *view, *plan, provider_);
    first = made.first;
    return parts_.leads(event) && !stopping_ ? result<comparison>{std::move(made)} : elsewhere;
  } catch (const std::exception& e) {
    return error{errc::node_not_ready, std::string{e.what()} + "; try again"};
  }
}

result<comparison> reconciler::check(event_number event) {
  checked_[event].at = clock::now();
  auto view = parts_.models->find(event);
  auto made = compare(event);
  auto plan = view ? view->plan() : nullptr;
  if (!made || !plan)
    return made;
  auto before = figures_of(*view).found;
  if (summary_of(*made, before) == before)
    return made;
  // A leader that was just deposed, or an event that just moved, shows differences that are none: a change has to be seen twice.
  // A leader that was paused can compare twice before it learns of its successor. Any query prevents that, because only a
  // leader that a majority confirms answers one.
  auto unconfirmed =
      error_in(parts_.commands->send(entity_ref::of_event(event), domain::ask_ticket{{}, ticket_number{1}}));
  if (unconfirmed && unconfirmed->code != errc::ticket_unknown)
    return *unconfirmed;
  auto again = compare(event);
  if (!again)
    return again;
  made = seen_twice(std::move(*made), std::move(*again));
  auto found = summary_of(*made, before);
  if (auto failed = tell(event, found))
    return *failed;
  if (found.count > 0)
    spdlog::error("sale.mismatch event={0} count={1} stopped-blocks={2}: {3}; see `sluicectl reconcile {0}`",
                  plan->definition().id, found.count, found.stopped.size(), found.first);
  return made;
}

std::optional<error> reconciler::tell(event_number event, const domain::mismatches& found) const {
  return error_in(
      parts_.commands->send(entity_ref::of_event(event), domain::note_mismatches{found, rpc::new_request_id()}));
}

void reconciler::look() {
  worker_.run(
      [this] {
        check_due(false);
        check_due(true);
      },
      1);
}

void reconciler::check_due(bool closed) {
  constexpr int rest_factor = 50;
  constexpr int closed_factor = 30; // nothing can be sold twice there
  auto now = clock::now();
  if (now < rests_until_[closed])
    return;
  std::erase_if(checked_, [&](const auto& known) { return !parts_.models->find(known.first); });
  std::multimap<clock::time_point, event_number> due;
  for (const auto& event : parts_.models->all()) {
    auto last = checked_[event->number()].at;
    bool is_closed = event->with_board(
        [](const http::serving_board& b) { return b.figures().phase == domain::event_phase::closed; });
    auto plan = event->plan();
    if (auto at = last + parts_.every * (is_closed ? closed_factor : 1);
        is_closed == closed && at <= now && plan && plan->definition().sells() && parts_.leads(event->number()))
      due.emplace(at, event->number());
  }
  auto used = thread_cpu();
  for (auto next = due.begin(); next != due.end() && clock::now() - now < milliseconds{200}; ++next)
    (void)check(next->second); // one that fails is due again
  rests_until_[closed] = clock::now() + (thread_cpu() - used) * rest_factor;
}

bool reconciler::check_restored(const http::event_view& event, bool has_unlisted, clock::time_point until) {
  using outcome = provider_list::outcome;
  auto plan = event.plan();
  // A closed event can wait for the periodic comparison, unless that cannot see what is missing.
  if (!plan || !has_payments(event, *plan) || (figures_of(event).phase == domain::event_phase::closed && !has_unlisted))
    return true;
  const auto& id = plan->definition().id;
  auto ask = [&]() -> std::pair<outcome, std::string> {
    auto made = check(event.number());
    if (!made)
      return {outcome::away, made.why().detail};
    // A proxy also answers 404 while the provider behind it is down.
    if (made->provider == outcome::not_offered && !provider_.answers_inquiries(event.number()))
      return {outcome::away, "it returns neither its payment list nor single payments"};
    return {made->provider, made->provider_failure};
  };
  auto answer = ask();
  while (answer.first == outcome::away && clock::now() < until && !stopping_) {
    std::this_thread::sleep_for(restored_retry_delay);
    answer = ask();
  }
  if (answer.first == outcome::not_offered)
    spdlog::warn(
        "sale.not-compared event={0}: the payment provider did not list its payments, so seats that were sold after the backup "
        "are on sale again; close the event until you have compared them",
        id);
  if (answer.first == outcome::not_offered || (answer.first != outcome::away && !has_unlisted))
    return true;
  auto doubt = all_in_doubt(*plan);
  if (has_unlisted)
    doubt.first = unlisted_payments(*plan).detail; // every later comparison finds it in the event's facts
  if (auto failed = tell(event.number(), doubt)) {
    spdlog::warn("sale.stop-failed event={}: {}; the node retries, and is not ready until then", id, failed->detail);
    return false;
  }
  if (has_unlisted)
    spdlog::error("sale.stopped event={0}: {1}; see `sluicectl reconcile {0}`", id, doubt.first);
  else
    spdlog::error("sale.stopped event={0}: nothing is sold until the payment provider has listed what was paid after "
                  "the backup ({1}); see `sluicectl reconcile {0}`",
                  id, answer.second);
  return true;
}

bool reconciler::has_compared_all(bool has_unlisted) {
  auto compare_all = [this, has_unlisted] {
    auto until = clock::now() + std::chrono::seconds{5}; // an operator must get at a node whose provider is gone
    for (const auto& event : parts_.models->all())
      while (!check_restored(*event, has_unlisted, until) && parts_.models->find(event->number())) {
        if (stopping_)
          return;
        std::this_thread::sleep_for(restored_retry_delay);
      }
    has_compared_all_ = true;
  };
  if (!has_begun_all_.exchange(true))
    worker_.run(compare_all);
  return has_compared_all_;
}

void reconciler::answer(const http::sale_request& asked, const on_report& done) {
  constexpr std::size_t waiting_max = 20;
  if (!worker_.run(
          [this, asked, done] {
            done(asked.task == http::sale_task::certificate ? certify(asked.event) : reconcile(asked));
          },
          waiting_max))
    done(error{errc::overloaded, "too many comparisons are waiting"});
}

std::optional<error> reconciler::settle(const http::sale_request& asked, const mismatch& m, bool repairs) {
  domain::settle_mismatch command{m.id, repairs ? "repaired" : "accepted",
                                  m.detail + ": " + (repairs ? m.remedy : asked.reason), asked.by,
                                  rpc::new_request_id()};
  if (repairs && m.mend == mismatch::repair::book) {
    command.reservation = m.reservation;
    command.parts = m.parts;
    command.amount = m.amount;
  }
  auto failed = error_in(parts_.commands->send(entity_ref::of_event(asked.event), command)); // the audit first
  if (failed || !repairs || m.mend != mismatch::repair::cancel)
    return failed;
  return error_in(
      parts_.commands->send(entity_ref::of_session(asked.event, m.user),
                            domain::cancel_reservation{.reservation = *m.reservation, .by_operator = true}));
}

result<std::string> reconciler::reconcile(const http::sale_request& asked) {
  auto view = parts_.models->find(asked.event);
  if (!view)
    return error{errc::event_unknown, {}};
  auto made = check(asked.event);
  if (made && asked.repairs)
    made = compare(asked.event); // with the blocks stopped, so that free seats stay free
  if (!made)
    return made.why();
  add_unchecked(*made, *view);
  for (const auto& id : asked.accepted)
    if (std::none_of(made->mismatches.begin(), made->mismatches.end(), [&](const auto& m) { return m.id == id; }))
      return error{errc::not_found, "there is no mismatch with that id, and nothing was done; compare again"};
  std::size_t settled = 0;
  for (const auto& m : made->mismatches) {
    bool accepts = std::find(asked.accepted.begin(), asked.accepted.end(), m.id) != asked.accepted.end();
    if (!accepts && (!asked.repairs || m.mend == mismatch::repair::none))
      continue;
    auto failed = settle(asked, m, !accepts);
    if (!failed && m.id == unchecked) {
      auto left = summary_of(*made, {});
      failed = tell(asked.event, left.stopped.empty() ? domain::mismatches{} : left);
    }
    if (failed)
      return error{failed->code, "after " + std::to_string(settled) + " mismatches were settled: " + failed->detail};
    ++settled;
  }
  if (settled > 0)
    made = check(asked.event);
  if (made && settled > 0)
    add_unchecked(*made, *view);
  auto plan = view->plan();
  if (!made || !plan)
    return made ? error{errc::event_unknown, {}} : made.why();
  auto found = figures_of(*view).found;
  std::string text;
  codec::json_writer w{text};
  w.begin_object()
      .field("event", plan->definition().id)
      .field("ok", found.count == 0 && made->provider != provider_list::outcome::away);
  w.field("reservations", made->book.all().size())
      .field("provider", provider_word(*made))
      .field("settled", settled)
      .key("stopped")
      .begin_array();
  for (auto block : found.stopped)
    w.string(plan->block(block).id);
  w.end_array();
  write_mismatches(w, made->mismatches);
  w.end_object();
  return text;
}

result<std::string> reconciler::certify(event_number event) {
  auto view = parts_.models->find(event);
  auto plan = view ? view->plan() : nullptr;
  auto secrets = parts_.secrets();
  if (!plan || !secrets)
    return error{errc::node_not_ready, "the event's leader is starting; try again"};
  auto stock = http::stock_of(*view, *plan);
  if (auto board = figures_of(*view);
      board.phase != domain::event_phase::closed || stock.held > 0 || board.charges_open > 0)
    return error{errc::event_in_sale,
                 board.phase != domain::event_phase::closed
                     ? "the sale is not over: close the event, and wait for its holds and payments to end"
                     : "the sale is not over: wait for its last holds and payments to end"};
  auto made = check(event);
  if (!made)
    return made.why();
  if (figures_of(*view).found.count > 0)
    return error{errc::action_not_allowed, "the sale has mismatches; see `sluicectl reconcile`"};
  if (made->provider == provider_list::outcome::away)
    return error{errc::node_not_ready, "the payment provider does not answer; try again when it does"};
  std::pair<std::uint64_t, std::int64_t> refunded;
  for (const auto& b : made->book.all())
    if (b.last.state == domain::reservation_state::refunded || b.last.state == domain::reservation_state::cancelled)
      refunded = {refunded.first + b.last.seats, refunded.second + b.last.amount};
  // A seat that was kept by force and its withheld twin are one chair.
  auto capacity = std::max<std::uint64_t>(plan->definition().capacity(), stock.available + stock.confirmed);
  std::string claims;
  codec::json_writer w{claims};
  w.begin_object()
      .field("iss", secrets->cluster_id)
      .field("certifies", "end of sale")
      .field("event", plan->definition().id);
  w.field("at", codec::to_text(wall_now())).field("capacity", capacity).field("sold", made->book.sold);
  w.field("refunded", refunded.first).field("oversold", made->recount.oversold).field("revenue", made->book.revenue);
  w.field("refundedAmount", refunded.second)
      .field("currency", plan->definition().currency)
      .field("provider", provider_word(*made));
  w.field("acceptedMismatches", made->book.accepted.size()).field("seal", to_text(made->recount.seal)).end_object();
  std::string text;
  codec::json_writer{text}
      .begin_object()
      .key("claims")
      .raw(claims)
      .field("statement", http::signed_statement(*secrets->keys, claims))
      .end_object();
  return text;
}

} // namespace sluice::node
