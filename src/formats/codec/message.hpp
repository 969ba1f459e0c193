// Commands, queries and notes as bytes: what is in logs, in outboxes and on the way between nodes.
#pragma once

#include "base/core/wire/wire_format.hpp"
#include "domain/model/effects.hpp"
#include "domain/model/messages.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::codec {

template <class Body>
concept is_numbered = requires {
  Body::wire_number;
};

template <class Body, class... Messages>
concept is_in = (domain::is_one_of<Body, Messages> || ...);

/// Tells are not among them: they stay within an entry, and have no bytes.
template <class Body>
concept is_message =
    is_numbered<Body> && is_in<Body, domain::event_message, domain::event_query, domain::session_message,
                               domain::session_query, domain::catalogue_message, domain::catalogue_query,
                               domain::ranking_message, domain::consumers_message, domain::consumers_query>;

template <is_message Body>
std::string encode(const Body& body) {
  wire::scratch_buffer bytes;
  wire::writer{bytes.text()}.put(Body::wire_number, body);
  return bytes.finish();
}

/// `Message` is what a kind of entity understands, such as `event_message`, or can be asked, such as `session_query`. Empty
/// when the bytes are something else, or only newer versions know it. From a log that is fatal, since no entry may be
/// skipped; from a client or peer it is refused.
template <class Message>
std::optional<Message> decode(std::string_view bytes);

/// Whether an entity of that kind understands the command in these bytes, or the query.
bool is_message_for(entity_kind kind, std::string_view bytes);
bool is_query_for(entity_kind kind, std::string_view bytes);

/// Whether only newer versions can know what the bytes say: they are well-formed, and for no kind of entity a message or
/// query of this version.
bool is_from_newer_version(std::string_view bytes);

/// Whether the command defines or removes an event, or erases users of it. A leader puts only one of these for each event into a
/// log entry: each takes many supersteps.
bool is_exclusive(std::string_view bytes);

/// For people: the message as JSON, without what nobody should read in a log (cards, keys, whole plans).
std::string describe_message(std::string_view bytes);

std::string encode(const domain::charge& c);
std::optional<domain::charge> decode_charge(std::string_view bytes);

/// Names a charge among an entity's open effects: (reservation, step).
std::string charge_key(const reservation_id& id, domain::charge_step step);

} // namespace sluice::codec
