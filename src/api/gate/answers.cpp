#include "api/gate/answers.hpp"

#include "api/gate/settings.hpp"
#include "base/core/gate_cookies.hpp"
#include "base/core/text/markup.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/i18n/translator.hpp"
#include "base/json/document.hpp"
#include "base/net/way_back.hpp"

#include <iterator>
#include <optional>

namespace sluice::gate {

using i18n::msg;

namespace {

/// What the visitor can do next.
enum class way_on : std::uint8_t { front_page, retry, check_first, queue, queue_and_resend };

struct words {
  web::status status;
  std::string_view code;
  i18n::message text;
  way_on next = way_on::front_page;
};

constexpr words all_words[] = {
    {web::status::service_unavailable, "SITE_AWAY", msg("The site does not answer at the moment."), way_on::retry},
    {web::status::service_unavailable, "SITE_AWAY",
     msg("The site did not answer in time, and may have got what you sent. Check that before you send it again."),
     way_on::check_first},
    {web::status::forbidden, "NOT_ADMITTED",
     msg("You have not been admitted, or your visit has ended, so what you sent was not passed on. Keep this tab open, and join the line in a new one. When you are in, reload this tab to send it again."),
     way_on::queue_and_resend},
    {web::status::service_unavailable, "NODE_NOT_READY",
     msg("The line in front of this site does not answer at the moment."), way_on::retry},
    {web::status::service_unavailable, "TOO_MANY_CONNECTIONS", msg("Too many people are here at once."), way_on::retry},
    {web::status::bad_request, "IDEMPOTENCY_KEY_MISSING",
     msg("A request that waits for its turn and changes something needs an Idempotency-Key.")},
    {web::status::conflict, "IDEMPOTENCY_KEY_IN_USE",
     msg("A request with this Idempotency-Key waits already, or was passed on to the site: ask the site what became of it.")},
    {web::status::payload_too_large, "BODY_TOO_LARGE",
     msg("A request that waits for its turn can have 64 KiB at most: claim the turn first, then send it.")},
    {web::status::bad_request, "BAD_REQUEST", msg("This is not a valid HTTP request.")},
    {web::status::not_found, "NOT_FOUND", msg("There is nothing at this address.")},
    {web::status::service_unavailable, "EVENT_UNKNOWN", msg("This part of the site is not open yet."), way_on::retry},
    {web::status::bad_request, "BAD_REQUEST",
     msg("This address is ambiguous: servers read it in different ways. Write its path without \".\" and \"..\" segments, backslashes, doubled slashes and unnecessary escapes.")},
    {web::status::request_header_fields_too_large, "HEADER_TOO_LARGE",
     msg("The request's header is too large. Delete this site's cookies, or shorten the address, and try again.")},
    {web::status::forbidden, "CLIENT_BLOCKED",
     msg("The organiser has blocked this device or network for a while. Contact the organiser to have the block lifted.")},
    {web::status::forbidden, "FORBIDDEN",
     msg("Your visit is in use on too many devices at once. Try again in two minutes, or delete this site's cookies to get a visit of your own.")},
    {web::status::forbidden, "FORBIDDEN",
     msg("This staff link is incomplete, or no longer valid. Ask the site's administrator for a new one.")},
    {web::status::too_many_requests, "NOT_ADMITTED", msg("Visitors have to wait for their turn at the moment."),
     way_on::queue},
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
  i18n::message title;
  i18n::message advice{};
  i18n::message link{};  // empty: the advice is the way on
  std::string address{}; // of the link; needs no escaping
  bool opens_tab = false;
};

notice notice_for(way_on next, const head& h, std::string_view event) {
  constexpr auto not_sent = msg("This was not passed on");
  constexpr auto patience = msg("One moment");
  constexpr auto front_page = msg("Go to the front page");
  constexpr auto join = msg("Join the line");
  switch (next) {
  case way_on::retry:
    if (is_safe(h.method()))
      return {patience, msg("This page tries again by itself.")};
    return {not_sent, msg("The site did not get what you sent. Reload this page in a moment to send it again.")};
  case way_on::check_first:
    return {msg("No answer"), {}, msg("Open the site in a new tab"), "/", true};
  case way_on::queue:
    return {msg("There is a line"), {}, join, waiting_page_for(event, text_of(h.target()))};
  case way_on::queue_and_resend:
    return {not_sent, {}, join, waiting_page_for(event, "/"), true};
  case way_on::front_page:
    break;
  }
  return {is_safe(h.method()) ? msg("This page cannot be shown") : not_sent, {}, front_page, "/"};
}

/// The nodes, which have the sheets of the waiting page, may be away.
constexpr std::string_view look =
    "body{font:16px/1.5 system-ui,sans-serif;margin:0;padding:2em 1em;background:#f1f5f5;color:#10242a}"
    ":lang(ko){word-break:keep-all}"
    "main{max-width:34em;margin:auto}section{background:#fff;border-radius:12px;padding:1em 1.2em}"
    "a{color:inherit;font-weight:600;display:inline-block;padding:.6em 0}"
    "@media(prefers-color-scheme:dark){body{background:#10191b;color:#e6eeee}section{background:#1b2729}}";

/// If the URL has a fragment, browsers take `Refresh` for a jump within the page.
std::string reload_script(unsigned seconds) {
  return "<script>location.hash&&setTimeout(()=>location.reload()," + std::to_string(seconds * 1'000) + ")</script>";
}

std::string page(const words& w, const notice& n, const i18n::translator& t, const std::string& script) {
  auto say = [&t](const i18n::message& m) { return markup_escaped(t(m)); };
  auto text = "<p>" + say(w.text) + (n.advice.id.empty() ? "" : ' ' + say(n.advice)) + "</p>";
  if (!n.link.id.empty())
    text += "<p><a rel=\"nofollow\" href=\"" + n.address + (n.opens_tab ? "\" target=\"_blank\">" : "\">") +
            say(n.link) + "</a></p>";
  return "<!doctype html><html " + i18n::language_attributes(t.language()) +
         "><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
         "<meta name=\"color-scheme\" content=\"light dark\"><title>" +
         say(n.title) + "</title><style>" + std::string{look} +
         "</style></head><body><main id=\"main\"><div class=\"view view-plain\"><h1>" + say(n.title) +
         "</h1><section class=\"card\">" + text + "</section></div></main>" + script + "</body></html>";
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
                                           const site_languages& languages, std::string_view event) {
  const auto& w = all_words[static_cast<std::size_t>(t)];
  web::response<web::string_body> r{w.status, 11};
  auto retry = retry_seconds(w.next);
  if (retry > 0)
    r.set(web::field::retry_after, std::to_string(retry));
  r.set(web::field::cache_control, "no-store");
  if (is_browser(h)) {
    auto wished = std::string_view{h[web::field::accept_language].data(), h[web::field::accept_language].size()};
    r.set(web::field::content_type, "text/html; charset=utf-8");
    bool refreshes = w.next == way_on::retry && is_safe(h.method());
    if (refreshes)
      r.set("Refresh", std::to_string(retry));
    auto target = text_of(h.target());
    auto query = target.find('?') == std::string_view::npos ? "" : target.substr(target.find('?') + 1);
    auto picked = std::string{net::own_parameter(query, "lang")};
    auto chosen = languages.choose(event, picked.empty() ? std::string{wished} : picked.append(",").append(wished));
    r.body() = page(w, notice_for(w.next, h, event), i18n::translator{chosen->tag, {}, chosen->messages},
                    refreshes ? reload_script(retry) : "");
    return r;
  }
  bool is_lost = w.next == way_on::retry && !is_safe(h.method());
  write_problem(r, w.code, std::string{w.text.id} + (is_lost ? " The site did not get what you sent." : ""),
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

web::response<web::string_body> to_waiting_page(const web::request_header<web::fields>& h, std::string_view event) {
  auto r = redirect_to(waiting_page_for(event, text_of(h.target())));
  r.set("X-Robots-Tag", "noindex");
  return r;
}

web::response<web::string_body> redirect_to(const std::string& address) {
  web::response<web::string_body> r{web::status::found, 11};
  r.set(web::field::location, address);
  r.set(web::field::cache_control, "no-store");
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
