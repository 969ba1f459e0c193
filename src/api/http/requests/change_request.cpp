#include "api/http/requests/change_request.hpp"

#include "api/http/feed_calls.hpp"
#include "api/http/requests/request_parsing.hpp"
#include "platform/views/json/change_view.hpp"
#include "services/delivery/delivery_policy.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

std::optional<domain::override_set> read_overrides(json::object_reader& r) {
  const auto* given = r.take("overrides", json::document::kind::array);
  if (given == nullptr)
    return std::nullopt;
  domain::override_set overrides;
  for (const auto& word : given->items) {
    const auto* name = std::ranges::find(domain::override_names, word.text, &domain::override_name::word);
    if (name == domain::override_names.end()) {
      r.fail("overrides", "must be a list of these: " + text_of(domain::override_set::all()));
      break;
    }
    overrides.*name->flag = true;
  }
  return overrides;
}

} // namespace

bool is_preview(const call_ptr& c) {
  return std::string_view{c->matched->pattern}.ends_with("/preview");
}

std::string read_reason(json::object_reader& r, bool is_required) {
  const auto* given = r.take("reason", json::document::kind::string, is_required);
  if (given == nullptr)
    return {};
  const auto& reason = given->text;
  if ((is_required && reason.find_first_not_of(' ') == std::string::npos) || reason.size() > domain::reason_max)
    r.fail("reason", "must say why, for the audit log, in at most 500 bytes");
  else if (auto odd = control_in(reason))
    r.fail("reason", complaint_about(*odd));
  return reason;
}

std::optional<std::uint64_t> read_expectation(json::object_reader& r, const call_ptr& c) {
  const auto* given = r.take("expect", json::document::kind::string);
  auto expected = given != nullptr ? views::expectation_from(given->text) : std::nullopt;
  if (given != nullptr && !expected)
    r.fail("expect", "must be the `expect` of this change's preview");
  return is_preview(c) ? std::nullopt : expected;
}

domain::change_terms read_change_terms(json::object_reader& r, const call_ptr& c, change_fields fields) {
  domain::change_terms terms{.expected = read_expectation(r, c)};
  if (fields.overrides)
    terms.overrides = read_overrides(r);
  if (fields.returns)
    r.read("keepOffSale", terms.keeps_off_sale).read("paidOut", terms.is_paid_out);
  if (!is_preview(c))
    return terms;
  domain::change_terms preview{.is_preview = true};
  preview.overrides = fields.previews_overrides ? terms.overrides : std::nullopt;
  return preview;
}

result<std::string> key_of_change(const call_ptr& c) {
  return is_preview(c) ? std::string{} : idempotency_key(c->req);
}

void write_preview(json::json_writer& w, bridge& b, const views::plan_view& plan, const domain::change_preview& preview,
                   const std::string& user) {
  views::write_preview(w, plan, preview);
  const auto& d = plan.definition();
  if (d.notices == domain::notice_languages::off || domain::is_restored_owner(user) || lacks_mail(b, d.id))
    return;
  bool is_vouched = d.has_verified_users();
  w.key("notice").begin_object();
  if (!preview.email.empty())
    w.field("email", preview.email);
  else if (delivery::disposition_of_user_id({user, is_vouched, {}, {}}).what == delivery::handling::send)
    w.field("email", user);
  w.end_object();
}

bool answer_unless_committed(bridge& b, const call_ptr& c, const std::string& user, const domain::reply& reply) {
  if (const auto* why = std::get_if<domain::refusal>(&reply)) {
    b.fail(c, *why);
    return true;
  }
  const auto* preview = std::get_if<domain::change_preview>(&reply);
  if (preview == nullptr)
    return false;
  auto newest = c->event->plan();
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("expect", views::expectation_text(preview->fingerprint()));
  write_preview(w, b, newest ? *newest : *c->plan, *preview, user);
  w.end_object();
  b.answer_json(c, 200, std::move(text));
  return true;
}

} // namespace sluice::http::routes
