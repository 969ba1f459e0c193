#include "sluice-bench/scenarios/onsale_requests.hpp"

namespace sluice::bench::onsale {

std::span<const measure> purchase_steps() {
  using enum measure;
  static constexpr std::array steps{claim,
                                    // The choice of seats.
                                    event, plan_state, holds, plan, reservations, plan_stream, hold,
                                    // The checkout and the receipt.
                                    event, readiness, pay, event, tickets};
  return steps;
}

bool is_stream(measure step) {
  return step == measure::stream || step == measure::plan_stream;
}

bool is_cacheable(measure step) {
  return step < measure::join || step == measure::progress || step == measure::bundle || step == measure::plan_state ||
         step == measure::plan;
}

std::string request_of(const crowd_plan& plan, const person& p, std::string_view fields) {
  auto event = "/api/v1/events/" + plan.event;
  auto user = "guest-" + std::to_string(p.number);
  auto build = [&](std::string line, bool has_token = false, const std::string& own_fields = {},
                   const std::string& body = {}) {
    line += " HTTP/1.1\r\nHost: tickets.example\r\nAccept-Encoding: gzip, deflate, br\r\n";
    line.append(fields).append(own_fields);
    if (has_token)
      line += "X-Queue-Token: " + p.token + "\r\n";
    if (!body.empty())
      line += "Content-Type: application/json\r\n";
    if (line.starts_with("POST"))
      line += "Content-Length: " + std::to_string(body.size()) + "\r\n";
    return line + "\r\n" + body;
  };
  switch (p.step) {
  case measure::page:
    return build("GET /");
  case measure::icon:
    return build("GET /pages/icon.svg");
  case measure::event:
    return build("GET " + event + "?catalogue=linked");
  case measure::status:
    return build("GET " + event + "/status");
  case measure::availability:
    return build("GET " + event + "/availability");
  case measure::join:
    return build("POST " + event + "/queue", false, {}, R"({"userId":")" + user + "\"}");
  case measure::ticket:
    return build("GET " + event + "/queue", true);
  case measure::progress:
    return build("GET " + event + "/progress");
  case measure::bundle:
    return build("GET " + plan.bundle);
  case measure::stream:
    return build("GET " + event + "/queue/stream?token=" + p.token + "&ping=true");
  case measure::readiness:
    return build("GET /readyz");
  case measure::claim:
    return build("POST " + event + "/queue/admission", true);
  case measure::plan_state:
    return build("GET " + event + "/plan/state");
  case measure::plan:
    return build("GET " + event + "/plan?tag=" + plan.hall_tag);
  case measure::plan_stream:
    return build("GET " + event + "/plan/stream?ping=true");
  case measure::holds:
    return build("GET " + event + "/holds", true);
  case measure::reservations:
    return build("GET /api/v1/reservations", true);
  case measure::hold:
    return build("POST " + event + "/holds", true, "Idempotency-Key: hold-" + user + "\r\n",
                 R"({"best":{"allowSplit":true,"quantity":)" + std::to_string(party_size) + "}}");
  case measure::pay:
    return build("POST " + event + "/holds/" + p.subject + "/payment", true,
                 "Idempotency-Key: pay-" + user + "\r\nPrefer: wait=2\r\n",
                 R"({"method":"card","card":"4242424242424242"})");
  case measure::reservation:
    return build("GET /api/v1/reservations/" + p.subject + (p.has_bought ? "" : "?waitMs=10000"), true);
  case measure::tickets:
    return build("GET /api/v1/reservations/" + p.subject + "/tickets?from=0", true);
  default:
    return build("DELETE " + event + "/queue", true);
  }
}

} // namespace sluice::bench::onsale
