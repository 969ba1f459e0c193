#include "node/services/settings_service.hpp"

#include "base/core/text/comma_list.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "node/services/service_probes.hpp"
#include "services/control/cluster_observer.hpp"

namespace sluice::node {

namespace {

/// The names of the options that differ, for the audit.
std::string changed_options(const configuration::values& before, const configuration::values& after) {
  configuration::values changed;
  std::ranges::set_symmetric_difference(before, after, std::inserter(changed, changed.end()));
  std::string names;
  for (const auto& [name, value] : changed)
    append_to_list(names, name);
  return names.empty() ? "no option" : names;
}

} // namespace

settings_service::settings_service(const parts& p)
    : parts_{p}, folder_{p.settings.data}, catalogue_{p.routes}, is_committed_{!p.settings.shared.is_trial} {
  p.peers.set_issues_certificates(!p.settings.shared.id.empty());
  p.jobs.every(
      milliseconds{250}, "cluster settings", [this](auto now) { step(now); }, &queue_);
}

void settings_service::step(actors::job_scheduler::time_point now) {
  catalogue_.tick();
  auto catalogue = parts_.models.catalogue();
  try {
    if (!is_committed_)
      folder_.commit(parts_.settings.shared.id);
    is_committed_ = true;
    if (!parts_.peers.follows(*catalogue) || catalogue->has_old_data() ||
        (catalogue->sealed_settings.empty() && parts_.settings.shared.id.empty()))
      return;
    follow(*catalogue, now >= next_certificate_check_);
  } catch (const std::runtime_error& e) {
    std::lock_guard lock{lock_};
    progress_.revision = 0;
    if (std::exchange(progress_.error, e.what()) != e.what())
      logging::error("settings.not-stored: {}", e.what());
  }
  if (planner_.is_due(parts_.peers.observer().view(), boot_now())) {
    logging::info("settings.restarting: the cluster's settings have changed");
    planner_ = {};
    parts_.restart();
  }
}

void settings_service::follow(const domain::catalogue_update& catalogue, bool checks_certificate) {
  std::unique_lock lock{lock_};
  bool is_stored = progress_.revision == catalogue.settings_revision && progress_.revision != 0;
  lock.unlock();
  if (is_stored && !checks_certificate)
    return keep_node_key(catalogue);
  needs_key_check_ = true;
  auto shared = bundle_in(catalogue);
  if (!shared) {
    if (auto proposal = configuration::read_file(folder_.proposal_file()))
      propose(domain::share_settings{crypto::seal(parts_.who.seal_key, *proposal), catalogue.settings_revision,
                                     "the cluster's first", "data folder of " + parts_.who.name});
    return;
  }
  std::filesystem::remove(folder_.proposal_file());
  folder_.stage(*shared);
  if (folder_.renew_certificate(*shared, parts_.who.name, wall_now()))
    parts_.peers.renew_tls(); // before the others learn of it. The certificate watch reports a failure
  next_certificate_check_ = std::chrono::steady_clock::now() + std::chrono::seconds{10};
  const auto& in_use = parts_.settings.shared;
  auto error = shared->id == in_use.id            ? ""
               : shared->id == in_use.rejected_id ? in_use.rejection
                                                  : complaint_about_restart(parts_.settings, shared->id);
  lock.lock();
  auto two_cas_since =
      shared->authorities.size() == 1 ? std::nullopt : std::optional{progress_.two_cas_since.value_or(boot_now())};
  progress_ = {catalogue.settings_revision, shared->id != in_use.id, error, two_cas_since};
}

/// A key that an operator has deleted is replaced by a new one.
void settings_service::keep_node_key(const domain::catalogue_update& catalogue) {
  if (std::exchange(keys_checked_, catalogue.keys.size()) == catalogue.keys.size() && !needs_key_check_)
    return;
  auto file = parts_.settings.data / configuration::node_key_file;
  auto is_listed = [&](const std::string& key) {
    return std::ranges::find(catalogue.keys, crypto::sha256_hex(key), &domain::key_entry::hash) != catalogue.keys.end();
  };
  if (!node_key_.empty() && is_listed(node_key_))
    configuration::write_file(file, std::exchange(node_key_, {}) + '\n');
  needs_key_check_ =
      !parts_.settings.bridge && !is_listed(trimmed(configuration::read_file(file).value_or(""), " \r\n"));
  if (!needs_key_check_)
    return;
  if (node_key_.empty())
    node_key_ = "slk_" + base32(crypto::random_bytes<25>());
  propose(domain::set_node_key{parts_.who.self, crypto::sha256_hex(node_key_)});
}

template <class Command>
void settings_service::propose(const Command& command) {
  constexpr std::chrono::seconds interval{1};
  auto now = std::chrono::steady_clock::now();
  if (now < next_proposal_)
    return;
  next_proposal_ = now + interval;
  catalogue_.propose(command, interval, [](const auto&) {});
}

void settings_service::report(proto::NodeStatus& status) const {
  std::lock_guard lock{lock_};
  status.set_settings_revision(progress_.revision);
  status.set_awaits_restart(progress_.awaits_restart);
  status.set_settings_error(progress_.error);
  status.set_has_own_certificate(parts_.settings.cluster_tls.ca != folder_.authorities_file().string());
}

bool settings_service::is_ca_renewal_unfinished() const {
  constexpr std::chrono::seconds usual_time{30};
  std::lock_guard lock{lock_};
  return progress_.two_cas_since && boot_now() - *progress_.two_cas_since > usual_time;
}

// ---- operators' requests ---------------------------------------------------------------------------------------------

result<configuration::bundle> settings_service::bundle_in(const domain::catalogue_update& catalogue) const {
  if (auto shared = configuration::unseal_bundle(parts_.who.seal_key, catalogue.sealed_settings))
    return std::move(*shared);
  return error{errc::action_not_allowed,
               "this cluster shares no settings and no CA; to change that, run on a member: sluicectl cluster setup"};
}

result<rpc::setting_values> settings_service::values() const {
  auto shared = bundle_in(*parts_.models.catalogue());
  if (!shared)
    return shared.why();
  for (auto& [name, value] : shared->values)
    if (configuration::names_file(name))
      value.clear();
  return shared->values;
}

void settings_service::change(rpc::setting_values wanted, std::function<void(result<domain::share_settings>)> done) {
  constexpr std::size_t waiting_max = 8;
  if (!queue_.run([this, wanted = std::move(wanted), done] { done(command_for(wanted)); }, waiting_max))
    done(error{errc::overloaded, "other changes of the settings are being checked; try again"});
}

result<domain::share_settings> settings_service::command_for(rpc::setting_values wanted) const {
  auto catalogue = parts_.models.catalogue();
  auto shared = bundle_in(*catalogue);
  if (!shared)
    return shared.why();
  if (auto why = configuration::complete(wanted, shared->values); !why.empty())
    return error{errc::bad_value, why};
  auto detail = changed_options(shared->values, wanted);
  shared->id = configuration::new_bundle_id();
  shared->values = std::move(wanted);
  auto checked = *shared;
  checked.id = "check-" + checked.id;
  std::string complaint;
  try {
    folder_.unpack(checked);
    complaint = complaint_about_settings(parts_.settings.data, checked.id);
    if (auto next = complaint.empty() ? config_after_restart(parts_.settings, checked.id) : std::nullopt)
      complaint = complaint_about_services(parts_.settings, *next);
  } catch (const std::runtime_error& e) {
    complaint = e.what();
  }
  std::error_code ignored;
  std::filesystem::remove_all(folder_.file_of(checked.id, ""), ignored);
  replace_all(complaint, folder_.file_of(checked.id, "").string(), "the file of ");
  if (!complaint.empty())
    return error{errc::bad_value, complaint};
  return domain::share_settings{crypto::seal(parts_.who.seal_key, to_text(*shared)), catalogue->settings_revision,
                                detail};
}

result<domain::share_settings> settings_service::renew_authority(bool& is_last) const {
  auto catalogue = parts_.models.catalogue();
  auto shared = bundle_in(*catalogue);
  if (!shared)
    return shared.why();
  auto statuses = parts_.peers.observer().fresh_statuses();
  for (const auto& n : catalogue->nodes) {
    auto status = statuses.find(n.id);
    if (n.state == domain::node_state::removed)
      continue;
    if (status == statuses.end())
      return error{errc::action_not_allowed,
                   "node " + n.name + " cannot be reached, and would be locked out; start it or remove it"};
    if (status->second->has_own_certificate())
      return error{errc::action_not_allowed,
                   "node " + n.name + " has its own certificate files; run there: sluicectl cluster setup"};
    if (status->second->settings_revision() != catalogue->settings_revision)
      return error{errc::action_not_allowed, "node " + n.name + " has not taken the last step yet; try again",
                   error_cause::temporary};
  }
  auto next = configuration::with_next_authority(*shared, wall_now());
  is_last = next.authorities.size() == 1;
  const char* step = is_last               ? "the old CA is distrusted"
                     : next.is_new_signing ? "the new CA issues the certificates"
                                           : "a new CA is trusted";
  return domain::share_settings{crypto::seal(parts_.who.seal_key, to_text(next)), catalogue->settings_revision, step};
}

std::string settings_service::complete_token(std::string token) const {
  auto shared = bundle_in(*parts_.models.catalogue());
  return shared ? configuration::signed_token(token, parts_.who.seal_key, *shared) : token;
}

} // namespace sluice::node
