#include "services/admission/usual_visit_watch.hpp"

#include "base/json/document.hpp"
#include "platform/rpc/sale_analytics_calls.hpp"

namespace sluice::admission {

void usual_visit_watch::look(std::chrono::steady_clock::time_point now,
                             const std::shared_ptr<views::event_view>& event) {
  constexpr std::chrono::minutes interval{1};
  std::erase_if(asked_, [now, interval](const auto& asked) { return now - asked.second >= interval; });
  bool is_needed = event->with_board([](const views::serving_board& board) {
    const auto& f = board.figures();
    return f.waiting > 0 && f.waiting + f.active > f.admission.max_active_users && !board.has_measured_visits();
  });
  if (!is_needed || !asked_.try_emplace(event->number(), now).second)
    return;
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
