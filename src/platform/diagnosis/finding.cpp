#include "platform/diagnosis/finding.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace sluice::diagnosis {

namespace {

constexpr code_info unready(code id, std::string_view name) {
  return {id, name, severity::critical, scope::node, true, {}};
}

constexpr code_info entry(code id, std::string_view name, severity level, scope where, int delay_seconds = 0) {
  return {id, name, level, where, false, std::chrono::seconds{delay_seconds}};
}

constexpr std::array code_table{
    unready(code::node_removed, "NODE_REMOVED"),
    unready(code::node_stopping, "NODE_STOPPING"),
    unready(code::node_cut_off, "NODE_CUT_OFF"),
    unready(code::clock_wrong, "CLOCK_WRONG"),
    unready(code::clock_unchecked, "CLOCK_UNCHECKED"),
    unready(code::payments_suspended, "PAYMENTS_SUSPENDED"),
    unready(code::provider_cut_off, "PROVIDER_CUT_OFF"),
    unready(code::waiting_for_peers, "WAITING_FOR_PEERS"),
    unready(code::waiting_for_leader, "WAITING_FOR_LEADER"),
    unready(code::waiting_for_keys, "WAITING_FOR_KEYS"),
    unready(code::replicas_starting, "REPLICAS_STARTING"),
    unready(code::events_loading, "EVENTS_LOADING"),
    unready(code::restore_unverified, "RESTORE_UNVERIFIED"),
    entry(code::node_rolled_back, "NODE_ROLLED_BACK", severity::warning, scope::node),
    entry(code::store_damaged, "STORE_DAMAGED", severity::critical, scope::node),
    entry(code::store_repaired, "STORE_REPAIRED", severity::warning, scope::node),
    entry(code::node_crashing, "NODE_CRASHING", severity::warning, scope::node),
    entry(code::clock_jumped, "CLOCK_JUMPED", severity::warning, scope::node),
    entry(code::clocks_differ, "CLOCKS_DIFFER", severity::warning, scope::node),
    // A leader corrects it within a second.
    entry(code::log_time_ahead, "LOG_TIME_AHEAD", severity::critical, scope::sale, 5),
    entry(code::peer_rejected, "PEER_REJECTED", severity::warning, scope::node),
    entry(code::certificate_expiring, "CERTIFICATE_EXPIRING", severity::warning, scope::node),
    entry(code::certificate_expired, "CERTIFICATE_EXPIRED", severity::critical, scope::node),
    // A renewal writes the certificate and its key one after the other.
    entry(code::certificate_not_loaded, "CERTIFICATE_NOT_LOADED", severity::warning, scope::node, 5),
    entry(code::certificate_not_accepted, "CERTIFICATE_NOT_ACCEPTED", severity::warning, scope::node, 5),
    entry(code::descriptor_limit_reached, "DESCRIPTOR_LIMIT_REACHED", severity::critical, scope::node),
    entry(code::connection_limit_reached, "CONNECTION_LIMIT_REACHED", severity::critical, scope::node),
    entry(code::handshakes_dropped, "HANDSHAKES_DROPPED", severity::warning, scope::node),
    entry(code::time_zone_missing, "TIME_ZONE_MISSING", severity::warning, scope::node),
    entry(code::node_unreachable, "NODE_UNREACHABLE", severity::warning, scope::cluster),
    // The nodes notice a start or a crash at different times.
    entry(code::link_broken, "LINK_BROKEN", severity::warning, scope::cluster, 5),
    entry(code::disk_low, "DISK_LOW", severity::warning, scope::cluster),
    entry(code::memory_full, "MEMORY_FULL", severity::critical, scope::cluster),
    entry(code::provider_unreachable, "PROVIDER_UNREACHABLE", severity::critical, scope::cluster),
    entry(code::provider_differs, "PROVIDER_DIFFERS", severity::critical, scope::cluster),
    entry(code::payment_key_refused, "PAYMENT_KEY_REFUSED", severity::critical, scope::cluster),
    entry(code::too_few_members, "TOO_FEW_MEMBERS", severity::warning, scope::cluster),
    // It lasts for as long as there are two zones, and must not hold up restarts. Moving replicas can cause it for a moment.
    entry(code::zone_has_majority, "ZONE_HAS_MAJORITY", severity::warning, scope::sale, 5),
    entry(code::partition_leaderless, "PARTITION_LEADERLESS", severity::critical, scope::cluster),
    entry(code::partition_under_replicated, "PARTITION_UNDER_REPLICATED", severity::warning, scope::cluster),
    entry(code::replica_unreported, "REPLICA_UNREPORTED", severity::warning, scope::cluster),
    entry(code::replica_halted, "REPLICA_HALTED", severity::warning, scope::cluster),
    entry(code::replica_stalled, "REPLICA_STALLED", severity::warning, scope::cluster), // progress_watch delays it
    entry(code::replica_lagging, "REPLICA_LAGGING", severity::warning, scope::cluster),
    entry(code::setting_differs, "SETTING_DIFFERS", severity::warning, scope::sale),
    entry(code::settings_not_applied, "SETTINGS_NOT_APPLIED", severity::warning, scope::node),
    entry(code::payment_account_missing, "PAYMENT_ACCOUNT_MISSING", severity::critical, scope::sale),
    entry(code::public_url_missing, "PUBLIC_URL_MISSING", severity::critical, scope::sale),
    // In a busy sale, the next call soon shows whether a refusal was about one payment only.
    entry(code::payment_calls_refused, "PAYMENT_CALLS_REFUSED", severity::critical, scope::sale, 5),
    entry(code::tax_free_ignored, "TAX_FREE_IGNORED", severity::warning, scope::sale),
    entry(code::payment_secret_not_loaded, "PAYMENT_SECRET_NOT_LOADED", severity::warning, scope::sale),
    entry(code::payment_keys_differ, "PAYMENT_KEYS_DIFFER", severity::warning, scope::sale),
    entry(code::payment_webhook_rejected, "PAYMENT_WEBHOOK_REJECTED", severity::warning, scope::sale),
    entry(code::money_owed, "MONEY_OWED", severity::critical, scope::sale),
    entry(code::money_unassigned, "MONEY_UNASSIGNED", severity::warning, scope::sale),
    entry(code::rebooking_failed, "REBOOKING_FAILED", severity::warning, scope::sale),
    entry(code::payments_unresolved, "PAYMENTS_UNRESOLVED", severity::critical, scope::sale),
    entry(code::sale_inconsistent, "SALE_INCONSISTENT", severity::critical, scope::sale),
    entry(code::sale_restored, "SALE_RESTORED", severity::warning, scope::sale),
    entry(code::sale_unsafe, "SALE_UNSAFE", severity::warning, scope::sale),
    entry(code::warm_up_failed, "WARM_UP_FAILED", severity::warning, scope::sale),
    entry(code::consumer_failing, "CONSUMER_FAILING", severity::warning, scope::sale),
    entry(code::queue_stalled, "QUEUE_STALLED", severity::warning, scope::sale), // queue_watch delays it
    entry(code::client_dominates, "CLIENT_DOMINATES", severity::warning, scope::sale),
    entry(code::buyers_slowed, "BUYERS_SLOWED", severity::warning, scope::sale),
    entry(code::proxy_not_trusted, "PROXY_NOT_TRUSTED", severity::warning, scope::sale),
    entry(code::notices_late, "NOTICES_LATE", severity::warning, scope::sale),
    entry(code::backup_overdue, "BACKUP_OVERDUE", severity::warning, scope::node),
    entry(code::backup_lagging, "BACKUP_LAGGING", severity::warning, scope::node),
    entry(code::backup_maintenance_failing, "BACKUP_MAINTENANCE_FAILING", severity::warning, scope::node, 10),
    entry(code::backup_unverified, "BACKUP_UNVERIFIED", severity::warning, scope::sale),
    entry(code::backup_not_continuous, "BACKUP_NOT_CONTINUOUS", severity::warning, scope::sale),
    entry(code::backup_on_data_disk, "BACKUP_ON_DATA_DISK", severity::warning, scope::sale),
    entry(code::backup_incomplete, "BACKUP_INCOMPLETE", severity::critical, scope::cluster),
    entry(code::entry_failing, "ENTRY_FAILING", severity::critical, scope::node),
    // Its fix can be a rolling upgrade, which a finding about the cluster would hold up.
    entry(code::event_suspended, "EVENT_SUSPENDED", severity::critical, scope::sale),
    // An erasure that was blocked for long continues within seconds.
    entry(code::erasure_overdue, "ERASURE_OVERDUE", severity::warning, scope::sale, 10),
    entry(code::login_failing, "LOGIN_FAILING", severity::warning, scope::node),
    entry(code::login_claims_ignored, "LOGIN_CLAIMS_IGNORED", severity::notice, scope::node),
    entry(code::alert_delivery_failing, "ALERT_DELIVERY_FAILING", severity::warning, scope::sale),
    entry(code::node_draining, "NODE_DRAINING", severity::notice, scope::cluster),
    entry(code::versions_differ, "VERSIONS_DIFFER", severity::notice, scope::cluster),
    // It must not hold up a roll-back, as a finding about the cluster would.
    entry(code::feature_level_available, "FEATURE_LEVEL_AVAILABLE", severity::warning, scope::sale, 60),
    entry(code::replica_surplus, "REPLICA_SURPLUS", severity::notice, scope::cluster),
    entry(code::replica_copying, "REPLICA_COPYING", severity::notice, scope::cluster),
    entry(code::replica_rejoining, "REPLICA_REJOINING", severity::notice, scope::cluster),
    entry(code::single_replica, "SINGLE_REPLICA", severity::notice, scope::cluster),
    entry(code::restart_pending, "RESTART_PENDING", severity::notice, scope::cluster),
};

constexpr bool is_indexed_by_code() {
  for (std::size_t i = 0; i < code_table.size(); ++i)
    if (static_cast<std::size_t>(code_table[i].id) != i)
      return false;
  return code_table.back().id == code::restart_pending;
}

static_assert(is_indexed_by_code(), "list every code, in the order of the enumeration");

constexpr std::array<std::string_view, 3> severity_names{"NOTICE", "WARNING", "CRITICAL"};
constexpr std::array<std::string_view, 3> scope_names{"NODE", "CLUSTER", "SALE"};

template <class Enum>
Enum value_named(std::span<const std::string_view> names, std::string_view name, Enum fallback) {
  auto found = std::find(names.begin(), names.end(), name);
  return found == names.end() ? fallback : static_cast<Enum>(found - names.begin());
}

std::string with_fix(const std::string& text, const finding& f) {
  return f.fix.empty() ? text : text + ": " + f.fix;
}

} // namespace

std::span<const code_info> all_codes() {
  return code_table;
}

const code_info& info_of(code id) {
  return code_table.at(static_cast<std::size_t>(id));
}

const code_info* find_code(std::string_view name) {
  for (const auto& info : code_table)
    if (info.name == name)
      return &info;
  return nullptr;
}

finding& add(findings& to, code id, std::string message, std::string fix) {
  const auto& info = info_of(id);
  to.push_back({.code = std::string{info.name},
                .severity = info.severity,
                .scope = info.scope,
                .blocks_readiness = info.blocks_readiness,
                .message = std::move(message),
                .fix = std::move(fix)});
  return to.back();
}

bool is(const finding& f, code id) {
  return f.code == info_of(id).name;
}

bool is_cluster_problem(const finding& f) {
  return f.severity != severity::notice && f.scope != scope::sale && !is(f, code::store_repaired) &&
         !is(f, code::login_failing); // its fix may need restarts
}

std::string public_text(const finding& f) {
  return with_fix(f.message, f);
}

std::string operator_text(const finding& f) {
  auto text = f.scope == scope::node ? "node " + f.node + ": " + f.message : f.message;
  return with_fix(f.detail.empty() ? text : text + " (" + f.detail + ")", f);
}

std::string_view name_of(severity value) {
  return severity_names.at(static_cast<std::size_t>(value));
}

std::string_view name_of(scope value) {
  return scope_names.at(static_cast<std::size_t>(value));
}

severity severity_from(std::string_view name) {
  return value_named(severity_names, name, severity::warning);
}

scope scope_from(std::string_view name) {
  return value_named(scope_names, name, scope::cluster);
}

} // namespace sluice::diagnosis
