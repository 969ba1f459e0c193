// Admin routes that define, control and delete events.
#include "api/http/admin/admin_calls.hpp"
#include "api/http/admin/event_assets.hpp"
#include "api/http/admin/event_declaration.hpp"
#include "api/http/admin/event_review.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "formats/event_file/event_file.hpp"
#include "formats/languages/event_languages.hpp"
#include "platform/rpc/request_id.hpp"

namespace sluice::http::routes {

namespace {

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
  std::vector<json::document_error> mistakes;
  declared_event declared;
  declared.is_from_series = c->req.parameter("unlessOver") == "true";
  declared.definition = event_file::read_event_file(*body, mistakes, event_file::file_of::people, &declared.doubts);
  if (mistakes.empty() && declared.definition.id != slug)
    mistakes.push_back({errc::definition_invalid, "/id", "must be the id in the path", 0});
  if (mistakes.empty())
    mistakes = mistakes_on_node(b, declared.definition);
  if (!b.accept(c, mistakes) || !prepare_declared(b, c, declared))
    return std::nullopt;
  return declared;
}

/// `declared` is the event file that was applied; null after a change of the admission settings.
void answer_defined(bridge& b, const call_ptr& c, const domain::reply& reply, const declared_event* declared) {
  if (const auto* why = std::get_if<domain::refusal>(&reply))
    return b.fail(c, *why);
  const auto& e = std::get<domain::event_reply>(reply);
  std::string text;
  json::json_writer w{text};
  write_defined(w.begin_object(), c->parameters.front(), e, declared);
  w.end_object();
  b.answer_json(c, declared != nullptr && e.changed && e.revision == 1 ? 201 : 200, std::move(text));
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
  if (!declared || !meets_expectation(b, c, declared->fingerprint, declared->is_applied))
    return;
  if (auto why = why_forbidden(b, c, declared->definition))
    return b.fail(c, *why);
  auto shared = std::make_shared<declared_event>(std::move(*declared));
  review_files(b, c, {shared}, [&b, c, shared] {
    if (auto risks = unconfirmed_risks(c, *shared); !risks.empty())
      return refuse_risks(b, c, risks);
    define_declared(b, c, shared,
                    [&b, c, shared](const domain::reply& reply) { answer_defined(b, c, reply, shared.get()); });
  });
}

void get_event_file(bridge& b, const call_ptr& c) {
  auto codes = is_viewer(c) ? event_file::access_codes::hidden : event_file::access_codes::shown;
  with_assets(b, c, [&b, c, codes](const auto& definition) {
    b.answer_json(c, 200, event_file::write_event_file(definition, codes));
  });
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
  auto shared = std::make_shared<declared_event>(std::move(*declared));
  review_files(b, c, {shared}, [&b, c, shared] {
    std::string text;
    json::json_writer w{text};
    write_dry_run(w.begin_object(), b, c, *shared);
    w.end_object();
    b.answer_json(c, 200, std::move(text));
  });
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
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  if (*action == domain::event_action::say) {
    r.read("message", command.text, true);
    auto bytes_max = 500 * std::clamp<std::size_t>(c->plan->definition().languages.size(), 1, 8);
    if (command.text.size() > bytes_max)
      r.fail("message", "must be at most " + std::to_string(bytes_max) + " bytes");
    else if (auto odd = control_in(command.text))
      r.fail("message", complaint_about(*odd));
    else if (auto why = languages::why_mistagged(c->plan->definition(), command.text); !why.empty())
      r.fail("message", why);
  } else if (*action == domain::event_action::draw) {
    r.read("value", command.text, true);
    if (command.text.size() > 500 || control_in(command.text))
      r.fail("value", "must be at most 500 bytes of ordinary text");
  }
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  b.partitions().propose(event_of(c), command,
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void patch_admission(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<json::document_error> mistakes;
  auto patch = event_file::read_admission_patch(*body, mistakes);
  if (mistakes.empty())
    for (auto& m : domain::check(domain::patched(c->plan->definition().admission, patch), ""))
      mistakes.push_back({errc::bad_value, std::move(m.pointer), std::move(m.detail), 0});
  if (!b.accept(c, mistakes))
    return;
  b.partitions().propose(event_of(c), domain::set_admission{patch, c->key_name, rpc::new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) {
                           auto tell = [&b, c, reply] { answer_defined(b, c, reply, nullptr); };
                           if (const auto* changed = std::get_if<domain::event_reply>(&reply))
                             return when_spread(b, c->parameters.front(), *changed, tell);
                           tell();
                         });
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
