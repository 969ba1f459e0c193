#include "api/http/public/plain_page.hpp"

#include "base/json/times.hpp"
#include "base/net/way_back.hpp"

#include <algorithm>
#include <utility>

namespace sluice::http::routes {

std::string html_escaped(std::string_view text) {
  std::string html;
  for (char c : text)
    switch (c) {
    case '<':
      html += "&lt;";
      break;
    case '>':
      html += "&gt;";
      break;
    case '&':
      html += "&amp;";
      break;
    case '"':
      html += "&quot;";
      break;
    default:
      html += c;
    }
  return html;
}

std::string root_for(const call& c) {
  std::string root;
  for (auto depth = std::count(c.req.path.begin(), c.req.path.end(), '/'); depth > 1; --depth)
    root += "../";
  return root;
}

plain_page::plain_page(const call_ptr& c) : call_{c} {
  auto wished = std::string{net::own_parameter(c->req.query, "lang")} + ',' + c->req.accept_language;
  is_korean_ = wished.find("ko") < wished.find("en");
}

std::string plain_page::time(wall_time t, const std::string& time_zone) const {
  return is_korean_ ? json::local_digits(t, time_zone) : json::local_text(t, time_zone);
}

plain_page& plain_page::add(std::string_view html) {
  body_ += html;
  return *this;
}

plain_page& plain_page::paragraph(std::string_view text) {
  return add("<p>" + html_escaped(text) + "</p>");
}

plain_page& plain_page::fact(std::string_view name, std::string_view value) {
  return add("<div><dt>" + html_escaped(name) + "</dt><dd>" + html_escaped(value) + "</dd></div>");
}

void plain_page::answer(bridge& b, std::string_view title, unsigned refresh_seconds, net::response r) const {
  r.content_type = "text/html; charset=utf-8";
  r.body = "<!doctype html><html lang=\"" + std::string{say("en", "ko")} +
           "\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
           "<meta name=\"color-scheme\" content=\"light dark\"><title>" +
           html_escaped(title) + "</title>";
  for (const auto* sheet : {"base", "controls", "views"})
    r.body += "<link rel=\"stylesheet\" href=\"" + root_for(*call_) + "pages/" + sheet + ".css\">";
  r.body += "</head><body><main id=\"main\"><div class=\"view view-plain\"><h1>" + html_escaped(title) +
            "</h1><section class=\"card\">" + body_ + "</section></div></main>" + language_switch() + "</body></html>";
  if (refresh_seconds > 0)
    r.field("Refresh", std::to_string(refresh_seconds));
  r.field("X-Content-Type-Options", "nosniff").field("Referrer-Policy", "no-referrer");
  r.field("Vary", "Accept-Language").field("X-Robots-Tag", "noindex");
  r.field("Content-Security-Policy", "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; "
                                     "form-action 'self'; frame-ancestors 'none'");
  b.answer(call_, std::move(r));
}

std::string plain_page::language_switch() const {
  if (!has_language_switch_)
    return {};
  std::string other{say("ko", "en")};
  return "<footer class=\"foot\"><p><a lang=\"" + other + "\" href=\"" + net::link_query(call_->req.query, other) +
         "\">" + std::string{say("한국어", "English")} + "</a></p></footer>";
}

} // namespace sluice::http::routes
