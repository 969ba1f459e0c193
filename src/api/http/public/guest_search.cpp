#include "api/http/public/guest_search.hpp"

#include "api/http/feed_calls.hpp"
#include "base/core/text/edited_text.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "platform/rpc/customers.hpp"
#include "platform/views/json/claims_view.hpp"
#include "platform/views/json/ticket_names.hpp"
#include "services/support/contact_index.hpp"

namespace sluice::http::routes {

namespace {

/// Asks the sessions of the matching bookings, one after the other.
class guest_search : public std::enable_shared_from_this<guest_search> {
public:
  guest_search(bridge& b, call_ptr c, std::string query) : b_{b}, c_{std::move(c)}, query_{std::move(query)} {}

  void begin(const std::string& search_json) {
    auto found = json::parse_json(search_json);
    if (!found || !list_at(*found, "missingPartitions").empty() || !list_at(*found, "indexingPartitions").empty())
      return b_.fail(c_, errc::node_not_ready, "the bookings cannot be searched at the moment; try again");
    for (const auto& customer : list_at(*found, "customers"))
      for (const auto& match : list_at(customer, "matches"))
        if (auto id = reservation_id_from(match.text_of("reservationId")); id && is_by_name_or_number(match))
          bookings_.emplace_back(customer.text_of("userId"), *id);
    const auto* truncated = found->find("truncated");
    writer_.begin_object().field("more", bookings_.size() > shown_max || (truncated != nullptr && truncated->boolean));
    writer_.key("guests").begin_array();
    bookings_.resize(std::min(bookings_.size(), shown_max));
    ask_next();
  }

private:
  static constexpr std::size_t shown_max = 10;

  static std::span<const json::document> list_at(const json::document& parent, std::string_view name) {
    const auto* list = parent.find(name);
    return list != nullptr ? std::span{list->items} : std::span<const json::document>{};
  }

  bool is_by_name_or_number(const json::document& match) const {
    return match.text_of("matchedBy") == "bookingNumber" ||
           support::contact_query{query_}.matches({{}, {}, {}, std::string{match.text_of("name")}});
  }

  void ask_next() {
    if (asked_ == bookings_.size()) {
      writer_.end_array().end_object();
      return b_.answer_json(c_, 200, std::move(text_));
    }
    const auto& [user, id] = bookings_[asked_++];
    b_.partitions().ask(entity_ref::of_session(c_->event->number(), user), domain::ask_tickets{id},
                        [self = shared_from_this()](const domain::reply& reply, log_index) { self->take(reply); });
  }

  void take(const domain::reply& reply) {
    if (const auto* why = std::get_if<domain::refusal>(&reply); why != nullptr && why->why != errc::reservation_unknown)
      return b_.fail(c_, *why);
    if (const auto* own = std::get_if<domain::tickets_reply>(&reply); own != nullptr && !own->bookings.empty())
      write_guest(own->bookings.front());
    ask_next();
  }

  void write_guest(const domain::booking_tickets& booked) {
    constexpr std::size_t tickets_max = 100;
    const auto& id = booked.booking.reservation;
    writer_.begin_object().field("name", views::shown_name(booked.contact));
    if (booked.booking.box_office && booked.booking.box_office->is_unpaid)
      writer_.field("unpaid", true);
    writer_.field("bookingNumber", domain::booking_number_of(id)).key("tickets").begin_array();
    std::size_t written = 0;
    for (const auto& ticket : booked.tickets)
      if (ticket.status == domain::ticket_status::valid && ++written <= tickets_max) {
        views::write_ticket_fields(writer_.begin_object(), *c_->plan, id, ticket, true);
        writer_.end_object();
      }
    writer_.end_array().end_object();
  }

  bridge& b_;
  call_ptr c_;
  std::string query_;
  std::vector<std::pair<std::string, reservation_id>> bookings_; // with their users
  std::size_t asked_ = 0;
  std::string text_;
  json::json_writer writer_{text_};
};

} // namespace

void find_guests(bridge& b, const call_ptr& c) {
  rpc::customer_request request{.text = {}, .event = c->event->number(), .is_partial = true, .is_for_bookings = true};
  auto read = [&request](json::object_reader& r) {
    r.read("query", request.text, true);
    request.text = trimmed(request.text);
    if (request.text.size() < 2 || request.text.size() > domain::guest_name_bytes_max)
      r.fail("query", "must be a booking number, or at least two letters of a name");
  };
  if (!read_body(b, c, false, read))
    return;
  if (!c->finds_guests)
    return b.fail(c, errc::forbidden, "this key may not find guests; create one with --finds-guests");
  auto search = std::make_shared<guest_search>(b, c, request.text);
  b.services().node.customers->search(
      request, or_fail<std::string>(b, c, [search](const std::string& json) { search->begin(json); }));
}

} // namespace sluice::http::routes
