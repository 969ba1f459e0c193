#include "api/gate/answers.hpp"

#include "api/gate/settings.hpp"
#include "base/core/gate_cookies.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/json/document.hpp"
#include "base/net/way_back.hpp"

#include <iterator>
#include <optional>

namespace sluice::gate {

namespace {

struct phrase {
  std::string_view english;
  std::string_view korean;
};

/// What the visitor can do next.
enum class way_on : std::uint8_t { front_page, retry, check_first, queue, queue_and_resend };

struct words {
  web::status status;
  std::string_view code;
  std::string_view english;
  std::string_view korean;
  way_on next = way_on::front_page;
};

constexpr words all_words[] = {
    {web::status::service_unavailable, "SITE_AWAY", "The site does not answer at the moment.",
     "지금 사이트가 응답하지 않습니다.", way_on::retry},
    {web::status::service_unavailable, "SITE_AWAY",
     "The site did not answer in time, and may have got what you sent. Check that before you send it again.",
     "사이트가 제때 응답하지 않았지만 보내신 내용은 전달되었을 수 있습니다. 다시 보내기 전에 먼저 확인해 주세요.",
     way_on::check_first},
    {web::status::forbidden, "NOT_ADMITTED",
     "You have not been admitted, or your visit has ended, so what you sent was not passed on. Keep this tab open, and "
     "join the line in a new one. When you are in, reload this tab to send it again.",
     "아직 입장하지 않았거나 방문 시간이 끝나 보내신 내용이 전달되지 않았습니다. 이 탭은 열어 두고 새 탭에서 줄을 서 주세요. "
     "입장한 뒤 이 탭을 새로 고치면 다시 보낼 수 있습니다.",
     way_on::queue_and_resend},
    {web::status::service_unavailable, "NODE_NOT_READY",
     "The line in front of this site does not answer at the moment.", "지금 대기열이 응답하지 않습니다.",
     way_on::retry},
    {web::status::service_unavailable, "TOO_MANY_CONNECTIONS", "Too many people are here at once.",
     "지금 접속한 사람이 너무 많습니다.", way_on::retry},
    {web::status::bad_request, "IDEMPOTENCY_KEY_MISSING",
     "A request that waits for its turn and changes something needs an Idempotency-Key.",
     "차례를 기다리는 변경 요청에는 Idempotency-Key가 필요합니다."},
    {web::status::conflict, "IDEMPOTENCY_KEY_IN_USE",
     "A request with this Idempotency-Key waits already, or was passed on to the site: ask the site what became of it.",
     "같은 Idempotency-Key의 요청이 이미 대기 중이거나 전달되었습니다. 결과는 사이트에서 확인하세요."},
    {web::status::payload_too_large, "BODY_TOO_LARGE",
     "A request that waits for its turn can have 64 KiB at most: claim the turn first, then send it.",
     "차례를 기다리는 요청은 64KiB를 넘을 수 없습니다. 먼저 차례를 받은 뒤 보내세요."},
    {web::status::bad_request, "BAD_REQUEST", "This is not a valid HTTP request.", "전달할 수 없는 요청입니다."},
    {web::status::not_found, "NOT_FOUND", "There is nothing at this address.", "이 주소에는 아무것도 없습니다."},
    {web::status::service_unavailable, "EVENT_UNKNOWN", "This part of the site is not open yet.",
     "아직 이용할 수 없는 페이지입니다.", way_on::retry},
    {web::status::bad_request, "BAD_REQUEST",
     "This address is ambiguous: servers read it in different ways. Write its path without \".\" and \"..\" segments, "
     "backslashes, doubled slashes and unnecessary escapes.",
     "서버마다 다르게 해석할 수 있는 주소입니다. 경로에서 \".\", \"..\", 역슬래시, 연속된 슬래시, 불필요한 이스케이프를 빼고 다시 시도해 주세요."},
    {web::status::request_header_fields_too_large, "HEADER_TOO_LARGE",
     "The request's header is too large. Delete this site's cookies, or shorten the address, and try again.",
     "요청 헤더가 너무 큽니다. 이 사이트의 쿠키를 삭제하거나 주소를 줄인 뒤 다시 시도해 주세요."},
    {web::status::forbidden, "CLIENT_BLOCKED",
     "The organiser has blocked this device or network for a while. Contact the organiser to have the block lifted.",
     "주최자가 이 기기 또는 네트워크의 이용을 잠시 제한했습니다. 제한을 풀려면 주최자에게 문의해 주세요."},
    {web::status::forbidden, "FORBIDDEN",
     "Your visit is in use on too many devices at once. Try again in two minutes, or delete this site's cookies to get a "
     "visit of your own.",
     "같은 입장 권한이 너무 많은 기기에서 동시에 사용되고 있습니다. 2분 뒤에 다시 시도하거나, 이 사이트의 쿠키를 삭제하고 새로 입장해 주세요."},
    {web::status::forbidden, "FORBIDDEN",
     "This staff link is incomplete, or no longer valid. Ask the site's administrator for a new one.",
     "직원용 링크가 잘렸거나 더 이상 유효하지 않습니다. 사이트 관리자에게 새 링크를 요청해 주세요."},
    {web::status::too_many_requests, "NOT_ADMITTED", "Visitors have to wait for their turn at the moment.",
     "지금은 차례를 기다린 뒤 입장할 수 있습니다.", way_on::queue},
};

static_assert(std::size(all_words) == static_cast<std::size_t>(trouble::queue_first) + 1);

/// 0: trying again does not help.
unsigned retry_seconds(way_on next) {
  return next == way_on::retry || next == way_on::check_first ? 5 : next == way_on::queue ? 120 : 0;
}

std::string waiting_page_for(std::string_view event, const std::string& target) {
  constexpr std::size_t longest = 6'000; // nodes take lines of 8 KiB
  auto to = fully_percent_encoded(target);
  return std::string{line_path} + "?event=" + std::string{event} + "&to=" + (to.size() <= longest ? to : "%2F");
}

/// A page that the gate writes itself.
struct notice {
  phrase title;
  phrase advice{};
  phrase link{};         // empty: the advice is the way on
  std::string address{}; // of the link; needs no escaping
  bool opens_tab = false;
};

notice notice_for(way_on next, const head& h, std::string_view event) {
  constexpr phrase not_sent{"This was not passed on", "전달되지 않았습니다"};
  constexpr phrase patience{"One moment", "잠시만 기다려 주세요"};
  constexpr phrase front_page{"Go to the front page", "첫 화면으로 가기"};
  constexpr phrase join{"Join the line", "줄 서기"};
  switch (next) {
  case way_on::retry:
    if (is_safe(h.method()))
      return {patience, {"This page tries again by itself.", "이 화면이 자동으로 다시 시도합니다."}};
    return {not_sent,
            {"The site did not get what you sent. Reload this page in a moment to send it again.",
             "보내신 내용이 전달되지 않았습니다. 잠시 후 이 화면을 새로 고치면 다시 보낼 수 있습니다."}};
  case way_on::check_first:
    return {{"No answer", "응답이 없습니다"}, {}, {"Open the site in a new tab", "새 탭에서 사이트 열기"}, "/", true};
  case way_on::queue:
    return {{"There is a line", "대기열이 있습니다"}, {}, join, waiting_page_for(event, text_of(h.target()))};
  case way_on::queue_and_resend:
    return {not_sent, {}, join, waiting_page_for(event, "/"), true};
  case way_on::front_page:
    break;
  }
  return {is_safe(h.method()) ? phrase{"This page cannot be shown", "이 페이지를 표시할 수 없습니다"} : not_sent,
          {},
          front_page,
          "/"};
}

/// The nodes, which have the sheets of the waiting page, may be away.
constexpr std::string_view look =
    "body{font:16px/1.5 system-ui,sans-serif;word-break:keep-all;margin:0;padding:2em 1em;background:#f1f5f5;color:#10242a}"
    "main{max-width:34em;margin:auto}section{background:#fff;border-radius:12px;padding:1em 1.2em}"
    "a{color:inherit;font-weight:600;display:inline-block;padding:.6em 0}"
    "@media(prefers-color-scheme:dark){body{background:#10191b;color:#e6eeee}section{background:#1b2729}}";

std::string page(const words& w, const notice& n, bool is_korean) {
  auto say = [is_korean](const phrase& p) { return std::string{is_korean ? p.korean : p.english}; };
  auto text = "<p>" + say({w.english, w.korean}) + (n.advice.english.empty() ? "" : ' ' + say(n.advice)) + "</p>";
  if (!n.link.english.empty())
    text += "<p><a rel=\"nofollow\" href=\"" + n.address + (n.opens_tab ? "\" target=\"_blank\">" : "\">") +
            say(n.link) + "</a></p>";
  return "<!doctype html><html lang=\"" + say({"en", "ko"}) +
         "\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
         "<meta name=\"color-scheme\" content=\"light dark\"><title>" +
         say(n.title) + "</title><style>" + std::string{look} +
         "</style></head><body><main id=\"main\"><div class=\"view view-plain\"><h1>" + say(n.title) +
         "</h1><section class=\"card\">" + text + "</section></div></main></body></html>";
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

web::response<web::string_body> answer_for(trouble t, const web::request_header<web::fields>& h,
                                           std::string_view event) {
  const auto& w = all_words[static_cast<std::size_t>(t)];
  web::response<web::string_body> r{w.status, 11};
  auto retry = retry_seconds(w.next);
  if (retry > 0)
    r.set(web::field::retry_after, std::to_string(retry));
  r.set(web::field::cache_control, "no-store");
  if (is_browser(h)) {
    auto wished = std::string_view{h[web::field::accept_language].data(), h[web::field::accept_language].size()};
    r.set(web::field::content_type, "text/html; charset=utf-8");
    if (w.next == way_on::retry && is_safe(h.method()))
      r.set("Refresh", std::to_string(retry));
    r.body() = page(w, notice_for(w.next, h, event), wished.find("ko") < wished.find("en"));
    return r;
  }
  bool is_lost = w.next == way_on::retry && !is_safe(h.method());
  write_problem(r, w.code, std::string{w.english} + (is_lost ? " The site did not get what you sent." : ""),
                std::uint64_t{retry} * 1'000, {});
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
  web::response<web::string_body> r{web::status::found, 11};
  auto fragment = keeps_fragment ? std::string{} : "#/event/" + std::string{event};
  r.set(web::field::location, waiting_page_for(event, text_of(h.target())) + fragment);
  r.set(web::field::cache_control, "no-store");
  r.set("X-Robots-Tag", "noindex");
  return r;
}

web::response<web::string_body> with_staff_pass(std::string_view secret) {
  constexpr std::chrono::seconds lifetime = std::chrono::days{30};
  web::response<web::string_body> r{web::status::see_other, 11};
  r.set(web::field::location, "/");
  r.set(web::field::set_cookie, std::string{gate_staff_cookie} + '=' + std::string{secret} +
                                    std::string{gate_cookie_attributes} +
                                    "; Max-Age=" + std::to_string(lifetime.count()));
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
