#include "api/http/admin/event_review.hpp"

#include "api/http/feed_calls.hpp"
#include "domain/model/going_live/requirements.hpp"

#include <algorithm>

namespace sluice::http::routes {

void review_files(bridge& b, const call_ptr& c, const declared_events& files, const std::function<void()>& then) {
  auto check = [&b, c, files, then](std::vector<domain::consumer_terms> consumers) {
    bool is_test = b.services().node.is_test;
    auto cluster = b.services().node.health->setup();
    cluster.consumers = std::move(consumers);
    std::vector<json::document_error> mistakes;
    for (const auto& file : files) {
      // A test cluster answers for a live one, to which the event would be new.
      const auto* before = file->compared && !is_test ? &file->compared->definition() : nullptr;
      file->live_faults = domain::live_refusals(cluster, before, file->definition);
      for (const auto& fault : file->live_faults)
        if (!std::ranges::contains(mistakes, fault.detail, &json::document_error::detail))
          mistakes.push_back({errc::definition_invalid, fault.pointer, fault.detail, 0, fault.cause});
    }
    if (is_test || mistakes.empty())
      return add_consequences(b, c, files, then);
    b.answer(
        c, validation_problem(mistakes, c->request_id, c->req.path,
                              "this is a live cluster, and the sale would not be safe, so nothing was applied. To try "
                              "Sluice out, start a test cluster: sluiced --test, with an empty data folder"));
  };
  if (std::ranges::any_of(files, [](const auto& file) { return domain::promises_mail(file->definition); }))
    return with_consumer_terms(b, c, check);
  check({});
}

} // namespace sluice::http::routes
