// Pinned items and moved value. The test plays the other date, event 2.
#include "base/core/text/text_id.hpp"
#include "domain/exchange/upgrade_sale.hpp"
#include "domain/model/billing/ledger.hpp"
#include "domain/model/billing/tax_statement.hpp"

namespace pin_test {

using namespace sluice;
using namespace sluice::test;
using parts = std::vector<wanted_part>;

namespace {

constexpr event_number other_date{2};

/// Ann has also paid 100.00 for two seats, at feature level 6.
struct pinning : upgrade {
  reservation_id paid;

  pinning() {
    file.limit_per_user = 4;
    apply();
    paid = book("ann", holds("ann", {seats(1, {0, 1})}));
    now.level = pin_level;
  }

  pin_ref pin_for(event_number event, const reservation_id& purchase) {
    return {++pins_made, event, purchase, now.wall + pin_ref::interval};
  }

  pin_items pinning_first_seat() {
    return {{.reservation = paid,
             .event = number,
             .parts = {seats(1, {0})},
             .by = "clerk",
             .pin = pin_for(other_date, fresh_id<reservation_id>()),
             .is_pinned = true},
            "ann"};
  }

  request_hold instead_of_first_seat(parts wanted) {
    auto c = wish("ann", std::move(wanted));
    c.replaces = replaced_items{paid, number, {seats(1, {0})}};
    return c;
  }

  /// Bob's seat is paid with 50.00 from the other date, which has yet to answer.
  reservation_id moves_here() {
    auto c = selling({seats(1, {5})});
    c.sale.paid_by = tender::moved;
    c.replaces = {.reservation = fresh_id<reservation_id>(),
                  .event = other_date,
                  .parts = {seats(1, {0})},
                  .refund = 5'000,
                  .by = "clerk",
                  .moved = 0,
                  .pin = pin_for(number, c.reservation)};
    return get<reservation_reply>(session_of("bob"), c).reservation;
  }

  /// Takes the notes of this kind.
  template <class Body>
  std::vector<Body> sent() {
    std::vector<Body> found;
    for (const auto& n : std::exchange(notes, {}))
      if (const auto* body = std::get_if<Body>(&n.body))
        found.push_back(*body);
    return found;
  }

  errc scan(seat_index seat, const char* id = "first") {
    return get<scan_reply>(session_of("ann"), check_in_ticket{paid, {{1}, seat, 0}, id, "door"}).why;
  }

  std::uint64_t pins_made = 0;
};

} // namespace

TEST_CASE_METHOD(pinning, "pin: nobody changes the booking or uses the ticket until it is released",
                 "[domain][rebooking]") {
  auto c = pinning_first_seat();
  for (int copies = 0; copies < 2; ++copies)
    CHECK(get<change_preview>(queue, c).refund == 5'000);
  CHECK(refused(queue, pinning_first_seat()) == errc::not_exchangeable);
  CHECK(refused(session_of("ann"), refunding(paid, {seats(1, {0})})) == errc::not_exchangeable);
  CHECK(refused(session_of("ann"), instead_of_first_seat({seats(1, {4})})) == errc::not_exchangeable);
  CHECK(scan(1) == errc::ok);
  run(queue, release_pin{paid, pins_made}); // of the refused one
  CHECK(scan(0) == errc::ticket_being_rebooked);
  run(queue, release_pin{paid, 1});
  CHECK(scan(0) == errc::scan_undone); // a late copy admits nobody
  CHECK(scan(0, "second") == errc::ok);
}

TEST_CASE_METHOD(pinning, "pin: time alone does not end it, but the other date is asked", "[domain][rebooking]") {
  get<change_preview>(queue, pinning_first_seat());
  for (int round = 0; round < 3; ++round) {
    pass(2 * pin_ref::interval);
    pulse_all();
    CHECK(sent<check_pin>().size() == 1);
  }
  CHECK(scan(0) == errc::ticket_being_rebooked);
}

TEST_CASE_METHOD(pinning, "pin: it is given up only when no purchase has it or can begin", "[domain][rebooking]") {
  auto c = replacing({seats(1, {4})}, other_date);
  check_pin check{old, other_date, pin_for(number, paid)};
  c.replaces.value().pin = check.pin;
  run(queue, check);
  CHECK(sent<release_pin>().empty());
  SECTION("its bridge has stalled") {
    pass(pin_ref::interval);
    run(queue, check);
    CHECK(refused(session_of("ann"), c) == errc::node_not_ready);
  }
  SECTION("its hold is refused") {
    c.parts = {seats(1, {0})};
    CHECK(refused(session_of("ann"), c) == errc::seat_not_available);
  }
  SECTION("its hold lasts, and is released") {
    get<hold_reply>(session_of("ann"), c);
    pass(pin_ref::interval);
    run(queue, check);
    CHECK(sent<release_pin>().empty());
    release("ann", c.hold);
  }
  CHECK(sent<release_pin>().size() == 1);
}

TEST_CASE("pin: a deleted date answers", "[domain][rebooking]") {
  group g;
  auto event = entity_ref::of_event(group::number);
  auto id = group::reservation_named(1);
  g.run(event, check_pin{id, other_date, {7, group::number, id}});
  g.run(event, replace_items{id, other_date, {.reservation = id, .event = group::number, .is_pinned = true}});
  g.run(event, forward_refund{id, id, other_date, "r-1", 100});
  REQUIRE(g.notes.size() == 3);
  CHECK(std::get<release_pin>(g.notes[0].body).pin == 7);
  CHECK(std::get<replacement_settled>(g.notes[1].body).failure == "EVENT_UNKNOWN");
  CHECK(std::get<refund_forwarded>(g.notes[2].body).failure == "EVENT_UNKNOWN");
}

TEST_CASE_METHOD(pinning, "pin: a purchase can keep the old seat, which is never on sale meanwhile",
                 "[domain][rebooking]") {
  auto held = get<hold_reply>(session_of("ann"), instead_of_first_seat({seats(1, {0}), one(art)}));
  auto id = book("ann", held, false);
  settle("ann", charge_step::authorise, charge_outcome::done);
  auto owner = paid;
  SECTION("paid") {
    settle("ann", charge_step::capture, charge_outcome::done);
    CHECK(booked("ann", paid) == parts{seats(1, {1})});
    owner = id;
  }
  SECTION("the capture is refused") {
    settle("ann", charge_step::capture, charge_outcome::refused);
    release("ann", held.hold);
  }
  SECTION("its area is cancelled") {
    get<done>(queue, cancel_area{"art", "ill", "root", "r1"});
    settles();
    settle("ann", charge_step::capture, charge_outcome::done);
    CHECK(split_of(booking("ann", id)).refunded == 10'000);
  }
  CHECK(block(1).state().seats[0].hold == booking("ann", owner).hold);
  get<reservation_reply>(session_of("ann"), refunding(owner, {seats(1, {0})}));
  CHECK(block(1).state().seats[0].status == seat_status::available);
}

TEST_CASE_METHOD(pinning, "pin: a seat whose category was removed does not become free", "[domain][rebooking]") {
  file.categories.front().id = "renamed";
  file.sections.front().blocks.erase(file.sections.front().blocks.begin());
  get<event_reply>(queue, define_event{file, 0, "root", "r1", true});
  CHECK(refused(session_of("ann"), instead_of_first_seat({seats(1, {0})})) == errc::seat_not_available);
}

TEST_CASE_METHOD(pinning, "pin: after a restore, the refund is not sent again", "[domain][rebooking]") {
  auto id = book("ann", get<hold_reply>(session_of("ann"), instead_of_first_seat({seats(1, {0})})), false);
  mismatches found;
  found.frozen = {paid};
  get<done>(queue, note_mismatches{found, "r1"});
  completes_payment();
  CHECK(saga(id).state == rebooking_state::done);
  CHECK_FALSE(awaits(charge_step::refund));
  run(session_of("ann"), note_provider_change{paid, {.refunds = {{"re_1", 1, 5'000, refund_state::succeeded}}}});
  CHECK(split_of(booking("ann", paid)).refunded == 5'000);
}

TEST_CASE_METHOD(pinning, "pin: a rebooking that began at feature level 6 completes", "[domain][rebooking]") {
  now.level = rebooking_level;
  auto id = book("ann", get<hold_reply>(session_of("ann"), instead_of_first_seat({seats(1, {4})})), false);
  now.level = pin_level;
  CHECK(refused(session_of("ann"), refunding(paid, {seats(1, {0})})) == errc::not_exchangeable);
  completes_payment();
  CHECK(saga(id).state == rebooking_state::done);
  CHECK(split_of(booking("ann", paid)).refunded == 5'000);
}

TEST_CASE_METHOD(pinning, "moved value: the original payment refunds it once, and no more than has moved",
                 "[domain][rebooking]") {
  auto c = pinning_first_seat();
  auto next = fresh_id<reservation_id>();
  c.old.moved = 4'000;
  c.old.refund = 1'000;
  get<change_preview>(queue, c);
  run(queue, replace_items{next, other_date, c.old});
  if (GENERATE(false, true)) { // the provider has it already
    run(session_of("ann"), note_provider_change{paid,
                                                {.refunds = {{"re_1", 0, 2'800, refund_state::succeeded},
                                                             {"re_2", 0, 200, refund_state::succeeded}}}});
    forward_refund asked{paid, next, other_date, to_text(next) + "-1", 3'000};
    run(queue, asked);
    CHECK(sent<refund_forwarded>().back().failure == "REFUNDED_AT_PROVIDER");
    asked.decision = provider_refund_is::this_one;
    run(queue, asked);
  }
  for (const char* refund : {"-1", "-1", "-2"})
    run(queue, forward_refund{paid, next, other_date, to_text(next) + refund, 3'000});
  CHECK(sent<refund_forwarded>().back().failure == "REFUND_TOO_LARGE");
  auto split = split_of(booking("ann", paid));
  CHECK(std::tie(split.tickets, split.refunded, split.moved, split.kept) == std::tuple{5'000, 4'000, 1'000, 0});
}

TEST_CASE_METHOD(pinning, "moved value: after a refund at the provider, the original payment refunds the rest",
                 "[domain][rebooking]") {
  auto c = pinning_first_seat();
  auto next = fresh_id<reservation_id>();
  auto bought = booking("ann", paid).parts;
  c.old.moved = 5'000;
  c.old.refund = 0;
  get<change_preview>(queue, c);
  run(queue, replace_items{next, other_date, c.old});
  run(session_of("ann"), note_provider_change{paid, {.refunds = {{"re_1", 0, 7'000, refund_state::succeeded}}}});
  run(queue,
      forward_refund{paid, next, other_date, to_text(next) + "-1", 5'000, {}, {}, 0, provider_refund_is::another});
  CHECK(sent<refund_forwarded>().back().failure.empty());
  auto refunds = booking("ann", paid).refunds;
  CHECK(refunds.back().amount == 3'000);
  CHECK(statement_of(bought, 10'000, refunds).refunds.back().gross() == 3'000);
}

TEST_CASE_METHOD(pinning, "moved value: a dashboard refund that overtook another refund has paid it too",
                 "[domain][rebooking]") {
  now.level = unassigned_level;
  auto c = pinning_first_seat();
  auto next = fresh_id<reservation_id>();
  c.old.moved = 5'000;
  c.old.refund = 0;
  get<change_preview>(queue, c);
  run(queue, replace_items{next, other_date, c.old});
  get<reservation_reply>(session_of("ann"), refund_reservation{.reservation = paid, .key = "sorry", .amount = 2'000});
  run(session_of("ann"), note_provider_change{paid, {.refunds = {{"re_x", 0, 10'000, refund_state::succeeded}}}});
  auto decision = GENERATE(provider_refund_is::undecided, provider_refund_is::another, provider_refund_is::automatic);
  run(queue, forward_refund{paid, next, other_date, to_text(next) + "-1", 5'000, {}, {}, 0, decision});
  CHECK(sent<refund_forwarded>().back().failure.empty());
  settle("ann", charge_step::refund, charge_outcome::refused, "charge_already_refunded");
  auto split = split_of(booking("ann", paid));
  CHECK(std::tie(split.refunded, split.owed, split.moved) == std::tuple{10'000, 0, 0});
  CHECK(charges.empty());
}

TEST_CASE_METHOD(pinning, "pin: a rebooking that the other date has refused stays refused", "[domain][rebooking]") {
  auto c = wish("ann", {seats(1, {4})});
  auto first = c;
  first.refused = errc::not_exchangeable;
  CHECK(refused(session_of("ann"), first) == errc::not_exchangeable);
  CHECK(refused(session_of("ann"), c) == errc::not_exchangeable);
}

TEST_CASE_METHOD(pinning, "moved value: a frozen booking moves only without a refund", "[domain][rebooking]") {
  mismatches found;
  found.frozen = {paid};
  get<done>(queue, note_mismatches{found, "r1"});
  auto c = pinning_first_seat();
  c.old.moved = 4'000;
  CHECK(refused(queue, c) == errc::reservation_frozen);
  c.old.amount = 0;
  get<change_preview>(queue, c);
  run(queue, replace_items{fresh_id<reservation_id>(), other_date, c.old});
  CHECK(split_of(booking("ann", paid)).moved == 4'000);
  CHECK_FALSE(awaits(charge_step::refund));
}

TEST_CASE("moved value: its refund reverses the tax and the fees", "[domain][rebooking]") {
  priced_part two{{1}, false, {{0}, {1}}};
  for (auto& seat : two.seats) {
    seat.price = 4'050;
    seat.includes.fee = 150;
    seat.includes.tax_rate = 700;
    seat.includes.fee_tax_rate = 1'900;
  }
  std::vector<refund_record> refunds(3);
  for (std::uint32_t i = 0; i < refunds.size(); ++i)
    refunds[i].number = i + 1;
  refunds[0].parts = {two};
  refunds[0].moved = 8'100;
  refunds[1].amount = 4'050; // forwarded for one seat
  refunds[1].moved = -4'050;
  refunds[1].given_up = {{false, 700, 3'900}, {true, 1'900, 150}};
  refunds[2].amount = 4'050; // in the provider's dashboard
  auto statement = statement_of({two}, 8'100, refunds);
  CHECK(statement.refunds[1].fees() == 150);
  CHECK(statement.refunds[2].fees() == 150);
  CHECK(statement.refunds[1].tax() + statement.refunds[2].tax() == statement.payment.tax());

  SECTION("and the seat that has stayed keeps its own") {
    refunds[0].parts[0].seats.pop_back();
    refunds[0].moved = 4'050;
    refunds[1].amount = 0;
    refunds[2].source = refund_source::provider;
    CHECK(statement_of({two}, 8'100, {refunds[0], refunds[2], refunds[1]}).left.fees() == 150);
  }
  SECTION("so does the refund of a seat that a restored booking lacks") {
    two.seats.pop_back();
    refunds[2].source = refund_source::provider;
    CHECK(statement_of({two}, 8'100, {refunds[2]}).left.fees() == 150);
  }
  SECTION("also if the provider has refunded a seat before its value came back") {
    auto forwarded = refunds[1];
    std::swap(refunds[1], refunds[2]);
    refunds[2].amount = 0;
    refunds.push_back(forwarded);
    statement = statement_of({two}, 8'100, refunds);
    CHECK(statement.others[2].fees() == -150); // as on the other date
    CHECK(statement.others[3].fees() == -150);
    auto balance = statement.payment;
    for (const auto& amounts : {statement.refunds, statement.others, statement.shifts})
      for (const auto& amount : amounts)
        balance.add(amount, -1);
    CHECK(std::tuple{balance.gross(), balance.fees(), balance.tax()} == std::tuple{0, 0, 0});
  }
}

TEST_CASE_METHOD(pinning, "moved value: nothing is owed unless it has arrived", "[domain][rebooking]") {
  auto id = moves_here();
  SECTION("the old date was cancelled or deleted meanwhile") {
    run(queue, replacement_settled{id, "EVENT_UNKNOWN"});
    CHECK(booking("bob", id).state == reservation_state::cancelled);
    CHECK(board().payout_amount == 0);
  }
  SECTION("the new date was") {
    get<done>(queue, cancel_event{"ill", "root", "r1"});
    settles();
    CHECK(board().payout_amount == 0);
    run(queue, replacement_settled{id});
    CHECK(board().payout_amount == 5'000);
  }
}

TEST_CASE_METHOD(pinning, "moved value: nobody pays it out unless the original payment cannot", "[domain][rebooking]") {
  auto id = moves_here();
  run(queue, replacement_settled{id});
  auto in_cash = refunding(id, {seats(1, {5})});
  in_cash.change.is_paid_out = true;
  CHECK(refused(session_of("bob"), in_cash) == errc::action_not_allowed);
  get<reservation_reply>(session_of("bob"), refunding(id, {seats(1, {5})}));
  resolve_refund by_hand{id, 1, false, "paid", "colleague", 2};
  CHECK(refused(session_of("bob"), by_hand) == errc::action_not_allowed);
  get<reservation_reply>(session_of("bob"), resolve_refund{id, 1, true, "asked", "clerk", 1});
  CHECK(refused(session_of("bob"), by_hand) == errc::action_not_allowed);
  auto first = sent<forward_refund>().at(0);
  auto attempt = first.attempt;
  if (GENERATE(false, true)) { // a second request is on its way when the first one fails
    get<reservation_reply>(session_of("bob"), resolve_refund{id, 1, true, "asked", "clerk", 1});
    CHECK(sent<forward_refund>().empty());
    pass(std::chrono::seconds{10});
    get<reservation_reply>(session_of("bob"), resolve_refund{id, 1, true, "asked", "clerk", 1});
    run(queue,
        refund_forwarded{id, first.refund, "DISPUTED", std::exchange(attempt, sent<forward_refund>().back().attempt)});
    CHECK(refused(session_of("bob"), by_hand) == errc::action_not_allowed);
  }
  run(queue, refund_forwarded{id, first.refund, "EVENT_UNKNOWN", attempt});
  CHECK(get<reservation_reply>(session_of("bob"), by_hand).state == reservation_state::refunded);
  CHECK(board().payouts_due == 0);
}

TEST_CASE_METHOD(pinning, "moved value: staff decide whether a refund at the provider was this one",
                 "[domain][rebooking]") {
  auto id = moves_here();
  run(queue, replacement_settled{id});
  get<reservation_reply>(session_of("bob"), refunding(id, {seats(1, {5})}));
  resolve_refund retry{id, 1, true, "asked", "clerk", 1};
  get<reservation_reply>(session_of("bob"), retry);
  auto first = sent<forward_refund>().at(0);
  run(queue, refund_forwarded{id, first.refund, "REFUNDED_AT_PROVIDER", first.attempt});
  get<reservation_reply>(session_of("bob"), retry);
  CHECK(sent<forward_refund>().back().decision == provider_refund_is::undecided); // a repeat is no decision
  run(queue, refund_forwarded{id, first.refund, "REFUNDED_AT_PROVIDER", first.attempt});
  bool was_this_one = GENERATE(false, true);
  get<reservation_reply>(session_of("bob"), resolve_refund{id, 1, !was_this_one, "checked", "clerk", 2, !was_this_one});
  CHECK(sent<forward_refund>().back().decision ==
        (was_this_one ? provider_refund_is::this_one : provider_refund_is::another));
}

TEST_CASE_METHOD(pinning, "cancellation: a fee that was kept stays kept, also one from feature level 6",
                 "[domain][refund]") {
  now.level = GENERATE(counter_level, payment_split_level);
  auto less_fee = refunding(paid, {seats(1, {0})});
  less_fee.amount = 3'500;
  get<reservation_reply>(session_of("ann"), less_fee);
  now.level = payment_split_level;
  CHECK(split_of(get<reservation_reply>(session_of("ann"), cancel_reservation{paid, true})).kept == 1'500);
}

TEST_CASE_METHOD(pinning, "refund: naming the seat of a refund at the provider corrects its fee", "[domain][refund]") {
  file.limit_per_user = 10;
  file.fee.amount = 200;
  apply();
  leave("ann");
  enter("ann");
  auto id = book("ann", holds("ann", {seats(1, {6, 7})}));
  auto bought = booking("ann", id);
  run(session_of("ann"), note_provider_change{id, {.refunds = {{"re_1", 0, 5'200, refund_state::succeeded}}}});
  if (GENERATE(false, true)) // goodwill
    run(session_of("ann"), note_provider_change{id, {.refunds = {{"re_2", 0, 1'000, refund_state::succeeded}}}});
  auto named = refunding(id, {seats(1, {6})});
  named.amount = 0;
  auto statement = statement_of(bought.parts, bought.amount, get<reservation_reply>(session_of("ann"), named).refunds);
  CHECK(statement.shifts.back().gross() == 0);
  CHECK(statement.left.fees() == 200);
  auto lines =
      ledger_of(booking("ann", id), bought.parts, now.wall, {{now.wall, 1}, {now.wall + std::chrono::hours{1}, 0}});
  CHECK(lines.back().kind == "dispute");
  CHECK(lines.back().amount.fees() == -200);
}

TEST_CASE_METHOD(pinning, "ledger: a lost dispute and a move that take all the money leave no fee",
                 "[domain][refund]") {
  file.limit_per_user = 10;
  file.fee.amount = 200;
  apply();
  leave("ann");
  enter("ann");
  auto bought = booking("ann", book("ann", holds("ann", {seats(1, {6, 7})})));
  auto& move = bought.refunds.emplace_back();
  move.number = 1;
  move.moved = 5'000;
  move.parts = bought.parts;
  move.created = now.wall + std::chrono::hours{GENERATE(1, 3)};
  taxed_amount left;
  for (const auto& line :
       ledger_of(bought, bought.parts, now.wall, {{now.wall + std::chrono::hours{2}, 0, false, false, 5'400}}))
    left.add(line.amount);
  CHECK(left.gross() == 0);
  CHECK(left.fees() == 0);
}

TEST_CASE_METHOD(pinning, "refund: each seat that the provider has refunded returns its fee, and no other does",
                 "[domain][refund]") {
  file.limit_per_user = 10;
  file.fee.amount = 200;
  apply();
  leave("ann");
  enter("ann");
  auto id = book("ann", holds("ann", {seats(1, {4, 5, 6, 7})}));
  auto bought = booking("ann", id);
  run(session_of("ann"), note_provider_change{id,
                                              {.refunds = {{"re_1", 0, 10'400, refund_state::succeeded},
                                                           {"re_2", 0, 1'000, refund_state::succeeded}}}});
  auto fees_after_returning = [&](seat_index seat) {
    auto named = refunding(id, {seats(1, {seat})});
    named.amount = 0;
    return statement_of(bought.parts, bought.amount, get<reservation_reply>(session_of("ann"), named).refunds)
        .left.fees();
  };
  CHECK(fees_after_returning(4) == 600);
  CHECK(fees_after_returning(5) == 400);
  CHECK(fees_after_returning(6) == 400);
}

TEST_CASE_METHOD(pinning, "moved value: a refund at the provider counts, also a smaller one or beside a kept fee",
                 "[domain][rebooking]") {
  auto c = pinning_first_seat();
  auto next = fresh_id<reservation_id>();
  c.old.moved = 4'000;
  c.old.amount = c.old.refund = 0;
  get<change_preview>(queue, c);
  run(queue, replace_items{next, other_date, c.old});
  std::int64_t in_dashboard = GENERATE(4'000, 3'800);
  run(session_of("ann"), note_provider_change{paid, {.refunds = {{"re_1", 0, in_dashboard, refund_state::succeeded}}}});
  forward_refund asked{paid, next, other_date, to_text(next) + "-1", 4'000};
  run(queue, asked);
  CHECK(sent<refund_forwarded>().back().failure == "REFUNDED_AT_PROVIDER");
  asked.decision = provider_refund_is::this_one;
  run(queue, asked);
  CHECK(split_of(booking("ann", paid)).refunded == 4'000);
}

TEST_CASE_METHOD(pinning, "invoice: one from feature level 6 counts as paid", "[domain][box_office]") {
  bool is_stored = GENERATE(true, false);
  now.level = is_stored ? counter_level : payment_split_level;
  auto c = selling({seats(1, {5})});
  c.sale.paid_by = tender::invoice;
  get<reservation_reply>(session_of("bob"), c);
  now.level = payment_split_level;
  get<reservation_reply>(session_of("bob"), refunding(c.reservation, c.parts));
  CHECK(board().payout_amount == (is_stored ? 5'000 : 0));
}

} // namespace pin_test
