#include "domain/event/queue/ticket_book.hpp"

#include "base/core/assert.hpp"
#include "base/core/hash/hash.hpp"
#include "domain/model/unshared.hpp"

#include <algorithm>
#include <limits>

namespace sluice::domain {

ticket_number ticket_book::find(std::string_view user) const {
  auto t = indexed(user);
  return std::max(t, successor_of(t));
}

ticket_number ticket_book::indexed(std::string_view user) const {
  return index_.find(hash_of_user(user), [&](ticket_number t) { return user_of(t) == user; });
}

ticket_number ticket_book::append(std::string_view user, log_time now) {
  auto before = indexed(user);
  auto t = add_row(user, ticket_state::waiting, now);
  if (before)
    index_.replace(hash_of_user(user), before, t);
  else
    index_.insert(hash_of_user(user), t);
  return t;
}

void ticket_book::reserve(std::uint32_t count, log_time now) {
  constexpr auto capacity = ticket_chunk::capacity;
  successors_.resize(last_ + std::size_t{1});
  for (; count > 0 && last_ % capacity != 0; --count)
    add_row({}, ticket_state::drawn, now);
  if (count >= capacity) { // whole chunks are one and the same, until they are written to
    auto blank = std::make_shared<ticket_chunk>();
    blank->first_joined = now;
    blank->states.resize(capacity, ticket_state::drawn);
    chunks_.resize(chunks_.size() + count / capacity, blank);
    changed_.resize(chunks_.size(), true);
    last_ += count / capacity * capacity;
  }
  for (count %= capacity; count > 0; --count)
    add_row({}, ticket_state::drawn, now);
}

void ticket_book::renumber(ticket_number from, ticket_number to) {
  successors_.resize(std::max<std::size_t>(successors_.size(), from.value + std::size_t{1})); // after a restart
  successors_[from.value] = to;
  auto& chunk = writable(chunk_of(to));
  chunk.formers.resize(ticket_chunk::capacity);
  chunk.formers[row_of(to)] = from.value;
  chunk.states[row_of(to)] = ticket_state::waiting;
}

ticket_number ticket_book::add_row(std::string_view user, ticket_state state, log_time now) {
  SLUICE_ASSERT(last_ < std::numeric_limits<std::uint32_t>::max(), "the line ran out of ticket numbers");
  ticket_number t{++last_};
  auto number = chunk_of(t);
  if (number == chunks_.size()) {
    // The chunk just filled is not appended to again: give back what it reserved ahead.
    if (number > 0) {
      auto& full = writable(number - 1);
      full.users.shrink_to_fit();
    }
    chunks_.push_back(std::make_shared<ticket_chunk>());
    changed_.push_back(true);
    chunks_.back()->first_joined = now;
    if (number > 0) { // the first chunk grows by itself: most events never fill it
      chunks_.back()->states.reserve(ticket_chunk::capacity);
      chunks_.back()->joined_ms.reserve(ticket_chunk::capacity);
      chunks_.back()->user_ends.reserve(ticket_chunk::capacity);
    }
  }
  auto& chunk = writable(number);
  auto delay = static_cast<std::uint64_t>((now - chunk.first_joined).count());
  chunk.states.push_back(state);
  chunk.joined_ms.push_back(static_cast<std::uint32_t>(delay));
  auto high = static_cast<std::uint16_t>(delay >> 32); // enough for 8 900 years
  if (high != 0 || !chunk.joined_high.empty()) {
    chunk.joined_high.resize(chunk.states.size());
    chunk.joined_high.back() = high;
  }
  chunk.users.append(user);
  chunk.user_ends.push_back(static_cast<std::uint32_t>(chunk.users.size()));
  return t;
}

ticket_state ticket_book::state_of(ticket_number t) const {
  return successor_of(t) ? ticket_state::drawn : chunk_with(t).states[row_of(t)];
}

std::string_view ticket_book::user_of(ticket_number t) const {
  const auto& chunk = chunk_with(t);
  ticket_number former{chunk.formers.empty() ? 0 : chunk.formers[row_of(t)]};
  return former ? chunk_with(former).user_at(row_of(former)) : chunk.user_at(row_of(t));
}

log_time ticket_book::joined(ticket_number t) const {
  const auto& chunk = chunk_with(t);
  if (chunk.joined_ms.empty())
    return chunk.first_joined;
  std::uint64_t high = chunk.joined_high.empty() ? 0 : chunk.joined_high[row_of(t)];
  return chunk.first_joined + milliseconds{static_cast<std::int64_t>(high << 32 | chunk.joined_ms[row_of(t)])};
}

void ticket_book::set_state(ticket_number t, ticket_state s) {
  writable(chunk_of(t)).states[row_of(t)] = s;
}

end_reason ticket_book::reason_of(ticket_number t) const {
  const auto& reasons = chunk_with(t).reasons;
  return row_of(t) < reasons.size() ? static_cast<end_reason>(reasons[row_of(t)]) : end_reason::none;
}

void ticket_book::set_reason(ticket_number t, end_reason reason) {
  auto& reasons = writable(chunk_of(t)).reasons;
  reasons.resize(std::max<std::size_t>(reasons.size(), row_of(t) + 1));
  reasons[row_of(t)] = static_cast<char>(reason);
}

void ticket_book::set_client(ticket_number t, const client_row& client) {
  auto& chunk = writable(chunk_of(t));
  auto& rows = chunk.clients;
  auto set_cell = [row = std::size_t{row_of(t)}](std::string& column, std::size_t width, std::uint64_t value) {
    if (value == ticket_chunk::cell_at(column, row, width))
      return false;
    column.resize(std::max(column.size(), (row + 1) * width));
    for (std::size_t i = 0; i < width; ++i)
      column[row * width + i] = static_cast<char>(value >> (8 * i));
    return true;
  };
  auto set_trimmed = [&](std::string& column, std::size_t width, std::uint64_t value) {
    if (set_cell(column, width, value))
      column.resize(column.find_last_not_of('\0') + 1);
  };
  if (rows.empty() && chunk_of(t) > 0)
    rows.reserve(std::size_t{ticket_chunk::capacity} * client_row::bytes);
  set_cell(rows, client_row::bytes,
           client.network | std::uint64_t{client.host} << 32U | std::uint64_t{client.flags} << 48U);
  set_trimmed(chunk.seats, 1, client.seats);
  set_trimmed(chunk.addresses, client_row::address_bytes,
              client.login_network | std::uint64_t{client.login_host} << 32U);
  while (!rows.empty() && !chunk.client_at(static_cast<std::uint32_t>(rows.size() / client_row::bytes - 1)))
    rows.resize(rows.size() - client_row::bytes);
  if (rows.empty())
    rows.shrink_to_fit();
}

std::vector<std::pair<std::uint32_t, std::shared_ptr<const ticket_chunk>>> ticket_book::take_changed() {
  std::vector<std::pair<std::uint32_t, std::shared_ptr<const ticket_chunk>>> taken;
  for (std::uint32_t i = 0; i < chunks_.size(); ++i)
    if (changed_[i]) {
      taken.emplace_back(i, chunks_[i]);
      changed_[i] = false;
    }
  return taken;
}

void ticket_book::restore(std::shared_ptr<ticket_chunk> chunk) {
  SLUICE_ASSERT(last_ % ticket_chunk::capacity == 0, "a partly filled chunk of tickets is not the last one");
  auto size = chunk->size();
  chunks_.push_back(std::move(chunk));
  changed_.push_back(false);
  for (std::uint32_t row = 0; row < size; ++row) {
    ticket_number t{++last_};
    const auto& formers = chunks_.back()->formers;
    if (auto former = formers.empty() ? 0 : formers[row]; former != 0) {
      successors_.resize(std::max<std::size_t>(successors_.size(), former + std::size_t{1}));
      successors_[former] = t;
      continue;
    }
    if (state_of(t) == ticket_state::drawn)
      continue; // it is reserved, or a later row has its user
    auto user = user_of(t);
    auto hash = hash_of_user(user);
    auto before = index_.find(hash, [&](ticket_number other) { return user_of(other) == user; });
    if (before)
      index_.replace(hash, before, t);
    else
      index_.insert(hash, t);
  }
}

std::size_t ticket_book::bytes() const {
  auto total = index_.bytes() + 4 * successors_.capacity() + chunks_.capacity() * sizeof(chunks_[0]);
  for (const auto& chunk : chunks_)
    total += sizeof(ticket_chunk) + chunk->states.capacity() + 4 * chunk->joined_ms.capacity() +
             2 * chunk->joined_high.capacity() + 4 * chunk->user_ends.capacity() + chunk->users.capacity() +
             chunk->clients.capacity() + chunk->seats.capacity() + chunk->addresses.capacity() +
             4 * chunk->formers.capacity();
  return total;
}

std::uint64_t ticket_book::hash_of_user(std::string_view user) const {
  return hash_of(user, seed_);
}

ticket_chunk& ticket_book::writable(std::uint32_t chunk) {
  ++rows_used_;
  changed_[chunk] = true;
  return unshared(chunks_[chunk]);
}

} // namespace sluice::domain
