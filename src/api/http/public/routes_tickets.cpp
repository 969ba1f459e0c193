// A booking's tickets, receipts, calendar entry and its mail: for its buyer, whoever has the mail's link, the shop and operators.
#include "api/http/admin/customer_access.hpp"
#include "api/http/admin/reservation_lookup.hpp"
#include "api/http/downloads.hpp"
#include "api/http/feed_calls.hpp"
#include "api/http/login/address_check.hpp"
#include "api/http/login/buyer_login.hpp"
#include "api/http/public/contact_request.hpp"
#include "api/http/public/shop_calls.hpp"
#include "api/http/public/ticket_access.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "base/i18n/language.hpp"
#include "base/json/times.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "domain/model/definition/issuer.hpp"
#include "domain/model/payment/restores.hpp"
#include "formats/languages/event_languages.hpp"
#include "formats/tickets/calendar.hpp"
#include "formats/tickets/qr_code.hpp"
#include "formats/tickets/sales_receipt.hpp"
#include "formats/tickets/ticket_sheet.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/ticket_names.hpp"
#include "platform/views/json/views.hpp"
#include "services/delivery/delivery_policy.hpp"

#include <charconv>

namespace sluice::http::routes {

namespace {

enum class booking_reader : std::uint8_t { link, buyer, staff };

struct opened_booking {
  booking_reader reader;
  std::string owner;
  const domain::booking_tickets& content;
};

using on_booking = void (*)(bridge&, const call_ptr&, const opened_booking&);

/// A link is verified before the read, but only the session knows whether it was replaced since.
bool is_replaced_link(bridge& b, const call& c, const domain::booking_tickets& booked) {
  tickets::ticket_signer signer{*b.services().models.catalogue()};
  return signer.generation_of(visitor_token(c.req), booked.booking.reservation) != booked.link_generation;
}

void read_booking(bridge& b, const call_ptr& c, const std::string& owner, const reservation_id& id,
                  booking_reader reader, on_booking then) {
  b.partitions().ask(entity_ref::of_session(c->event->number(), owner), domain::ask_tickets{id},
                     [&b, c, owner, reader, then](const domain::reply& reply, log_index) {
                       const auto* found = std::get_if<domain::tickets_reply>(&reply);
                       if (found == nullptr || found->bookings.empty())
                         return answer_done(b, c, reply);
                       if (reader == booking_reader::link && is_replaced_link(b, *c, found->bookings.front()))
                         return b.fail(c, errc::token_invalid,
                                       "this link was replaced; use the one in the latest mail");
                       if (!may_reach(c->who, found->bookings.front()))
                         return b.fail(c, errc::reservation_unknown, "there is no such reservation");
                       if (auto plan = c->event->plan())
                         c->plan = std::move(plan);
                       auto booked = found->bookings.front();
                       if (b.services().node.is_test) // also if it was free, or comes from a clone's original
                         booked.booking.account.mode = domain::account_mode::test;
                       then(b, c, {reader, owner, booked});
                     });
}

void read_any_booking(bridge& b, const call_ptr& c, const reservation_id& id, booking_reader reader, on_booking then) {
  find_reservation(b, c, id, [&b, c, id, reader, then](const found_reservation& found) {
    read_booking(b, c, found.owner, id, reader, then);
  });
}

/// For the reservation in the path, with its buyer's token or with the key from its link.
template <on_booking Then, bool TakesLink>
void open_own_booking(bridge& b, const call_ptr& c) {
  auto given = visitor_token(c->req);
  bool is_link = TakesLink && given.starts_with(tickets::booking_key_prefix);
  if (!is_link)
    if (auto why = b.auth().authenticate(*c, {.token = token_need::any, .may_be_expired = true}))
      return b.fail(c, *why);
  auto signer = ticket_signer_of(b, c);
  if (!signer)
    return;
  auto id = reservation_id_from(c->parameters.front());
  if (is_link && (!id || !signer->generation_of(given, *id)))
    return b.fail(c, errc::token_invalid, "this is not the booking's key; use the whole link from the mail");
  auto event = id ? domain::event_of(*b.services().models.catalogue(), *id) : event_number{};
  c->event = id ? b.services().models.find(event) : nullptr;
  c->plan = c->event ? c->event->plan() : nullptr;
  if (id && !c->plan && b.is_loading(c, b.services().models.exists(event)))
    return;
  if (!c->plan || (!is_link && c->who.event != event))
    return b.fail(c, errc::reservation_unknown, "there is no such reservation");
  constexpr auto kind =
      TakesLink ? domain::limited_call::poll : domain::limited_call::pay; // a blocked client sends no mail
  if (!b.passes_limits(c, kind, is_link ? to_text(*id) : c->who.user))
    return;
  if (is_link)
    return read_any_booking(b, c, *id, booking_reader::link, Then);
  read_booking(b, c, c->who.user, *id, booking_reader::buyer, Then);
}

template <on_booking Then>
void open_for_operator(bridge& b, const call_ptr& c) {
  if (auto id = reservation_in_path(b, c))
    read_any_booking(b, c, *id, booking_reader::staff, Then);
}

/// Empty: the call was answered.
std::optional<std::size_t> number_parameter(bridge& b, const call_ptr& c, const char* name, const char* complaint) {
  auto text = c->req.parameter(name).value_or("0");
  std::size_t number = 0;
  if (auto [end, why] = std::from_chars(text.data(), text.data() + text.size(), number);
      why == std::errc{} && end == text.data() + text.size())
    return number;
  b.fail(c, errc::bad_value, complaint);
  return std::nullopt;
}

void write_receipts(json::json_writer& w, const domain::booking_tickets& booked) {
  auto receipts = tickets::receipts_of(booked);
  if (receipts.empty())
    return;
  w.key("salesReceipts").begin_array();
  for (const auto& receipt : receipts) {
    w.begin_object()
        .field("number", receipt.number)
        .field("refund", receipt.refund)
        .field("at", json::to_text(receipt.at));
    w.field("amount", receipt.amount.gross()).field("bookingFee", receipt.amount.fees()).key("taxes").begin_array();
    for (const auto& [rate, gross] : receipt.amount.gross_by_rate()) {
      w.begin_object().key("rate").raw(domain::tax_rate_text(rate));
      w.field("gross", gross).field("tax", receipt.amount.taxes.at(rate)).end_object();
    }
    w.end_array().end_object();
  }
  w.end_array();
}

/// Rendering a QR code takes a while, so a large booking comes in pages.
void answer_tickets(bridge& b, const call_ptr& c, const opened_booking& opened) {
  constexpr std::size_t page_size = 50;
  auto from = number_parameter(b, c, "from", "from must be the `next` of an earlier response");
  if (!from)
    return;
  auto first = *from;
  auto signer = ticket_signer_of(b, c);
  if (!signer)
    return;
  const auto& booking = opened.content.booking;
  const auto& all = opened.content.tickets;
  const auto& contact = opened.content.contact;
  auto public_url = public_url_of(b);
  auto key = signer->booking_key_of(booking.reservation, opened.content.link_generation);
  std::string text;
  json::json_writer w{text};
  views::write_reservation(w.begin_object().key("reservation"), *c->plan, booking);
  w.field("bookingKey", key);
  if (!public_url.empty())
    w.field("link", tickets::booking_link(public_url, booking.reservation, key));
  if (opened.reader != booking_reader::link && !contact.email.empty())
    w.field("email", contact.email).field("emailMuted", contact.muted || lacks_mail(b, c->plan->definition().id));
  if (!contact.name.empty())
    w.field("name", contact.name);
  if (!contact.language.empty())
    w.field("language", contact.language);
  if (first == 0)
    write_receipts(w, opened.content);
  auto count = c->plan->definition().tickets ? all.size() : 0;
  w.key("tickets").begin_array();
  for (auto i = first; i < count && i - first < page_size; ++i) {
    views::write_ticket_fields(w.begin_object(), *c->plan, booking.reservation, all[i],
                               opened.reader == booking_reader::staff);
    if (booking.account.mode == domain::account_mode::test)
      w.field("test", true);
    if (all[i].status == domain::ticket_status::valid) {
      tickets::ticket_ref ticket{booking.reservation, all[i].key};
      auto code = signer->code_of(ticket);
      auto qr = tickets::qr_text(public_url, code);
      w.field("code", code).field("qr", qr).field("qrSvg", tickets::qr_svg(qr));
      if (auto short_code = signer->short_code_of(ticket); !short_code.empty())
        w.field("shortCode", short_code);
    }
    w.end_object();
  }
  w.end_array();
  if (first < count && count - first > page_size)
    w.field("next", first + page_size);
  w.end_object();
  b.answer_json(c, 200, std::move(text));
}

/// `lang`, or else those of the booking's mail. Empty: the call was answered.
std::optional<std::vector<std::string>> document_language(bridge& b, const call_ptr& c, const opened_booking& opened) {
  const auto& event = c->plan->definition();
  auto given = c->req.parameter("lang");
  if (!given)
    return languages::of_booking(event, opened.content.contact.language);
  auto offered = languages::offered_by(event, languages::stage::purchase);
  for (const char* usual : {"en", "ko"}) // the console's
    if (std::ranges::count(offered, usual) == 0)
      offered.emplace_back(usual);
  if (auto chosen = i18n::best_match(*given, offered))
    return std::vector{*chosen};
  b.fail(c, errc::bad_value, "lang must be " + tickets::joined_texts(offered, " or "));
  return std::nullopt;
}

void answer_tickets_pdf(bridge& b, const call_ptr& c, const opened_booking& opened) {
  auto skipped = number_parameter(b, c, "from", "from must be the number of valid tickets to leave out");
  auto language = skipped ? document_language(b, c, opened) : std::nullopt;
  if (!language || !ticket_signer_of(b, c))
    return;
  auto write = [plan = c->plan, booked = opened.content, language = *language, skipped = *skipped,
                url = public_url_of(b), catalogue = b.services().models.catalogue()]() -> result<std::string> {
    tickets::document_words words{plan->placed(), language};
    tickets::ticket_signer signer{*catalogue};
    auto printed = tickets::printed_tickets(words, booked, signer, url, tickets::printed_tickets_max, skipped);
    if (printed.empty())
      return error{errc::action_not_allowed,
                   "the booking has no valid ticket, or its event does not set `tickets: true`"};
    return tickets::tickets_pdf(words, booked, printed);
  };
  answer_download(b, c,
                  {"tickets-" + domain::booking_number_of(opened.content.booking.reservation) + ".pdf",
                   "application/pdf", std::move(write)});
}

void answer_receipt_pdf(bridge& b, const call_ptr& c, const opened_booking& opened) {
  auto refund = number_parameter(b, c, "refund", "refund must be the number of one of the booking's refunds");
  auto language = refund ? document_language(b, c, opened) : std::nullopt;
  if (!language)
    return;
  auto receipts = tickets::receipts_of(opened.content);
  auto found = std::ranges::find(receipts, *refund, &tickets::sales_receipt::refund);
  if (found == receipts.end())
    return b.fail(
        c, errc::not_found,
        *refund == 0
            ? "the booking has no receipt: it is free or moved, was never confirmed, or is paid in a shop or by invoice"
            : "the booking has no such refund with a receipt: it is not paid yet, or the booking has none");
  auto write = [plan = c->plan, booked = opened.content, language = *language,
                receipt = *found]() -> result<std::string> {
    return tickets::receipt_pdf({plan->placed(), language}, booked, receipt);
  };
  answer_download(b, c, {"receipt-" + found->number + ".pdf", "application/pdf", std::move(write)});
}

void answer_calendar(bridge& b, const call_ptr& c, const opened_booking& opened) {
  const auto& booking = opened.content.booking;
  if (opened.content.tickets.empty())
    return b.fail(c, errc::action_not_allowed, "the reservation is not confirmed");
  const auto& event = c->plan->placed();
  net::response r;
  r.content_type = "text/calendar; charset=utf-8";
  auto language = languages::of_booking(event.definition, opened.content.contact.language).back();
  r.body = tickets::calendar_of({event, std::vector{language}}, opened.content,
                                delivery::parts_text(booking.parts, event, language), b.clock().wall());
  r.field("Content-Disposition", "attachment; filename=\"" + event.definition.id + ".ics\"");
  b.answer(c, std::move(r));
}

bool is_mailed_to_user_id(const domain::event_definition& event, const opened_booking& opened) {
  return opened.content.contact.email.empty() &&
         delivery::disposition_of_user_id({opened.owner, event.has_verified_users(), {}, {}}).what ==
             delivery::handling::send;
}

/// Empty: the mail can be sent.
std::optional<error> why_not_resend(const domain::event_definition& event, const opened_booking& opened,
                                    const std::string& email) {
  if (event.notices == domain::notice_languages::off)
    return error{errc::action_not_allowed, "the event sends no mail; its file must set `notices`"};
  if (!email.empty() && opened.reader == booking_reader::buyer && event.contact == domain::contact_policy::off)
    return error{errc::action_not_allowed, "the event takes no e-mail addresses; contact the organiser"};
  if (email.empty() && opened.content.contact.email.empty() && !is_mailed_to_user_id(event, opened))
    return error{errc::missing_field, "the booking has no e-mail address; give one as `email`"};
  return std::nullopt;
}

void propose_sending(bridge& b, const call_ptr& c, const opened_booking& opened, const std::string& email,
                     domain::reissue_rule reissue) {
  auto key = idempotency_key(c->req); // optional
  auto request = email + (c->req.path.ends_with("/reissue") ? " reissue" : "");
  domain::send_tickets command{opened.content.booking.reservation, std::nullopt,
                               key ? crypto::sha256_hex(*key + ' ' + request).substr(0, 32) : rpc::new_request_id(),
                               c->key_name, reissue};
  if (!email.empty())
    command.contact = domain::buyer_contact{email};
  b.partitions().propose(entity_ref::of_session(c->event->number(), opened.owner), command,
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

/// Unlike a resend, it needs no mail: a lost paper ticket is printed again.
void reissue_tickets(bridge& b, const call_ptr& c, const opened_booking& opened) {
  std::string email;
  if (!read_body(b, c, true, [&](json::object_reader& r) { email = read_email(r); }))
    return;
  auto reissue = [&b, c, email, owner = opened.owner, content = opened.content] {
    propose_sending(b, c, {booking_reader::staff, owner, content}, email, domain::reissue_rule::always);
  };
  if (opened.content.booking.state != domain::reservation_state::confirmed)
    return reissue();
  revoke_customer(b, c, opened.owner, domain::issuer_of(c->plan->definition()),
                  reissue); // first, or a lost phone would show the new tickets
}

void resend_mail(bridge& b, const call_ptr& c, const opened_booking& opened) {
  std::string email;
  bool keeps_tickets = false;
  auto read = [&](json::object_reader& r) {
    email = read_email(r);
    r.read("keepTickets", keeps_tickets);
  };
  if (!read_body(b, c, true, read))
    return;
  if (auto why = why_not_resend(c->plan->definition(), opened, email))
    return b.fail(c, *why);
  if (opened.reader == booking_reader::buyer && !b.filter().may_cause_mail(*c))
    return b.answer(c,
                    net::problem(errc::too_many_requests, "this client has asked for too many mails; try again later",
                                 c->request_id, c->req.path, {}, std::chrono::minutes{1}));
  bool replaces_user_id = !email.empty() && is_mailed_to_user_id(c->plan->definition(), opened) &&
                          ascii_lower_case(email) != ascii_lower_case(opened.owner);
  using enum domain::reissue_rule;
  auto reissue = keeps_tickets ? never : replaces_user_id ? always : if_address_changes;
  with_mail(b, c, [&b, c, email, reissue, reader = opened.reader, owner = opened.owner, content = opened.content] {
    propose_sending(b, c, {reader, owner, content}, email, reissue);
  });
}

void show_order_tickets(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters[1]);
  if (!id || id->event() != c->event->number())
    return b.fail(c, errc::reservation_unknown, "the event has no such reservation");
  if (has_external_checkout(b, c))
    read_any_booking(b, c, *id, booking_reader::buyer, answer_tickets);
}

} // namespace

std::vector<route> ticket_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  using role = domain::key_role;
  return {
      {get, "/api/v1/reservations/{reservation}/tickets", kind::none, {}, open_own_booking<answer_tickets, true>},
      {get,
       "/api/v1/reservations/{reservation}/tickets/pdf",
       kind::none,
       {},
       open_own_booking<answer_tickets_pdf, true>},
      {get,
       "/api/v1/reservations/{reservation}/sales-receipt",
       kind::none,
       {},
       open_own_booking<answer_receipt_pdf, true>},
      {get, "/api/v1/reservations/{reservation}/calendar", kind::none, {}, open_own_booking<answer_calendar, true>},
      {post, "/api/v1/reservations/{reservation}/mail", kind::optional_json, {}, open_own_booking<resend_mail, false>},
      {get, "/api/v1/events/{event}/orders/{reservation}/tickets", kind::none, role::caller, show_order_tickets,
       an_event},
      {get, "/admin/v1/reservations/{reservation}/tickets", kind::none, role::clerk, open_for_operator<answer_tickets>},
      {get, "/admin/v1/reservations/{reservation}/tickets/pdf", kind::none, role::clerk,
       open_for_operator<answer_tickets_pdf>},
      {get, "/admin/v1/reservations/{reservation}/sales-receipt", kind::none, role::clerk,
       open_for_operator<answer_receipt_pdf>},
      {post, "/admin/v1/reservations/{reservation}/mail", kind::optional_json, role::clerk,
       open_for_operator<resend_mail>},
      {post, "/admin/v1/reservations/{reservation}/reissue", kind::optional_json, role::clerk,
       open_for_operator<reissue_tickets>},
  };
}

} // namespace sluice::http::routes
