#include "sim/sales/sale_wording.hpp"

#include "sim/sales/items.hpp"
#include "sim/wording.hpp"

#include "base/core/overloaded.hpp"

namespace sluice::simulation {

namespace {

std::string listed_words(const std::vector<std::string>& words) {
  std::string text;
  for (const auto& word : words)
    text += " " + word;
  return text;
}

/// Block, seat, ticket type and price.
std::string words_of_items(const items& all) {
  std::string text;
  for (const auto& i : all)
    text += " " + std::to_string(i.block.value) + "/" + (i.area ? "*" : std::to_string(i.seat)) +
            (i.type.empty() ? "" : "@" + i.type) + (i.price == 0 ? "" : "=" + std::to_string(i.price));
  return text;
}

std::string wish_words(const domain::waiting_wish& wish) {
  return " " + std::to_string(wish.quantity) + " of " + wish.area + wish.category + " " + wish.ticket_type +
         (wish.reservation ? " for" + words_of_items(items_in(wish.give)) : "");
}

std::string scan_words(const auto& scan) {
  return " " + brief(scan.reservation) + " ticket " + std::to_string(scan.ticket.block.value) + "/" +
         std::to_string(scan.ticket.seat) + "/" + std::to_string(scan.ticket.serial) + " " + scan.scan_id;
}

std::string scope_words(const auto& scope) {
  return (scope.limit_per_user > 0 ? " limit " + std::to_string(scope.limit_per_user) : "") +
         listed_words(scope.eligible) + (scope.waiting_list ? " list" : "");
}

} // namespace

std::string item_words(const std::vector<domain::priced_part>& parts) {
  return words_of_items(items_in(parts));
}

std::string best_words(const std::optional<domain::best_wish>& best) {
  if (!best)
    return {};
  return " best " + std::to_string(best->quantity) + " " + best->category + listed_words(best->types) +
         (best->max_price ? " up to " + std::to_string(*best->max_price) : "") +
         (best->wheelchair > 0 ? " wheelchair" : "") + (best->allow_split ? " split" : "");
}

std::string rule_words(const domain::event_definition& d) {
  if (!domain::uses_routed_holds(d))
    return {};
  auto text = " credits " + std::to_string(d.credits_per_user);
  for (const auto& type : d.ticket_types)
    text += "; " + type.id + (type.quota ? " quota " + std::to_string(*type.quota) : "") + listed_words(type.eligible);
  for (const auto& group : d.groups)
    text += "; " + group.id + " limit " + std::to_string(group.limit_per_user);
  for (const auto& category : d.categories)
    text += "; " + category.id + scope_words(category);
  for (const auto& area : d.areas) {
    text += "; " + area.id + " " + std::to_string(area.capacity) + " " + d.categories[area.category].id +
            scope_words(area) + listed_words(area.groups) + " credits " + std::to_string(area.credits) +
            (area.cancelled ? " cancelled" : "");
    for (const auto& slot : area.slots)
      text += " " + text_of(slot);
  }
  return text;
}

std::string sale_words(const domain::fact& f) {
  return std::visit(
      overloaded{
          [](const domain::items_held& x) {
            return "items of " + brief(x.hold) + " " + x.user + item_words(x.parts) +
                   (x.replaces.empty() ? "" : " instead of" + item_words(x.replaces));
          },
          [](const domain::items_exchanged& x) {
            return "exchanged " + brief(x.hold) + " of " + x.user + item_words(x.gave) + " for" + item_words(x.took) +
                   " refund " + std::to_string(x.refund) + " by " + std::string{word_of(x.source)};
          },
          [](const domain::waiting_entry_moved& x) {
            return "entry " + std::to_string(x.entry.value) + " of " + x.user + " " + std::string{word_of(x.state)} +
                   wish_words(x.wish) +
                   (x.skipped_for == errc::ok ? "" : " skipped " + std::string{code_of(x.skipped_for)});
          },
          [](const domain::off_sale_changed& x) {
            return (x.off_sale ? "withheld" : "on sale") + listed_words(x.seats);
          },
          [](const domain::ticket_scanned& x) { return (x.undone ? "undone" : "checked in") + scan_words(x); },
          [](const domain::rules_defined&) { return std::string{"rules defined"}; },
          [](const auto&) { return std::string{"another record"}; },
      },
      f);
}

std::string sale_words(const test::any_message& m) {
  if (const auto* x = m.get_if<domain::exchange_items>())
    return "exchange " + (x->of_hold ? brief(*x->of_hold) : brief(*x->reservation)) + " key " + x->key + " as " +
           brief(x->hold) + words_of_items(items_in(x->give)) + " for" + words_of_items(items_in(x->take)) +
           best_words(x->best);
  if (const auto* x = m.get_if<domain::book_at_box_office>())
    return "book " + brief(x->reservation) + " as " + brief(x->hold) + words_of_items(items_in(x->parts)) +
           best_words(x->best) + " " + std::string{word_of(x->sale.paid_by)} +
           (x->sale.ignores_limits ? " without limits" : "") + (x->takes_off_sale ? " off sale" : "");
  if (const auto* x = m.get_if<domain::join_waiting_list>())
    return "join_waiting_list" + wish_words(x->wish);
  if (const auto* x = m.get_if<domain::leave_waiting_list>())
    return "leave_waiting_list " + x->user + " entry " + std::to_string(x->entry.value);
  if (const auto* x = m.get_if<domain::set_off_sale>())
    return (x->off_sale ? "withhold " : "release ") + x->group + listed_words(x->seats);
  if (const auto* x = m.get_if<domain::cancel_area>())
    return "cancel_area " + x->area;
  if (const auto* x = m.get_if<domain::message_holders>())
    return "message_holders " + x->place;
  if (const auto* x = m.get_if<domain::check_in_ticket>())
    return "check_in" + scan_words(*x);
  if (const auto* x = m.get_if<domain::undo_check_in>())
    return "undo_check_in" + scan_words(*x);
  return "another message";
}

} // namespace sluice::simulation
