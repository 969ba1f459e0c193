#include "api/http/push/board_batch.hpp"

#include "api/http/presence.hpp"

namespace sluice::http {

namespace {

void note_all_present(rpc::requester& partitions, views::event_view& event, std::vector<const auth::claims*> visitors) {
  auto* signs = event.watched_signs();
  if (signs == nullptr)
    return;
  std::vector<ticket_number> numbers;
  numbers.reserve(visitors.size());
  for (const auto* who : visitors)
    numbers.push_back(who->ticket);
  signs->heard_all(numbers, event.clock().steady());
  event.with_board([&](const views::serving_board& board) {
    std::erase_if(visitors, [&](const auth::claims* who) { return !board.is_away(who->ticket); });
  });
  for (const auto* who : visitors)
    note_presence(partitions, event, *who);
}

void show_board_to(const views::event_view& event, const std::vector<board_reader*>& readers) {
  if (!event.plan()) {
    for (auto* reader : readers)
      reader->on_event_removed();
    return;
  }
  event.with_board([&](const views::serving_board& board) {
    auto now = event.clock().steady();
    auto wall = event.clock().wall();
    for (auto* reader : readers)
      reader->read_board(board, now, wall);
  });
}

} // namespace

void board_batch::run(rpc::requester& partitions) const {
  for (const auto& [event, wanted] : events_) {
    if (!wanted.present.empty())
      note_all_present(partitions, *event, wanted.present);
    if (!wanted.readers.empty())
      show_board_to(*event, wanted.readers);
  }
}

} // namespace sluice::http
