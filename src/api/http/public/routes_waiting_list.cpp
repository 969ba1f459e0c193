// Waiting lists: buyers join, read and leave them, and operators list and remove entries. Offers are holds, and have the
// routes of holds.
#include "api/http/public/contact_request.hpp"
#include "api/http/signed_identity.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/views/json/exchange_view.hpp"
#include "services/delivery/mail_message.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <utility>

namespace sluice::http::routes {

namespace {

constexpr std::int64_t list_poll_after_ms = 5'000;

void read_entry_give(const views::plan_view& plan, json::object_reader& outer, domain::waiting_wish& wish,
                     std::vector<json::document_error>& mistakes) {
  const auto* give = outer.take("give", json::document::kind::object);
  if (give == nullptr)
    return;
  json::object_reader r{*give, "/give", mistakes};
  if (const auto* id = r.take("reservationId", json::document::kind::string, true)) {
    wish.reservation = reservation_id_from(id->text);
    if (!wish.reservation)
      r.fail("reservationId", "must be the id of one of your reservations");
  }
  wish.give = views::read_given_items(plan, r, "items");
  r.finish();
}

/// What can be changed later.
void read_entry_items(const views::plan_view& plan, json::object_reader& r, domain::waiting_wish& wish,
                      std::vector<json::document_error>& mistakes) {
  read_entry_give(plan, r, wish, mistakes);
  if (const auto* with = r.take("with", json::document::kind::array); with != nullptr && !with->items.empty())
    wish.with = views::read_given_items(plan, r, "with");
  if (wish.with.size() > domain::requirements_max || !std::ranges::all_of(wish.with, &domain::wanted_part::area))
    r.fail("with", "must name at most " + std::to_string(domain::requirements_max) + " areas, and no seats");
}

void read_waiting_wish(const views::plan_view& plan, json::object_reader& r, domain::waiting_wish& wish,
                       std::vector<json::document_error>& mistakes) {
  r.read("area", wish.area).read("category", wish.category).read("quantity", wish.quantity, 1, 100);
  r.read("ticketType", wish.ticket_type);
  if (mistakes.empty() && wish.area.empty() == wish.category.empty())
    r.fail("area", "name either an area or a category", errc::missing_field);
  for (const auto& [name, id] :
       {std::pair{"area", &wish.area}, {"category", &wish.category}, {"ticketType", &wish.ticket_type}})
    if (!id->empty() && !is_valid_name(*id))
      r.fail(name, "must be an id from the event");
  read_entry_items(plan, r, wish, mistakes);
}

/// An offer that nobody hears of keeps its seats from everybody until it ends.
bool needs_offer_address(const call& c) {
  const auto& d = c.plan->definition();
  bool is_vouched = d.has_verified_users();
  return d.contact == domain::contact_policy::required && !(is_vouched && delivery::is_mail_address(c.who.user));
}

void answer_entry(bridge& b, const call_ptr& c, const domain::waiting_list_reply& listed) {
  std::string text;
  json::json_writer w{text};
  views::write_listed_entry(w.begin_object(), *c->plan, listed.entries.at(0));
  w.end_object();
  b.answer_json(c, listed.created ? 201 : 200, std::move(text));
}

void join_list(bridge& b, const call_ptr& c) {
  if (!c->who.ticket) // an offer's id names a queue entry
    return b.fail(c, errc::not_admitted, "a buyer token cannot join a waiting list: join the queue first");
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  auto event = c->event->number();
  domain::join_waiting_list command{
      {}, make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), c->who.ticket)};
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  read_waiting_wish(*c->plan, r, command.wish, mistakes);
  auto contact = read_contact(r, *c->plan);
  if (mistakes.empty() && contact.email.empty() && needs_offer_address(*c))
    r.fail("email", "is required by this event, so that an offer can be announced", errc::missing_field);
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  b.partitions().propose(session_of(c), command, [&b, c, contact](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    keep_offer_contact(b, c, contact,
                       [&b, c, listed = std::get<domain::waiting_list_reply>(reply)] { answer_entry(b, c, listed); });
  });
}

void answer_entries(bridge& b, const call_ptr& c, const domain::ask_waiting_list& query, bool is_for_operator) {
  b.partitions().ask(event_of(c), query, [&b, c, is_for_operator](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    const auto& list = std::get<domain::waiting_list_reply>(reply);
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("entries").begin_array();
    for (const auto& listed : list.entries) {
      views::write_listed_entry(w.begin_object(), *c->plan, listed);
      if (is_for_operator)
        w.field("userId", listed.entry.user);
      w.end_object();
    }
    w.end_array();
    if (is_for_operator)
      w.field("timeZone", c->plan->definition().time_zone);
    else
      w.field("pollAfterMs", list_poll_after_ms);
    if (list.has_more && !list.entries.empty())
      w.field("next", list.entries.back().entry.number.value);
    w.end_object();
    b.answer_json(c, 200, std::move(text));
  });
}

void list_own_entries(bridge& b, const call_ptr& c) {
  answer_entries(b, c, {c->who.user}, false);
}

void list_all_entries(bridge& b, const call_ptr& c) {
  auto after = query_number(c->req, "after", 0);
  auto limit = query_number(c->req, "limit", 100);
  if (!after || !limit)
    return b.fail(c, after ? limit.why() : after.why());
  if (*limit == 0)
    return b.fail(c, errc::bad_value, "limit must be at least 1");
  domain::ask_waiting_list query{c->req.parameter("user").value_or(""), c->req.parameter("area").value_or(""),
                                 c->req.parameter("category").value_or("")};
  auto is_id = [](const std::string& id) { return id.empty() || is_valid_name(id); };
  if (!is_id(query.area) || !is_id(query.category) || (!query.user.empty() && !is_valid_user(query.user)))
    return b.fail(c, errc::bad_value, "area, category and user must be ids");
  query.after = {
      static_cast<std::uint32_t>(std::min<std::uint64_t>(*after, std::numeric_limits<std::uint32_t>::max()))};
  query.limit = static_cast<std::uint32_t>(std::min<std::uint64_t>(*limit, domain::ask_waiting_list::limit_max));
  query.live_only = true;
  answer_entries(b, c, query, true);
}

/// 0, which no entry has, if the path has no number.
domain::entry_number entry_in_path(const call& c) {
  const auto& text = c.parameters[1];
  domain::entry_number entry;
  auto read = std::from_chars(text.data(), text.data() + text.size(), entry.value);
  return read.ptr == text.data() + text.size() ? entry : domain::entry_number{};
}

/// An operator's call has no user.
void end_list_entry(bridge& b, const call_ptr& c) {
  domain::leave_waiting_list command{c->who.user, entry_in_path(*c), c->key_name};
  if (!command.entry)
    return b.fail(c, errc::not_found, "there is no such entry on a waiting list");
  auto expected = c->req.parameter("expect");
  if (expected && expected != "WAITING" && expected != "OFFERED")
    return b.fail(c, errc::bad_value, "expect must be WAITING or OFFERED");
  if (expected)
    command.expected = expected == "WAITING" ? domain::waiting_state::waiting : domain::waiting_state::offered;
  b.partitions().propose(event_of(c), command,
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void edit_entry(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::join_waiting_list command{{}, {}, entry_in_path(*c)};
  if (!command.edits)
    return b.fail(c, errc::not_found, "there is no such entry on a waiting list");
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  read_entry_items(*c->plan, r, command.wish, mistakes);
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  b.partitions().propose(session_of(c), command, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    auto listed = std::get<domain::waiting_list_reply>(reply);
    if (!std::exchange(listed.entries.at(0).entry.is_signed_out, false))
      return answer_entry(b, c, listed);
    after_noting_identity(b, c, [&b, c, listed] { answer_entry(b, c, listed); });
  });
}

void accept_entry_terms(bridge& b, const call_ptr& c) {
  domain::accept_area_terms command{c->who.user, entry_in_path(*c)};
  b.partitions().propose(event_of(c), command,
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

} // namespace

std::vector<route> waiting_list_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto operator_ = domain::key_role::operator_;
  // An entry outlasts the visit and its tokens.
  constexpr preconditions reader{.event = true, .token = token_need::any, .may_be_expired = true};
  auto writer = reader;
  writer.limit = domain::limited_call::hold;
  return {
      {post, "/api/v1/events/{event}/waiting-list", kind::json, {}, join_list, writer},
      {get, "/api/v1/events/{event}/waiting-list", kind::none, {}, list_own_entries, reader},
      {put, "/api/v1/events/{event}/waiting-list/{entry}", kind::json, {}, edit_entry, writer},
      {delete_, "/api/v1/events/{event}/waiting-list/{entry}", kind::none, {}, end_list_entry, writer},
      {post, "/api/v1/events/{event}/waiting-list/{entry}/resume", kind::none, {}, accept_entry_terms, writer},
      {get, "/admin/v1/events/{event}/waiting-list", kind::none, domain::key_role::clerk, list_all_entries, an_event},
      {delete_, "/admin/v1/events/{event}/waiting-list/{entry}", kind::none, operator_, end_list_entry, an_event},
  };
}

} // namespace sluice::http::routes
