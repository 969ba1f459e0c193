// Gives the reconciler work, and checks what it makes of it. During the storm: a restore, after which the providers have
// payments that the cluster does not know, and an operator who repairs. After it: payments that are changed behind Sluice's
// back, and an operator who accepts what is left.
#pragma once

#include "sim/hosts/reconciler_host.hpp"

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class reconciliation_audit {
public:
  reconciliation_audit(scene& run, checkers& all, network& net, sim_provider& provider)
      : run_{run}, checkers_{all}, provider_{provider}, host_{run, all, net, provider}, dice_{mix(run.options.seed) ^
                                                                                              0xA0D1} {}

  /// Below feature level 5, `auditor` stands in for the reconciler.
  static bool is_hosted(const scene& run) {
    return run.settings.is_audited && run.options.level_max >= domain::oldest_served_level &&
           run.settings.level_5_from + run.settings.level_6_from + run.settings.level_7_from +
                   run.settings.level_8_from ==
               0;
  }

  void begin();
  /// In the calm: audits every sale, and then stops the reconciler.
  void finish();

  bool is_at_work() const { return is_at_work_; }

private:
  using report = reconciliation::sale_report;
  using next_step = std::function<void(const report&)>;

  struct lost_payment {
    reservation_id id;
    std::string account;
  };

  void restore();
  void lose_payment(const domain::placed_event& event);
  void check_verdict(event_number event, const domain::sale_checked& verdict);
  bool is_sought(const lost_payment& lost) const;
  void operate();

  void audit_next();
  /// A request that fails in the calm ends the run.
  void ask(event_number event, bool repairs, const report* to_accept, const next_step& then);
  void check_findings(const report& r);
  void tamper(event_number event, const report& clean);
  void expect(const report& r, std::string_view kind, const reservation_id& id);
  void hand_back();

  /// The lists' periods are in wall time, so a jump of it can hide a change until the daily list.
  bool has_steady_clock() const { return run_.settings.wall_jump_every == 0; }

  scene& run_;
  checkers& checkers_;
  sim_provider& provider_;
  reconciler_host host_;
  chance dice_;
  std::vector<lost_payment> lost_;
  std::set<event_number> changed_account_;
  std::map<reservation_id, micros> changed_at_; // without Sluice being told
  std::function<void(const reservation_id&)> stand_in_;
  std::vector<event_number> unaudited_;
  micros audit_began_ = 0; // of the current sale
  bool is_at_work_ = false;
};

} // namespace sluice::simulation
