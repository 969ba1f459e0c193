#include "api/http/request_recorder.hpp"

#include "base/logging/logging.hpp"

#include <algorithm>

namespace sluice::http {

namespace {

/// Such a request is slow on purpose, and must not hide the latency of the others.
bool asks_to_wait(const net::request& r) {
  return r.prefer.find("wait") != std::string::npos || r.query.find("waitMs=") != std::string::npos;
}

std::string method_name(const route& r) {
  auto name = boost::beast::http::to_string(r.method);
  return {name.data(), name.size()};
}

/// "/events/:event": braces in a label would break simple parsers of the text format.
std::string route_label(const route& r) {
  std::string label{r.pattern};
  std::replace(label.begin(), label.end(), '{', ':');
  std::erase(label, '}');
  return label;
}

} // namespace

bool request_recorder::is_logged(const call& c) {
  const auto& r = *c.matched;
  bool is_change = !c.key_name.empty() && r.method != net::method::get && r.role != domain::key_role::caller &&
                   r.pattern.starts_with("/admin/");
  return is_change || logging::is_enabled(logging::level::debug);
}

void request_recorder::record(const call& c, unsigned status, steady_time now) {
  auto took = std::chrono::duration_cast<std::chrono::microseconds>(now - c.began);
  auto row = static_cast<std::size_t>(c.matched - table_.data());
  latencies_[2 * row + (asks_to_wait(c.req) ? 1 : 0)].observe(took);
  // The route's pattern instead of the path, which may name a person or carry a token.
  if (c.is_logged)
    logging::info("http.request request-id={} method={} route={} status={} took-us={}{}{}", c.request_id,
                  method_name(*c.matched), c.matched->pattern, status, took.count(),
                  c.plan ? " event-id=" + c.plan->definition().id : "", c.key_name.empty() ? "" : " key=" + c.key_name);
}

void request_recorder::write_metrics(std::span<const request_recorder* const> all, metrics::scrape& out) {
  if (all.empty())
    return;
  for (std::size_t i = 0; i < all.front()->latencies_.size(); ++i) {
    metrics::latency_histogram sum;
    for (const auto* recorder : all)
      sum.add(recorder->latencies_[i]);
    const auto& r = all.front()->table_[i / 2];
    sum.write(out, "sluice_http_request_duration_seconds", "time from a complete request to its response",
              {{"method", method_name(r)}, {"route", route_label(r)}, {"long_poll", i % 2 ? "true" : "false"}});
  }
}

} // namespace sluice::http
