#include "api/http/admin/reservation_lookup.hpp"

#include "api/http/feed_calls.hpp"
#include "api/http/session_lookup.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/payment/restores.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

constexpr std::string_view no_such_reservation =
    "there is no such reservation; search with `sluicectl reservations EVENT`";

class reservation_lookup : public std::enable_shared_from_this<reservation_lookup> {
public:
  reservation_lookup(bridge& b, call_ptr c, const reservation_id& id,
                     std::function<void(const found_reservation&)> then)
      : bridge_{b}, call_{std::move(c)}, id_{id}, then_{std::move(then)} {}

  void ask_event() {
    read_without_token(bridge_, call_->event->number(), id_,
                       [self = shared_from_this()](const std::string& user, const domain::reply& reply) {
                         self->on_read(user, reply);
                       });
  }

private:
  void ask_session(const std::string& user) {
    bridge_.partitions().ask(
        entity_ref::of_session(call_->event->number(), user), domain::ask_reservation{id_},
        [self = shared_from_this(), user](const domain::reply& reply, log_index) { self->on_read(user, reply); });
  }

  void on_read(const std::string& user, const domain::reply& reply) {
    if (const auto* found = std::get_if<domain::reservation_reply>(&reply))
      return then_({call_->event->number(), user, *found});
    const auto& why = std::get<domain::refusal>(reply);
    if (why.why != errc::reservation_unknown)
      return bridge_.fail(call_, why);
    if (is_ownerless_)
      return bridge_.fail(
          call_, errc::action_not_allowed,
          "this booking was restored below feature level 5 and belongs to no buyer's session; see it with "
          "`sluicectl reservations EVENT --ref ID`, and refund it at the payment provider");
    if (std::exchange(has_searched_, true))
      return bridge_.fail(call_, errc::reservation_unknown, no_such_reservation);
    rpc::sale_request search;
    search.event = call_->event->number();
    search.reference = to_text(id_);
    search.count = 100; // a shop's order id may be the same text
    bridge_.services().node.reports->run(
        search, or_fail<std::string>(bridge_, call_,
                                     [self = shared_from_this()](const std::string& json) { self->on_found(json); }));
  }

  void on_found(const std::string& json) {
    auto told = json::parse_json(json, {.values_max = json.size()});
    const auto* all = told ? told->find("reservations") : nullptr;
    for (std::size_t i = 0; all != nullptr && i < all->items.size(); ++i) {
      std::string id;
      std::string user;
      std::vector<json::document_error> ignored;
      json::object_reader{all->items[i], "", ignored}.read("reservationId", id).read("userId", user);
      if (id != to_text(id_))
        continue;
      is_ownerless_ = user.empty();
      return ask_session(is_ownerless_ ? domain::restored_owner(id_) : user);
    }
    bridge_.fail(call_, errc::reservation_unknown, no_such_reservation);
  }

  bridge& bridge_;
  call_ptr call_;
  reservation_id id_;
  std::function<void(const found_reservation&)> then_;
  bool has_searched_ = false;
  bool is_ownerless_ = false; // according to the archive
};

} // namespace

std::optional<reservation_id> reservation_in_path(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters.front());
  auto event = id ? domain::event_of(*b.services().models.catalogue(), *id) : event_number{};
  c->event = id ? b.services().models.find(event) : nullptr;
  c->plan = c->event ? c->event->plan() : nullptr;
  if (c->plan)
    return id;
  if (!id || !b.is_loading(c, b.services().models.exists(event)))
    b.fail(c, errc::reservation_unknown, no_such_reservation);
  return std::nullopt;
}

void find_reservation(bridge& b, const call_ptr& c, const reservation_id& id,
                      std::function<void(const found_reservation&)> then) {
  std::make_shared<reservation_lookup>(b, c, id, std::move(then))->ask_event();
}

void await_other_event(bridge& b, const found_reservation& found, std::function<void(const found_reservation&)> then,
                       int tries) {
  constexpr milliseconds pause{100};
  const auto& r = found.reservation;
  auto is_being_forwarded = [](const domain::refund_record& refund) {
    return refund.is_forwarded && refund.is_unpaid();
  };
  bool is_replacing = r.state == domain::reservation_state::confirmed && r.replaces &&
                      r.replaces->state == domain::rebooking_state::pending;
  if (tries == 0 || (!is_replacing && std::ranges::none_of(r.refunds, is_being_forwarded)))
    return then(found);
  auto on_reply = [&b, found, then = std::move(then), tries](const domain::reply& reply, log_index) {
    if (const auto* newer = std::get_if<domain::reservation_reply>(&reply))
      return await_other_event(b, {found.event, found.owner, *newer}, then, tries - 1);
    then(found);
  };
  b.polls().at(b.clock().steady() + pause, [&b, session = found.session(), id = r.reservation, on_reply] {
    b.partitions().ask(session, domain::ask_reservation{id}, on_reply);
  });
}

} // namespace sluice::http::routes
