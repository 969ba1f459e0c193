#include "api/http/bridge.hpp"

#include "actors/request_scope.hpp"
#include "api/http/cors.hpp"
#include "api/http/login/address_check.hpp"
#include "api/http/push/push_hub.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "platform/views/json/item_view.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <array>
#include <charconv>

namespace sluice::http {

namespace {

/// As a further member of a problem.
std::string cause_member(error_cause cause) {
  auto code = code_of(cause);
  return code.empty() ? std::string{} : R"(,"cause":")" + std::string{code} + '"';
}

/// Staff expect a change to hold everywhere at once. Buyers, shops and doors are too many to wait for other nodes.
bool is_for_staff(const route& r) {
  return r.role && r.role != domain::key_role::caller && r.role != domain::key_role::door &&
         r.pattern.starts_with("/admin/");
}

bool is_probe(const route& r) {
  return r.pattern == "/healthz" || r.pattern == "/readyz" || r.pattern == "/metrics";
}

/// With a buyer's token, and apart from their position in the queue.
bool changes_bookings(const route& r) {
  return r.needs.token != token_need::none && r.method != net::method::get &&
         r.pattern.find("/queue") == std::string_view::npos;
}

} // namespace

bridge::bridge(asio::io_context& context, bridge_services& services)
    : context_{context}, services_{services}, router_{all_routes()},
      requester_{context, services.routes, {limits().in_flight_max, limits().answer_timeout}, services.in_flight},
      auth_{services}, filter_{context, services,
                               [this](const call_ptr& c, net::response r) { answer(c, std::move(r)); }},
      polls_{context}, pushes_{std::make_unique<push_hub>(*this)} {
  crypto::fill_random(&request_prefix_, sizeof(request_prefix_));
  services_.models.add_listener(polls_);
  requester_.check_levels([this] { return services_.models.catalogue()->feature_level; });
}

bridge::bridge(asio::io_context& context, bridge_services& services, const std::function<void()>& start_ticks)
    : bridge{context, services} {
  requester_.on_work(start_ticks);
  polls_.on_work(start_ticks);
  pushes_->use_timer();
}

bridge::~bridge() = default;

/// Refuses unauthorised event files before any memory is allocated for them.
net::body_terms bridge::terms_for(const net::request& r) {
  refresh_secrets();
  auto usual = [this](errc beyond) { return net::body_terms{limits().body_bytes_max, beyond, nullptr}; };
  const auto* found = router_.find(r.method, r.path).found;
  if (found != nullptr && found->body == body_kind::webhook) {
    constexpr std::size_t bytes_max = std::size_t{1024} * 1024;
    constexpr std::size_t large_ones_max = 16;
    auto permit = services_.room_for_webhook(large_ones_max);
    return permit ? net::body_terms{bytes_max, errc::body_too_large, std::move(permit)} : usual(errc::overloaded);
  }
  if (found == nullptr || found->body != body_kind::file)
    return usual(errc::body_too_large);
  if (found->role)
    if (auto who = auth_.principal_of(r, *found->role); !who)
      return usual(who.why().code);
  auto permit = services_.room_for_file(limits().files_max);
  if (!permit)
    return usual(errc::overloaded);
  return {limits().file_bytes_max, errc::body_too_large, std::move(permit)};
}

void bridge::handle(net::request& r, net::exchange reply) {
  auto c = std::make_shared<call>(std::move(r), std::move(reply));
  c->request_id = is_valid_name(c->req.request_id) ? c->req.request_id : next_request_id();
  if (c->req.method == net::method::options && !c->req.origin.empty())
    if (auto allowed = cors_preflight(services_.models, origins_, c->req))
      return answer(c, std::move(*allowed));
  auto match = router_.find(c->req.method, c->req.path);
  if (match.found == nullptr) {
    if (!match.path_known)
      return fail(c, errc::not_found, "there is nothing at this path");
    if (match.allowed.empty())
      return fail(c, errc::bad_request, "the path has a malformed escape");
    auto refused = net::problem(errc::method_not_allowed, {}, c->request_id, c->req.path);
    refused.field("Allow", match.allowed);
    return answer(c, std::move(refused));
  }
  const auto& found = *match.found;
  c->parameters = std::move(match.parameters);
  c->matched = &found;
  c->began = clock().steady();
  c->is_logged = request_recorder::is_logged(*c);
  refresh_secrets();
  if (!auth_.has_secrets() && !is_probe(found) && services_.models.catalogue()->has_old_data())
    return fail(c, errc::node_not_ready, services_.why_not_ready());
  if (found.role) {
    if (!authorise(c, *found.role))
      return;
    prefer_client(*c);
    c->is_logged = request_recorder::is_logged(*c);
    if (!passes_admin_limits(c, found))
      return;
  }
  if (c->req.has_content_encoding && !c->req.body.empty()) // a proxy's check has the headers of a body, but no body
    return fail(c, errc::unsupported_media_type, "request bodies must not be compressed");
  if (found.role && found.method == net::method::get)
    c->read_by = &found;
  if (!is_for_staff(found))
    return run(c, found);
  c->owner = this;
  auto* staff = found.body == body_kind::file ? services_.staff_files : services_.staff;
  services_.node.derived->catch_up([staff, c] {
    asio::post(staff->context_, [staff, c] {
      staff->refresh_secrets();
      staff->run(c, *c->matched);
    });
  });
}

std::string bridge::admit(const call& c, const auth::claims& who) {
  prefer_client(c);
  return auth_.tokens().sign(who);
}

void bridge::run(const call_ptr& c, const route& r) {
  actors::request_scope scope{std::span<const std::string>{&c->request_id, c->is_logged ? 1U : 0U}};
  if (r.needs.event && !find_event(c))
    return;
  if (r.needs.token != token_need::none)
    if (auto why = auth_.authenticate(*c, r.needs))
      return fail(c, *why);
  if (changes_bookings(r))
    if (auto blocked = filter_.check_block_list(*c, {c->who.event, c->who.user, {}, {}}))
      return answer(c, std::move(*blocked));
  if (r.needs.token == token_need::admission)
    prefer_client(*c);
  if (c->who.address.empty())
    return run_handler(c, r);
  check_address(*this, c, [this, c, &r] { run_handler(c, r); });
}

void bridge::run_handler(const call_ptr& c, const route& r) {
  if (r.needs.current && !is_current(c))
    return;
  if (!r.needs.limit || passes_limits(c, *r.needs.limit, c->who.user))
    r.handle(*this, c);
}

net::response bridge::refuse(errc why, const net::request& r) {
  std::string id = is_valid_name(r.request_id) ? r.request_id : hex(crypto::random_bytes<8>());
  auto refusal = net::problem(why, {}, id, r.path);
  refusal.fields += cors_fields(origins_, nullptr, r);
  return refusal;
}

void bridge::tick(steady_time now) {
  refresh_secrets();
  requester_.tick(now);
  polls_.tick(now);
}

/// Unique enough to search logs by: a random start per thread plus a counter.
std::string bridge::next_request_id() {
  std::array<char, 16> digits{};
  auto* end = std::to_chars(digits.data(), digits.data() + digits.size(), mix(request_prefix_ + ++requests_), 16).ptr;
  std::string id(digits.size(), '0');
  std::copy_backward(digits.data(), end, id.end());
  return id;
}

void bridge::refresh_secrets() {
  auto changes = services_.secrets_changes();
  if (changes == secrets_seen_)
    return;
  secrets_seen_ = changes;
  secrets_ = services_.secrets();
  if (!secrets_)
    return;
  auth_.set_secrets(*secrets_);
  filter_.set_secrets(*secrets_);
}

// ---- checks ----------------------------------------------------------------------------------------------------------

bool bridge::authorise(const call_ptr& c, domain::key_role needed) {
  auto who = auth_.authorise(*c, needed);
  if (!who) {
    fail(c, who.why());
    return false;
  }
  const auto& key = *who->best();
  if (!key.is_use_due(clock().wall()))
    return true;
  if (uses_reported_.size() > domain::catalogue::keys_max)
    uses_reported_.clear();
  // Requests keep coming until the catalogue is published, and for as long as it has no leader.
  if (auto& next = uses_reported_[key.name]; next <= clock().steady()) {
    next = clock().steady() + std::chrono::minutes{1};
    requester_.propose(entity_ref::of_catalogue(), domain::note_key_use{key.name}, nullptr);
  }
  return true;
}

bool bridge::find_event(const call_ptr& c) {
  const auto& slug = c->parameters.front();
  if (!is_valid_name(slug)) {
    fail(c, errc::bad_id, "an event id is 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
    return false;
  }
  c->event = services_.models.find(slug);
  c->plan = c->event ? c->event->plan() : nullptr;
  if (c->plan) {
    filter_.sample(*c);
    return true;
  }
  if (!is_loading(c, services_.models.exists(slug)))
    fail(c, errc::event_unknown, "there is no such event");
  return false;
}

bool bridge::has_secrets(const call_ptr& c) {
  if (!auth_.has_secrets())
    fail(c, errc::node_not_ready, services_.why_not_ready());
  return auth_.has_secrets();
}

bool bridge::is_current(const call_ptr& c) {
  if (!c->event->is_stale())
    return true;
  // The visitor is still there, and the visit must go on once the leader is back.
  if (c->who.ticket)
    c->event->heard_of(c->who.ticket);
  answer(c, stale_problem(*c));
  return false;
}

bool bridge::passes_limits(const call_ptr& c, domain::limited_call what, std::string_view identity) {
  auto refused = filter_.check(*c, what, identity);
  if (refused)
    answer(c, std::move(*refused));
  return !refused;
}

/// Admin calls about one event count toward its limits. PUT is exempt, so that the limits can always be changed,
/// and so are a shop's calls, which are purchases, and scans at the door.
bool bridge::passes_admin_limits(const call_ptr& c, const route& r) {
  if (r.method == net::method::put || r.role == domain::key_role::caller || r.role == domain::key_role::door ||
      r.pattern.find("/events/{event}") == std::string_view::npos)
    return true;
  c->event = services_.models.find(c->parameters.front());
  c->plan = c->event ? c->event->plan() : nullptr;
  return !c->plan || passes_limits(c, domain::limited_call::admin, c->key_name);
}

bool bridge::accept(const call_ptr& c, const std::vector<json::document_error>& mistakes) {
  if (!mistakes.empty())
    answer(c, validation_problem(mistakes, c->request_id, c->req.path));
  return mistakes.empty();
}

// ---- retries ---------------------------------------------------------------------------------------------------------

bool bridge::is_loading(const call_ptr& c, bool exists) {
  if (!exists && services_.node.health->not_ready().empty())
    return false;
  fail(c, errc::node_not_ready,
       exists ? "this node waits for the event's leader to send it" : services_.why_not_ready());
  return true;
}

bool bridge::repeats(const call_ptr& c) {
  constexpr milliseconds pause_min{20};
  constexpr milliseconds timeout{1'200}; // the last try then falls within the 2 s that a stopping node waits
  auto now = clock().steady();
  c->failed_at = c->failed_at.value_or(now);
  auto waited = now - *c->failed_at;
  if (c->read_by == nullptr || waited > timeout ||
      (c->event && services_.node.health->is_leaderless(c->event->number())))
    return false;
  polls_.at(now + pause_min + waited / 2, [this, c] { run(c, *c->read_by); });
  return true;
}

result<domain::idempotency> bridge::once(const call_ptr& c, const json::document& body) {
  auto key = idempotency_key(c->req);
  if (!key)
    return key.why();
  c->fingerprinted = json::canonical_json(body);
  c->fingerprinted += '\n';
  c->fingerprinted += c->req.path;
  return auth_.has_secrets() ? auth_.fingerprints().seal(*key, c->fingerprinted)
                             : auth::plain_fingerprint(*key, c->fingerprinted);
}

rpc::requester::on_reply bridge::or_repeat(const call_ptr& c, rpc::requester::on_reply done) {
  return [this, c, done = std::move(done)](const domain::reply& reply, log_index version) {
    const auto* why = std::get_if<domain::refusal>(&reply);
    if (why == nullptr || why->why != errc::idempotency_key_reused || !auth_.has_secrets())
      return done(reply, version);
    auto key = idempotency_key(c->req);
    requester_.ask(entity_ref::of_session(c->who.event, c->who.user),
                   domain::ask_repeat{auth_.fingerprints().all_forms(*key, c->fingerprinted)}, done);
  };
}

// ---- responses -------------------------------------------------------------------------------------------------------

void bridge::answer(const call_ptr& c, net::response r) {
  if (c->owner == nullptr)
    return send(c, r);
  bool is_change = c->matched->method != net::method::get && r.status < 300;
  auto hand_back = [c, held = std::make_shared<net::response>(std::move(r))] {
    asio::post(c->owner->context_, [c, held] { c->owner->send(c, *held); });
  };
  is_change ? services_.node.derived->catch_up_everywhere(hand_back) : hand_back();
}

void bridge::send(const call_ptr& c, net::response& r) {
  if (c->matched != nullptr)
    recorder_.record(*c, r.status, clock().steady());
  if (r.status == 503)
    filter_.uncount(*c);
  if (r.status < 400)
    r.field("X-Request-ID", c->request_id);
  r.fields += c->extra_fields;
  if (r.cacheable || (!c->req.origin.empty() && c->req.method != net::method::options))
    r.fields += fields_for_origin(c);
  c->reply.answer(r);
}

void bridge::answer_json(const call_ptr& c, unsigned status, std::string body) {
  net::response r;
  r.status = status;
  r.body = std::move(body);
  answer(c, std::move(r));
}

void bridge::fail(const call_ptr& c, errc why, std::string_view detail, std::string_view extra) {
  answer(c, net::problem(why, detail, c->request_id, c->req.path, extra));
}

void bridge::fail(const call_ptr& c, const error& why) {
  fail(c, why.code, why.detail, cause_member(why.cause));
}

void bridge::fail(const call_ptr& c, const domain::refusal& why, std::string_view more) {
  auto extra = cause_member(why.cause).append(more);
  if (!why.seats.empty() && c->plan) {
    extra += ",\"seats\":";
    json::json_writer w{extra};
    w.begin_array();
    for (const auto& [block, seat] : why.seats)
      if (c->plan->has(block) && seat < c->plan->block(block).seats.size())
        w.string(c->plan->block(block).seats[seat].id);
    w.end_array();
  }
  if (why.rule && c->plan) {
    extra += ',';
    json::json_writer w{extra};
    views::write_broken_rule(w, *c->plan, *why.rule);
    if (extra.back() == ',') // this node's plan lacks the item
      extra.pop_back();
  }
  // Say so if a partition has no leader: a retry does not help then.
  auto still = why.why == errc::timed_out ? services_.node.health->leaderless_warning() : std::string{};
  fail(c, why.why, still.empty() ? why.detail : "no answer in time: " + still, extra);
}

void bridge::fail_with_token(const call_ptr& c, const domain::refusal& why) {
  if (why.why != errc::not_admitted || clock().wall() < c->who.expires + auth::clock_grace)
    return fail(c, why);
  constexpr bool is_final = true; // the session has decided
  answer(c, net::problem(errc::token_expired, "the token has expired", c->request_id, c->req.path, {}, {}, is_final));
}

net::response bridge::stale_problem(const call& c) const {
  constexpr std::chrono::seconds retry{2};
  auto r = net::problem(errc::node_not_ready,
                        "this node has no news from the event's leader; your place is kept, try again on any node",
                        c.request_id, c.req.path, {}, retry);
  r.field("X-Stale", "true");
  r.close = true; // behind a TCP load balancer, only a new connection can reach another node
  return r;
}

std::string bridge::fields_for_origin(const call_ptr& c) const {
  auto plan = c->plan;
  if (!plan && !c->req.origin.empty() && c->who.event)
    if (auto event = services_.models.find(c->who.event))
      plan = event->plan();
  return cors_fields(origins_, plan.get(), c->req);
}

} // namespace sluice::http
