// Admin routes that define, control and delete events.
#include "auth/verification_key.hpp"
#include "codec/event_file.hpp"
#include "codec/times.hpp"
#include "core/letters.hpp"
#include "core/text_id.hpp"
#include "domain/catalogue.hpp"
#include "domain/restores.hpp"
#include "http/admin/admin_calls.hpp"
#include "payments/account_check.hpp"
#include "rpc/request_id.hpp"
#include "views/dry_run.hpp"
#include "views/viewer_redaction.hpp"
#include "views/views.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>

namespace sluice::http::routes {

namespace {

void write_warnings(codec::json_writer& w, const std::vector<domain::definition_error>& warnings) {
  w.key("warnings").begin_array();
  for (const auto& warning : warnings)
    w.begin_object().field("pointer", warning.pointer).field("detail", warning.detail).end_object();
  w.end_array();
}

/// An uploaded event file, with warnings about probable mistakes.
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
  auto body = json_body(c->req, b.limits());
  if (!body)
    return reject(b, c, body.why());
  std::vector<codec::document_error> mistakes;
  std::vector<domain::definition_error> doubts;
  auto definition = codec::read_event_file(*body, mistakes, codec::file_of::people, &doubts);
  constexpr std::chrono::days longest_run{31}; // after its beginning an exhibition, say, still sells
  if (mistakes.empty() && definition.starts_at < b.clock().wall() - longest_run && !b.services().models.find(slug))
    mistakes.push_back({errc::definition_invalid, "/startsAt",
                        "is " + codec::local_text(definition.starts_at, definition.time_zone) +
                            ", more than a month ago: give the day on which it takes place",
                        0});
  if (mistakes.empty() && definition.id != slug)
    mistakes.push_back({errc::definition_invalid, "/id", "must be the id in the path", 0});
  auto check_key = [&](const std::string& pem, std::string pointer) {
    if (auto key = verification_key::from_pem(pem); !key && mistakes.empty())
      mistakes.push_back({errc::definition_invalid, std::move(pointer), key.why().detail, 0});
  };
  if (!definition.identity_key.empty())
    check_key(definition.identity_key, "/identityKey");
  for (std::size_t i = 0; i < definition.provider.keys.size(); ++i)
    check_key(definition.provider.keys[i], "/identityProvider/keys/" + std::to_string(i));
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
  for (auto& doubt : domain::doubts_about(command.definition, b.clock().wall()))
    doubts.push_back(std::move(doubt));
  if (const auto* accounts = b.services().node.accounts)
    for (auto& doubt : payments::doubts_about_account(command.definition, *accounts))
      doubts.push_back(std::move(doubt));
  auto event = b.services().models.find(slug);
  auto plan = event ? event->plan() : nullptr;
  if (!plan && b.services().models.exists(slug) && b.is_loading(c, true))
    return std::nullopt; // nothing could be said of what the file changes
  if (plan)
    for (auto& doubt : domain::doubts_about_change(plan->definition(), command.definition, b.clock().wall(),
                                                   b.services().models.catalogue()->feature_level))
      doubts.push_back(std::move(doubt));
  if (plan)
    for (auto& doubt : doubts_about_sale(*event, *plan, command.definition,
                                         b.services().models.catalogue()->feature_level, b.clock().wall()))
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
  b.services().node.cluster->spread(c->parameters.front(), e.revision, [&b, tell] { asio::post(b.context(), tell); });
}

/// Calls `then` once the restored event has been compared with the provider's list, or after `tries` times 100 ms. A script
/// can then apply an event and buy at once.
void when_compared(bridge& b, event_number event, int tries, const std::function<void()>& then) {
  auto view = b.services().models.find(event);
  auto awaits_list = [](const serving_board& board) { return !board.known() || board.figures().found.awaits_list; };
  if (tries == 0 || (view && !view->with_board(awaits_list)))
    return then();
  b.polls().at(b.clock().steady() + milliseconds{100},
               [&b, event, tries, then] { when_compared(b, event, tries - 1, then); });
}

/// Registers the slug, which gives the event its number, then sends the definition to the event of that number. A crash
/// in between leaves a number without an event; repeating the request completes it. Just after a removal the catalogue
/// may return the removed event's number: the function then starts over up to `tries` times, every 100 ms.
void register_and_define(bridge& b, const call_ptr& c, std::shared_ptr<const declared_event> declared, bool force,
                         int tries) {
  auto define = [&b, c, declared, force, tries](const domain::registered_reply& registered) {
    auto catalogue = b.services().models.catalogue();
    auto seed = domain::sale_seed_of(*catalogue, declared->definition.id); // 0 below feature level 5
    if (seed == 0)
      fill_random(&seed, sizeof(seed));
    bool after_restore = domain::follows_restore(*catalogue, b.clock().wall());
    auto defined = [&b, c, declared, force, tries, after_restore,
                    is_old = !registered.created](const domain::reply& reply, log_index) {
      const auto* why = std::get_if<domain::refusal>(&reply);
      if (const auto* event = std::get_if<domain::event_reply>(&reply);
          event != nullptr && after_restore && event->revision == 1)
        return when_compared(b, event->number, 30,
                             [&b, c, reply, declared] { answer_defined(b, c, reply, declared.get()); });
      if (why == nullptr || why->why != errc::event_unknown || !is_old)
        return answer_defined(b, c, reply, declared.get());
      if (tries == 0)
        return b.fail(c, errc::timed_out,
                      "an event with this id was just deleted, and not all nodes know that yet; try again");
      b.polls().at(b.clock().steady() + milliseconds{100},
                   [&b, c, declared, force, tries] { register_and_define(b, c, declared, force, tries - 1); });
    };
    b.partitions().propose(
        entity_ref::of_event(registered.number),
        domain::define_event{declared->definition, seed, c->key_name, rpc::new_request_id(), force, after_restore},
        defined);
  };
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::register_event{declared->definition.id, rpc::new_request_id()},
                         [&b, c, define](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           define(std::get<domain::registered_reply>(reply));
                         });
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
  b.answer_json(c, 200, codec::write_event_file(c->plan->definition(), codes));
}

void delete_event(bridge& b, const call_ptr& c) {
  bool force = is_forced(c);
  domain::control_event command{domain::event_action::remove, {}, force, c->key_name, rpc::new_request_id()};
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
  auto action = action_from(c->parameters[1]);
  if (!action)
    return b.fail(
        c, errc::not_found,
        "there is no such action; the actions are open, pause, resume, drain, close, cancel, message, draw, warm-up, rehearse, reconcile");
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::control_event command{*action, {}, false, c->key_name, rpc::new_request_id()};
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
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<codec::document_error> mistakes;
  auto patch = codec::read_admission_patch(*body, mistakes);
  if (mistakes.empty())
    for (auto& m : domain::check(domain::patched(c->plan->definition().admission, patch), ""))
      mistakes.push_back({errc::bad_value, std::move(m.pointer), std::move(m.detail), 0});
  if (!b.accept(c, mistakes) || !b.is_active(c, domain::level_of(patch)))
    return;
  b.partitions().propose(event_of(c), domain::set_admission{patch, c->key_name, rpc::new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) { answer_defined(b, c, reply, nullptr); });
}

} // namespace

std::vector<route> event_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto operator_ = domain::key_role::operator_;
  constexpr auto admin = domain::key_role::admin;
  return {
      {put, "/admin/v1/events/{event}", kind::file, operator_, put_event},
      {get, "/admin/v1/events/{event}", kind::none, viewer, get_event_file, an_event},
      {delete_, "/admin/v1/events/{event}", kind::none, admin, delete_event, an_event},
      {post, "/admin/v1/events/{event}/plan", kind::file, viewer, plan_event},
      {post, "/admin/v1/events/{event}/actions/{action}", kind::optional_json, operator_, event_action, an_event},
      {patch, "/admin/v1/events/{event}/admission", kind::json, operator_, patch_admission, an_event},
  };
}

} // namespace sluice::http::routes
