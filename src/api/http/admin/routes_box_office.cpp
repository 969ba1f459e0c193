// The admin route that books for a guest or at the box office.
#include "api/http/admin/reservation_lookup.hpp"
#include "api/http/login/buyer_login.hpp"
#include "api/http/public/contact_request.hpp"
#include "api/http/public/ticket_access.hpp"
#include "api/http/requests/exchange_request.hpp"
#include "api/http/requests/rebooking_request.hpp"
#include "api/http/session_lookup.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "domain/model/definition/issuer.hpp"
#include "domain/model/idempotency/request_keys.hpp"
#include "domain/model/money.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/model/privacy/alias.hpp"
#include "domain/session/rules/return_dependants.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/change_view.hpp"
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
/// and a booking that is entered again after a restore has the same tickets. `sold_as`: the event's number at that time.
guest_booking booking_for_key(std::string_view secret, event_number event, event_number sold_as,
                              const std::string& key) {
  constexpr std::uint32_t short_code_entries = 24 * 24 * 24 * 24; // with these, a short code has its usual length
  auto mac = crypto::hmac_sha256{secret}.sign("box office " + std::to_string(sold_as.value) + ' ' + key);
  std::array<std::uint8_t, 14> random{};
  std::array<std::uint8_t, 10> guest{};
  std::copy_n(mac.begin(), random.size(), random.begin());
  std::copy_n(mac.begin() + random.size(), guest.size(), guest.begin());
  auto id = make_routed_id<reservation_id>(slot_of(sold_as), sold_as, random);
  ticket_number entry{1 + id.queue_entry().value % (short_code_entries - 1)};
  return {"guest-" + base32(guest),
          {make_routed_id<reservation_id>(slot_of(sold_as), sold_as, random, entry),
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
  r.read("phone", contact.phone);
  if (contact.phone.size() > domain::phone_bytes_max ||
      contact.phone.find_first_not_of("0123456789+-/(). ") != std::string::npos)
    r.fail("phone", "must be a telephone number of at most 40 digits, spaces and + - / ( ) .");
}

void read_sale(json::object_reader& r, domain::book_at_box_office& command) {
  if (const auto* payment = r.take("payment", json::document::kind::string, true)) {
    auto paid_by = domain::tender_from(payment->text);
    if (!paid_by)
      r.fail("payment", "must be complimentary, cash, terminal or invoice, or with replaces also moved");
    command.sale.paid_by = paid_by.value_or(domain::tender{});
  }
  r.read("orderId", command.order_id).read("amount", command.amount, 0, domain::amount_max);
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
  to.command.contact.language = read_language(r, c->plan->definition());
  read_sale(r, to.command);
  to.command.change = read_change_terms(r, c, {.overrides = true});
  r.take("replaces", json::document::kind::object); // see `counter_rebooking`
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
  return (!names_items ||
          keep(views::wanted_items(*c->plan, *items, "/items", mistakes, views::removed_areas::passed_on),
               to.command.parts)) &&
         (best == nullptr || keep(views::wanted_best(*c->plan, *best, "/best", mistakes), to.command.best));
}

void answer_with_link(bridge& b, const call_ptr& c, const std::string& user, const domain::reservation_reply& booked,
                      std::uint32_t link_generation) {
  auto signer = ticket_signer_of(b, c);
  if (!signer)
    return;
  auto newest = c->event->plan();
  const auto& plan = newest ? *newest : *c->plan;
  auto public_url = public_url_of(b);
  std::string text;
  json::json_writer w{text};
  views::write_reservation_fields(w.begin_object(), plan, booked, views::detail_level::operators);
  w.field("userId", user).field("timeZone", plan.definition().time_zone);
  w.field("ticketsUrl",
          public_url +
              tickets::booking_path(booked.reservation, signer->booking_key_of(booked.reservation, link_generation)));
  w.end_object();
  b.answer_json(c, 201, std::move(text));
}

/// The request may be a repeat, and the link replaced since the first.
void answer_booked(bridge& b, const call_ptr& c, const std::string& user, const domain::reservation_reply& booked) {
  b.partitions().ask(entity_ref::of_session(c->event->number(), user), domain::ask_tickets{booked.reservation},
                     [&b, c, user, booked](const domain::reply& reply, log_index) {
                       const auto* found = std::get_if<domain::tickets_reply>(&reply);
                       answer_with_link(b, c, user, booked,
                                        found != nullptr ? found->bookings.at(0).link_generation : 0);
                     });
}

/// The clerk must know whether the old items were returned before paying out their refund.
void answer_once_replaced(bridge& b, const call_ptr& c, const std::string& user,
                          const domain::reservation_reply& booked) {
  await_other_event(b, {c->event->number(), user, booked},
                    [&b, c](const found_reservation& found) { answer_booked(b, c, found.owner, found.reservation); });
}

/// The return that a booking causes.
struct replaced_preview {
  std::shared_ptr<const views::plan_view> plan;
  std::string owner;
  domain::change_preview preview;
};

/// One `expect` covers the booking and `old`.
void propose_booking(bridge& b, const call_ptr& c, guest_booking booking,
                     std::optional<replaced_preview> old = std::nullopt) {
  auto& command = booking.command;
  // The old session does not know what replaces its items.
  if (old &&
      (command.sale.ignores_limits || (old->owner == booking.user && command.replaces->event == c->event->number())))
    domain::return_dependants{}.add_to(old->preview);
  auto old_fingerprint = old ? old->preview.fingerprint() : 0;
  if (command.change.expected)
    *command.change.expected ^= old_fingerprint;
  auto email = command.contact.email;
  if (is_preview(c)) {
    command.contact = {};                // the log has no need of it
    command.sale.ignores_limits = false; // so that it names the rule that is broken
  }
  auto on_reply = [&b, c, user = booking.user, email, old = std::move(old), old_fingerprint,
                   moves = command.sale.paid_by == domain::tender::moved](const domain::reply& reply,
                                                                          log_index) mutable {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    if (const auto* booked = std::get_if<domain::reservation_reply>(&reply))
      return answer_once_replaced(b, c, user, *booked);
    auto preview = std::get<domain::change_preview>(reply);
    preview.email = email;
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("expect", views::expectation_text(preview.fingerprint() ^ old_fingerprint));
    if (old && moves)
      old->preview.refund = std::exchange(preview.refund, 0);
    write_preview(w, b, *c->plan, preview, user);
    if (old) {
      write_preview(w.key("replaces").begin_object(), b, *old->plan, old->preview, old->owner);
      w.end_object();
    }
    w.end_object();
    b.answer_json(c, 200, std::move(text));
  };
  b.partitions().propose(entity_ref::of_session(c->event->number(), booking.user), command, std::move(on_reply));
}

/// Reads the old booking, whose buyer and contact the new one gets unless the request names others, and has its items pinned.
class counter_rebooking : public std::enable_shared_from_this<counter_rebooking> {
public:
  counter_rebooking(bridge& b, call_ptr c, guest_booking booking, replacement_request request, bool names_user)
      : b_{b}, c_{std::move(c)}, booking_{std::move(booking)}, request_{std::move(request)}, names_user_{names_user} {}

  void start() {
    auto& command = booking_.command;
    if (command.sale.paid_by == domain::tender::moved)
      request_.old.moved = 0;
    command.replaces = request_.old;
    command.replaces->by.clear();
    command.request_digest = digest_of(command);
    read_without_token(b_, request_.old.event, request_.old.reservation,
                       [self = shared_from_this()](const std::string& owner, const domain::reply& reply) {
                         self->on_owner(owner, reply);
                       });
  }

private:
  template <class Query>
  void ask(event_number event, const std::string& user, Query query,
           void (counter_rebooking::*then)(const domain::reply&)) {
    b_.partitions().ask(
        entity_ref::of_session(event, user), query,
        [self = shared_from_this(), then](const domain::reply& reply, log_index) { (*self.*then)(reply); });
  }

  void on_owner(const std::string& owner, const domain::reply& reply) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b_.fail(c_, *why);
    owner_ = owner;
    if (!names_user_ && keeps_owner())
      booking_.user = owner;
    find_earlier_attempt();
  }

  /// Otherwise the new booking is a guest's. Another issuer may have given the id to somebody else, and an erased customer's alias
  /// must not get a name.
  bool keeps_owner() const {
    if (domain::is_alias(owner_))
      return request_.old.event == c_->event->number() && booking_.command.contact == domain::buyer_contact{};
    return is_valid_user(owner_) &&
           domain::issuer_of(request_.plan->definition()) == domain::issuer_of(c_->plan->definition());
  }

  void find_earlier_attempt() {
    ask(c_->event->number(), booking_.user, domain::ask_reservation{booking_.command.reservation},
        &counter_rebooking::on_earlier_attempt);
  }

  /// After a success the old items are gone, so a retry must not depend on them.
  void on_earlier_attempt(const domain::reply& reply) {
    const auto* made = std::get_if<domain::reservation_reply>(&reply);
    if (made != nullptr && made->replaces && made->replaces->old.is_pinned) { // its session compares the requests
      booking_.command.replaces = made->replaces->old;
      booking_.command.sale.paid_by = made->box_office.value_or(domain::box_office_sale{}).paid_by;
      return propose_booking(b_, c_, booking_);
    }
    if (made != nullptr)
      return made->replaces && made->replaces->old.reservation == request_.old.reservation
                 ? answer_once_replaced(b_, c_, booking_.user, *made)
                 : b_.fail(c_, errc::idempotency_key_reused, "the key was used for another booking of this event");
    if (const auto& why = std::get<domain::refusal>(reply); why.why != errc::reservation_unknown)
      return b_.fail(c_, why);
    if (refused_)
      return b_.fail(c_, *refused_);
    ask(request_.old.event, owner_, domain::ask_tickets{request_.old.reservation}, &counter_rebooking::on_old_booking);
  }

  void on_old_booking(const domain::reply& reply) {
    const auto* found = std::get_if<domain::tickets_reply>(&reply);
    if (found == nullptr || found->bookings.empty())
      return answer_done(b_, c_, reply);
    const auto& old = found->bookings.front();
    auto& contact = booking_.command.contact;
    contact.name = contact.name.empty() ? old.contact.name : contact.name;
    contact.email = contact.email.empty() ? old.contact.email : contact.email;
    contact.phone = contact.phone.empty() ? old.contact.phone : contact.phone;
    contact.language = contact.language.empty() ? old.contact.language : contact.language;
    if (request_.old.parts.empty())
      request_.old.parts = domain::wanted_of(old.booking.parts);
    if (!is_preview(c_) && (request_.old.event != c_->event->number() || owner_ != booking_.user))
      add_pin(b_, c_, request_, booking_.command.reservation, booking_.command.request_digest);
    auto book = [self = shared_from_this()](replacement_request checked, const domain::change_preview& preview) {
      self->booking_.command.replaces = std::move(checked.old);
      propose_booking(self->b_, self->c_, self->booking_, replaced_preview{checked.plan, self->owner_, preview});
    };
    auto look_again =
        [self = shared_from_this()](const error& why) { // an attempt with the same key may have run meanwhile
          self->refused_ = why;
          self->find_earlier_attempt();
        };
    prepare_replacement(b_, c_, request_, owner_, {book, look_again});
  }

  bridge& b_;
  call_ptr c_;
  guest_booking booking_;
  replacement_request request_;
  bool names_user_;
  std::string owner_;            // of the old booking
  std::optional<error> refused_; // by its session
};

void book_for_guest(bridge& b, const call_ptr& c) {
  auto key = is_preview(c) ? rpc::new_request_id() : idempotency_key(c->req);
  if (!key)
    return b.fail(c, key.why());
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  if (!b.has_secrets(c))
    return;
  auto catalogue = b.services().models.catalogue();
  const auto* after_restore = body->find("afterRestore");
  auto discarded = after_restore != nullptr && after_restore->boolean
                       ? domain::discarded_number_of(*catalogue, c->plan->definition().id)
                       : std::nullopt;
  auto booking =
      booking_for_key(catalogue->ticket_secret, c->event->number(), discarded.value_or(c->event->number()), *key);
  booking.command.sale.by = c->key_name;
  if (!read_guest_booking(b, c, *body, booking))
    return;
  const auto* replaces = body->find("replaces");
  if (replaces == nullptr || replaces->is == json::document::kind::null)
    return propose_booking(b, c, std::move(booking));
  if (auto request = read_replacement(b, c, *replaces, domain::refund_source::admin))
    std::make_shared<counter_rebooking>(b, c, std::move(booking), std::move(*request), !body->text_of("userId").empty())
        ->start();
}

} // namespace

std::vector<route> box_office_routes() {
  using enum boost::beast::http::verb;
  constexpr auto clerk = domain::key_role::clerk;
  return {
      {post, "/admin/v1/events/{event}/reservations", body_kind::json, clerk, book_for_guest, an_event},
      {post, "/admin/v1/events/{event}/reservations/preview", body_kind::json, clerk, book_for_guest, an_event},
  };
}

} // namespace sluice::http::routes
