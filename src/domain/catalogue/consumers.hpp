// Who reads the feed, and how far: groups with their members, webhooks, and the facts that they could not finish.
// Lives in a placement group of its own, so that commits never touch the catalogue.
#pragma once

#include "domain/model/effects.hpp"
#include "domain/model/request_memory.hpp"

#include <map>
#include <optional>
#include <string>

namespace sluice::domain {

struct consumers_state {
  std::map<std::string, consumer> all; // by name
  std::uint64_t generations = 0;       // one count for all: a name that is used again repeats no generation
  request_memory requests;             // of operators
  std::vector<sent_notices> notified;  // oldest first, at most `consumers_max`; since `mail_backlog_level`

  static void fields(auto& m, auto& f) {
    f.values(1, m.all, &consumer::name)(2, m.generations).unless(request_memory{}, 3, m.requests)(4, m.notified);
  }
};

/// Owned by one entity actor, hence unsynchronised. Deterministic.
/// Invariants: an offset moves back only by an operator's command; it moves on only for a partition's present reader; a fact
/// that failed behind the offset has a letter.
class consumers {
public:
  using message = consumers_message;
  using query = consumers_query;

  static constexpr std::size_t consumers_max = 64;
  static constexpr std::size_t members_max = 256;
  static constexpr std::size_t letters_max = 1'000; // of one consumer
  static constexpr std::size_t due_max = 50;        // letters handed out at a time
  static constexpr std::size_t skipped_max = 1'000; // listed for one webhook; the count has all
  /// Members commit once a second; a timer that is a little early is no offence.
  static constexpr milliseconds commit_every{900};
  /// After so many failures in a row the receiver is taken to be away: new facts wait in the feed.
  static constexpr std::uint32_t failures_in_a_row = 3;
  static constexpr milliseconds first_rest = std::chrono::seconds{5};
  static constexpr milliseconds longest_rest = std::chrono::minutes{5};

  consumers() = default;

  explicit consumers(consumers_state state) : state_{std::move(state)} {}

  /// Ends the leases that are over.
  void begin(const moment& at, effects& out);
  void apply(const moment& at, const consumers_message& m, effects& out);

  void finish(const moment&, effects&) {}

  reply ask(const entry_time& now, const consumers_query& q) const;
  std::optional<log_time> next_deadline(const entry_time& now) const;

  void publish_all(const entry_time&, effects&) {}

  const consumers_state& state() const { return state_; }

private:
  reply add(const add_consumer& c);
  void remember_sent(const consumer& deleted);
  reply on(const moment& at, consumer& of, const control_consumer& c, effects& out);
  reply on(const moment& at, consumer& of, const change_member& c, effects& out);
  reply on(const moment& at, consumer& of, const commit_offset& c, effects& out);
  reply on(const moment& at, consumer& of, const report_sent& c, effects& out);

  static void stop(consumer& of, consumer_state state, std::string why, effects& out);

  void next_generation(consumer& of) { of.generation = ++state_.generations; }

  consumers_state state_;
};

/// Whether a letter may give way to a newer one when the list is full, from `delivery_level`: no retry can succeed.
inline bool is_replaceable(const letter& l) {
  return l.is_dead() && l.last.is_final;
}

/// A webhook's state in the words of the HTTP contract. A restored cluster cannot read the secrets of the one before it.
std::string_view standing_of(const consumer& webhook, bool has_secret);

} // namespace sluice::domain
