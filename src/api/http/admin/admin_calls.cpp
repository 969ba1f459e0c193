#include "api/http/admin/admin_calls.hpp"

#include "api/http/feed_calls.hpp"
#include "base/core/text/text_id.hpp"

#include <utility>

namespace sluice::http::routes {

rpc::on_text answer_from_elsewhere(bridge& b, const call_ptr& c) {
  return or_fail<std::string>(b, c, [&b, c](std::string& json) { b.answer_json(c, 200, std::move(json)); });
}

rpc::on_text answer_from_leader(bridge& b, const call_ptr& c) {
  return [answer = answer_from_elsewhere(b, c),
          leaderless = b.services().node.health->leaderless_warning()](const result<std::string>& json) {
    if (!json && json.why().code == errc::node_not_ready && !leaderless.empty())
      return answer(error{errc::node_not_ready, leaderless});
    answer(json);
  };
}

std::string read_customer_id(json::object_reader& r) {
  const auto* given = r.take("userId", json::document::kind::string, true);
  if (given != nullptr && !is_valid_user(given->text))
    r.fail("userId", "must be a user's id: 1 to 128 bytes of UTF-8, without control characters");
  return given != nullptr ? given->text : std::string{};
}

} // namespace sluice::http::routes
