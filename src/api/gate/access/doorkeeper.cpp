#include "api/gate/access/doorkeeper.hpp"

#include "api/gate/access/node_replies.hpp"
#include "api/gate/access/visitor.hpp"
#include "base/core/gate_cookies.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>

#include <algorithm>
#include <charconv>
#include <utility>

namespace sluice::gate {

namespace {

constexpr std::chrono::seconds node_call_timeout{6};

/// A user id, or a token that stands for no place yet.
std::string random_gate_name() {
  return "gate-" + sluice::hex(crypto::random_bytes<20>());
}

/// `usual` if the response lacks it.
std::uint32_t number_in_field(const said& response, beast::string_view name, std::uint32_t usual) {
  auto text = response[name];
  std::from_chars(text.data(), text.data() + text.size(), usual);
  return usual;
}

/// "NAME=VALUE" of a Set-Cookie field.
std::string cookie_set_by(const std::string& field) {
  return field.substr(0, field.find(';'));
}

/// See recent_visitors. It includes the client's address and browser, so that a published cookie admits nobody else. Empty:
/// the client shows nothing.
std::string visitor_name(const access_request& request, const std::string& cookie, const std::string& token) {
  const auto& shown = cookie.empty() ? token : cookie;
  if (shown.empty())
    return {};
  return request.rule.event + ' ' + request.address.network(32, 64).text() + '\n' +
         text_of(request.h[web::field::user_agent]) + '\n' + shown;
}

/// A check with the cookie and the token that the request's sender has once it has passed.
node_client::question later_check(const access_request& request, const verdict& pass, check_purpose purpose) {
  auto check = check_for(request, pass.visit_token.empty() ? token_in(request.h).text : pass.visit_token, purpose);
  if (!pass.cookie.empty())
    check.set(web::field::cookie, cookie_set_by(pass.cookie));
  return check;
}

} // namespace

/// One request's way through the access check.
class doorkeeper::passage {
public:
  passage(doorkeeper& door, const access_request& request)
      : door_{door}, memory_{door.memory_}, request_{request}, kind_{kind_of_client(request.h)},
        shown_{token_in(request.h)}, until_{clock::now() + request.wait} {
    if (kind_ != client_kind::program)
      return;
    name_ = memory_.name_of(request.rule.event, request.h);
    place_ = name_.empty() ? std::string{} : memory_.token_of(name_);
    if (place_.empty() && shown_.is_place)
      place_ = shown_.text;
    if (!place_.empty())
      memory_.note_returned(client(), place_);
  }

  asio::awaitable<verdict> run() {
    fails_open_ = memory_.fails_open(request_.rule.event);
    request_facts facts;
    facts.kind = kind_;
    facts.is_safe = is_safe(request_.h.method());
    facts.has_place = !place_.empty();
    facts.cannot_be_held = request_.hold_obstacle.has_value();
    facts.fails_open = fails_open_;
    facts.names_browser = request_.h[web::field::user_agent].starts_with("Mozilla/");
    facts.can_return = is_held() || !name_.empty();
    visitor_ = visitor_name(request_, cookie_in(request_.h, gate_cookie(request_.rule.event)), shown_.text);
    earlier_visit_ = visitor_.empty() ? std::nullopt : memory_.visit_of(visitor_);
    facts.was_admitted = earlier_visit_.has_value();
    access_check access{facts};
    while (!access.is_decided()) {
      node_reply reply{};
      if (access.step() == access_step::check)
        reply = co_await check();
      else if (access.step() == access_step::join)
        reply = co_await join();
      else
        reply = co_await claim();
      access.on(reply, reply == node_reply::waiting && clock::now() < until_ && !request_.must_end());
    }
    co_return verdict_for(access.step());
  }

private:
  using clock = std::chrono::steady_clock;

  std::string client() const { return request_.rule.event + ' ' + request_.address.network(32, 64).text(); }

  bool is_held() const { return request_.wait.count() > 0; }

  asio::awaitable<node_reply> ask(access_step call, node_client::question q, std::chrono::seconds wait) {
    auto choice =
        fails_open_ || (earlier_visit_ && call == access_step::check) ? when_silent::give_up : when_silent::wait;
    response_ = co_await door_.nodes_.ask(std::move(q), wait + node_call_timeout, choice);
    co_return reply_to(call, response_);
  }

  asio::awaitable<node_reply> check() {
    auto q = check_for(request_, place_.empty() ? shown_.text : place_,
                       place_.empty() ? check_purpose::pass_or_enter : check_purpose::pass);
    auto reply = co_await ask(access_step::check, std::move(q), std::chrono::seconds{0});
    door_.learn_from(request_.rule, reply, response_, co_await asio::this_coro::executor);
    if (earlier_visit_ && reply != node_reply::admitted && reply != node_reply::unreachable &&
        reply != node_reply::busy)
      memory_.forget_visitor(visitor_);
    // With room to spare, only the admission rate delays a new place, and only for a moment.
    if (response_ && response_->count("X-Gate-Room") > 0)
      until_ = std::max(until_, clock::now() + std::chrono::seconds{1});
    co_return reply;
  }

  asio::awaitable<node_reply> join() {
    // A client that has returned a token will use its place, and a known user has only one.
    may_abandon_ = name_.empty() || (place_.empty() && request_.h.count("X-User-Token") == 0);
    if (may_abandon_ && !memory_.reserve_place(client()))
      co_return node_reply::withheld;
    if (may_abandon_ && is_held())
      memory_.settle_place(client(), {}); // it counts only if its wait ends before its turn
    auto q = question_for(request_, web::verb::post, "/queue");
    auto user = name_.empty() ? random_gate_name() : name_;
    q.set("Idempotency-Key", user);
    q.body() = "{\"userId\":\"" + user + "\"}";
    auto reply = co_await ask(access_step::join, std::move(q), std::chrono::seconds{0});
    place_ = reply == node_reply::waiting ? text_in(*response_, "token") : std::string{};
    if (may_abandon_ && !is_held())
      memory_.settle_place(client(), place_);
    if (!place_.empty())
      memory_.note_token(name_, place_);
    co_return reply;
  }

  asio::awaitable<node_reply> claim() {
    using std::chrono::seconds;
    constexpr seconds wait_max{5}; // for one call, so that no turn is claimed long after its client has gone
    auto wait = std::clamp(std::chrono::ceil<seconds>(until_ - clock::now()), seconds{0}, wait_max);
    auto q = question_for(request_, web::verb::post, "/queue/admission");
    set_for_node(q, "Authorization", "Bearer " + place_);
    if (wait > seconds{0})
      q.set("Prefer", "wait=" + std::to_string(wait.count()));
    has_claimed_ = true;
    co_return co_await ask(access_step::claim, std::move(q), wait);
  }

  verdict verdict_for(access_step outcome) {
    const auto& h = request_.h;
    switch (outcome) {
    case access_step::forward:
      return admission();
    case access_step::forward_admitted:
      return readmission();
    case access_step::forward_unchecked:
      memory_.unasked(request_.rule.event)
          .note(request_.address.text(), std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now()));
      return {};
    case access_step::to_waiting_page:
      return verdict{to_waiting_page(h, request_.rule.event)};
    case access_step::too_early:
      return verdict{place_in_queue()};
    case access_step::deferred:
      return verdict{deferral()};
    case access_step::relay:
      if (has_claimed_ && !place_.empty())
        response_->set("X-Queue-Token", place_); // the place stays, whatever keeps the turn from being claimed
      return verdict{std::move(*response_)};
    case access_step::refuse_unattended:
      return verdict{answer(trouble::queue_first)};
    case access_step::refuse_form:
      return verdict{answer(trouble::visit_over)};
    case access_step::refuse_hold:
      return verdict{answer(*request_.hold_obstacle)};
    case access_step::refuse_blocked:
      return verdict{answer(trouble::blocked)};
    case access_step::refuse_overshared:
      return verdict{answer(trouble::overshared)};
    case access_step::refuse_no_event:
      return verdict{answer(trouble::no_line)};
    default:
      return verdict{answer(trouble::nodes_away)};
    }
  }

  verdict admission() {
    const auto& response = *response_;
    verdict pass;
    pass.ticket =
        has_claimed_ ? std::to_string(number_in(response, "ticketNumber")) : text_of(response["X-Queue-Ticket"]);
    pass.cookie = text_of(response[web::field::set_cookie]);
    pass.visit_token = place_.empty() ? shown_.text : place_;
    pass.renewal = std::chrono::milliseconds{number_in_field(response, "X-Gate-Renew-Ms", 10'000)};
    if (has_claimed_) {
      pass.token = place_;
    } else if (kind_ == client_kind::program && !pass.cookie.empty()) { // it has just entered, with or without a visit
      pass.token = text_of(response["X-Queue-Token"]);
      if (pass.token.empty())
        pass.token = random_gate_name();
      else
        memory_.note_token(name_, pass.token);
    }
    remember(pass);
    return pass;
  }

  /// Under each name that the visitor's next request may have.
  void remember(const verdict& pass) {
    recent_visitors::visit v;
    std::from_chars(pass.ticket.data(), pass.ticket.data() + pass.ticket.size(), v.ticket);
    if (v.ticket == 0)
      return;
    v.timeout = std::chrono::milliseconds{number_in_field(*response_, "X-Gate-Visit-Ms", 60'000)};
    v.is_renewed = response_->count("X-Gate-Renew-Ms") > 0;
    for (const auto& name :
         {visitor_, visitor_name(request_, cookie_set_by(pass.cookie), {}), visitor_name(request_, {}, pass.token)})
      if (!name.empty())
        memory_.note_admitted(name, v);
  }

  verdict readmission() {
    if (earlier_visit_->is_renewed && !request_.is_background)
      memory_.note_admitted(visitor_, *earlier_visit_);
    verdict pass;
    pass.ticket = std::to_string(earlier_visit_->ticket);
    pass.visit_token = place_.empty() ? shown_.text : place_;
    pass.renewal = earlier_visit_->timeout / 4;
    return pass;
  }

  said place_in_queue() {
    if (may_abandon_ && is_held() && memory_.reserve_place(client()))
      memory_.settle_place(client(), place_);
    auto poll_ms = std::max<std::uint64_t>(number_in(*response_, "pollAfterMs"), 1'000);
    auto position = number_in(*response_, "position");
    auto answer = too_early(position, poll_ms);
    answer.set(web::field::retry_after, std::to_string((poll_ms + 999) / 1'000));
    if (position > 0)
      answer.set("X-Queue-Position", std::to_string(position));
    answer.set("X-Queue-Token", place_);
    return answer;
  }

  said deferral() {
    auto token = random_gate_name();
    memory_.note_token(name_, token); // repeating its Idempotency-Key is as good as returning the token
    auto answer = too_early(0, 1'000);
    answer.set(web::field::retry_after, "1");
    answer.set("X-Queue-Token", token);
    return answer;
  }

  said answer(trouble t) const { return answer_for(t, request_.h, memory_.languages(), request_.rule.event); }

  doorkeeper& door_;
  gate_memory& memory_;
  const access_request& request_;
  client_kind kind_;
  shown_token shown_;
  clock::time_point until_; // the end of its wait
  std::string name_;        // see gate_memory::name_of
  std::string place_;       // a program's queue token
  std::string visitor_;     // see `visitor_name`
  std::optional<recent_visitors::visit> earlier_visit_;
  bool fails_open_ = false;
  bool has_claimed_ = false;
  bool may_abandon_ = false;     // see unreturned_tokens
  std::optional<said> response_; // to the last call
};

asio::awaitable<verdict> doorkeeper::judge(const access_request& request) {
  passage one{*this, request};
  co_return co_await one.run();
}

asio::awaitable<void> doorkeeper::look_at(const line_rule& rule) {
  head nobody;
  access_request request{rule, nobody};
  auto q = check_for(request, {}, check_purpose::pass);
  auto response = co_await nodes_.ask(std::move(q));
  learn_from(rule, reply_to(access_step::check, response), response, co_await asio::this_coro::executor);
}

asio::awaitable<std::string> doorkeeper::fault_of(const line_rule& rule) {
  std::string fault;
  if (!rule.event.empty() && !memory_.knows(rule.event)) {
    co_await look_at(rule);
    if (auto why = memory_.state_of(rule.event); !why.empty())
      fault = "the gate's rule " + rule.path + '=' + rule.event + " cannot work: " + why;
  }
  co_return fault;
}

std::function<void()> doorkeeper::renewal_for(const access_request& request, const verdict& pass,
                                              const asio::any_io_executor& executor) {
  if (pass.ticket.empty() || request.is_background)
    return {};
  return [this, &request, &pass, executor, last = std::chrono::steady_clock::now()]() mutable {
    auto now = std::chrono::steady_clock::now();
    if (now < last + pass.renewal)
      return;
    last = now;
    asio::co_spawn(executor, tell(later_check(request, pass, check_purpose::pass)), asio::detached);
  };
}

void doorkeeper::end_visit(const access_request& request, const verdict& pass, bool is_sites_command,
                           const asio::any_io_executor& executor) {
  auto check = later_check(request, pass, check_purpose::end_visit);
  if (is_sites_command) // then it does not matter which page sent the request
    check.erase("Sec-Fetch-Site");
  auto visitor =
      visitor_name(request, cookie_in(check, gate_cookie(request.rule.event)), text_of(check["X-Queue-Token"]));
  if (visitor.empty())
    return;
  memory_.note_ended(visitor);
  asio::co_spawn(executor, tell(std::move(check)), asio::detached);
}

asio::awaitable<void> doorkeeper::tell(node_client::question check) {
  co_await nodes_.ask(std::move(check), node_call_timeout, when_silent::give_up);
}

asio::awaitable<void> doorkeeper::fetch_messages(std::string event, site_languages::language language) {
  auto path = "/pages/messages.gate." + language.tag + '.' + language.version + '.' + event + ".json";
  node_client::question q{web::verb::get, path, 11};
  auto response = co_await nodes_.ask(std::move(q), node_call_timeout, when_silent::give_up);
  memory_.languages().note_messages(event, std::move(language), response ? response->body() : std::string{});
}

void doorkeeper::log_unchecked(const std::string& event) {
  auto passed = memory_.unasked(event).take();
  if (!passed)
    return;
  std::string clients;
  for (const auto& client : passed->clients)
    (clients += clients.empty() ? "" : ",") += client;
  logging::warn(
      "gate.passed-unasked event={} requests={} clients={} since={}: admitted without a check, because no node responded",
      event, passed->requests, clients, json::to_text(passed->since));
}

void doorkeeper::learn_from(const line_rule& rule, node_reply reply, const std::optional<said>& response,
                            const asio::any_io_executor& executor) {
  bool is_unreachable = reply == node_reply::unreachable;
  if (memory_.changes("", is_unreachable ? "away" : ""))
    is_unreachable ? logging::warn("gate.nodes-away: no node of --nodes responds, so admissions cannot be checked")
                   : logging::info("gate.nodes-back");
  if (is_unreachable)
    return;
  log_unchecked(rule.event);
  if (auto status = response->result_int(); status == 204 || status == 401 || status == 403) {
    bool is_open = (*response)["X-Gate-When-Down"] == "open";
    if (memory_.note_event(rule.event, is_open))
      logging::info("gate.when-down event={} gate={}", rule.event, is_open ? "open" : "closed");
    for (auto& language : memory_.languages().note(rule.event, text_of((*response)["X-Gate-Languages"])))
      asio::co_spawn(executor, fetch_messages(rule.event, std::move(language)), asio::detached);
  }
  auto why = reply == node_reply::no_event ? text_in(*response, "detail") : std::string{};
  if (memory_.changes(rule.event, why) && !why.empty())
    logging::warn("gate.no-line event={} path={} why=\"{}\": all requests are rejected", rule.event, rule.path, why);
}

} // namespace sluice::gate
