#include "sim/sales/sales_checkers.hpp"

#include "formats/codec/event.hpp"

namespace sluice::simulation {

void sales_checkers::on(const entry_stamp& at, event_number event, const domain::fact& fact) {
  if (!is_active())
    return;
  if (const auto* f = std::get_if<domain::event_changed>(&fact); f != nullptr && f->what == "area_cancelled")
    if (const auto* placed = model.placed(event))
      if (const auto* area = with_id(placed->blocks, f->detail)) // otherwise it is new, and has no buyers
        stock_.area_cancelled(event, area->number);
  auto tell = [&](auto& checker, const auto& f) {
    if constexpr (requires { checker.on(at, event, f); })
      checker.on(at, event, f);
  };
  std::visit(
      [&](const auto& f) {
        tell(model, f);
        tell(seating, f);
        tell(lists, f);
        tell(tickets, f);
        tell(messages, f);
        tell(changes, f);
        tell(rebookings, f);
        tell(groups, f);
        tell(links, f);
      },
      fact);
}

void sales_checkers::recount(const entry_stamp& at, event_number event, const domain::fact& fact) {
  if (is_active())
    recounts_[event].take(at.index, fact, at.wall);
}

void sales_checkers::end_entry(const entry_stamp& at, event_number event) {
  if (!is_active() || run_.failed())
    return;
  auto acquired = model.end_entry(at, event);
  if (lines_.removed(event))
    return;
  purchases.end_entry(at, event, acquired);
  seating.end_entry(at, event, acquired);
  lists.end_entry(at, event, acquired);
  messages.end_entry(at, event);
  changes.end_entry(at, event, acquired);
  groups.end_entry(at, event, acquired);
  links.end_entry(at, event, acquired);
  auto& recount = recounts_[event];
  recount.end_entry();
  if (!recount.listed().empty() && !run_.failed())
    fail_at(run_, "verify", at, event,
            "verify reports a broken rule: " + std::string{word_of(recount.listed().front().kind)} + ' ' +
                recount.listed().front().id);
}

void sales_checkers::compare(const entry_stamp& at, const domain::board_update& board) {
  if (!is_active() || lines_.removed(board.event))
    return;
  purchases.compare(at, board);
  lists.compare(at, board);
  tickets.compare(at, board);
  rebookings.compare(at, board);
}

void sales_checkers::inspect(const entity_ref& event, const actors::entity_shell& shell) {
  if (lines_.definition(event.event) == nullptr || lines_.removed(event.event))
    return;
  loaded_pieces pieces;
  for (const auto& piece : shell.save_all())
    if (piece.bytes)
      pieces.emplace_back(piece.number, piece.bytes());
  std::sort(pieces.begin(), pieces.end());
  auto machine = codec::load(event, pieces, static_cast<const domain::event*>(nullptr));
  seating.compare(event.event, machine.head());
  lists.compare(event.event, machine.head());
}

template <class Asked, class Reply>
void sales_checkers::answered_as(const entry_stamp& at, const entity_ref& to, const test::any_message& m,
                                 const domain::reply& r) {
  const auto* asked = m.get_if<Asked>();
  const auto* reply = std::get_if<Reply>(&r);
  if (asked == nullptr || reply == nullptr)
    return;
  auto tell = [&](auto& checker) {
    if constexpr (requires { checker.answered(at, to, *asked, *reply); })
      checker.answered(at, to, *asked, *reply);
  };
  tell(purchases);
  tell(seating);
  tell(lists);
  tell(tickets);
  tell(changes);
  tell(rebookings);
  tell(groups);
}

void sales_checkers::answered(const entry_stamp& at, const entity_ref& to, const test::any_message& m,
                              const domain::reply& r) {
  if (!is_active() || run_.failed() || lines_.removed(to.event))
    return;
  answered_as<domain::join, domain::refusal>(at, to, m, r);
  answered_as<domain::request_hold, domain::refusal>(at, to, m, r);
  answered_as<domain::exchange_items, domain::refusal>(at, to, m, r);
  answered_as<domain::ask_hold, domain::hold_reply>(at, to, m, r);
  answered_as<domain::ask_reservation, domain::reservation_reply>(at, to, m, r);
  answered_as<domain::join_waiting_list, domain::waiting_list_reply>(at, to, m, r);
  answered_as<domain::ask_waiting_list, domain::waiting_list_reply>(at, to, m, r);
  answered_as<domain::check_in_ticket, domain::scan_reply>(at, to, m, r);
  answered_as<domain::resolve_refund, domain::reservation_reply>(at, to, m, r);
  answered_as<domain::ask_tickets, domain::tickets_reply>(at, to, m, r);
}

void sales_checkers::at_the_end(event_number event, domain::event_phase phase) {
  const auto* placed = model.placed(event);
  if (!is_active() || placed == nullptr)
    return;
  lists.at_the_end(event, phase);
  rebookings.at_the_end(event);
  for (const auto& block : placed->blocks)
    if (const auto* area = with_id(lines_.definition(event)->areas, block.id);
        block.area && area != nullptr && area->cancelled && stock_.has_holds_in(event, block.number))
      run_.fail("exchanges",
                "event " + std::to_string(event.value) + ": somebody keeps places in the cancelled area " + area->id);
}

} // namespace sluice::simulation
