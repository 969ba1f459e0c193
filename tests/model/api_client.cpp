#include "model/api_client.hpp"

#include "base/json/times.hpp"
#include "model/violation.hpp"
#include "support/described_api.hpp"

#include <algorithm>

namespace sluice::model {

json_value::json_value(std::string_view text) {
  if (auto parsed = json::parse_json(text, {.values_max = text.size()}))
    at_ = std::make_shared<const json::document>(std::move(*parsed));
}

json_value json_value::part(const json::document* of) const {
  json_value value;
  value.at_ = {at_, of};
  return value;
}

json_value json_value::operator[](std::string_view name) const {
  return part(at_ ? at_->find(name) : nullptr);
}

std::vector<json_value> json_value::items() const {
  std::vector<json_value> all;
  for (std::size_t i = 0; at_ && i < at_->items.size(); ++i)
    all.push_back(part(&at_->items[i]));
  return all;
}

bool json_value::has_members_of(const json_value& object) const {
  return std::ranges::all_of(
      object.at_->fields, [&](const auto& field) { return (*this)[field.name].json() == object[field.name].json(); });
}

std::int64_t json_value::time() const {
  return at_ ? to_ms(json::time_from(at_->text, "UTC").value()) : 0;
}

std::string json_string(std::string_view text) {
  std::string out;
  json::append_json(out, text);
  return out;
}

std::string json_array(const std::vector<std::string>& items) {
  std::string out;
  json::json_writer w{out};
  w.begin_array();
  for (const auto& item : items)
    w.raw(item);
  w.end_array();
  return out;
}

std::string json_object(const json_fields& fields) {
  std::string out;
  json::json_writer w{out};
  w.begin_object();
  for (const auto& [name, value] : fields)
    w.key(name).raw(value);
  w.end_object();
  return out;
}

response api_client::exchange(const request& r) {
  auto body = r.method == "GET" || r.method == "DELETE" ? "" : json_object(r.body);
  auto pending = node_.begin(r.method, r.path, body, r.token, {{"Idempotency-Key", r.key.empty() ? new_key() : r.key}});
  std::optional<test::http_response> answer;
  expect(node_.within(std::chrono::seconds{30}, [&] { return (answer = pending->response()).has_value(); }),
         "every request is answered", r.path);
  auto mismatch =
      test::response_mismatch(r.method, r.path, answer->status, answer->field("Content-Type"), answer->body);
  expect(mismatch.empty(), "a response is as described", r.method + ' ' + r.path + ": " + mismatch);
  return {json_value{answer->body}, answer->status};
}

response api_client::send(const request& r) {
  auto answer = exchange(r);
  auto call = r.method + ' ' + r.path;
  auto line = call + ' ' + json_object(r.body) + " -> " + std::to_string(answer.status);
  for (const auto* name : {"code", "detail", "holdId", "reservationId", "amount", "refund", "overrides", "brokenRule"})
    if (answer[name])
      line.append(" ").append(name).append("=").append(answer[name].json());
  note(line);
  expect(answer.status < 500 && answer.code() != "UNKNOWN_FIELD" && answer.code() != "MISSING_FIELD",
         "a request that follows the manual is understood");
  if (answer.is_ok())
    accepted_.insert(call);
  return answer;
}

json_value api_client::read(const request& r) {
  auto answer = exchange(r);
  if (!answer.is_ok())
    throw violation{"a request that follows the manual is understood", r.path + ": " + answer.json()};
  return static_cast<json_value&>(answer);
}

} // namespace sluice::model
