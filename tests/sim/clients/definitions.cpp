#include "sim/clients/definitions.hpp"

#include "sim/provider/provider_ledger.hpp"

#include <array>

namespace sluice::simulation {

using namespace domain;

std::uint32_t definition_book::fresh_rate(std::int64_t low, std::int64_t high) {
  auto rate = static_cast<std::uint32_t>(run_.dice.spread(low, high));
  while (!rates_.insert(rate).second)
    ++rate;
  return rate;
}

void definition_book::draw_admission(admission_settings& a) {
  auto& dice = run_.dice;
  a.users_per_minute = fresh_rate(60, 6'000);
  a.max_active_users = static_cast<std::uint32_t>(dice.spread(1, 12));
  a.active_ttl_seconds = static_cast<std::uint32_t>(dice.between(5, 20));
  a.claim_window_seconds = static_cast<std::uint32_t>(dice.between(1, 5));
  a.waiting_ttl_seconds = static_cast<std::uint32_t>(dice.between(10, 30));
  a.batch_ms = static_cast<std::uint32_t>(dice.spread(10, 2'000));
  a.max_waiting_users = dice.below(4) == 0 ? static_cast<std::uint32_t>(dice.between(1, 6)) : 0;
  draw_manners(a);
}

void definition_book::draw_manners(admission_settings& a) {
  if (run_.settings.level_4_from > 0)
    return; // older levels have none of it
  a.away_after_seconds = edits_.below(3) == 0 ? 0 : 10;
  a.away_ttl_seconds = static_cast<std::uint32_t>(edits_.between(2, 12));
  a.admit_by_stock = edits_.below(4) == 0;
  auto mode = edits_.below(12);
  a.mode = mode < 2    ? admission_mode::always
           : mode == 2 ? admission_mode::off
           : mode == 3 ? admission_mode::reject
                       : admission_mode::automatic;
  a.adaptive = edits_.coin();
  a.queue_above_per_minute = edits_.below(4) == 0 ? static_cast<std::uint32_t>(edits_.between(6, 100)) : 0;
}

void definition_book::draw_cancel_deadline() {
  if (run_.level() < cancel_deadline_level || deadlines_.below(3) != 0)
    return;
  constexpr std::chrono::seconds month{30 * 86'400};
  auto soon = run_.wall() + milliseconds{deadlines_.between(-2'000, 20'000)};
  now_.starts_at = soon + month;
  now_.cancel_until = {};
  switch (deadlines_.below(8)) {
  case 0:
  case 4:
    now_.cancel_until.never = true;
    return;
  case 1:
    now_.cancel_until.at = soon;
    return;
  case 2:
    now_.cancel_until.seconds_before = static_cast<std::uint32_t>(month.count());
    return;
  case 3:
    now_.starts_at = soon;
    return;
  default:
    return; // postponed: buyers can cancel again
  }
}

void definition_book::draw_payment() {
  if (!run_.has_accounts_level() || !run_.settings.payments.has_accounts)
    return;
  constexpr std::array<std::string_view, 6> choices{"",           stripe_account, stripe_account,
                                                    toss_account, toss_account,   external_payment};
  now_.payment = accounts_.one_of(choices);
  now_.checkout_seconds = static_cast<std::uint32_t>(accounts_.between(10, 15));
}

seat_definition definition_book::new_seat() {
  seat_definition s;
  s.id = "s" + std::to_string(++seats_made_);
  s.number = std::to_string(seats_made_);
  s.category = static_cast<std::uint32_t>(run_.dice.below(now_.categories.size()));
  return s;
}

block_definition definition_book::new_block() {
  block_definition b;
  b.id = "b" + std::to_string(++blocks_made_);
  b.name = "Block " + b.id;
  auto rows = run_.dice.between(1, 2);
  for (std::int64_t r = 0; r < rows; ++r) {
    row_definition row{"r" + std::to_string(++rows_made_), {}};
    auto seats = run_.dice.between(1, 6);
    for (std::int64_t s = 0; s < seats; ++s)
      row.seats.push_back(new_seat());
    b.rows.push_back(std::move(row));
  }
  return b;
}

event_definition definition_book::first() {
  draw_event();
  sales_.begin(now_);
  phases_.vary(now_);
  return now_;
}

void definition_book::draw_event() {
  auto& dice = run_.dice;
  auto& d = now_;
  d.id = slug_;
  d.name = "Event " + slug_;
  d.venue = "Hall";
  d.starts_at = run_.wall() + std::chrono::hours{24 * 30};
  d.local_date = "2026-0" + std::to_string(dice.between(1, 9)) + "-1" + std::to_string(dice.between(0, 3));
  d.categories = {{"front", "Front", 4'500}, {"back", "Back", dice.between(1, 3'000)}, {"press", "Press", 0}};
  section_definition section{"hall", "Hall", {}};
  auto blocks = dice.between(1, 3);
  for (std::int64_t b = 0; b < blocks; ++b)
    section.blocks.push_back(new_block());
  d.sections = {section};
  if (dice.coin())
    d.areas.push_back({"a" + std::to_string(++blocks_made_), "Floor", static_cast<std::uint32_t>(dice.below(3)),
                       static_cast<std::uint32_t>(dice.spread(1, 30))});
  draw_admission(d.admission);
  d.hold_ttl_seconds = static_cast<std::uint32_t>(dice.between(5, 10));
  d.hold_extensions_max = static_cast<std::uint32_t>(dice.between(0, 5));
  d.limit_per_user = static_cast<std::uint32_t>(dice.between(1, 8));
  d.payment_window_seconds = static_cast<std::uint32_t>(dice.between(10, 15));
  d.keep_active_after_booking = dice.coin();
  if (dice.below(4) == 0)
    d.sale_opens_at = run_.wall() + milliseconds{dice.between(100, 8'000)};
  if (dice.below(4) == 0)
    d.sale_closes_at = run_.wall() + milliseconds{dice.between(10'000, 40'000)};
  if (d.sale_opens_at && edits_.coin() && run_.settings.level_4_from == 0)
    d.pre_queue_seconds = static_cast<std::uint32_t>(edits_.between(1, 5));
  d.raffle = d.pre_queue_seconds > 0 && edits_.coin();
  if (run_.settings.level_4_from == 0 && edits_.coin())
    d.party_size = static_cast<std::uint32_t>(edits_.between(2, 3));
  if (run_.settings.level_4_from == 0)
    d.gate = static_cast<gate_mode>(edits_.below(3));
  if (run_.settings.level_4_from == 0 && edits_.below(3) == 0)
    for (std::int64_t i = 0, count = edits_.between(1, 2); i < count; ++i)
      d.lanes.push_back({"lane" + std::to_string(i),
                         {},
                         static_cast<std::uint32_t>(edits_.between(1, 5)),
                         {"CODE" + std::to_string(i)}});
  bool is_gated = run_.settings.is_audited && !d.sale_opens_at && !d.sale_closes_at;
  d.warm_up = is_gated ? warm_up_policy::require : warm_up_policy::warn;
  draw_cancel_deadline();
  draw_payment();
  queue_.vary(d, 2);
}

event_definition definition_book::next() {
  auto changes = run_.dice.between(1, 3);
  for (std::int64_t i = 0; i < changes; ++i)
    switch (run_.dice.below(3)) {
    case 0:
      change_seats();
      break;
    case 1:
      change_areas();
      break;
    default:
      change_terms();
    }
  while (edits_.coin())
    edit();
  draw_cancel_deadline();
  if (accounts_.below(run_.settings.level_5_from > 0 ? 2 : 4) == 0)
    draw_payment();
  queue_.vary(now_, 8);
  sales_.change(now_);
  phases_.vary(now_);
  if (now_.sale_opens_at || now_.sale_closes_at)
    now_.warm_up = warm_up_policy::warn; // no fact tells line_checker whether the hour or the definition came first
  if (now_.raffle && edits_.below(8) == 0)
    now_.raffle = false; // somebody thinks better of it
  now_.admission.users_per_minute = fresh_rate(60, 6'000);
  if (run_.dice.coin())
    now_.name = "Event " + slug_ + " at rate " + std::to_string(now_.admission.users_per_minute);
  return now_;
}

event_definition definition_book::postponed() {
  queue_.postpone(now_);
  phases_.postpone(now_);
  now_.admission.users_per_minute = fresh_rate(60, 6'000);
  return now_;
}

event_definition definition_book::without_raffle() {
  now_.raffle = false;
  for (auto& phase : now_.phases)
    phase.raffle = phase.raffle && phase.opens_after(run_.wall());
  now_.admission.users_per_minute = fresh_rate(60, 6'000);
  return now_;
}

event_definition definition_book::renamed() {
  now_.admission.users_per_minute = fresh_rate(60, 6'000);
  now_.name = "Event " + slug_ + " at rate " + std::to_string(now_.admission.users_per_minute);
  return now_;
}

event_definition definition_book::tightened() {
  for (auto& area : now_.areas)
    area.capacity -= area.capacity > 1 ? 1 : 0;
  sales_.change(now_);
  phases_.vary(now_);
  return renamed();
}

void definition_book::change_seats() {
  auto& dice = run_.dice;
  auto& blocks = now_.sections.front().blocks;
  if (dice.below(4) == 0 || blocks.empty()) {
    blocks.push_back(new_block());
    return;
  }
  auto& rows = dice.one_of(blocks).rows;
  auto& row = dice.one_of(rows);
  switch (dice.below(4)) {
  case 0: // one seat less, which may be somebody's
    if (row.seats.size() > 1)
      row.seats.erase(row.seats.begin() + static_cast<std::ptrdiff_t>(dice.below(row.seats.size())));
    return;
  case 1: // a block less
    if (blocks.size() > 1)
      blocks.erase(blocks.begin() + static_cast<std::ptrdiff_t>(dice.below(blocks.size())));
    return;
  default:
    row.seats.push_back(new_seat());
  }
}

void definition_book::give_up() {
  if (accepted_)
    now_ = *accepted_;
}

void definition_book::cancel_area(const std::string& id) {
  for (auto& area : now_.areas)
    area.cancelled = area.cancelled || area.id == id;
  if (accepted_)
    for (auto& area : accepted_->areas)
      area.cancelled = area.cancelled || area.id == id;
}

void definition_book::edit() {
  auto& blocks = now_.sections.front().blocks;
  auto at = [&](const auto& list) { return static_cast<std::ptrdiff_t>(edits_.below(list.size())); };
  auto& block = blocks[static_cast<std::size_t>(at(blocks))];
  auto& other = blocks[static_cast<std::size_t>(at(blocks))];
  auto row = block.rows.begin() + at(block.rows);
  auto seat = row->seats.begin() + at(row->seats);
  auto& other_row = other.rows[static_cast<std::size_t>(at(other.rows))];
  auto& other_seat = other_row.seats[static_cast<std::size_t>(at(other_row.seats))];
  switch (edits_.below(8)) {
  case 0: // a seat goes to another row or block
    if (&other_row != &*row && row->seats.size() > 1) {
      other_row.seats.push_back(*seat);
      row->seats.erase(seat);
    }
    return;
  case 1: // the hall is cut into other blocks
    if (&other != &block && block.rows.size() > 1) {
      other.rows.push_back(*row);
      block.rows.erase(row);
    }
    return;
  case 2:
    if (block.rows.size() > 1)
      block.rows.erase(row);
    return;
  case 3: // exported again, with other ids
    for (auto& renamed : row->seats)
      renamed.id = "s" + std::to_string(++seats_made_);
    return;
  case 4: // two change places, or ids
    std::swap(seat->id, other_seat.id);
    return;
  case 5: // a row is counted from the other end
    for (std::size_t i = 0; i < row->seats.size() / 2; ++i)
      std::swap(row->seats[i].number, row->seats[row->seats.size() - 1 - i].number);
    return;
  case 6:
    seat->number = std::to_string(++seats_made_) + "a";
    return;
  default:
    now_.currency = edits_.coin() ? "EUR" : edits_.coin() ? "JPY" : "USD";
  }
}

void definition_book::change_areas() {
  auto& dice = run_.dice;
  if (now_.areas.empty() || dice.below(4) == 0) {
    now_.areas.push_back({"a" + std::to_string(++blocks_made_), "Floor", static_cast<std::uint32_t>(dice.below(3)),
                          static_cast<std::uint32_t>(dice.spread(1, 30))});
    return;
  }
  if (dice.below(4) == 0) {
    now_.areas.pop_back();
    return;
  }
  dice.one_of(now_.areas).capacity = static_cast<std::uint32_t>(dice.spread(1, 30));
}

void definition_book::change_terms() {
  auto& dice = run_.dice;
  auto& d = now_;
  switch (dice.below(8)) {
  case 0:
    draw_admission(d.admission);
    return;
  case 1:
    d.limit_per_user = static_cast<std::uint32_t>(dice.between(1, 8));
    return;
  case 2:
    dice.one_of(d.categories).price = dice.coin() ? 0 : dice.between(1, 9'000);
    return;
  case 3:
    d.hold_ttl_seconds = static_cast<std::uint32_t>(dice.between(5, 10));
    d.hold_extensions_max = static_cast<std::uint32_t>(dice.between(0, 5));
    return;
  case 4:
    d.sale_closes_at.reset();
    if (dice.coin())
      d.sale_closes_at = run_.wall() + milliseconds{dice.between(-1'000, 20'000)};
    if (dice.below(3) == 0) // an opening that is put off, also where somebody opened the sale by hand
      d.sale_opens_at = run_.wall() + milliseconds{dice.between(1'000, 10'000)};
    if (d.sale_opens_at && d.sale_closes_at && *d.sale_closes_at <= *d.sale_opens_at)
      d.sale_opens_at.reset();
    return;
  case 5:
    d.local_date = "2026-0" + std::to_string(dice.between(1, 9)) + "-1" + std::to_string(dice.between(0, 3));
    return;
  case 6:
    d.keep_active_after_booking = !d.keep_active_after_booking;
    return;
  default:
    d.name = "Event " + slug_ + " " + std::to_string(dice.below(100));
  }
}

admission_patch definition_book::patch() {
  auto& a = now_.admission;
  admission_patch p;
  p.set<&admission_settings::users_per_minute>(a.users_per_minute = fresh_rate(60, 6'000));
  if (run_.dice.coin())
    p.set<&admission_settings::max_active_users>(a.max_active_users =
                                                     static_cast<std::uint32_t>(run_.dice.spread(1, 12)));
  if (run_.dice.coin())
    p.set<&admission_settings::batch_ms>(a.batch_ms = static_cast<std::uint32_t>(run_.dice.spread(10, 2'000)));
  if (run_.dice.below(3) == 0)
    p.set<&admission_settings::waiting_ttl_seconds>(a.waiting_ttl_seconds =
                                                        static_cast<std::uint32_t>(run_.dice.between(10, 30)));
  if (run_.settings.level_4_from == 0 && edits_.below(3) == 0) {
    draw_manners(a);
    p.set<&admission_settings::mode>(static_cast<std::uint32_t>(a.mode));
    p.set<&admission_settings::away_after_seconds>(a.away_after_seconds);
    p.set<&admission_settings::away_ttl_seconds>(a.away_ttl_seconds);
    p.set<&admission_settings::adaptive>(a.adaptive ? 1 : 0);
    p.set<&admission_settings::admit_by_stock>(a.admit_by_stock ? 1 : 0);
    p.set<&admission_settings::queue_above_per_minute>(a.queue_above_per_minute);
  }
  return p;
}

admission_patch definition_book::patch(admission_mode mode) {
  auto& a = now_.admission;
  admission_patch p;
  p.set<&admission_settings::users_per_minute>(a.users_per_minute = fresh_rate(60, 6'000));
  p.set<&admission_settings::mode>(static_cast<std::uint32_t>(a.mode = mode));
  return p;
}

event_definition definition_book::calm() {
  draw_event();
  auto& d = now_;
  d.sale_opens_at.reset();
  d.sale_closes_at.reset();
  d.categories = {{"front", "Front", 4'500}};
  for (auto& block : d.sections.front().blocks)
    for (auto& row : block.rows)
      for (auto& seat : row.seats)
        seat.category = 0;
  for (auto& area : d.areas)
    area.category = 0;
  d.payment.clear();
  d.raffle = false;
  d.warm_up = warm_up_policy::warn;
  d.lanes.clear();
  d.admission.max_waiting_users = 0;
  d.admission.mode = admission_mode::automatic;
  d.admission.admit_by_stock = false;
  return d;
}

} // namespace sluice::simulation
