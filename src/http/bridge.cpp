#include "http/bridge.hpp"

#include "core/hash.hpp"
#include "core/text_id.hpp"
#include "domain/catalogue.hpp"
#include "domain/feature_level.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <charconv>
#include <span>

namespace sluice::http {

namespace {

/// Splits a path into its segments, without decoding them. "/a//b" has an empty segment.
void split(std::string_view path, std::vector<std::string_view>& segments) {
  segments.clear();
  if (path.starts_with('/'))
    path.remove_prefix(1);
  for (;;) {
    auto end = path.find('/');
    segments.push_back(path.substr(0, end));
    if (end == std::string_view::npos)
      return;
    path.remove_prefix(end + 1);
  }
}

/// A route with its pattern split into segments.
struct compiled_route {
  const route* what;
  std::vector<std::string_view> segments;
};

const std::vector<compiled_route>& compiled_routes() {
  static const auto compiled = [] {
    std::vector<compiled_route> made;
    for (const auto& r : all_routes()) {
      compiled_route c{&r, {}};
      split(r.pattern, c.segments);
      made.push_back(std::move(c));
    }
    return made;
  }();
  return compiled;
}

bool matches(const compiled_route& r, const std::vector<std::string_view>& segments) {
  if (r.segments.size() != segments.size())
    return false;
  for (std::size_t i = 0; i < segments.size(); ++i)
    if (!r.segments[i].starts_with('{') && r.segments[i] != segments[i])
      return false;
  return true;
}

bool is_request_id(std::string_view text) {
  return is_valid_name(text);
}

/// What follows "Bearer " in an Authorization field, in any case; empty for other schemes.
std::string_view bearer(std::string_view authorization) {
  constexpr std::string_view scheme = "Bearer ";
  auto given = authorization.substr(0, scheme.size());
  bool same = boost::beast::iequals({given.data(), given.size()}, {scheme.data(), scheme.size()});
  return same ? authorization.substr(scheme.size()) : std::string_view{};
}

/// The visitor's token in the request's header fields; empty if there is none.
std::string_view token_in(const request& r) {
  auto given = bearer(r.authorization);
  return given.empty() ? std::string_view{r.queue_token} : given;
}

} // namespace

std::shared_ptr<const credentials> bridge_services::secrets() const {
  std::lock_guard lock{lock_};
  return secrets_;
}

void bridge_services::set_secrets(credentials c) {
  auto all = std::make_shared<const credentials>(std::move(c));
  std::lock_guard lock{lock_};
  secrets_ = std::move(all);
  secrets_changes_.fetch_add(1, std::memory_order_release);
}

std::shared_ptr<const void> bridge_services::room_for_file(std::size_t most) {
  auto taken = files_; // a permit may outlive this object
  if (taken->fetch_add(1) >= most) {
    --*taken;
    return nullptr;
  }
  return {taken.get(), [taken](const void*) { --*taken; }};
}

bridge::bridge(io_thread& thread, bridge_services& services)
    : thread_{thread}, services_{services}, requester_{thread.context(),
                                                       services.routes,
                                                       {services.shared.limits.in_flight_max,
                                                        services.shared.limits.answer_timeout},
                                                       services.in_flight} {
  fill_random(&request_prefix_, sizeof(request_prefix_));
  services_.models.add_listener(*this);
}

bridge::~bridge() = default;

// ---- routing ---------------------------------------------------------------------------------------------------------

const route* bridge::find_route(const request& r, std::vector<std::string>& parameters, bool& path_known,
                                std::string& allowed) const {
  thread_local std::vector<std::string_view> segments;
  split(r.path, segments);
  auto wanted = r.method == method::head ? method::get : r.method;
  for (const auto& candidate : compiled_routes()) {
    if (!matches(candidate, segments))
      continue;
    path_known = true;
    if (candidate.what->method != wanted) {
      allowed += allowed.empty() ? "" : ", ";
      allowed += candidate.what->method == method::get ? "GET, HEAD" : name_of(candidate.what->method);
      continue;
    }
    for (std::size_t i = 0; i < segments.size(); ++i) {
      if (!candidate.segments[i].starts_with('{'))
        continue;
      auto decoded = percent_decoded(segments[i]);
      if (!decoded)
        return nullptr;
      parameters.push_back(std::move(*decoded));
    }
    return candidate.what;
  }
  return nullptr;
}

/// Refuses unauthorised event files before any memory is allocated for them.
body_terms bridge::terms_for(const request& r) {
  auto usual = [this](errc beyond) { return body_terms{limits().body_bytes_max, beyond, nullptr}; };
  std::vector<std::string> ignored;
  bool path_known = false;
  std::string allowed;
  const auto* found = find_route(r, ignored, path_known, allowed);
  if (found == nullptr || found->body != body_kind::file)
    return usual(errc::body_too_large);
  if (found->role)
    if (auto key = key_of(r, *found->role); !key)
      return usual(key.why().code);
  auto permit = services_.room_for_file(limits().files_max);
  if (!permit)
    return usual(errc::overloaded);
  return {limits().file_bytes_max, errc::body_too_large, std::move(permit)};
}

void bridge::handle(request& r, exchange reply) {
  auto c = std::make_shared<call>();
  c->req = std::move(r);
  c->reply = std::move(reply);
  c->request_id = is_request_id(c->req.request_id) ? c->req.request_id : std::string{};
  if (c->request_id.empty()) {
    // Unique enough to search logs by: a random start per thread plus a counter.
    char digits[17];
    auto id = mix(request_prefix_ + ++requests_);
    auto end = std::to_chars(digits, digits + sizeof(digits), id, 16).ptr;
    c->request_id.assign(static_cast<std::size_t>(digits + 16 - end), '0').append(digits, end);
  }
  if (c->req.method == method::options && !c->req.origin.empty() && answer_preflight(c))
    return;
  bool path_known = false;
  std::string allowed;
  const auto* found = find_route(c->req, c->parameters, path_known, allowed);
  if (found == nullptr) {
    if (!path_known)
      return fail(c, errc::not_found, "there is nothing at this path");
    if (allowed.empty())
      return fail(c, errc::bad_request, "the path has a malformed escape");
    auto refused = problem(errc::method_not_allowed, {}, c->request_id, c->req.path);
    refused.field("Allow", allowed);
    return answer(c, std::move(refused));
  }
  refresh_secrets();
  if (found->role && (!authorise(c, *found->role) || !is_within_admin_limits(c, *found)))
    return;
  if (c->req.has_content_encoding)
    return fail(c, errc::unsupported_media_type, "request bodies must not be compressed");
  if (found->role && found->method == method::get)
    c->read_by = found;
  found->handle(*this, c);
}

bool bridge::repeats(const call_ptr& c) {
  constexpr milliseconds pause_min{20};
  constexpr milliseconds patience{1'200}; // the last try then falls within the 2 s that a stopping node waits
  auto now = std::chrono::steady_clock::now();
  c->failed_at = c->failed_at.value_or(now);
  auto waited = now - *c->failed_at;
  if (c->read_by == nullptr || waited > patience || (c->event && services_.node.stands_still(c->event->number())))
    return false;
  auto later = std::make_shared<asio::steady_timer>(context(), pause_min + waited / 2);
  later->async_wait([this, c, later](const auto& stopped) {
    if (!stopped)
      c->read_by->handle(*this, c);
  });
  return true;
}

namespace {

bool lists(const plan_view& plan, const std::string& origin) {
  const auto& all = plan.definition().origins;
  return std::find(all.begin(), all.end(), origin) != all.end();
}

} // namespace

std::string bridge::fields_for_origin(const call_ptr& c) const {
  auto plan = c->plan;
  if (!plan && !c->req.origin.empty() && c->who.event)
    if (auto event = services_.models.find(c->who.event))
      plan = event->plan();
  if (!plan || plan->definition().origins.empty())
    return {};
  std::string fields = "Vary: Origin\r\n";
  if (lists(*plan, c->req.origin))
    fields += "Access-Control-Allow-Origin: " + c->req.origin +
              "\r\nAccess-Control-Expose-Headers: ETag, Retry-After, RateLimit, RateLimit-Policy, "
              "Preference-Applied, X-Request-ID\r\n";
  return fields;
}

bool bridge::answer_preflight(const call_ptr& c) const {
  std::vector<std::string_view> segments;
  split(c->req.path, segments);
  bool names_event = segments.size() > 3 && segments[2] == "events";
  if (segments.size() < 3 || segments[0] != "api" || segments[1] != "v1")
    return false;
  auto may_call = [&](const std::shared_ptr<event_view>& event) {
    auto plan = event ? event->plan() : nullptr;
    return plan && lists(*plan, c->req.origin);
  };
  auto all = names_event ? std::vector{services_.models.find(segments[3])} : services_.models.all();
  if (std::none_of(all.begin(), all.end(), may_call))
    return false;
  response r;
  r.status = 204;
  r.field("Access-Control-Allow-Origin", c->req.origin).field("Vary", "Origin");
  r.field("Access-Control-Allow-Methods", "GET, POST, DELETE").field("Access-Control-Max-Age", "600");
  r.field("Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key, If-None-Match, Prefer, "
                                          "X-Challenge, X-Device, X-Queue-Token, X-Request-ID, X-User-Token");
  answer(c, std::move(r));
  return true;
}

response bridge::refuse(errc why, const request& r) {
  std::string id = is_request_id(r.request_id) ? r.request_id : hex(random_bytes<8>());
  return problem(why, {}, id, r.path);
}

void bridge::refresh_secrets() {
  auto changes = services_.secrets_changes();
  if (changes == secrets_seen_)
    return;
  secrets_seen_ = changes;
  secrets_ = services_.secrets();
  if (!secrets_)
    return;
  office_ = std::make_unique<token_office>(secrets_->keys, secrets_->cluster_id, secrets_->epoch, services_.verified);
  seal_.emplace(secrets_->cluster_keys);
  order_.emplace(*secrets_->keys);
  gate_.emplace(*secrets_->keys, secrets_->epoch);
  call_limits_.emplace(secrets_->cluster_keys.front(), services_.abuse.spent, services_.abuse.book);
  works_.emplace(secrets_->cluster_keys);
}

// ---- who asks --------------------------------------------------------------------------------------------------------

result<domain::key_entry> bridge::key_of(const request& r, domain::key_role needed) const {
  // Over plain HTTP, accept only `caller` keys: they come with visitors' tokens, through the same proxy.
  bool in_the_clear = !r.secure && !r.local && !services_.shared.insecure_admin;
  error wants_tls{errc::tls_required, "keys of any role but caller are accepted only over TLS or from this machine; "
                                      "see --tls-cert and --insecure-admin"};
  if (in_the_clear && needed != domain::key_role::caller)
    return wants_tls;
  if (services_.node.is_removed && services_.node.is_removed())
    return error{errc::node_removed,
                 "this node was removed from its cluster and no longer knows the current keys; use another node"};
  auto given = bearer(r.authorization);
  if (given.empty())
    return error{errc::unauthenticated, "a key is needed: Authorization: Bearer <key>"};
  auto hash = sha256_hex(given);
  auto shared = services_.models.catalogue();
  for (const auto& key : shared->keys) {
    if (!equal_secrets(key.hash, hash))
      continue;
    if (!domain::covers(key.role, needed))
      return error{errc::forbidden, "this key's role is " + std::string{domain::word_of(key.role)} +
                                        "; this call needs " + std::string{domain::word_of(needed)}};
    if (in_the_clear && key.role != domain::key_role::caller)
      return wants_tls;
    return key;
  }
  if (!shared->founded)
    return error{errc::node_not_ready, why_not_ready()};
  return error{errc::unauthenticated, "the key is not known"};
}

bool bridge::authorise(const call_ptr& c, domain::key_role needed) {
  auto key = key_of(c->req, needed);
  if (!key) {
    fail(c, key.why().code, key.why().detail);
    return false;
  }
  c->key_name = key->name;
  c->role = key->role;
  return true;
}

bool bridge::shows_key(const call_ptr& c, domain::key_role needed) const {
  return !c->req.authorization.empty() && key_of(c->req, needed);
}

token_office* bridge::tokens(const call_ptr& c) {
  if (!office_)
    fail(c, errc::node_not_ready, why_not_ready());
  return office_.get();
}

void bridge::fail_with_token(const call_ptr& c, const domain::refusal& why) const {
  if (why.why == errc::not_admitted && c->who.expires + clock_grace <= wall_now())
    return fail(c, errc::token_expired, "the token has expired");
  fail(c, why);
}

std::optional<claims> bridge::recognise(const call_ptr& c) {
  auto given = token_in(c->req);
  if (given.empty() || !office_)
    return std::nullopt;
  auto who = office_->verify(given, wall_now(), true);
  if (!who || who->event != c->event->number() || who->audience != c->plan->definition().id || is_outdated(c, *who))
    return std::nullopt;
  return std::move(*who);
}

bool bridge::is_outdated(const call_ptr& c, const claims& who) const {
  auto plan = c->plan;
  if (!c->event || c->event->number() != who.event) {
    auto event = services_.models.find(who.event);
    plan = event ? event->plan() : nullptr;
  }
  return plan && who.issued < plan->placed().names_from;
}

bool bridge::authenticate(const call_ptr& c, std::optional<claims::kind> kind, bool may_be_expired) {
  auto* office = tokens(c);
  if (office == nullptr)
    return false;
  auto given = token_in(c->req);
  std::string from_query;
  if (given.empty() && (c->req.method == method::get || c->req.method == method::head)) {
    // EventSource cannot set header fields.
    from_query = c->req.parameter("token").value_or("");
    given = from_query;
  }
  if (given.empty()) {
    fail(c, errc::unauthenticated, "a token is needed: Authorization: Bearer <token>");
    return false;
  }
  auto who = office->verify(given, wall_now(), may_be_expired);
  if (!who) {
    fail(c, who.why().code, who.why().detail);
    return false;
  }
  if (is_outdated(c, *who)) {
    fail(c, errc::token_expired, "the event has changed how people join; join again");
    return false;
  }
  if (kind && who->is != *kind) {
    if (*kind == claims::kind::admission)
      fail(c, errc::not_admitted, "this needs the admission token: claim your turn first");
    else
      fail(c, errc::token_invalid, "this needs the queue token");
    return false;
  }
  c->token = std::string{given};
  c->who = std::move(*who);
  return true;
}

std::optional<std::uint64_t> bridge::number_of(const call_ptr& c, std::string_view name,
                                               std::uint64_t otherwise) const {
  auto text = c->req.parameter(name);
  if (!text)
    return otherwise;
  std::uint64_t value = 0;
  auto end = text->data() + text->size();
  auto parsed = std::from_chars(text->data(), end, value);
  if (parsed.ec == std::errc{} && parsed.ptr == end && value <= std::uint64_t{1} << 53)
    return value;
  fail(c, errc::bad_value, std::string{name} + " must be a whole number");
  return std::nullopt;
}

std::optional<std::chrono::milliseconds> bridge::wait_of(const call_ptr& c) const {
  auto ms = number_of(c, "waitMs", 0);
  if (!ms)
    return std::nullopt;
  auto most = std::chrono::duration_cast<std::chrono::milliseconds>(limits().wait_max);
  return std::min(std::chrono::milliseconds{static_cast<std::int64_t>(*ms)}, most);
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
    look_at_some(c);
    return true;
  }
  if (!is_loading(c, services_.models.exists(slug)))
    fail(c, errc::event_unknown, "there is no such event");
  return false;
}

std::string bridge::why_not_ready() const {
  auto reasons = services_.node.not_ready();
  return reasons.empty() ? "this node is still loading from the leaders" : "this node is not ready: " + reasons.front();
}

bool bridge::is_loading(const call_ptr& c, bool exists) {
  if (!exists && services_.node.not_ready().empty())
    return false;
  fail(c, errc::node_not_ready, exists ? "this node waits for the event's leader to send it" : why_not_ready());
  return true;
}

bool bridge::check_audience(const call_ptr& c) {
  if (c->who.event == c->event->number() && c->who.audience == c->plan->definition().id) {
    c->who.ticket = c->event->current(c->who.ticket);
    return true;
  }
  fail(c, errc::token_invalid, "the token is for another event");
  return false;
}

// ---- bodies ----------------------------------------------------------------------------------------------------------

std::optional<codec::document> bridge::json_body(const call_ptr& c, bool may_be_absent) {
  if (c->req.body.empty() && may_be_absent) {
    codec::document empty;
    empty.is = codec::document::kind::object;
    return empty;
  }
  std::string_view type = c->req.content_type;
  type = type.substr(0, type.find(';'));
  while (type.ends_with(' '))
    type.remove_suffix(1);
  bool is_json = boost::beast::iequals(boost::beast::string_view{type.data(), type.size()}, "application/json");
  if (!is_json) {
    fail(c, errc::unsupported_media_type, "the body must be application/json");
    return std::nullopt;
  }
  codec::json_limits allowed;
  if (c->req.body.size() > limits().body_bytes_max)
    allowed.values_max = 4'000'000; // enough for an event file of 200 000 seats
  std::string_view body = c->req.body;
  if (body.starts_with("\xEF\xBB\xBF"))
    body.remove_prefix(3); // a byte-order mark, from an editor that writes one
  auto parsed = codec::parse_json(body, allowed);
  if (!parsed) {
    fail(c, errc::bad_json, "the body is not valid JSON: " + parsed.why().detail);
    return std::nullopt;
  }
  if (parsed->is != codec::document::kind::object) {
    fail(c, errc::bad_json, "the body must be a JSON object");
    return std::nullopt;
  }
  return std::move(*parsed);
}

bool bridge::is_active(const call_ptr& c, std::uint32_t needed) {
  auto active = services().models.catalogue()->feature_level;
  if (needed <= std::max(active, 1u))
    return true;
  auto level = std::to_string(needed);
  fail(c, errc::action_not_allowed,
       "this needs feature level " + level + ", and the cluster is at " + std::to_string(active) +
           "; when every node runs this version: sluicectl cluster activate-feature " + level);
  return false;
}

bool bridge::accept(const call_ptr& c, const std::vector<codec::document_error>& mistakes) {
  if (mistakes.empty())
    return true;
  // A single mistake of status 400, such as an unknown field, makes the whole answer 400; otherwise it is 422.
  auto worst = std::find_if(mistakes.begin(), mistakes.end(), [](const auto& m) { return status_of(m.code) == 400; });
  const auto& first = worst == mistakes.end() ? mistakes.front() : *worst;
  constexpr std::size_t told_max = 100;
  std::string extra = ",\"errors\":";
  codec::json_writer w{extra};
  w.begin_array();
  for (const auto& m : std::span{mistakes}.first(std::min(mistakes.size(), told_max)))
    w.begin_object().field("pointer", m.pointer).field("detail", m.detail).field("code", code_of(m.code)).end_object();
  w.end_array();
  fail(c, first.code, first.pointer + " " + first.detail, extra);
  return false;
}

std::optional<std::string> bridge::idempotency_key(const call_ptr& c) {
  if (!c->req.has_idempotency_key || c->req.idempotency_key.empty()) {
    fail(c, errc::idempotency_key_missing, "this needs the header field Idempotency-Key");
    return std::nullopt;
  }
  std::string_view key = c->req.idempotency_key;
  // The IETF draft requires a quoted string, but most clients send the key bare: accept both as the same key.
  if (key.size() >= 2 && key.starts_with('"') && key.ends_with('"'))
    key = key.substr(1, key.size() - 2);
  bool printable = std::all_of(key.begin(), key.end(), [](char x) { return x > 0x20 && x < 0x7F; });
  if (key.empty() || key.size() > 128 || !printable) {
    fail(c, errc::idempotency_key_invalid, "an Idempotency-Key is 1 to 128 printable characters without spaces");
    return std::nullopt;
  }
  return std::string{key};
}

std::optional<domain::idempotency> bridge::once(const call_ptr& c, const codec::document& body) {
  auto key = idempotency_key(c);
  if (!key)
    return std::nullopt;
  c->fingerprinted = codec::canonical_json(body);
  c->fingerprinted += '\n';
  c->fingerprinted += c->req.path;
  bool is_sealed = seal_ && services_.models.catalogue()->feature_level >= 4;
  return is_sealed ? seal_->seal(*key, c->fingerprinted) : plain_fingerprint(*key, c->fingerprinted);
}

requester::on_reply bridge::or_repeat(const call_ptr& c, requester::on_reply done) {
  return [this, c, done = std::move(done)](const domain::reply& reply, log_index version) {
    const auto* why = std::get_if<domain::refusal>(&reply);
    if (why == nullptr || why->why != errc::idempotency_key_reused || !seal_ ||
        services_.models.catalogue()->feature_level < 4)
      return done(reply, version);
    auto key = idempotency_key(c);
    requester_.ask(entity_ref::of_session(c->who.event, c->who.user),
                   domain::ask_repeat{seal_->all_forms(*key, c->fingerprinted)}, done);
  };
}

// ---- answers ---------------------------------------------------------------------------------------------------------

void bridge::answer(const call_ptr& c, response r) const {
  if (r.status == 503)
    forget_count(c);
  if (r.status < 400)
    r.field("X-Request-ID", c->request_id);
  r.fields += c->limit_fields;
  if (r.cacheable || !c->req.origin.empty())
    r.fields += fields_for_origin(c);
  c->reply.answer(r);
}

void bridge::answer_json(const call_ptr& c, unsigned status, std::string body) const {
  response r;
  r.status = status;
  r.body = std::move(body);
  answer(c, std::move(r));
}

void bridge::fail(const call_ptr& c, errc why, std::string_view detail, std::string_view extra) const {
  answer(c, problem(why, detail, c->request_id, c->req.path, extra));
}

void bridge::fail(const call_ptr& c, const domain::refusal& why) const {
  std::string extra;
  if (!why.seats.empty() && c->plan) {
    extra = ",\"seats\":";
    codec::json_writer w{extra};
    w.begin_array();
    for (const auto& [block, seat] : why.seats)
      if (c->plan->has(block) && seat < c->plan->block(block).seats.size())
        w.string(c->plan->block(block).seats[seat].id);
    w.end_array();
  }
  // Trying again does not help while nobody leads.
  auto still = why.why == errc::timed_out ? services_.node.standing_still() : std::string{};
  fail(c, why.why, still.empty() ? why.detail : "no answer in time: " + still, extra);
}

// ---- waiting ---------------------------------------------------------------------------------------------------------

void bridge::tick(std::chrono::steady_clock::time_point now) {
  refresh_secrets();
  requester_.tick(now);
  for (auto at = pollers_.begin(); at != pollers_.end();)
    at = at->look(now) ? pollers_.erase(at) : std::next(at);
  constexpr std::chrono::milliseconds sweep_every{250};
  bool sweep = now - swept_ >= sweep_every;
  if (sweep)
    swept_ = now;
  for (auto at = waiters_.begin(); at != waiters_.end();) {
    bool late = at->second.until <= now;
    if (!late && !(sweep && !at->second.reply.alive())) {
      ++at;
      continue;
    }
    auto done = std::move(at->second.done);
    at = waiters_.erase(at);
    --waiter_count_;
    if (late)
      done(nullptr);
  }
}

void bridge::await_reservation(const call_ptr& c, const reservation_id& id, std::chrono::steady_clock::time_point until,
                               on_reservation done) {
  waiters_.emplace(id, reservation_waiter{c->reply, c->who.event, c->who.user, until, std::move(done)});
  ++waiter_count_;
}

void bridge::changed(const std::shared_ptr<const domain::reservation_update>& update) {
  if (waiter_count_.load(std::memory_order_acquire) == 0)
    return;
  asio::post(thread_.context(), [this, update] {
    const auto& r = update->reservation;
    if (r.state == domain::reservation_state::paying)
      return; // waiters want the outcome of the payment
    auto [first, last] = waiters_.equal_range(r.reservation);
    std::vector<on_reservation> woken;
    for (auto at = first; at != last;) {
      if (at->second.event != update->event || at->second.user != update->user) {
        ++at;
        continue;
      }
      woken.push_back(std::move(at->second.done));
      at = waiters_.erase(at);
    }
    waiter_count_ -= woken.size();
    for (auto& done : woken)
      done(&r);
  });
}

std::optional<std::chrono::milliseconds> preferred_wait(const request& r, std::chrono::milliseconds most) {
  // RFC 7240: names in any letter case, values also in quotes, several parted by commas.
  std::string text;
  for (char c : r.prefer)
    if (c != ' ' && c != '\t' && c != '"')
      text += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  text.insert(0, 1, ',');
  auto at = text.find(",wait=");
  if (at == std::string::npos)
    return std::nullopt;
  unsigned seconds = 0;
  auto parsed = std::from_chars(text.data() + at + 6, text.data() + text.size(), seconds);
  if (parsed.ec != std::errc{})
    return std::nullopt;
  return std::min<std::chrono::milliseconds>(std::chrono::seconds{seconds}, most);
}

} // namespace sluice::http
