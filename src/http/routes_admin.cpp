// Admin routes for events, statistics, API keys and inspection.
#include "codec/event_file.hpp"
#include "codec/times.hpp"
#include "core/letters.hpp"
#include "core/text_id.hpp"
#include "domain/catalogue.hpp"
#include "http/dry_run.hpp"
#include "http/routes.hpp"
#include "http/user_token.hpp"
#include "http/viewer_redaction.hpp"
#include "http/views.hpp"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <limits>

namespace sluice::http::routes {

namespace {

/// A callback for any thread that answers the call with JSON. An empty text fails the call with `why`.
std::function<void(std::string)> answer_from_elsewhere(bridge& b, const call_ptr& c, errc why = errc::not_found,
                                                       std::string detail = "it is not active on this node") {
  return [&b, c, why, detail = std::move(detail)](std::string text) {
    asio::post(b.context(), [&b, c, why, detail, text = std::move(text)]() mutable {
      if (!text.empty())
        b.answer_json(c, 200, std::move(text));
      else if (why != errc::node_not_ready || !b.repeats(c))
        b.fail(c, why, detail);
    });
  };
}

/// The same for JSON from the partition's leader.
std::function<void(std::string)> answer_from_leader(bridge& b, const call_ptr& c) {
  auto still = b.services().node.standing_still();
  return answer_from_elsewhere(b, c, errc::node_not_ready,
                               still.empty() ? "the node that leads this event's partition does not answer; try again"
                                             : still);
}

void write_warnings(codec::json_writer& w, const std::vector<domain::definition_error>& warnings) {
  w.key("warnings").begin_array();
  for (const auto& warning : warnings)
    w.begin_object().field("pointer", warning.pointer).field("detail", warning.detail).end_object();
  w.end_array();
}

/// An event file that was handed in, with what may be meant otherwise.
struct declared_event {
  domain::event_definition definition;
  std::vector<domain::definition_error> doubts;
};

/// The valid event file in the body, for the event in the path. Empty: the call was answered.
std::optional<declared_event> event_file(bridge& b, const call_ptr& c) {
  const auto& slug = c->parameters.front();
  if (!is_valid_name(slug)) {
    b.fail(c, errc::bad_id, "an event id is 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
    return std::nullopt;
  }
  auto body = b.json_body(c);
  if (!body)
    return std::nullopt;
  std::vector<codec::document_error> mistakes;
  std::vector<domain::definition_error> doubts;
  auto definition = codec::read_event_file(*body, mistakes, codec::file_of::people, &doubts);
  constexpr std::chrono::days longest_run{31}; // after its beginning an exhibition, say, still sells
  if (mistakes.empty() && definition.starts_at < wall_now() - longest_run && !b.services().models.find(slug))
    mistakes.push_back({errc::definition_invalid, "/startsAt",
                        "is " + codec::local_text(definition.starts_at, definition.time_zone) +
                            ", more than a month ago: give the day on which it takes place",
                        0});
  if (mistakes.empty() && definition.id != slug)
    mistakes.push_back({errc::definition_invalid, "/id", "must be the id in the path", 0});
  if (mistakes.empty() && !definition.identity_key.empty())
    if (auto wrong = complaint_about_key(definition.identity_key); !wrong.empty())
      mistakes.push_back({errc::definition_invalid, "/identityKey", wrong, 0});
  if (!b.accept(c, mistakes))
    return std::nullopt;
  if (b.services().models.catalogue()->feature_level < 4 && domain::has_positions(definition)) {
    domain::forget_positions(definition);
    doubts.push_back({"/sections", "have positions of seats, which are kept from feature level 4 on (sluicectl cluster "
                                   "activate-feature 4)"});
  }
  if (b.services().models.catalogue()->feature_level < domain::cancel_deadline_level && definition.sells())
    doubts.push_back({"/cancelUntil", "is not enforced below feature level 5: buyers can cancel for a full refund even "
                                      "after the event (sluicectl cluster activate-feature 5)"});
  domain::define_event command{std::move(definition), 0, c->key_name};
  if (!b.is_active(c, command.level()))
    return std::nullopt;
  for (auto& doubt : domain::doubts_about(command.definition, wall_now()))
    doubts.push_back(std::move(doubt));
  auto event = b.services().models.find(slug);
  auto plan = event ? event->plan() : nullptr;
  if (!plan && b.services().models.exists(slug) && b.is_loading(c, true))
    return std::nullopt; // nothing could be said of what the file changes
  if (plan)
    for (auto& doubt : domain::doubts_about_change(plan->definition(), command.definition, wall_now()))
      doubts.push_back(std::move(doubt));
  return declared_event{std::move(command.definition), std::move(doubts)};
}

/// `declared` is the event file that was applied; null after a change of the admission settings.
void answer_defined(bridge& b, const call_ptr& c, const domain::reply& reply, const declared_event* declared) {
  if (const auto* why = std::get_if<domain::refusal>(&reply))
    return b.fail(c, *why);
  const auto& e = std::get<domain::event_reply>(reply);
  std::string text;
  codec::json_writer w{text};
  w.begin_object().field("id", c->parameters.front()).field("number", e.number.value).field("revision", e.revision);
  w.field("changed", e.changed);
  if (!e.conflicts.empty())
    w.field("conflicts", e.conflicts);
  if (declared)
    write_warnings(w, declared->doubts);
  w.end_object();
  auto status = declared && e.changed && e.revision == 1 ? 201u : 200u;
  auto tell = [&b, c, status, text] { b.answer_json(c, status, text); };
  if (!b.services().node.spread)
    return tell();
  b.services().node.spread(c->parameters.front(), e.revision, [&b, tell] { asio::post(b.context(), tell); });
}

/// Registers the slug, which gives the event its number, then sends the definition to the event of that number. A crash
/// in between leaves a number without an event; repeating the request completes it. Just after a removal the catalogue
/// may return the removed event's number: the function then starts over up to `tries` times, every 100 ms.
void register_and_define(bridge& b, const call_ptr& c, std::shared_ptr<const declared_event> declared, bool force,
                         int tries) {
  auto define = [&b, c, declared, force, tries](const domain::registered_reply& registered) {
    std::uint64_t seed = 0;
    fill_random(&seed, sizeof(seed));
    auto defined = [&b, c, declared, force, tries, is_old = !registered.created](const domain::reply& reply,
                                                                                 log_index) {
      const auto* why = std::get_if<domain::refusal>(&reply);
      if (why == nullptr || why->why != errc::event_unknown || !is_old)
        return answer_defined(b, c, reply, declared.get());
      if (tries == 0)
        return b.fail(c, errc::timed_out,
                      "an event of this name was just removed, which is not known everywhere yet; try again");
      auto later = std::make_shared<asio::steady_timer>(b.context(), std::chrono::milliseconds{100});
      later->async_wait([&b, c, declared, force, tries, later](const auto& stopped) {
        if (!stopped)
          register_and_define(b, c, declared, force, tries - 1);
      });
    };
    b.partitions().propose(entity_ref::of_event(registered.number),
                           domain::define_event{declared->definition, seed, c->key_name, new_request_id(), force},
                           defined);
  };
  b.partitions().propose(entity_ref::of_catalogue(), domain::register_event{declared->definition.id, new_request_id()},
                         [&b, c, define](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           define(std::get<domain::registered_reply>(reply));
                         });
}

/// Viewers see neither access codes nor customers.
bool is_viewer(const call_ptr& c) {
  return !domain::covers(c->role, domain::key_role::operator_);
}

bool is_forced(const call_ptr& c) {
  return c->req.parameter("force").value_or("") == "true";
}

std::optional<domain::event_action> action_from(std::string_view word) {
  using action = domain::event_action;
  if (word == "open")
    return action::open;
  if (word == "pause")
    return action::pause;
  if (word == "resume")
    return action::resume;
  if (word == "drain")
    return action::drain;
  if (word == "close")
    return action::close;
  if (word == "message")
    return action::say;
  if (word == "draw")
    return action::draw;
  return std::nullopt;
}

std::optional<domain::key_role> role_from(std::string_view word) {
  if (word == "viewer")
    return domain::key_role::viewer;
  if (word == "operator")
    return domain::key_role::operator_;
  if (word == "admin")
    return domain::key_role::admin;
  if (word == "caller")
    return domain::key_role::caller;
  return std::nullopt;
}

void put_event(bridge& b, const call_ptr& c) {
  auto declared = event_file(b, c);
  if (!declared)
    return;
  bool force = is_forced(c);
  if (force && !b.is_active(c, domain::define_event{{}, 0, {}, {}, force}.level()))
    return;
  register_and_define(b, c, std::make_shared<const declared_event>(std::move(*declared)), force, 40);
}

void get_event_file(bridge& b, const call_ptr& c) {
  auto codes = is_viewer(c) ? codec::access_codes::hidden : codec::access_codes::shown;
  if (b.find_event(c))
    b.answer_json(c, 200, codec::write_event_file(c->plan->definition(), codes));
}

void delete_event(bridge& b, const call_ptr& c) {
  if (!b.find_event(c))
    return;
  bool force = is_forced(c);
  domain::control_event command{domain::event_action::remove, {}, force, c->key_name, new_request_id()};
  b.partitions().propose(event_of(c), command, [&b, c](const domain::reply& reply, log_index) {
    // The event existed when the call began. If it is unknown here, this command may have removed it and then been
    // proposed again after a leader change. Nothing records that any more, and the event is gone: answer with success.
    const auto* why = std::get_if<domain::refusal>(&reply);
    bool gone = why != nullptr && why->why == errc::event_unknown;
    answer_done(b, c, gone ? domain::reply{domain::done{}} : reply);
  });
}

void plan_event(bridge& b, const call_ptr& c) {
  auto declared = event_file(b, c);
  if (!declared)
    return;
  const auto* definition = &declared->definition;
  auto event = b.services().models.find(c->parameters.front());
  auto plan = event ? event->plan() : nullptr;
  std::string text;
  codec::json_writer w{text};
  w.begin_object().field("exists", plan != nullptr).key("changes").begin_array();
  std::size_t left_out = 0;
  auto warnings = std::move(declared->doubts);
  if (plan) {
    bool joined = event->with_board([](const serving_board& board) { return board.figures().last_ticket.value > 0; });
    if (joined && !domain::keeps_places_apart(plan->definition().identity, definition->identity))
      warnings.push_back({"/identity", "will be refused: people have joined"});
    constexpr std::size_t most = 500;
    auto changes = is_viewer(c) ? redacted_difference(plan->definition(), *definition)
                                : domain::difference(plan->definition(), *definition);
    if (is_viewer(c) && !plan->definition().lanes.empty())
      warnings.push_back({"/lanes", "have access codes, of which only the number was compared: use a key of role "
                                    "operator to compare the codes"});
    for (std::size_t i = 0; i < changes.size() && i < most; ++i) {
      w.begin_object().field("pointer", changes[i].pointer);
      if (!changes[i].before.empty())
        w.field("before", changes[i].before);
      if (!changes[i].after.empty())
        w.field("after", changes[i].after);
      w.end_object();
    }
    left_out = changes.size() > most ? changes.size() - most : 0;
  }
  w.end_array().field("leftOut", left_out).field("capacity", definition->capacity());
  if (plan) {
    auto tried =
        try_definition(*event, *plan, *definition, is_forced(c), b.services().models.catalogue()->feature_level);
    if (!tried)
      w.key("refusal")
          .begin_object()
          .field("code", code_of(tried.why().code))
          .field("detail", tried.why().detail)
          .end_object();
    else {
      w.field("seatsChange", tried->changes_seats);
      if (!tried->conflicts.empty())
        w.field("conflicts", tried->conflicts);
    }
  }
  write_warnings(w, warnings);
  w.end_object();
  b.answer_json(c, 200, std::move(text));
}

void event_action(bridge& b, const call_ptr& c) {
  if (!b.find_event(c))
    return;
  auto action = action_from(c->parameters[1]);
  if (!action)
    return b.fail(
        c, errc::not_found,
        "there is no such action; known are open, pause, resume, drain, close, message, draw, warm-up, rehearse, reconcile");
  auto body = b.json_body(c, true);
  if (!body)
    return;
  domain::control_event command{*action, {}, false, c->key_name, new_request_id()};
  std::vector<codec::document_error> mistakes;
  codec::object_reader r{*body, "", mistakes};
  if (*action == domain::event_action::say) {
    r.read("message", command.text, true);
    if (command.text.size() > 500)
      r.fail("message", "must be at most 500 bytes");
    else if (auto odd = control_in(command.text))
      r.fail("message", complaint_about(*odd));
  } else if (*action == domain::event_action::draw) {
    r.read("value", command.text, true);
    if (command.text.size() > 500 || control_in(command.text))
      r.fail("value", "must be at most 500 bytes of ordinary text");
  }
  r.finish();
  if (!b.accept(c, mistakes) || !b.is_active(c, command.level()))
    return;
  b.partitions().propose(event_of(c), command,
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void patch_admission(bridge& b, const call_ptr& c) {
  if (!b.find_event(c))
    return;
  auto body = b.json_body(c);
  if (!body)
    return;
  std::vector<codec::document_error> mistakes;
  auto patch = codec::read_admission_patch(*body, mistakes);
  if (mistakes.empty())
    for (auto& m : domain::check(domain::patched(c->plan->definition().admission, patch), ""))
      mistakes.push_back({errc::bad_value, std::move(m.pointer), std::move(m.detail), 0});
  if (!b.accept(c, mistakes) || !b.is_active(c, domain::level_of(patch)))
    return;
  b.partitions().propose(event_of(c), domain::set_admission{patch, c->key_name, new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) { answer_defined(b, c, reply, nullptr); });
}

void event_stats(bridge& b, const call_ptr& c) {
  if (!b.find_event(c))
    return;
  auto total = stock_of(*c->event, *c->plan);
  std::string text;
  codec::json_writer w{text};
  c->event->with_board([&](const serving_board& board) {
    const auto& f = board.figures();
    w.begin_object().field("id", c->plan->definition().id).field("phase", word_of(f.phase));
    w.field("waitingUsers", f.waiting).field("awayUsers", board.away());
    w.field("activeUsers", f.active).field("nowServing", f.now_serving.value);
    w.field("lastTicket", f.last_ticket.value).field("admittedTotal", f.admitted_total);
    w.field("admittedLastMinute", board.admitted_last_minute()).field("completedTotal", f.completed_total);
    w.field("usersPerMinute", f.admission.users_per_minute).field("maxActiveUsers", f.admission.max_active_users);
    write_counts(w, total);
    w.field("sold", f.sold).field("revenue", f.revenue).field("currency", c->plan->definition().currency);
    w.field("unsettledPayments", f.charges_open)
        .field("stuckPayments", f.payments_stuck)
        .field("mismatches", f.found.count);
    if (f.warm.at != wall_time{})
      w.field("warmUp", f.warm.has_passed() ? "passed" : "failed: " + f.warm.failure);
    if (b.services().node.stands_still(c->event->number()))
      w.field("standsStill", true);
    w.field("asOf", codec::to_text(board.as_of())).field("version", board.version()).end_object();
  });
  b.answer_json(c, 200, std::move(text));
}

/// Reads the optional query parameter `seal`, which an earlier answer gave. False: the call was answered.
bool read_seal(bridge& b, const call_ptr& c, std::optional<facts_seal>& older) {
  auto text = c->req.parameter("seal");
  if (!text)
    return true;
  older = facts_seal_from(*text);
  if (!older)
    b.fail(c, errc::bad_value, "seal must be one that verify or audit gave: a count, '-', and 64 hexadecimal digits");
  return older.has_value();
}

void verify_event(bridge& b, const call_ptr& c) {
  std::optional<facts_seal> older;
  if (b.find_event(c) && read_seal(b, c, older))
    b.services().node.verify(c->event->number().value, older, answer_from_leader(b, c));
}

void fairness(bridge& b, const call_ptr& c) {
  if (b.find_event(c))
    b.services().node.fairness(c->event->number().value, answer_from_leader(b, c));
}

void audit_event(bridge& b, const call_ptr& c) {
  std::optional<facts_seal> older;
  if (b.find_event(c) && read_seal(b, c, older))
    b.services().node.audit(c->event->number().value, older, answer_from_leader(b, c));
}

void audit_cluster(bridge& b, const call_ptr& c) {
  std::optional<facts_seal> older;
  if (!read_seal(b, c, older))
    return;
  auto answer = [send = answer_from_leader(b, c), redacts = is_viewer(c)](std::string text) {
    send(redacts ? redacted_audit(text) : std::move(text));
  };
  b.services().node.audit(0, older, answer); // event 0: the catalogue's facts belong to no event
}

// ---- keys -----------------------------------------------------------------------------------------------------------

void list_keys(bridge& b, const call_ptr& c) {
  std::string text;
  codec::json_writer w{text};
  w.begin_object().key("keys").begin_array();
  auto shared = b.services().models.catalogue();
  for (const auto& key : shared->keys)
    w.begin_object().field("name", key.name).field("role", word_of(key.role)).end_object();
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(text));
}

void create_key(bridge& b, const call_ptr& c) {
  auto body = b.json_body(c);
  if (!body)
    return;
  std::string name;
  std::string role;
  std::vector<codec::document_error> mistakes;
  codec::object_reader r{*body, "", mistakes};
  r.read("name", name, true).read("role", role, true);
  auto known = role_from(role);
  if (mistakes.empty() && !is_valid_name(name))
    r.fail("name", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  if (mistakes.empty() && !known)
    r.fail("role", "must be \"caller\", \"viewer\", \"operator\" or \"admin\"");
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  auto key = "slk_" + base32(random_bytes<25>());
  domain::add_key command{name, sha256_hex(key), *known, new_request_id(), c->key_name};
  if (!b.is_active(c, command.level()))
    return;
  b.partitions().propose(entity_ref::of_catalogue(), command,
                         [&b, c, name, role, key](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           // The only time the key is shown: the cluster keeps its hash.
                           std::string text;
                           codec::json_writer w{text};
                           w.begin_object().field("name", name).field("role", role).field("key", key).end_object();
                           b.answer_json(c, 201, std::move(text));
                         });
}

void delete_key(bridge& b, const call_ptr& c) {
  if (!is_valid_name(c->parameters.front()))
    return b.fail(c, errc::key_unknown, "there is no key of that name");
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::remove_key{c->parameters.front(), new_request_id(), c->key_name},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

// ---- inspection -----------------------------------------------------------------------------------------------------

void show_cluster(bridge& b, const call_ptr& c) {
  b.services().node.describe_cluster(answer_from_elsewhere(b, c));
}

void inspect_entities(bridge& b, const call_ptr& c) {
  b.services().node.list_entities(!is_viewer(c), answer_from_elsewhere(b, c));
}

void inspect_entity(bridge& b, const call_ptr& c) {
  entity_ref of;
  auto event = b.number_of(c, "event", 0);
  auto block = event ? b.number_of(c, "block", 0) : std::nullopt;
  if (!block)
    return;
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
      return b.services().node.inspect_entity(of, answer_from_elsewhere(b, c));
    }
  b.fail(c, errc::bad_value, "kind must be event, seat_block, area, session, catalogue or ranking");
}

void inspect_log(bridge& b, const call_ptr& c) {
  auto partition = b.number_of(c, "partition", 0);
  auto after = partition ? b.number_of(c, "after", 0) : std::nullopt;
  auto limit = after ? b.number_of(c, "limit", 20) : std::nullopt;
  if (!limit)
    return;
  if (*partition >= b.services().routes.assigned().partitions())
    return b.fail(c, errc::bad_value, "there is no such partition");
  auto behind = c->req.parameter("after") ? std::make_optional<log_index>(*after) : std::nullopt;
  b.answer_json(c, 200,
                b.services().node.inspect_log({static_cast<std::uint32_t>(*partition)}, behind,
                                              static_cast<std::size_t>(std::min<std::uint64_t>(*limit, 200))));
}

} // namespace

std::string new_request_id() {
  return hex(random_bytes<8>());
}

void answer_done(bridge& b, const call_ptr& c, const domain::reply& reply) {
  if (const auto* why = std::get_if<domain::refusal>(&reply))
    return b.fail(c, *why);
  response r;
  r.status = 204;
  b.answer(c, std::move(r));
}

std::vector<route> admin_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto operator_ = domain::key_role::operator_;
  constexpr auto admin = domain::key_role::admin;
  return {
      {put, "/admin/v1/events/{event}", kind::file, operator_, put_event},
      {get, "/admin/v1/events/{event}", kind::none, viewer, get_event_file},
      {delete_, "/admin/v1/events/{event}", kind::none, admin, delete_event},
      {post, "/admin/v1/events/{event}/plan", kind::file, viewer, plan_event},
      {post, "/admin/v1/events/{event}/actions/{action}", kind::optional_json, operator_, event_action},
      {patch, "/admin/v1/events/{event}/admission", kind::json, operator_, patch_admission},
      {get, "/admin/v1/events/{event}/stats", kind::none, viewer, event_stats},
      {get, "/admin/v1/events/{event}/verify", kind::none, viewer, verify_event},
      {get, "/admin/v1/events/{event}/fairness", kind::none, viewer, fairness},
      {get, "/admin/v1/events/{event}/audit", kind::none, viewer, audit_event},
      {get, "/admin/v1/keys", kind::none, admin, list_keys},
      {post, "/admin/v1/keys", kind::json, admin, create_key},
      {delete_, "/admin/v1/keys/{key}", kind::none, admin, delete_key},
      {get, "/admin/v1/cluster", kind::none, viewer, show_cluster},
      {get, "/admin/v1/cluster/audit", kind::none, viewer, audit_cluster},
      {get, "/admin/v1/inspect/entities", kind::none, viewer, inspect_entities},
      {get, "/admin/v1/inspect/entity", kind::none, operator_, inspect_entity},
      {get, "/admin/v1/inspect/log", kind::none, operator_, inspect_log},
  };
}

} // namespace sluice::http::routes
