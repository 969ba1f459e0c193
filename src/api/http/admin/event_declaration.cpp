#include "api/http/admin/event_declaration.hpp"

#include "api/http/admin/admin_calls.hpp"
#include "api/http/admin/event_assets.hpp"
#include "api/http/login/buyer_login.hpp"
#include "base/core/hash/hash.hpp"
#include "base/json/times.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "domain/model/definition/issuer.hpp"
#include "domain/model/definition/past_date.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/payment/restores.hpp"
#include "domain/model/privacy/retention.hpp"
#include "formats/event_file/event_file.hpp"
#include "formats/event_file/event_file_assets.hpp"
#include "formats/tickets/pdf_writer.hpp"
#include "platform/auth/verification_key.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/change_view.hpp"
#include "platform/views/json/dry_run.hpp"
#include "platform/views/json/viewer_redaction.hpp"
#include "services/payments/account_check.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <ranges>
#include <set>

namespace sluice::http::routes {

namespace {

using on_defined = std::function<void(const domain::reply&)>;

constexpr const char* confirmation_advice =
    ". Check the dry run, then confirm the file with --confirm or `confirm=true`: that cancels booked areas which it lacks, allows "
    "capacities below the bookings, and leaves cancelled areas cancelled. If an area was only renamed, give it its former `id` instead";

constexpr const char* risk_advice =
    "the file risks money, access or seats, so nothing was applied. Correct it, or if all of this is meant, confirm it with --confirm or `confirm=true`";

bool allows_cuts(const call_ptr& c, const declared_event& declared) {
  return is_confirmed(c) &&
         std::ranges::any_of(declared.edits, [&](const auto& edit) { return edit.is_cut_below(declared.taken); });
}

/// The areas whose cancellation or cut is being confirmed. A dry run that did not list one of them is outdated.
std::string confirmed_areas(const call_ptr& c, const declared_event& declared) {
  std::string ids;
  for (const auto& edit : declared.edits)
    if (edit.is_cut_below(declared.taken) || (edit.cancels && declared.taken.in(edit.before.id) > 0))
      ids.append(" ").append(edit.before.id);
  return is_confirmed(c) ? ids : "";
}

/// The digest stands for the picture, which all dates of a series would repeat.
std::string fingerprinted_text(domain::event_definition definition) {
  definition.picture.content.reset();
  return event_file::write_event_file(definition, event_file::access_codes::hidden) + definition.picture.digest;
}

void write_doubts(json::json_writer& w, const std::vector<domain::definition_error>& doubts) {
  for (const auto& doubt : doubts)
    w.begin_object()
        .field("pointer", doubt.pointer)
        .field("detail", doubt.detail)
        .field("cause", doubt.cause)
        .end_object();
}

void write_warnings(json::json_writer& w, const std::vector<domain::consequence>& consequences,
                    const std::vector<domain::definition_error>& warnings) {
  w.key("warnings").begin_array();
  for (const auto& one : consequences) {
    w.begin_object().field("pointer", one.pointer).field("detail", one.detail).field("kind", word_of(one.kind));
    if (!one.area.empty())
      w.field("area", one.area);
    if (one.people)
      w.field("people", *one.people).field("waiting", one.waiting);
    w.end_object();
  }
  write_doubts(w, warnings);
  w.end_array();
}

void append_doubts(declared_event& declared, std::vector<domain::definition_error> more) {
  declared.doubts.insert(declared.doubts.end(), std::make_move_iterator(more.begin()),
                         std::make_move_iterator(more.end()));
}

/// A risk that the event has already was confirmed, or is older than this rule. It is then only a warning.
void forget_known_risks(std::vector<domain::definition_error>& doubts, const domain::event_definition& before,
                        wall_time now) {
  if (std::ranges::none_of(doubts, domain::is_risk))
    return;
  std::set<std::string> known;
  for (auto& doubt : domain::doubts_about(before, now))
    known.insert(std::move(doubt.detail));
  for (auto& doubt : doubts)
    if (domain::is_risk(doubt) && known.contains(doubt.detail))
      doubt.cause = error_cause::none;
}

/// The id under which this date of a series is on sale already; empty if there is none. A date's default id changes when a
/// second date is added to its day, and the new event would sell the same seats again.
std::string same_performance(bridge& b, const domain::event_definition& d) {
  if (d.series.id.empty() || b.services().models.exists(d.id))
    return {};
  auto catalogue = b.services().models.catalogue();
  for (const auto& entry : catalogue->events)
    if (entry.series == d.series.id && entry.starts_at == d.starts_at && entry.venue == d.venue)
      if (auto event = b.services().models.find(entry.slug); !event || !event->is_cancelled())
        return entry.slug;
  return {};
}

void compare_areas(const call_ptr& c, const views::event_view& event, declared_event& declared) {
  const auto& before = declared.compared->definition();
  declared.edits = domain::area_edits(before, declared.definition);
  declared.taken = views::taken_places_of(event, *declared.compared);
  declared.needs_confirmation =
      !is_confirmed(c) && !is_forced(c) && domain::needs_confirmation(declared.edits, declared.taken);
  domain::add_cancellations(declared.definition, before, declared.edits, declared.taken,
                            {is_confirmed(c), is_forced(c)});
}

/// Returns the number of changes that were left out.
std::size_t write_changes(json::json_writer& w, const std::vector<domain::definition_change>& changes) {
  constexpr std::size_t most = 500;
  for (std::size_t i = 0; i < changes.size() && i < most; ++i) {
    w.begin_object().field("pointer", changes[i].pointer);
    if (!changes[i].before.empty())
      w.field("before", changes[i].before);
    if (!changes[i].after.empty())
      w.field("after", changes[i].after);
    w.end_object();
  }
  return changes.size() > most ? changes.size() - most : 0;
}

std::optional<error> write_refusal(json::json_writer& w, std::optional<error> why) {
  if (why)
    w.key("refusal")
        .begin_object()
        .field("code", code_of(why->code))
        .field("detail", why->detail)
        .field("cause", why->cause)
        .end_object();
  return why;
}

/// Calls `then` once the restored event has been compared with the provider's list, or after `tries` times 100 ms. A script
/// can then apply an event and buy at once.
void when_compared(bridge& b, event_number event, int tries, const std::function<void()>& then) {
  auto view = b.services().models.find(event);
  auto awaits_list = [](const views::serving_board& board) {
    return !board.known() || board.figures().found.awaits_list;
  };
  if (tries == 0 || (view && !view->with_board(awaits_list)))
    return then();
  b.polls().at(b.clock().steady() + milliseconds{100},
               [&b, event, tries, then] { when_compared(b, event, tries - 1, then); });
}

/// Registers the slug, which gives the event its number, then sends the definition to the event of that number. A crash
/// in between leaves a number without an event; repeating the request completes it. Just after a removal the catalogue
/// may return the removed event's number: the function then starts over up to `tries` times, every 100 ms.
void register_and_define(bridge& b, const call_ptr& c, const std::shared_ptr<const declared_event>& declared, int tries,
                         const on_defined& then) {
  auto define = [&b, c, declared, tries, then](const domain::registered_reply& registered) {
    auto catalogue = b.services().models.catalogue();
    auto seed = domain::sale_seed_of(*catalogue, declared->definition.id);
    bool after_restore = domain::follows_restore(*catalogue, b.clock().wall());
    auto defined = [&b, c, declared, tries, then, after_restore,
                    is_old = !registered.created](const domain::reply& reply, log_index) {
      const auto* why = std::get_if<domain::refusal>(&reply);
      if (const auto* event = std::get_if<domain::event_reply>(&reply);
          event != nullptr && after_restore && event->revision == 1)
        return when_compared(b, event->number, 30, [then, reply] { then(reply); });
      if (why == nullptr || why->why != errc::event_unknown || !is_old)
        return then(reply);
      if (tries == 0)
        return then(domain::refusal{
            errc::timed_out, "an event with this id was just deleted, and not all nodes know that yet; try again", {}});
      b.polls().at(b.clock().steady() + milliseconds{100},
                   [&b, c, declared, tries, then] { register_and_define(b, c, declared, tries - 1, then); });
    };
    domain::define_event command{declared->definition,  seed,         c->key_name,
                                 rpc::new_request_id(), is_forced(c), after_restore};
    command.has_lost_bookings = after_restore && domain::discarded_number_of(*catalogue, declared->definition.id);
    command.allows_cuts = allows_cuts(c, *declared);
    command.is_live_edit = c->req.parameter("live") == "true";
    if (c->req.parameter("expect"))
      command.expected_revision = declared->revision;
    b.partitions().propose(entity_ref::of_event(registered.number), command, defined);
  };
  b.partitions().propose(entity_ref::of_catalogue(),
                         domain::register_event{declared->definition.id, rpc::new_request_id()},
                         [define, then](const domain::reply& reply, log_index) {
                           if (std::holds_alternative<domain::refusal>(reply))
                             return then(reply);
                           define(std::get<domain::registered_reply>(reply));
                         });
}

bool takes_user_tokens(const domain::event_definition& d) {
  return !d.identity_key.empty() || !d.provider.keys.empty() || !d.provider.jwks_url.empty();
}

/// A series file can name any event as a date, and an event file any series. An existing event must not come under a role that the
/// caller has only for the series.
bool is_within_scope(bridge& b, const domain::key_scope& scope, const domain::event_definition& d) {
  auto existing = b.services().models.entry(d.id);
  if (!scope.is_limited() || !existing || !existing->defined)
    return scope.has_event(d.id, d.series.id) && (d.series.id.empty() || scope.has_series(d.series.id));
  return scope.has_event(d.id, existing->series) && (d.series.id.empty() || d.series.id == existing->series);
}

} // namespace

bool is_forced(const call_ptr& c) {
  return c->req.parameter("force").value_or("") == "true";
}

bool is_confirmed(const call_ptr& c) {
  return c->req.parameter("confirm").value_or("") == "true";
}

std::vector<json::document_error> mistakes_on_node(bridge& b, const domain::event_definition& definition) {
  std::vector<json::document_error> mistakes;
  auto fail = [&mistakes](std::string pointer, std::string detail) {
    if (mistakes.empty())
      mistakes.push_back({errc::definition_invalid, std::move(pointer), std::move(detail), 0});
  };
  constexpr std::chrono::days longest_run{31}; // after its beginning an exhibition, say, still sells
  if (definition.starts_at < b.clock().wall() - longest_run && !b.services().models.find(definition.id))
    fail("/startsAt", "is " + json::local_text(definition.starts_at, definition.time_zone) +
                          ", more than a month ago: give the day on which it takes place");
  if (auto other = same_performance(b, definition); !other.empty())
    fail("/startsAt", "is that of " + other + ", whose seats " + definition.id +
                          " would sell again: add `id: " + other + "` to this date, or give it another `venue`");
  auto check_key = [&](const std::string& pem, std::string pointer) {
    if (auto key = auth::verification_key::from_pem(pem); !key)
      fail(std::move(pointer), key.why().detail);
  };
  if (!definition.identity_key.empty())
    check_key(definition.identity_key, "/identityKey");
  for (std::size_t i = 0; i < definition.provider.keys.size(); ++i)
    check_key(definition.provider.keys[i], "/identityProvider/keys/" + std::to_string(i));
  if (const auto& provider = definition.provider; !provider.login.empty()) {
    const auto* client = login_client(b, provider.login);
    if (client == nullptr)
      fail("/identityProvider/login", "is not a login of this node; add a section [login." + provider.login +
                                          "] to the configuration of every node, and restart them");
    else if (const auto& claim = client->settings().user_claim;
             claim != provider.claim_of_user() && (!provider.user_claim.empty() || takes_user_tokens(definition)))
      fail("/identityProvider/userClaim",
           "must be '" + claim + "', the login's user-claim, or one person would have two ids");
  }
  return mistakes;
}

bool prepare_declared(bridge& b, const call_ptr& c, declared_event& declared) {
  if (!is_within_scope(b, c->scope, declared.definition)) {
    b.fail(c, errc::forbidden,
           "the file has the event " + declared.definition.id +
               ", which this key does not reach, or cannot put into that series");
    return false;
  }
  auto event = b.services().models.find(declared.definition.id);
  const auto& plan = declared.compared = event ? event->plan() : nullptr;
  if (plan && declared.is_from_series &&
      domain::leave_past_date(declared.definition, plan->definition(), b.clock().wall()))
    declared.is_left_alone = true;
  if (plan)
    compare_areas(c, *event, declared);
  auto& definition = declared.definition;
  append_doubts(declared, domain::doubts_about(definition, b.clock().wall()));
  if (const auto& logo = definition.organiser.logo;
      definition.tickets && !logo.empty() && !tickets::is_printable_image(event_file::decode_data_uri(logo)))
    declared.doubts.push_back(
        {"/organiser/logo",
         "is not a PNG image of at most 4 million pixels, so printed tickets and receipts leave it out"});
  if (const auto* accounts = b.services().node.accounts)
    append_doubts(declared, payments::doubts_about_account(definition, *accounts));
  declared.revision = plan ? plan->placed().revision : 0;
  if (c->req.method == net::method::post || c->req.parameter("expect"))
    declared.fingerprint = hash_of(fingerprinted_text(definition) + confirmed_areas(c, declared),
                                   plan ? std::uint64_t{event->number().value} << 32 | declared.revision : 0);
  if (!plan) // while it loads, nothing could be said of what the file changes
    return !b.services().models.exists(definition.id) || !b.is_loading(c, true);
  declared.is_applied = definition == plan->definition();
  forget_known_risks(declared.doubts, plan->definition(), b.clock().wall());
  declared.consequences = views::undone_changes(*event, *plan, definition,
                                                b.services().models.catalogue()->feature_level, b.clock().wall());
  if (c->req.parameter("live") == "true") // one edit in the console may replace another
    std::erase_if(declared.consequences, [&plan](const auto& one) {
      return !one.area.empty() || std::ranges::count(plan->placed().set_live, one.pointer) > 0;
    });
  append_doubts(declared, domain::doubts_about_change(plan->definition(), definition, b.clock().wall()));
  append_doubts(declared, views::doubts_about_sale(*event, *plan, definition, b.clock().wall()));
  return true;
}

std::optional<error> why_forbidden(bridge& b, const call_ptr& c, const domain::event_definition& definition) {
  auto event = b.services().models.find(definition.id);
  auto plan = event ? event->plan() : nullptr;
  if (domain::covers(c->role, domain::key_role::admin) ||
      !domain::hastens_erasure(plan ? &plan->definition() : nullptr, definition, b.clock().wall()))
    return std::nullopt;
  return error{errc::forbidden, "the file sets or shortens `retention`, or its dates make the period end sooner. That "
                                "erases the event's buyers for good, so apply it with a key of role admin"};
}

bool meets_expectation(bridge& b, const call_ptr& c, std::uint64_t fingerprint, bool is_applied) {
  auto given = c->req.parameter("expect");
  if (!given || is_applied || *given == views::expectation_text(fingerprint))
    return true;
  b.fail(c, errc::preview_outdated,
         "the event or the file has changed since the dry run, so nothing was applied; make the dry run again");
  return false;
}

std::vector<json::document_error> unconfirmed_risks(const call_ptr& c, const declared_event& declared) {
  using enum domain::consequence_kind;
  std::vector<json::document_error> risks;
  auto add = [&risks](const auto& one) {
    risks.push_back({errc::definition_invalid, one.pointer, one.detail, 0, error_cause::needs_confirmation});
  };
  if (is_confirmed(c))
    return risks;
  std::ranges::for_each(declared.doubts | std::views::filter(domain::is_risk), add);
  std::ranges::for_each(declared.consequences | std::views::filter(&domain::consequence::needs_confirmation), add);
  if (!risks.empty() && declared.needs_confirmation) // the same confirmation would allow these
    for (const auto& one : declared.consequences)
      if (!one.needs_confirmation && !one.area.empty() &&
          (one.kind == missing || one.kind == cut || one.kind == undone))
        add(one);
  return risks;
}

void refuse_risks(bridge& b, const call_ptr& c, const std::vector<json::document_error>& risks) {
  b.answer(c, validation_problem(risks, c->request_id, c->req.path, risk_advice));
}

std::optional<error> write_dry_run(json::json_writer& w, bridge& b, const call_ptr& c, const declared_event& declared) {
  const auto& definition = declared.definition;
  auto event = b.services().models.find(definition.id);
  auto plan = event ? event->plan() : nullptr;
  auto warnings = declared.doubts;
  auto forbidden = is_viewer(c) ? std::nullopt : why_forbidden(b, c, definition); // a viewer plans for another key
  w.field("expect", views::expectation_text(declared.fingerprint));
  w.field("name", definition.name)
      .field("startsAt", json::to_text(definition.starts_at))
      .field("timeZone", definition.time_zone)
      .field("currency", definition.currency);
  if (declared.is_left_alone)
    w.field("over", true);
  if (!declared.live_faults.empty()) {
    write_doubts(w.key("liveFaults").begin_array(), declared.live_faults);
    w.end_array();
  }
  auto refuse_unconfirmed = [&]() -> std::optional<error> {
    auto risks = unconfirmed_risks(c, declared);
    if (risks.empty())
      return std::nullopt;
    std::string text = risk_advice;
    for (const auto& one : risks | std::views::take(10))
      text.append(". ").append(one.pointer).append(" ").append(one.detail);
    w.field("needsConfirmation", true);
    return write_refusal(w, error{errc::definition_invalid, std::move(text), error_cause::needs_confirmation});
  };
  w.field("exists", plan != nullptr).field("capacity", definition.capacity()).key("changes").begin_array();
  if (!plan) {
    w.end_array().field("leftOut", 0);
    write_warnings(w, declared.consequences, warnings);
    return forbidden ? write_refusal(w, forbidden) : refuse_unconfirmed();
  }
  const auto& current = plan->definition();
  auto left_out = write_changes(w, is_viewer(c) ? views::redacted_difference(current, definition)
                                                : domain::difference(current, definition));
  w.end_array().field("leftOut", left_out);
  bool joined =
      event->with_board([](const views::serving_board& board) { return board.figures().last_ticket.value > 0; });
  if (joined && !domain::keeps_places_apart(current.identity, definition.identity))
    warnings.push_back({"/identity", "will be refused: people have joined"});
  bool has_group_codes = std::ranges::any_of(current.buyer_groups, [](const auto& g) { return !g.codes.empty(); });
  if (is_viewer(c) && (!current.lanes.empty() || has_group_codes))
    warnings.push_back({current.lanes.empty() ? "/buyerGroups" : "/lanes",
                        "have access codes, of which only the number was compared: use a key of role operator to "
                        "compare the codes"});
  write_warnings(w, declared.consequences, warnings);
  if (forbidden)
    return write_refusal(w, forbidden);
  bool has_buyers =
      joined || event->with_board([](const views::serving_board& board) { return board.figures().sold > 0; });
  if (auto why = domain::issuer_refusal(current, definition); !why.empty() && has_buyers && !is_forced(c))
    return write_refusal(w, error{errc::event_in_sale, why});
  if (auto why = refuse_unconfirmed())
    return why;
  auto tried = views::try_definition(*event, *plan, definition, is_forced(c), allows_cuts(c, declared));
  if (!tried && declared.needs_confirmation) {
    w.field("needsConfirmation", true);
    return write_refusal(w, error{tried.why().code, tried.why().detail + confirmation_advice, tried.why().cause});
  }
  if (!tried)
    return write_refusal(w, tried.why());
  w.field("seatsChange", tried->changes_seats);
  if (!tried->conflicts.empty())
    w.field("conflicts", tried->conflicts);
  return std::nullopt;
}

void define_declared(bridge& b, const call_ptr& c, const std::shared_ptr<const declared_event>& declared,
                     const on_defined& then) {
  auto on_reply = [&b, declared, then](const domain::reply& reply) {
    if (const auto* defined = std::get_if<domain::event_reply>(&reply))
      return when_spread(b, declared->definition.id, *defined, [then, reply] { then(reply); });
    auto why = std::get<domain::refusal>(reply);
    if (why.why == errc::event_in_sale && declared->needs_confirmation)
      why.detail += confirmation_advice;
    then(why);
  };
  const auto& d = declared->definition;
  std::vector assets{d.description, d.picture};
  for (const auto& language : d.languages)
    assets.push_back(language.description);
  store_assets(b, std::move(assets), [&b, c, declared, on_reply](const domain::reply& reply) {
    std::holds_alternative<domain::refusal>(reply) ? on_reply(reply)
                                                   : register_and_define(b, c, declared, 40, on_reply);
  });
}

void write_defined(json::json_writer& w, const std::string& id, const domain::event_reply& reply,
                   const declared_event* declared) {
  w.field("id", id)
      .field("number", reply.number.value)
      .field("revision", reply.revision)
      .field("changed", reply.changed);
  if (!reply.conflicts.empty())
    w.field("conflicts", reply.conflicts);
  if (declared != nullptr && declared->is_left_alone)
    w.field("over", true);
  if (declared != nullptr)
    write_warnings(w, declared->consequences, declared->doubts);
}

void when_spread(bridge& b, const std::string& id, const domain::event_reply& reply,
                 const std::function<void()>& then) {
  b.services().node.cluster->spread(id, reply.revision, [&b, then] { asio::post(b.context(), then); });
}

} // namespace sluice::http::routes
