#include "services/privacy/feed_rewriter.hpp"

#include "domain/model/privacy/free_text.hpp"
#include "domain/model/privacy/personal_fields.hpp"
#include "formats/codec/fact.hpp"
#include "sluice/feed.pb.h"

#include <algorithm>
#include <utility>

namespace sluice::privacy {

namespace {

/// How an encoded `users_erased` begins: its field number in a Fact.
constexpr std::string_view erasure_tag = "\x8A\x0E";
static_assert((domain::users_erased::wire_number << 3 | 2) == (0x0E << 7 | 0x0A));

bool parse_record(std::string_view bytes, proto::FeedRecord& record) {
  return record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

/// The pending erasures of a feed, up to some entry.
class erasure_plan {
public:
  static constexpr std::size_t users_max = 200'000; // bounds the memory; the rest gets another pass

  void add(log_index index, const domain::users_erased& erasure) {
    last_ = index;
    auto& of_event = events_[erasure.event];
    for (const auto& [user, alias] : erasure.users) {
      of_event.users[user].push_back({index, alias});
      note_word(user);
    }
    if (!erasure.event_id.empty()) {
      of_event.client_lists[erasure.event_id] = index;
      note_word(erasure.event_id);
    }
    of_event.keeps_marks = of_event.keeps_marks || erasure.keeps_marks;
  }

  /// For an audit entry that quotes a mail server, and so may name anybody.
  void add_quote(log_index index, event_number event) {
    last_ = index;
    if (!std::exchange(events_[event].has_quotes, true))
      note_word(std::string{domain::webhook_paused_text});
  }

  log_index last() const { return last_; }

  bool is_full() const { return word_count_ >= users_max; }

  /// False: these bytes need no change.
  bool may_concern(std::string_view bytes) const {
    return word_count_ > words_.size() || std::ranges::any_of(words_, [&](const std::string& word) {
             return bytes.find(word) != std::string_view::npos;
           });
  }

  /// False: the item is unchanged.
  bool apply(log_index index, proto::FeedRecord::Item& item, const feed_access& feed) const {
    event_number event{item.event()};
    auto of_event = events_.find(event);
    if ((of_event == events_.end() && !item.fact().starts_with(erasure_tag)) || !may_concern(item.fact()))
      return false;
    auto fact = codec::decode_fact(item.fact());
    if (!fact)
      return false;
    bool has_changed = false;
    if (auto* erasure = std::get_if<domain::users_erased>(&*fact)) {
      has_changed = erasure->is_pending();
      erasure->users.clear();
      erasure->event_id.clear();
    } else if (of_event != events_.end()) {
      has_changed = of_event->second.apply(index, event, *fact, feed);
    }
    if (has_changed)
      item.set_fact(codec::encode(*fact));
    return has_changed;
  }

private:
  struct event_plan {
    struct step {
      log_index until = 0;
      std::string alias;
    };

    std::map<std::string, std::vector<step>, std::less<>>
        users;                                     // oldest first: a user can come back and be erased again
    std::map<std::string, log_index> client_lists; // by event id
    bool keeps_marks = false;
    bool has_quotes = false;

    /// An alias can itself have been erased later.
    const std::string* alias_at(std::string_view user, log_index index) const {
      const std::string* alias = nullptr;
      for (auto found = users.find(user); found != users.end(); found = users.find(*alias)) {
        auto next = std::ranges::find_if(found->second, [&](const step& s) { return s.until >= index; });
        if (next == found->second.end())
          break;
        alias = &next->alias;
        index = next->until + 1;
      }
      return alias;
    }

    bool apply(log_index index, event_number event, domain::fact& fact, const feed_access& feed) const {
      auto alias_of = [&](std::string_view user) { return alias_at(user, index); };
      if (auto* joined = std::get_if<domain::user_joined>(&fact))
        if (keeps_marks && alias_of(joined->user) != nullptr)
          joined->mark = feed.mark_of(event, *joined);
      bool has_changed = domain::anonymise(fact, alias_of);
      if (has_changed || std::holds_alternative<domain::cluster_changed>(fact))
        has_changed = domain::drop_free_text(fact) || has_changed;
      if (auto* entry = std::get_if<domain::cluster_changed>(&fact))
        if (auto list = client_lists.find(entry->subject); list != client_lists.end() && index <= list->second)
          has_changed = domain::drop_client_list(*entry) || has_changed;
      return has_changed;
    }
  };

  void note_word(const std::string& word) {
    constexpr std::size_t words_max = 8; // with more, decoding every record is faster than searching it
    if (++word_count_ <= words_max)
      words_.push_back(word);
  }

  std::map<event_number, event_plan> events_;
  std::vector<std::string> words_;
  std::size_t word_count_ = 0;
  log_index last_ = 0;
};

void plan_quotes(log_index index, std::string_view bytes, erasure_plan& plan) {
  proto::FeedRecord record;
  if (bytes.find(domain::webhook_paused_text) != std::string_view::npos && parse_record(bytes, record))
    for (const auto& item : record.items())
      if (auto fact = codec::decode_fact(item.fact());
          fact && std::holds_alternative<domain::cluster_changed>(*fact) && domain::drop_free_text(*fact))
        plan.add_quote(index, {item.event()});
}

/// Reads the `users_erased` records in (after, checkpoint], until the plan is full.
erasure_plan read_plan(const feed_access& feed, log_index after, log_index checkpoint, rewritten_feed& outcome) {
  erasure_plan plan;
  proto::FeedRecord record;
  feed.store.scan_feed(feed.partition, after, [&](log_index index, std::string_view bytes) {
    if (index > checkpoint)
      return false;
    plan_quotes(index, bytes, plan);
    if (bytes.find(erasure_tag) != std::string_view::npos && parse_record(bytes, record))
      for (const auto& item : record.items()) {
        auto fact = item.fact().starts_with(erasure_tag) ? codec::decode_fact(item.fact()) : std::nullopt;
        const auto* erasure = fact ? std::get_if<domain::users_erased>(&*fact) : nullptr;
        if (erasure == nullptr)
          continue;
        auto& round = outcome.rounds[erasure->event];
        round = std::max(round, erasure->round);
        if (erasure->is_pending())
          plan.add(index, *erasure);
      }
    return !plan.is_full() && !feed.is_stopping();
  });
  return plan;
}

/// Rewrites a batch of the records after `after`. Returns the last one that it looked at.
log_index rewrite_batch(const feed_access& feed, const erasure_plan& plan, log_index after, rewritten_feed& outcome) {
  constexpr std::size_t read_max = 16 * 1024 * 1024;
  constexpr std::size_t written_max = 1024 * 1024;
  std::vector<storage::feed_write> batch;
  std::size_t read = 0;
  std::size_t written = 0;
  auto last = plan.last();
  proto::FeedRecord record;
  feed.store.scan_feed(feed.partition, after, [&](log_index index, std::string_view bytes) {
    if (index > plan.last())
      return false;
    bool has_changed = false;
    if (plan.may_concern(bytes) && parse_record(bytes, record))
      for (auto& item : *record.mutable_items())
        has_changed = plan.apply(index, item, feed) || has_changed;
    if (has_changed) {
      batch.push_back({index, record.SerializeAsString()});
      written += bytes.size();
    }
    read += bytes.size();
    if (read < read_max && written < written_max)
      return true;
    last = index;
    return false;
  });
  if (!batch.empty())
    feed.write(batch);
  outcome.records += batch.size();
  return last;
}

} // namespace

rewritten_feed rewrite_feed(const feed_access& feed, log_index checkpoint) {
  rewritten_feed outcome;
  for (log_index planned = 0; !feed.is_stopping() && !outcome.is_complete;) {
    auto plan = read_plan(feed, planned, checkpoint, outcome);
    for (log_index done = 0; done < plan.last() && !feed.is_stopping();)
      done = rewrite_batch(feed, plan, done, outcome);
    planned = plan.last();
    outcome.is_complete = !plan.is_full() && !feed.is_stopping();
  }
  return outcome;
}

} // namespace sluice::privacy
