// What the consumers of the feed can be told and asked, and what is kept of each. Feature level 4, unless noted.
#pragma once

#include "base/core/feed_offset.hpp"
#include "base/core/large_variant.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/privacy/erasure_messages.hpp"
#include "domain/model/pulse.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace sluice::domain {

/// Whether a reader at `from` may have moved on to `to`. Indexes repeat after a restore and wall time falls after a
/// correction, so progress in either counts. If that takes a stale position for a new one, facts are read again; none
/// is skipped.
inline bool may_precede(const feed_position& from, const feed_position& to) {
  return from.is_before(to) || from.index < to.index;
}

constexpr const char* generation_over_text =
    "the consumer's members or offset changed: join again, and read from the offset that you get";

/// What an operator says about a consumer. With a `url` it is a webhook: Sluice reads the feed for it, and sends the facts there.
struct consumer_terms {
  std::vector<std::string> events; // ids; empty: all
  std::vector<std::string> types;  // of facts, or their first words; empty: all
  std::uint32_t lease_seconds = 0; // a member that does not commit for so long loses its share
  std::string url;
  std::string sealed_secret; // signs requests, or is the mail server's USER:PASSWORD; sealed with the cluster's key
  std::string sender;        // of mail
  std::uint32_t retry_seconds = 0; // for how long a fact is sent again
  // The rest since `delivery_level`.
  std::uint32_t concurrency = 0; // requests at a time; 0: the default for this kind of webhook
  std::string sender_name = {};
  std::string sealed_previous_secret = {}; // also signs requests, until `previous_secret_until`
  wall_time previous_secret_until{};
  std::string created_by = {}; // the key that added it, or last changed its URL; since `login_level`

  bool is_webhook() const { return !url.empty(); }

  bool is_mail() const { return !sender.empty(); }

  /// Whether it is a mail webhook, or a webhook that has the type `notice` among its filters.
  bool takes_notices() const { return is_mail() || (is_webhook() && std::ranges::contains(types, "notice")); }

  bool covers(std::string_view event) const { return events.empty() || std::ranges::contains(events, event); }

  std::uint32_t level() const {
    if (!created_by.empty())
      return login_level;
    return concurrency != 0 || !sender_name.empty() || !sealed_previous_secret.empty() ? delivery_level : 1;
  }

  static void fields(auto& m, auto& f) {
    f(1, m.events)(2, m.types)(3, m.lease_seconds)(4, m.url).bytes(5, m.sealed_secret)(6, m.sender)(7, m.retry_seconds);
    f(8, m.concurrency)(9, m.sender_name).bytes(10, m.sealed_previous_secret)(11, m.previous_secret_until);
    f(12, m.created_by);
  }

  friend bool operator==(const consumer_terms&, const consumer_terms&) = default;
};

/// Whether one of them takes the notices for the event's buyers.
inline bool can_notify(const std::vector<consumer_terms>& all, std::string_view event) {
  return std::ranges::any_of(all, [event](const auto& terms) { return terms.takes_notices() && terms.covers(event); });
}

/// How far a deleted webhook had sent notices.
struct sent_notices {
  std::vector<std::string> events; // its filter; empty: all
  feed_offset offset;

  static void fields(auto& m, auto& f) { f(1, m.events)(2, m.offset); }

  friend bool operator==(const sent_notices&, const sent_notices&) = default;
};

struct consumer_member {
  log_time lease_ends{};
  log_time next_commit{};  // not before then
  std::string last_commit; // its request id

  static void fields(auto& m, auto& f) { f(2, m.lease_ends)(3, m.next_commit)(4, m.last_commit); }

  friend bool operator==(const consumer_member&, const consumer_member&) = default;
};

/// How the `reason` of a webhook's outcome counts. All but the first since `delivery_level`.
enum class outcome_kind : std::uint8_t {
  failure = 0,  // counts against the receiver
  isolated = 1, // a failure of this record or its recipient only
  deferred = 2, // no failure: the record is unfinished, and becomes a letter so that the offset can pass it
  skipped = 3,  // the notice is not sent, and never will be
};

constexpr bool is_known(outcome_kind k) {
  return k <= outcome_kind::skipped;
}

/// What came of one fact at a consumer.
struct fact_outcome {
  std::string fact; // its id
  partition_id partition;
  std::string event;
  std::string type;
  std::string reason;    // why it failed; empty: it is done
  milliseconds wait{};   // what the receiver asked for before the next try
  bool is_final = false; // the receiver is well, and will never take this one: a mail address that does not exist
  outcome_kind kind{};

  static void fields(auto& m, auto& f) {
    f(1, m.fact)(2, m.partition)(3, m.event)(4, m.type)(5, m.reason)(6, m.wait)(7, m.is_final)(8, m.kind);
  }

  friend bool operator==(const fact_outcome&, const fact_outcome&) = default;
};

/// A fact that a consumer could not finish. It is dead once nobody tries it again.
struct letter {
  fact_outcome last;
  std::uint32_t attempts = 0;
  wall_time since{};
  wall_time retry_at{}; // zero: dead

  bool is_dead() const { return retry_at == wall_time{}; }

  static void fields(auto& m, auto& f) { f(1, m.last)(2, m.attempts)(3, m.since)(4, m.retry_at); }

  friend bool operator==(const letter&, const letter&) = default;
};

enum class consumer_state : std::uint8_t {
  active = 0,
  paused = 1, // by an operator, or after steady failure
  off = 2,    // its receiver answered 410
};

constexpr bool is_known(consumer_state s) {
  return s <= consumer_state::off;
}

struct consumer {
  std::string name;
  consumer_terms terms;
  std::uint64_t generation = 0; // changes with the members, and when an operator moves the offset
  std::map<std::string, consumer_member> members;
  feed_offset offset;
  std::vector<letter> letters; // oldest first
  // Of a webhook:
  consumer_state state{};
  std::uint64_t delivered = 0;
  std::uint32_t failures = 0; // since the last success
  wall_time failing_since{};
  wall_time rests_until{}; // no new fact is sent before
  std::string last_failure;
  std::string last_report; // its request id
  // Since `delivery_level`:
  std::uint64_t skipped = 0;
  std::vector<letter> last_skipped = {}; // oldest first; `since` is the time of the skip

  /// Members take the partitions in turn, by name.
  bool gives(const std::string& member, partition_id partition) const {
    return !members.empty() &&
           std::next(members.begin(), static_cast<std::ptrdiff_t>(partition.value % members.size()))->first == member;
  }

  /// Where a member reads on that has come as far as `own`. Outside its share counts only what the others have committed.
  feed_offset offset_for(const std::string& member, const feed_offset& own) const {
    auto from = offset;
    for (const auto& [partition, position] : own)
      if (gives(member, partition) && may_precede(position_in(offset, partition), position))
        from[partition] = position;
    return from;
  }

  static void fields(auto& m, auto& f) {
    f(1, m.name)(2, m.terms)(3, m.generation)(4, m.members)(5, m.offset)(6, m.letters)(7, m.state)(8, m.delivered);
    f(9, m.failures)(10, m.failing_since)(11, m.rests_until)(12, m.last_failure)(13, m.last_report)(14, m.skipped);
    f(15, m.last_skipped);
  }

  friend bool operator==(const consumer&, const consumer&) = default;
};

inline std::vector<consumer_terms> terms_of(const std::vector<consumer>& all) {
  std::vector<consumer_terms> terms(all.size());
  std::ranges::transform(all, terms.begin(), &consumer::terms);
  return terms;
}

/// Command of an operator.
struct add_consumer {
  std::string name;
  consumer_terms terms;
  feed_offset offset;
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 60;

  static void fields(auto& m, auto& f) { f(1, m.name)(2, m.terms)(3, m.offset)(4, m.request_id); }

  std::uint32_t level() const { return terms.level(); }
};

enum class consumer_action : std::uint8_t {
  pause = 0,
  resume = 1,
  rewind = 2, // to `offset`
  remove = 3,
  retry = 4,   // the letters about `facts`
  discard = 5, // likewise
  change = 6,  // to `terms`
};

constexpr bool is_known(consumer_action a) {
  return a <= consumer_action::change;
}

/// Command of an operator.
struct control_consumer {
  std::string name;
  consumer_action action{};
  std::string request_id = {};
  feed_offset offset = {};
  std::vector<std::string> facts = {};
  consumer_terms terms = {};

  static constexpr std::uint32_t wire_number = 61;

  static void fields(auto& m, auto& f) {
    f(1, m.name)(2, m.action)(3, m.request_id)(4, m.offset)(5, m.facts)(6, m.terms);
  }

  std::uint32_t level() const { return terms.level(); }
};

/// Command of a member: it joins, or leaves. Joining again renews the lease and tells the present generation.
struct change_member {
  std::string name;
  std::string member;
  bool leaves = false;

  static constexpr std::uint32_t wire_number = 62;

  static void fields(auto& m, auto& f) { f(1, m.name)(2, m.member)(3, m.leaves); }
};

/// Command of a member: it is done with its share up to `offset`, but for the `outcomes` that have a reason.
struct commit_offset {
  std::string name;
  std::string member;
  std::uint64_t generation = 0;
  feed_offset offset;
  std::vector<fact_outcome> outcomes = {};
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 63;

  static void fields(auto& m, auto& f) {
    f(1, m.name)(2, m.member)(3, m.generation)(4, m.offset)(5, m.outcomes)(6, m.request_id);
  }
};

/// Command of a node: the same for a webhook.
struct report_sent {
  std::string name;
  std::uint64_t generation = 0;
  feed_offset offset;
  std::vector<fact_outcome> outcomes = {}; // of letters, and of the records up to `offset` that were not delivered
  std::uint32_t delivered = 0;
  bool is_gone = false; // the receiver wants no more
  std::string request_id = {};

  static constexpr std::uint32_t wire_number = 64;

  static void fields(auto& m, auto& f) {
    f(1, m.name)(2, m.generation)(3, m.offset)(4, m.outcomes)(5, m.delivered)(6, m.is_gone)(7, m.request_id);
  }

  std::uint32_t level() const {
    auto is_plain = [](const fact_outcome& o) { return o.kind == outcome_kind::failure; };
    return std::all_of(outcomes.begin(), outcomes.end(), is_plain) ? 1 : delivery_level;
  }
};

using consumers_message = large_variant<
    std::variant<pulse, add_consumer, control_consumer, change_member, commit_offset, report_sent, redact_letters>>;

struct ask_consumers {
  std::string name;              // empty: all
  bool with_all_letters = false; // else only some that are due
  bool with_skipped = false;     // with `consumer::last_skipped`, which is empty below `delivery_level`

  static constexpr std::uint32_t wire_number = 65;

  static void fields(auto& m, auto& f) { f(1, m.name)(2, m.with_all_letters)(3, m.with_skipped); }
};

using consumers_query = std::variant<ask_consumers>;

} // namespace sluice::domain
