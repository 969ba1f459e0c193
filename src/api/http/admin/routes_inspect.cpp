// Admin routes that show the cluster's state, its active entities and its logs.
#include "api/http/admin/admin_calls.hpp"

#include <algorithm>
#include <limits>

namespace sluice::http::routes {

namespace {

void show_cluster(bridge& b, const call_ptr& c) {
  b.answer_json(c, 200, b.services().node.cluster->describe());
}

void inspect_entities(bridge& b, const call_ptr& c) {
  b.services().node.inspection->list_entities(!is_viewer(c), answer_from_elsewhere(b, c));
}

void inspect_entity(bridge& b, const call_ptr& c) {
  entity_ref of;
  auto event = query_number(c->req, "event", 0);
  if (!event)
    return b.fail(c, event.why());
  auto block = query_number(c->req, "block", 0);
  if (!block)
    return b.fail(c, block.why());
  if (std::max(*event, *block) > std::numeric_limits<std::uint32_t>::max())
    return b.fail(c, errc::bad_value, "there is no event or block of that number");
  of.event = {static_cast<std::uint32_t>(*event)};
  of.block = {static_cast<std::uint32_t>(*block)};
  of.user = c->req.parameter("user").value_or("");
  auto kind = c->req.parameter("kind").value_or("");
  for (auto known : {entity_kind::event, entity_kind::seat_block, entity_kind::area, entity_kind::session,
                     entity_kind::catalogue, entity_kind::ranking})
    if (name_of(known) == kind) {
      of.kind = known;
      return b.services().node.inspection->entity(of, answer_from_elsewhere(b, c));
    }
  b.fail(c, errc::bad_value, "kind must be event, seat_block, area, session, catalogue or ranking");
}

void inspect_log(bridge& b, const call_ptr& c) {
  auto partition = query_number(c->req, "partition", 0);
  if (!partition)
    return b.fail(c, partition.why());
  auto after = query_number(c->req, "after", 0);
  if (!after)
    return b.fail(c, after.why());
  auto limit = query_number(c->req, "limit", 20);
  if (!limit)
    return b.fail(c, limit.why());
  if (*partition >= b.services().routes.assigned().partitions())
    return b.fail(c, errc::bad_value, "there is no such partition");
  auto behind = c->req.parameter("after") ? std::make_optional<log_index>(*after) : std::nullopt;
  b.answer_json(c, 200,
                b.services().node.inspection->log({static_cast<std::uint32_t>(*partition)}, behind,
                                                  static_cast<std::size_t>(std::min<std::uint64_t>(*limit, 200))));
}

} // namespace

std::vector<route> inspect_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/cluster", kind::none, viewer, show_cluster},
      {get, "/admin/v1/inspect/entities", kind::none, viewer, inspect_entities},
      {get, "/admin/v1/inspect/entity", kind::none, operator_, inspect_entity},
      {get, "/admin/v1/inspect/log", kind::none, operator_, inspect_log},
  };
}

} // namespace sluice::http::routes
