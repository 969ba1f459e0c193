// Backups of the running cluster. The node that receives the request makes and keeps them.
#include "api/http/admin/admin_calls.hpp"

#include <boost/asio/post.hpp>

namespace sluice::http::routes {

namespace {

void make_backup(bridge& b, const call_ptr& c) {
  b.services().node.backups->make([&b, c](result<std::string> outcome) {
    asio::post(b.context(), [&b, c, outcome = std::move(outcome)] {
      if (!outcome)
        return b.fail(c, outcome.why());
      auto made = json::parse_json(*outcome);
      const auto* id = made ? made->find("id") : nullptr;
      note(b, c, "backup made", id != nullptr ? id->text : std::string{}, "on " + b.services().node.name,
           [&b, c, manifest = *outcome] { b.answer_json(c, 201, manifest); });
    });
  });
}

void list_backups(bridge& b, const call_ptr& c) {
  b.services().node.backups->list(answer_from_elsewhere(b, c));
}

} // namespace

std::vector<route> backup_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto admin = domain::key_role::admin;
  return {
      {get, "/admin/v1/backups", kind::none, viewer, list_backups},
      {post, "/admin/v1/backups", kind::optional_json, admin, make_backup},
  };
}

} // namespace sluice::http::routes
