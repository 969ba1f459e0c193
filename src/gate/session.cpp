#include "gate/session.hpp"

#include "gate/answers.hpp"
#include "gate/forwarder.hpp"
#include "gate/head_rules.hpp"
#include "gate/public_routes.hpp"
#include "net/client_address.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace sluice::gate {

namespace {

constexpr std::chrono::seconds node_timeout{60}; // the page's long polls take half of it

/// Who sends a request, by the token or cookie it shows; else `otherwise`.
std::string visitor_of(const web::fields& h, const std::string& event, const std::string& otherwise) {
  if (auto token = token_in(h).text; !token.empty())
    return token;
  auto cookies = joined(h, "Cookie", "; ");
  auto name = "__Host-sluice-" + event + '=';
  if (auto at = cookies.find(name); at != std::string::npos)
    return "ticket " + cookies.substr(at + name.size(), cookies.find('.', at) - at - name.size());
  return otherwise;
}

class session {
public:
  session(gate_thread& thread, stream& client, bool is_spare)
      : thread_{thread}, how_{thread.shared.how}, client_{thread.shared, client, is_spare} {}

  asio::awaitable<void> run() {
    error_code failed;
    auto peer = client_.io().socket().remote_endpoint(failed);
    if (failed)
      co_return;
    client_.io().enable_keep_alive();
    peer_ = http::client_address::from(peer.address().to_string()).value_or(http::client_address{});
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
    auto client = http::real_client(peer_, forwarded, how_.trusted_proxies);
    upstream_request e;
    e.forwarded_for = client == peer_ ? peer_.text() : forwarded + ", " + peer_.text();
    e.is_from_trusted_proxy = is_trusted_;
    if (target.starts_with(line_path)) {
      if (!is_public_route(target.substr(line_path.size() - 1)))
        co_return co_await write(answer_for(trouble::not_here, h), in);
      h.target(target.substr(line_path.size() - 1));
      e.timeout = node_timeout;
      co_return co_await forward(in, e);
    }
    auto match = rule_for(how_.rules, target);
    if (match.is_ambiguous)
      co_return co_await write(answer_for(trouble::ambiguous_path, h), in);
    const auto* rule = match.rule;
    e.to = rule == nullptr ? &how_.site.at : &rule->site.at;
    e.site = &thread_.shared.sites.at(e.to->text());
    e.timeout = how_.site_patience;
    if (rule == nullptr || rule->event.empty())
      co_return co_await forward(in, e);
    auto wait = wished_wait(h);
    if (wait && !is_safe(h.method())) {
      e.key = text_of(h["Idempotency-Key"]);
      if (e.key.empty())
        co_return co_await write(answer_for(trouble::key_missing, h), in);
      e.body = co_await client_.read_body(in);
      if (!e.body)
        co_return co_await write(answer_for(trouble::too_large, h), in);
      e.key = rule->event + '\n' + e.key;
      auto name = thread_.shared.memory.name_of(rule->event, h);
      if (!take_key(e, visitor_of(h, rule->event, name.empty() ? client.text() : name)))
        co_return co_await write(answer_for(trouble::key_used, h), in);
    }
    patience p{wait, [this] { return client_.has_gone(); }};
    e.pass = co_await thread_.door.judge(*rule, h, client.text(), e.forwarded_for, p);
    if (e.pass.passes() && !take_key_of_visit(e))
      e.pass.answer = answer_for(trouble::key_used, h);
    if (e.pass.passes() && (!wait || !client_.has_gone()))
      co_return co_await forward(in, e);
    e.release_keys(thread_.shared.memory);
    co_return e.pass.passes() ? false : co_await write(std::move(*e.pass.answer), in);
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

  /// A retry may show any token or cookie of the same ticket, or, after the visit, the token that this request gets.
  bool take_key_of_visit(upstream_request& e) {
    if (e.key.empty() || e.pass.ticket.empty())
      return true;
    return take_key(e, "ticket " + e.pass.ticket) && (e.pass.token.empty() || take_key(e, e.pass.token));
  }

  asio::awaitable<bool> write(said response, request_parser& in) { return client_.respond(std::move(response), in); }

  asio::awaitable<bool> forward(request_parser& in, upstream_request& e) {
    return forward_request(thread_, client_, in, e);
  }

  gate_thread& thread_;
  const settings& how_;
  client_connection client_;
  http::client_address peer_;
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
    spdlog::warn("gate.request-failed why=\"{}\"", e.what());
  }
}

} // namespace

asio::awaitable<void> serve(gate_thread& thread, std::unique_ptr<stream> client, bool is_spare) {
  return run_session(thread, std::move(client), is_spare);
}

} // namespace sluice::gate
