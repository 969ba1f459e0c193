#include "domain/event/queue/client_control.hpp"

#include <algorithm>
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
  std::vector<client_usage> largest;
  client_usage network;
  for (const auto& usage : queue.clients().usage_of(queue.clients().largest_clients(2 * clients_max), queue.room())) {
    if (!usage.client.host)
      largest.push_back(network = usage);
    else if (2 * usage.entries() > network.entries())
      largest.back() = usage;
  }
  std::erase_if(largest, [](const client_usage& usage) { return usage.entries() == 0 && usage.held == 0; });
  std::ranges::sort(largest, is_larger_client);
  largest.resize(std::min(largest.size(), clients_max));
  return largest;
}

clients_reply one_client(const event_queue& queue, const client_id& client) {
  constexpr std::size_t users_max = 10'000;
  clients_reply told{queue.clients().usage_of({client}, queue.room())};
  auto buyers = told.clients.front().buyers;
  std::set<std::string_view> users;
  auto last_holder =
      queue.clients().state().held.empty() ? ticket_number{} : queue.clients().state().held.rbegin()->first;
  queue.book().each_client({}, queue.book().last(), [&](ticket_number t, const client_row& row) {
    if (row.has(client_row::has_held) && client.covers(row.address()) &&
        (row.has(client_row::has_bought) || queue.clients().holds_any(t))) {
      buyers -= row.has(client_row::has_bought) ? 1 : 0;
      users.insert(queue.book().user_of(t));
      told.more_after = users.size() == users_max ? t : ticket_number{};
    }
    return !told.more_after && (buyers > 0 || t < last_holder);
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
                .visits = static_cast<std::uint32_t>(queue.room().visits().size()),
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
    if (c.client.covers(row.address()) && (has_any || queue.clients().holds_any(t))) {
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
