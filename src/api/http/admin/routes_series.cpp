// Admin routes that apply a series file, which stands for one event per date.
#include "api/http/admin/event_declaration.hpp"
#include "api/http/admin/event_review.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/definition/past_date.hpp"
#include "formats/event_file/event_file_series.hpp"
#include "platform/views/json/change_view.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

/// The dates of the valid series file in the body. Empty: the call was answered.
declared_events series_file(bridge& b, const call_ptr& c) {
  const auto& id = c->parameters.front();
  auto body = is_valid_name(id) ? json_body(c->req, b.limits())
                                : error{errc::bad_id, "a series id is 1 to 64 characters of A-Z a-z 0-9 . _ ~ -"};
  if (!body) {
    b.fail(c, body.why());
    return {};
  }
  std::vector<json::document_error> mistakes;
  std::vector<declared_event> dates;
  event_file::read_series_file(*body, mistakes, [&dates](event_file::series_date date) {
    dates.push_back({std::move(date.definition), std::move(date.doubts)});
  });
  if (mistakes.empty() && dates.front().definition.series.id != id)
    mistakes.push_back({errc::definition_invalid, "/id", "must be the id in the path", 0});
  for (std::size_t i = 0; i < dates.size() && mistakes.empty(); ++i)
    for (auto& mistake : mistakes_on_node(b, dates[i].definition)) {
      if (mistake.pointer == "/startsAt")
        mistake.pointer = "/dates/" + std::to_string(i);
      mistakes.push_back(std::move(mistake));
    }
  if (!b.accept(c, mistakes))
    return {};
  declared_events prepared;
  for (auto& date : dates) {
    date.is_from_series = true;
    if (!prepare_declared(b, c, date))
      return {};
    prepared.push_back(std::make_shared<declared_event>(std::move(date)));
  }
  return prepared;
}

std::uint64_t fingerprint_of(const declared_events& dates) {
  std::uint64_t all = 0;
  for (const auto& date : dates)
    all = mix(all ^ date->fingerprint);
  return all;
}

/// Those of its dates, each once, and each coming date that the file lacks.
std::vector<json::document_error> risks_of_series(bridge& b, const call_ptr& c, const declared_events& dates) {
  std::vector<json::document_error> risks;
  for (const auto& date : dates)
    for (auto& one : unconfirmed_risks(c, *date))
      if (!std::ranges::contains(risks, one.detail, &json::document_error::detail))
        risks.push_back(std::move(one));
  if (is_confirmed(c))
    return risks;
  auto catalogue = b.services().models.catalogue();
  for (const auto& entry : catalogue->events) {
    if (entry.series != c->parameters.front() || entry.starts_at <= b.clock().wall() ||
        std::ranges::any_of(dates, [&](const auto& d) { return d->definition.id == entry.slug; }))
      continue;
    if (auto event = b.services().models.find(entry.slug); !event || !event->is_cancelled())
      risks.push_back({errc::definition_invalid, "/dates", domain::dropped_date_text(entry.slug), 0,
                       error_cause::needs_confirmation});
  }
  return risks;
}

/// Begins the answer with the total admission rate and the dates that the file no longer has, and opens `dates`.
void begin_series_answer(json::json_writer& w, bridge& b, const call_ptr& c, const declared_events& dates) {
  std::uint64_t rate = 0;
  for (const auto& date : dates)
    rate += date->definition.admission.users_per_minute;
  const auto& id = c->parameters.front();
  w.begin_object().field("id", id).field("usersPerMinute", rate).key("dropped").begin_array();
  auto catalogue = b.services().models.catalogue();
  for (const auto& entry : catalogue->events)
    if (entry.series == id &&
        std::ranges::none_of(dates, [&](const auto& d) { return d->definition.id == entry.slug; }))
      w.string(entry.slug);
  w.end_array().key("dates").begin_array();
}

/// Writes the dry run of every date. Returns the first refusal.
std::optional<error> write_series_plan(std::string& text, bridge& b, const call_ptr& c, const declared_events& dates,
                                       bool has_risks) {
  std::optional<error> first;
  json::json_writer w{text};
  begin_series_answer(w, b, c, dates);
  for (const auto& date : dates) {
    w.begin_object().field("id", date->definition.id);
    if (auto why = write_dry_run(w, b, c, *date); why && !first)
      first = error{why->code, date->definition.id + ": " + why->detail + "; no date was changed"};
    w.end_object();
  }
  w.end_array();
  if (has_risks)
    w.field("needsConfirmation", true);
  w.field("expect", views::expectation_text(fingerprint_of(dates))).end_object();
  return first;
}

/// Applies the dates one after the other, and stops at the first that is refused.
class series_run : public std::enable_shared_from_this<series_run> {
public:
  series_run(bridge& b, call_ptr c, declared_events dates) : b_{b}, c_{std::move(c)}, dates_{std::move(dates)} {
    begin_series_answer(writer_, b_, c_, dates_);
  }

  void apply_next() {
    if (applied_ < dates_.size())
      return define_declared(b_, c_, dates_[applied_],
                             [self = shared_from_this()](const domain::reply& reply) { self->on_reply(reply); });
    writer_.end_array().end_object();
    b_.answer_json(c_, 200, std::move(text_));
  }

private:
  void on_reply(const domain::reply& reply) {
    const auto& date = *dates_[applied_];
    if (const auto* why = std::get_if<domain::refusal>(&reply)) {
      auto refusal = *why;
      refusal.detail = date.definition.id + ": " + why->detail + "; the " + std::to_string(applied_) +
                       " dates before it were applied, and repeating the request applies the rest";
      return b_.fail(c_, refusal);
    }
    write_defined(writer_.begin_object(), date.definition.id, std::get<domain::event_reply>(reply), &date);
    writer_.end_object();
    ++applied_;
    apply_next();
  }

  bridge& b_;
  call_ptr c_;
  declared_events dates_;
  std::size_t applied_ = 0;
  std::string text_;
  json::json_writer writer_{text_};
};

void put_series(bridge& b, const call_ptr& c) {
  auto dates = series_file(b, c);
  bool is_applied = std::ranges::all_of(dates, [](const auto& date) { return date->is_applied; });
  if (dates.empty() || !meets_expectation(b, c, fingerprint_of(dates), is_applied))
    return;
  review_files(b, c, dates, [&b, c, dates] {
    if (auto risks = risks_of_series(b, c, dates); !risks.empty())
      return refuse_risks(b, c, risks);
    std::string unused;
    if (auto why = write_series_plan(unused, b, c, dates, false))
      return b.fail(c, *why);
    std::make_shared<series_run>(b, c, dates)->apply_next();
  });
}

void plan_series(bridge& b, const call_ptr& c) {
  auto dates = series_file(b, c);
  if (dates.empty())
    return;
  review_files(b, c, dates, [&b, c, dates] {
    std::string text;
    write_series_plan(text, b, c, dates, !risks_of_series(b, c, dates).empty());
    b.answer_json(c, 200, std::move(text));
  });
}

} // namespace

std::vector<route> series_routes() {
  using enum boost::beast::http::verb;
  return {
      {put, "/admin/v1/series/{series}", body_kind::file, domain::key_role::operator_, put_series},
      {post, "/admin/v1/series/{series}/plan", body_kind::file, domain::key_role::viewer, plan_series},
  };
}

} // namespace sluice::http::routes
