#include "gate/doorkeeper.hpp"

#include "codec/document.hpp"
#include "codec/times.hpp"
#include "core/sha256.hpp"
#include "core/text_id.hpp"
#include "crypto/crypto.hpp"
#include "gate/answers.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace sluice::gate {

namespace {

using std::chrono::seconds;

std::string text_in(const node_client::answer& a, std::string_view name) {
  auto parsed = codec::parse_json(a.body());
  const auto* found = parsed ? parsed->find(name) : nullptr;
  return found != nullptr && found->is == codec::document::kind::string ? found->text : std::string{};
}

std::uint64_t number_in(const node_client::answer& a, std::string_view name) {
  auto parsed = codec::parse_json(a.body());
  const auto* found = parsed ? parsed->find(name) : nullptr;
  return found != nullptr && found->is == codec::document::kind::integer ? static_cast<std::uint64_t>(found->integer)
                                                                         : 0;
}

/// Nobody there knows who is inside; not merely too busy to say.
bool is_away(const std::optional<node_client::answer>& a) {
  if (!a || a->result_int() != 503)
    return !a;
  auto code = text_in(*a, "code");
  return code == "NODE_NOT_READY" || code == "SHUTTING_DOWN";
}

std::string new_name() {
  std::array<std::uint8_t, 20> bytes{};
  http::fill_random(bytes.data(), bytes.size());
  return "gate-" + sluice::hex(bytes);
}

} // namespace

// ---- what the threads share ------------------------------------------------------------------------------------------

gate_memory::gate_memory() : secret_(32, '\0') {
  http::fill_random(secret_.data(), secret_.size());
}

std::string gate_memory::name_of(std::string_view event, const head& h) const {
  constexpr std::size_t shortest_secret = 16; // as nodes want it
  auto own = text_of(h["X-User-Token"]);
  if (own.empty())
    own = text_of(h["Idempotency-Key"]);
  if (own.size() < shortest_secret)
    return {};
  return "gate-" + hex_of(sha256(secret_ + std::string{event} + '\n' + own)).substr(0, 40);
}

std::string gate_memory::token_of(const std::string& name) const {
  std::lock_guard lock{lock_};
  auto known = tokens_.find(name);
  return known == tokens_.end() ? std::string{} : known->second;
}

void gate_memory::note_token(const std::string& name, std::string token) {
  constexpr std::size_t tokens_max = 100'000;
  std::lock_guard lock{lock_};
  if (name.empty())
    return; // whoever shows nothing has to show the token
  if (tokens_.size() >= tokens_max)
    tokens_.clear(); // the same name gets the same place again
  tokens_[name] = std::move(token);
}

bool gate_memory::note_when_down(const std::string& event, bool lets_pass) {
  std::lock_guard lock{lock_};
  return std::exchange(lets_pass_[event], lets_pass) != lets_pass;
}

bool gate_memory::passes_when_down(const std::string& event) const {
  std::lock_guard lock{lock_};
  auto known = lets_pass_.find(event);
  return known != lets_pass_.end() && known->second;
}

http::unchecked_passes& gate_memory::unasked(const std::string& event) {
  std::lock_guard lock{lock_};
  return unasked_[event];
}

bool gate_memory::changes(const std::string& subject, const std::string& state) {
  std::lock_guard lock{lock_};
  return std::exchange(states_[subject], state) != state;
}

std::uint64_t gate_memory::hash_for(const std::string& key) const {
  std::uint64_t hash = 0;
  std::memcpy(&hash, sha256(secret_ + key).data(), sizeof(hash));
  return hash;
}

bool gate_memory::begin(const std::string& key) {
  auto hash = hash_for(key);
  std::lock_guard lock{lock_};
  return begun_.add(hash, clock::now());
}

void gate_memory::forget(const std::string& key) {
  auto hash = hash_for(key);
  std::lock_guard lock{lock_};
  begun_.remove(hash);
}

// ---- one request -----------------------------------------------------------------------------------------------------

struct doorkeeper::caller {
  const line_rule& rule;
  const head& h;
  std::string address;
  std::string forwarded_for;
};

node_client::question doorkeeper::question(web::verb method, const caller& c, std::string_view path) const {
  node_client::question q{method, "/api/v1/events/" + c.rule.event + std::string{path}, 11};
  for (auto name : {web::field::user_agent, web::field::accept_language})
    if (auto value = c.h[name]; !value.empty())
      q.set(name, value);
  for (const auto* name : {"X-Device", "X-User-Token", "X-Challenge"})
    if (auto value = c.h[name]; !value.empty())
      q.set(name, value);
  q.set("X-Forwarded-For", c.forwarded_for);
  q.set(web::field::accept, "application/json");
  if (method == web::verb::post) {
    q.set(web::field::content_type, "application/json");
    q.body() = "{}";
  }
  return q;
}

/// 204: yes. 403: not yet. 401: it shows no place of this line.
asio::awaitable<std::optional<node_client::answer>> doorkeeper::may_pass(const caller& c, const std::string& token) {
  auto q = question(web::verb::get, c, "/gate");
  if (auto cookie = joined(c.h, "Cookie", "; "); !cookie.empty())
    q.set(web::field::cookie, cookie);
  if (!token.empty())
    q.set("X-Queue-Token", token);
  co_return co_await nodes_.ask(std::move(q));
}

verdict doorkeeper::without_nodes(const caller& c) {
  if (!memory_.passes_when_down(c.rule.event))
    return verdict{answer_for(trouble::nodes_away, c.h)};
  memory_.unasked(c.rule.event)
      .note(c.address, std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now()));
  return {};
}

/// Claims the turn of a program's place. `joined`: what it was told when it got that place just now.
asio::awaitable<verdict> doorkeeper::enter(const caller& c, std::string token, const patience& p,
                                           std::optional<node_client::answer> joined) {
  constexpr seconds longest_wait{5}; // of one call to a node: nobody's turn is claimed for long after they went
  auto until = std::chrono::steady_clock::now() + p.wait.value_or(seconds{0});
  for (;;) {
    auto left = std::chrono::ceil<seconds>(until - std::chrono::steady_clock::now());
    auto q = question(web::verb::post, c, "/queue/admission");
    q.set(web::field::authorization, "Bearer " + token);
    auto now = std::clamp(left, seconds{0}, longest_wait);
    if (now > seconds{0})
      q.set("Prefer", "wait=" + std::to_string(now.count()));
    auto a = co_await nodes_.ask(std::move(q), now + seconds{6});
    if (!a)
      co_return without_nodes(c);
    if (a->result_int() == 200)
      co_return verdict{std::to_string(number_in(*a, "ticketNumber")), text_of((*a)[web::field::set_cookie]), token};
    if (a->result_int() == 202 && left > seconds{0} && !p.has_gone())
      continue;
    if (a->result_int() != 202) {
      a->set("X-Queue-Token", token); // the place stays, whatever keeps the turn from being claimed
      co_return verdict{std::move(*a)};
    }
    // Not yet. Whoever has just got the place is told its token; whoever had it comes too early.
    auto told = joined ? std::move(*joined) : std::move(*a);
    auto poll = std::max<std::uint64_t>(number_in(told, "pollAfterMs"), 1'000);
    auto position = number_in(told, "position");
    if (joined)
      told.result(web::status::accepted);
    else
      told = too_early(position, poll);
    told.set(web::field::retry_after, std::to_string((poll + 999) / 1'000));
    told.set("X-Queue-Position", std::to_string(position));
    told.set("X-Queue-Token", token);
    co_return verdict{std::move(told)};
  }
}

asio::awaitable<verdict> doorkeeper::join(const caller& c, const patience& p) {
  auto name = memory_.name_of(c.rule.event, c.h);
  auto q = question(web::verb::post, c, "/queue");
  auto user = name.empty() ? new_name() : name;
  q.set("Idempotency-Key", user);
  q.body() = "{\"userId\":\"" + user + "\"}";
  auto a = co_await nodes_.ask(std::move(q));
  if (!a)
    co_return without_nodes(c);
  auto token = text_in(*a, "token");
  if (token.empty())
    co_return verdict{std::move(*a)}; // closed, sold out, or servers join for people there
  memory_.note_token(name, token);
  co_return co_await enter(c, std::move(token), p, std::move(a));
}

void doorkeeper::tell_of_unasked(const std::string& event) {
  auto passed = memory_.unasked(event).take();
  if (!passed)
    return;
  std::string clients;
  for (const auto& client : passed->clients)
    (clients += clients.empty() ? "" : ",") += client;
  spdlog::warn(
      "gate.passed-unasked event={} requests={} clients={} since={}: admitted without a check, because no node responded",
      event, passed->requests, clients, codec::to_text(passed->since));
}

void doorkeeper::learn_from(const line_rule& rule, const std::optional<node_client::answer>& a) {
  bool no_node = is_away(a);
  if (memory_.changes("", no_node ? "away" : ""))
    no_node ? spdlog::warn("gate.nodes-away: no node of --nodes responds, so admissions cannot be checked")
            : spdlog::info("gate.nodes-back");
  if (no_node)
    return;
  tell_of_unasked(rule.event);
  if (auto status = a->result_int(); status == 204 || status == 401 || status == 403) {
    bool is_open = (*a)["X-Gate-When-Down"] == "open";
    if (memory_.note_when_down(rule.event, is_open))
      spdlog::info("gate.when-down event={} gate={}", rule.event, is_open ? "open" : "closed");
  }
  auto why = a->result_int() == 404 ? text_in(*a, "detail") : std::string{};
  if (memory_.changes(rule.event, why) && !why.empty())
    spdlog::warn("gate.no-line event={} path={} why=\"{}\": all requests are rejected", rule.event, rule.path, why);
}

asio::awaitable<void> doorkeeper::look_at(const line_rule& rule) {
  head nobody;
  std::string none;
  caller c{rule, nobody, none, none};
  learn_from(rule, co_await may_pass(c, none));
}

asio::awaitable<verdict> doorkeeper::judge(const line_rule& rule, const head& h, std::string address,
                                           std::string forwarded_for, const patience& p) {
  caller c{rule, h, std::move(address), std::move(forwarded_for)};
  bool is_program = !is_browser(h) && h["Sec-Fetch-Mode"].empty();
  auto shown = token_in(h);
  auto place = shown.is_place ? shown.text
               : is_program   ? memory_.token_of(memory_.name_of(rule.event, h))
                              : std::string{};
  auto a = co_await may_pass(c, place.empty() ? shown.text : place);
  learn_from(rule, a);
  if (is_away(a))
    co_return without_nodes(c);
  if (a->result_int() == 204)
    co_return verdict{text_of((*a)["X-Queue-Ticket"])};
  if (a->result_int() == 503)
    co_return verdict{answer_for(trouble::nodes_away, h)};
  if (a->result_int() == 404 && is_browser(h))
    co_return verdict{answer_for(trouble::no_line, h)};
  if (a->result_int() != 401 && a->result_int() != 403)
    co_return verdict{std::move(*a)};
  if (is_browser(h))
    co_return verdict{is_safe(h.method()) ? to_waiting_page(h, rule.event) : answer_for(trouble::visit_over, h)};
  if (!is_program) // what a page calls has the page's cookie, or nothing
    co_return verdict{std::move(*a)};
  if (place.empty())
    co_return co_await join(c, p);
  auto entered = co_await enter(c, std::move(place), p, std::nullopt);
  bool is_over = entered.answer && (entered.answer->result_int() == 410 || entered.answer->result_int() == 401 ||
                                    entered.answer->result_int() == 404);
  if (is_over) // its visit or its place has ended: a new one
    co_return co_await join(c, p);
  co_return entered;
}

} // namespace sluice::gate
