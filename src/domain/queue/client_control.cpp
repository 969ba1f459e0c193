#include "domain/queue/client_control.hpp"

#include <algorithm>
#include <bitset>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace sluice::domain {

namespace {

void add_entry(client_usage& to, const event_queue& queue, ticket_number t, const client_row& row) {
  if (row.has(client_row::live))
    ++(queue.book().state_of(t) == ticket_state::waiting ? to.waiting : to.visits);
  to.slowed += row.has(client_row::slowed) ? 1 : 0;
  to.held += row.has(client_row::has_held) ? queue.clients().held_by(t) : 0;
  to.buyers += row.has(client_row::has_bought) ? 1 : 0;
  to.listed += row.has(client_row::listed) ? 1 : 0;
}

bool is_larger_client(const client_usage& a, const client_usage& b) {
  return std::tuple{a.entries(), a.held, a.client} > std::tuple{b.entries(), b.held, b.client};
}

/// A network stands for its addresses, unless one of them has most of it.
std::vector<client_usage> largest_clients(const event_queue& queue) {
  constexpr std::size_t clients_max = 10;
  auto networks = queue.clients().largest_networks(2 * clients_max);
  std::vector<client_usage> sums(networks.size());
  std::vector<std::map<std::uint16_t, client_usage>> addresses(networks.size());
  std::bitset<4'096> may_be_large; // spares most rows the search
  for (auto network : networks)
    may_be_large.set(network % may_be_large.size());
  queue.book().each_client({}, queue.book().last(), [&](ticket_number t, const client_row& row) {
    if (!may_be_large[row.network % may_be_large.size()])
      return true;
    auto found = std::ranges::lower_bound(networks, row.network);
    if (found != networks.end() && *found == row.network && !row.has(client_row::user)) {
      auto i = static_cast<std::size_t>(found - networks.begin());
      add_entry(sums[i], queue, t, row);
      add_entry(addresses[i][row.host], queue, t, row);
    }
    return true;
  });
  std::vector<client_usage> largest;
  for (std::size_t i = 0; i < networks.size(); ++i) {
    sums[i].client = {networks[i]};
    auto shown = sums[i];
    for (auto& [host, usage] : addresses[i]) {
      usage.client = {networks[i], host};
      if (2 * usage.entries() > sums[i].entries())
        shown = usage;
    }
    if (shown.entries() > 0 || shown.held > 0)
      largest.push_back(shown);
  }
  std::ranges::sort(largest, is_larger_client);
  largest.resize(std::min(largest.size(), clients_max));
  return largest;
}

clients_reply one_client(const event_queue& queue, const client_id& client) {
  constexpr std::size_t users_max = 10'000;
  clients_reply told{{{client}}};
  std::set<std::string_view> users;
  queue.book().each_client({}, queue.book().last(), [&](ticket_number t, const client_row& row) {
    if (!client.covers(row.client()))
      return true;
    add_entry(told.clients.front(), queue, t, row);
    if (!told.more_after && (row.has(client_row::has_bought) || queue.clients().holds_any(t))) {
      users.insert(queue.book().user_of(t));
      told.more_after = users.size() == users_max ? t : ticket_number{};
    }
    return true;
  });
  told.users.assign(users.begin(), users.end());
  return told;
}

std::string removal_text(const client_usage& ended) {
  return std::to_string(ended.waiting) + " waiting, " + std::to_string(ended.visits) + " admitted, " +
         std::to_string(ended.held) + " held or being paid for, " + std::to_string(ended.listed) + " on waiting lists";
}

} // namespace

clients_reply describe_clients(const event_queue& queue, const ask_clients& q, const stock_counts& stock) {
  auto told = q.client ? one_client(queue, q.client) : clients_reply{largest_clients(queue)};
  told.total = {.waiting = queue.room().count().waiting,
                .slowed = queue.room().apart().waiting_in_overflow(),
                .visits = queue.room().active(),
                .held = stock.held,
                .buyers = queue.clients().buyers(),
                .listed = queue.clients().listed()};
  return told;
}

void remove_entries(event_context& ctx, const remove_client& c, event_queue& queue, event_waitlists& waitlists) {
  constexpr std::size_t entries_max = 2'000; // each can wake a session
  constexpr std::uint32_t rows_max = 131'072;
  auto last = queue.book().last();
  ticket_number until{c.after < last && last.value - c.after.value > rows_max ? c.after.value + rows_max : last.value};
  clients_reply told{{{c.client}}};
  auto& ended = told.clients.front();
  std::vector<ticket_number> entries;
  queue.book().each_client(c.after, until, [&](ticket_number t, const client_row& row) {
    bool has_any = row.has(client_row::live) || row.has(client_row::listed);
    if (c.client.covers(row.client()) && (has_any || queue.clients().holds_any(t))) {
      add_entry(ended, queue, t, row);
      entries.push_back(t);
    }
    told.more_after = entries.size() == entries_max ? t : ticket_number{};
    return !told.more_after;
  });
  if (!told.more_after && until < last)
    told.more_after = until;
  for (auto t : entries) {
    if (queue.book().client_of(t).has(client_row::listed))
      waitlists.withdraw(ctx, std::string{queue.book().user_of(t)}, c.by);
    queue.evict(ctx, t, c.by, waitlists);
  }
  if (!entries.empty())
    ctx.record_change("client_removed", c.by, removal_text(ended));
  ctx.respond(std::move(told));
}

} // namespace sluice::domain
