#include "api/gate/answers.hpp"

#include "api/gate/settings.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/json/document.hpp"
#include "base/net/way_back.hpp"

#include <iterator>
#include <optional>

namespace sluice::gate {

namespace {

struct words {
  web::status status;
  std::string_view code;
  std::string_view english;
  std::string_view korean;
  bool comes_back; // trying again helps
};

constexpr words all_words[] = {
    {web::status::service_unavailable, "SITE_AWAY",
     "The site does not answer at the moment. You keep your position, and this page tries again by itself.",
     "지금 사이트가 응답하지 않습니다. 순서는 유지되며, 이 화면이 자동으로 다시 시도합니다.", true},
    {web::status::service_unavailable, "SITE_AWAY",
     "The site does not answer at the moment, and did not get what you sent. You keep your position. Go back, and send it "
     "again in a moment.",
     "지금 사이트가 응답하지 않아 보내신 내용이 전달되지 않았습니다. 순서는 유지됩니다. 뒤로 가서 잠시 후 다시 보내 주세요.",
     true},
    {web::status::service_unavailable, "SITE_AWAY",
     "The site did not answer in time, and may have got what you sent. You keep your position: look there before you send it "
     "again.",
     "사이트가 제때 응답하지 않았지만 보내신 내용은 전달되었을 수 있습니다. 순서는 유지됩니다. 다시 보내기 전에 먼저 확인해 주세요.",
     true},
    {web::status::forbidden, "NOT_ADMITTED",
     "You have not been admitted, or your visit has ended, so what you sent was not passed on. Open the site in a new window, and take a place in the line "
     "there. When you are in, come back to this one, go back a page, and send it again.",
     "아직 입장하지 않았거나 방문 시간이 끝나 보내신 내용이 전달되지 않았습니다. 새 창에서 사이트를 열고 줄을 서 주세요. 입장한 뒤 이 창에서 뒤로 "
     "가서 다시 보내면 됩니다.",
     false},
    {web::status::service_unavailable, "NODE_NOT_READY",
     "The line in front of this site does not answer at the moment. This page tries again by itself.",
     "지금 대기열이 응답하지 않습니다. 이 화면이 자동으로 다시 시도합니다.", true},
    {web::status::service_unavailable, "TOO_MANY_CONNECTIONS",
     "Too many people are here at once. This page tries again by itself.",
     "지금 접속한 사람이 너무 많습니다. 이 화면이 자동으로 다시 시도합니다.", true},
    {web::status::bad_request, "IDEMPOTENCY_KEY_MISSING",
     "A request that waits for its turn and changes something needs an Idempotency-Key.",
     "차례를 기다리는 변경 요청에는 Idempotency-Key가 필요합니다.", false},
    {web::status::conflict, "IDEMPOTENCY_KEY_IN_USE",
     "A request with this Idempotency-Key waits already, or was passed on to the site: ask the site what became of it.",
     "같은 Idempotency-Key의 요청이 이미 대기 중이거나 전달되었습니다. 결과는 사이트에서 확인하세요.", false},
    {web::status::payload_too_large, "BODY_TOO_LARGE",
     "A request that waits for its turn can have 64 KiB at most: claim the turn first, then send it.",
     "차례를 기다리는 요청은 64KiB를 넘을 수 없습니다. 먼저 차례를 받은 뒤 보내세요.", false},
    {web::status::bad_request, "BAD_REQUEST", "This is not a valid HTTP request.", "전달할 수 없는 요청입니다.", false},
    {web::status::not_found, "NOT_FOUND", "There is nothing at this address.", "이 주소에는 아무것도 없습니다.", false},
    {web::status::service_unavailable, "EVENT_UNKNOWN",
     "This part of the site is not open yet. This page tries again by itself.",
     "아직 이용할 수 없는 페이지입니다. 이 화면이 자동으로 다시 시도합니다.", true},
    {web::status::bad_request, "BAD_REQUEST",
     "This address is ambiguous: servers read it in different ways. Write its path without \".\" and \"..\" segments, "
     "backslashes, doubled slashes and unnecessary escapes.",
     "서버마다 다르게 해석할 수 있는 주소입니다. 경로에서 \".\", \"..\", 역슬래시, 연속된 슬래시, 불필요한 이스케이프를 빼고 다시 시도해 주세요.",
     false},
    {web::status::request_header_fields_too_large, "HEADER_TOO_LARGE",
     "The request's header is too large. Delete this site's cookies, or shorten the address, and try again.",
     "요청 헤더가 너무 큽니다. 이 사이트의 쿠키를 삭제하거나 주소를 줄인 뒤 다시 시도해 주세요.", false},
    {web::status::forbidden, "CLIENT_BLOCKED",
     "The organiser has blocked this device or network for a while. Contact the organiser to have the block lifted.",
     "주최자가 이 기기 또는 네트워크의 이용을 잠시 제한했습니다. 제한을 풀려면 주최자에게 문의해 주세요.", false},
    {web::status::forbidden, "FORBIDDEN",
     "Your visit is in use on too many devices at once. Try again in two minutes, or delete this site's cookies to get a "
     "visit of your own.",
     "같은 입장 권한이 너무 많은 기기에서 동시에 사용되고 있습니다. 2분 뒤에 다시 시도하거나, 이 사이트의 쿠키를 삭제하고 새로 입장해 주세요.",
     false},
};

static_assert(std::size(all_words) == static_cast<std::size_t>(trouble::overshared) + 1);

constexpr unsigned retry_seconds = 5;

/// The nodes, which have the sheets of the waiting page, may be away.
constexpr std::string_view look =
    "body{font:16px/1.5 system-ui,sans-serif;margin:0;padding:2em 1em;background:#f1f5f5;color:#10242a}"
    "main{max-width:34em;margin:auto}section{background:#fff;border-radius:12px;padding:1em 1.2em}"
    "@media(prefers-color-scheme:dark){body{background:#10191b;color:#e6eeee}section{background:#1b2729}}";

std::string page(const words& w, bool is_korean) {
  auto title = w.comes_back ? std::string{is_korean ? "잠시만 기다려 주세요" : "One moment"}
                            : std::string{is_korean ? "전달되지 않았습니다" : "This was not passed on"};
  return std::string{"<!doctype html><html lang=\""} + (is_korean ? "ko" : "en") +
         "\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
         "<meta name=\"color-scheme\" content=\"light dark\"><title>" +
         title + "</title><style>" + std::string{look} + "</style>" +
         "</head><body><main id=\"main\"><div class=\"view view-plain\"><h1>" + title +
         "</h1><section class=\"card\"><p>" + std::string{is_korean ? w.korean : w.english} +
         "</p></section></div></main></body></html>";
}

void write_problem(web::response<web::string_body>& r, std::string_view code, std::string_view detail,
                   std::uint64_t retry_ms, std::optional<std::uint64_t> position) {
  r.set(web::field::content_type, "application/problem+json");
  json::json_writer out{r.body()};
  out.begin_object().field("type", "urn:sluice:problem:" + std::string{code}).field("title", text_of(r.reason()));
  out.field("status", static_cast<unsigned>(r.result_int())).field("detail", detail).field("code", code);
  if (position)
    out.field("position", *position);
  if (retry_ms > 0)
    out.field("retryAfterMs", retry_ms);
  out.end_object();
}

} // namespace

web::response<web::string_body> answer_for(trouble t, const web::request_header<web::fields>& h) {
  const auto& w = all_words[static_cast<std::size_t>(t)];
  web::response<web::string_body> r{w.status, 11};
  if (w.comes_back)
    r.set(web::field::retry_after, std::to_string(retry_seconds));
  r.set(web::field::cache_control, "no-store");
  if (is_browser(h)) {
    auto wished = std::string_view{h[web::field::accept_language].data(), h[web::field::accept_language].size()};
    r.set(web::field::content_type, "text/html; charset=utf-8");
    if (w.comes_back && is_safe(h.method()))
      r.set("Refresh", std::to_string(retry_seconds));
    r.body() = page(w, wished.find("ko") < wished.find("en"));
    return r;
  }
  write_problem(r, w.code, w.english, w.comes_back ? retry_seconds * 1'000 : 0, {});
  return r;
}

web::response<web::string_body> too_early(std::uint64_t position, std::uint64_t retry_ms) {
  web::response<web::string_body> r{web::status::too_many_requests, 11};
  r.set(web::field::cache_control, "no-store");
  write_problem(
      r, "NOT_ADMITTED",
      "The turn has not come yet, so the request was not forwarded: send it again after Retry-After, with the "
      "X-Queue-Token of this response.",
      retry_ms, position > 0 ? std::optional{position} : std::nullopt);
  return r;
}

web::response<web::string_body> to_waiting_page(const web::request_header<web::fields>& h, std::string_view event,
                                                bool keeps_fragment) {
  constexpr std::size_t longest = 2'000; // nodes take lines of 8 KiB, and an escaped byte is three
  auto to = fully_percent_encoded(h.target().size() <= longest ? text_of(h.target()) : "/");
  web::response<web::string_body> r{web::status::found, 11};
  auto fragment = keeps_fragment ? std::string{} : "#/event/" + std::string{event};
  r.set(web::field::location, std::string{line_path} + "?event=" + std::string{event} + "&to=" + to + fragment);
  r.set(web::field::cache_control, "no-store");
  r.set("X-Robots-Tag", "noindex");
  return r;
}

web::response<web::string_body> not_ready(std::string_view reason) {
  web::response<web::string_body> r{web::status::service_unavailable, 11};
  r.set(web::field::content_type, "application/json");
  r.set(web::field::cache_control, "no-store");
  r.set(web::field::retry_after, "1");
  json::json_writer out{r.body()};
  out.begin_object().field("ready", false).key("reasons").begin_array().string(reason).end_array();
  out.key("warnings").begin_array().end_array().key("findings").begin_array().end_array().end_object();
  return r;
}

} // namespace sluice::gate
