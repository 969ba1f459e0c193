#include "api/http/requests/rebooking_request.hpp"

#include "api/http/routes.hpp"
#include "base/core/hash/hash.hpp"
#include "domain/model/money.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/model/rebooking/rebooking_rules.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/exchange_view.hpp"

namespace sluice::http::routes {

std::optional<replacement_request> read_replacement(bridge& b, const call_ptr& c, const json::document& given,
                                                    domain::refund_source source) {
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
  if (source == domain::refund_source::buyer || given.find_set("items") != nullptr)
    old.parts = views::read_given_items(*plan, r, "items");
  if (source == domain::refund_source::buyer) {
    r.read("token", request.token, event != c->event->number());
  } else {
    r.read("amount", old.amount, 0, domain::amount_max).read("paidOut", old.is_paid_out);
    old.by = c->key_name;
  }
  r.finish();
  return b.accept(c, mistakes) ? std::optional{std::move(request)} : std::nullopt;
}

void add_pin(bridge& b, const call_ptr& c, replacement_request& request, const reservation_id& purchase,
             std::uint64_t digest) {
  request.old.pin = domain::pin_ref{hash_of(rpc::new_request_id()), c->event->number(), purchase,
                                    b.clock().wall() + domain::pin_ref::interval, digest};
}

void prepare_replacement(bridge& b, const call_ptr& c, replacement_request request, const std::string& owner,
                         replacement_handlers then, int tries) {
  auto on_reply = [&b, c, request, owner, then = std::move(then), tries](const domain::reply& reply,
                                                                         log_index) mutable {
    constexpr milliseconds pause{100};
    const auto* why = std::get_if<domain::refusal>(&reply);
    if (why == nullptr) {
      const auto& preview = std::get<domain::change_preview>(reply);
      request.old.refund = preview.refund;
      request.old.currency = preview.currency;
      then.on_accepted(std::move(request), preview);
    } else if (tries > 1 &&
               *why == domain::being_replaced_refusal()) { // the release of an earlier pin may be on its way
      b.polls().at(b.clock().steady() + pause, [=, &b] { prepare_replacement(b, c, request, owner, then, tries - 1); });
    } else {
      then.on_refused({why->why, "the booking cannot be replaced" + (why->detail.empty() ? "" : ": " + why->detail)});
    }
  };
  b.partitions().propose(entity_ref::of_event(request.old.event),
                         domain::pin_items{request.old, owner, c->plan->definition().series.id}, std::move(on_reply));
}

} // namespace sluice::http::routes
