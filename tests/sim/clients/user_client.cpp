#include "sim/clients/user_client.hpp"

#include "sim/clients/origins.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/slot.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::simulation {

user_client::user_client(scene& run, checkers& all, network& net, const operator_client& operators, page_buyers& pages,
                         shop& external, std::string name)
    : run_{run}, checkers_{all}, net_{net}, operators_{operators}, pages_{pages}, shop_{external},
      name_{std::move(name)}, payment_dice_{mix(run.options.seed ^ hash_of(name_) ^ 0xACC3)},
      queue_dice_{mix(run.options.seed ^ hash_of(name_) ^ 0x9E10)}, wishes_{run, mix(run.options.seed ^ hash_of(name_) ^
                                                                                     0x5A1E1)} {}

void user_client::begin() {
  think();
}

void user_client::think() {
  run_.time.after(run_.dice.about(run_.settings.user_think), [this] {
    if (!run_.stormy)
      return;
    if (run_.is_packing() && ticket_ && admission_)
      hurry();
    else if (!busy_)
      act();
    think();
  });
}

void user_client::act() {
  if (!event_)
    return choose_event();
  if (!old_.empty() && run_.dice.below(12) == 0)
    return repeat();
  if (!reservations_.empty() && run_.dice.below(12) == 0)
    return run_.dice.coin() ? ask() : cancel();
  if (!ticket_)
    return join();
  return admission_ ? inside() : in_line();
}

void user_client::choose_event() {
  const auto& shows = operators_.shows();
  const auto& chosen = shows[static_cast<std::size_t>(run_.dice.below(shows.size()))];
  if (chosen.number && checkers_.placed(chosen.number) != nullptr)
    event_ = chosen.number;
}

void user_client::in_line() {
  auto choice = run_.dice.below(100);
  if (choice < 75 && run_.time.now() < lazy_until_)
    return; // too late, perhaps
  if (choice < 75)
    claim();
  else if (choice < 77)
    leave();
  else if (choice < 90)
    join(); // once more: the same ticket
  else if (choice < 95)
    ask();
  else if (choice < 97)
    complete();
  else
    fall_silent();
}

void user_client::inside() {
  constexpr std::uint64_t pages = 4;
  if (run_.settings.level_4_from == 0 && mix(run_.options.seed ^ hash_of(name_) ^ ++looks_) % pages == 0)
    return use_site();
  auto choice = run_.dice.below(100);
  if (choice < 40 || holds_.empty()) {
    if (choice < 90)
      hold();
    else if (choice < 94)
      complete();
    else if (choice < 96)
      leave();
    else
      claim(); // once more: the same answer
    return;
  }
  auto chosen = run_.dice.one_of(holds_).id;
  if (choice < 70)
    pay(chosen);
  else if (choice < 80)
    extend(chosen);
  else if (choice < 88)
    release(chosen);
  else if (choice < 94)
    ask();
  else if (choice < 96)
    complete();
  // else: looks at the plan
}

/// Does not wait for replies, so that one entry gets several commands of the user.
void user_client::hurry() {
  if (holds_.size() != 1 || run_.dice.coin())
    return inside();
  pay(holds_.front().id);
  hold();
}

void user_client::forget_visit() {
  ticket_.reset();
  admission_.reset();
  holds_.clear();
  if (run_.dice.below(3) == 0)
    event_ = {};
}

void user_client::call(entity_ref to, network::maker make, network::handler done) {
  busy_ = true;
  net_.call(std::move(to), std::move(make), [this, heard = std::move(done)](const outcome& o) {
    busy_ = false;
    heard(o);
  });
}

// ---- the line ------------------------------------------------------------------------------------------------------

void user_client::vary_join(domain::join& wish, const domain::event_definition& d) {
  if (d.party_size > 1 && queue_dice_.below(3) == 0) {
    wish.party.clear();
    for (auto others = queue_dice_.between(1, d.party_size - 1); others > 0; --others) {
      // Guests never join by themselves, and so are often free. Several users name the same ones.
      auto member = queue_dice_.coin() ? "guest" + std::to_string(queue_dice_.between(1, 4))
                                       : "user" + std::to_string(queue_dice_.between(1, run_.settings.users));
      if (member != name_ && std::ranges::count(wish.party, member) == 0)
        wish.party.push_back(std::move(member));
    }
  }
  if (queue_dice_.below(40) == 0)
    wish.access_code = "UNKNOWN";
}

/// Sometimes with a friend, who may have a place already.
void user_client::join() {
  std::vector<std::string> party;
  auto whim =
      mix(run_.options.seed ^ hash_of(name_) ^ ++joins_); // no dice of the run: most seeds do what they did before
  if (run_.settings.level_4_from == 0 && whim % 12 == 0)
    party.push_back("user" + std::to_string(1 + whim / 12 % run_.settings.users));
  const auto* placed = checkers_.placed(event_);
  std::string code;
  if (placed != nullptr && !placed->definition.lanes.empty() && whim / 100 % 3 == 0)
    code = placed->definition.lanes[whim / 300 % placed->definition.lanes.size()].codes.front();
  domain::join wish{name_, false, party, code};
  if (has_clients(run_))
    wish.client = origin_of(name_);
  bool is_varied = placed != nullptr && run_.level() >= queue_rules_level;
  if (is_varied) {
    vary_join(wish, placed->definition);
    wishes_.vary_join(wish, placed->definition);
  }
  call(
      event(), [wish] { return wish; },
      [this, joined = event_, is_varied](const outcome& o) {
        if (const auto* t = o.as<domain::ticket_reply>()) {
          if (joined != event_) { // the user has left that event meanwhile
            tickets_.push_back({joined, t->ticket});
          } else if (ticket_ != t->ticket) {
            ticket_ = t->ticket;
            admission_.reset();
            lazy_until_ = run_.time.now() + (run_.dice.below(5) == 0 ? run_.dice.between(0, 7 * second) : 0);
            tickets_.push_back({event_, t->ticket});
            if (t->state == domain::ticket_state::admitted && run_.dice.below(3) == 0)
              dawdle(*t);
          }
        } else if (is_varied && (o.why() == errc::already_queued || o.why() == errc::bad_value)) {
          if (ticket_ && joined == event_ && queue_dice_.below(4) == 0)
            leave(); // to join again with the code or party
        } else if (o.reply) {
          event_ = {};
        }
      });
}

/// Claims in the very last moment, or a little too late.
void user_client::dawdle(const domain::ticket_reply& t) {
  busy_ = true;
  auto wait = (t.ends - run_.wall()).count() * ms - run_.settings.request_time / 2 + run_.dice.between(-60, 60) * ms;
  run_.time.after(std::clamp<micros>(wait, 0, 6 * second), [this, number = t.ticket] {
    busy_ = false;
    if (run_.stormy && ticket_ == number && !admission_)
      claim();
  });
}

void user_client::claim() {
  call(
      event(),
      [this, name = name_, t = some_ticket()] {
        return domain::claim_turn{name, t, fresh_admission(), has_clients(run_) && mix(hash_of(name) + 1) % 3 == 0};
      },
      [this](const outcome& o) {
        if (const auto* visit = o.as<domain::visit_reply>()) {
          admission_ = visit->id;
          entry_ = visit->ticket;
        } else if (o.why() != errc::ok && o.why() != errc::event_not_open) { // a postponed turn is kept
          forget_visit();
        }
      });
}

/// Mostly the own one.
ticket_number user_client::some_ticket() {
  if (run_.dice.below(25) != 0)
    return *ticket_;
  return {static_cast<std::uint32_t>(run_.dice.between(0, ticket_->value + 2))};
}

void user_client::leave() {
  call(
      event(),
      [name = name_, t = some_ticket()] {
        return domain::leave{name, t};
      },
      [this](const outcome& o) {
        if (o.reply)
          forget_visit();
      });
}

/// A tunnel, a closed lid: the nodes notice after a while. Whoever comes back does so by asking for their turn, mostly.
void user_client::fall_silent() {
  auto silent = *ticket_;
  if (run_.level() >= domain::missed_turn_level) { // nobody needs to notice
    lazy_until_ = run_.time.now() + run_.dice.between(0, 9 * second);
    return;
  }
  call(
      event(), [silent] { return domain::mark_away{{silent}}; },
      [this, silent, event = event_](const outcome&) {
        lazy_until_ = run_.time.now() + run_.dice.between(0, 9 * second);
        if (run_.dice.coin())
          run_.time.after(run_.dice.between(0, 5 * second), [this, silent, event] {
            if (run_.stormy && !busy_ && event_ == event && ticket_ == silent && !admission_)
              call(
                  this->event(),
                  [name = name_, silent] {
                    return domain::come_back{name, silent};
                  },
                  [](const outcome&) {});
          });
      });
}

/// A page of the site behind the gate, which may end the visit; the node says so later, and perhaps twice.
void user_client::use_site() {
  auto used = *ticket_;
  if (run_.level() >= domain::visit_limit_level && queue_dice_.below(4) == 0)
    return call(
        event(), [used] { return domain::end_visits{{used}}; }, [](const outcome&) {});
  call(
      event(), [used] { return domain::renew_visits{{used}}; }, [](const outcome&) {});
}

void user_client::complete() {
  call(
      event(),
      [name = name_, t = some_ticket()] {
        return domain::complete_visit{name, t};
      },
      [this](const outcome& o) {
        if (o.as<domain::done>() != nullptr)
          forget_visit();
      });
}

// ---- holds ---------------------------------------------------------------------------------------------------------

std::vector<domain::wanted_part> user_client::choose_parts(const domain::placed_event& plan) {
  auto& dice = run_.dice;
  std::vector<domain::wanted_part> parts;
  auto wanted = dice.between(1, 3);
  for (std::int64_t i = 0; i < wanted && !plan.blocks.empty(); ++i) {
    const auto& block = dice.one_of(plan.blocks);
    auto is_block = [&](const auto& p) { return p.block == block.number; };
    if (std::any_of(parts.begin(), parts.end(), is_block))
      continue;
    domain::wanted_part part{block.number, block.area, {}, 0};
    if (block.area) {
      part.quantity = static_cast<std::uint32_t>(dice.between(1, 3));
    } else {
      auto count = dice.between(1, 2);
      for (std::int64_t s = 0; s < count; ++s) {
        auto seat = static_cast<seat_index>(dice.below(block.seats.size()));
        if (dice.below(60) == 0)
          seat += 3; // of another plan than the engine's
        if (std::find(part.seats.begin(), part.seats.end(), seat) == part.seats.end())
          part.seats.push_back(seat);
      }
    }
    parts.push_back(std::move(part));
  }
  return parts;
}

void user_client::hold() {
  const auto* plan = checkers_.placed(event_);
  if (plan == nullptr)
    return forget_visit();
  domain::request_hold wish;
  wish.once = fresh_key();
  wish.admission = run_.dice.below(40) == 0 ? fresh_admission() : *admission_;
  wish.parts = choose_parts(*plan);
  wishes_.vary_hold(wish, *plan);
  old_.push_back({event_, wish, entry_});
  bool is_mine = wish.admission == *admission_;
  call(
      session(),
      [this, event = event_, entry = entry_, wish]() mutable {
        wish.hold = fresh_id<hold_id>(event, entry);
        return wish;
      },
      [this, is_mine](const outcome& o) {
        if (const auto* h = o.as<domain::hold_reply>()) {
          holds_.push_back({h->hold, h->amount});
          if (run_.dice.below(4) == 0)
            procrastinate(*h);
        } else if (o.why() == errc::not_admitted && is_mine) {
          forget_visit();
        }
      });
}

std::vector<hold_id> user_client::hold_ids() const {
  std::vector<hold_id> ids;
  std::ranges::transform(holds_, std::back_inserter(ids), &own_hold::id);
  return ids;
}

void user_client::note_hold(const domain::hold_reply& h) {
  std::erase_if(holds_, [&h](const auto& known) { return known.id == h.hold; });
  if (h.hold.event() == event_)
    holds_.push_back({h.hold, h.amount});
}

void user_client::pay_offer(const hold_id& offer, std::int64_t amount) {
  if (busy_ || offer.event() != event_)
    return;
  note_hold({offer, {}, amount, {}});
  pay(offer);
}

/// Comes back in the very last moment, or a little too late.
void user_client::procrastinate(const domain::hold_reply& h) {
  busy_ = true;
  auto wait = h.expires_in_ms * ms - run_.settings.request_time + run_.dice.between(-50, 30) * ms;
  run_.time.after(std::max<micros>(wait, 0), [this, id = h.hold, visit = admission_] {
    busy_ = false;
    bool is_there = std::any_of(holds_.begin(), holds_.end(), [&](const auto& own) { return own.id == id; });
    if (!is_there || !admission_ || admission_ != visit || !run_.stormy)
      return;
    switch (run_.dice.below(3)) {
    case 0:
      return pay(id);
    case 1:
      return extend(id);
    default:
      return release(id);
    }
  });
}

void user_client::extend(const hold_id& chosen) {
  domain::extend_hold wish{*admission_, chosen, "x" + std::to_string(++keys_made_)};
  old_.push_back({event_, wish});
  call(
      session(), [wish] { return wish; },
      [this, id = wish.hold](const outcome& o) {
        if (o.why() == errc::hold_lapsed || o.why() == errc::hold_unknown)
          std::erase_if(holds_, [&](const auto& h) { return h.id == id; });
      });
}

void user_client::release(const hold_id& chosen) {
  domain::release_hold wish{*admission_, chosen};
  call(
      session(), [wish] { return wish; },
      [this, id = wish.hold](const outcome& o) {
        if (o.reply)
          std::erase_if(holds_, [&](const auto& h) { return h.id == id; });
      });
}

// ---- money ---------------------------------------------------------------------------------------------------------

void user_client::pay(const hold_id& chosen) {
  auto h = *std::find_if(holds_.begin(), holds_.end(), [&](const auto& own) { return own.id == chosen; });
  const auto* placed = checkers_.placed(event_);
  if (placed != nullptr && placed->definition.pays_externally() && payment_dice_.below(10) != 0) {
    if (payment_dice_.below(4) != 0) // the others come to the shop again
      std::erase_if(holds_, [&](const auto& known) { return known.id == h.id; });
    return shop_.check_out(h.id, h.amount, name_);
  }
  domain::pay_hold wish;
  wish.once = fresh_key();
  wish.admission = admission_.value_or(admission_id{}); // an offer needs none
  wish.hold = h.id;
  wishes_.vary_payment(wish);
  bool is_free = h.amount == 0;
  if (run_.dice.below(40) == 0)
    is_free = !is_free; // the wrong method
  choose_method(wish, is_free);
  send_payment(wish);
  if (wish.method == domain::payment_method::redirect &&
      payment_dice_.below(5) == 0) { // a double click, or a second tab
    wish.once = fresh_key();
    send_payment(wish);
  }
}

void user_client::choose_method(domain::pay_hold& wish, bool is_free) {
  wish.method = is_free ? domain::payment_method::free : domain::payment_method::card;
  wish.card = is_free ? "" : "4242";
  const auto* placed = checkers_.placed(event_);
  if (is_free || placed == nullptr || !run_.has_accounts_level())
    return;
  auto account = placed->definition.pays_externally() ? std::string{} : placed->definition.payment;
  if (payment_dice_.below(30) == 0) // a node that knows an earlier definition
    account = account.empty() ? stripe_account : std::string_view{};
  wish.account = {account, domain::account_mode::test};
  if (account.empty())
    return;
  wish.method = domain::payment_method::redirect;
  wish.card.clear();
  wish.checkout = page_buyers::terms(milliseconds{payment_dice_.between(2'000, 12'000)});
}

void user_client::send_payment(const domain::pay_hold& wish) {
  old_.push_back({event_, wish});
  call(
      session(),
      [this, event = event_, again = wish]() mutable {
        again.reservation = fresh_id<reservation_id>(event, again.hold.queue_entry());
        return again;
      },
      [this, event = event_, id = wish.hold](const outcome& o) {
        const auto* r = o.as<domain::reservation_reply>();
        if (r != nullptr)
          reservations_.push_back({event, r->reservation});
        if (r != nullptr && r->method == domain::payment_method::redirect)
          pages_.await_link(*r, name_);
        // Some try another card as soon as they can.
        bool may_try_again = o.why() == errc::method_not_accepted || o.why() == errc::payment_running ||
                             (r != nullptr && run_.dice.coin());
        if (!may_try_again)
          std::erase_if(holds_, [&](const auto& known) { return known.id == id; });
      });
}

void user_client::cancel() {
  auto r = run_.dice.one_of(reservations_);
  // An operator cancels one reservation in eight, as reconciliation does; the id decides, so that no random draw is needed.
  bool by_operator = run_.level() >= domain::cancel_deadline_level && hash_of(to_text(r.id)) % 8 == 0;
  call(
      entity_ref::of_session(r.event, name_),
      [r, by_operator] {
        return domain::cancel_reservation{r.id, by_operator};
      },
      [](const outcome&) {});
}

// ---- questions and mischief ----------------------------------------------------------------------------------------

void user_client::ask() {
  busy_ = true;
  auto heard = [this](const outcome&) { busy_ = false; };
  if (!reservations_.empty() && run_.dice.coin()) {
    auto r = run_.dice.one_of(reservations_);
    auto to = entity_ref::of_session(r.event, name_);
    return run_.dice.coin() ? net_.ask(to, domain::ask_reservation{r.id}, heard)
                            : net_.ask(to, domain::ask_reservations{}, heard);
  }
  if (!holds_.empty())
    return net_.ask(session(), domain::ask_hold{run_.dice.one_of(holds_).id}, heard);
  if (ticket_)
    return net_.ask(event(), domain::ask_ticket{name_, *ticket_}, heard);
  busy_ = false;
}

/// An old request once more; or another one under its key, which must be refused if the first was granted.
void user_client::repeat() {
  auto old = run_.dice.one_of(old_);
  auto to = entity_ref::of_session(old.event, name_);
  bool is_other = run_.dice.coin();
  auto repeated = [&](auto command) {
    if (is_other)
      command.once.request[1] ^= 1 + run_.dice.below(1'000);
    return command;
  };
  if (auto* wish = old.what.get_if<domain::request_hold>()) {
    call(
        to,
        [this, event = old.event, entry = old.entry, again = repeated(*wish)]() mutable {
          again.hold = fresh_id<hold_id>(event, entry);
          return again;
        },
        [this, event = old.event](const outcome& o) {
          if (const auto* h = o.as<domain::hold_reply>())
            if (event == event_ && admission_)
              holds_.push_back({h->hold, h->amount});
        });
  } else if (auto* payment = old.what.get_if<domain::pay_hold>()) {
    call(
        to,
        [this, event = old.event, again = repeated(*payment)]() mutable {
          again.reservation = fresh_id<reservation_id>(event, again.hold.queue_entry());
          return again;
        },
        [](const outcome&) {});
  } else if (auto* extension = old.what.get_if<domain::extend_hold>()) {
    call(
        to, [again = *extension] { return again; }, [](const outcome&) {});
  }
}

// ---- ids, as a bridge draws them -----------------------------------------------------------------------------------

template <class Id>
Id user_client::fresh_id(event_number event, ticket_number entry) {
  std::array<std::uint8_t, 14> random{};
  for (auto& byte : random)
    byte = static_cast<std::uint8_t>(run_.dice.next());
  return run_.has_accounts_level() ? make_routed_id<Id>(slot_of(event), event, random, entry)
                                   : make_routed_id<Id>(slot_of(event), event, random);
}

admission_id user_client::fresh_admission() {
  admission_id id;
  for (auto& byte : id.bytes)
    byte = static_cast<std::uint8_t>(run_.dice.next());
  return id;
}

domain::idempotency user_client::fresh_key() {
  return {"k" + std::to_string(++keys_made_), {run_.dice.next(), run_.dice.next()}};
}

} // namespace sluice::simulation
