#include "sandbox-provider/dialects/traffic.hpp"

#include "base/core/text/text_id.hpp"
#include "sandbox-provider/dialects/words.hpp"

namespace sluice::sandbox::dialects {

namespace {

constexpr std::int64_t call_cost = 1'000;
constexpr std::size_t requests_kept = 1'000;

std::string_view if_utf8(std::string_view text) {
  return is_utf8(text) ? text : "(not UTF-8)";
}

} // namespace

bool traffic::bucket::has_room(std::int64_t per_second, wall_time now) {
  auto elapsed = std::clamp<std::int64_t>((now - updated).count(), 0, 1'000);
  updated = now;
  used = std::max<std::int64_t>(0, std::min(used, per_second * call_cost) - elapsed * per_second);
  return per_second == 0 || used + call_cost <= per_second * call_cost;
}

std::optional<refusal> traffic::admit(const call_label& label, const habits& limits, wall_time now) {
  auto& account = accounts_[label.speaks];
  auto& endpoint = endpoints_[label.endpoint];
  if (!account.has_room(limits.calls_per_second, now))
    return refusal::account_limit;
  if (!endpoint.has_room(limits.endpoint_calls_per_second, now))
    return refusal::endpoint_limit;
  account.used += limits.calls_per_second == 0 ? 0 : call_cost;
  endpoint.used += limits.endpoint_calls_per_second == 0 ? 0 : call_cost;
  return std::nullopt;
}

void traffic::record(const call_label& label, const api_request& request, const api_reply& reply) {
  auto& count = counters_[{label.endpoint, label.step}];
  count.speaks = label.speaks;
  ++count.calls;
  count.limited += reply.status == 429 ? 1 : 0;
  if (requests_.size() == requests_kept)
    requests_.pop_front();
  json::json_writer w{requests_.emplace_back()};
  w.begin_object().field("dialect", word_for(label.speaks, dialect_words));
  w.field("step", word_for(label.step, api_step_words)).field("endpoint", label.endpoint);
  w.field("method", request.method).field("target", request.path + (request.query.empty() ? "" : "?") + request.query);
  w.field("key", if_utf8(request.idempotency_key)).field("body", if_utf8(request.body));
  w.field("status", reply.travels == transport::sent ? reply.status : 0).end_object();
}

std::string traffic::calls_json() const {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("endpoints").begin_array();
  for (const auto& [route, count] : counters_) {
    w.begin_object().field("dialect", word_for(count.speaks, dialect_words)).field("endpoint", route.first);
    w.field("step", word_for(route.second, api_step_words)).field("calls", count.calls);
    w.field("limited", count.limited).end_object();
  }
  w.end_array().end_object();
  return text;
}

std::string traffic::requests_json() const {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("requests").begin_array();
  for (const auto& request : requests_)
    w.raw(request);
  w.end_array().end_object();
  return text;
}

} // namespace sluice::sandbox::dialects
