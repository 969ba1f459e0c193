#include "api/http/public/page_languages.hpp"

#include "api/http/public/shared_answers.hpp"
#include "base/core/text/markup.hpp"
#include "base/core/text/text_id.hpp"
#include "base/i18n/built_in.hpp"
#include "base/i18n/language.hpp"
#include "base/i18n/page_messages.hpp"
#include "base/net/way_back.hpp"
#include "formats/languages/event_languages.hpp"
#include "platform/views/gzip.hpp"

#include <absl/strings/str_split.h>

namespace sluice::http::routes {

using i18n::msg;

namespace {

std::string messages_document(const domain::event_definition& event, const std::string& language,
                              std::string_view part) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("language", language);
  if (auto own = std::ranges::find(event.languages, language, &domain::event_language::tag);
      own != event.languages.end())
    w.field("version", own->messages_digest);
  w.key("languages").begin_array();
  for (const auto& listed : event.languages)
    w.string(listed.tag);
  i18n::write_page_messages(w.end_array().key("messages"), languages::translator_for(event, language), part);
  w.end_object();
  return text;
}

const domain::event_definition& definition_or_none(const std::shared_ptr<const views::plan_view>& plan) {
  static const domain::event_definition none;
  return plan ? plan->definition() : none;
}

std::shared_ptr<const views::plan_view> plan_named(bridge& b, std::string_view id) {
  auto event = is_valid_name(id) ? b.services().models.find(std::string{id}) : nullptr;
  return event ? event->plan() : nullptr;
}

} // namespace

std::string fallback_card(bridge& b, const call& c, bool is_cacheable) {
  auto id = net::own_parameter(c.req.query, "event");
  auto plan = is_cacheable ? nullptr : plan_named(b, id);
  const auto& event = definition_or_none(plan);
  auto tags = languages::offered_by(event, languages::stage::queue);
  if (!event.languages.empty())
    tags = {languages::chosen_for(event, languages::stage::queue, c.req.accept_language)};
  std::string html;
  std::string label;
  for (const auto& tag : tags) {
    auto t = languages::translator_for(event, tag);
    auto attributes = i18n::language_attributes(tag);
    html += "<p " + attributes + ">" + markup_escaped(t(msg("This page's scripts are not running."))) + "</p>";
    auto text = markup_escaped(t(msg("Continue without JavaScript")));
    label.append(label.empty() ? "" : "<br>")
        .append(tag == "en" ? text : ("<span " + attributes).append(">").append(text).append("</span>"));
  }
  return html + R"(<p class="actions"><a class="button" href="plain)" +
         (is_valid_name(id) ? '/' + std::string{id} : "") + net::link_query(c.req.query) + "\"><span>" + label +
         "</span></a></p>";
}

void answer_messages(bridge& b, const call_ptr& c, std::string_view name) {
  constexpr std::string_view extension = ".json";
  auto stem = name.ends_with(extension) ? name.substr(0, name.size() - extension.size()) : "";
  std::vector<std::string> fields = absl::StrSplit(std::string{stem}, absl::MaxSplits('.', 4)); // an id may have dots
  bool is_of_event = fields.size() == 5;
  auto plan = is_of_event ? plan_named(b, fields[4]) : nullptr;
  if ((is_of_event ? !plan : fields.size() != 3) || !i18n::is_page_part(fields[1]))
    return b.fail(c, errc::not_found, "there is no such part of a catalogue, or no such event");
  const auto& event = definition_or_none(plan);
  auto language =
      plan ? languages::chosen_for(event, languages::stage::queue, fields[2]) : i18n::canonical_tag(fields[2]);
  if (language.empty() || (!plan && !i18n::is_built_in(language)))
    return b.fail(c, errc::not_found, "there is no catalogue in this language");
  bool is_gzip = accepts_gzip(c->req);
  auto build = [&] { // the cache's own compression is too weak for the waiting page's budget
    auto text = messages_document(event, language, fields[1]);
    return is_gzip ? views::gzipped(text, views::gzip_effort::normal) : text;
  };
  auto key = event.id + "/messages/" + fields[1] + '/' + language + (is_gzip ? "/gzip" : "");
  auto body = b.services().responses.get({key, plan, no_revision, build});
  auto r = conditional_response(c->req, body->tag(), is_gzip, [&] { return net::shared_bytes{body->bytes(), body}; });
  r.field("Cache-Control", "public, max-age=60, stale-while-revalidate=86400").field("Vary", "Accept-Encoding");
  r.field("Access-Control-Allow-Origin", "*").field("X-Content-Type-Options", "nosniff"); // for embed.js
  b.answer(c, std::move(r));
}

} // namespace sluice::http::routes
