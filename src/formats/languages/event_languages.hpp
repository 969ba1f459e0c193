// Which languages an event speaks, and its messages and names in each.
#pragma once

#include "base/i18n/translator.hpp"
#include "base/json/document.hpp"
#include "domain/model/definition/event_definition.hpp"

namespace sluice::languages {

/// Some languages cover only the queue.
enum class stage : std::uint8_t { queue, purchase };

bool is_queue_only(const domain::event_language& language);

/// Never empty; the first is the default. English and Korean if the event lists none, and English if none covers the stage.
std::vector<std::string> offered_by(const domain::event_definition& event, stage at);

/// `wished` has the form of Accept-Language.
std::string chosen_for(const domain::event_definition& event, stage at, std::string_view wished);

/// For a booking's mail and documents. One, or two if an event without `languages` has `notices: ko+en`.
std::vector<std::string> of_booking(const domain::event_definition& event, std::string_view remembered);

/// With the operator's messages. The event must outlive it.
i18n::translator translator_for(const domain::event_definition& event, const std::string& tag,
                                std::string_view wording = {});

/// "courses", "site" for a queue that only protects a site, or empty.
std::string_view wording_of(const domain::event_definition& event);

/// `name` itself, unless the event file translates it.
const std::string& local_name(const domain::event_definition& event, std::string_view tag, const std::string& name);

/// The reader's version of a message from staff.
std::string_view local_version(const domain::event_definition& event, std::string_view tag, std::string_view text);

/// Why staff cannot send this message: it has versions, and one of their tags is not the event's. Empty if they can.
std::string why_mistagged(const domain::event_definition& event, std::string_view text);

/// The member `languages` of the event's public JSON, if it lists any. A list of events needs only some of its names.
void write_languages(json::json_writer& w, const domain::event_definition& event, bool with_all_names);

} // namespace sluice::languages
