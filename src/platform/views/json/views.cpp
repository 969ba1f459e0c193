#include "platform/views/json/views.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/payment/payment_outcome.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "formats/event_file/event_file_phases.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"
#include "formats/languages/event_languages.hpp"
#include "platform/views/event_stock.hpp"
#include "platform/views/json/change_view.hpp"
#include "platform/views/json/item_view.hpp"
#include "platform/views/json/open_money_view.hpp"
#include "platform/views/json/sale_settings_view.hpp"
#include "platform/views/json/sale_window_view.hpp"
#include "platform/views/json/settlement_view.hpp"

#include <algorithm>
#include <map>

namespace sluice::views {

namespace {

void count(domain::stock_counts& counts, domain::seat_status status) {
  switch (status) {
  case domain::seat_status::available:
    ++counts.available;
    return;
  case domain::seat_status::held:
  case domain::seat_status::pinned:
    ++counts.held;
    return;
  case domain::seat_status::confirmed:
    ++counts.confirmed;
    return;
  case domain::seat_status::blocked:
    ++counts.blocked;
    return;
  }
}

/// `by_shop`: only the shop can cancel, since it has the money.
void write_cancel_deadline(json::json_writer& w, const domain::event_definition& d, bool by_shop) {
  auto deadline = d.cancel_deadline();
  w.field("cancelUntil", deadline && !by_shop ? json::to_text(*deadline) : "never");
}

void write_payment_offer(json::json_writer& w, const domain::event_definition& d, const payment_offer& payment) {
  w.key("payment").begin_object().field("method", word_of(payment.method)).field("test", payment.is_test);
  if (!d.checkout_url.empty())
    w.field("checkoutUrl", d.checkout_url);
  w.end_object();
}

void write_unless_empty(json::json_writer& w, std::string_view name, std::string_view text) {
  if (!text.empty())
    w.field(name, text);
}

void write_operator_details(json::json_writer& w, const domain::reservation_reply& r) {
  write_split(w, split_of(r));
  write_open_items(w, r.reservation, r.refunds, open_items_of(r.reservation.event(), r));
  if (r.dispute_amount > 0)
    w.field("disputedAmount", r.dispute_amount);
  if (r.amount > 0 && !domain::is_paid_outside(r.method))
    w.field("account", r.account.name.empty() ? "default" : r.account.name);
  if (r.account.mode != domain::account_mode::unknown)
    w.field("mode", word_of(r.account.mode));
  write_unless_empty(w, "providerCheckoutId", r.ref.checkout);
  write_unless_empty(w, "providerPaymentId", r.ref.payment);
}

ticket_view view_of(const serving_board& board, ticket_number ticket, const queue_standing& standing) {
  const auto& f = board.figures();
  ticket_view v;
  v.ticket = ticket;
  v.state = f.phase == domain::event_phase::closed ? domain::ticket_state::expired : domain::ticket_state::waiting;
  v.users_ahead = standing.users_ahead;
  v.waiting = standing.is_slowed ? f.waiting : board.waiting_ahead();
  v.wait = standing.wait;
  v.version = board.version();
  v.phase = f.phase;
  v.text = f.text;
  v.is_away = standing.is_away;
  v.is_standby = standing.is_standby;
  v.is_slowed = standing.is_slowed;
  v.is_due = standing.is_due;
  v.claim_window_seconds = f.admission.claim_window_seconds;
  v.kept_away_seconds = f.keeps_turns ? f.admission.kept_away_seconds() : 0;
  v.in_draw = standing.in_draw;
  v.opens_at = board.opens_at();
  return v;
}

/// What the buyer has got back, or is about to.

} // namespace

domain::stock_counts stock_of(const event_view& event, const plan_view& plan) {
  return event_stock{event, plan}.admissions();
}

// ---- tickets ---------------------------------------------------------------------------------------------------------

void write_wait(json::json_writer& w, const wait_estimate& wait) {
  w.key("estimatedWaitSeconds").begin_object().field("min", wait.min_seconds).field("max", wait.max_seconds);
  if (wait.unknown)
    w.field("unknown", word_of(*wait.unknown));
  else
    w.field("likely", wait.likely_seconds);
  w.end_object();
}

std::optional<ticket_view> look_up(const event_view& event, ticket_number ticket) {
  return event.with_board(
      [&](const serving_board& board) { return look_up(board, ticket, event.clock().steady(), event.clock().wall()); });
}

std::optional<ticket_view> look_up(const serving_board& board, ticket_number ticket, steady_time now, wall_time wall) {
  auto standing = board.standing_of(ticket, now, wall);
  return standing ? std::optional{view_of(board, ticket, *standing)} : std::nullopt;
}

std::string_view state_word(const ticket_view& v) {
  if (v.state != domain::ticket_state::waiting)
    return word_of(v.state);
  return v.is_away ? "AWAY" : v.is_standby ? "STANDBY" : word_of(v.state);
}

ticket_view combine(const event_view& event, const domain::ticket_reply& reply, log_index version) {
  bool board_agrees = false;
  auto v = event.with_board([&](const serving_board& board) {
    if (reply.state != domain::ticket_state::waiting)
      return view_of(board, reply.ticket, {});
    auto now = event.clock().steady();
    auto wall = event.clock().wall();
    auto standing = board.standing_of(reply.ticket, now, wall);
    board_agrees = standing.has_value();
    if (reply.is_missed)
      standing = board.standing_of_next(now, wall);
    if (!standing && reply.ticket > board.figures().last_ticket) // the answer overtook the board
      standing = board.standing_of_newcomer(now, wall, reply.overflow_lane);
    return view_of(board, reply.ticket, standing.value_or(queue_standing{}));
  });
  v.state = reply.state;
  v.ends = reply.ends;
  v.reason = reply.reason;
  v.is_missed = reply.is_missed;
  if (v.state == domain::ticket_state::waiting && v.phase == domain::event_phase::closed)
    v.state = domain::ticket_state::expired;
  // The board can overtake the reply, whose state may have ended by the board's version.
  v.version = board_agrees || v.state != reply.state ? std::max(v.version, version) : version;
  return v;
}

std::uint32_t poll_after_ms(const ticket_view& v) {
  if (v.state == domain::ticket_state::admitted || v.state == domain::ticket_state::active)
    return 5'000;
  if (v.state != domain::ticket_state::waiting)
    return 30'000;
  if (v.is_away)
    return 1'000; // by then it is back
  auto wait = std::uint64_t{v.wait.soonest_seconds} * 1000 / 4;
  auto base = static_cast<std::uint32_t>(std::clamp<std::uint64_t>(wait, 1'000, 20'000));
  return base + static_cast<std::uint32_t>(mix(v.ticket.value) % (base / 4));
}

milliseconds recheck_after(const ticket_view& v, std::chrono::steady_clock::duration unchanged_for) {
  bool is_dormant = v.is_missed && (v.state == domain::ticket_state::admitted || v.wait.unknown);
  // No slot may come and go between two questions.
  milliseconds most{is_dormant ? std::clamp(v.claim_window_seconds, 1U, 20U) * 500 : 500};
  return std::clamp(std::chrono::duration_cast<milliseconds>(unchanged_for / 2), milliseconds{500}, most);
}

std::string etag_of(const ticket_view& v) {
  std::string tag;
  tag.reserve(48);
  for (auto part : {static_cast<std::uint64_t>(v.state), static_cast<std::uint64_t>(v.users_ahead),
                    static_cast<std::uint64_t>(v.phase), hash_of(v.text) & 0xFFFF}) {
    tag += tag.empty() ? '"' : '-';
    tag += std::to_string(part);
  }
  if (v.is_away || v.is_standby)
    tag += v.is_due ? 'd' : v.is_away ? 'a' : 's';
  if (v.is_missed)
    tag += 'm';
  if (v.wait.unknown)
    tag += 'u' + std::to_string(static_cast<unsigned>(*v.wait.unknown));
  if (v.opens_at)
    tag += 'o' + std::to_string(to_ms(*v.opens_at));
  tag += '"';
  return tag;
}

void write_entry_fields(json::json_writer& w, const ticket_view& v, std::string_view token, std::string_view receipt) {
  bool waits = v.state == domain::ticket_state::waiting;
  w.field("state", state_word(v)).field("ticketNumber", v.ticket.value);
  w.field("position", waits ? v.users_ahead + 1 : 0).field("usersAhead", v.users_ahead);
  w.field("waitingUsers", v.waiting);
  write_wait(w, waits ? v.wait : wait_estimate{});
  if (waits && v.in_draw)
    w.field("inDraw", *v.in_draw);
  if (waits && v.is_slowed)
    w.field("slowed", true);
  if (waits && v.is_due)
    w.field("due", true);
  if (v.reason != domain::end_reason::none)
    w.field("endReason", word_of(v.reason));
  if (v.opens_at)
    w.field("opensAt", json::to_text(*v.opens_at));
  w.field("pollAfterMs", poll_after_ms(v)).field("phase", word_of(v.phase));
  if (v.ends != wall_time{}) {
    auto ends = json::to_text(v.ends);
    if (v.state == domain::ticket_state::admitted)
      w.field("claimBefore", ends);
    if (!is_terminal(v.state))
      w.field("expiresAt", ends);
  }
  if (!v.text.empty())
    w.field("message", v.text);
  if (v.groups)
    write_buyer_groups(w, *v.groups);
  if (!token.empty())
    w.field("token", token);
  if (!receipt.empty())
    w.field("receipt", receipt).field("logIndex", v.joined_in);
  w.field("version", v.version);
}

// ---- events ----------------------------------------------------------------------------------------------------------

/// The logo as an address that changes with it.
void write_organiser(json::json_writer& w, const domain::event_definition& d) {
  const auto& o = d.organiser;
  if (o == domain::organiser_look{} && d.seller == domain::organiser_details{})
    return;
  w.key("organiser").begin_object().field("name", o.name);
  if (!o.colour.empty())
    w.field("colour", o.colour);
  if (!o.logo.empty())
    w.field("logo", "/api/v1/events/" + d.id + "/logo?v=" + std::to_string(hash_of(o.logo) & 0xFFFF'FFFF));
  event_file::write_seller(w, d.seller);
  w.end_object();
}

std::string status_json(const event_view& event, const plan_view& plan) {
  auto total = stock_of(event, plan);
  std::string text;
  event.with_board([&](const serving_board& board) {
    const auto& f = board.figures();
    json::json_writer w{text};
    w.begin_object().field("phase", word_of(f.phase)).field("nowServing", f.now_serving.value);
    w.field("lastTicket", f.last_ticket.value)
        .field("waitingUsers", board.waiting_ahead())
        .field("activeUsers", f.active);
    w.field("usersPerMinute", f.admission.users_per_minute).field("maxActiveUsers", f.admission.max_active_users);
    write_wait(w, board.standing_of_newcomer(event.clock().steady(), event.clock().wall()).wait);
    if (board.slowed() > 0)
      w.field("slowedUsers", board.slowed());
    if (board.is_suspended())
      w.field("suspended", true);
    if (auto opens = board.opens_at())
      w.field("opensAt", json::to_text(*opens));
    if (!f.phase_id.empty())
      w.field("currentPhase", f.phase_id);
    if (f.servable > 0)
      w.field("standbyFrom", f.servable);
    if (plan.definition().shows_order() && !f.order_statement.empty())
      w.field("orderStatement", f.order_statement);
    w.key("availability").begin_object();
    write_counts(w, total);
    w.end_object().field("message", f.text).field("asOf", json::to_text(board.as_of()));
    w.field("version", board.version()).end_object();
  });
  return text;
}

const std::string& category_id(const plan_view& plan, std::uint32_t number) {
  static const std::string none; // a hold may refer to a newer definition than this node has
  const auto& ids = plan.placed().categories;
  return number < ids.size() ? ids[number] : none;
}

std::string availability_json(const event_view& event, const plan_view& plan) {
  std::vector<domain::stock_counts> by_number(plan.placed().categories.size());
  domain::stock_counts elsewhere; // categories that this node's plan does not have
  auto counts_of = [&](std::uint32_t category) -> domain::stock_counts& {
    return category < by_number.size() ? by_number[category] : elsewhere;
  };
  std::string blocks;
  std::string areas;
  json::json_writer in_blocks{blocks};
  json::json_writer in_areas{areas};
  in_blocks.begin_array();
  in_areas.begin_array();
  log_index version = 0;
  auto shared = plan.layout().capacities().empty() ? std::nullopt : std::optional{event_stock{event, plan}};
  auto allotted = shared ? shared->allotted(plan) : std::vector<domain::stock_counts>{};
  for (const auto& block : plan.placed().blocks) {
    domain::stock_counts counts;
    domain::area_shares reserved;
    event.with_block(block.number, [&](const block_view& b) {
      bool is_shared = shared && !plan.layout().capacities_of(block.number).empty();
      counts = is_shared ? shared->of(block.number) : plan.listed(block.number, b.counts);
      reserved = b.reserved;
      version = std::max(version, b.version);
      if (block.area)
        counts_of(block.category) += is_shared ? allotted[block.number.value - 1] : b.counts;
      else if (auto sole = plan.sole_category(block.number); sole && b.seats.size() == block.seats.size())
        counts_of(*sole) += b.counts; // spares a pass over the seats
      else
        for (seat_index s = 0; s < b.seats.size() && s < block.seats.size(); ++s)
          if (!block.seats[s].retired || is_taken(b.seats[s]))
            count(counts_of(block.seats[s].category), b.seats[s]);
    });
    if (block.retired)
      continue;
    auto& w = block.area ? in_areas : in_blocks;
    w.begin_object().field("id", block.id);
    write_counts(w, counts);
    event_file::write_shares(
        w, reserved, [](wall_time t) { return json::to_text(t); }, "untaken");
    w.end_object();
  }
  in_blocks.end_array();
  in_areas.end_array();
  std::map<std::string_view, const domain::stock_counts*> by_category;
  for (std::uint32_t number = 0; number < by_number.size(); ++number)
    by_category.emplace(category_id(plan, number), &by_number[number]);
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("version", version).key("categories").begin_array();
  for (const auto& category : plan.definition().categories) {
    w.begin_object().field("id", category.id);
    write_counts(w, *by_category.at(category.id));
    w.end_object();
  }
  w.end_array().key("blocks").raw(blocks).key("areas").raw(areas);
  write_quotas(w, event, plan);
  w.end_object();
  return text;
}

namespace {

/// A block's wheelchair spaces and companion seats, by id.
std::map<std::string_view, domain::seat_kind> special_seats_of(const domain::event_definition& d, std::string_view id) {
  std::map<std::string_view, domain::seat_kind> kinds;
  for (const auto& section : d.sections)
    if (const auto* block = domain::find_by_id(section.blocks, id))
      for (const auto& row : block->rows)
        for (const auto& seat : row.seats)
          if (seat.kind != domain::seat_kind::standard)
            kinds.emplace(seat.id, seat.kind);
  return kinds;
}

} // namespace

std::string block_json(const event_view& event, const plan_view& plan, const domain::placed_block& block) {
  std::vector<domain::seat_status> statuses;
  log_index version = 0;
  domain::stock_counts counts;
  event.with_block(block.number, [&](const block_view& b) {
    statuses = b.seats;
    version = b.version;
    counts = plan.listed(block.number, b.counts);
  });
  auto kinds = special_seats_of(plan.definition(), block.id);
  std::string text;
  text.reserve(block.seats.size() * 96 + 128);
  json::json_writer w{text};
  w.begin_object().field("id", block.id).field("name", block.name).field("section", block.section);
  w.field("version", version);
  write_counts(w, counts);
  w.key("seats").begin_array();
  for (seat_index s = 0; s < block.seats.size(); ++s) {
    const auto& seat = block.seats[s];
    auto status = s < statuses.size() ? statuses[s] : domain::seat_status::available;
    bool is_kept = seat.kept && is_taken(status);
    if (seat.retired && !is_kept)
      continue;
    w.begin_object().field("id", seat.id).field("row", seat.row).field("number", seat.number);
    w.field("category", category_id(plan, seat.category)).field("status", word_of(status));
    if (auto kind = kinds.find(seat.id); kind != kinds.end())
      w.field("kind", domain::seat_kind_words[static_cast<std::size_t>(kind->second)]);
    if (is_kept || seat.withheld)
      w.field("conflict", is_kept ? "KEPT" : "WITHHELD");
    w.end_object();
  }
  w.end_array().end_object();
  return text;
}

/// The version alone would not do: one log entry can publish a block several times.
std::string block_revision(const event_view& event, block_number block) {
  std::string revision;
  event.with_block(block, [&](const block_view& b) {
    revision.append(std::to_string(b.version)).append(" ");
    revision.append(reinterpret_cast<const char*>(b.seats.data()), b.seats.size() * sizeof(domain::seat_status));
  });
  return revision;
}

namespace {

/// How much of the stock reconciliation keeps off sale; empty: nothing.
std::string_view stopped_part(const domain::mismatches& found, const domain::placed_event& placed) {
  if (found.stopped.empty())
    return {};
  auto sells = [&](const domain::placed_block& block) {
    return !block.retired && !std::binary_search(found.stopped.begin(), found.stopped.end(), block.number);
  };
  return std::any_of(placed.blocks.begin(), placed.blocks.end(), sells) ? "PART" : "ALL";
}

} // namespace

void write_event(json::json_writer& w, const event_view& event, const plan_view& plan, bool in_full,
                 const payment_offer& payment, bool with_all_names) {
  const auto& d = plan.definition();
  w.begin_object().field("id", d.id).field("name", d.name).field("venue", d.venue);
  w.field("startsAt", json::to_text(d.starts_at)).field("timeZone", d.time_zone).field("localDate", d.local_date);
  w.field("phase", event.with_board([](const serving_board& b) { return word_of(b.figures().phase); }));
  w.field("currency", d.currency).field("capacity", plan.capacity());
  if (event.is_cancelled())
    w.field("cancelled", true);
  if (event.with_board([](const serving_board& b) { return b.is_suspended(); }))
    w.field("suspended", true);
  if (auto stopped =
          event.with_board([&](const serving_board& b) { return stopped_part(b.figures().found, plan.placed()); });
      !stopped.empty())
    w.field("saleStopped", stopped);
  if (d.wording != domain::wording_style::tickets)
    w.field("wording", domain::wording_words[static_cast<std::size_t>(d.wording)]);
  for (auto [name, asset] : {std::pair{"descriptionUrl", &d.description}, {"pictureUrl", &d.picture}})
    if (!asset->digest.empty())
      w.field(name, "/api/v1/events/" + d.id + "/assets/" + asset->digest);
  event_file::write_series_link(w, d);
  languages::write_languages(w, d, in_full || with_all_names);
  if (!in_full) {
    w.end_object();
    return;
  }
  event.with_board([&](const serving_board& b) { write_sale_window(w, d, b.figures()); });
  write_cancel_deadline(w, d, d.pays_externally());
  write_payment_offer(w, d, payment);
  w.field("holdTtlSeconds", d.hold_ttl_seconds).field("limitPerUser", d.limit_per_user);
  w.field("identity", domain::word_of(d.identity));
  if (!d.provider.login.empty())
    w.field("login", d.provider.login);
  if (d.shows_order())
    w.field("receipts", true);
  if (takes_access_codes(d))
    w.field("accessCodes", true);
  bool counts_devices =
      std::any_of(d.limits.begin(), d.limits.end(), [](const auto& l) { return l.per == domain::limit_scope::device; });
  if (counts_devices || d.challenge != domain::challenge_policy::never)
    w.field("looksForRobots", true);
  if (d.gate != domain::gate_mode::off)
    w.field("gate", true).field("gateFailsOpen", d.gate_when_down == domain::gate_failure::open);
  write_organiser(w, d);
  write_sale_settings(w, d);
  w.key("categories").begin_array();
  for (const auto& c : d.categories) {
    w.begin_object().field("id", c.id).field("name", c.name).field("price", domain::with_fee(d, c, c.price));
    if (domain::is_extra_category(d, c))
      w.field("extra", true);
    event_file::write_category_rules(w, c);
    w.end_object();
  }
  w.end_array().key("sections").begin_array();
  for (const auto& section : d.sections) {
    w.begin_object().field("id", section.id).field("name", section.name).key("blocks").begin_array();
    for (const auto& block : section.blocks)
      w.begin_object()
          .field("id", block.id)
          .field("name", block.name)
          .field("capacity", block.seat_count())
          .end_object();
    w.end_array().end_object();
  }
  w.end_array().key("blocks").begin_array();
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      w.begin_object()
          .field("id", block.id)
          .field("name", block.name)
          .field("section", section.id)
          .field("place", plan.place_name(plan.find_place(block.id)->number))
          .field("capacity", block.seat_count())
          .end_object();
  w.end_array().key("areas").begin_array();
  for (const auto& area : d.areas) {
    w.begin_object().field("id", area.id).field("name", area.name);
    w.field("category", d.categories.at(area.category).id).field("capacity", area.capacity);
    write_area_settings(w, d, area);
    w.end_object();
  }
  w.end_array().end_object();
}

std::string event_revision(const event_view& event) {
  return event.with_board([](const serving_board& board) {
    const auto& f = board.figures();
    std::string revision{word_of(f.phase)};
    revision.append(f.raffle.replaced ? "+" : "-").append(f.phase_id);
    if (f.cancellation)
      revision += '!';
    if (board.is_suspended())
      revision += '?';
    for (auto block : f.found.stopped)
      revision.append(" ").append(std::to_string(block.value));
    return revision;
  });
}

void write_payment_figures(json::json_writer& w, const domain::board_update& figures) {
  w.field("checkoutsOpen", figures.checkouts_open).field("checkoutsTotal", figures.checkouts_total);
  w.field("refundsFailed", figures.refunds_failed).field("moneyOwed", figures.money_owed);
  w.field("payoutsDue", figures.payouts_due).field("payoutAmount", figures.payout_amount);
  w.field("rebookingsFailed", figures.rebookings_failed);
  write_open_money(w, figures.open);
  if (figures.admission_cap > 0)
    w.field("admissionCap", figures.admission_cap);
  if (const auto& c = figures.cancellation) {
    w.key("cancellation").begin_object().field("reason", c->reason).field("beganAt", json::to_text(c->began));
    w.field("seats", c->seats).field("amount", c->amount);
    w.field("seatsLeft", figures.sold).field("amountLeft", figures.revenue);
    w.field("finished", c->visited_all && figures.charges_open == 0).end_object();
  }
}

// ---- holds and reservations --------------------------------------------------------------------------------------------

void write_parts(json::json_writer& w, const plan_view& plan, const std::vector<domain::priced_part>& parts) {
  w.key("seats").begin_array();
  for (const auto& part : parts) {
    if (!plan.has(part.block))
      continue; // from a newer definition than this node has
    const auto& block = plan.block(part.block);
    for (const auto& seat : part.seats) {
      if (seat.seat >= block.seats.size())
        continue;
      const auto& placed = block.seats[seat.seat];
      w.begin_object().field("id", placed.id).field("block", block.id).field("row", placed.row);
      w.field("number", placed.number).field("category", category_id(plan, seat.category)).field("price", seat.price);
      w.end_object();
    }
  }
  w.end_array();
  auto area = std::find_if(parts.begin(), parts.end(), [&](const auto& p) { return p.area && plan.has(p.block); });
  if (area != parts.end())
    w.field("area", plan.block(area->block).id).field("quantity", area->quantity);
  if (needs_items(plan, parts))
    write_items(w, plan, parts);
}

void write_hold(json::json_writer& w, const plan_view& plan, const domain::hold_reply& h) {
  w.begin_object().field("holdId", to_text(h.hold));
  write_parts(w, plan, h.parts);
  w.field("amount", h.amount).field("currency", h.currency).field("state", "HELD");
  if (h.is_offer)
    w.field("offer", true);
  if (h.replaces)
    write_replaces(w, *h.replaces);
  w.field("expiresAt", json::to_text(h.expires)).field("expiresInSeconds", (h.expires_in_ms + 999) / 1000);
  w.end_object();
}

void write_split(json::json_writer& w, const domain::payment_split& split) {
  w.field("refundableAmount", std::max<std::int64_t>(split.revenue(), 0));
  w.key("split").begin_object().field("tickets", split.tickets).field("refunded", split.refunded);
  w.field("owed", split.owed).field("kept", split.kept).field("moved", split.moved);
  w.field("credited", split.credited).field("withheld", split.withheld).end_object();
}

void write_other_amounts(json::json_writer& w, const domain::refund_record& refund) {
  for (auto [name, amount] : {std::pair{"moved", refund.moved},
                              {"credited", refund.credited},
                              {"withheld", refund.withheld},
                              {"assigned", refund.assigned},
                              {"unassigned", refund.unassigned}})
    if (amount != 0)
      w.field(name, amount);
  if (refund.is_waiting())
    w.field("waiting", true);
  if (refund.is_forwarded)
    w.field("forwarded", true);
  write_unless_empty(w, "forwardedFrom", refund.forwarded_from);
}

void write_refund(json::json_writer& w, const plan_view& plan, const reservation_id& reservation,
                  const std::optional<domain::box_office_sale>& sale, const domain::refund_record& refund,
                  detail_level level) {
  w.begin_object().field("id", domain::refund_id(reservation, refund));
  w.field("number", refund.number).field("amount", refund.amount);
  w.field("state", word_of(refund.state)).field("source", word_of(refund.source));
  if (refund.replaced_by != 0)
    w.field("replacedBy", refund.replaced_by);
  write_parts(w, plan, refund.parts);
  if (refund.rebooked_to)
    w.field("rebookedTo", to_text(*refund.rebooked_to));
  write_other_amounts(w, refund);
  if (refund.payout && !refund.is_unpaid())
    w.field("paidOutAt", json::to_text(refund.payout->at));
  if (level == detail_level::operators) {
    if (refund.payout)
      w.field("paidOutBy", refund.payout->by);
    write_unless_empty(w, "reason", refund.reason);
    write_unless_empty(w, "by", refund.by);
    write_unless_empty(w, "failure", refund.failure);
    write_settlement(w, sale, refund);
    write_unless_empty(w, "providerId", refund.provider_id);
  }
  w.field("createdAt", json::to_text(refund.created)).end_object();
}

void write_box_office(json::json_writer& w, const domain::box_office_sale& sale, detail_level level) {
  w.key("boxOffice").begin_object().field("payment", word_of(sale.paid_by));
  if (sale.is_unpaid)
    w.field("unpaid", true);
  if (sale.received)
    w.field("paidAt", json::to_text(sale.received->at));
  if (sale.received_as)
    w.field("paidBy", word_of(*sale.received_as));
  if (sale.original)
    w.field("originalPayment", word_of(*sale.original));
  if (level == detail_level::operators) {
    w.field("ignoreLimits", sale.ignores_limits);
    write_overrides(w, sale.overrides);
    write_unless_empty(w, "by", sale.by);
    write_unless_empty(w, "reason", sale.reason);
  }
  w.end_object();
}

void write_reservation_fields(json::json_writer& w, const plan_view& plan, const domain::reservation_reply& r,
                              detail_level level) {
  w.field("reservationId", to_text(r.reservation)).field("holdId", to_text(r.hold));
  w.field("bookingNumber", domain::booking_number_of(r.reservation));
  w.field("event", plan.definition().id).field("state", word_of(r.state));
  w.field("paymentPending", is_payment_pending(r));
  write_unless_empty(w, "reason", r.reason);
  if (r.method != domain::payment_method::free)
    w.field("method", word_of(r.method));
  if (r.box_office)
    write_box_office(w, *r.box_office, level);
  if (r.is_from_selection)
    w.field("fromSelection", true);
  write_unless_empty(w, "redirectUrl", r.redirect_url);
  if (r.pay_before)
    w.field("payBefore", json::to_text(*r.pay_before));
  write_unless_empty(w, "orderId", r.order_id);
  if (r.silent_since)
    w.field("providerSilentSince", json::to_text(*r.silent_since));
  if (r.state == domain::reservation_state::confirmed)
    write_cancel_deadline(w, plan.definition(), domain::is_paid_outside(r.method));
  write_parts(w, plan, r.parts);
  w.field("amount", r.amount).field("currency", r.currency);
  if (!r.refunds.empty()) {
    if (r.parts.size() == 1 && r.parts.front().area && !needs_items(plan, r.parts))
      w.field("unitPrice", r.parts.front().price);
    w.field("refundedAmount", split_of(r).refunded).key("refunds").begin_array();
    for (const auto& refund : r.refunds)
      write_refund(w, plan, r.reservation, r.box_office, refund, level);
    w.end_array();
  }
  if (r.dispute != domain::dispute_state::none)
    w.field("dispute", word_of(r.dispute));
  if (r.restored)
    w.field("restored", true);
  if (r.replaces && r.state == domain::reservation_state::failed)
    write_replaces(w, domain::rebooking{r.replaces->old, domain::rebooking_state::resolved});
  else if (r.replaces)
    write_replaces(w, *r.replaces);
  if (level == detail_level::operators)
    write_operator_details(w, r);
  w.field("createdAt", json::to_text(r.created)).field("updatedAt", json::to_text(r.changed));
}

void write_reservation(json::json_writer& w, const plan_view& plan, const domain::reservation_reply& r,
                       detail_level level) {
  w.begin_object();
  write_reservation_fields(w, plan, r, level);
  w.end_object();
}

void write_counts(json::json_writer& w, const domain::stock_counts& counts) {
  w.field("available", counts.available).field("held", counts.held).field("confirmed", counts.confirmed);
  w.field("blocked", counts.blocked).field("capacity", counts.capacity());
}

} // namespace sluice::views
