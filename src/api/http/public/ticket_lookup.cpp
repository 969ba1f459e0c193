#include "api/http/public/ticket_lookup.hpp"

#include "api/http/admin/reservation_lookup.hpp"
#include "base/json/times.hpp"
#include "domain/model/payment/restores.hpp"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace sluice::http::routes {

namespace {

using on_ticket = std::function<void(const found_ticket&)>;

void fail_unknown_ticket(bridge& b, const call_ptr& c) {
  b.fail(c, errc::ticket_unknown, "no ticket has this code; scan it again, or type its short code");
}

void fail_wrong_event(bridge& b, const call_ptr& c, event_number event) {
  auto view = b.services().models.find(event);
  auto plan = view ? view->plan() : nullptr;
  if (!plan)
    return b.fail(c, errc::wrong_event, "the ticket is for another event");
  const auto& d = plan->definition();
  std::string extra = ",\"event\":";
  json::json_writer w{extra};
  write_door_event_fields(w.begin_object(), d);
  w.end_object();
  b.fail(c, errc::wrong_event, "the ticket is for " + d.name + ", " + json::local_text(d.starts_at, d.time_zone),
         extra);
}

/// From a `ticketId` of this event.
std::optional<tickets::ticket_ref> ticket_with_id(const std::string& text, event_number event) {
  std::vector<std::string> parts = absl::StrSplit(text, '-');
  auto id = parts.size() == 4 ? reservation_id_from(parts[0]) : std::nullopt;
  std::array<std::uint32_t, 3> numbers{};
  for (std::size_t i = 0; id && i < numbers.size(); ++i)
    if (!absl::SimpleAtoi(parts[i + 1], &numbers[i]))
      return std::nullopt;
  if (!id || rerouted(*id, event) != *id)
    return std::nullopt;
  return tickets::ticket_ref{*id, {{numbers[0]}, static_cast<seat_index>(numbers[1]), numbers[2]}};
}

/// Looks through the sessions that the code's queue entry can mean: first in the door's event, then on the nearest other dates of
/// its series, to tell a wrong date from a typing error.
class short_code_search : public std::enable_shared_from_this<short_code_search> {
public:
  short_code_search(bridge& b, call_ptr c, tickets::ticket_signer signer, tickets::short_code code, on_ticket then)
      : bridge_{b}, call_{std::move(c)}, signer_{std::move(signer)}, code_{std::move(code)}, then_{std::move(then)} {}

  void ask_event(event_number event) {
    event_ = event;
    bridge_.partitions().ask(entity_ref::of_event(event), domain::ask_entry_owners{code_.entry},
                             [self = shared_from_this()](const domain::reply& reply, log_index) {
                               if (const auto* found = std::get_if<domain::owners_reply>(&reply))
                                 self->owners_ = found->users;
                               self->go_on(reply);
                             });
  }

private:
  bool is_own_event() const { return event_ == call_->event->number(); }

  void go_on(const domain::reply& last) {
    if (const auto* why = std::get_if<domain::refusal>(&last); why != nullptr && is_own_event())
      return bridge_.fail(call_, *why);
    if (!owners_.empty())
      return ask_session();
    if (is_own_event())
      list_other_dates();
    if (dates_.empty())
      return fail_unknown_ticket(bridge_, call_);
    auto next = dates_.back().second;
    dates_.pop_back();
    ask_event(next);
  }

  void ask_session() {
    auto owner = std::move(owners_.back());
    owners_.pop_back();
    bridge_.partitions().ask(entity_ref::of_session(event_, owner), domain::ask_tickets{},
                             [self = shared_from_this(), owner](const domain::reply& reply, log_index) {
                               auto ticket = self->match(reply);
                               if (!ticket)
                                 self->go_on(reply);
                               else if (self->is_own_event())
                                 self->then_({owner, *ticket});
                               else
                                 fail_wrong_event(self->bridge_, self->call_, self->event_);
                             });
  }

  std::optional<tickets::ticket_ref> match(const domain::reply& reply) {
    if (const auto* found = std::get_if<domain::tickets_reply>(&reply))
      for (const auto& one : found->bookings)
        for (const auto& ticket : one.tickets)
          if (tickets::ticket_ref ref{one.booking.reservation, ticket.key}; signer_.has_short_code(ref, code_.text))
            return ref;
    return std::nullopt;
  }

  void list_other_dates() {
    constexpr std::size_t dates_max = 32;
    const auto& own = call_->plan->definition();
    if (own.series.id.empty())
      return;
    for (const auto& view : bridge_.services().models.all())
      if (auto plan = view->summary();
          plan && view->number() != event_ && !view->is_stale() && plan->definition().series.id == own.series.id)
        dates_.emplace_back(std::chrono::abs(plan->definition().starts_at - own.starts_at), view->number());
    std::sort(dates_.begin(), dates_.end());
    dates_.resize(std::min(dates_.size(), dates_max));
    std::reverse(dates_.begin(), dates_.end());
  }

  bridge& bridge_;
  call_ptr call_;
  tickets::ticket_signer signer_;
  tickets::short_code code_;
  on_ticket then_;
  event_number event_;
  std::vector<std::string> owners_;                          // in `event_`, yet to be asked
  std::vector<std::pair<milliseconds, event_number>> dates_; // yet to be asked, the nearest last
};

} // namespace

void write_door_event_fields(json::json_writer& w, const domain::event_definition& event) {
  w.field("id", event.id).field("name", event.name).field("venue", event.venue);
  w.field("startsAt", json::to_text(event.starts_at)).field("timeZone", event.time_zone);
}

void find_ticket(bridge& b, const call_ptr& c, const std::string& code, on_ticket then) {
  auto signer = ticket_signer_of(b, c);
  if (!signer)
    return;
  auto own = c->event->number();
  if (auto typed = tickets::read_short_code(code))
    return std::make_shared<short_code_search>(b, c, std::move(*signer), std::move(*typed), std::move(then))
        ->ask_event(own);
  auto ticket = signer->verify(code);
  if (!ticket && c->finds_guests) // the search tells no codes, which would outlast the key
    ticket = ticket_with_id(code, own);
  if (!ticket)
    return fail_unknown_ticket(b, c);
  auto catalogue = b.services().models.catalogue();
  if (auto event = domain::event_of(*catalogue, ticket->reservation); event != own) {
    const auto& deleted = catalogue->former_events;
    if (b.services().models.exists(event) ||
        std::ranges::find(deleted, event, &domain::former_event::number) != deleted.end())
      return fail_wrong_event(b, c, event);
    ticket->reservation = rerouted(ticket->reservation, own);
  }
  find_reservation(b, c, ticket->reservation,
                   [ticket = *ticket, then = std::move(then)](const found_reservation& found) {
                     then({found.owner, ticket});
                   });
}

} // namespace sluice::http::routes
