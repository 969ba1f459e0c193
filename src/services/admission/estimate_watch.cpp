#include "services/admission/estimate_watch.hpp"

#include "base/core/wire/wire_format.hpp"
#include "base/json/document.hpp"
#include "platform/rpc/sale_analytics_calls.hpp"

namespace sluice::admission {

void estimate_watch::look(std::chrono::steady_clock::time_point now, const std::shared_ptr<views::event_view>& event) {
  std::erase_if(asked_usual_visit_, [now](const auto& asked) { return now - asked.second >= std::chrono::minutes{1}; });
  std::erase_if(asked_history_, [now](const auto& asked) { return now - asked.second >= std::chrono::seconds{3}; });
  auto [needs_usual_visit, needs_history] = event->with_board([](const views::serving_board& board) {
    const auto& f = board.figures();
    auto waiting = f.waiting - std::min(f.waiting, board.slowed());
    bool is_full = waiting > 0 && waiting + f.active > f.admission.max_active_users;
    return std::pair{is_full && !board.has_measured_visits(), is_full && board.needs_history()};
  });
  if (needs_usual_visit && asked_usual_visit_.try_emplace(event->number(), now).second)
    ask_usual_visit(event);
  if (needs_history && asked_history_.try_emplace(event->number(), now).second)
    ask_history(event);
}

void estimate_watch::ask_history(const std::shared_ptr<views::event_view>& event) {
  rpc::calls::queue_history question{{{event->number()}}};
  calls_.ask_leader(calls_.partition_of(event->number()), question,
                    [event](const result<rpc::calls::document>& answer) {
                      if (views::queue_history history; answer && wire::read(answer->text, history))
                        event->restore(history);
                    });
}

void estimate_watch::ask_usual_visit(const std::shared_ptr<views::event_view>& event) {
  rpc::calls::forecast question{{{event->number()}}};
  calls_.ask_leader(calls_.partition_of(event->number()), question,
                    [event](const result<rpc::calls::document>& answer) {
                      if (!answer)
                        return;
                      auto forecast = json::parse_json(answer->text);
                      const auto* measured = forecast ? forecast->find("measured") : nullptr;
                      const auto* length = measured != nullptr ? measured->find("visitSeconds") : nullptr;
                      if (length != nullptr && length->integer > 0)
                        event->set_usual_visit(static_cast<double>(length->integer));
                    });
}

} // namespace sluice::admission
