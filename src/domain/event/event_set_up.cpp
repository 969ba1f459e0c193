// An event's definition, the first and every later one. Where it would take seats away or sell in another currency, the
// blocks are asked first what is somebody's; the answer, the decision and its effects are supersteps of one entry.
#include "domain/event/event.hpp"

#include "base/core/assert.hpp"
#include "base/core/planted.hpp"
#include "domain/definition/lookups.hpp"
#include "domain/definition/sale_checks.hpp"
#include "domain/exchange/exchange_rules.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace sluice::domain {

namespace {

/// A definition behind others of its entry waits so many supersteps: two for each of those that ask their blocks.
constexpr std::uint32_t definition_steps = 4;

/// By number; 0 for a category that is no more.
std::vector<std::int64_t> prices_of(const placed_event& placed) {
  std::map<std::string_view, std::int64_t> price_of;
  for (const auto& category : placed.definition.categories)
    price_of.emplace(category.id, category.price);
  std::vector<std::int64_t> prices;
  for (const auto& id : placed.categories) {
    auto known = price_of.find(id);
    prices.push_back(known == price_of.end() ? 0 : known->second);
  }
  return prices;
}

/// What tickets for the seats of a block say, where that is new.
void name_seats(const placed_block* before, const placed_block& block, effects& out) {
  seats_named named{block.number, block.id, {}};
  for (seat_index i = 0; i < block.seats.size(); ++i) {
    const auto& seat = block.seats[i];
    bool is_told = before != nullptr && i < before->seats.size() && before->seats[i].row == seat.row &&
                   before->seats[i].number == seat.number;
    if (!is_told)
      named.seats.push_back({i, seat.id, seat.row, seat.number});
  }
  if (!named.seats.empty())
    out.push_back(fact{std::move(named)});
}

} // namespace

void event::on(const moment& at, const define_event& c, effects& out) {
  consider(at, std::make_shared<const define_event>(c), definition_steps, out);
}

void event::on(const moment& at, const put_off_definition& t, effects& out) {
  SLUICE_ASSERT(t.wish, "a definition was put off without being told");
  consider(at, t.wish, t.steps, out);
}

void event::consider(const moment& at, std::shared_ptr<const define_event> wish, std::uint32_t steps, effects& out) {
  const auto& c = *wish;
  if (asked_) {
    if (!c.request_id.empty() && asked_->wish->request_id == c.request_id)
      return; // its first copy is being decided, and answers the same asker
    if (steps == 0)
      out.push_back(answer{refusal{errc::action_not_allowed, "several definitions came at once; try again", {}}});
    else
      out.push_back(tell{entity_ref::of_event(number_), put_off_definition{std::move(wish), steps - 1}});
    return;
  }
  bool looks = at.now.level >= seat_ownership_level;
  if (founded() && definition() == c.definition && !(looks && has_conflicts(*head_.placed))) {
    out.push_back(answer{event_reply{number_, head_.placed->revision, false}});
    return;
  }
  if (looks && founded() && room_.book().last().value > 0 &&
      !keeps_places_apart(definition().identity, c.definition.identity)) {
    out.push_back(
        answer{refusal{errc::event_in_sale,
                       "/identity cannot change from " + std::string{word_of(definition().identity)} + " to " +
                           std::string{word_of(c.definition.identity)} +
                           " once people have joined: whoever knows an id could get that place and its bookings",
                       {}}});
    return;
  }
  if (auto why = looks && founded() ? why_not_now(c.definition) : std::string{}; !why.empty()) {
    out.push_back(answer{refusal{errc::event_in_sale, std::move(why), {}}});
    return;
  }
  if (auto why = founded() ? why_not_reopen(c) : std::string{}; !why.empty()) {
    out.push_back(answer{refusal{errc::event_in_sale, std::move(why), {}}});
    return;
  }
  if (auto mistakes = check(c.definition, looks, at.now.level); !mistakes.empty()) {
    out.push_back(
        answer{refusal{errc::definition_invalid, mistakes.front().pointer + " " + mistakes.front().detail, {}}});
    return;
  }
  if (!looks)
    return apply_definition(at, c, nullptr, out);
  if (!founded() || !ask_blocks(wish, out)) {
    taken_stock none;
    apply_definition(at, c, &none, out);
  }
}

std::string event::why_not_now(const event_definition& wish) const {
  const auto& d = definition();
  bool awaits_draw = d.raffle && wish.raffle && head_.raffle.at != raffle_state::stage::over;
  if (awaits_draw && d.raffle_value != wish.raffle_value && room_.book().last().value > 0)
    return "/raffleValue cannot change once people have joined: they were told what decides";
  for (const auto& [ticket, place] : room_.apart().all())
    if (auto lane = place.lane - 1;
        lane < d.lanes.size() && (lane >= wish.lanes.size() || wish.lanes[lane].id != d.lanes[lane].id))
      return "/lanes/" + std::to_string(lane) + " must stay \"" + d.lanes[lane].id +
             "\" while people wait in it: new lanes go behind, and its codes can change";
  return room_.book().last().value > 0 ? buyer_group_conflict(d, wish) : std::string{};
}

bool event::ask_blocks(const std::shared_ptr<const define_event>& wish, effects& out) {
  auto question = question_for(*head_.placed, wish->definition);
  asked_definition asked{wish, 0, {}, {}, false};
  for (const auto& block : head_.placed->blocks) {
    auto seats = question.seats.find(block.number);
    bool is_about_seats = seats != question.seats.end();
    if (!is_about_seats && !question.all)
      continue;
    ask_taken ask{{}, question.all};
    if (is_about_seats)
      ask.seats = std::move(seats->second);
    asked.waiting.push_back(ref_of(block));
    out.push_back(tell{asked.waiting.back(), std::move(ask)});
  }
  if (asked.waiting.empty())
    return false;
  asked.outstanding = asked.waiting.size();
  asked_ = std::move(asked);
  return true;
}

void event::on(const moment& at, const stock_taken& t, effects& out) {
  SLUICE_ASSERT(asked_ && asked_->outstanding > 0, "a block said what is taken, but nobody asked");
  if (!t.seats.empty())
    asked_->taken.seats.emplace(t.block, t.seats);
  asked_->taken.counts.emplace(t.block, t.count);
  if (--asked_->outstanding > 0)
    return;
  auto asked = std::move(*asked_);
  asked_.reset();
  auto said_before = out.size();
  if (asked.is_own)
    keep_taken(at, asked.taken, out);
  else
    apply_definition(at, *asked.wish, &asked.taken, out);
  for (auto i = said_before; i < out.size(); ++i)
    if (const auto* said = std::get_if<answer>(&out[i]))
      head_.requests.remember(asked.wish->request_id, said->body);
  // Behind what the definition told them: whoever waits for a seat meets the block as it is from here on.
  for (const auto& block : asked.waiting)
    out.push_back(tell{block, definition_decided{}});
}

void event::apply_definition(const moment& at, const define_event& c, const taken_stock* taken, effects& out) {
  auto placed = place(number_, head_.placed.get(), head_.stock, c.definition, taken, c.force);
  if (!placed) {
    out.push_back(answer{refusal{placed.why().code, placed.why().detail, {}}});
    return;
  }
  if (founded() && definition() == c.definition && placed->blocks == head_.placed->blocks) {
    out.push_back(answer{event_reply{number_, head_.placed->revision, false}});
    return;
  }
  if (!founded()) {
    head_.index_seed = c.index_seed;
    room_ = waiting_room{c.index_seed};
  }
  bool is_proven_from_now_on = taken && founded() && definition().identity == identity_mode::trusted &&
                               c.definition.identity != identity_mode::trusted;
  if (is_proven_from_now_on)
    placed->names_from = std::chrono::floor<std::chrono::seconds>(at.now.wall) + std::chrono::seconds{1};
  auto before = std::exchange(head_.placed, std::make_shared<const placed_event>(std::move(*placed)));
  if (at.now.level >= schedule_level && !is_planted(planted::opened_for_good) && before &&
      before->definition.sale_opens_at != definition().sale_opens_at && definition().sale_opens_at &&
      at.now.wall < *definition().sale_opens_at)
    head_.opened_by_hand = head_.closed_by_hand = head_.draining = head_.paused = false;
  head_.warm = {};
  configure_room(at, out);
  tell_blocks(at, before.get(), out);
  const auto& d = definition();
  auto conflicts = taken ? describe_conflicts(*head_.placed) : std::string{};
  auto noted = c.force && !conflicts.empty() ? "by force: " + conflicts : conflicts;
  out.push_back(note{entity_ref::of_catalogue(),
                     event_summary{number_, d.id, d.name, d.venue, d.starts_at, d.time_zone, false, {}, d.series}});
  if (before && before->definition.local_date != d.local_date && head_.sold > 0)
    head_.count_changed = true;
  out.push_back(fact{event_changed{"defined", d.admission.users_per_minute, d.admission.max_active_users, c.by,
                                   std::move(noted), at.now.level >= queue_rules_level ? d.limit_per_user : 0}});
  note_seating(at, before.get(), c.by, out);
  note_rules(before.get(), out);
  if (before)
    note_rescheduled(at, before->definition, c.by, out);
  out.push_back(publish{event_placed{head_.placed}});
  out.push_back(answer{event_reply{number_, head_.placed->revision, true, std::move(conflicts)}});
  stop_after_restore(at, c, before.get(), out);
  note_cancelled_areas(at, before.get(), {}, c.by, out);
  define_lists(at);
  board_changed_ = placed_changed_ = true;
}

void event::look_through(const moment& at, effects& out) {
  if (at.now.level < seat_ownership_level || asked_ || !head_.terms_told.currency.empty())
    return;
  tell_sale_terms(at, out);
  auto own = std::make_shared<const define_event>(define_event{definition(), 0, {}, {}, true});
  if (ask_blocks(own, out))
    asked_->is_own = true;
}

void event::keep_taken(const moment& at, const taken_stock& taken, effects& out) {
  auto placed = place(number_, head_.placed.get(), head_.stock, definition(), &taken, true);
  if (!placed || placed->blocks == head_.placed->blocks)
    return;
  auto before = std::exchange(head_.placed, std::make_shared<const placed_event>(std::move(*placed)));
  tell_blocks(at, before.get(), out);
  const auto& a = definition().admission;
  out.push_back(
      fact{event_changed{"checked", a.users_per_minute, a.max_active_users, {}, describe_conflicts(*head_.placed)}});
  out.push_back(publish{event_placed{head_.placed}});
  placed_changed_ = true;
}

void event::tell_blocks(const moment& at, const placed_event* before, effects& out) {
  auto prices = prices_of(*head_.placed);
  auto cancelled = cancelled_areas(*head_.placed);
  bool same_terms = before && prices_of(*before) == prices && cancelled_areas(*before) == cancelled;
  for (const auto& block : head_.placed->blocks) {
    const auto* known =
        before && block.number.value <= before->blocks.size() ? &before->blocks[block.number.value - 1] : nullptr;
    if (known && same_terms && *known == block)
      continue;
    if (block.area) {
      auto capacity = std::binary_search(cancelled.begin(), cancelled.end(), block.number) ? 0 : block.capacity;
      out.push_back(tell{entity_ref::of_area(number_, block.number),
                         define_area{capacity, block.category, block.retired ? 0 : prices.at(block.category)}});
    } else {
      define_seats seats;
      seats.seats.reserve(block.seats.size());
      for (const auto& seat : block.seats)
        seats.seats.push_back({seat.category, seat.retired ? 0 : prices.at(seat.category), !seat.on_sale()});
      out.push_back(tell{entity_ref::of_seat_block(number_, block.number), std::move(seats)});
      if (at.now.level >= seat_ownership_level)
        name_seats(known, block, out);
    }
    if (known)
      continue;
    if (head_.tracks_seats && !block.area)
      out.push_back(tell{entity_ref::of_seat_block(number_, block.number), track_seats{}});
    if (head_.window_told_open)
      out.push_back(tell{ref_of(block), sale_window{true}});
    if (!head_.terms_told.currency.empty())
      out.push_back(tell{ref_of(block), head_.terms_told});
  }
  tell_sale_terms(at, out);
}

void event::tell_sale_terms(const moment& at, effects& out) {
  if (at.now.level < seat_ownership_level)
    return;
  sale_terms terms{definition().currency, definition().limit_per_user, definition().payment,
                   head_.cancellation.has_value(), uses_routed_holds(definition()) || tracks_seats()};
  if (is_planted(planted::grants_old_limit) && !head_.terms_told.currency.empty())
    terms.limit_per_user = head_.terms_told.limit_per_user;
  if (terms == head_.terms_told)
    return;
  head_.terms_told = terms;
  for (const auto& block : head_.placed->blocks)
    out.push_back(tell{ref_of(block), terms});
}

stock_at event::ref_of(const placed_block& block) const {
  return entity_ref::of_stock(number_, block.number, block.area);
}

} // namespace sluice::domain
