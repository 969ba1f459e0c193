// The admin route that books for a guest or at the box office.
#include "api/http/exchange_request.hpp"
#include "api/http/public/contact_request.hpp"
#include "api/http/public/ticket_access.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/views/json/views.hpp"
#include "platform/views/json/wanted_items.hpp"
#include "services/payments/account_directory.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

struct guest_booking {
  std::string user;
  domain::book_at_box_office command;
};

/// The reservation's id and an anonymous guest's follow from the idempotency key. A repeat thus reaches the same session,
/// and a booking that is entered again after a restore has the same tickets.
guest_booking booking_for_key(std::string_view secret, event_number event, const std::string& key) {
  constexpr std::uint32_t short_code_entries = 24 * 24 * 24 * 24; // with these, a short code has its usual length
  auto mac = crypto::hmac_sha256{secret}.sign("box office " + std::to_string(event.value) + ' ' + key);
  std::array<std::uint8_t, 14> random{};
  std::array<std::uint8_t, 10> guest{};
  std::copy_n(mac.begin(), random.size(), random.begin());
  std::copy_n(mac.begin() + random.size(), guest.size(), guest.begin());
  auto id = make_routed_id<reservation_id>(slot_of(event), event, random);
  ticket_number entry{1 + id.queue_entry().value % (short_code_entries - 1)};
  return {"guest-" + base32(guest),
          {make_routed_id<reservation_id>(slot_of(event), event, random, entry),
           make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), entry)}};
}

void read_guest(json::object_reader& r, guest_booking& to) {
  if (const auto* user = r.take("userId", json::document::kind::string))
    if (!is_valid_user(to.user = user->text))
      r.fail("userId", "must be a user's id: 1 to 128 bytes of UTF-8, without control characters");
  auto& contact = to.command.contact;
  r.read("name", contact.name);
  if (contact.name.size() > domain::guest_name_bytes_max)
    r.fail("name", "must be at most " + std::to_string(domain::guest_name_bytes_max) + " bytes");
  else if (auto odd = control_in(contact.name))
    r.fail("name", complaint_about(*odd));
  contact.email = read_email(r);
}

void read_sale(json::object_reader& r, domain::book_at_box_office& command) {
  constexpr std::int64_t amount_max = std::int64_t{1} << 53;
  if (const auto* payment = r.take("payment", json::document::kind::string, true)) {
    auto paid_by = domain::tender_from(payment->text);
    if (!paid_by)
      r.fail("payment", "must be complimentary, cash, terminal or invoice");
    command.sale.paid_by = paid_by.value_or(domain::tender{});
  }
  r.read("orderId", command.order_id).read("amount", command.amount, 0, amount_max);
  if (!command.order_id.empty() && !domain::is_valid_order_id(command.order_id))
    r.fail("orderId", domain::order_id_rule);
  r.read("ignoreLimits", command.sale.ignores_limits).read("offSale", command.takes_off_sale);
  r.read("afterRestore", command.is_after_restore);
  command.sale.reason = read_reason(r, false);
}

/// False: the call was answered.
bool read_guest_booking(bridge& b, const call_ptr& c, const json::document& body, guest_booking& to) {
  std::vector<json::document_error> mistakes;
  json::object_reader r{body, "", mistakes};
  const auto* items = r.take("items", json::document::kind::array);
  const auto* best = r.take("best", json::document::kind::object);
  if (items == nullptr && best == nullptr && mistakes.empty())
    r.fail("items", "name items, or best", errc::missing_field);
  read_guest(r, to);
  read_sale(r, to.command);
  r.finish();
  if (!b.accept(c, mistakes))
    return false;
  auto keep = [&](auto wanted, auto& in) {
    if (wanted)
      in = std::move(*wanted);
    else if (b.accept(c, mistakes))
      b.fail(c, wanted.why());
    return static_cast<bool>(wanted);
  };
  bool names_items = items != nullptr && (best == nullptr || !items->items.empty());
  return (!names_items || keep(views::wanted_items(*c->plan, *items, "/items", mistakes), to.command.parts)) &&
         (best == nullptr || keep(views::wanted_best(*c->plan, *best, "/best", mistakes), to.command.best));
}

void answer_booked(bridge& b, const call_ptr& c, const std::string& user, const domain::reservation_reply& booked) {
  auto signer = ticket_signer_of(b, c);
  if (!signer)
    return;
  auto newest = c->event->plan();
  const auto& plan = newest ? *newest : *c->plan;
  const auto* accounts = b.services().node.accounts;
  auto public_url = accounts != nullptr ? accounts->public_url() : std::string{};
  std::string text;
  json::json_writer w{text};
  views::write_reservation_fields(w.begin_object(), plan, booked, views::detail_level::operators);
  w.field("userId", user).field("timeZone", plan.definition().time_zone);
  w.field("ticketsUrl",
          public_url + tickets::booking_path(booked.reservation, signer->booking_key_of(booked.reservation)));
  w.end_object();
  b.answer_json(c, 201, std::move(text));
}

void book_for_guest(bridge& b, const call_ptr& c) {
  auto key = idempotency_key(c->req);
  if (!key)
    return b.fail(c, key.why());
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  if (!b.has_secrets(c) || !b.is_active(c, domain::book_at_box_office::level()))
    return;
  auto event = c->event->number();
  auto booking = booking_for_key(b.services().models.catalogue()->ticket_secret, event, *key);
  booking.command.sale.by = c->key_name;
  if (!read_guest_booking(b, c, *body, booking))
    return;
  b.partitions().propose(entity_ref::of_session(event, booking.user), booking.command,
                         [&b, c, user = booking.user](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           answer_booked(b, c, user, std::get<domain::reservation_reply>(reply));
                         });
}

} // namespace

std::vector<route> box_office_routes() {
  return {{boost::beast::http::verb::post, "/admin/v1/events/{event}/reservations", body_kind::json,
           domain::key_role::operator_, book_for_guest, an_event}};
}

} // namespace sluice::http::routes
