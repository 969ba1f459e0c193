// Admin routes for API keys.
#include "api/http/routes.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "platform/rpc/request_id.hpp"

namespace sluice::http::routes {

namespace {

std::optional<domain::key_role> role_from(std::string_view word) {
  if (word == "viewer")
    return domain::key_role::viewer;
  if (word == "operator")
    return domain::key_role::operator_;
  if (word == "admin")
    return domain::key_role::admin;
  if (word == "caller")
    return domain::key_role::caller;
  if (word == "door")
    return domain::key_role::door;
  return std::nullopt;
}

void list_keys(bridge& b, const call_ptr& c) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("keys").begin_array();
  auto shared = b.services().models.catalogue();
  for (const auto& key : shared->keys)
    w.begin_object().field("name", key.name).field("role", word_of(key.role)).end_object();
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(text));
}

void create_key(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::string name;
  std::string role;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("name", name, true).read("role", role, true);
  auto known = role_from(role);
  if (mistakes.empty() && !is_valid_name(name))
    r.fail("name", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  if (mistakes.empty() && !known)
    r.fail("role", "must be \"caller\", \"door\", \"viewer\", \"operator\" or \"admin\"");
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  auto key = "slk_" + base32(crypto::random_bytes<25>());
  domain::add_key command{name, crypto::sha256_hex(key), *known, rpc::new_request_id(), c->key_name};
  if (!b.is_active(c, command.level()))
    return;
  b.partitions().propose(entity_ref::of_catalogue(), command,
                         [&b, c, name, role, key](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           // The only time the key is shown: the cluster keeps its hash.
                           std::string text;
                           json::json_writer w{text};
                           w.begin_object().field("name", name).field("role", role).field("key", key).end_object();
                           b.answer_json(c, 201, std::move(text));
                         });
}

void delete_key(bridge& b, const call_ptr& c) {
  if (!is_valid_name(c->parameters.front()))
    return b.fail(c, errc::key_unknown, "there is no key of that name");
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::remove_key{c->parameters.front(), rpc::new_request_id(), c->key_name},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

} // namespace

std::vector<route> key_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto admin = domain::key_role::admin;
  return {
      {get, "/admin/v1/keys", kind::none, admin, list_keys},
      {post, "/admin/v1/keys", kind::json, admin, create_key},
      {delete_, "/admin/v1/keys/{key}", kind::none, admin, delete_key},
  };
}

} // namespace sluice::http::routes
