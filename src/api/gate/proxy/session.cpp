#include "api/gate/proxy/session.hpp"

#include "api/gate/access/public_routes.hpp"
#include "api/gate/access/visitor.hpp"
#include "api/gate/access/well_known_paths.hpp"
#include "api/gate/answers.hpp"
#include "api/gate/proxy/forwarder.hpp"
#include "api/gate/proxy/head_rules.hpp"
#include "base/core/gate_cookies.hpp"
#include "base/logging/logging.hpp"
#include "base/net/client_address.hpp"
#include "base/net/way_back.hpp"

#include <algorithm>
#include <set>

namespace sluice::gate {

namespace {

constexpr std::chrono::seconds node_timeout{60}; // the page's long polls take half of it

/// Who sends a request, by the token or cookie it shows; else `otherwise`.
std::string visitor_of(const web::fields& h, const std::string& event, const std::string& otherwise) {
  if (auto token = token_in(h).text; !token.empty())
    return token;
  auto cookie = cookie_in(h, gate_cookie(event));
  if (cookie.empty())
    return otherwise;
  auto pass = cookie.substr(cookie.find('=') + 1);
  return "ticket " + pass.substr(0, pass.find('.'));
}

bool matches_head(const request_pattern& pattern, const head& h, const net::client_address& client) {
  return matches(pattern, text_of(h.method_string()), text_of(h.target()), client,
                 [&h](const std::string& name) { return joined(h, name, name == "cookie" ? "; " : ", "); });
}

bool matches_any(const std::vector<request_pattern>& patterns, const head& h, const net::client_address& client) {
  return std::ranges::any_of(patterns, [&](const auto& pattern) { return matches_head(pattern, h, client); });
}

/// Whether the request needs no visit, whoever sends it.
bool is_exempt_for_all(const rule_set& rules, const line_rule& rule, const head& h) {
  return (only_fetches(h) && is_always_open(text_of(h.target()), rule.path)) ||
         std::ranges::any_of(rules.exemptions, [&h](const request_pattern& pattern) {
           return pattern.addresses.empty() && pattern.fields.empty() && pattern.passes.empty() &&
                  matches_head(pattern, h, {});
         });
}

/// Whether only exemptions with `url=` let it pass. They fix the query, but the body could be any of the site's forms.
bool is_callback(const rule_set& rules, const head& h, const net::client_address& client) {
  bool has_match = false;
  for (const auto& pattern : rules.exemptions)
    if (matches_head(pattern, h, client)) {
      if (pattern.urls.empty())
        return false;
      has_match = true;
    }
  return has_match;
}

/// The SECRET of /line/pass/SECRET.
std::optional<std::string> pass_in_link(const std::string& target) {
  auto start = std::string{line_path} + "pass/";
  if (!target.starts_with(start))
    return std::nullopt;
  return target.substr(start.size(), target.find('?') - start.size()); // messengers add tracking parameters
}

/// For a waiting page whose event no rule names any more, as in a tab that is opened again after the sale: where it leads.
/// Otherwise empty.
std::string way_past_removed_queue(const rule_set& rules, std::string_view target) {
  auto start = std::string{line_path} + '?';
  auto query = target.starts_with(start) ? target.substr(start.size()) : std::string_view{};
  auto event = net::own_parameter(query, "event");
  return event.empty() || std::ranges::count(rules.rules, event, &line_rule::event) > 0 ? "" : net::way_back(query);
}

said answer_pass_link(const rule_set& rules, const std::string& secret, const head& h,
                      const site_languages& languages) {
  bool is_valid = std::ranges::any_of(rules.exemptions, [&](const auto& e) { return accepts_pass(e, secret); });
  return is_valid ? with_staff_pass(secret) : answer_for(trouble::unknown_pass, h, languages);
}

class session {
public:
  session(gate_thread& thread, stream& client, bool is_spare)
      : thread_{thread}, how_{thread.shared.how}, client_{thread, client, is_spare} {}

  asio::awaitable<void> run() {
    error_code failed;
    auto peer = client_.io().socket().remote_endpoint(failed);
    if (failed)
      co_return;
    client_.io().enable_keep_alive();
    peer_ = net::client_address::from(peer.address().to_string()).value_or(net::client_address{});
    is_trusted_ = std::any_of(how_.trusted_proxies.begin(), how_.trusted_proxies.end(),
                              [this](const auto& range) { return range.has(peer_); });
    co_await client_.io().handshake();
    for (bool keep_alive = true; keep_alive;) {
      request_parser in;
      keep_alive = co_await client_.read_head(in);
      if (keep_alive)
        keep_alive = co_await judge(in);
    }
    co_await client_.close();
  }

private:
  /// Answers or forwards one request. Returns false if the connection must end.
  asio::awaitable<bool> judge(request_parser& in) {
    auto& h = in.get();
    auto target = text_of(h.target());
    auto forwarded = joined(h, "X-Forwarded-For");
    auto client = net::real_client(peer_, forwarded, how_.trusted_proxies);
    auto rules = thread_.shared.rules();
    upstream_request e;
    e.client = client.text();
    e.forwarded_for = client == peer_ ? peer_.text() : forwarded + ", " + peer_.text();
    e.is_from_trusted_proxy = is_trusted_;
    if (target.starts_with(line_path)) {
      if (auto secret = pass_in_link(target))
        co_return co_await write(answer_pass_link(*rules, *secret, h, thread_.shared.memory.languages()), in);
      if (auto address = way_past_removed_queue(*rules, target); !address.empty())
        co_return co_await write(redirect_to(address), in);
      co_return co_await to_node(in, e, *rules);
    }
    auto match = rule_for(rules->rules, target);
    if (match.is_ambiguous)
      co_return co_await write(answer_for(trouble::ambiguous_path, h, thread_.shared.memory.languages()), in);
    const auto* rule = match.rule;
    e.site = rule == nullptr ? &how_.site : &rule->site;
    e.timeout = how_.site_patience;
    e.on_site_response = [this, &rules, rule, &h, &client, &e](const web::response_header<>& response) {
      end_visits_if_asked(*rules, rule, h, client, e, response);
    };
    if (rule == nullptr || rule->event.empty())
      co_return co_await forward(in, e);
    e.event = rule->event;
    e.is_protected = !is_exempt_for_all(*rules, *rule, h);
    if (!e.is_protected || matches_any(rules->exemptions, h, client)) {
      e.drops_cookies = !only_fetches(h) && is_callback(*rules, h, client);
      co_return co_await forward(in, e);
    }
    // Anybody can send a preflight, and many sites answer it with the page itself.
    e.drops_response_body = is_preflight(h);
    if (e.drops_response_body)
      co_return co_await forward(in, e);
    bool is_background = is_site_metadata(target) || matches_any(rules->background, h, client);
    co_return co_await through_queue(in, e, *rule, client, is_background);
  }

  /// A path without a queue ends the visitor's visits to all events of this gate.
  void end_visits_if_asked(const rule_set& rules, const line_rule* own, const head& h, net::client_address client,
                           const upstream_request& e, const web::response_header<>& response) {
    bool is_command = beast::iequals(response[visit_command_field], "end");
    if (!is_command && (response.result_int() >= 400 || !matches_any(rules.ends, h, client)))
      return;
    std::set<std::string_view> ended{""};
    for (const auto& rule : rules.rules) {
      if ((own != nullptr && !own->event.empty() && own != &rule) || !ended.insert(rule.event).second)
        continue;
      access_request request{rule, h};
      request.address = client;
      request.forwarded_for = e.forwarded_for;
      thread_.door.end_visit(request, e.pass, is_command, client_.io().socket().get_executor());
    }
  }

  asio::awaitable<bool> to_node(request_parser& in, upstream_request& e, const rule_set& rules) {
    auto& h = in.get();
    auto target = text_of(h.target()).substr(line_path.size() - 1);
    if (!is_public_route(target))
      co_return co_await write(answer_for(trouble::not_here, h, thread_.shared.memory.languages()), in);
    if (target.substr(0, target.find('?')) == "/readyz")
      for (const auto& rule : rules.rules) {
        auto fault = co_await thread_.door.fault_of(rule);
        if (!fault.empty())
          co_return co_await write(not_ready(fault), in);
      }
    h.target(target);
    e.timeout = node_timeout;
    e.pass.is_sluice_page = true;
    co_return co_await forward(in, e);
  }

  asio::awaitable<bool> through_queue(request_parser& in, upstream_request& e, const line_rule& rule,
                                      net::client_address client, bool is_background) {
    auto& h = in.get();
    access_request request{rule, h};
    request.address = client;
    request.forwarded_for = e.forwarded_for;
    request.must_end = [this] { return client_.has_gone() || thread_.shared.is_draining; };
    request.is_background = is_background;
    auto wait = wished_wait(h);
    request.wait = wait.value_or(std::chrono::seconds{0});
    if (wait && !is_safe(h.method())) {
      auto refusal = co_await prepare_hold(in, e, request);
      if (refusal)
        co_return co_await write(answer_for(*refusal, h, thread_.shared.memory.languages(), rule.event), in);
    }
    e.pass = co_await thread_.door.judge(request);
    if (e.pass.passes() && !take_key_of_visit(e))
      e.pass.answer = answer_for(trouble::key_used, h, thread_.shared.memory.languages(), rule.event);
    if (e.pass.passes() && (!wait || !client_.has_gone())) {
      e.on_activity = thread_.door.renewal_for(request, e.pass, client_.io().socket().get_executor());
      co_return co_await forward(in, e);
    }
    e.release_keys(thread_.shared.memory);
    if (e.pass.passes())
      co_return false;
    co_return co_await write(std::move(*e.pass.answer), in);
  }

  /// For an unsafe request that asks to be held: reads its body and takes its Idempotency-Key. One that cannot be held may
  /// still pass at once. Returns why the request is refused, if it is.
  asio::awaitable<std::optional<trouble>> prepare_hold(request_parser& in, upstream_request& e,
                                                       access_request& request) {
    const auto& h = in.get();
    const auto& event = request.rule.event;
    auto key = text_of(h["Idempotency-Key"]);
    if (key.empty()) {
      request.hold_obstacle = trouble::key_missing;
      co_return std::nullopt;
    }
    if (in.content_length().value_or(0) > held_body_bytes_max) {
      request.hold_obstacle = trouble::too_large;
    } else {
      e.body = co_await client_.read_body(in);
      if (!e.body)
        co_return trouble::too_large;
    }
    e.key = event + '\n' + key;
    auto name = thread_.shared.memory.name_of(event, h);
    if (!take_key(e, visitor_of(h, event, name.empty() ? e.client : name)))
      co_return trouble::key_used;
    co_return std::nullopt;
  }

  /// False: this visitor has used the key for another request. Other visitors may have the same key.
  bool take_key(upstream_request& e, const std::string& visitor) {
    auto key = e.key + '\n' + visitor;
    if (std::find(e.taken.begin(), e.taken.end(), key) != e.taken.end())
      return true;
    if (!thread_.shared.memory.begin(key))
      return false;
    e.taken.push_back(std::move(key));
    return true;
  }

  /// A retry may show any token or cookie of the same ticket, or, after the visit, the token that this request gets. A
  /// request that passes without a visit is known by its address, because its retry may come with a new visit.
  bool take_key_of_visit(upstream_request& e) {
    if (e.key.empty() || (e.pass.ticket.empty() && e.pass.cookie.empty()))
      return true;
    auto without_visit = "no visit " + e.client;
    if (e.pass.ticket.empty())
      return take_key(e, without_visit);
    return !thread_.shared.memory.is_begun(e.key + '\n' + without_visit) && take_key(e, "ticket " + e.pass.ticket) &&
           (e.pass.token.empty() || take_key(e, e.pass.token));
  }

  asio::awaitable<bool> write(said response, request_parser& in) { return client_.respond(std::move(response), in); }

  asio::awaitable<bool> forward(request_parser& in, upstream_request& e) {
    return forward_request(thread_, client_, in, e);
  }

  gate_thread& thread_;
  const settings& how_;
  client_connection client_;
  net::client_address peer_;
  bool is_trusted_ = false; // the peer is a trusted proxy
};

/// Counts one connection as long as it is there, however it ends.
class counted {
public:
  explicit counted(std::atomic<std::size_t>& all) : all_{all} { ++all_; }

  ~counted() { --all_; }

  counted(const counted&) = delete;
  counted& operator=(const counted&) = delete;

private:
  std::atomic<std::size_t>& all_;
};

asio::awaitable<void> run_session(gate_thread& thread, std::unique_ptr<stream> client, bool is_spare) {
  counted one{is_spare ? thread.shared.spare : thread.shared.connections};
  try {
    session s{thread, *client, is_spare};
    co_await s.run();
  } catch (const boost::system::system_error&) {
    // The client went, or the site did in the middle of its answer: the connection ends with it.
  } catch (const std::exception& e) {
    logging::warn("gate.request-failed why=\"{}\"", e.what());
  }
}

} // namespace

asio::awaitable<void> serve(gate_thread& thread, std::unique_ptr<stream> client, bool is_spare) {
  return run_session(thread, std::move(client), is_spare);
}

} // namespace sluice::gate
