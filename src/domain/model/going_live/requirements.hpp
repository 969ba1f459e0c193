// What a live cluster requires of itself and of its events. A test cluster requires none of it.
#pragma once

#include "domain/model/catalogue/consumers_messages.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

constexpr std::string_view mail_server_advice =
    "; add one with: sluicectl webhook add mail smtp://HOST:587 --sender ADDRESS";

struct account_setup {
  std::string name; // empty: the default account
  account_mode mode{};
  bool redirects = false; // buyers pay on the provider's page
};

struct node_setup {
  std::string name;
  bool lacks_backup = false;       // a member with neither a destination nor an explicit `none`
  bool is_unprotected = false;     // it has neither a certificate nor a trusted proxy
  bool listens_locally = false;    // only on a loopback address
  std::string backup_failure = {}; // why nothing has reached its destination since it started
};

struct cluster_setup {
  std::vector<account_setup> accounts = {};
  bool has_public_url = false; // one with https://
  std::vector<node_setup> nodes = {};
  std::vector<consumer_terms> consumers = {};
};

/// Whether it asks for addresses in order to send mail to them.
bool promises_mail(const event_definition& event);

/// Each names its fix, and no event. The pointers are empty.
std::vector<definition_error> live_faults(const cluster_setup& cluster);
/// Likewise for one event, with pointers into its file.
std::vector<definition_error> live_faults(const cluster_setup& cluster, const event_definition& event);

/// Why a live cluster refuses to apply `event`. An edit of `before` is refused only for the faults that it introduces, so that
/// a sale from before an upgrade can still be run.
std::vector<definition_error> live_refusals(const cluster_setup& cluster, const event_definition* before,
                                            const event_definition& event);

} // namespace sluice::domain
