// A placement group for tests of the box office and of reports.
#pragma once

#include "support/listed_sale.hpp"

namespace sluice::test {

/// Block A and the floor cost 50.00 for adults, 30.00 for members and 15.00 for children, of whom there may be three.
/// Block B costs 20.00 and has no ticket types. A buyer may have four.
struct box_office_group : listed_sale {
  box_office_group() {
    file.limit_per_user = 4;
    file.categories[1] = {"rear", "Rear", 2'000};
    area_at(floor).category = 0;
    file.buyer_groups = {{"club", "Club", {"CLUB-27"}}};
    file.ticket_types = {{"member", "Member", {}, {{"front", 3'000}}, {}, {"club"}},
                         {"adult", "Adult", {}, {{"front", 5'000}}},
                         {"child", "Child", {}, {{"front", 1'500}}, 3}};
  }

  book_at_box_office order(std::vector<wanted_part> parts, tender paid_by = tender::cash, bool ignores_limits = false) {
    book_at_box_office c{fresh_id<reservation_id>(), fresh_id<hold_id>(), std::move(parts)};
    c.reservation.bytes[17] = 1; // no queue entry has this number
    c.sale = {paid_by, ignores_limits, "desk"};
    return c;
  }

  reservation_reply sells(const std::string& user, const book_at_box_office& c) {
    return get<reservation_reply>(session_of(user), c);
  }

  errc refuses(const std::string& user, const book_at_box_office& c) { return refused(session_of(user), c); }

  exchange_items operator_swap(const reservation_id& id, std::vector<wanted_part> give, std::vector<wanted_part> take) {
    return swap(id, std::move(give), std::move(take), refund_source::admin);
  }

  refund_reservation refunding(const reservation_id& id, std::vector<wanted_part> parts,
                               std::optional<std::int64_t> amount = std::nullopt) {
    return {id, "key-" + std::to_string(++ids_made), std::move(parts), amount};
  }
};

} // namespace sluice::test
