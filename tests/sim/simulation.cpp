#include "sim/simulation.hpp"

#include "sim/checkers/checkers.hpp"
#include "sim/checkers/full_replay.hpp"
#include "sim/checkers/reckoning.hpp"
#include "sim/checkers/reconciliation_audit.hpp"
#include "sim/clients/auditor.hpp"
#include "sim/clients/ban_operator.hpp"
#include "sim/clients/client.hpp"
#include "sim/clients/client_operator.hpp"
#include "sim/clients/crowd.hpp"
#include "sim/clients/feed_readers.hpp"
#include "sim/clients/operator_client.hpp"
#include "sim/clients/page_buyers.hpp"
#include "sim/clients/refund_operator.hpp"
#include "sim/clients/shop.hpp"
#include "sim/clients/sign_out_client.hpp"
#include "sim/clients/user_client.hpp"
#include "sim/clock_faults.hpp"
#include "sim/hosts/entry_packer.hpp"
#include "sim/hosts/historian.hpp"
#include "sim/hosts/sim_cluster.hpp"
#include "sim/privacy/erasure_operator.hpp"
#include "sim/provider/provider_follower.hpp"
#include "sim/recovery/backup_drill.hpp"
#include "sim/recovery/entry_faults.hpp"
#include "sim/sales/box_office.hpp"
#include "sim/sales/counter_clerk.hpp"
#include "sim/sales/door_staff.hpp"
#include "sim/sales/guest_desk.hpp"
#include "sim/sales/sales_buyer.hpp"
#include "sim/scene.hpp"
#include "sim/stalled_move.hpp"
#include "sim/storms.hpp"

#include <deque>
#include <utility>

namespace sluice::simulation {

namespace {

standing standing_now;

/// Everything there is in one run.
class world {
public:
  explicit world(const run_options& options)
      : run_{options}, assigned_{run_.settings.partitions}, provider_{run_}, checkers_{run_, provider_},
        home_{run_, checkers_, provider_, assigned_}, storms_{run_, home_}, net_{run_, checkers_, home_},
        operators_{run_, net_}, bans_{run_, net_}, crowd_{run_, checkers_, net_, home_} {
    for (std::uint32_t i = 0; i < run_.settings.users; ++i)
      users_.emplace_back(run_, checkers_, net_, operators_, pages_, shop_, "user" + std::to_string(i + 1));
    run_.time_used = [this](node_id node) { return home_.node(node).reading().wall; };
    provider_.before_capture = [this](const reservation_id& id) { checkers_.money.before_capture(id); };
  }

  run_report play() {
    backups_.begin();
    entry_faults_.begin();
    home_.found();
    operators_.begin();
    bans_.begin();
    removals_.begin();
    readers_.begin();
    auditor_.begin();
    reconciliation_.begin();
    historian_.begin();
    for (auto& u : users_)
      u.begin();
    crowd_.begin();
    packer_.begin();
    refunds_.begin();
    erasures_.begin();
    provider_.begin_outages();
    storms_.begin();
    clocks_.begin();
    stalled_move_.begin();
    if (checkers_.sales.is_active())
      begin_sales();
    if (run_.settings.wrong_clock_every > 0)
      open_idle_sale();
    until(run_.settings.storm);
    if (run_.options.speed)
      return report();
    calm_down();
    reckon();
    return report();
  }

private:
  bool going() const { return !run_.failed(); }

  void until(micros end) {
    while (going() && !run_.time.empty() && run_.time.next() <= end) {
      standing_now.step = run_.time.steps();
      standing_now.virtual_time = run_.time.now();
      run_.time.step();
    }
    if (going())
      run_.time.pass_to(end);
  }

  void begin_sales() {
    for (auto& u : users_)
      second_tabs_.emplace_back(run_, checkers_, net_, u).begin();
    box_office_.begin();
    guest_desk_.begin();
    clerks_.begin();
    door_.begin();
    sign_outs_.begin();
  }

  /// Nobody visits it, so only its partition can make it follow a corrected clock.
  void open_idle_sale() {
    auto d = definition_book{run_, "idle"}.calm();
    d.sale_opens_at = run_.wall() - std::chrono::hours{2};
    d.sale_closes_at = run_.wall() + std::chrono::hours{2};
    auto define = [this, d](const outcome& o) {
      if (const auto* made = o.as<domain::registered_reply>())
        net_.call(
            entity_ref::of_event(made->number),
            [d] {
              return domain::define_event{d, 7, "operator"};
            },
            [](const outcome&) {});
    };
    net_.call(
        entity_ref::of_catalogue(), [] { return domain::register_event{"idle"}; }, define);
  }

  /// Faults and people rest; what has begun must end.
  void calm_down() {
    if (!going())
      return;
    run_.say("the storm is over");
    run_.stormy = false;
    storms_.end();
    clocks_.end();
    reckoning last{run_, checkers_, home_, net_};
    until(run_.time.now() + 3 * second);
    last.somebody_leads();
    until(run_.time.now() + 9 * second); // calls that are late arrive
    last.copies_have_ended();
    last.schedules_follow_the_clock();
    operators_.settle();
    if (run_.level() >= domain::share_level && run_.options.seed % 4 == 0) {
      last.open_quiet_sale();
      until(run_.time.now() + 150 * second); // its calls may need several tries
      last.nobody_waits_beside_spare_stock();
      until(run_.time.now() + 10 * second);
    } else {
      until(run_.time.now() + 75 * second);
    }
    reconciliation_.finish();
    for (int i = 0; i < 600 && going() && reconciliation_.is_at_work(); ++i)
      until(run_.time.now() + second);
    if (reconciliation_.is_at_work())
      run_.fail("liveness", "an operator's reconciliation does not end");
    if (checkers_.sales.is_active())
      until(run_.time.now() + second); // blocks that it has put on sale again make their offers
    for (int i = 0; i < 200 && going() && checkers_.sales.lists.has_offers(); ++i)
      until(run_.time.now() + 5 * second); // each offer that expires goes to the next person
    for (int i = 0; i < (run_.has_accounts_level() ? 60 : 20) && going() && is_money_moving(); ++i)
      until(run_.time.now() + 10 * second); // what was given up is looked after ever more rarely
  }

  bool is_money_moving() const {
    return provider_.has_loose_ends() ||
           (run_.has_accounts_level() && (checkers_.money.has_open_work() || follower_.is_at_work()));
  }

  /// Given-up payments are asked about now and then, for a week, and an opening time is looked at again and again while the wall
  /// clock is behind: the end is looked at between two questions. Notes that overtook each other are sent again after 3 s.
  void quiet_moment() {
    int new_events = run_.settings.payments.has_accounts ? 4 : 1; // one for each way to pay, and each sends notes
    new_events += checkers_.sales.is_active() ? 1 : 0;
    auto has_offers = [this] { // stock becomes spare for slowed entries of waiting lists at about this time
      return std::ranges::any_of(checkers_.events(), [this](auto e) { return checkers_.sales.lists.offered(e) > 0; });
    };
    for (int i = 0; i < 1'000 * new_events && going() && (has_offers() || home_.is_at_work()); ++i)
      until(run_.time.now() + (has_offers() ? second : 10 * ms));
  }

  void reckon() {
    if (!going())
      return;
    entry_faults_.check_at_end();
    storms_.everybody_back();
    reckoning last{run_, checkers_, home_, net_};
    last.engine_still_works();
    last.every_method_still_works(pages_, shop_);
    last.sale_settings_still_work();
    until(run_.time.now() + 6 * second);
    if (home_.is_fetching()) // the last sales can outdate the checkpoint that a restarted node has copied
      until(run_.time.now() + 6 * second);
    quiet_moment();
    last.everything_ended();
    bans_.check(checkers_.catalogue());
    last.replicas_agree();
    for (const auto& u : users_)
      last.ask_for_all(u);
    readers_.read_the_rest();
    until(run_.time.now() + 3 * second);
    last.all_was_answered();
    if (!going())
      return;
    backups_.check_at_end();
    sign_outs_.check(std::exchange(checkers_.signed_out, {}));
    std::size_t stopped = 0;
    for (auto& n : home_.nodes())
      n.stop_cleanly([&] { ++stopped; });
    until(run_.time.now() + 5 * second);
    for (auto& n : home_.nodes())
      if (going() && (stopped < home_.nodes().size() || !n.up()))
        run_.fail("liveness", "a node did not come back from a clean stop");
    quiet_moment();
    last.everything_ended();
    bans_.check(checkers_.catalogue());
    sign_outs_.check(checkers_.signed_out);
    last.replicas_agree();
    if (going())
      erasures_.check_disks();
    if (run_.settings.replay)
      for (std::uint32_t p = 0; p < assigned_.partitions() && going(); ++p)
        replay_from_the_beginning(run_, checkers_.replay, home_.node({1}).config_of({p}));
  }

  run_report report() {
    run_report r;
    r.seed = run_.options.seed;
    r.ok = !run_.failed();
    if (run_.failed()) {
      r.checker = run_.violated()->checker;
      r.what = run_.violated()->what;
    }
    r.step = run_.time.steps();
    r.virtual_time = run_.time.now();
    r.fingerprint = run_.time.fingerprint();
    const auto& c = run_.counts;
    r.thin = c[deed::joined] < 5 || c[deed::claimed] < 3 || c[deed::held] < 3 ||
             c[deed::confirmed] + c[deed::paid_free] < 1 || c[deed::restarts] < 2;
    r.counts = c;
    return r;
  }

  scene run_;
  partition_map assigned_;
  sim_provider provider_;
  checkers checkers_;
  sim_cluster home_;
  storms storms_;
  network net_;
  operator_client operators_;
  ban_operator bans_;
  client_operator removals_{run_, net_, operators_};
  crowd crowd_;
  entry_packer packer_{run_, [this] { operators_.burst(); }};
  page_buyers pages_{run_, checkers_, net_, provider_};
  shop shop_{run_, checkers_, net_};
  refund_operator refunds_{run_, checkers_, net_, operators_, provider_};
  provider_follower follower_{run_, checkers_, net_, provider_};
  reconciliation_audit reconciliation_{run_, checkers_, net_, provider_};
  clock_faults clocks_{run_};
  stalled_move stalled_move_{run_, home_, operators_};
  feed_readers readers_{run_, checkers_, net_, home_};
  auditor auditor_{run_, checkers_, net_, operators_};
  historian historian_{run_, checkers_, home_};
  box_office box_office_{run_, checkers_, net_, operators_};
  guest_desk guest_desk_{run_, checkers_, net_, operators_};
  counter_clerk clerks_{run_, checkers_, net_, operators_};
  erasure_operator erasures_{run_, checkers_, net_, home_};
  door_staff door_{run_, checkers_, net_};
  sign_out_client sign_outs_{run_, net_};
  entry_faults entry_faults_{run_, checkers_, home_};
  backup_drill backups_{run_, checkers_, net_, home_};
  std::deque<user_client> users_;
  std::deque<sales_buyer> second_tabs_;
};

} // namespace

run_report run(const run_options& options) {
  standing_now = {options.seed, 0, 0};
  return world{options}.play();
}

const standing& where() {
  return standing_now;
}

} // namespace sluice::simulation
