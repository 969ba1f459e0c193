#include "api/http/public/plain_page.hpp"

#include "base/core/text/markup.hpp"
#include "base/i18n/language.hpp"
#include "base/json/times.hpp"
#include "base/net/way_back.hpp"
#include "formats/languages/event_languages.hpp"
#include "formats/tickets/locale_format.hpp"

#include <algorithm>
#include <utility>

namespace sluice::http::routes {

using i18n::msg;

std::string root_for(const call& c) {
  std::string root;
  for (auto depth = std::count(c.req.path.begin(), c.req.path.end(), '/'); depth > 1; --depth)
    root += "../";
  return root;
}

namespace {

const domain::event_definition& event_of_page(const call& c) {
  static const domain::event_definition none;
  return c.plan ? c.plan->definition() : none;
}

i18n::translator words_for(const call& c) {
  const auto& event = event_of_page(c);
  auto wished = std::string{net::own_parameter(c.req.query, "lang")} + ',' + c.req.accept_language;
  return languages::translator_for(event, languages::chosen_for(event, languages::stage::queue, wished),
                                   c.plan ? languages::wording_of(event) : "");
}

} // namespace

plain_page::plain_page(const call_ptr& c) : call_{c}, words_{words_for(*c)} {}

const std::string& plain_page::name(const std::string& original) const {
  return languages::local_name(event_of_page(*call_), words_.language(), original);
}

std::string plain_page::number(std::uint64_t value) const {
  return event_of_page(*call_).languages.empty() ? std::to_string(value) : i18n::number_text(words_.language(), value);
}

std::string plain_page::time(wall_time t, const std::string& time_zone) const {
  return tickets::format_time(t, time_zone, words_.language(), tickets::zone_label::shown);
}

plain_page& plain_page::link(std::string_view address, std::string_view text) {
  return add(R"(<p><a class="button" href=")" + markup_escaped(address) + "\">" + markup_escaped(text) + "</a></p>");
}

plain_page& plain_page::add(std::string_view html) {
  body_ += html;
  return *this;
}

plain_page& plain_page::paragraph(std::string_view text) {
  return add("<p>" + markup_escaped(text) + "</p>");
}

plain_page& plain_page::fact(std::string_view name, std::string_view value) {
  return add("<div><dt>" + markup_escaped(name) + "</dt><dd>" + markup_escaped(value) + "</dd></div>");
}

void plain_page::answer(bridge& b, std::string_view title, unsigned refresh_seconds, net::response r) const {
  r.content_type = "text/html; charset=utf-8";
  r.body = "<!doctype html><html " + i18n::language_attributes(words_.language()) +
           "><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
           "<meta name=\"color-scheme\" content=\"light dark\"><title>" +
           markup_escaped(title) + "</title>";
  for (const auto* sheet : {"base", "controls", "views"})
    r.body += "<link rel=\"stylesheet\" href=\"" + root_for(*call_) + "pages/" + sheet + ".css\">";
  r.body += "</head><body>";
  if (b.services().node.is_test)
    r.body += "<aside class=\"banner test\">" + markup_escaped(say(msg("This is a test site."))) + "</aside>";
  r.body += "<main id=\"main\"><div class=\"view view-plain\"><h1>" + markup_escaped(title) +
            "</h1><section class=\"card\">" + body_ + "</section></div></main>" + footer() + "</body></html>";
  if (refresh_seconds > 0)
    r.field("Refresh", std::to_string(refresh_seconds));
  r.field("X-Content-Type-Options", "nosniff").field("Referrer-Policy", "no-referrer");
  r.field("Vary", "Accept-Language").field("X-Robots-Tag", "noindex");
  r.field("Content-Security-Policy", "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; "
                                     "form-action 'self'; frame-ancestors 'none'");
  b.answer(call_, std::move(r));
}

std::string plain_page::footer() const {
  auto html = organiser_html();
  std::string links;
  for (const auto& other : languages::offered_by(event_of_page(*call_), languages::stage::queue))
    if (has_language_switch_ && other != words_.language())
      links += (links.empty() ? "<a " : " · <a ") + i18n::language_attributes(other) + " href=\"" +
               net::link_query(call_->req.query, other) + "\">" + i18n::language_name(other) + "</a>";
  html += links.empty() ? "" : "<p>" + links + "</p>";
  return html.empty() ? html : "<footer class=\"foot\">" + html + "</footer>";
}

std::string plain_page::organiser_html() const {
  if (!call_->plan)
    return {};
  const auto& event = call_->plan->definition();
  const auto& seller = event.seller;
  std::string html;
  auto add_line = [&html](const std::string& text) { html += text.empty() ? "" : markup_escaped(text) + "<br>"; };
  add_line(seller.legal.empty() ? event.organiser.name : "");
  std::ranges::for_each(seller.legal, add_line);
  add_line(seller.email);
  add_line(seller.phone);
  const auto links = {std::pair{&seller.terms, say(msg("Terms and conditions"))},
                      std::pair{&seller.privacy, say(msg("Privacy notice"))}};
  for (const auto& [url, text] : links)
    if (!url->empty())
      html.append("<a href=\"")
          .append(markup_escaped(*url))
          .append("\">")
          .append(markup_escaped(text))
          .append("</a><br>");
  return html.empty() ? html : "<address>" + html + "</address>";
}

} // namespace sluice::http::routes
