// What nodes ask each other, beside commands and queries for entities. A question is a struct that names its answer's
// type. On the wire it is its name and one line of words (core/words.hpp), or the bytes of its `body`.
#pragma once

#include "actors/cluster_router.hpp"
#include "actors/peer_desk.hpp"
#include "core/ids.hpp"
#include "core/wire_format.hpp"
#include "core/words.hpp"
#include "feed/page.hpp"
#include "rpc/sale_request.hpp"
#include "sluice/log_entry.pb.h"
#include "sluice/peer.pb.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace sluice::node {

namespace question {

using namespace std::chrono_literals;

constexpr std::chrono::milliseconds soon = actors::peer_desk::answer_patience;
constexpr std::chrono::milliseconds late = 10min; // a whole log is read; a lost node is noticed much earlier

/// To a partition's leader: begin to move a slot, or say how its move is going.
struct move {
  struct answer {
    partition::slot_prospect::kind is{};
    partition_id where;
    std::string why;

    static void fields(auto& m, auto& f) { f(1, m.is)(2, m.where).rest(3, m.why); }
  };

  static constexpr std::string_view name = "move";
  static constexpr auto patience = soon;
  partition_id at;
  slot_number slot;
  partition_id to;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.slot)(3, m.to); }
};

/// To a partition's leader: is the event there?
struct find {
  /// nothing: it belongs there, but the partition has no data of it.
  enum class state : std::uint8_t { here, nothing, leaving, arriving, elsewhere };

  struct answer {
    state is{};
    partition_id other; // here, nothing: the partition itself

    static void fields(auto& m, auto& f) { f(1, m.is)(2, m.other); }
  };

  static constexpr std::string_view name = "place";
  static constexpr auto patience = soon;
  partition_id at;
  event_number event;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.event); }
};

inline constexpr std::string_view find_words[] = {"here", "nothing", "leaving", "arriving", "elsewhere"};

constexpr const auto& words_of(find::state) {
  return find_words;
}

/// To a partition's leader: all slots that ever moved there or away. Two equal answers: none did in between.
struct slots {
  using answer = std::string;
  static constexpr std::string_view name = "slots";
  static constexpr auto patience = soon;
  partition_id at;

  static void fields(auto& m, auto& f) { f(1, m.at); }
};

/// To a partition's leader: let another replica lead; 0: whichever is best.
struct transfer {
  using answer = std::string;
  static constexpr std::string_view name = "transfer";
  static constexpr auto patience = soon;
  partition_id at;
  node_id to;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.to); }
};

/// To any node: balance the leaders now.
struct rebalance {
  using answer = std::string;
  static constexpr std::string_view name = "rebalance";
  static constexpr auto patience = soon;

  static void fields(auto&, auto&) {}
};

/// To any node: answer as soon as you know this revision of the event.
struct know_event {
  using answer = std::string;
  static constexpr std::string_view name = "event";
  static constexpr auto patience = soon;
  std::string slug;
  std::uint32_t revision = 0;

  static void fields(auto& m, auto& f) { f(1, m.slug)(2, m.revision); }
};

/// To the leader of the event's partition: recount it, or list what operators did. The answer is JSON.
struct verify {
  using answer = std::string;
  static constexpr std::string_view name = "verify";
  static constexpr auto patience = late;
  event_number event;
  std::uint32_t hops = 0; // how often nodes have forwarded the question
  std::string older;      // a seal to check the facts against; empty: none

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.older); }
};

struct audit {
  using answer = std::string;
  static constexpr std::string_view name = "audit";
  static constexpr auto patience = late;
  event_number event;
  std::uint32_t hops = 0;
  std::string older;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.older); }
};

/// Likewise: how fair the event's line was. The answer is JSON.
struct fairness {
  using answer = std::string;
  static constexpr std::string_view name = "fairness";
  static constexpr auto patience = late;
  event_number event;
  std::uint32_t hops = 0;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops); }
};

/// Likewise: a page of the line's facts for people outside, and that a ticket is in the last statement on its order.
struct order_log {
  using answer = std::string;
  static constexpr std::string_view name = "order-log";
  static constexpr auto patience = late;
  event_number event;
  std::uint32_t hops = 0;
  log_index after = 0;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.after); }
};

struct order_proof {
  using answer = std::string;
  static constexpr std::string_view name = "order-proof";
  static constexpr auto patience = late;
  event_number event;
  std::uint32_t hops = 0;
  ticket_number ticket;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.ticket); }
};

/// To a partition's leader: one page of the event's facts, from log index `first` to `last`. The answer is a FeedPage.
struct facts {
  using answer = std::string;
  static constexpr std::string_view name = "facts";
  static constexpr std::chrono::milliseconds patience = 30s;
  partition_id at;
  event_number event;
  log_index first = 0;
  log_index last = 0;

  static void fields(auto& m, auto& f) { f(1, m.at)(2, m.event)(3, m.first)(4, m.last); }
};

/// To the leader of the entity's partition: its state as JSON.
struct entity {
  using answer = std::string;
  static constexpr std::string_view name = "entity";
  static constexpr auto patience = soon;
  proto::EntityRef body;
};

/// To a partition's leader: take a checkpoint now.
struct begin_backup {
  struct answer {
    std::uint64_t checkpoint = 0;
    log_index index = 0;
    log_term term = 0;

    static void fields(auto& m, auto& f) { f(1, m.checkpoint)(2, m.index)(3, m.term); }
  };

  static constexpr std::string_view name = "backup-begin";
  static constexpr std::chrono::milliseconds patience = 30s;
  partition_id at;

  static void fields(auto& m, auto& f) { f(1, m.at); }
};

/// To the same leader: the next part of it, a SnapshotPart. Checkpoint 0: done with it.
struct backup_part {
  using answer = std::string;
  static constexpr std::string_view name = "backup-part";
  static constexpr std::chrono::milliseconds patience = 30s;
  proto::PullPart body;
};

/// To any node: for how long have the owners of these tickets been silent? See life_signs::silence; '!' comes first.
struct heard {
  using answer = std::string;
  static constexpr std::string_view name = "heard";
  static constexpr auto patience = soon;
  event_number event;
  ticket_number first;
  ticket_number last;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.first)(3, m.last); }
};

/// To any node: what busy clients called at this one.
struct spent {
  using answer = std::string;
  static constexpr std::string_view name = "spent";
  static constexpr auto patience = soon;
  proto::SpentCalls body;
};

/// To any node: its edge_report.
struct edge {
  using answer = std::string;
  static constexpr std::string_view name = "edge";
  static constexpr auto patience = soon;
  std::uint32_t most = 0;

  static void fields(auto& m, auto& f) { f(1, m.most); }
};

/// To the node that keeps a card's number: a ChargeKept, answered with a ChargedKept. See actors/card_keeper.
struct charge_kept {
  using answer = std::string;
  static constexpr std::string_view name = "charge-kept";
  static constexpr auto patience = soon;
  std::string body;
};

/// A record in Protobuf's wire format (core/wire_format.hpp), as a body or an answer.
template <class Record>
struct packed {
  Record record;

  static void fields(auto& m, auto& f) { f(1, m.record); }
};

/// To a partition's leader: a stretch of its feed.
struct feed_page {
  using answer = packed<feed::page>;
  static constexpr std::string_view name = "feed-page";
  static constexpr std::chrono::milliseconds patience = 3s;
  packed<feed::page_request> body;
};

/// To any node: a text that changes whenever you write facts.
struct feed_written {
  using answer = std::string;
  static constexpr std::string_view name = "feed-written";
  static constexpr std::chrono::milliseconds patience = 1s;

  static void fields(auto&, auto&) {}
};

/// To the leader of the consumers' partition.
struct consumer_warnings {
  struct texts {
    std::vector<std::string> all;

    static void fields(auto& m, auto& f) { f(1, m.all); }
  };

  using answer = packed<texts>;
  static constexpr std::string_view name = "consumer-warnings";
  static constexpr std::chrono::milliseconds patience = 1s;

  static void fields(auto&, auto&) {}
};

/// To the leader of the event's partition.
struct sale {
  struct report {
    errc why{};
    std::string text; // JSON, or the error's detail

    static void fields(auto& m, auto& f) { f(1, m.why)(2, m.text); }
  };

  using answer = packed<report>;
  static constexpr std::string_view name = "sale";
  static constexpr auto patience = late;
  packed<http::sale_request> body;
};

/// To any node: can you serve this revision of the event from memory?
struct warm {
  using answer = std::string;
  static constexpr std::string_view name = "warm";
  static constexpr std::chrono::milliseconds patience = 2s;
  event_number event;
  std::uint32_t revision = 0;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.revision); }
};

} // namespace question

/// Thread-safe once all handlers are set.
class questions {
public:
  template <class Question>
  using on_answer = std::function<void(std::optional<typename Question::answer>)>;

  questions(node_id self, actors::cluster_router& routes) : self_{self}, routes_{routes} {}

  /// Before the first `ask`.
  void connect(actors::peer_desk& peers) { peers_ = &peers; }

  /// How this node answers such questions, its own ones included. Without an answer, call `done` with nothing.
  template <class Question>
  void answer_with(std::function<void(const Question&, on_answer<Question> done)> how) {
    handlers_[std::string{Question::name}] = [how = std::move(how)](const std::string& text,
                                                                    std::function<void(std::string)> done) {
      auto asked = read<Question>(text);
      if (!asked)
        return done({});
      how(*asked, [done = std::move(done)](std::optional<typename Question::answer> a) {
        done(a ? written(std::move(*a)) : std::string{});
      });
    };
  }

  /// Asks any node, which may be this one. Calls `done` once, with nothing if no answer comes in time.
  template <class Question>
  void ask(node_id to, const Question& q, on_answer<Question> done,
           std::chrono::milliseconds patience = Question::patience) {
    pass(
        to, std::string{Question::name}, written(q),
        [done = std::move(done)](std::string text) {
          done(text.empty() ? std::nullopt : read<typename Question::answer>(std::move(text)));
        },
        patience);
  }

  /// Asks the node that leads the partition, as far as this one knows.
  template <class Question>
  void ask_leader(partition_id partition, const Question& q, on_answer<Question> done) {
    auto leader = routes_.leader_of(partition);
    if (!leader && !routes_.local().handle_of(partition))
      return done(std::nullopt); // no known leader, and no replica here to ask instead
    ask(leader ? leader : self_, q, std::move(done));
  }

  /// The same, and waits for the answer; not on a thread that answers questions itself. Ends early when the node stops.
  template <class Question>
  std::optional<typename Question::answer> wait_for_leader(partition_id partition, const Question& q) {
    auto answered = std::make_shared<std::promise<std::optional<typename Question::answer>>>();
    auto answer_is = answered->get_future();
    ask_leader(partition, q, [answered](auto a) { answered->set_value(std::move(a)); });
    auto until = std::chrono::steady_clock::now() + Question::patience + std::chrono::seconds{1};
    while (!stopping_ && std::chrono::steady_clock::now() < until)
      if (answer_is.wait_for(std::chrono::milliseconds{100}) == std::future_status::ready)
        return answer_is.get();
    return std::nullopt;
  }

  /// Ends all waiting.
  void stop() { stopping_ = true; }

  bool is_stopping() const { return stopping_; }

  /// Another node's question. An empty text: there is no answer.
  void answer(const std::string& name, const std::string& text, std::function<void(std::string)> done) const;

private:
  template <class T>
  static std::string written(const T& value) {
    if constexpr (std::is_same_v<T, std::string>)
      return value;
    else if constexpr (requires { value.SerializeAsString(); })
      return value.SerializeAsString();
    else if constexpr (requires { value.record; })
      return wire::write(value);
    else if constexpr (requires { value.body; })
      return written(value.body);
    else
      return words::to_text(value);
  }

  template <class T>
  static std::optional<T> read(std::string text) {
    if constexpr (std::is_same_v<T, std::string>) {
      return text;
    } else if constexpr (requires(T t) { t.ParseFromString(text); }) {
      T value;
      return value.ParseFromString(text) ? std::optional{std::move(value)} : std::nullopt;
    } else if constexpr (requires(T t) { t.record; }) {
      T value;
      return wire::read(text, value) ? std::optional{std::move(value)} : std::nullopt;
    } else if constexpr (requires(T t) { t.body; }) {
      auto body = read<decltype(T::body)>(std::move(text));
      return body ? std::optional{T{std::move(*body)}} : std::nullopt;
    } else {
      return words::from_text<T>(text);
    }
  }

  void pass(node_id to, const std::string& name, const std::string& text, std::function<void(std::string)> done,
            std::chrono::milliseconds patience);

  node_id self_;
  actors::cluster_router& routes_;
  actors::peer_desk* peers_ = nullptr;
  std::atomic<bool> stopping_{false};
  std::map<std::string, std::function<void(const std::string&, std::function<void(std::string)>)>, std::less<>>
      handlers_;
};

} // namespace sluice::node
