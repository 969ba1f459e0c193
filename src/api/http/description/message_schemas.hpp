// Generates the schemas of feed records, webhooks and stream events in the OpenAPI description.
#pragma once

#include <boost/json/object.hpp>

namespace sluice::http {

/// Replaces `x-records` with a schema for each kind of record, their union `FeedRecord`, and a webhook for each type.
void describe_records(boost::json::object& description);

/// Replaces an operation's `x-events` with `x-itemSchema`, a reference to the union of its events.
void describe_stream(boost::json::object& operation, boost::json::object& schemas);

} // namespace sluice::http
