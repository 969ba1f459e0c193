// Admin routes for the cluster: membership, replication, feature level, leaders, and moving events.
#include "api/http/routes.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "platform/rpc/request_id.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <chrono>

namespace sluice::http::routes {

namespace {

constexpr std::int64_t token_ttl_default = 3'600;         // seconds
constexpr std::int64_t token_ttl_most = 7 * 24 * 3'600;   // seconds
constexpr std::uint32_t repair_after_min = 10;            // seconds
constexpr std::int64_t repair_after_max = 7 * 24 * 3'600; // seconds

void read_node_name(json::object_reader& r, std::string_view field, std::string& name, bool required) {
  const auto* text = r.take(field, json::document::kind::string, required);
  if (text == nullptr)
    return;
  name = text->text;
  if (!is_valid_name(name))
    r.fail(field, "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
}

/// The name in a body {"node": NAME}. Empty: the call was answered.
std::optional<std::string> node_name(bridge& b, const call_ptr& c) {
  std::string name;
  if (!read_body(b, c, false, [&](json::object_reader& r) { read_node_name(r, "node", name, true); }))
    return std::nullopt;
  return name;
}

/// Peer addresses for a joining node: this node first, then the other active members, without the one it replaces.
std::vector<std::string> peer_addresses(bridge& b, const std::string& replaces) {
  std::vector<std::string> all;
  auto shared = b.services().models.catalogue();
  for (const auto& node : shared->nodes) {
    if (node.state != domain::node_state::active || node.role != domain::node_role::member ||
        node.peer_address.empty() || node.name == replaces)
      continue;
    all.insert(node.name == b.services().node.name ? all.begin() : all.end(), node.peer_address);
  }
  return all;
}

/// Creates a join token and answers with it once the log has its hash. The token itself is not stored.
void make_token(bridge& b, const call_ptr& c, std::int64_t ttl_seconds, const std::string& replaces) {
  auto token = b.services().node.cluster->settings().complete_token("slj_" + base32(crypto::random_bytes<16>()));
  auto expires = b.clock().wall() + std::chrono::seconds{ttl_seconds};
  b.partitions().propose(
      entity_ref::of_catalogue(),
      domain::add_join_token{crypto::sha256_hex(token), expires, replaces, c->key_name, rpc::new_request_id()},
      [&b, c, token, expires, replaces](const domain::reply& reply, log_index) {
        if (const auto* why = std::get_if<domain::refusal>(&reply))
          return b.fail(c, *why);
        std::string text;
        json::json_writer w{text};
        w.begin_object().field("token", token).field("expiresAt", json::to_text(expires));
        w.key("peers").begin_array();
        for (const auto& address : peer_addresses(b, replaces))
          w.string(address);
        w.end_array().end_object();
        b.answer_json(c, 201, std::move(text));
      });
}

void change_node_to(bridge& b, const call_ptr& c, const std::string& name, domain::node_state state) {
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::change_node{name, state, c->key_name, rpc::new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

/// The node with this name; null if there is none. Removed nodes do not count.
const domain::node_entry* find_node(const domain::catalogue_update& shared, std::string_view name) {
  auto found = std::find_if(shared.nodes.begin(), shared.nodes.end(), [&](const domain::node_entry& n) {
    return n.name == name && n.state != domain::node_state::removed;
  });
  return found == shared.nodes.end() ? nullptr : &*found;
}

/// A callback for any thread that continues with `then` on the bridge's thread, or answers the call with the error.
std::function<void(std::string)> on_done(bridge& b, const call_ptr& c, std::function<void()> then) {
  return [&b, c, then = std::move(then)](std::string error) {
    asio::post(b.context(), [&b, c, then, error = std::move(error)] {
      if (error.empty())
        return then();
      b.fail(c, errc::action_not_allowed, error);
    });
  };
}

/// A continuation that records the action in the cluster's audit, then answers 204.
std::function<void()> answer_noted(bridge& b, const call_ptr& c, std::string what, std::string subject,
                                   std::string detail) {
  return [&b, c, what = std::move(what), subject = std::move(subject), detail = std::move(detail)] {
    note(b, c, what, subject, detail, [&b, c] { answer_done(b, c, domain::done{}); });
  };
}

void invite_node(bridge& b, const call_ptr& c) {
  std::int64_t ttl = token_ttl_default;
  if (read_body(b, c, true, [&](json::object_reader& r) { r.read("ttlSeconds", ttl, 1, token_ttl_most); }))
    make_token(b, c, ttl, {});
}

void replace_node(bridge& b, const call_ptr& c) {
  std::string name;
  std::int64_t ttl = token_ttl_default;
  bool is_forced = false;
  auto fields = [&](json::object_reader& r) {
    read_node_name(r, "node", name, true);
    r.read("ttlSeconds", ttl, 1, token_ttl_most).read("force", is_forced);
  };
  if (!read_body(b, c, false, fields))
    return;
  if (auto why = b.services().node.cluster->why_not_replace(); !is_forced && !why.empty())
    return b.fail(c, errc::action_not_allowed, why);
  make_token(b, c, ttl, name);
}

void drain_node(bridge& b, const call_ptr& c) {
  if (auto name = node_name(b, c))
    change_node_to(b, c, *name, domain::node_state::draining);
}

void activate_node(bridge& b, const call_ptr& c) {
  if (auto name = node_name(b, c))
    change_node_to(b, c, *name, domain::node_state::active);
}

void remove_node(bridge& b, const call_ptr& c) {
  auto name = node_name(b, c);
  if (!name)
    return;
  auto go_on = [&b, c, name = *name] { change_node_to(b, c, name, domain::node_state::removed); };
  // The catalogue knows that a node is draining, but not whether it still holds replicas: ask the node service.
  auto shared = b.services().models.catalogue();
  const auto* node = find_node(*shared, *name);
  if (node != nullptr && node->state == domain::node_state::draining)
    return b.services().node.cluster->may_remove(node->id, on_done(b, c, std::move(go_on)));
  go_on();
}

void change_replication(bridge& b, const call_ptr& c) {
  std::uint32_t factor = 0;
  if (!read_body(b, c, false, [&](json::object_reader& r) { r.read("factor", factor, 1, 5, true); }))
    return;
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::set_replication{factor, c->key_name, rpc::new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void change_repair(bridge& b, const call_ptr& c) {
  domain::set_repair command{0, c->key_name, rpc::new_request_id()};
  auto fields = [&](json::object_reader& r) {
    r.read("afterSeconds", command.after_seconds, 0, repair_after_max, true);
    if (command.after_seconds > 0 && command.after_seconds < repair_after_min)
      r.fail("afterSeconds",
             "must be 0 or at least " + std::to_string(repair_after_min) + ", or a restart would start a repair");
  };
  if (read_body(b, c, false, fields))
    b.partitions().propose(entity_ref::of_catalogue(), command,
                           [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void show_settings(bridge& b, const call_ptr& c) {
  auto values = b.services().node.cluster->settings().values();
  if (!values)
    return b.fail(c, values.why());
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("settings").begin_array();
  for (const auto& [name, value] : *values)
    w.begin_object().field("name", name).field("value", value).end_object();
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(text));
}

/// Answers with the new revision, and with `is_done` if it is given.
void share(bridge& b, const call_ptr& c, result<domain::share_settings> command, std::optional<bool> is_done) {
  if (!command)
    return b.fail(c, command.why());
  command->by = c->key_name;
  command->request_id = rpc::new_request_id();
  b.partitions().propose(
      entity_ref::of_catalogue(), *command,
      [&b, c, revision = command->replaced_revision + 1, is_done](const domain::reply& reply, log_index) {
        if (const auto* why = std::get_if<domain::refusal>(&reply))
          return b.fail(c, *why);
        std::string text;
        json::json_writer w{text};
        w.begin_object().field("settingsRevision", revision);
        if (is_done)
          w.field("done", *is_done);
        w.end_object();
        b.answer_json(c, 200, std::move(text));
      });
}

void change_settings(bridge& b, const call_ptr& c) {
  rpc::setting_values wanted;
  auto fields = [&](json::object_reader& r) {
    const auto* list = r.take("settings", json::document::kind::array, true);
    for (const auto& one : list != nullptr ? std::span{list->items} : std::span<const json::document>{}) {
      const auto* value = one.find("value");
      if (one.fields.size() != 2 || one.text_of("name").empty() || value == nullptr ||
          value->is != json::document::kind::string || !wanted.emplace(one.text_of("name"), value->text).second)
        return r.fail("settings", "must be objects with the texts `name` and `value`, each name once");
    }
  };
  if (read_body(b, c, false, fields))
    b.services().node.cluster->settings().change(std::move(wanted), [&b, c](result<domain::share_settings> command) {
      asio::post(b.context(), [&b, c, command = std::move(command)] { share(b, c, command, std::nullopt); });
    });
}

void renew_authority(bridge& b, const call_ptr& c) {
  if (!read_body(b, c, true, [](json::object_reader&) {}))
    return;
  bool is_last = false;
  auto command = b.services().node.cluster->settings().renew_authority(is_last);
  share(b, c, std::move(command), is_last);
}

void raise_feature_level(bridge& b, const call_ptr& c) {
  std::uint32_t level = 0;
  if (!read_body(b, c, false, [&](json::object_reader& r) { r.read("level", level, 0, UINT32_MAX, true); }))
    return;
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::activate_feature{level, c->key_name, rpc::new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void transfer_leader(bridge& b, const call_ptr& c) {
  std::uint32_t partition = 0;
  std::string to;
  auto fields = [&](json::object_reader& r) {
    r.read("partition", partition, 0, std::int64_t{b.services().routes.assigned().partitions()} - 1, true);
    read_node_name(r, "to", to, false);
  };
  if (!read_body(b, c, false, fields))
    return;
  node_id target{};
  if (!to.empty()) {
    auto shared = b.services().models.catalogue();
    const auto* node = find_node(*shared, to);
    if (node == nullptr)
      return b.fail(c, errc::node_unknown, "there is no node '" + to + "'");
    target = node->id;
  }
  auto noted = answer_noted(b, c, "leader moved", "partition " + std::to_string(partition),
                            to.empty() ? "to whoever is best" : "to " + to);
  b.services().node.cluster->transfer({partition}, target, on_done(b, c, std::move(noted)));
}

void move_event(bridge& b, const call_ptr& c) {
  std::string slug;
  std::uint32_t partition = 0;
  auto fields = [&](json::object_reader& r) {
    read_node_name(r, "event", slug, true);
    r.read("partition", partition, 0, std::int64_t{b.services().routes.assigned().partitions()} - 1, true);
  };
  if (!read_body(b, c, false, fields))
    return;
  c->parameters = {slug};
  if (!b.find_event(c))
    return;
  auto told = [&b, c, slug, partition](bool moved) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("event", slug).field("partition", partition).field("moved", moved).end_object();
    b.answer_json(c, 200, std::move(text));
  };
  using state = rpc::move_state;
  b.services().node.cluster->move(
      c->event->number(), {partition}, [&b, c, slug, partition, told](state moved, std::string error) {
        asio::post(b.context(), [&b, c, slug, partition, told, moved, error = std::move(error)] {
          if (moved == state::impossible || moved == state::not_now) {
            auto cause = moved == state::not_now ? error_cause::temporary : error_cause::none;
            return b.fail(c, sluice::error{errc::action_not_allowed, error, cause});
          }
          if (moved != state::begun)
            return told(moved == state::done);
          note(b, c, "event moved", slug, "to partition " + std::to_string(partition), [told] { told(false); });
        });
      });
}

void release_event(bridge& b, const call_ptr& c) {
  std::string slug;
  if (read_body(b, c, false, [&](json::object_reader& r) { read_node_name(r, "event", slug, true); }))
    b.services().node.cluster->release(slug,
                                       on_done(b, c, answer_noted(b, c, "event released", slug, "after a fault")));
}

void event_place(bridge& b, const call_ptr& c) {
  if (!b.find_event(c))
    return;
  using place = rpc::event_place;
  b.services().node.cluster->place(c->event->number(), [&b, c](std::optional<place> found) {
    asio::post(b.context(), [&b, c, found = std::move(found)] {
      if (!found && b.repeats(c))
        return;
      if (!found)
        return b.fail(c, errc::not_leader, "the leader of the event's partition does not answer; try again");
      std::string text;
      json::json_writer w{text};
      w.begin_object().field("event", c->parameters[0]).field("partition", found->partition.value);
      w.field("leader", found->leader);
      if (found->moving_to)
        w.field("movingTo", found->moving_to->value);
      w.end_object();
      b.answer_json(c, 200, std::move(text));
    });
  });
}

void renew_keys(bridge& b, const call_ptr& c) {
  if (!read_body(b, c, true, [](json::object_reader&) {}))
    return;
  auto before = b.services().models.catalogue()->wrapped_keys;
  auto renewed = b.services().node.cluster->renew_keys(before);
  if (renewed.empty())
    return b.fail(c, errc::node_not_ready, b.services().why_not_ready());
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::renew_keys{renewed, before, c->key_name, rpc::new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void change_ticket_secrets(bridge& b, const call_ptr& c, domain::change_ticket_secrets command) {
  command.by = c->key_name;
  command.request_id = rpc::new_request_id();
  if (read_body(b, c, true, [](json::object_reader&) {}))
    b.partitions().propose(entity_ref::of_catalogue(), command,
                           [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void rotate_ticket_secret(bridge& b, const call_ptr& c) {
  change_ticket_secrets(b, c, {hex(crypto::random_bytes<32>())});
}

void retire_ticket_secrets(bridge& b, const call_ptr& c) {
  change_ticket_secrets(b, c, {{}, true});
}

void rebalance(bridge& b, const call_ptr& c) {
  if (!read_body(b, c, true, [](json::object_reader&) {}))
    return;
  b.services().node.cluster->rebalance(on_done(b, c, answer_noted(b, c, "leaders spread", {}, {})));
}

} // namespace

void note(bridge& b, const call_ptr& c, const std::string& what, const std::string& subject, const std::string& detail,
          std::function<void()> then) {
  domain::note_deed deed{what, subject, detail, c->key_name, rpc::new_request_id()};
  b.partitions().propose(entity_ref::of_catalogue(), deed,
                         [then = std::move(then)](const domain::reply&, log_index) { then(); });
}

std::vector<route> cluster_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto admin = domain::key_role::admin;
  return {
      {get, "/admin/v1/events/{event}/place", kind::none, viewer, event_place},
      {post, "/admin/v1/cluster/actions/join", kind::optional_json, admin, invite_node},
      {post, "/admin/v1/cluster/actions/replace", kind::json, admin, replace_node},
      {post, "/admin/v1/cluster/actions/drain", kind::json, admin, drain_node},
      {post, "/admin/v1/cluster/actions/activate", kind::json, admin, activate_node},
      {post, "/admin/v1/cluster/actions/remove", kind::json, admin, remove_node},
      {post, "/admin/v1/cluster/actions/replication", kind::json, admin, change_replication},
      {post, "/admin/v1/cluster/actions/repair", kind::json, admin, change_repair},
      {get, "/admin/v1/cluster/settings", kind::none, admin, show_settings},
      {put, "/admin/v1/cluster/settings", kind::json, admin, change_settings},
      {post, "/admin/v1/cluster/actions/renew-ca", kind::optional_json, admin, renew_authority},
      {post, "/admin/v1/cluster/actions/activate-feature", kind::json, admin, raise_feature_level},
      {post, "/admin/v1/cluster/actions/transfer", kind::json, admin, transfer_leader},
      {post, "/admin/v1/cluster/actions/move", kind::json, admin, move_event},
      {post, "/admin/v1/cluster/actions/release", kind::json, admin, release_event},
      {post, "/admin/v1/cluster/actions/rebalance", kind::optional_json, admin, rebalance},
      {post, "/admin/v1/cluster/actions/renew-keys", kind::optional_json, admin, renew_keys},
      {post, "/admin/v1/cluster/actions/rotate-ticket-secret", kind::optional_json, admin, rotate_ticket_secret},
      {post, "/admin/v1/cluster/actions/retire-ticket-secrets", kind::optional_json, admin, retire_ticket_secrets},
  };
}

} // namespace sluice::http::routes
