// The steps from an event file to a defined event, shared by the routes for one event and for a series.
#pragma once

#include "api/http/routes.hpp"
#include "base/json/document.hpp"
#include "domain/model/definition/consequences.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/replies.hpp"

#include <functional>
#include <memory>
#include <vector>

namespace sluice::http::routes {

/// An uploaded event file, with warnings about probable mistakes.
struct declared_event {
  domain::event_definition definition;
  std::vector<domain::definition_error> doubts;
  std::uint32_t revision = 0;                            // of the event that it was compared with; 0: there is none
  std::uint64_t fingerprint = 0;                         // of the file and that revision
  bool is_applied = false;                               // the event has this definition
  bool is_from_series = false;                           // it is one date of a series file
  bool is_left_alone = false;                            // that file would have changed a date that is over
  bool needs_confirmation = false;                       // for its edits of areas
  std::shared_ptr<const views::plan_view> compared = {}; // the event as it was; null: there is none
  std::vector<domain::area_edit> edits = {};
  domain::taken_places taken = {};
  std::vector<domain::consequence> consequences = {};
  std::vector<domain::definition_error> live_faults = {}; // for which a live cluster refuses it
};

/// Whether the request has `force=true`.
bool is_forced(const call_ptr& c);
bool is_confirmed(const call_ptr& c);

/// What is wrong with a valid file, given this node's clock and the events that exist.
std::vector<json::document_error> mistakes_on_node(bridge& b, const domain::event_definition& definition);

/// Adapts the definition to the cluster and to the event that it replaces, and adds this node's warnings. False: the call
/// was answered.
bool prepare_declared(bridge& b, const call_ptr& c, declared_event& declared);

/// Why the caller's key may not apply this file: only an admin can cause an erasure.
std::optional<error> why_forbidden(bridge& b, const call_ptr& c, const domain::event_definition& definition);

/// Whether the request's `expect`, if it has one, is the fingerprint of its dry run. A repeat that changes nothing passes
/// too. False: the call was answered.
bool meets_expectation(bridge& b, const call_ptr& c, std::uint64_t fingerprint, bool is_applied);

/// What the caller has to correct or confirm, once the consequences are known. Empty: nothing, or only what the event itself refuses.
std::vector<json::document_error> unconfirmed_risks(const call_ptr& c, const declared_event& declared);
/// Answers with all of them, and with how to confirm them.
void refuse_risks(bridge& b, const call_ptr& c, const std::vector<json::document_error>& risks);

/// Writes the fields of a dry run. Returns why the event would refuse the file, if it would.
std::optional<error> write_dry_run(json::json_writer& w, bridge& b, const call_ptr& c, const declared_event& declared);

/// Creates or changes the event. `then` gets a refusal, or an `event_reply` once the other nodes know the new revision.
void define_declared(bridge& b, const call_ptr& c, const std::shared_ptr<const declared_event>& declared,
                     const std::function<void(const domain::reply&)>& then);

/// Writes the fields of the answer to a change. `declared` is null after a change of the admission settings.
void write_defined(json::json_writer& w, const std::string& id, const domain::event_reply& reply,
                   const declared_event* declared);

/// Calls `then` on the bridge's thread once the other nodes know this revision of the event.
void when_spread(bridge& b, const std::string& id, const domain::event_reply& reply, const std::function<void()>& then);

} // namespace sluice::http::routes
