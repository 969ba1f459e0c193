#include "domain/event/queue/client_table.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <ranges>
#include <set>
#include <utility>

namespace sluice::domain {

namespace {

constexpr auto uncapped = std::numeric_limits<std::uint64_t>::max();

bool may_take_more(const client_row& row) {
  return (row.has(client_row::live) && !row.has(client_row::slowed)) || row.has(client_row::listed_in_share);
}

/// 0: it counts as a full order, or not at all.
std::uint32_t counted_seats(const client_row& row) {
  return row.has(client_row::user) || may_take_more(row) || row.seats == client_row::seats_max ? 0 : row.seats;
}

bool counts_against_allowance(const client_row& row) {
  bool has_taken = row.has(client_row::has_held) && !(row.has(client_row::user) && row.has(client_row::has_bought));
  return has_taken || may_take_more(row);
}

bool is_counted_but_not_live(const client_row& row) {
  return counts_against_allowance(row) &&
         (row.has(client_row::user) || !row.has(client_row::live) || row.has(client_row::slowed));
}

/// By how much one more entry would exceed the allowance, up to `most`.
std::uint64_t excess_in(const client_counts& counts, const client_id& client, const allowance& allowed,
                        std::uint64_t most) {
  auto over = [&](const client_id& of, std::uint64_t limit) {
    auto used = counts.count(of, limit + most - 1) + 1;
    return used - std::min(used, limit);
  };
  client_id network{client.network};
  if (client.is_user)
    return over(network, allowed.per_user);
  return std::max(over({client.network, client.host.value_or(0)}, allowed.per_address),
                  over(network, allowed.per_network));
}

} // namespace

client_table::client_table(stored state, const waiting_room& room) : state_{std::move(state)} {
  room.book().each_client({}, room.book().last(), [&](ticket_number t, const client_row& row) {
    recount({}, row);
    if (row.has(client_row::slowed)) {
      add_slowed(t, row);
      slowed_.at(row.network).lane = room.apart().lane_of(t);
    }
    return true;
  });
}

// ---- allowances -----------------------------------------------------------------------------------------------------

std::uint64_t client_table::seats_used(const client_id& client, const allowance& allowed) const {
  auto entries = counted_.count(client, uncapped);
  return entries == 0 ? 0 : allowed.order * (entries - sized_.count(client, uncapped)) + seats_.count(client, uncapped);
}

bool client_table::is_within_share(const client_id& client, const allowance& allowed, std::uint64_t seats,
                                   const client_row& own) const {
  if (client.is_user)
    return excess_in(counted_, client, allowed, 1) == 0;
  std::uint64_t counted = counted_seats(own);
  if (counted == 0 && counts_against_allowance(own))
    counted = allowed.order;
  auto more = seats - std::min(seats, counted);
  return seats_used({client.network, client.host.value_or(0)}, allowed) + more <= allowed.address_seats &&
         seats_used({client.network}, allowed) + more <= allowed.network_seats;
}

std::uint64_t client_table::live_in(std::uint32_t network) const {
  return counted_.count({network}, uncapped) - not_live_.count({network}, uncapped);
}

ticket_number client_table::next_to_release(const ticket_book& book, std::uint32_t network,
                                            const allowance& allowed) const {
  auto slowed = slowed_.find(network);
  if (slowed == slowed_.end())
    return {};
  bool is_full = seats_used({network}, allowed) + allowed.order > allowed.network_seats;
  // An entry from yesterday is forgotten as soon as it has bought, so such entries would take one share after the other.
  const auto& firsts = slowed->second.firsts;
  for (auto t :
       std::ranges::subrange(firsts.upper_bound(state_.forgotten), firsts.end())) { // few are over their shares
    auto client = book.client_of(t).client();
    if (is_within_share(client, allowed, allowed.order))
      return t;
    if (is_full)
      break;
  }
  return {};
}

std::vector<ticket_number> client_table::release(ticket_book& book, const allowance& allowed) {
  std::vector<ticket_number> released;
  for (auto network : std::exchange(to_review_, {}))
    while (auto t = allowed ? next_to_release(book, network, allowed) : ticket_number{}) {
      set_flag(book, t, client_row::slowed, false);
      released.push_back(t);
    }
  to_review_.clear();
  return released;
}

void client_table::review_all() {
  to_review_.insert_range(slowed_ | std::views::keys);
}

std::optional<std::uint32_t> client_table::overflow_lane(const client_id& client, const allowance& allowed,
                                                         const waiting_room& room, std::uint32_t level) const {
  if (!allowed || !client ||
      (level >= share_level ? is_within_share(client, allowed, allowed.order)
                            : excess_in(counted_, client, allowed, 1) == 0))
    return 0;
  if (auto known = slowed_.find(client.network); known != slowed_.end())
    return known->second.entries.size() < slowed_max ? std::optional{known->second.lane} : std::nullopt;
  auto shortest = first_overflow_lane;
  for (auto lane = shortest + 1; lane < first_overflow_lane + overflow_lanes; ++lane)
    if (room.apart().waiting_in(lane) < room.apart().waiting_in(shortest))
      shortest = lane;
  return shortest;
}

std::uint64_t client_table::excess_on_lists(const ticket_book& book, ticket_number t, const allowance& allowed) const {
  auto row = book.client_of(t);
  if (!allowed || !row || row.has(client_row::user) || row.has(client_row::proxy))
    return 0;
  auto excess = excess_in(listed_, row.client(), allowed, slowed_max);
  return excess > 0 && row.has(client_row::listed) ? excess - 1 : excess;
}

// ---- entries --------------------------------------------------------------------------------------------------------

void client_table::add(ticket_book& book, ticket_number t, const client_id& client, std::uint32_t lane,
                       const client_id& address) {
  if (!client)
    return;
  client_row row{client.network, static_cast<std::uint16_t>(client.host.value_or(0)), client_row::live};
  row.login_network = address.network;
  row.login_host = static_cast<std::uint16_t>(address.host.value_or(0));
  row.set(client_row::user, client.is_user);
  row.set(client_row::slowed, is_overflow_lane(lane));
  set_row(book, t, row);
  if (is_overflow_lane(lane))
    slowed_.at(row.network).lane = lane;
}

void client_table::set_flag(ticket_book& book, ticket_number t, client_row::flag flag, bool is_on) {
  if (auto row = book.client_of(t); row && row.has(flag) != is_on) {
    row.set(flag, is_on);
    set_row(book, t, row);
  }
}

void client_table::end(ticket_book& book, ticket_number t) {
  if (auto row = book.client_of(t))
    set_row(book, t, row.ended());
}

void client_table::move(ticket_book& book, ticket_number from, ticket_number to, const client_row& row) {
  if (!row)
    return;
  // Waiting lists and their offers go on naming the former number.
  constexpr auto moving = client_row::user | client_row::live | client_row::slowed | client_row::proxy;
  client_row moved{row.network, row.host,       static_cast<std::uint8_t>(row.flags & moving),
                   0,           row.login_host, row.login_network};
  store(book, to, moved); // `forgotten` stays, since lower numbers of this draw may be filled later
  if (row.has(client_row::slowed)) {
    add_slowed(to, row);
    remove_slowed(from, row);
  }
  if (row.has(client_row::has_held) || row.has(client_row::listed_in_share)) { // otherwise all counts stay the same
    recount({}, moved);
    recount(row, row.ended());
  }
  if (book.client_of(from) == row)
    store(book, from, row.ended());
  if (from <= state_.forgotten)
    set_row(book, from, row.ended());
}

std::uint32_t client_table::set_stock(ticket_book& book, const entry_stock& stock) {
  auto row = book.client_of(stock.entry);
  if (!row)
    return 0;
  if (stock.held)
    state_.held[stock.entry] = {*stock.held};
  else
    state_.held.erase(stock.entry);
  row.set(client_row::has_held);
  if (stock.has_bought) // it stays after a refund, so that adding and dropping courses slows nobody
    row.set(client_row::has_bought);
  std::uint32_t before = row.seats;
  row.seats = static_cast<std::uint8_t>(std::clamp<std::uint32_t>(stock.seats, before, client_row::seats_max));
  set_row(book, stock.entry, row);
  return row.seats - before;
}

std::uint32_t client_table::held_by(ticket_number t) const {
  auto found = state_.held.find(t);
  return found == state_.held.end() ? 0 : found->second.seats;
}

void client_table::set_row(ticket_book& book, ticket_number t, client_row row) {
  if (t <= state_.forgotten && !row.has(client_row::live) && !row.has(client_row::listed) && !holds_any(t))
    row = {};
  auto before = book.client_of(t);
  if (before == row)
    return;
  recount(before, row);
  if (before.has(client_row::slowed) != row.has(client_row::slowed))
    row.has(client_row::slowed) ? add_slowed(t, row) : remove_slowed(t, before);
  if (before && slowed_.contains(before.network))
    to_review_.insert(before.network);
  if (t > state_.last_known && state_.forgotten == state_.last_known) // the entries between have no client
    state_.forgotten = {t.value - 1};
  store(book, t, row);
}

void client_table::store(ticket_book& book, ticket_number t, const client_row& row) {
  state_.last_known = std::max(state_.last_known, t);
  book.set_client(t, row);
}

void client_table::recount(const client_row& before, const client_row& after) {
  auto client = (before ? before : after).client();
  auto follow = [&](client_counts& counts, bool was_counted, bool is_counted) {
    if (was_counted != is_counted)
      is_counted ? counts.add(client) : counts.remove(client);
  };
  follow(counted_, counts_against_allowance(before), counts_against_allowance(after));
  follow(not_live_, is_counted_but_not_live(before), is_counted_but_not_live(after));
  if (!client.is_user) {
    auto seats = counted_seats(before);
    follow(sized_, seats > 0, counted_seats(after) > 0);
    for (; seats < counted_seats(after); ++seats)
      seats_.add(client);
    for (; seats > counted_seats(after); --seats)
      seats_.remove(client);
  }
  if (client = (before ? before : after).address(); client) {
    auto is_live_login = [](const client_row& row) { return row.has(client_row::user) && row.has(client_row::live); };
    follow(logins_, is_live_login(before), is_live_login(after));
    follow(listed_, before.has(client_row::listed), after.has(client_row::listed));
    follow(slowed_entries_, before.has(client_row::slowed), after.has(client_row::slowed));
    follow(bought_, before.has(client_row::has_bought), after.has(client_row::has_bought));
  }
  auto total = [&](std::uint32_t sum, client_row::flag flag) {
    return sum + (after.has(flag) ? 1 : 0) - (before.has(flag) ? 1 : 0);
  };
  buyers_ = total(buyers_, client_row::has_bought);
  listed_total_ = total(listed_total_, client_row::listed);
}

void client_table::add_slowed(ticket_number t, const client_row& row) {
  auto& [lane, entries, firsts] = slowed_[row.network];
  auto added = entries.emplace(row.host, t).first;
  if (added != entries.begin() && std::prev(added)->first == row.host)
    return;
  if (auto next = std::next(added); next != entries.end() && next->first == row.host)
    firsts.erase(next->second);
  firsts.insert(t);
}

void client_table::remove_slowed(ticket_number t, const client_row& row) {
  auto& [lane, entries, firsts] = slowed_.at(row.network);
  auto next = entries.erase(entries.find({row.host, t}));
  if (firsts.erase(t) > 0 && next != entries.end() && next->first == row.host)
    firsts.insert(next->second);
  if (entries.empty())
    slowed_.erase(row.network);
}

void client_table::forget(ticket_book& book, log_time now) {
  if (auto due = next_deadline(book); !due || now < *due)
    return;
  for (auto rows = waiting_room::lapses_max; rows > 0 && state_.forgotten < state_.last_known; --rows) {
    ticket_number t{state_.forgotten.value + 1};
    if (now < book.joined(t) + memory)
      return;
    state_.forgotten = t;
    set_row(book, t, book.client_of(t));
  }
}

std::optional<log_time> client_table::next_deadline(const ticket_book& book) const {
  if (state_.forgotten == state_.last_known)
    return std::nullopt;
  return book.joined({state_.forgotten.value + 1}) + memory + std::chrono::hours{1}; // one pulse for an hour's entries
}

// ---- blocks ---------------------------------------------------------------------------------------------------------

void client_table::set_blocks(const set_blocked_clients& c) {
  state_.blocks = c.blocks;
  std::ranges::sort(state_.blocks);
  state_.blocks_digest = c.digest;
  state_.has_unchecked_visits = !c.blocks.empty();
}

bool client_table::is_blocked(const client_row& row, wall_time now) const {
  auto has_block = [&](const client_id& client) {
    auto after = std::ranges::upper_bound(state_.blocks, client, {}, &client_block::client);
    return after != state_.blocks.begin() && std::prev(after)->client == client && now < std::prev(after)->until;
  };
  return row && !row.has(client_row::user) && (has_block(row.client()) || has_block({row.network}));
}

// ---- usage ----------------------------------------------------------------------------------------------------------

std::vector<client_id> client_table::largest_clients(std::size_t networks_max) const {
  std::set<std::pair<std::uint64_t, std::uint32_t>> largest;
  std::set<std::uint32_t> networks;
  auto consider = [&](std::uint32_t network, std::uint64_t count) {
    if (largest.size() == networks_max && count <= largest.begin()->first)
      return;
    largest.emplace(count, network);
    if (largest.size() > networks_max)
      largest.erase(largest.begin());
  };
  auto keep = [&] {
    for (const auto& [count, network] : std::exchange(largest, {}))
      networks.insert(network);
  };
  for (const auto* counts : {&counted_, &logins_, &listed_, &bought_}) {
    counts->each_network(consider);
    keep();
  }
  for (const auto& [network, slowed] : slowed_)
    consider(network, slowed.entries.size());
  keep();
  std::set<client_id> clients;
  for (auto network : networks) {
    clients.insert({network});
    for (const auto* counts : {&counted_, &logins_, &listed_, &slowed_entries_, &bought_})
      clients.insert(counts->largest_address(network));
  }
  return {clients.begin(), clients.end()};
}

std::vector<client_usage> client_table::usage_of(const std::vector<client_id>& clients,
                                                 const waiting_room& room) const {
  std::vector<client_usage> all;
  for (const auto& client : clients) {
    auto in = [&](const client_counts& counts) {
      return static_cast<std::uint32_t>(counts.count(client, std::numeric_limits<std::uint32_t>::max()));
    };
    auto slowed = in(slowed_entries_);
    auto logins = in(logins_);
    auto counted = in(counted_);
    auto live = counted - in(not_live_) + (logins > 0 ? logins : slowed);
    all.push_back({client, live, slowed, 0, 0, in(bought_), in(listed_)});
  }
  auto each_with = [&](ticket_number t, const auto& change) {
    auto client = room.book().client_of(t).address();
    for (auto at = std::ranges::lower_bound(all, client_id{client.network}, {}, &client_usage::client);
         at != all.end() && at->client.network == client.network; ++at)
      if (at->client.covers(client))
        change(*at);
  };
  for (const auto& [t, visit] : room.visits())
    each_with(t, [](client_usage& usage) {
      --usage.waiting;
      ++usage.visits;
    });
  for (const auto& held : state_.held)
    each_with(held.first, [&](client_usage& usage) { usage.held += held.second.seats; });
  return all;
}

std::size_t client_table::bytes() const {
  return counted_.bytes() + not_live_.bytes() + sized_.bytes() + seats_.bytes() + logins_.bytes() + listed_.bytes() +
         slowed_entries_.bytes() + bought_.bytes();
}

} // namespace sluice::domain
