#include "history.hpp"

#include "core/overloaded.hpp"

namespace sluice::simulation {

namespace {

const char* word_of(domain::event_action action) {
  switch (action) {
  case domain::event_action::open:
    return "open";
  case domain::event_action::pause:
    return "pause";
  case domain::event_action::resume:
    return "resume";
  case domain::event_action::close:
    return "close";
  case domain::event_action::drain:
    return "drain";
  case domain::event_action::remove:
    return "removed";
  case domain::event_action::say:
    return "message";
  case domain::event_action::draw:
    return "draw";
  }
  return "";
}

} // namespace

void history::restore_invoked(const entity_ref& to, const domain::restore_payment& c) {
  auto held = c.hold == hold_id{} ? hold_id{c.reservation.bytes} : c.hold;
  if (!c.parts.empty())
    holds_.insert_or_assign(held, asked_hold{to.event, to.user, {}, c.parts, true});
  payments_.insert_or_assign(c.reservation,
                             asked_payment{to.event, to.user, {}, held, c.method, c.account.name, {}, true});
  orders_.insert({held, c.order_id, c.amount});
}

void history::invoked(const entity_ref& to, const test::any_message& m) {
  auto event = to.event;
  m.visit(overloaded{
      [&](const domain::join& c) {
        joins_.insert({event, c.user});
      },
      [&](const domain::leave& c) {
        leaves_.insert({event, c.ticket, c.user});
      },
      [&](const domain::mark_away& c) {
        for (auto t : c.tickets)
          silent_.insert({event, t});
      },
      [&](const domain::renew_visits& c) {
        for (auto t : c.tickets)
          uses_.insert({event, t});
      },
      [&](const domain::claim_turn& c) {
        claims_.insert({event, c.ticket, c.user});
      },
      [&](const domain::complete_visit& c) {
        completes_.insert({event, c.ticket, c.user});
      },
      [&](const domain::request_hold& c) {
        holds_.insert_or_assign(c.hold, asked_hold{event, to.user, c.once, c.parts});
      },
      [&](const domain::extend_hold& c) { extensions_[c.hold].insert(c.request_id); },
      [&](const domain::release_hold& c) {
        releases_.insert({c.hold, to.user});
      },
      [&](const domain::pay_hold& c) {
        payments_.insert_or_assign(c.reservation,
                                   asked_payment{event, to.user, c.once, c.hold, c.method, c.account.name,
                                                 c.checkout ? c.checkout->window : milliseconds{}});
      },
      [&](const domain::begin_external_checkout& c) {
        payments_.insert_or_assign(c.reservation,
                                   asked_payment{event, to.user, {}, c.hold, domain::payment_method::external});
      },
      [&](const domain::book_external& c) {
        payments_.insert_or_assign(c.reservation,
                                   asked_payment{event, to.user, {}, c.hold, domain::payment_method::external});
        orders_.insert({c.hold, c.order_id, c.amount});
      },
      [&](const domain::refund_reservation& c) { refunds_.insert(c.reservation); },
      [&](const domain::restore_payment& c) { restore_invoked(to, c); },
      [&](const domain::assign_reservation& c) {
        assignments_.insert({c.reservation, c.user});
      },
      [&](const domain::cancel_event&) {
        controls_.insert({event, "cancelled"});
      },
      [&](const domain::cap_admission& c) {
        caps_.insert({event, c.users_per_minute});
      },
      [&](const domain::cancel_reservation& c) {
        cancels_.insert({c.reservation, to.user});
        if (c.by_operator)
          operator_cancels_.insert(c.reservation);
      },
      [&](const domain::control_event& c) {
        controls_.insert({event, word_of(c.action)});
      },
      [&](const domain::define_event& c) {
        definitions_.insert_or_assign({event, c.definition.admission.users_per_minute}, c.definition);
      },
      [&](const domain::set_admission& c) {
        if (auto rate = c.patch.get<&domain::admission_settings::users_per_minute>())
          patches_.insert_or_assign({event, *rate}, c.patch);
      },
      [](const auto&) {},
  });
}

} // namespace sluice::simulation
