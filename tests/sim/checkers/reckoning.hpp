// After the storm: everything ended, the books agree, nothing that was acknowledged is missing, and the engine still sells.
#pragma once

#include "sim/checkers/checkers.hpp"
#include "sim/clients/client.hpp"
#include "sim/clients/definitions.hpp"
#include "sim/clients/page_buyers.hpp"
#include "sim/clients/shop.hpp"
#include "sim/clients/user_client.hpp"
#include "sim/hosts/sim_cluster.hpp"
#include "sim/scene.hpp"

#include "support/any_message.hpp"

#include <memory>
#include <vector>

namespace sluice::simulation {

/// Owned by one run.
class reckoning {
public:
  reckoning(scene& run, checkers& all, sim_cluster& home, network& net);

  /// A new event, a new customer, one seat: from the join to the confirmation. From feature level 5 the sale is open
  /// for only two minutes around the right time.
  void engine_still_works();
  /// The same by each of the other ways to pay, in runs that have them.
  void every_method_still_works(page_buyers& pages, shop& external);
  /// The same for the best seat with a ticket type, under rules, in the scenario `sales`.
  void sale_settings_still_work();
  /// A sale with shares, which nobody visits.
  void open_quiet_sale();
  /// Call it some minutes later.
  void nobody_waits_beside_spare_stock();
  /// No hold outlives its time, no payment runs, no effect or note is open, the sums agree.
  void everything_ended();
  /// Everything a user was told it has is still there.
  void ask_for_all(const user_client& user);
  void all_was_answered();
  /// Every partition has a leader. It serves already, unless its majority needs a voter that is copying a checkpoint.
  void somebody_leads();
  /// Those leaders serve too.
  void copies_have_ended();
  /// Bridges show each event as on sale or not according to the right time, without any request from a buyer.
  void schedules_follow_the_clock();
  /// Every replica has all there is, equal.
  void replicas_agree();

private:
  struct canary {
    std::string slug;
    std::string payment; // of its event
    std::function<void(const canary&, const domain::hold_reply&)> pay;
    definition_book book;
    bool has_sale_settings = false;
    event_number event{};
    admission_id admission{};
    hold_id hold{};
    bool sang = false;
  };

  template <class Reply>
  void next(const char* what, entity_ref to, test::any_message m, std::function<void(const Reply&)> then);
  /// Like `next`, but a call without an answer is no failure: during a storm, all its tries can go to a dead node.
  template <class Reply>
  void if_answered(const char* what, entity_ref to, test::any_message m, std::function<void(const Reply&)> then);
  void buy(const std::string& account, std::function<void(const canary&, const domain::hold_reply&)> pay,
           bool has_sale_settings = false);
  void pay_by_card(const canary& bird, const domain::hold_reply& h);
  void expect_booking(const hold_id& hold);
  void check_catalogue();
  void check_ranking();
  void check_partitions();

  scene& run_;
  checkers& checkers_;
  sim_cluster& home_;
  network& net_;
  std::vector<std::shared_ptr<canary>> canaries_;
  std::vector<partition_id> copying_;
  event_number quiet_sale_;
  std::uint32_t open_questions_ = 0;
};

} // namespace sluice::simulation
