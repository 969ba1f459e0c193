// Admin routes for API keys and for staff. They are one kind of thing to the catalogue, and share their names.
#include "api/http/feed_calls.hpp"
#include "api/http/login/buyer_login.hpp"
#include "api/http/login/revocation.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "formats/tickets/qr_code.hpp"
#include "platform/rpc/request_id.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

bool is_about_staff(const call_ptr& c) {
  return c->req.path.starts_with("/admin/v1/staff");
}

void write_key(json::json_writer& w, const domain::key_entry& key) {
  const auto& [scope, expires, staff, finds_guests] = key.terms;
  w.field("name", key.name).field("role", word_of(key.role));
  if (key.terms.is_staff())
    w.field("login", staff.login).field("claim", staff.claim).field("value", staff.value);
  if (scope.is_limited()) {
    write_texts(w, "events", scope.events);
    write_texts(w, "series", scope.series);
  }
  if (finds_guests)
    w.field("findsGuests", true);
  if (!key.created_by.empty())
    w.field("createdBy", key.created_by);
  for (auto [name, at] : {std::pair{"createdAt", key.created}, {"expiresAt", expires}, {"lastUsedAt", key.last_used}})
    if (at != wall_time{})
      w.field(name, json::to_text(at));
}

void list_keys(bridge& b, const call_ptr& c) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key(is_about_staff(c) ? "staff" : "keys").begin_array();
  auto shared = b.services().models.catalogue();
  for (const auto& key : shared->keys)
    if (key.terms.is_staff() == is_about_staff(c)) {
      write_key(w.begin_object(), key);
      if (key.terms.expires != wall_time{} && key.can_issue_tokens() && key.tokens == domain::tokens_at_expiry::kept)
        w.field("keepsTokens", true);
      w.end_object();
    }
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(text));
}

/// The roles `caller` and `door` have no console.
domain::key_role read_role(json::object_reader& r, bool is_staff) {
  using enum domain::key_role;
  const auto* word = r.take("role", json::document::kind::string, true);
  for (auto role : {viewer, accountant, clerk, operator_, admin, caller, door})
    if (word == nullptr || (word->text == word_of(role) && (!is_staff || domain::covers(role, viewer))))
      return role;
  r.fail("role", std::string{"must be "} + (is_staff ? "" : R"("caller", "door", )") +
                     R"("viewer", "accountant", "clerk", "operator" or "admin")");
  return viewer;
}

void read_staff_match(bridge& b, json::object_reader& r, domain::staff_match& staff) {
  constexpr std::size_t text_bytes_max = 256;
  staff.claim = "email";
  r.read("login", staff.login, true).read("claim", staff.claim).read("value", staff.value, true);
  if (login_client(b, staff.login) == nullptr)
    r.fail("login", "must be the NAME of a section [login.NAME] in the node's configuration");
  for (auto [name, text] : {std::pair{"claim", &staff.claim}, {"value", &staff.value}})
    if (text->empty() || text->size() > text_bytes_max || control_in(*text))
      r.fail(name, "must be one line of 1 to 256 bytes");
  if (staff.claim == "email")
    staff.value = ascii_lower_case(staff.value);
}

/// An empty list must not read as no limit.
void read_scope(json::object_reader& r, const json::document* events, const json::document* series,
                domain::key_scope& to) {
  for (auto [name, given, ids] : {std::tuple{"events", events, &to.events}, {"series", series, &to.series}}) {
    for (std::size_t i = 0; given != nullptr && i < given->items.size(); ++i)
      ids->push_back(given->items[i].text);
    if (ids->size() > domain::key_scope::ids_max || !std::ranges::all_of(*ids, is_valid_name))
      r.fail(name, "must be at most 100 ids");
  }
  if ((events != nullptr || series != nullptr) && !to.is_limited())
    r.fail(events != nullptr ? "events" : "series", "is empty; name an id, or leave it out to reach all events");
}

void read_key_request(bridge& b, json::object_reader& r, bool is_staff, domain::add_key& command) {
  if (const auto* name = r.take("name", json::document::kind::string, true);
      name != nullptr && !is_valid_name(command.name = name->text))
    r.fail("name", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  command.role = read_role(r, is_staff);
  const auto* events = r.take("events", json::document::kind::array);
  read_scope(r, events, r.take("series", json::document::kind::array), command.terms.scope);
  if (const auto* expiry = r.take("expiresAt", json::document::kind::string)) {
    command.terms.expires = json::time_from(expiry->text, "UTC").value_or(wall_time{});
    if (command.terms.expires <= b.clock().wall())
      r.fail("expiresAt", "must be a time in the future, such as 2030-06-30T23:59:00Z");
  }
  r.read("findsGuests", command.terms.finds_guests);
  if (command.terms.finds_guests && command.role != domain::key_role::door)
    r.fail("findsGuests", "is only for the role door");
  if (is_staff)
    read_staff_match(b, r, command.terms.staff);
}

/// A key may be made before its event.
std::vector<std::string> doubts_about_scope(const domain::catalogue_update& catalogue, const domain::key_scope& scope) {
  std::vector<std::string> doubts;
  auto has = [&](const std::string& id, auto member) {
    return std::ranges::find(catalogue.events, id, member) != catalogue.events.end();
  };
  for (const auto& id : scope.events)
    if (!has(id, &domain::catalogue_entry::slug))
      doubts.push_back(has(id, &domain::catalogue_entry::series)
                           ? id + " is a series, not an event, so this reaches none of its dates"
                           : "there is no event " + id + " yet");
  for (const auto& id : scope.series)
    if (!has(id, &domain::catalogue_entry::series))
      doubts.push_back("there is no series " + id + " yet");
  return doubts;
}

void create_key(bridge& b, const call_ptr& c) {
  auto key = is_about_staff(c) ? std::string{} : "slk_" + base32(crypto::random_bytes<25>());
  domain::add_key command{{}, key.empty() ? key : crypto::sha256_hex(key), {}, rpc::new_request_id(), c->key_name};
  if (!read_body(b, c, false, [&](json::object_reader& r) { read_key_request(b, r, key.empty(), command); }))
    return;
  b.partitions().propose(
      entity_ref::of_catalogue(), command, [&b, c, command, key](const domain::reply& reply, log_index) {
        if (const auto* why = std::get_if<domain::refusal>(&reply))
          return b.fail(c, *why);
        std::string text;
        json::json_writer w{text};
        write_key(w.begin_object(), {command.name, {}, command.role, command.terms});
        if (!key.empty()) // the only time that it is shown: the cluster keeps its hash
          w.field("key", key);
        if (auto url = public_url_of(b); command.role == domain::key_role::door && !url.empty()) {
          url += "/door#key=" + key;
          w.field("doorLink", url).field("doorQrSvg", tickets::qr_svg(url));
        }
        if (auto doubts = doubts_about_scope(*b.services().models.catalogue(), command.terms.scope); !doubts.empty())
          write_texts(w, "warnings", doubts);
        w.end_object();
        b.answer_json(c, 201, std::move(text));
      });
}

void delete_key(bridge& b, const call_ptr& c) {
  const auto& name = c->parameters.front();
  auto shared = b.services().models.catalogue();
  auto known = std::ranges::find(shared->keys, name, &domain::key_entry::name);
  if (!is_valid_name(name) || (known != shared->keys.end() && known->terms.is_staff() != is_about_staff(c)))
    return b.fail(c, errc::key_unknown,
                  is_about_staff(c) ? "no staff entry has that name" : "there is no key of that name");
  b.partitions().propose(entity_ref::of_catalogue(), domain::remove_key{name, rpc::new_request_id(), c->key_name},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void sign_out_staff(bridge& b, const call_ptr& c) {
  constexpr std::size_t name_bytes_max = 320;
  std::string name;
  auto read = [&](json::object_reader& r) {
    r.read("name", name, true);
    auto login = name.substr(0, name.find(':'));
    if (login_client(b, login) == nullptr || name.size() <= login.size() + 1 || name.size() > name_bytes_max ||
        control_in(name))
      r.fail("name", "must be LOGIN:ADDRESS or LOGIN:SUB, as in the audit log, with a login of this node");
  };
  if (read_body(b, c, false, read))
    b.partitions().propose(
        entity_ref::of_catalogue(),
        domain::revoke_access{staff_subject(b.services().models, name), true, name, c->key_name, rpc::new_request_id()},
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
      {get, "/admin/v1/staff", kind::none, admin, list_keys},
      {post, "/admin/v1/staff", kind::json, admin, create_key},
      {post, "/admin/v1/staff/actions/sign-out", kind::json, admin, sign_out_staff},
      {delete_, "/admin/v1/staff/{key}", kind::none, admin, delete_key},
  };
}

} // namespace sluice::http::routes
