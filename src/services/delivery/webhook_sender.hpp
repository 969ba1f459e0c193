// Decides what one webhook reads, sends and commits. A pure state machine: webhook_dispatcher carries out its actions.
#pragma once

#include "domain/model/replies.hpp"
#include "services/delivery/delivery_policy.hpp"
#include "services/delivery/progress_report.hpp"
#include "services/delivery/receiver_breaker.hpp"
#include "services/delivery/send_pace.hpp"
#include "services/delivery/urgent_mail.hpp"

#include <deque>

namespace sluice::delivery {

struct sender_time {
  host_time steady;
  wall_time wall;
  std::uint64_t purge_version = 0; // these two: see domain/model/privacy/erasure_progress.hpp
  bool is_erasing = false;
};

struct read_order {
  std::uint64_t number = 0;
  feed_request request;
};

struct send_order {
  std::uint64_t number = 0;
  std::shared_ptr<const feed_line> line; // null with `link`
  std::shared_ptr<const direct_mail> link = {};
};

/// The host answers each action exactly once, except for cancelled sends.
struct sender_actions {
  bool cancels = false; // all earlier sends, before those below begin
  std::optional<domain::ask_consumers> ask;
  std::optional<domain::report_sent> report;
  std::optional<read_order> read;
  std::vector<std::string> finds; // ids of records
  std::vector<send_order> sends;
  std::vector<domain::fact_outcome> skipped; // for the log
};

/// The consumers entity holds all durable state, so a sender can be dropped at any moment, and two can run at once.
/// Invariants: a report moves the offset only past records that were delivered or are among its outcomes; at most one
/// call to the entity is open, so that each answer includes every earlier report; a record that was read
/// before the latest purge is read again before it is sent.
class webhook_sender {
public:
  /// Limits of the records that are read and not committed. One read may exceed the bytes.
  static constexpr std::size_t window_max = 4'096;
  static constexpr std::size_t window_bytes_max = 8 * 1024 * 1024;

  /// `instance` must differ between senders: it is part of their request ids.
  webhook_sender(std::string name, std::string instance) : name_{std::move(name)}, instance_{std::move(instance)} {}

  /// The answer to `ask`; null if there was none.
  void on_hook(const sender_time& now, const domain::consumer* hook, bool has_secret);
  void on_reported(const sender_time& now, const domain::reply& reply);
  void on_read(const sender_time& now, std::uint64_t number, result<feed_batch> batch);
  void on_found(const sender_time& now, const std::string& id, result<feed_line> line);
  void on_sent(const sender_time& now, std::uint64_t number, attempt result);

  /// False: too many are waiting.
  bool on_mail(direct_mail mail) { return urgent_.add(std::move(mail)); }

  /// Call after each input, and ten times a second. `requests_max` is this webhook's share of the node's connections.
  sender_actions step(const sender_time& now, std::size_t requests_max);

  /// Starts nothing more, and commits what is in progress.
  void drain() { is_draining_ = true; }

  bool is_drained() const { return sending_.empty() && !report_ && !is_calling_ && !has_progress_; }

  /// Those that the `sends` of the last step are for.
  const domain::consumer_terms& terms() const { return hook_.terms; }

  std::size_t records_held() const { return backlog_.size(); }

  mail_status status(host_time now) const { return {link_failure_, pace_.is_throttled(now)}; }

  bool is_active() const { return hook_.state == domain::consumer_state::active; }

private:
  struct request {
    std::string id;
    std::string recipient;
    bool is_retry = false;
    host_time started{};
  };

  void restart(const sender_time& now, const domain::consumer& hook);
  bool continues(const domain::consumer& hook) const;
  bool is_running(const sender_time& now) const;

  void remember_ended(const turn_id& turn);
  disposition disposition_now(const sender_time& now, const feed_line& line) const;
  /// Settles a queued job that is not to be sent. False: it is to be sent.
  bool withdraw(const sender_time& now, backlog::rank rank);

  void call_entity(const sender_time& now);
  bool prepare_report(const sender_time& now);
  void read_ahead(const sender_time& now);
  /// Asks for a record, unless that is under way or has just failed. False: too many are being fetched.
  bool fetch(const sender_time& now, const std::string& id);
  void fetch_letters(const sender_time& now);
  void recheck_sends(const sender_time& now);
  void cancel_sends(const sender_time& now);
  void start_sends(const sender_time& now, std::size_t requests_max,
                   const std::map<backlog::rank, delivery_job*>& ready, backlog::rank first = 0);

  // webhook_sender_mail.cpp
  void start_urgent(const sender_time& now, std::size_t requests_max, std::list<urgent_mail::entry>& mails);
  /// True: the mail was throttled, and is queued again. Otherwise `result` is no longer `throttled`.
  bool adapt_pace(const sender_time& now, const request& sent, attempt& result);
  bool settle_urgent(const sender_time& now, const request& sent, const attempt& result);
  /// Where to go on looking for urgent mail while the window is full.
  feed_offset lookahead_offset() const;
  void on_lookahead(const sender_time& now, feed_batch batch);
  void drop_urgent_after_purge(const sender_time& now);

  std::string name_;
  std::string instance_;
  std::uint64_t numbers_ = 0; // of reads, sends and reports
  sender_actions actions_;
  bool is_draining_ = false;

  // The entity's state as last read.
  domain::consumer hook_; // without letters; `offset` includes the sender's own reports
  letter_list letters_;
  bool has_hook_ = false;
  bool has_secret_ = false;
  host_time confirmed_at_{};
  backlog::rank confirmed_rank_ = 0; // earlier records were read before the entity last confirmed the webhook's state

  // Calls to the entity.
  bool is_calling_ = false;
  bool asks_for_letters_ = false;
  backlog::rank asked_rank_ = 0;
  std::optional<domain::report_sent> report_; // repeated until it is answered
  host_time next_call_{};
  host_time next_report_{};
  host_time next_refresh_{};

  // Progress that is not reported yet.
  backlog backlog_;
  feed_offset passed_; // just before the window
  std::uint32_t delivered_ = 0;
  bool has_progress_ = false;
  bool is_gone_ = false;

  feed_offset read_to_;
  feed_offset looked_to_;
  std::uint64_t open_read_ = 0;
  bool is_lookahead_ = false; // the open read
  host_time next_read_{};
  std::uint64_t read_purge_version_ = 0;         // when the open read began
  std::uint64_t sends_purge_version_ = 0;        // all requests in progress have records of this version
  std::map<std::string, std::uint64_t> finding_; // by id: the purge version when the fetch began
  std::set<std::string> unavailable_;            // records that could not be fetched since the last refresh
  std::map<std::uint64_t, request> sending_;
  receiver_breaker breaker_;
  send_pace pace_;
  urgent_mail urgent_;
  host_time urgent_rests_until_{};
  std::uint64_t urgent_purge_version_ = 0;
  std::string link_failure_;
  host_time retries_yield_until_{};
  std::set<turn_id> ended_turns_; // the latest ones
  std::deque<turn_id> ended_order_;
};

} // namespace sluice::delivery
