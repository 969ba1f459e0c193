#include "http/admin/admin_calls.hpp"

#include <boost/asio/post.hpp>

#include <utility>

namespace sluice::http::routes {

std::function<void(std::string)> answer_from_elsewhere(bridge& b, const call_ptr& c, errc why, std::string detail) {
  return [&b, c, why, detail = std::move(detail)](std::string text) {
    asio::post(b.context(), [&b, c, why, detail, text = std::move(text)]() mutable {
      if (!text.empty())
        b.answer_json(c, 200, std::move(text));
      else if (why != errc::node_not_ready || !b.repeats(c))
        b.fail(c, why, detail);
    });
  };
}

std::function<void(std::string)> answer_from_leader(bridge& b, const call_ptr& c) {
  auto still = b.services().node.standing_still();
  return answer_from_elsewhere(b, c, errc::node_not_ready,
                               still.empty() ? "the node that leads this event's partition does not answer; try again"
                                             : still);
}

} // namespace sluice::http::routes
