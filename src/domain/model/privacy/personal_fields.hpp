// Where feed records and dead letters name people, and how they stop doing so.
#pragma once

#include "domain/model/facts.hpp"
#include "domain/model/privacy/erasure_messages.hpp"

#include <functional>
#include <string>
#include <string_view>

namespace sluice::domain {

struct consumer;

/// The user ids in an event's feed record. Valid until the record changes.
std::vector<std::string*> users_in(fact& record);
/// Whether it says more of them than their ids: a name, an address or a reason.
bool has_personal_text(fact& record);

/// Returns a user's alias; null: the user is not erased.
using alias_lookup = std::function<const std::string*(std::string_view user)>;

/// Replaces erased users in a record of an event or of the cluster's audit log, and deletes their addresses and names.
/// False: nothing changed.
bool anonymise(fact& record, const alias_lookup& alias_of);

/// Deletes the list of clients from an audit entry about rejected calls. False: the entry has none.
bool drop_client_list(cluster_changed& entry);
/// Whether this audit entry is about one user.
bool names_user(const cluster_changed& entry);

/// See redact_letters.
void anonymise(consumer& c, std::string_view user);

} // namespace sluice::domain
