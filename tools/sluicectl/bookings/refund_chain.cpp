#include "sluicectl/bookings/refund_chain.hpp"

#include "sluicectl/cli/api_fields.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>

namespace sluice::ctl {

const json::document& refund_called(const json::document& reservation, const std::string& id) {
  const auto& all = list_in(reservation, "refunds");
  auto found = std::find_if(all.begin(), all.end(), [&](const auto& refund) {
    auto whole = text_in(refund, "id");
    return whole == id || whole.starts_with(id + "_");
  });
  if (found == all.end())
    throw failure{exit_code::refused, "there is no refund " + id + "; see: sluicectl reservation show " +
                                          text_in(reservation, "reservationId")};
  return *found;
}

void follow_to_original(admin_api& api, admin_api::answer& told, std::string& id) {
  const auto* old = told.body.find("replaces");
  if (old == nullptr || !flag_in(refund_called(told.body, id), "forwarded"))
    return;
  auto original = api.get(reservation_path(text_in(*old, "reservationId")));
  for (const auto& refund : list_in(original.body, "refunds"))
    if (text_in(refund, "forwardedFrom") == id) {
      id = text_in(refund, "id");
      told = std::move(original);
      return follow_to_original(api, told, id);
    }
}

void follow_replacement(const json::document& reservation, std::string& id) {
  const auto& all = list_in(reservation, "refunds");
  while (auto next = number_in(refund_called(reservation, id), "replacedBy"))
    id = text_in(all.at(static_cast<std::size_t>(next - 1)), "id");
}

void refresh(admin_api& api, original_refund& r) {
  auto id = text_in(r.refund, "id");
  auto told = api.get(reservation_path(r.reservation));
  follow_to_original(api, told, id);
  follow_replacement(told.body, id);
  r = {text_in(told.body, "reservationId"), refund_called(told.body, id)};
}

std::vector<original_refund> original_refunds(admin_api& api, const std::string& event) {
  std::vector<original_refund> found;
  api_fields f;
  f.texts = {{"state", "SUCCEEDED"}, {"limit", "10000"}};
  while (f.texts["after"] != "0") {
    auto page = api.get("/admin/v1/events/" + event + "/refunds" + f.query(), "searching", true);
    f.texts["after"] = figure_in(page.body, "next");
    for (const auto& row : list_in(page.body, "refunds"))
      try {
        if (const auto* refund = row.find("refund"); refund != nullptr && flag_in(*refund, "forwarded")) {
          original_refund r{text_in(row, "reservationId"), *refund};
          refresh(api, r);
          found.push_back(std::move(r));
        }
      } catch (const failure& why) {
        if (why.is_temporary())
          throw;
        say("sluicectl: the refund of the moved booking " + printable(text_in(row, "reservationId")) +
            " is unchecked: " + why.message());
      }
  }
  return found;
}

} // namespace sluice::ctl
