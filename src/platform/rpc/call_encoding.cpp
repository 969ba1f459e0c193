#include "platform/rpc/call_encoding.hpp"

#include <string_view>

namespace sluice::rpc::encoding {

namespace {

constexpr char marker = '!';
constexpr std::string_view refusal_marker = "!!";
constexpr std::string_view slots_moving = "moving";
constexpr std::string_view slots_settled = "settled";
constexpr std::string_view node_is_warm = "warm";

} // namespace

std::string write(const std::string& bytes) {
  return bytes;
}

bool read(std::string text, std::string& bytes) {
  bytes = std::move(text);
  return true;
}

std::string write(const calls::accepted&) {
  return "ok";
}

bool read(const std::string&, calls::accepted&) {
  return true; // released versions also send "!"
}

std::string write(const calls::document& d) {
  return d.text;
}

bool read(std::string text, calls::document& d) {
  d.text = std::move(text);
  return true;
}

std::string write(const calls::slots::answer& a) {
  return std::string{a.is_moving ? slots_moving : slots_settled} + a.history;
}

bool read(const std::string& text, calls::slots::answer& a) {
  a.is_moving = text.starts_with(slots_moving);
  if (!a.is_moving && !text.starts_with(slots_settled))
    return false;
  a.history = text.substr((a.is_moving ? slots_moving : slots_settled).size());
  return true;
}

std::string write(const calls::heard::answer& a) {
  return marker + a.silences;
}

bool read(const std::string& text, calls::heard::answer& a) {
  if (!text.starts_with(marker))
    return false;
  a.silences = text.substr(1);
  return true;
}

std::string write(const calls::warm::answer& a) {
  return a.problem.empty() ? std::string{node_is_warm} : a.problem;
}

bool read(std::string text, calls::warm::answer& a) {
  a.problem = text == node_is_warm ? std::string{} : std::move(text);
  return true;
}

std::string write(const calls::feed_written& q) {
  return q.known ? std::to_string(*q.known) : std::string{};
}

bool read(const std::string& text, calls::feed_written& q) {
  auto known = words::from_text<calls::feed_written::answer>(text);
  q.known = known ? std::optional{known->version} : std::nullopt;
  return known || text.empty();
}

std::string write(const proto::FeedPage& page) {
  auto bytes = page.SerializeAsString();
  return bytes.empty() ? std::string{"\x10\x00", 2} : bytes; // an explicit `next` = 0
}

std::string reply<calls::order_proof>::write(const result<calls::document>& r) {
  if (r)
    return r->text;
  if (r.why().code == errc::action_not_allowed)
    return std::string{refusal_marker} + r.why().detail;
  return r.why().code == errc::not_found ? marker + r.why().detail : std::string{};
}

result<calls::document> reply<calls::order_proof>::read(std::string text) {
  if (text.empty())
    return declined();
  if (text.starts_with(refusal_marker))
    return error{errc::action_not_allowed, text.substr(refusal_marker.size())};
  if (text.starts_with(marker))
    return error{errc::not_found, text.substr(1)};
  return calls::document{std::move(text)};
}

std::string reply<calls::sale>::write(const result<calls::document>& r) {
  return wire::write(
      calls::packed<sale_reply>{r ? sale_reply{errc::ok, r->text} : sale_reply{r.why().code, r.why().detail}});
}

result<calls::document> reply<calls::sale>::read(const std::string& text) {
  calls::packed<sale_reply> in;
  if (text.empty() || !wire::read(text, in))
    return declined();
  if (in.record.why != errc::ok)
    return error{in.record.why, std::move(in.record.text)};
  return calls::document{std::move(in.record.text)};
}

} // namespace sluice::rpc::encoding
