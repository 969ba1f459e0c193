#include "api/http/public/own_reservation.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/payment/restores.hpp"
#include "platform/views/json/views.hpp"

#include <utility>

namespace sluice::http::routes {

std::optional<reservation_id> own_reservation_in_path(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters.front());
  auto event = id ? domain::event_of(*b.services().models.catalogue(), *id) : event_number{};
  c->event = id ? b.services().models.find(event) : nullptr;
  c->plan = c->event ? c->event->plan() : nullptr;
  if (id && !c->plan && b.is_loading(c, b.services().models.exists(event)))
    return std::nullopt;
  if (!c->plan || c->who.event != event) {
    b.fail(c, errc::reservation_unknown, "there is no such reservation");
    return std::nullopt;
  }
  if (!c->who.ticket) // a buyer token
    c->who.ticket = id->queue_entry();
  return id;
}

std::string reservation_path(const reservation_id& id) {
  return "/api/v1/reservations/" + to_text(id);
}

void answer_reservation(bridge& b, const call_ptr& c, const domain::reservation_reply& r, unsigned status,
                        bool waited) {
  auto plan = c->event->plan();
  net::response out;
  out.status = status;
  json::json_writer w{out.body};
  views::write_reservation(w, plan ? *plan : *c->plan, r);
  out.field("Location", reservation_path(r.reservation));
  if (waited)
    out.field("Preference-Applied", "wait");
  b.answer(c, std::move(out));
}

} // namespace sluice::http::routes
