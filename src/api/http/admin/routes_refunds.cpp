// Admin routes that show, refund and exchange one reservation, settle money that is owed or due, assign a restored reservation, and
// cancel an area or an event. The lists of reservations and refunds are in routes_sale.cpp.
#include "api/http/admin/reservation_lookup.hpp"
#include "api/http/feed_calls.hpp"
#include "api/http/requests/exchange_request.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/group_warnings.hpp"
#include "domain/model/money.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/change_view.hpp"
#include "platform/views/json/fact_view.hpp"
#include "platform/views/json/returned_items.hpp"
#include "platform/views/json/views.hpp"
#include "platform/views/json/wanted_items.hpp"

#include <algorithm>
#include <charconv>
#include <limits>

namespace sluice::http::routes {

namespace {

/// Reads a JSON body with `read`, and its `reason`. False: the call was answered.
bool read_with_reason(bridge& b, const call_ptr& c, std::string& reason,
                      const std::function<void(json::object_reader&)>& read) {
  auto body = json_body(c->req, b.limits());
  if (!body) {
    b.fail(c, body.why());
    return false;
  }
  std::vector<json::document_error> mistakes;
  auto request = views::in_request_form(std::move(*body));
  json::object_reader r{request, "", mistakes};
  read(r);
  reason = read_reason(r, !is_preview(c));
  r.finish();
  return b.accept(c, mistakes);
}

/// For a refund of the reservation: the number of the refund that the call made or settled, or 0 if this one does not tell.
using refund_finder = std::function<std::uint32_t(const domain::refund_record&)>;

void answer_found(bridge& b, const call_ptr& c, const found_reservation& found, const refund_finder& meant = {}) {
  const auto& r = found.reservation;
  auto newest = c->event->plan();
  const auto& plan = newest ? *newest : *c->plan;
  std::string text;
  json::json_writer w{text};
  views::write_reservation_fields(w.begin_object(), plan, r, views::detail_level::operators);
  w.field("userId", views::buyer_of(found.owner)).field("timeZone", plan.definition().time_zone);
  auto telling = meant ? std::ranges::find_if(r.refunds, meant) : r.refunds.end();
  if (auto number = telling != r.refunds.end() ? meant(*telling) : 0; number != 0)
    w.field("refundId", number == telling->number ? domain::refund_id(r.reservation, *telling)
                                                  : domain::replacement_id(r.reservation, *telling));
  w.end_object();
  b.answer_json(c, 200, std::move(text));
}

/// `owner`: who has the reservation afterwards.
rpc::requester::on_reply answer_changed(bridge& b, const call_ptr& c, std::string owner, refund_finder meant = {}) {
  return [&b, c, owner = std::move(owner), meant = std::move(meant)](const domain::reply& reply, log_index) {
    if (!answer_unless_committed(b, c, owner, reply))
      await_other_event(b, {c->event->number(), owner, std::get<domain::reservation_reply>(reply)},
                        [&b, c, meant](const found_reservation& found) { answer_found(b, c, found, meant); });
  };
}

void show_to_operator(bridge& b, const call_ptr& c) {
  if (auto id = reservation_in_path(b, c))
    find_reservation(b, c, *id, [&b, c](const found_reservation& found) { answer_found(b, c, found); });
}

/// The tickets that a refund returns, as the request names them.
using named_tickets = std::vector<views::named_item>;

void read_assignment(json::object_reader& r, bool names_tickets, domain::refund_reservation& command) {
  std::string purpose;
  std::uint32_t debt = 0;
  r.read("assignTo", purpose).read("refund", debt, 1, std::numeric_limits<std::uint32_t>::max());
  std::string_view implied = debt != 0 ? "refund" : names_tickets ? "tickets" : "goodwill";
  if (purpose.empty() ? debt != 0 : purpose != implied || (debt != 0 && names_tickets))
    r.fail("assignTo",
           R"(must be "refund" with its number in `refund`, "tickets" with their seats, or "goodwill" alone)");
  if (!purpose.empty())
    command.assigns = domain::refund_assignment{debt};
}

void read_refund(json::object_reader& r, named_tickets& named, domain::refund_reservation& command) {
  std::vector<std::string> seats;
  read_texts(r, "seats", seats, 1'000);
  views::named_item places{.quantity = 0};
  r.read("area", places.area).read("quantity", places.quantity, 1, 1'000'000);
  if (const auto* items = r.take("items")) {
    std::vector<json::document_error> mistakes;
    named = views::read_items(*items, "", mistakes);
    if (!mistakes.empty())
      r.fail("items",
             mistakes.front().pointer + (mistakes.front().pointer.empty() ? "" : " ") + mistakes.front().detail,
             mistakes.front().code);
  }
  for (auto& seat : seats)
    named.push_back({std::move(seat)});
  std::set<std::string> distinct;
  bool has_repeat =
      std::ranges::any_of(named, [&](const auto& i) { return !i.seat.empty() && !distinct.insert(i.seat).second; });
  if (!places.area.empty())
    named.push_back(places);
  r.read("allSeats", command.all_seats).read("amount", command.amount, 0, domain::amount_max);
  bool names_some = !named.empty();
  read_assignment(r, names_some || command.all_seats, command);
  if (has_repeat)
    r.fail("seats", "names a seat twice");
  else if (places.area.empty() != (places.quantity == 0))
    r.fail("quantity", "and area must be given together");
  else if (names_some && command.all_seats)
    r.fail("allSeats", "cannot be combined with seats, an area or items");
  else if (!names_some && !command.all_seats && !command.assigns &&
           command.amount.value_or(0) == 0) // never everything by omission
    r.fail("amount", "must be above 0, unless you give seats, an area and a quantity, or allSeats",
           errc::missing_field);
}

/// Looks the names up in the reservation, since the event file may no longer have its seats. Returned seats count too, so
/// that a repeated request makes the same command.
result<std::vector<domain::wanted_part>> parts_called(const named_tickets& named, const domain::reservation_reply& r,
                                                      const views::plan_view& plan) {
  auto booked = r.parts;
  for (const auto& refund : r.refunds)
    booked.insert(booked.end(), refund.parts.begin(), refund.parts.end());
  std::map<std::pair<bool, std::string_view>, domain::line_item> by_id; // of the area or seat
  for (const auto& item : domain::items_of(booked)) {
    if (!plan.has(item.block))
      continue;
    const auto& block = plan.block(item.block);
    if (item.area || item.seat < block.seats.size())
      by_id.try_emplace({item.area, item.area ? block.id : block.seats[item.seat].id}, item);
  }
  std::vector<domain::wanted_part> parts;
  for (const auto& item : named) {
    bool is_area = !item.area.empty();
    auto found = by_id.find({is_area, is_area ? item.area : item.seat});
    if (found == by_id.end())
      return error{errc::bad_value, is_area ? "the reservation has no places in this area"
                                            : "the reservation has no seat " + on_one_line(item.seat)};
    domain::add_wanted(parts, {found->second.block, is_area, found->second.seat, item.quantity, 0, item.type});
  }
  for (auto& part : parts)
    domain::sort_seats(part);
  return parts;
}

void refund_for_operator(bridge& b, const call_ptr& c) {
  auto id = reservation_in_path(b, c);
  if (!id)
    return;
  auto key = key_of_change(c);
  if (!key)
    return b.fail(c, key.why());
  domain::refund_reservation command{.reservation = *id, .key = *key, .by = c->key_name};
  named_tickets named;
  auto read = [&](json::object_reader& r) {
    read_refund(r, named, command);
    command.change = read_change_terms(r, c, {.overrides = true, .returns = true, .previews_overrides = true});
  };
  if (!read_with_reason(b, c, command.reason, read))
    return;
  find_reservation(b, c, *id, [&b, c, command, named](const found_reservation& found) mutable {
    auto parts = parts_called(named, found.reservation, *c->plan);
    if (!parts)
      return b.fail(c, parts.why());
    command.parts = std::move(*parts);
    auto made = [key = command.key](const domain::refund_record& r) { return r.key == key ? r.number : 0; };
    b.partitions().propose(found.session(), command, answer_changed(b, c, found.owner, made));
  });
}

/// The idempotency key is optional.
std::uint64_t request_hash(const call_ptr& c) {
  auto key = idempotency_key(c->req);
  return hash_of(key ? *key : rpc::new_request_id());
}

/// For a command that needs nothing but its body.
template <class Command>
void propose_to_owner(bridge& b, const call_ptr& c, const Command& command) {
  find_reservation(b, c, command.reservation, [&b, c, command](const found_reservation& found) {
    b.partitions().propose(found.session(), command, answer_changed(b, c, found.owner));
  });
}

void record_invoice_payment(bridge& b, const call_ptr& c) {
  auto id = reservation_in_path(b, c);
  if (!id)
    return;
  domain::record_payment command{.reservation = *id, .by = c->key_name, .request = request_hash(c)};
  std::string day;
  auto read = [&](json::object_reader& r) {
    std::string way = "transfer";
    r.read("amount", command.amount, 1, domain::amount_max).read("paidOn", day).read("paidBy", way);
    r.read("reverse", command.reverses);
    command.received_as = domain::tender_from(way);
    if (way != "transfer" && way != "cash" && way != "terminal")
      r.fail("paidBy", R"(must be "transfer", "cash" or "terminal")");
    if (!day.empty() && json::local_date(json::time_from(day + "T00:00", "UTC").value_or(wall_time{}), "UTC") != day)
      r.fail("paidOn", "must be a day such as 2030-06-21");
    if (command.reverses && (command.amount || command.received_as || !day.empty()))
      r.fail("reverse", "cannot be combined with amount, paidOn or paidBy; record the right payment afterwards");
  };
  if (!read_with_reason(b, c, command.reason, read))
    return;
  find_reservation(b, c, *id, [&b, c, command, day](const found_reservation& found) mutable {
    if (!day.empty())
      command.day = moment_from(day, c->plan->definition().time_zone);
    b.partitions().propose(found.session(), command, answer_changed(b, c, found.owner));
  });
}

void resolve_for_operator(bridge& b, const call_ptr& c) {
  auto id = reservation_in_path(b, c);
  if (!id)
    return;
  domain::resolve_refund command{.reservation = *id, .by = c->key_name};
  const auto& number = c->parameters[1];
  auto read = std::from_chars(number.data(), number.data() + number.size(), command.number);
  bool has_stamp = read.ptr != number.data() + number.size();
  if (read.ec != std::errc{} || (has_stamp && *read.ptr != '_'))
    return b.fail(c, errc::bad_id, "a refund's number is the part of its id after the hyphen, such as 1");
  if (!read_with_reason(b, c, command.reason,
                        [&](auto& r) { r.read("retry", command.retry).read("payAnyway", command.pays_anyway); }))
    return;
  command.request = request_hash(c);
  find_reservation(b, c, *id, [&b, c, command, has_stamp](const found_reservation& found) {
    auto is_named = [&](const domain::refund_record& r) {
      return domain::refund_id(command.reservation, r).ends_with("-" + c->parameters[1]);
    };
    if (has_stamp && std::ranges::none_of(found.reservation.refunds, is_named))
      return b.fail(c, errc::not_found, "the reservation has no refund with this id");
    auto meant = [settled = command.number](const domain::refund_record& r) {
      return r.number != settled ? 0 : std::max(r.number, r.replaced_by);
    };
    b.partitions().propose(found.session(), command, answer_changed(b, c, found.owner, meant));
  });
}

void assign_to_buyer(bridge& b, const call_ptr& c) {
  auto id = reservation_in_path(b, c);
  if (!id)
    return;
  domain::assign_reservation command{.reservation = *id, .user = {}, .by = c->key_name};
  auto read_user = [&](json::object_reader& r) {
    const auto* given = r.take("userId", json::document::kind::string, true);
    if (given != nullptr && !is_valid_user(command.user = given->text))
      r.fail("userId", "must be a user's id: 1 to 128 bytes of UTF-8, without control characters");
    else if (given != nullptr && c->plan->definition().identity == domain::identity_mode::anonymous &&
             !command.user.starts_with("v-"))
      r.fail(
          "userId",
          "must begin with \"v-\", as all ids of an event with `identity: anonymous` do; it is the claim `sub` of the buyer's token");
  };
  if (!read_with_reason(b, c, command.reason, read_user))
    return;
  find_reservation(b, c, *id, [&b, c, command](const found_reservation& found) {
    b.partitions().propose(found.session(), command, answer_changed(b, c, command.user));
  });
}

void exchange_for_operator(bridge& b, const call_ptr& c) {
  auto id = reservation_in_path(b, c);
  auto command = id ? exchange_in_request(b, c, domain::refund_source::admin) : std::nullopt;
  if (!command)
    return;
  command->reservation = id;
  find_reservation(b, c, *id, [&b, c, command](const found_reservation& found) {
    b.partitions().propose(found.session(), *command, answer_changed(b, c, found.owner));
  });
}

void resolve_failed_rebooking(bridge& b, const call_ptr& c) {
  auto id = reservation_in_path(b, c);
  if (!id)
    return;
  domain::resolve_rebooking command{.reservation = *id, .by = c->key_name};
  if (read_with_reason(b, c, command.reason, [](auto&) {}))
    propose_to_owner(b, c, command);
}

void preview_cancellation(bridge& b, const call_ptr& c, std::uint64_t sold, std::optional<std::int64_t> revenue) {
  auto answer = [&b, c, sold, revenue](const std::string& refund) {
    const auto& d = c->plan->definition();
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("expect", views::expectation_text(domain::sales_fingerprint(sold, revenue.value_or(0))));
    w.field("sold", sold).field("currency", d.currency).field("notices", d.notices != domain::notice_languages::off);
    if (revenue)
      w.key("refund").raw(refund);
    else
      event_file::write_texts(w, "requiredBy", domain::groups_requiring(d, c->parameters[1]));
    w.end_object();
    b.answer_json(c, 200, std::move(text));
  };
  if (revenue.value_or(0) == 0)
    return answer(std::to_string(revenue.value_or(0)));
  rpc::sale_request request;
  request.event = c->event->number();
  request.task = rpc::sale_task::cancellation_refund;
  b.services().node.reports->run(request, or_fail<std::string>(b, c, answer));
}

/// Previews or commits the cancellation of so many seats and places. An area's revenue is not known.
template <class Command>
void cancel_sales(bridge& b, const call_ptr& c, Command command, std::uint64_t sold,
                  std::optional<std::int64_t> revenue) {
  auto read = [&](json::object_reader& r) { command.expected = read_expectation(r, c); };
  if (!read_with_reason(b, c, command.reason, read))
    return;
  if (!is_preview(c))
    b.partitions().propose(event_of(c), command,
                           [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
  else if (b.is_current(c))
    preview_cancellation(b, c, sold, revenue);
}

void cancel_one_area(bridge& b, const call_ptr& c) {
  const auto& id = c->parameters[1];
  const auto* area = c->plan->find_place(id);
  if (!is_valid_name(id) || (is_preview(c) && (area == nullptr || !area->area)))
    return b.fail(c, errc::block_unknown, "the event has no such area");
  std::uint64_t sold = 0;
  if (area != nullptr)
    c->event->with_block(area->number, [&](const views::block_view& block) { sold = block.counts.confirmed; });
  cancel_sales(b, c, domain::cancel_area{id, {}, c->key_name, rpc::new_request_id()}, sold, std::nullopt);
}

void cancel_whole_event(bridge& b, const call_ptr& c) {
  auto [sold, revenue] = c->event->with_board([](const views::serving_board& board) {
    return std::pair{board.figures().sold, board.figures().revenue};
  });
  cancel_sales(b, c, domain::cancel_event{{}, c->key_name, rpc::new_request_id()}, sold, revenue);
}

} // namespace

std::vector<route> refund_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto clerk = domain::key_role::clerk;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/reservations/{reservation}", kind::none, clerk, show_to_operator},
      {post, "/admin/v1/reservations/{reservation}/refunds", kind::json, clerk, refund_for_operator},
      {post, "/admin/v1/reservations/{reservation}/refunds/{number}/resolve", kind::json, clerk, resolve_for_operator},
      {post, "/admin/v1/reservations/{reservation}/refunds/preview", kind::json, clerk, refund_for_operator},
      {post, "/admin/v1/reservations/{reservation}/rebooking/resolve", kind::json, clerk, resolve_failed_rebooking},
      {post, "/admin/v1/reservations/{reservation}/payment", kind::json, clerk, record_invoice_payment},
      {post, "/admin/v1/reservations/{reservation}/assign", kind::json, operator_, assign_to_buyer},
      {post, "/admin/v1/reservations/{reservation}/exchange", kind::json, clerk, exchange_for_operator},
      {post, "/admin/v1/reservations/{reservation}/exchange/preview", kind::json, clerk, exchange_for_operator},
      {post, "/admin/v1/events/{event}/areas/{area}/cancel/preview", kind::json, operator_, cancel_one_area, an_event},
      {post, "/admin/v1/events/{event}/actions/cancel/preview", kind::json, operator_, cancel_whole_event, an_event},
      // An event file can do the same, so it needs the same role.
      {post, "/admin/v1/events/{event}/areas/{area}/cancel", kind::json, operator_, cancel_one_area, an_event},
      // Cannot be undone, so it needs the same role as deleting the event.
      {post, "/admin/v1/events/{event}/actions/cancel", kind::json, domain::key_role::admin, cancel_whole_event,
       an_event},
  };
}

} // namespace sluice::http::routes
