#include "services/audit/archive/archive_reports.hpp"

#include "services/reports/event_report.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

namespace sluice::audit {

namespace {

class archived_bookings final : public reports::booking_source {
public:
  archived_bookings(const archive& all, const domain::placed_event& event) : all_{all}, event_{event} {}

  void each(std::uint64_t first,
            const std::function<bool(std::uint64_t, const reports::booking_history&)>& visit) const override {
    reports::booking_history current{event_};
    auto number = first;
    bool goes_on = true;
    auto conclude = [&] { goes_on = !current.was_confirmed() || visit(number, current); };
    all_.each_record(first, [&](std::uint64_t of, wall_time at, const domain::fact& f) {
      if (of != number) {
        conclude();
        current = reports::booking_history{event_};
        number = of;
      }
      current.take(at, f);
      return goes_on;
    });
    if (goes_on)
      conclude();
  }

  std::vector<reports::booked_place> places(const reports::booked_place& first, std::size_t count) const override {
    std::vector<reports::booked_place> found;
    all_.each_place(first.block, first.seat, first.booking, [&](block_number block, seat_index seat, std::uint64_t of) {
      found.push_back({block, seat, of});
      return found.size() < count;
    });
    return found;
  }

  reports::booking_history history(std::uint64_t booking) const override {
    reports::booking_history replayed{event_};
    all_.each_record_of(booking, [&](std::uint64_t, wall_time at, const domain::fact& f) {
      replayed.take(at, f);
      return true;
    });
    return replayed;
  }

private:
  const archive& all_;
  const domain::placed_event& event_;
};

} // namespace

result<std::string> report_page(const archive& all, const domain::placed_event& event, const rpc::sale_request& asked,
                                const bookings::event_filter& needs_payments, bool is_test) {
  auto query = reports::read_query(asked.report, asked.grouping, asked.place);
  if (!query)
    return query.why();
  query->is_test = is_test;
  auto page =
      reports::event_report(archived_bookings{all, event}, event, *query, asked.cursor, asked.count, needs_payments);
  if (!page)
    return page.why();
  return reports::encode_page(*page);
}

std::int64_t cancellation_refund(const archive& all) {
  std::int64_t sum = 0;
  all.each(0, std::nullopt, [&sum](std::uint64_t, const bookings::booking& b) {
    auto value = b.last.box_office && b.last.box_office->is_unpaid ? 0 : b.split().tickets;
    if (b.dispute == domain::dispute_state::lost)
      value -= b.dispute_amount == 0 ? value : std::min(value, unused_dispute_amount(b.refunds, b.dispute_amount));
    sum += value;
    return true;
  });
  return sum;
}

std::string timetables(const archive& all, const domain::placed_event& event, const rpc::sale_request& asked) {
  std::istringstream words{asked.place};
  std::set<std::string, std::less<>> wanted{std::istream_iterator<std::string>{words},
                                            std::istream_iterator<std::string>{}};
  std::map<std::string, std::set<std::string_view>> by_user;
  for (std::string_view offer : asked.offers)
    by_user[std::string{offer.substr(offer.find(' ') + 1)}].insert(offer.substr(0, offer.find(' ')));
  all.each(0, std::nullopt, [&](std::uint64_t, const bookings::booking& b) {
    for (const auto& part : b.last.parts)
      if (part.area && b.last.state == domain::reservation_state::confirmed && part.block.value <= event.blocks.size())
        by_user[b.last.user].insert(event.blocks[part.block.value - 1].id);
    return true;
  });
  std::string text;
  for (const auto& [user, booked] : by_user) {
    if (std::ranges::none_of(booked, [&wanted](std::string_view id) { return wanted.contains(id); }))
      continue;
    for (auto id : booked)
      text.append(id).append(" ");
    text.back() = '\n';
  }
  return text;
}

} // namespace sluice::audit
