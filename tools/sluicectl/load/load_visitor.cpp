#include "sluicectl/load/load_visitor.hpp"

#include "base/core/hash/hash.hpp"
#include "sluicectl/cli/fields.hpp"

#include <utility>

namespace sluice::ctl {

namespace {

constexpr double retry_pause = 2;

json::document body_of(const net::http_response& response) {
  auto parsed = json::parse_json(response.body, {});
  return parsed ? std::move(*parsed) : json::document{};
}

std::string failure_of(const net::http_response& response) {
  if (response.error != net::http_error::none)
    return response.error == net::http_error::timed_out ? "timeout" : "no response";
  auto body = body_of(response);
  auto cause = std::to_string(response.status);
  if (auto code = text_in(body, "code"); !code.empty())
    cause += ' ' + code;
  return response.status == 400 || response.status == 422 ? cause + ": " + text_in(body, "detail") : cause;
}

} // namespace

load_visitor::load_visitor(const load_plan& plan, std::string name) : plan_{&plan}, name_{std::move(name)} {
  // A gate gives a client that returns such a token a place of its own, however many share its address.
  if (is_at_gate())
    token_ = "gate-" + name_;
}

net::http_request load_visitor::next_request() const {
  net::http_request r;
  r.is_idempotent = true;
  r.response_bytes_max = std::size_t{4} << 20;
  r.headers = {"User-Agent: sluicectl load-test " + name_};
  auto call = [&](const char* method, const std::string& path, const std::string& token, const std::string& body) {
    r.method = method;
    r.url = plan_->api + path;
    r.body = body;
    if (!token.empty())
      r.headers.push_back("Authorization: Bearer " + token);
    if (!body.empty())
      r.headers.insert(r.headers.end(), {"Content-Type: application/json",
                                         "Idempotency-Key: " + name_ + '-' + std::to_string(static_cast<int>(step_))});
    return r;
  };
  if (step_ == step::leave)
    return leaves_at_ > 0 ? call("POST", "/queue/complete", token_, "{}") : call("DELETE", "/queue", token_, {});
  if (is_at_gate()) {
    r.url = plan_->pages[requests_ % plan_->pages.size()];
    r.headers.push_back("X-Queue-Token: " + token_);
    r.on_body = [](std::string_view) { return true; };
    return r;
  }
  switch (step_) {
  case step::join:
    return call("POST", "/queue", {},
                plan_->names_users ? R"({"claim":true,"userId":"load-)" + name_ + "\"}" : R"({"claim":true})");
  case step::wait:
    return call("POST", "/queue/admission", token_, "{}");
  case step::hold:
    return call("POST", "/holds", admission_, plan_->hold);
  case step::settle:
    if (plan_->payment.empty())
      return call("DELETE", "/holds/" + hold_, admission_, {});
    r.headers.emplace_back("Prefer: wait=8");
    return call("POST", "/holds/" + hold_ + "/payment", admission_, plan_->payment);
  default:
    return call("GET", "/availability", {}, {});
  }
}

load_visitor::outcome load_visitor::on(const net::http_response& response, double now) {
  auto result = step_ == step::leave ? on_leave(response)
                : is_at_gate()       ? on_gate(response, now)
                : is_inside()        ? on_visit(response, now)
                                     : on_queue(response, now);
  bool is_paying = response.status == 202; // the provider has not answered in time
  result.is_refusal = response.error == net::http_error::none && response.status < 500 && !is_paying;
  return result;
}

load_visitor::outcome load_visitor::on_leave(const net::http_response& response) {
  step_ = step::done;
  return {.is_queue_call = true,
          .misses_goal = !has_reached_goal_,
          .failure = response.is_success() ? "" : failure_of(response) + " when a visitor left"};
}

void load_visitor::give_up() {
  step_ = step_ == step::join ? step::done : step::leave;
}

load_visitor::outcome load_visitor::on_gate(const net::http_response& response, double now) {
  auto token = response.headers.find("x-queue-token");
  bool has_token = token != response.headers.end();
  if (has_token)
    token_ = token->second;
  if (has_token && (response.status == 202 || response.status == 429) && response.retry_after.count() > 0) {
    step_ = is_inside() ? step::leave : step::wait; // its visit was shorter than planned
    return {.is_queue_call = true, .pause = static_cast<double>(response.retry_after.count())};
  }
  bool is_served = response.status >= 200 && response.status < 400;
  // The response that begins a visit has its token, whatever the site says.
  if (!is_inside() && !has_token)
    return {.is_queue_call = true,
            .failure = is_served ? "a page is not behind a queue, or the event's mode is off" : failure_of(response),
            .pause = retry_pause};
  ++requests_;
  auto result = is_inside() ? outcome{.pause = go_on(now)} : admit(now);
  result.failure = is_served ? "" : failure_of(response);
  result.reaches_goal = response.is_success() && reach_goal();
  if (auto to = response.headers.find("location"); response.status / 100 == 3 && to != response.headers.end())
    result.success = "redirects to " + to->second;
  return result;
}

load_visitor::outcome load_visitor::on_queue(const net::http_response& response, double now) {
  if (!response.is_success())
    return {.is_queue_call = true, .failure = failure_of(response), .pause = retry_pause};
  auto body = body_of(response);
  if (step_ == step::join)
    token_ = text_in(body, "token");
  admission_ = text_in(body, "admissionToken");
  if (admission_.empty()) {
    step_ = step::wait;
    return {.is_queue_call = true, .pause = std::max(static_cast<double>(number_in(body, "pollAfterMs")) / 1'000, 1.0)};
  }
  auto result = admit(now);
  result.is_queue_call = true;
  return result;
}

load_visitor::outcome load_visitor::on_visit(const net::http_response& response, double now) {
  bool is_held = step_ == step::hold && response.is_success();
  bool is_taken = step_ == step::hold && response.status == 409; // as in any sale
  has_held_ = has_held_ || step_ == step::hold;
  outcome result{.failure = response.is_success() || is_taken ? "" : failure_of(response)};
  result.success = is_held ? "holds made" : is_taken ? "holds refused with " + failure_of(response) : "";
  bool is_goal = plan_->hold.empty() ? response.is_success() : is_held && plan_->payment.empty();
  if (is_held) {
    hold_ = text_in(body_of(response), "holdId");
    step_ = step::settle;
    result.pause = std::min(varied(plan_->pause_seconds), std::max(leaves_at_ - now, 0.0));
  } else if (step_ == step::settle && !plan_->payment.empty() && response.is_success()) {
    auto state = text_in(body_of(response), "state");
    is_goal = state == "CONFIRMED";
    (is_goal ? result.success : result.failure) = "payments " + state;
    step_ = step::leave;
  } else {
    result.pause = go_on(now);
  }
  result.reaches_goal = is_goal && reach_goal();
  return result;
}

load_visitor::outcome load_visitor::admit(double now) {
  leaves_at_ = now + varied(plan_->visit_seconds);
  return {.is_admitted = true, .pause = go_on(now)};
}

double load_visitor::go_on(double now) {
  auto pause = std::min(varied(plan_->pause_seconds), std::max(leaves_at_ - now, 0.0));
  bool holds_next = !plan_->hold.empty() && !has_held_ && now + pause + plan_->pause_seconds >= leaves_at_;
  step_ = holds_next ? step::hold : now >= leaves_at_ ? step::leave : step::browse;
  return pause;
}

double load_visitor::varied(double mean) {
  return mean * (0.5 + static_cast<double>(mix(hash_of(name_) + ++draws_) % 1'000) / 1'000);
}

} // namespace sluice::ctl
