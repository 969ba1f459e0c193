#include "domain/session/waitlist/standing_reporter.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/wire/wire_format.hpp"
#include "domain/session/exchange/item_exchanger.hpp"
#include "domain/session/purchase_limit.hpp"
#include "domain/session/rules/group_membership.hpp"

#include <utility>

namespace sluice::domain {

namespace {

/// Of all that decides whether the rules allow the buyer more.
std::uint64_t digest_of_items(const standing_reporter::dependencies& d) {
  std::string bytes;
  wire::writer w{bytes};
  for (const auto& [id, h] : d.buyer.holds)
    w(1, h.parts);
  for (const auto& [id, r] : d.buyer.reservations)
    if (r.state == reservation_state::confirmed || r.is_being_paid())
      w(1, r.parts);
  w(2, d.buyer.requested.size())(3, d.limit.shares().charged())(4, d.groups.names());
  return hash_of(bytes);
}

} // namespace

void standing_reporter::on_offer_refused(const dependencies& d) {
  if (d.ctx.now.level < screening_level) {
    report_change(d); // for the user's other entries
    passed_over_with_ = digest_of_items(d);
  } else if (d.buyer.requested.empty()) {
    watch_.watch();
  } else {
    watch_.report_again(); // a hold that caused the refusal may fail, and leave the standing as it was
  }
}

void standing_reporter::report(const dependencies& d) {
  if (d.ctx.now.level < screening_level)
    report_change(d);
  else
    report_standing(d);
}

void standing_reporter::report_change(const dependencies& d) {
  if (!passed_over_with_ || !d.buyer.requested.empty() || *passed_over_with_ == digest_of_items(d))
    return;
  passed_over_with_.reset();
  d.ctx.tell_event(reconsider_user{d.ctx.user});
}

void standing_reporter::report_standing(const dependencies& d) {
  const auto& buyer = d.buyer;
  if (std::exchange(passed_over_with_, std::nullopt)) // from below this level
    watch_.watch();
  if (!watch_.is_watched() || !buyer.requested.empty())
    return;
  d.limit.settle(d.ctx, buyer);
  buyer_standing standing{d.ctx.user,
                          {},
                          d.groups.names(),
                          d.limit.seats_charged(d.ctx, buyer),
                          !d.limit.shares().holds.empty(),
                          buyer.is_at_hold_limit()};
  for (const auto& [id, h] : buyer.holds)
    standing.items.push_back({h.parts});
  for (const auto& [id, r] : buyer.reservations) {
    if (!counts_against_limit(r))
      continue;
    bool is_exchangeable = std::holds_alternative<divided_parts>(d.exchanger.split({{}, {}, {}, std::nullopt, id}, {}));
    standing.items.push_back({r.parts, is_exchangeable ? std::optional{id} : std::nullopt,
                              r.tickets.would_void_used(r.parts, {}),
                              r.state == reservation_state::confirmed && d.ctx.now.level >= group_rules_level});
  }
  if (watch_.update(hash_of(wire::write(standing))))
    d.ctx.tell_event(std::move(standing));
}

} // namespace sluice::domain
