#include "api/http/requests/rebooking_request.hpp"

#include "api/http/routes.hpp"
#include "domain/payment/restores.hpp"
#include "platform/views/json/exchange_view.hpp"

namespace sluice::http::routes {

std::optional<replacement_request> read_replacement(bridge& b, const call_ptr& c, const json::document& given,
                                                    domain::refund_source source) {
  constexpr std::int64_t amount_max = std::int64_t{1} << 53;
  if (!b.is_active(c, domain::rebooking_level))
    return std::nullopt;
  std::vector<json::document_error> mistakes;
  json::object_reader r{given, "/replaces", mistakes};
  std::string id_text;
  r.read("reservationId", id_text, true);
  if (!b.accept(c, mistakes))
    return std::nullopt;
  auto id = reservation_id_from(id_text);
  auto event = id ? domain::event_of(*b.services().models.catalogue(), *id) : event_number{};
  auto view = id ? b.services().models.find(event) : nullptr;
  auto plan = view ? view->plan() : nullptr;
  if (!id || !plan) {
    if (!id || !b.is_loading(c, b.services().models.exists(event)))
      b.fail(c, errc::reservation_unknown, "there is no such reservation to replace");
    return std::nullopt;
  }
  if (!has_event(c->scope, *b.services().models.catalogue(), event))
    return reject(b, c, {errc::forbidden, "this key is limited to other events than that of the replaced booking"});
  replacement_request request{{*id, event}, plan};
  auto& old = request.old;
  if (source == domain::refund_source::buyer || given.find("items") != nullptr)
    old.parts = views::read_given_items(*plan, r, "items");
  if (source == domain::refund_source::buyer) {
    r.read("token", request.token, event != c->event->number());
  } else {
    r.read("amount", old.amount, 0, amount_max).read("paidOut", old.is_paid_out);
    old.by = c->key_name;
  }
  r.finish();
  return b.accept(c, mistakes) ? std::optional{std::move(request)} : std::nullopt;
}

void preview_replacement(bridge& b, const call_ptr& c, replacement_request request, const std::string& owner,
                         std::function<void(replacement_request, const domain::change_preview&)> then) {
  const auto& old = request.old;
  domain::refund_reservation trial{.reservation = old.reservation,
                                   .key = {},
                                   .parts = old.parts,
                                   .amount = old.amount,
                                   .source =
                                       old.by.empty() ? domain::refund_source::buyer : domain::refund_source::admin,
                                   .change = {.is_preview = true}};
  auto session = entity_ref::of_session(old.event, owner);
  auto on_preview = [&b, c, request = std::move(request), then = std::move(then)](const domain::reply& reply,
                                                                                  log_index) mutable {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, why->why, "the booking cannot be replaced" + (why->detail.empty() ? "" : ": " + why->detail));
    const auto& preview = std::get<domain::change_preview>(reply);
    request.old.refund = preview.refund;
    request.old.currency = preview.currency;
    then(std::move(request), preview);
  };
  b.partitions().propose(session, trial, std::move(on_preview));
}

} // namespace sluice::http::routes
