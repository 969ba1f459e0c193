// Events, availability, seat maps and the ranking, all answered from the read models.
#include "api/http/feed_calls.hpp"
#include "api/http/public/payment_request.hpp"
#include "api/http/push/push_hub.hpp"
#include "api/http/routes.hpp"
#include "base/json/times.hpp"
#include "domain/model/going_live/requirements.hpp"
#include "platform/views/gzip.hpp"
#include "platform/views/json/catalogue_view.hpp"
#include "platform/views/json/event_list.hpp"
#include "platform/views/json/hall_view.hpp"
#include "platform/views/json/item_view.hpp"
#include "platform/views/json/views.hpp"

#include "api/http/public/shared_answers.hpp"
#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::http::routes {

namespace {

bool is_date(std::string_view text) {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-')
    return false;
  return std::all_of(text.begin(), text.end(), [](char x) { return x == '-' || (x >= '0' && x <= '9'); });
}

void write_rank(json::json_writer& w, const domain::ranking_entry& entry, std::size_t rank) {
  w.begin_object().field("concertDate", entry.date).field("soldOutCount", entry.sold).field("rank", rank).end_object();
}

/// Answers 503 instead of an incomplete list while the node starts, or has no event at all of those that exist. True: the call
/// was answered.
bool knows_too_little(bridge& b, const call_ptr& c) {
  const auto& models = b.services().models;
  auto shared = models.catalogue();
  auto missing = models.not_loaded().size();
  if (shared->founded &&
      (missing == 0 || (missing < shared->events.size() && b.services().node.health->not_ready().empty())))
    return false;
  b.fail(c, errc::node_not_ready, b.services().why_not_ready());
  return true;
}

void list_events(bridge& b, const call_ptr& c) {
  auto query = views::read_event_list_query(c->req);
  if (!query)
    return b.fail(c, query.why());
  if (knows_too_little(b, c))
    return;
  const auto& models = b.services().models;
  answer_shared(b, c,
                b.services().responses.get({'?' + c->req.query, nullptr,
                                            [&] { return views::event_list_revision(models, *query); },
                                            [&] { return views::event_list_json(models, *query); }}));
}

bool is_mail_unavailable(bridge& b, const domain::event_definition& d) {
  return domain::promises_mail(d) && lacks_mail(b, d.id);
}

std::string description_revision(bridge& b, const call& c) {
  auto offer = offer_of(b.services().node.accounts, c.plan->definition());
  return std::to_string(b.services().models.catalogue()->feature_level) + (offer.is_test ? " test " : " live ") +
         std::to_string(static_cast<int>(offer.method)) +
         (is_mail_unavailable(b, c.plan->definition()) ? " no mail " : "") + views::event_revision(*c.event);
}

std::shared_ptr<const shared_body> description_body(bridge& b, const call& c) {
  auto build = [&] {
    std::string text;
    json::json_writer w{text};
    views::write_event(w, *c.event, *c.plan, true, offer_of(b.services().node.accounts, c.plan->definition()));
    // The last members are the cluster's: pages must not offer what it cannot do.
    if (is_mail_unavailable(b, c.plan->definition()))
      text.insert(text.size() - 1, R"(,"mailUnavailable":true)");
    text.insert(text.size() - 1,
                R"(,"featureLevel":)" + std::to_string(b.services().models.catalogue()->feature_level));
    return text;
  };
  return cached_body(
      b, c, "description", [&] { return description_revision(b, c); }, build);
}

std::shared_ptr<const shared_body> catalogue_body(bridge& b, const call& c) {
  return cached_body(b, c, "catalogue", no_revision,
                     [&] { return views::packed_catalogue(description_body(b, c)->bytes()); });
}

void show_event(bridge& b, const call_ptr& c) {
  if (c->req.parameter("catalogue") != "linked" ||
      c->plan->definition().areas.size() < views::linked_catalogue_areas_min)
    return answer_shared(b, c, description_body(b, *c));
  auto revision = [&] { return description_revision(b, *c); };
  auto build = [&] {
    return views::with_linked_catalogue(description_body(b, *c)->bytes(), catalogue_body(b, *c)->tag());
  };
  answer_shared(b, c, cached_body(b, *c, "description/linked", revision, build));
}

void show_catalogue(bridge& b, const call_ptr& c) {
  auto body = catalogue_body(b, *c);
  if (c->parameters[1] != body->tag())
    return b.fail(c, errc::not_found, "the event's catalogue has another tag; read the event again");
  bool is_gzip = accepts_gzip(c->req);
  auto compress = [&] { return views::gzipped(body->bytes(), views::gzip_effort::normal); };
  auto r = conditional_response(c->req, body->tag(), is_gzip, [&] {
    auto sent = is_gzip ? cached_body(b, *c, "catalogue/gzip", no_revision, compress) : body;
    return net::shared_bytes{sent->bytes(), sent};
  });
  r.field("Cache-Control", "public, max-age=86400").field("Vary", "Accept-Encoding");
  b.answer(c, std::move(r));
}

void availability(bridge& b, const call_ptr& c) {
  auto revision = [&] {
    auto text = std::to_string(c->event->stock_changes());
    json::json_writer w{text};
    views::write_quotas(w.begin_object(), *c->event,
                        *c->plan); // all that it shows of the board, which every join changes
    return text;
  };
  auto build = [&] { return views::availability_json(*c->event, *c->plan); };
  answer_shared(b, c, cached_body(b, *c, "availability", revision, build));
}

void show_block(bridge& b, const call_ptr& c) {
  const auto* place = is_valid_name(c->parameters[1]) ? c->plan->find_place(c->parameters[1]) : nullptr;
  if (place == nullptr || place->area)
    return b.fail(c, errc::block_unknown, "the event has no such block of seats");
  auto revision = [&] { return views::block_revision(*c->event, place->number); };
  auto build = [&] { return views::block_json(*c->event, *c->plan, *place); };
  answer_shared(b, c, cached_body(b, *c, "blocks/" + place->id, revision, build));
}

void seats_stream(bridge& b, const call_ptr& c) {
  b.pushes().add_seats_stream(c);
}

/// With the current tag in the URL, the response never changes and may be cached for long.
void show_plan(bridge& b, const call_ptr& c) {
  const auto& hall = c->plan->hall();
  bool is_gzip = accepts_gzip(c->req);
  auto r = conditional_response(c->req, hall.tag, is_gzip, [&] {
    return net::shared_bytes{is_gzip ? hall.gzip : hall.json, c->plan};
  });
  r.field("Cache-Control", c->req.parameter("tag") == hall.tag ? "public, max-age=86400" : "public, max-age=1");
  r.field("Vary", "Accept-Encoding");
  b.answer(c, std::move(r));
}

void show_plan_state(bridge& b, const call_ptr& c) {
  auto revision = [&] { return std::to_string(c->event->stock_changes()); };
  auto build = [&] { return views::hall_state{*c->event, c->plan}.json(); };
  answer_shared(b, c, cached_body(b, *c, "plan/state", revision, build));
}

void stream_plan_state(bridge& b, const call_ptr& c) {
  b.pushes().add_plan_stream(c);
}

/// The events that sold out, by the time from their opening until everything was paid for.
std::string fastest_json(const views::read_models& models, std::size_t limit) {
  struct sold_out {
    milliseconds took;
    wall_time at;
    std::uint64_t sold = 0;
    std::shared_ptr<const views::plan_view> plan;
  };

  std::vector<sold_out> all;
  for (const auto& event : models.all())
    if (auto plan = event->summary())
      event->with_board([&](const views::serving_board& board) {
        if (const auto& f = board.figures(); f.sold_out != wall_time{})
          all.push_back({std::max(f.sold_out - f.opened, milliseconds{0}), f.sold_out, f.sold, plan});
      });
  std::sort(all.begin(), all.end(),
            [](const auto& x, const auto& y) { return std::tie(x.took, x.at) < std::tie(y.took, y.at); });
  std::string text;
  json::json_writer w{text};
  w.begin_array();
  for (std::size_t i = 0; i < all.size() && i < limit; ++i) {
    const auto& d = all[i].plan->definition();
    w.begin_object().field("concertDate", d.local_date).field("soldOutCount", all[i].sold).field("rank", i + 1);
    w.field("event", d.id).field("name", d.name).field("soldOutAt", json::to_text(all[i].at));
    w.field("secondsToSellOut", std::chrono::ceil<std::chrono::seconds>(all[i].took).count()).end_object();
  }
  w.end_array();
  return text;
}

void ranking(bridge& b, const call_ptr& c) {
  std::size_t limit = 10;
  if (auto text = c->req.parameter("limit")) {
    const auto* end = text->data() + text->size();
    auto parsed = std::from_chars(text->data(), end, limit);
    if (parsed.ec != std::errc{} || parsed.ptr != end || limit < 1 || limit > 100)
      return b.fail(c, errc::bad_value, "limit must be between 1 and 100");
  }
  if (knows_too_little(b, c))
    return;
  if (c->req.parameter("by") == "speed")
    return answer_shared(b, c, fastest_json(b.services().models, limit));
  auto shared = b.services().models.ranking();
  std::string text;
  json::json_writer w{text};
  w.begin_array();
  for (std::size_t i = 0; i < shared->dates.size() && i < limit; ++i)
    write_rank(w, shared->dates[i], i + 1);
  w.end_array();
  answer_shared(b, c, std::move(text));
}

void date_ranking(bridge& b, const call_ptr& c) {
  const auto& date = c->parameters.front();
  if (!is_date(date))
    return b.fail(c, errc::bad_id, "a date is written YYYY-MM-DD");
  if (knows_too_little(b, c))
    return;
  auto shared = b.services().models.ranking();
  for (std::size_t i = 0; i < shared->dates.size(); ++i) {
    if (shared->dates[i].date != date)
      continue;
    std::string text;
    json::json_writer w{text};
    write_rank(w, shared->dates[i], i + 1);
    return answer_shared(b, c, std::move(text));
  }
  b.fail(c, errc::not_found, "nothing was sold for that date");
}

} // namespace

std::vector<route> stock_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {get, "/api/v1/events", kind::none, {}, list_events},
      {get, "/api/v1/events/{event}", kind::none, {}, show_event, an_event},
      {get, "/api/v1/events/{event}/catalogue/{tag}", kind::none, {}, show_catalogue, an_event},
      {get, "/api/v1/events/{event}/availability", kind::none, {}, availability, a_current_event},
      {get, "/api/v1/events/{event}/blocks/{block}", kind::none, {}, show_block, a_current_event},
      {get, "/api/v1/events/{event}/seats/stream", kind::none, {}, seats_stream, a_current_event},
      {get, "/api/v1/events/{event}/plan", kind::none, {}, show_plan, an_event},
      {get, "/api/v1/events/{event}/plan/state", kind::none, {}, show_plan_state, a_current_event},
      {get, "/api/v1/events/{event}/plan/stream", kind::none, {}, stream_plan_state, a_current_event},
      {get, "/api/v1/concerts/ranking", kind::none, {}, ranking},
      {get, "/api/v1/concerts/{date}/ranking", kind::none, {}, date_ranking},
  };
}

} // namespace sluice::http::routes
