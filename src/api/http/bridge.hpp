// The HTTP bridge of one I/O thread: finds a request's route, checks what the route requires, runs its handler and
// sends the response. Bridges share `bridge_services` and nothing else. A staff bridge has no connections: the others
// hand it the calls of staff, whose work may grow with the size of an event or a file.
#pragma once

#include "api/http/abuse_filter.hpp"
#include "api/http/asset_loader.hpp"
#include "api/http/authenticator.hpp"
#include "api/http/bridge_services.hpp"
#include "api/http/call.hpp"
#include "api/http/long_polls.hpp"
#include "api/http/origin_index.hpp"
#include "api/http/request_recorder.hpp"
#include "api/http/requests/request_parsing.hpp"
#include "api/http/router.hpp"
#include "domain/model/replies.hpp"
#include "platform/rpc/requester.hpp"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::http {

class push_hub;

class bridge final : public net::request_handler {
public:
  /// All calls on the thread that runs `context`.
  bridge(asio::io_context& context, bridge_services& services);

  /// `start_ticks` is called when the bridge becomes busy.
  bridge(asio::io_context& context, bridge_services& services, const std::function<void()>& start_ticks);
  ~bridge() override;

  // request_handler
  net::body_terms terms_for(const net::request& r) override;
  void handle(net::request& r, net::exchange reply) override;
  net::response refuse(errc why, const net::request& r) override;
  void tick(steady_time now) override;

  bool is_busy() const override { return requester_.is_busy() || polls_.is_busy(); }

  // ---- parts, for the routes ----

  bridge_services& services() { return services_; }

  rpc::requester& partitions() { return requester_; }

  authenticator& auth() { return auth_; }

  abuse_filter& filter() { return filter_; }

  long_polls& polls() { return polls_; }

  push_hub& pushes() { return *pushes_; }

  const origin_index& origins() const { return origins_; }

  const request_recorder& recorder() const { return recorder_; }

  asio::io_context& context() { return context_; }

  const clock_source& clock() const { return services_.clock; }

  /// Returns the admission token with these claims, and prefers the client's connections from now on.
  std::string admit(const call& c, const auth::claims& who);

  const net::server_limits& limits() const { return services_.shared.limits; }

  // ---- checks that a route's row cannot declare; if one fails, it answers the call and returns false ----

  /// The request has a key or session with this role for the route's subject.
  bool authorise(const call_ptr& c, domain::key_role needed);
  /// Fills c->event and c->plan from the first path parameter.
  bool find_event(const call_ptr& c);
  /// The node knows the cluster's secrets.
  bool has_secrets(const call_ptr& c);
  /// The block list and the rate limits admit the call, which is counted.
  bool passes_limits(const call_ptr& c, domain::limited_call what, std::string_view identity);
  /// This node's view of c->event is not stale.
  bool is_current(const call_ptr& c);
  /// The body has no mistakes.
  bool accept(const call_ptr& c, const std::vector<json::document_error>& mistakes);

  // ---- retries ----

  /// For a call without a plan: answers 503 if its event `exists`, or may exist: a node that is not ready cannot tell.
  /// True: the call was answered.
  bool is_loading(const call_ptr& c, bool exists);
  /// For a call that found no leader: handles an operator's read again a little later, so that it outlasts a hand-over.
  /// False: the caller must answer it.
  bool repeats(const call_ptr& c);

  /// The request's Idempotency-Key with the fingerprint of body and path.
  result<domain::idempotency> once(const call_ptr& c, const json::document& body);

  /// Proposes a command with an Idempotency-Key to the caller's session. A repeated request gets the first answer,
  /// even if its fingerprint was first made with another secret.
  template <class Command>
  void propose_once(const call_ptr& c, const Command& command, rpc::requester::on_reply done) {
    requester_.propose(entity_ref::of_session(c->who.event, c->who.user), command, or_repeat(c, std::move(done)));
  }

  // ---- responses ----

  void answer(const call_ptr& c, net::response r);
  void answer_json(const call_ptr& c, unsigned status, std::string body);
  void fail(const call_ptr& c, errc why, std::string_view detail = {}, std::string_view extra = {});
  void fail(const call_ptr& c, const error& why);
  void fail(const call_ptr& c, const domain::refusal& why, std::string_view more = {});
  /// Answers with the refusal, or with `token_expired` if an expired token is why the visitor is not admitted. For
  /// routes that accept expired tokens, so that a repeated request gets its first answer.
  void fail_with_token(const call_ptr& c, const domain::refusal& why);
  /// The 503 for a call whose event is stale on this node.
  net::response stale_problem(const call& c) const;
  /// The CORS header lines for the call's event.
  std::string fields_for_origin(const call_ptr& c) const;

  asset_loader& assets() { return assets_; }

private:
  /// For buyers and operators: their new connections do not wait behind those of the queue.
  void prefer_client(const call& c) { services_.shared.prefer(c.req.peer, c.began); }

  /// Checks the route's preconditions and calls its handler.
  void run(const call_ptr& c, const route& r);
  void run_handler(const call_ptr& c, const route& r);
  void send(const call_ptr& c, net::response& r);
  bool passes_admin_limits(const call_ptr& c, const route& r);
  /// After IDEMPOTENCY_KEY_REUSED, asks whether the request's fingerprint under an older secret matches.
  rpc::requester::on_reply or_repeat(const call_ptr& c, rpc::requester::on_reply done);
  std::string next_request_id();
  void refresh_secrets();

  asio::io_context& context_;
  bridge_services& services_;
  router router_;
  origin_index origins_{services_.models};
  request_recorder recorder_{all_routes()};
  rpc::requester requester_;
  asset_loader assets_{requester_, services_.responses};
  authenticator auth_;
  abuse_filter filter_;
  long_polls polls_;
  std::unique_ptr<push_hub> pushes_;
  std::shared_ptr<const auth::credentials> secrets_;
  std::uint64_t secrets_seen_ = 0;                   // of secrets_changes
  std::map<std::string, steady_time> uses_reported_; // by the key's name
  std::uint64_t requests_ = 0;
  std::uint64_t request_prefix_ = 0;
};

} // namespace sluice::http
