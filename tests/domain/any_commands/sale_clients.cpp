#include "domain/any_commands/sale_clients.hpp"

#include "domain/any_commands/random_definition.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/payment/restores.hpp"

#include <algorithm>

namespace sluice::test {

using namespace domain;

namespace {

/// Usually one of the last few.
template <class Item>
const Item& recent(dice& d, const std::vector<Item>& items, std::size_t few) {
  return items[items.size() - 1 - d.below(d.chance(90) ? std::min(few, items.size()) : items.size())];
}

client_id some_client(dice& d) {
  if (d.chance(80))
    return {1, 1};
  return {d.below(3), d.chance(70) ? std::optional{d.one_of({0U, 1U, 70'000U})} : std::nullopt, d.chance(20)};
}

} // namespace

sale_clients::sale_clients(event_number event, dice& d, const entry_time& now, entry_host& host, command_writer& out)
    : event_{event}, dice_{d}, now_{now}, host_{host}, out_{out}, users_{d.one_of({1U, 2U, 3U, 6U})} {
  using self = sale_clients;
  auto add = [this](void (self::*action)(), std::size_t weight) { actions_.insert(actions_.end(), weight, action); };
  for (auto action : {&self::hold, &self::pay, &self::answer_charge})
    add(action, 6 + d.below(12));
  for (auto action : {&self::refund, &self::exchange, &self::use_waiting_list})
    add(action, d.one_of({1U, 4U, 12U}));
  for (auto action : {&self::queue, &self::use_ticket, &self::book_at_box_office, &self::restore, &self::define,
                      &self::operate, &self::erase})
    add(action, d.one_of({0U, 0U, 1U, 2U, 8U}));
  add(&self::ask, 1);
}

void sale_clients::act() {
  if (placements_.empty()) {
    if (dice_.chance(20))
      return out_.add(
          entity_ref::of_session(event_, "u0"),
          domain::book_at_box_office{dice_.fresh<reservation_id>(), dice_.fresh<hold_id>(), {}, best_wish{1}});
    return to_event(define_event{random_definition(dice_, now_), dice_.below(1'000), "admin", new_request_id()});
  }
  choose_subject();
  (this->*dice_.among(actions_))();
}

void sale_clients::learn(const entry_result& result) {
  for (const auto& placed : result.placements)
    if (placed->number == event_)
      placements_.push_back(placed);
  charges_.insert(charges_.end(), result.charges.begin(), result.charges.end());
  for (const auto& [command, reply] : result.answers)
    if (command.to.event == event_)
      learn(command, reply);
}

void sale_clients::learn(const encoded_command& command, const reply& answer) {
  const auto* why = std::get_if<refusal>(&answer);
  if (command.to.kind == entity_kind::session) {
    auto& b = buyers_[command.to.user];
    if (const auto* booking = std::get_if<reservation_reply>(&answer))
      b.reservations.push_back(*booking);
    if (why != nullptr && why->why == errc::not_admitted)
      b.stage = progress::outside;
    return;
  }
  auto sent = codec::decode<event_message>(command.body).value();
  if (const auto* ticket = std::get_if<ticket_reply>(&answer);
      ticket != nullptr && std::holds_alternative<join>(sent)) {
    auto& b = buyers_[std::get<join>(sent).user];
    b.ticket = ticket->ticket;
    b.stage = progress::queued;
  } else if (const auto* claim = std::get_if<claim_turn>(&sent)) {
    if (const auto* visit = std::get_if<visit_reply>(&answer)) {
      auto& b = buyers_[claim->user];
      b.admission = visit->id;
      b.stage = progress::inside;
    } else if (why != nullptr) {
      buyers_[claim->user].stage = progress::outside;
    }
  }
}

void sale_clients::choose_subject() {
  user_ = buyers_.empty() || dice_.chance(80) ? some_user() : dice_.among(buyers_).first;
  buyer_ = &buyers_[user_];
  placed_ = recent(dice_, placements_, 1).get();
  if (dice_.chance(10))
    return;
  auto reply = host_.ask(entity_ref::of_session(event_, user_), now_, codec::encode(ask_reservations{}));
  auto& has = std::get<reservations_reply>(reply);
  if (!has.holds.empty() || dice_.chance(70))
    buyer_->holds = std::move(has.holds);
  std::erase_if(has.reservations,
                [&](const auto& r) { return r.state == reservation_state::failed && dice_.chance(70); });
  if (!has.reservations.empty())
    buyer_->reservations.assign(has.reservations.rbegin(), has.reservations.rend());
}

// ---- parts of commands -----------------------------------------------------------------------------------------------

bool sale_clients::has_booking() const {
  return std::ranges::any_of(buyer_->reservations, [](const reservation_reply& r) {
    return r.state != reservation_state::paying && r.state != reservation_state::failed;
  });
}

hold_reply sale_clients::some_hold() {
  if (!buyer_->holds.empty() && dice_.chance(85))
    return dice_.among(buyer_->holds);
  auto r = some_reservation();
  return {r.hold, r.parts, r.amount, r.currency};
}

reservation_reply sale_clients::some_reservation() {
  for (int attempt = 0; !buyer_->reservations.empty(); ++attempt) {
    const auto& r = recent(dice_, buyer_->reservations, 5);
    if (r.state == reservation_state::confirmed || r.state == reservation_state::paying || attempt == 1)
      return r;
  }
  reservation_reply unknown;
  unknown.reservation = new_id<reservation_id>();
  unknown.hold = new_id<hold_id>();
  return unknown;
}

std::vector<wanted_part> sale_clients::some_parts() {
  std::vector<wanted_part> parts;
  for (auto count = dice_.one_of({1, 1, 1, 2, 3}); count > 0 && !placed_->blocks.empty(); --count) {
    const auto& block = dice_.among(placed_->blocks);
    line_item item{block.number, block.area, block.area ? 0 : dice_.below(block.seats.size())};
    item.quantity = block.area ? dice_.one_of({1U, 1U, 2U, 3U}) : 1;
    if (!placed_->definition.ticket_types.empty() && dice_.chance(40))
      item.type = dice_.name("t", 2);
    add_wanted(parts, item);
  }
  if (!parts.empty() && parts.front().area && parts.front().types.empty() && dice_.chance(2))
    parts.front().quantity = dice_.one_of({1'000U, 4'000'000'000U});
  return parts;
}

std::vector<wanted_part> sale_clients::some_of(const std::vector<priced_part>& parts) {
  std::vector<wanted_part> wanted;
  for (auto item : items_of(parts))
    if (wanted.empty() || dice_.chance(50)) {
      item.quantity = 1 + dice_.below(item.quantity);
      add_wanted(wanted, item);
    }
  return wanted;
}

std::optional<best_wish> sale_clients::some_best() {
  if (now_.level < rules_level || dice_.chance(85))
    return std::nullopt;
  return best_wish{1 + dice_.below(3), dice_.one_of({"", "", "c0"}), std::nullopt, dice_.below(4) / 3,
                   dice_.chance(50)};
}

refund_source sale_clients::some_source(const reservation_reply& r) {
  auto owner = r.method == payment_method::external ? refund_source::shop : refund_source::buyer;
  return dice_.chance(50) ? refund_source::admin : owner;
}

payment_report sale_clients::some_report(std::int64_t amount) {
  auto some_amount = [&] { return dice_.one_of<std::int64_t>({amount, amount / 2, 1, 0, -1, amount + 1}); };
  payment_report report{{"checkout", "payment"}, "https://pay.example"};
  report.amount = dice_.chance(95) ? amount : some_amount();
  if (dice_.chance(30))
    report.refunded = some_amount();
  while (dice_.chance(40))
    report.refunds.push_back({dice_.chance(80) ? dice_.name("re", 3) : "", dice_.below(4), some_amount(),
                              static_cast<refund_state>(1 + dice_.below(3))});
  report.dispute = static_cast<dispute_state>(dice_.chance(80) ? 0 : dice_.below(4));
  return report;
}

// ---- buyers ----------------------------------------------------------------------------------------------------------

void sale_clients::queue() {
  switch (dice_.below(10)) {
  case 0:
    return to_event(leave{user_, buyer_->ticket});
  case 1:
    return to_event(complete_visit{user_, buyer_->ticket});
  case 2:
  case 3:
    return to_event(mark_away{{buyer_->ticket}});
  case 4:
    return to_event(come_back{user_, buyer_->ticket});
  case 5:
    return dice_.chance(70) ? to_event(renew_visits{{buyer_->ticket}}) : to_event(end_visits{{buyer_->ticket}});
  default:
    return enter();
  }
}

void sale_clients::enter() {
  if (placed_->definition.raffle && dice_.chance(10))
    return to_event(draw_places{dice_.name("seed", 9), "root", {}, dice_.chance(60) ? 1U : 0U});
  if (buyer_->stage == progress::queued && dice_.chance(90))
    return to_event(claim_turn{user_, buyer_->ticket, dice_.fresh<admission_id>()});
  join c{user_, true};
  while (dice_.chance(15))
    c.party.push_back(dice_.name("u", users_ + 2));
  c.access_code = dice_.chance(85) ? "" : dice_.one_of({"LANE", "MEMBER"});
  if (now_.level >= clients_level)
    c.client = some_client(dice_);
  to_event(c);
}

void sale_clients::hold() {
  if (buyer_->stage != progress::inside && dice_.chance(90))
    return enter();
  switch (dice_.below(buyer_->holds.empty() ? 40 : 6)) {
  case 0:
    return to_session(extend_hold{buyer_->admission, some_hold().hold, new_key()});
  case 1:
    return to_session(release_hold{buyer_->admission, some_hold().hold});
  default:
    request_hold c{{new_key()}, buyer_->admission, new_id<hold_id>(), some_parts(), some_best(), some_replaced({})};
    if (c.replaces && dice_.chance(50))
      c.parts = c.replaces->parts;
    return to_session(c);
  }
}

void sale_clients::pay() {
  const auto& account = placed_->definition.payment;
  auto is_paying = [](const reservation_reply& r) { return r.state == reservation_state::paying; };
  bool is_at_checkout = now_.level >= accounts_level && std::ranges::any_of(buyer_->reservations, is_paying);
  if (buyer_->holds.empty() && dice_.chance(is_at_checkout ? 30 : 90))
    return hold();
  if (dice_.chance(placed_->definition.pays_externally() ? 90 : 2))
    return use_shop();
  if (is_at_checkout && dice_.chance(buyer_->holds.empty() ? 90 : 25)) {
    auto r = some_reservation();
    if (dice_.chance(30))
      return to_session(abandon_payment{r.reservation});
    auto approval = dice_.chance(50) ? std::optional{payment_approval{"payment", r.amount}} : std::nullopt;
    return to_session(payment_hint{r.reservation, account, approval});
  }
  auto h = some_hold();
  pay_hold c{{new_key()}, buyer_->admission, h.hold, new_id<reservation_id>(), payment_method::card, "card", {account}};
  if (h.amount == 0) {
    c.method = payment_method::free;
  } else if (now_.level >= accounts_level && dice_.chance(50)) {
    c.method = payment_method::redirect;
    c.checkout = checkout_terms{{}, {}, {}, {}, milliseconds{dice_.one_of({1, 10'000, 600'000})}};
  }
  to_session(c);
}

void sale_clients::exchange() {
  if (buyer_->holds.empty() && !has_booking() && dice_.chance(90))
    return pay();
  exchange_items c{new_key(), buyer_->admission, new_id<hold_id>()};
  if (!buyer_->holds.empty() && dice_.chance(has_booking() ? 40 : 90)) {
    auto h = some_hold();
    c.of_hold = h.hold;
    c.give = some_of(h.parts);
  } else {
    auto r = some_reservation();
    c.reservation = r.reservation;
    c.give = some_of(r.parts);
    c.source = some_source(r);
  }
  c.take = dice_.chance(90) ? some_parts() : c.give;
  c.best = some_best();
  c.change = some_terms(c.source == refund_source::admin);
  to_session(c);
}

void sale_clients::use_waiting_list() {
  if (!has_waiting_lists(placed_->definition) && dice_.chance(90))
    return pay();
  if (!buyer_->ticket)
    return enter();
  if (dice_.chance(15))
    return to_event(leave_waiting_list{dice_.chance(50) ? user_ : "", {1 + dice_.below(6)}});
  if (dice_.chance(5))
    return dice_.chance(40)
               ? to_event(accept_area_terms{user_, {dice_.chance(50) ? 1U : 2U}})
               : to_event(pause_offers{user_, wall_time_from_ms(dice_.chance(50) ? 0 : 4'000'000'000'000)});
  waiting_wish wish;
  if (dice_.chance(60))
    wish.area = dice_.name("a", 2);
  else
    wish.category = dice_.name("c", 2);
  wish.quantity = dice_.one_of({1U, 1U, 2U, 4U});
  if (has_booking() && dice_.chance(40)) {
    auto r = some_reservation();
    wish.reservation = r.reservation;
    wish.give = some_of(r.parts);
  }
  to_session(join_waiting_list{wish, new_id<hold_id>()});
}

void sale_clients::use_ticket() {
  if (!has_booking() && dice_.chance(90))
    return pay();
  auto r = some_reservation();
  auto items = items_of(r.parts);
  auto item = items.empty() ? line_item{} : dice_.among(items);
  ticket_key key{item.block, item.seat, dice_.below(3) / 2};
  switch (dice_.below(6)) {
  case 0:
    return to_session(send_tickets{r.reservation, buyer_contact{"a@example.com"}, new_key()});
  case 1:
    return dice_.below(2) == 0 ? to_session(set_offer_contact{{"a@example.com"}})
                               : to_session(set_group_grant{dice_.name("g", 2), dice_.below(2) == 0});
  case 2:
    return to_session(undo_check_in{r.reservation, key, dice_.name("scan", 2), "door"});
  default:
    return to_session(check_in_ticket{r.reservation, key, dice_.name("scan", 2), "door"});
  }
}

void sale_clients::ask() {
  auto r = some_reservation();
  for (const auto& query :
       {codec::encode(ask_owner{r.reservation}), codec::encode(ask_entry_owners{buyer_->ticket}),
        codec::encode(ask_waiting_list{}), codec::encode(ask_retention{}), codec::encode(ask_clients{})})
    host_.ask(entity_ref::of_event(event_), now_, query);
  for (const auto& query : {codec::encode(ask_hold{r.hold}), codec::encode(ask_tickets{}), codec::encode(ask_contact{}),
                            codec::encode(ask_obstacles{}), codec::encode(ask_repeat{{{dice_.name("k", keys_ + 1)}}})})
    host_.ask(entity_ref::of_session(event_, user_), now_, query);
}

// ---- the provider and the shop ---------------------------------------------------------------------------------------

void sale_clients::answer_charge() {
  const auto& open = host_.open_charges();
  if (charges_.empty() || (open.empty() && dice_.chance(85)))
    return pay();
  const auto& [session, call] =
      !open.empty() && dice_.chance(85) ? dice_.among(open).second : recent(dice_, charges_, 5);
  charge_settled c{call.reservation, call.step, call.attempt, charge_outcome::done, {}};
  if (dice_.chance(35))
    c.outcome = dice_.one_of({charge_outcome::refused, charge_outcome::unknown});
  if (call.step == charge_step::check && dice_.chance(50))
    c.payment = payment_state::authorised;
  else if (dice_.chance(80))
    c.payment = static_cast<payment_state>(dice_.below(call.details ? 8 : 6));
  if (call.details && dice_.chance(90))
    c.report = some_report(call.amount);
  if (call.details && c.outcome != charge_outcome::done)
    c.fault = static_cast<call_fault>(dice_.below(5));
  out_.add(session, c);
}

void sale_clients::use_shop() {
  auto h = some_hold();
  switch (dice_.below(5)) {
  case 0:
    return to_session(release_external{h.hold});
  case 1:
  case 2:
    return to_session(
        begin_external_checkout{h.hold, new_id<reservation_id>(), milliseconds{dice_.one_of({1, 600'000})}});
  default:
    return to_session(book_external{h.hold,
                                    new_id<reservation_id>(),
                                    dice_.name("order", 2),
                                    h.amount,
                                    {},
                                    {},
                                    now_.level >= counter_level && dice_.chance(50) ? wanted_of(h.parts)
                                                                                    : std::vector<wanted_part>{}});
  }
}

void sale_clients::refund() {
  if (!has_booking() && dice_.chance(90))
    return pay();
  auto r = some_reservation();
  if (auto owed = std::ranges::find_if(r.refunds, &refund_record::is_unpaid);
      owed != r.refunds.end() && dice_.chance(50))
    return to_session(resolve_refund{r.reservation, owed->number, dice_.chance(50)});
  if (r.box_office && now_.level >= payment_split_level && dice_.chance(20))
    return to_session(record_payment{r.reservation, dice_.one_of<std::int64_t>({0, r.amount / 2, r.amount})});
  if (r.box_office && now_.level >= accounting_level && dice_.chance(20))
    return to_session(record_payment{.reservation = r.reservation,
                                     .request = dice_.below(4),
                                     .day = dice_.chance(50) ? std::optional{now_.wall} : std::nullopt,
                                     .received_as = dice_.one_of({tender::cash, tender::moved}),
                                     .reverses = dice_.chance(60)});
  switch (dice_.below(8)) {
  case 0:
    return to_session(cancel_reservation{r.reservation, dice_.chance(50)});
  case 1:
    return to_session(resolve_refund{r.reservation,
                                     dice_.below(4),
                                     dice_.chance(50),
                                     {},
                                     {},
                                     0,
                                     now_.level >= payment_split_level && dice_.chance(30)});
  case 2:
    return to_session(retry_charge{r.reservation});
  case 3:
  case 4:
    return to_session(note_provider_change{r.reservation, some_report(r.amount), dice_.below(3)});
  default:
    refund_reservation c{r.reservation, new_key()};
    if (dice_.chance(70))
      c.parts = some_of(r.parts);
    if (dice_.chance(40))
      c.amount = dice_.one_of<std::int64_t>({0, 1, r.amount / 2, r.amount});
    c.all_seats = dice_.chance(10);
    c.source = some_source(r);
    c.change = some_terms(c.source == refund_source::admin);
    c.change.overrides.reset();
    if (now_.level >= unassigned_level && dice_.chance(split_of(r).unassigned > 0 ? 60 : 5))
      c.assigns = refund_assignment{dice_.chance(50) ? 0 : dice_.below(5)};
    return to_session(c);
  }
}

/// A restored payment has the id that the provider or the shop gives, which may be one that the cluster knows.
void sale_clients::restore() {
  auto known = some_reservation();
  auto id = dice_.chance(70) ? new_id<reservation_id>() : known.reservation;
  if (now_.level >= 6 && !known.box_office && dice_.chance(30))
    id = {buyer_->holds.empty() ? known.hold.bytes : buyer_->holds.front().hold.bytes};
  if (known.restored && dice_.chance(50))
    return to_session(assign_reservation{known.reservation, some_user()});
  if (dice_.chance(is_stopped_ ? 15 : 70)) {
    is_stopped_ = !is_stopped_;
    bool awaits_orders = now_.level >= accounts_level && dice_.chance(50);
    auto found = is_stopped_ ? stop_for_restore(*placed_, false, awaits_orders) : mismatches{};
    if (now_.level >= freeze_level && is_stopped_ && !awaits_orders)
      found.frozen = {id};
    return to_event(note_mismatches{found, new_request_id()});
  }
  if (now_.level < accounts_level)
    return to_event(
        settle_mismatch{"id", "repaired", "", "admin", new_request_id(), new_id<reservation_id>(), some_parts(), 100});
  restore_payment c{id, {}, some_parts(), 100};
  c.method = dice_.one_of({payment_method::card, payment_method::redirect, payment_method::external});
  c.order_id = c.method == payment_method::external ? dice_.name("order", 2) : "";
  if (dice_.chance(15))
    c.parts.clear();
  out_.add(entity_ref::of_session(event_, restored_owner(id)), c);
}

// ---- operators -------------------------------------------------------------------------------------------------------

void sale_clients::book_at_box_office() {
  domain::book_at_box_office c{dice_.chance(90) ? new_id<reservation_id>() : some_reservation().reservation,
                               new_id<hold_id>(), some_parts(), some_best()};
  c.sale = {static_cast<tender>(dice_.below(4)), dice_.chance(50)};
  c.takes_off_sale = dice_.chance(50);
  c.is_after_restore = dice_.chance(50);
  c.change = some_terms(true);
  c.replaces = some_replaced("admin");
  if (c.replaces && dice_.chance(50))
    c.parts = c.replaces->parts;
  if (c.replaces && now_.level >= pin_level && dice_.chance(50)) {
    c.sale.paid_by = tender::moved;
    c.replaces->moved = 0;
    c.replaces->refund = some_reservation().amount;
  }
  if (c.replaces && now_.level >= pin_level && dice_.chance(30)) { // for another guest
    c.replaces->pin = {dice_.below(3), event_, c.reservation, now_.wall + pin_ref::interval};
    to_event(pin_items{*c.replaces, some_user()});
    return out_.add(entity_ref::of_session(event_, some_user()), c);
  }
  to_session(c);
}

change_terms sale_clients::some_terms(bool is_by_operator) {
  if (now_.level < counter_level || dice_.chance(30))
    return {};
  change_terms terms{.is_preview = dice_.chance(30)};
  if (dice_.chance(10))
    terms.expected = dice_.below(2);
  if (is_by_operator) {
    terms.overrides = {dice_.chance(60), dice_.chance(60), dice_.chance(60), dice_.chance(60), dice_.chance(60)};
    terms.keeps_off_sale = dice_.chance(30);
    terms.is_paid_out = dice_.chance(30);
  }
  return terms;
}

std::optional<replaced_items> sale_clients::some_replaced(const std::string& by) {
  if (now_.level < rebooking_level || !has_booking() || dice_.chance(60))
    return std::nullopt;
  auto old = some_reservation();
  return replaced_items{.reservation = old.reservation, .event = event_, .parts = some_of(old.parts), .by = by};
}

void sale_clients::define() {
  define_event c{placed_->definition, 0, "admin", new_request_id()};
  do
    edit_definition(dice_, now_, c.definition);
  while (dice_.chance(40));
  c.force = now_.level >= 4 && dice_.chance(60);
  c.allows_cuts = now_.level >= domain::correction_level && dice_.chance(30);
  c.is_live_edit = now_.level >= domain::correction_level && dice_.chance(30);
  c.after_restore = now_.level >= accounts_level && dice_.chance(5);
  to_event(c);
}

void sale_clients::operate() {
  if (now_.level >= clients_level && dice_.chance(15)) {
    if (dice_.chance(50))
      return to_event(
          remove_client{some_client(dice_), {dice_.one_of({0U, 0U, 2U, 9'000U})}, "admin", new_request_id()});
    return to_event(set_blocked_clients{{{some_client(dice_), now_.wall + std::chrono::seconds{dice_.below(5)}}}, 1});
  }
  switch (dice_.below(16)) {
  case 0:
  case 1:
    return to_event(set_admission{random_patch(dice_), "admin", new_request_id()});
  case 2:
    return to_event(steer{dice_.below(1'000), "load"});
  case 3:
    return to_event(cap_admission{dice_.one_of({0U, 1U, 600U}), "rate limit"});
  case 4:
    return to_event(note_warm_up{placed_->revision, dice_.one_of({"", "failed"}), "admin", new_request_id()});
  case 5:
    return to_event(state_order{dice_.name("statement", 2)});
  case 6:
    if (now_.level >= counter_level)
      return to_event(
          set_off_sale{dice_.chance(50), {}, {}, "", new_request_id(), {{dice_.name("a", 6), 1 + dice_.below(3)}}});
    [[fallthrough]];
  case 7:
    return to_event(
        set_off_sale{dice_.chance(50), {dice_.name("s", 16)}, dice_.one_of({"", "house"}), "", new_request_id()});
  case 8:
    return to_event(cancel_area{dice_.name("a", 6), "closed", "admin", new_request_id()});
  case 9:
    if (dice_.chance(15))
      to_event(cancel_event{"illness", "admin", new_request_id()});
    else
      to_event(message_holders{"Doors", "They open at seven.", dice_.one_of({"", "hall", "a0", "b1"}), "admin",
                               new_request_id()});
    return;
  default:
    auto action = dice_.chance(50) ? event_action::open : static_cast<event_action>(1 + dice_.below(8));
    return to_event(control_event{action, "text", dice_.chance(50), "admin", new_request_id()});
  }
}

void sale_clients::erase() {
  if (dice_.chance(10))
    return to_event(note_retention{buyer_->ticket});
  erase_users c{{}, 1, "admin", dice_.chance(10)};
  auto salt = new_key();
  for (const auto& user : {user_, some_user()})
    if (c.users.empty() || dice_.chance(30))
      c.users.push_back({user, alias_for(salt, event_, user)});
  if (dice_.chance(30))
    buyers_.try_emplace(c.users.front().alias);
  to_event(c);
}

} // namespace sluice::test
