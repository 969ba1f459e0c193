#include "sim/checkers/reckoning.hpp"

#include "base/core/slot.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_correction.hpp"
#include "domain/catalogue/ranking.hpp"

#include <algorithm>

namespace sluice::simulation {

reckoning::reckoning(scene& run, checkers& all, sim_cluster& home, network& net)
    : run_{run}, checkers_{all}, home_{home}, net_{net} {}

template <class Reply>
void reckoning::next(const char* what, entity_ref to, test::any_message m, std::function<void(const Reply&)> then) {
  net_.call(
      std::move(to), [m = std::move(m)] { return m; },
      [this, what, then = std::move(then)](const outcome& o) {
        if (const auto* reply = o.as<Reply>())
          return then(*reply);
        run_.fail("liveness", std::string{"after the storm, "} + what +
                                  " fails: " + (o.is_unknown ? "no answer" : std::string{code_of(o.why())}));
      });
}

template <class Reply>
void reckoning::if_answered(const char* what, entity_ref to, test::any_message m,
                            std::function<void(const Reply&)> then) {
  net_.call(
      std::move(to), [m = std::move(m)] { return m; },
      [this, what, then = std::move(then)](const outcome& o) {
        if (const auto* reply = o.as<Reply>())
          then(*reply);
        else if (!o.is_unknown)
          run_.fail("clients",
                    std::string{"in a quiet sale, "} + what + " is refused: " + std::string{code_of(o.why())});
      });
}

void reckoning::engine_still_works() {
  buy({}, std::bind_front(&reckoning::pay_by_card, this));
}

void reckoning::sale_settings_still_work() {
  if (checkers_.sales.is_active())
    buy({}, std::bind_front(&reckoning::pay_by_card, this), true);
}

void reckoning::pay_by_card(const canary& bird, const domain::hold_reply& h) {
  auto id = make_routed_id<reservation_id>(slot_of(bird.event), bird.event, {2});
  next<domain::reservation_reply>(
      "a payment", entity_ref::of_session(bird.event, "canary"),
      domain::pay_hold{{"k2", {2, 2}}, bird.admission, h.hold, id, domain::payment_method::card, "4242"},
      [this](const auto& r) { expect_booking(r.hold); });
}

void reckoning::every_method_still_works(page_buyers& pages, shop& external) {
  if (!run_.settings.payments.has_accounts)
    return;
  for (auto account : {stripe_account, toss_account})
    buy(std::string{account}, [this, &pages](const canary& bird, const domain::hold_reply& h) {
      auto id = make_routed_id<reservation_id>(slot_of(bird.event), bird.event, {2}, {1});
      domain::pay_hold wish{{"k2", {2, 2}}, bird.admission, h.hold, id, domain::payment_method::redirect, {}};
      wish.account = {bird.payment, domain::account_mode::test};
      wish.checkout = page_buyers::terms(std::chrono::seconds{10});
      next<domain::reservation_reply>("a redirect", entity_ref::of_session(bird.event, "canary"), wish,
                                      [this, &pages](const auto& r) {
                                        pages.await_link(r, "canary");
                                        expect_booking(r.hold);
                                      });
    });
  buy(std::string{domain::external_payment}, [this, &external](const canary&, const domain::hold_reply& h) {
    external.check_out(h.hold, h.amount, "canary");
    expect_booking(h.hold);
  });
}

void reckoning::expect_booking(const hold_id& hold) {
  run_.time.after(3 * second, [this, hold] {
    auto& bird = **std::find_if(canaries_.begin(), canaries_.end(), [&](const auto& c) { return c->hold == hold; });
    const auto* b = checkers_.money.find(hold);
    if (b == nullptr || b->state != domain::reservation_state::confirmed)
      return run_.fail("liveness", "after the storm, the payment at " + bird.slug + " is not confirmed within 3 s");
    bird.sang = true;
  });
}

void reckoning::buy(const std::string& account, std::function<void(const canary&, const domain::hold_reply&)> pay,
                    bool has_sale_settings) {
  auto slug = has_sale_settings ? "canary-sales" : account.empty() ? "canary" : "canary-" + account;
  auto bird =
      std::make_shared<canary>(canary{slug, account, std::move(pay), definition_book{run_, slug}, has_sale_settings});
  canaries_.push_back(bird);
  auto event = [bird] { return entity_ref::of_event(bird->event); };
  auto session = [bird] { return entity_ref::of_session(bird->event, "canary"); };
  auto hold = [this, bird, session](const domain::visit_reply& v) {
    bird->admission = v.id;
    bird->hold = make_routed_id<hold_id>(slot_of(bird->event), bird->event, {1});
    domain::request_hold wish{{"k1", {1, 1}}, v.id, bird->hold, {}};
    if (bird->has_sale_settings)
      wish.best = domain::best_wish{.quantity = 1, .types = {"child"}};
    else
      wish.parts = {{{1}, false, {0}, 0}};
    next<domain::hold_reply>("a hold", session(), wish, [bird](const auto& h) { bird->pay(*bird, h); });
  };
  auto claim = [this, event, hold](const domain::ticket_reply& t) {
    next<domain::visit_reply>("a claim", event(), domain::claim_turn{"canary", t.ticket, admission_id{{1}}}, hold);
  };
  auto join = [this, event, claim](const domain::event_reply&) {
    next<domain::ticket_reply>("a join", event(), domain::join{"canary"}, claim);
  };
  auto define = [this, bird, event, join](const domain::registered_reply& r) {
    bird->event = r.number;
    auto d = bird->book.calm();
    d.payment = bird->payment;
    if (bird->has_sale_settings) {
      d.ticket_types = {{"adult"}, {.id = "child", .price = 900, .quota = 1}};
      d.categories.front().limit_per_user = 1;
      d.categories.front().waiting_list = d.tickets = true;
    }
    if (run_.level() >= wall_correction_level) {
      d.sale_opens_at = run_.wall() - std::chrono::minutes{1};
      d.sale_closes_at = run_.wall() + std::chrono::minutes{1};
    }
    next<domain::event_reply>("a definition", event(), domain::define_event{d, 7, "operator"}, join);
  };
  auto enrol = [this, bird, define](const domain::done&) {
    next<domain::registered_reply>("a registration", entity_ref::of_catalogue(), domain::register_event{bird->slug},
                                   define);
  };
  next<domain::done>("founding", entity_ref::of_catalogue(), domain::found_cluster{"cluster", "keys", "hash"}, enrol);
}

void reckoning::open_quiet_sale() {
  auto d = definition_book{run_, "quiet"}.calm();
  d.areas = {{"floor", "Floor", 0, 300}};
  d.party_size = 0;
  d.admission = {.users_per_minute = 60'000, .claim_window_seconds = 1, .away_ttl_seconds = 3};
  d.limit_per_user = 6;
  d.fair_share = true;
  auto define = [this, d](const domain::registered_reply& r) {
    if_answered<domain::event_reply>("a definition", entity_ref::of_event(r.number),
                                     domain::define_event{d, 7, "operator"},
                                     [this, number = r.number](const auto&) { quiet_sale_ = number; });
  };
  if_answered<domain::registered_reply>("a registration", entity_ref::of_catalogue(), domain::register_event{d.id},
                                        define);
}

void reckoning::nobody_waits_beside_spare_stock() {
  auto check = [this](const domain::ticket_reply& told) {
    if (told.state == domain::ticket_state::waiting)
      run_.fail("clients", "one of four people at an address waits in a quiet sale, beside 300 free places");
  };
  for (int n = 0; quiet_sale_ && n < 4; ++n)
    if_answered<domain::ticket_reply>(
        "a join", entity_ref::of_event(quiet_sale_),
        domain::join{.user = "colleague" + std::to_string(n), .proven = true, .client = {77, 1}}, check);
}

void reckoning::everything_ended() {
  if (run_.failed())
    return;
  if (!std::all_of(canaries_.begin(), canaries_.end(), [](const auto& bird) { return bird->sang; }))
    return run_.fail("liveness", "after the storm, a booking takes longer than 6 s");
  for (auto event : checkers_.events())
    if (!checkers_.lines.removed(event)) {
      checkers_.stock.at_the_end(event);
      if (auto shown = checkers_.phases().find(event); shown != checkers_.phases().end())
        checkers_.sales.at_the_end(event, shown->second);
    }
  checkers_.money.at_the_end();
  checkers_.accounts.at_the_end();
  check_partitions();
  check_catalogue();
  check_ranking();
}

void reckoning::check_partitions() {
  for (std::uint32_t p = 0; p < home_.assigned().partitions(); ++p) {
    auto complain = [&](const std::string& what) {
      run_.fail("liveness", "partition " + std::to_string(p) + " " + what);
    };
    auto* r = home_.leader({p});
    if (r == nullptr)
      return complain("has no leader at the end");
    auto s = r->core().status();
    if (s.outbox > 0)
      complain("still has " + std::to_string(s.outbox) + " notes to deliver");
    if (s.open_effects > 0)
      complain("still has " + std::to_string(s.open_effects) + " charges open");
    if (s.waiting_commands > 0)
      complain("still has commands waiting");
    if (checkers_.cluster.members({p}) != home_.target({p}))
      complain("is not where it shall be");
    if (s.moving_slots > 0)
      complain("still has an event on its way");
    checkers_.lines.at_the_end([&](event_number event) {
      const auto& slots = r->core().slots();
      return slots.is_here(event) ? std::make_optional(slots.time_of(event, s.time).log) : std::nullopt;
    });
  }
}

void reckoning::somebody_leads() {
  for (std::uint32_t p = 0; p < home_.assigned().partitions(); ++p) {
    if (home_.leader({p}) != nullptr)
      continue;
    if (home_.majority_awaits_checkpoint({p}))
      copying_.push_back({p});
    else
      run_.fail("liveness", "partition " + std::to_string(p) + " has no leader 3 s after the storm");
  }
}

void reckoning::copies_have_ended() {
  for (auto p : copying_)
    if (home_.leader(p) == nullptr)
      run_.fail("liveness", "partition " + std::to_string(p.value) + " still waits for a copy of its checkpoint");
}

void reckoning::schedules_follow_the_clock() {
  if (run_.level() < wall_correction_level)
    return;
  for (std::uint32_t p = 0; p < home_.assigned().partitions(); ++p)
    if (auto* r = home_.leader({p});
        r != nullptr &&
        is_far_ahead(std::max(r->core().status().time.wall, r->core().slots().highest_floor()), run_.wall()))
      run_.fail("clocks",
                "after the clocks were corrected, partition " + std::to_string(p) + " keeps a time in the future");
  for (const auto& [event, shown] : checkers_.phases()) {
    auto is_executed = [&, number = event] {
      for (std::uint32_t p = 0; p < home_.assigned().partitions(); ++p)
        if (auto* r = home_.leader({p}); r != nullptr && r->core().slots().is_here(number))
          return true;
      return false;
    };
    if (checkers_.events().contains(event) && is_executed() &&
        !checkers_.lines.fits_schedule(event, shown, run_.wall()))
      run_.fail("clocks", "after the clocks were corrected, event " + std::to_string(event.value) + " still shows " +
                              std::string{word_of(shown)});
  }
}

void reckoning::replicas_agree() {
  for (std::uint32_t p = 0; p < home_.assigned().partitions(); ++p)
    for (auto member : checkers_.cluster.members({p}).voters) {
      auto& n = home_.node(member);
      auto* r = n.up() ? n.find({p}) : nullptr;
      if (r == nullptr)
        return run_.fail("liveness", "node " + std::to_string(member.value) + " has no replica of partition " +
                                         std::to_string(p) + " at the end");
      if (r->core().status().consensus.rejoining)
        return run_.fail("liveness", "node " + std::to_string(member.value) + " was not readmitted to partition " +
                                         std::to_string(p));
      checkers_.replay.at_the_end({p}, member, r->core().applied(), n.disk());
    }
}

void reckoning::check_catalogue() {
  const auto& catalogue = checkers_.catalogue();
  if (!catalogue.founded)
    run_.fail("catalogue", "the cluster was founded, the catalogue does not know");
  std::set<event_number> listed;
  for (const auto& entry : catalogue.events) {
    const auto* defined = checkers_.lines.definition(entry.number);
    if (checkers_.lines.removed(entry.number))
      run_.fail("catalogue", "'" + entry.slug + "' was removed, but is still listed");
    else if (defined != nullptr && (!entry.defined || entry.name != defined->name))
      run_.fail("catalogue", "'" + entry.slug + "' is listed as it was before");
    listed.insert(entry.number);
  }
  for (auto event : checkers_.events())
    if (!checkers_.lines.removed(event) && !listed.contains(event))
      run_.fail("catalogue", "event " + std::to_string(event.value) + " is not listed");
}

void reckoning::check_ranking() {
  if (run_.clock_error_max >= domain::ranking::retention && !run_.settings.compares_clocks)
    return; // dates expire by wall time, and a correction does not bring them back
  std::map<std::string, std::uint64_t> counted;
  for (auto event : checkers_.events())
    if (auto sold = checkers_.money.sold(event) - checkers_.stock.extras_sold(event);
        !checkers_.lines.removed(event) && sold > 0)
      counted[checkers_.lines.definition(event)->local_date] += sold;
  std::map<std::string, std::uint64_t> ranked;
  for (const auto& entry : checkers_.ranking().dates)
    ranked[entry.date] += entry.sold;
  if (ranked == counted)
    return;
  std::string text = "ranked";
  for (const auto& [date, sold] : ranked)
    text += " " + date + ":" + std::to_string(sold);
  text += ", sold";
  for (const auto& [date, sold] : counted)
    text += " " + date + ":" + std::to_string(sold);
  run_.fail("ranking", text);
}

void reckoning::ask_for_all(const user_client& user) {
  for (const auto& r : user.reservations()) {
    if (checkers_.lines.removed(r.event))
      continue;
    ++open_questions_;
    net_.ask(entity_ref::of_session(r.event, user.name()), domain::ask_reservation{r.id}, [this, r](const outcome& o) {
      --open_questions_;
      if (o.as<domain::reservation_reply>() == nullptr)
        run_.fail("durability", "reservation " + to_text(r.id) + " was acknowledged, now it is " +
                                    (o.is_unknown ? "not answered for" : std::string{code_of(o.why())}));
    });
  }
  for (const auto& t : user.tickets()) {
    if (checkers_.lines.removed(t.event))
      continue;
    ++open_questions_;
    net_.ask(entity_ref::of_event(t.event), domain::ask_ticket{user.name(), t.number}, [this, t](const outcome& o) {
      --open_questions_;
      const auto* told = o.as<domain::ticket_reply>();
      const auto* known = checkers_.lines.find(t.event, t.number);
      if (told != nullptr && known != nullptr && known->state == domain::ticket_state::drawn)
        known = checkers_.lines.find(t.event, told->ticket);
      if (told == nullptr || known == nullptr ||
          told->state != (known->back_since ? domain::ticket_state::waiting : known->state))
        run_.fail("durability", "ticket " + std::to_string(t.number.value) + " of event " +
                                    std::to_string(t.event.value) + " was acknowledged, now it is unknown or other");
    });
  }
}

void reckoning::all_was_answered() {
  if (open_questions_ > 0)
    run_.fail("liveness", "after the storm, " + std::to_string(open_questions_) + " questions are not answered");
}

} // namespace sluice::simulation
