// The HTTP bridge of one I/O thread: matches requests to routes, authenticates callers, and turns the actors' replies
// into HTTP responses. Bridges share `bridge_services` and nothing else.
#pragma once

#include "abuse/call_limits.hpp"
#include "abuse/challenge.hpp"
#include "abuse/challenge_provider.hpp"
#include "abuse/robot_signs.hpp"
#include "abuse/state.hpp"
#include "auth/credentials.hpp"
#include "auth/gate_pass.hpp"
#include "auth/order_proof.hpp"
#include "auth/request_seal.hpp"
#include "auth/tokens.hpp"
#include "codec/document.hpp"
#include "core/facts_seal.hpp"
#include "domain/replies.hpp"
#include "net/connection.hpp"
#include "net/io_thread.hpp"
#include "rpc/cluster_admin.hpp"
#include "rpc/requester.hpp"
#include "rpc/sale_request.hpp"
#include "rpc/wall_clock.hpp"
#include "views/read_models.hpp"

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace sluice::http {

class bridge;
struct route;
class feed_port;
class push_hub;

/// What the node offers its bridges beyond the read models. Every function is thread-safe.
struct node_services {
  std::string version;
  std::string name;
  std::function<std::vector<std::string>()> not_ready;           // the reasons; empty: the node is ready
  std::function<std::optional<wall_time>()> payments_away_since; // empty: the provider answers every node
  std::function<std::string()> standing_still;                   // a warning about leaderless partitions, or empty
  std::function<bool(event_number)> stands_still;                // the event's partition has no leader
  std::function<std::vector<std::string>()> warnings;            // what an operator should know although it serves
  std::function<bool()> is_removed;                              // the cluster removed this node
  std::function<std::string(bool with_money)> metrics;           // Prometheus text, with or without revenue
  std::function<void(std::function<void(std::string)>)> describe_cluster; // JSON
  /// Both ask the leader of the event's partition and pass on its JSON, empty if it does not answer. With `older`, an
  /// earlier seal, the JSON also says whether that seal holds. `audit` of event 0 is the cluster's own audit.
  std::function<void(std::uint32_t event, const std::optional<facts_seal>& older, std::function<void(std::string)>)>
      verify;
  std::function<void(std::uint32_t event, const std::optional<facts_seal>& older, std::function<void(std::string)>)>
      audit;
  std::function<void(std::uint32_t event, std::function<void(std::string)>)> fairness; // likewise
  /// Likewise; a text that begins with "!" says why not. Facts of the line after that log index, one JSON a line.
  std::function<void(event_number, log_index after, std::function<void(std::string)>)> order_log;
  /// JSON: that the ticket is in the last statement.
  std::function<void(event_number, ticket_number, std::function<void(std::string)>)> order_proof;
  std::function<void(bool with_users, std::function<void(std::string)>)> list_entities;    // JSON; active ones only
  std::function<void(const entity_ref&, std::function<void(std::string)>)> inspect_entity; // JSON; empty: not active
  /// JSON of up to `limit` entries in this node's log of the partition: those after `after`, or else the latest.
  std::function<std::string(partition_id, std::optional<log_index> after, std::size_t limit)> inspect_log;

  feed_port* feed = nullptr;
  /// What is wrong with a webhook's URL; empty: nothing.
  std::function<std::string(const std::string& url)> complaint_about_receiver;
  /// Passes on the JSON of the node that leads the event, on any thread.
  std::function<void(const sale_request&, std::function<void(result<std::string>)>)> ask_sale;

  /// Passes on what the log stores in place of the card's number, empty if too many cards are kept. The node forgets
  /// the number after `longest` at the latest; see actors::card_keeper.
  std::function<void(std::string number, std::chrono::milliseconds longest, std::function<void(std::string name)>)>
      name_card;

  /// Both call back once, from any thread: with the manifest or an error; with {"backups": […]}.
  std::function<void(std::function<void(std::string manifest, std::string error)>)> make_backup;
  std::function<void(std::function<void(std::string)>)> list_backups;

  // Operations on the cluster; null where this node cannot do them. `done` is called once, from any thread, with an
  // error message for people, empty on success. Node 0 lets the cluster choose the new leader.
  std::function<void(partition_id, node_id to, rpc::on_done done)> transfer;
  std::function<void(event_number, partition_id to, rpc::on_moved done)> move;

  /// Calls `done` once, from any thread; with nothing if the leader of the event's partition does not answer.
  std::function<void(event_number, std::function<void(std::optional<rpc::event_place>)> done)> place;
  std::function<void(rpc::on_done done)> rebalance;
  /// The cluster's signing keys, as the catalogue has them, with new ones in front; empty: this node cannot read them.
  std::function<std::string(const std::string& wrapped)> renew_keys;
  /// Calls `done` once all reachable nodes know this revision of the event, or after a short timeout.
  std::function<void(const std::string& slug, std::uint32_t revision, std::function<void()> done)> spread;
  /// What each node reports of its edge, see edge_report; those that do not answer are left out.
  std::function<void(std::size_t most, std::function<void(std::vector<std::string>)> done)> edge_reports;
  std::function<std::string()> why_not_replace;               // what would be lost with its disk; empty: nothing
  std::function<void(node_id, rpc::on_done done)> may_remove; // empty error: the draining node holds no replica
};

/// Shared by all bridges of a node. Thread-safe.
struct bridge_services {
  edge& shared;
  actors::router& routes;
  read_models& models;
  push_hub& pushes;
  node_services node;
  std::shared_ptr<verified_tokens> verified = std::make_shared<verified_tokens>();
  std::atomic<std::uint64_t> in_flight{0};
  abuse::state abuse;
  std::shared_ptr<const credentials> secrets() const; // null until the node knows them
  void set_secrets(credentials c);

  /// Rises with every change of the secrets.
  std::uint64_t secrets_changes() const { return secrets_changes_.load(std::memory_order_acquire); }

  /// A permit for one request body above the usual limit, returned with its last copy. Null: `most` are in use.
  std::shared_ptr<const void> room_for_file(std::size_t most);

private:
  mutable std::mutex lock_;
  std::shared_ptr<const credentials> secrets_;
  std::atomic<std::uint64_t> secrets_changes_{0};
  std::shared_ptr<std::atomic<std::size_t>> files_ = std::make_shared<std::atomic<std::size_t>>(0);

public:
  bridge_services(edge& e, actors::router& r, read_models& m, push_hub& p, node_services n)
      : shared{e}, routes{r}, models{m}, pushes{p}, node{std::move(n)} {}
};

/// One request while its route handles it. Shared by the callbacks that answer it.
struct call {
  request req;
  exchange reply;
  std::vector<std::string> parameters; // of the path, decoded
  std::string request_id;
  std::shared_ptr<event_view> event;     // set on routes about an event
  std::shared_ptr<const plan_view> plan; // likewise
  claims who;                            // set on routes that need a token
  std::string token;                     // as sent
  std::string key_name;                  // set on routes that need a key
  domain::key_role role{};
  std::string fingerprinted; // body and path, whose fingerprint goes with the Idempotency-Key
  std::string limit_fields;  // header lines for whatever the answer is: what is left of the limits, say
  std::optional<domain::limited_call> counted;                    // for the event's limits
  std::string counted_as;                                         // the identity
  std::uint64_t counted_by = 0;                                   // call_limits::verdict::counted
  const route* read_by = nullptr;                                 // set on a GET that needs a key, for bridge::repeats
  std::optional<std::chrono::steady_clock::time_point> failed_at; // when such a call first found no leader
};

using call_ptr = std::shared_ptr<call>;

enum class body_kind : std::uint8_t { none, json, optional_json, file };

struct route {
  http::method method;
  std::string_view pattern; // "{x}" matches one segment
  body_kind body = body_kind::none;
  std::optional<domain::key_role> role; // the key role an admin route requires
  void (*handle)(bridge&, const call_ptr&) = nullptr;
};

/// The whole route table. A test compares it with openapi.json.
const std::vector<route>& all_routes();

class bridge final : public request_handler, public reservation_listener {
public:
  bridge(io_thread& thread, bridge_services& services);
  ~bridge() override;

  // request_handler
  body_terms terms_for(const request& r) override;
  void handle(request& r, exchange reply) override;
  response refuse(errc why, const request& r) override;
  void tick(std::chrono::steady_clock::time_point now) override;

  // reservation_listener
  void changed(const std::shared_ptr<const domain::reservation_update>& update) override;

  // ---- for the routes ----

  bridge_services& services() { return services_; }

  requester& partitions() { return requester_; }

  asio::io_context& context() { return thread_.context(); }

  const server_limits& limits() const { return services_.shared.limits; }

  /// Null until the node knows the cluster's secrets; the call was then answered with 503.
  token_office* tokens(const call_ptr& c);

  /// After `tokens`.
  order_secrets& order() { return *order_; }

  /// Likewise.
  gate_seal& gate() { return *gate_; }

  /// True if the token was issued for an unproven user id, before the event began to require proof of identity.
  bool is_outdated(const call_ptr& c, const claims& who) const;
  /// Fills c->who and c->token from the request's token; an empty `kind` accepts both. False: the call was answered.
  bool authenticate(const call_ptr& c, std::optional<claims::kind> kind, bool may_be_expired = false);
  /// The claims of a valid token for c->event, expired or not; empty without one. Never answers the call.
  std::optional<claims> recognise(const call_ptr& c);
  /// Fills c->key_name and c->role from a key that covers `needed`. False: there is none, and the call was answered.
  bool authorise(const call_ptr& c, domain::key_role needed);
  /// Whether the request has a key that covers `needed`. Never answers the call.
  bool shows_key(const call_ptr& c, domain::key_role needed) const;
  /// Answers with the refusal, or with `token_expired` if an expired token is why the visitor is not admitted. For
  /// routes that accept expired tokens, so that a repeated request gets its first answer.
  void fail_with_token(const call_ptr& c, const domain::refusal& why) const;
  /// Fills c->event and c->plan from the first path parameter. False: the call was answered.
  bool find_event(const call_ptr& c);
  /// For a call without a plan: answers 503 if its event `exists`, or may exist: a node that is not ready cannot tell.
  /// True: the call was answered.
  bool is_loading(const call_ptr& c, bool exists);
  /// The detail of a NODE_NOT_READY: the first of the reasons that /readyz lists.
  std::string why_not_ready() const;
  /// For a call that found no leader: handles an operator's read again a little later, so that it outlasts a hand-over.
  /// False: the caller must answer it.
  bool repeats(const call_ptr& c);
  // bridge_edge.cpp

  /// After `find_event`. `identity` must outlive it. `what`: the kind of call that is judged.
  caller caller_of(const call_ptr& c, std::string_view identity,
                   domain::limited_call what = domain::limited_call::join) const;
  /// Why a call does not pass, after `find_event`; empty: it does. Counts it for the limits in the event's file; without `takes` it only
  /// looks, so that nothing costly is done for somebody who will be refused. `identity` is who calls, empty if that is not known yet.
  std::optional<response> refused_at_edge(const call_ptr& c, domain::limited_call what, std::string_view identity,
                                          bool takes = true);
  /// The same, and answers with the refusal. False: the call was answered.
  bool passes_edge(const call_ptr& c, domain::limited_call what, std::string_view identity);
  /// Empty: the block list has none of what the caller is known by.
  std::optional<response> refused_as_blocked(const call_ptr& c, const caller& who);
  /// Why somebody has to show that they are no robot; empty: they need not.
  std::optional<suspicion> must_show(const call_ptr& c, domain::challenge_policy policy, const std::string& identity);
  /// Calls `go_on`, at once or later, unless they are blocked, or have to show that they are no robot and do not: the call is
  /// answered then.
  void challenge(const call_ptr& c, domain::challenge_policy policy, const std::string& identity,
                 std::function<void()> go_on);

  /// Whether c->who's token is for c->event; c->who.ticket is then the one its owner has now. False: the call was answered.
  bool check_audience(const call_ptr& c);

  /// The body as a JSON object; with `may_be_absent`, an absent one reads as {}. Empty: the call was answered.
  std::optional<codec::document> json_body(const call_ptr& c, bool may_be_absent = false);
  /// True if there are no mistakes; else answers the call with up to 100 of them.
  bool accept(const call_ptr& c, const std::vector<codec::document_error>& mistakes);
  /// Whether the cluster has reached this feature level. False: the call was answered.
  bool is_active(const call_ptr& c, std::uint32_t needed);
  /// A whole number from the query, at most 2^53; `otherwise` if absent. Empty: the call was answered.
  std::optional<std::uint64_t> number_of(const call_ptr& c, std::string_view name, std::uint64_t otherwise) const;
  /// `waitMs` from the query, cut to `wait_max`; 0 if absent. Empty: the call was answered.
  std::optional<std::chrono::milliseconds> wait_of(const call_ptr& c) const;
  /// The request's Idempotency-Key, which is required. Empty: the call was answered.
  std::optional<std::string> idempotency_key(const call_ptr& c);
  /// The Idempotency-Key with the fingerprint of body and path. Empty: the call was answered.
  std::optional<domain::idempotency> once(const call_ptr& c, const codec::document& body);

  /// Proposes a command with an Idempotency-Key to the caller's session. A repeated request gets the first answer,
  /// even if its fingerprint was first made with another secret.
  template <class Command>
  void propose_once(const call_ptr& c, const Command& command, requester::on_reply done) {
    requester_.propose(entity_ref::of_session(c->who.event, c->who.user), command, or_repeat(c, std::move(done)));
  }

  void answer(const call_ptr& c, response r) const;
  /// Header lines that let pages of other sites read the answer, where the event's file names them.
  std::string fields_for_origin(const call_ptr& c) const;
  void answer_json(const call_ptr& c, unsigned status, std::string body) const;
  void fail(const call_ptr& c, errc why, std::string_view detail = {}, std::string_view extra = {}) const;
  void fail(const call_ptr& c, const domain::refusal& why) const;

  /// Calls `done` once: when the reservation next changes to a state other than PAYING, or with null at `until`. Drops
  /// the waiter if its client is gone. Reports only reservations of c->who: knowing an id does not prove ownership.
  using on_reservation = std::function<void(const domain::reservation_reply*)>;
  void await_reservation(const call_ptr& c, const reservation_id& id, std::chrono::steady_clock::time_point until,
                         on_reservation done);

  /// A waiting call. `look` runs every tick, on the bridge's thread, and returns true once it is finished.
  struct poller {
    std::function<bool(std::chrono::steady_clock::time_point)> look;
  };

  void add_poller(poller p) { pollers_.push_back(std::move(p)); }

private:
  /// Asks once more, by every secret there is, whether a refused request is a repeated one.
  requester::on_reply or_repeat(const call_ptr& c, requester::on_reply done);
  /// Browsers ask first whether a page of another site may call. False: it may not.
  bool answer_preflight(const call_ptr& c) const;
  const route* find_route(const request& r, std::vector<std::string>& parameters, bool& path_known,
                          std::string& allowed) const;
  bool is_within_admin_limits(const call_ptr& c, const route& r);
  /// For the limits it was never made: it came to nothing, through no fault of the caller.
  void forget_count(const call_ptr& c) const;
  void ask_to_work(const call_ptr& c, const std::string& identity, const suspicion& why, bool without_provider = false);
  void note_at_edge(const caller& who, const std::string& client, edge_deed deed, const std::string& why,
                    std::uint64_t calls = 1);
  void look_at_some(const call_ptr& c);
  /// The request's key if it covers `needed`, else why not.
  result<domain::key_entry> key_of(const request& r, domain::key_role needed) const;
  void refresh_secrets();

  io_thread& thread_;
  bridge_services& services_;
  requester requester_;
  std::shared_ptr<const credentials> secrets_;
  std::uint64_t secrets_seen_ = 0; // of secrets_changes
  std::unique_ptr<token_office> office_;
  std::optional<request_seal> seal_;   // set together with office_
  std::optional<order_secrets> order_; // likewise
  std::optional<gate_seal> gate_;      // likewise
  unsigned looked_at_ = 0;
  mutable std::optional<call_limits> call_limits_; // likewise; counting changes no bridge
  std::optional<work_office> works_;               // likewise
  std::uint64_t requests_ = 0;
  std::uint64_t request_prefix_ = 0;
  std::list<poller> pollers_;

  struct reservation_waiter {
    exchange reply;
    event_number event;
    std::string user;
    std::chrono::steady_clock::time_point until;
    on_reservation done;
  };

  std::multimap<reservation_id, reservation_waiter> waiters_;
  std::atomic<std::size_t> waiter_count_{0};      // size of waiters_, for actor threads
  std::chrono::steady_clock::time_point swept_{}; // when waiters without a client were last dropped
};

/// The wait from `Prefer: wait=<seconds>`, at most `most`. Empty if the client asks for none.
std::optional<std::chrono::milliseconds> preferred_wait(const request& r, std::chrono::milliseconds most);

} // namespace sluice::http
