#include "sim/wording.hpp"

#include "domain/model/queue/lot_table.hpp"
#include "sim/sales/sale_wording.hpp"

#include "base/core/overloaded.hpp"
#include "domain/model/payment/charge_course.hpp"

namespace sluice::simulation {

namespace {

std::string number(std::uint64_t n) {
  return std::to_string(n);
}

std::string words_for(const std::vector<domain::wanted_part>& parts) {
  std::string text;
  for (const auto& p : parts) {
    text += " block " + number(p.block.value) + ":";
    if (p.area)
      text += " " + number(p.quantity) + " places";
    for (auto seat : p.seats)
      text += " " + number(seat);
    for (const auto& type : p.types)
      text += " @" + type;
  }
  return text;
}

std::string words_for(const domain::refund_record& r) {
  auto text = "refund " + number(r.number) + " of " + std::to_string(r.amount) + " " + std::string{word_of(r.state)} +
              " by " + std::string{word_of(r.source)} + " " + r.failure;
  for (auto [amount, word] :
       {std::pair{r.unassigned, " unassigned "}, {r.assigned, " assigned "}, {r.moved, " moved "}})
    text += amount != 0 ? word + std::to_string(amount) : "";
  if (r.replaced_by > 0)
    text += " replaced by " + number(r.replaced_by);
  for (const auto& part : r.parts)
    text += " block " + number(part.block.value) + " x" + number(part.count());
  return text;
}

std::string party_words(const std::vector<std::string>& party) {
  std::string text;
  for (const auto& member : party)
    text += " +" + member;
  return text;
}

} // namespace

std::string words_for(const domain::fact& f) {
  return std::visit(
      overloaded{
          [](const domain::event_changed& x) {
            return "event_changed " + x.what + " rate " + number(x.users_per_minute) + " cap " +
                   number(x.max_active_users) + " " + x.detail;
          },
          [](const domain::user_joined& x) {
            return "joined " + x.user + " ticket " + number(x.ticket.value) +
                   (x.lane > 0 ? " lane " + number(x.lane) : std::string{}) + party_words(x.party);
          },
          [](const domain::users_erased& x) {
            std::string text = "erased";
            for (const auto& r : x.users)
              text += " " + r.user;
            return text;
          },
          [](const domain::users_admitted& x) {
            std::string text = "admitted";
            for (auto t : x.tickets)
              text += " " + number(t.value);
            return text;
          },
          [](const domain::turn_claimed& x) { return "claimed " + number(x.ticket.value); },
          [](const domain::ticket_ended& x) {
            return "ended " + number(x.ticket.value) + " " + std::string{word_of(x.state)};
          },
          [](const domain::stock_defined& x) {
            return "stock block " + number(x.block.value) + " capacity " + number(x.capacity) + " blocked " +
                   number(x.blocked);
          },
          [](const domain::stock_moved& x) {
            constexpr const char* moves[] = {"",       "held",      "released", "lapsed",
                                             "pinned", "confirmed", "returned", "unpinned"};
            std::string text = std::string{moves[static_cast<int>(x.move)]} + " " + brief(x.hold) + " block " +
                               number(x.block.value) + ":";
            for (auto seat : x.seats)
              text += " " + number(seat);
            if (x.quantity > 0)
              text += " " + number(x.quantity) + " places";
            return text;
          },
          [](const domain::reservation_moved& x) {
            return "reservation " + brief(x.reservation) + " of " + x.user + " hold " + brief(x.hold) + " " +
                   std::string{word_of(x.state)} + " " + x.reason + " " + std::to_string(x.amount) + " " +
                   std::string{word_of(x.method)} + " " + x.account.name + x.order_id;
          },
          [](const domain::refund_moved& x) {
            return "reservation " + brief(x.reservation) + (x.is_new ? " new " : " ") + words_for(x.refund);
          },
          [](const domain::payment_noted& x) {
            return "reservation " + brief(x.reservation) + " of " + x.user + " " + x.what + " " + x.detail;
          },
          [](const domain::seats_named& x) {
            auto text = "named block " + number(x.block.value) + " " + x.id + ":";
            for (const auto& seat : x.seats)
              text += " " + number(seat.seat) + "=" + seat.id + "/" + seat.row + "/" + seat.number;
            return text;
          },
          [](const domain::turns_kept& x) {
            std::string text;
            for (const auto& [name, tickets] :
                 {std::pair{"missed", x.missed}, {"back", x.back}, {"readmitted", x.readmitted}})
              for (auto t : tickets)
                text += std::string{name} + " " + number(t.value) + " ";
            return text;
          },
          [](const domain::presence_changed& x) {
            std::string text = "away:";
            for (auto t : x.away)
              text += " " + number(t.value);
            text += " back:";
            for (auto t : x.back)
              text += " " + number(t.value);
            return text;
          },
          [](const domain::places_drawn& x) { return "drawn " + x.seed + " for " + number(count_of(x)); },
          [](const domain::order_stated& x) { return "stated " + x.statement; },
          [](const domain::payment_stepped& x) { return "a step of payment " + brief(x.reservation); },
          [](const domain::user_called& x) { return x.user + " is called"; },
          [](const domain::holder_messaged& x) { return x.user + " gets a message"; },
          [](const domain::areas_moved& x) { return x.user + " is told of other times"; },
          [](const domain::awaited_area_changed& x) { return x.user + " is told of other terms on a waiting list"; },
          [](const domain::user_rescheduled& x) { return x.user + " is told of the new schedule"; },
          [](const domain::identity_noted& x) { return x.user + (x.is_signed_out ? " is signed out" : " is seen"); },
          [](const domain::selection_booked& x) { return "the selection of " + x.user + " is booked"; },
          [](const domain::sale_checked& x) { return "check: " + x.what; },
          [](const domain::visits_renewed& x) {
            std::string text = "renewed:";
            for (auto t : x.tickets)
              text += " " + number(t.value);
            return text;
          },
          [](const domain::cluster_changed& x) { return x.what + " " + x.subject + " " + x.detail; },
          [&f](const auto&) { return sale_words(f); },
      },
      f);
}

std::string words_for(const test::any_message& m) {
  return m.visit(overloaded{
      [](const domain::define_event& x) {
        auto text = "define rate " + number(x.definition.admission.users_per_minute) + " limit " +
                    number(x.definition.limit_per_user);
        text += x.definition.raffle ? " raffle" : "";
        text += x.definition.admission.admit_by_stock ? " by stock" : "";
        if (const auto& opens = x.definition.sale_opens_at)
          text += " opens " + std::to_string(to_ms(*opens));
        if (const auto& closes = x.definition.sale_closes_at)
          text += " closes " + std::to_string(to_ms(*closes));
        for (const auto& phase : x.definition.phases)
          text += " [" + phase.id + (phase.raffle ? " raffle " : " ") +
                  std::to_string(to_ms(phase.opens_at.value_or(wall_time{}))) + ".." +
                  std::to_string(to_ms(phase.closes_at.value_or(wall_time{}))) + "]";
        return text + (x.definition.payment.empty() ? "" : " payment " + x.definition.payment) +
               rule_words(x.definition);
      },
      [](const domain::control_event& x) { return "control " + number(static_cast<std::uint64_t>(x.action)); },
      [](const domain::set_admission& x) {
        return "set_admission rate " + number(x.patch.get<&domain::admission_settings::users_per_minute>().value_or(0));
      },
      [](const domain::join& x) { return "join " + x.user + party_words(x.party) + " " + x.access_code; },
      [](const domain::leave& x) { return "leave " + x.user + " " + number(x.ticket.value); },
      [](const domain::steer& x) { return "steer " + number(x.users_per_minute); },
      [](const domain::draw_places& x) { return "draw_places " + x.seed; },
      [](const domain::mark_away& x) { return "mark_away " + number(x.tickets.size()); },
      [](const domain::renew_visits& x) { return "renew_visits " + number(x.tickets.size()); },
      [](const domain::end_visits& x) { return "end_visits " + number(x.tickets.size()); },
      [](const domain::come_back& x) { return "come_back " + x.user + " " + number(x.ticket.value); },
      [](const domain::claim_turn& x) { return "claim " + x.user + " " + number(x.ticket.value); },
      [](const domain::complete_visit& x) { return "complete " + x.user + " " + number(x.ticket.value); },
      [](const domain::request_hold& x) {
        return "request_hold " + brief(x.hold) + " key " + x.once.key + words_for(x.parts) + best_words(x.best);
      },
      [](const domain::extend_hold& x) { return "extend_hold " + brief(x.hold) + " request " + x.request_id; },
      [](const domain::remove_client& x) {
        return "remove_client " + number(x.client.network) + " " + (x.client.host ? number(*x.client.host) : "all");
      },
      [](const domain::release_hold& x) { return "release_hold " + brief(x.hold); },
      [](const domain::pay_hold& x) {
        return "pay_hold " + brief(x.hold) + " reservation " + brief(x.reservation) + " key " + x.once.key + " " +
               std::string{word_of(x.method)} + " " + x.account.name;
      },
      [](const domain::payment_hint& x) {
        return "payment_hint " + brief(x.reservation) +
               (x.approval ? " approves " + std::to_string(x.approval->amount) : "");
      },
      [](const domain::abandon_payment& x) { return "abandon_payment " + brief(x.reservation); },
      [](const domain::begin_external_checkout& x) { return "begin_external_checkout " + brief(x.hold); },
      [](const domain::book_external& x) {
        return "book_external " + brief(x.hold) + " " + x.order_id + " for " + std::to_string(x.amount);
      },
      [](const domain::release_external& x) { return "release_external " + brief(x.hold); },
      [](const domain::refund_reservation& x) {
        return "refund " + brief(x.reservation) + " key " + x.key + words_for(x.parts) +
               (x.all_seats ? " all seats" : "") + (x.amount ? " amount " + std::to_string(*x.amount) : "");
      },
      [](const domain::resolve_refund& x) {
        return (x.retry ? "retry " : "resolve ") + brief(x.reservation) + " refund " + number(x.number);
      },
      [](const domain::note_provider_change& x) {
        return "note_provider_change " + brief(x.reservation) + " refunded " +
               std::to_string(x.report.refunded.value_or(0)) + " knowing " + number(x.refunds_known);
      },
      [](const domain::restore_payment& x) { return "restore_payment " + brief(x.reservation) + words_for(x.parts); },
      [](const domain::assign_reservation& x) { return "assign " + brief(x.reservation) + " to " + x.user; },
      [](const domain::ask_owner& x) { return "ask_owner " + brief(x.reservation); },
      [](const domain::cancel_event&) { return std::string{"cancel_event"}; },
      [](const domain::cap_admission& x) { return "cap_admission " + number(x.users_per_minute); },
      [](const domain::cancel_reservation& x) {
        return "cancel " + brief(x.reservation) + (x.by_operator ? " by an operator" : "");
      },
      [](const domain::charge_settled& x) {
        return "charge_settled " + brief(x.reservation) + " step " + number(static_cast<std::uint64_t>(x.step)) +
               " attempt " + number(x.attempt) + " outcome " + number(static_cast<std::uint64_t>(x.outcome)) +
               (x.payment ? " " + std::string{word_of(*x.payment)} : "") + " fault " + std::string{word_of(x.fault)};
      },
      [](const domain::register_event& x) { return "register " + x.slug; },
      [&m](const auto&) { return sale_words(m); },
  });
}

std::string words_for(const domain::reply& r) {
  return std::visit(
      overloaded{
          [](const domain::done&) { return std::string{"done"}; },
          [](const domain::refusal& x) { return "refused " + std::string{code_of(x.why)} + " " + x.detail; },
          [](const domain::ticket_reply& x) {
            return "ticket " + number(x.ticket.value) + " " + std::string{word_of(x.state)};
          },
          [](const domain::visit_reply& x) { return "visit of ticket " + number(x.ticket.value); },
          [](const domain::hold_reply& x) {
            return "hold " + brief(x.hold) + " for " + std::to_string(x.expires_in_ms) + " ms" + item_words(x.parts);
          },
          [](const domain::reservation_reply& x) {
            return "reservation " + brief(x.reservation) + " " + std::string{word_of(x.state)} + " " + x.reason;
          },
          [](const domain::reservations_reply& x) { return number(x.reservations.size()) + " reservations"; },
          [](const domain::owner_reply& x) { return "owner " + x.user; },
          [](const domain::event_reply& x) { return "event revision " + number(x.revision); },
          [](const domain::registered_reply& x) { return "event number " + number(x.number.value); },
          [](const auto&) { return std::string{"another reply"}; },
      },
      r);
}

std::string words_for(const raft::message& m) {
  auto text = std::visit(
      overloaded{
          [](const raft::vote_request& x) {
            return (x.pre_vote ? "pre_vote? last " : "vote? last ") + number(x.last_index) + "/" + number(x.last_term);
          },
          [](const raft::vote_reply& x) {
            return std::string{x.pre_vote ? "pre_vote " : "vote "} + (x.granted ? "yes" : "no");
          },
          [](const raft::append_request& x) {
            return "append prev " + number(x.prev_index) + "/" + number(x.prev_term) + " entries " +
                   number(x.entries.size()) + " commit " + number(x.commit);
          },
          [](const raft::append_reply& x) {
            return x.success
                       ? "appended to " + number(x.match) + " standing " + number(static_cast<unsigned>(x.standing))
                       : "rejected prev " + number(x.rejected_prev) + " conflict " + number(x.conflict_first);
          },
          [](const raft::snapshot_offer& x) { return "offer of index " + number(x.snapshot.index); },
          [](const raft::snapshot_reply& x) {
            return "offer of index " + number(x.index) + (x.installed ? " installed" : x.failed ? " failed" : " noted");
          },
          [](const raft::timeout_now&) { return std::string{"timeout_now"}; },
          [](const raft::read_request&) { return std::string{"read?"}; },
          [](const raft::read_reply& x) { return "read " + number(x.index); },
      },
      m);
  return text + " term " + number(std::visit([](const auto& x) { return x.term; }, m));
}

} // namespace sluice::simulation
