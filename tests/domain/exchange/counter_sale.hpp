// A placement group at feature level 6, with the commands of a clerk.
#pragma once

#include "support/listed_sale.hpp"

namespace sluice::test {

/// A-10 is a house seat. Seats of block A cost 50.00, and so does a place in art.
struct counter_sale : listed_sale {
  counter_sale() {
    now.level = counter_level;
    area_at(art).category = 0;
    file.off_sale = {{"house", "House"}};
    file.sections.front().blocks.front().rows.front().seats.back().off_sale = 1;
    apply();
  }

  book_at_box_office selling(std::vector<wanted_part> parts) {
    book_at_box_office c{fresh_id<reservation_id>(), fresh_id<hold_id>(), std::move(parts)};
    c.sale = {tender::cash, false, "clerk"};
    return c;
  }

  reservation_id sells(const std::string& user, std::vector<wanted_part> parts) {
    return get<reservation_reply>(session_of(user), selling(std::move(parts))).reservation;
  }

  exchange_items moving(const reservation_id& id, std::vector<wanted_part> give, std::vector<wanted_part> take) {
    return swap(id, std::move(give), std::move(take), refund_source::admin);
  }

  refund_reservation refunding(const reservation_id& id, std::vector<wanted_part> parts) {
    auto c = giving_back(id, std::move(parts));
    c.source = refund_source::admin;
    return c;
  }

  template <class Command>
  change_preview previews(const std::string& user, Command c) {
    c.change = {.is_preview = true};
    auto records = facts.size();
    auto preview = get<change_preview>(session_of(user), c);
    CHECK(facts.size() == records);
    return preview;
  }

  /// Commits what a preview shows, after checking that it names exactly these overrides and that each is needed.
  template <class Command>
  reservation_reply overrides(const std::string& user, Command c, override_set needed) {
    auto preview = previews(user, c);
    REQUIRE(text_of(preview.needs.which) == text_of(needed));
    for (const auto& name : override_names) {
      auto fewer = c;
      fewer.hold = fresh_id<hold_id>();
      if constexpr (std::is_same_v<Command, exchange_items>)
        fewer.key += name.word;
      else
        fewer.reservation = fresh_id<reservation_id>();
      fewer.change.overrides = needed;
      if (std::exchange((*fewer.change.overrides).*name.flag, false))
        get<refusal>(session_of(user), fewer);
    }
    c.change = {.expected = preview.fingerprint(), .overrides = needed};
    return get<reservation_reply>(session_of(user), c);
  }

  board_update board() {
    auto last = std::find_if(publications.rbegin(), publications.rend(),
                             [](const auto& p) { return std::holds_alternative<board_update>(p); });
    return std::get<board_update>(*last);
  }
};

} // namespace sluice::test
