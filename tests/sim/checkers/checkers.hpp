// All checkers of a run, and the facts on their way to them.
#pragma once

#include "sim/checkers/check_accounts.hpp"
#include "sim/checkers/check_answers.hpp"
#include "sim/checkers/check_chairs.hpp"
#include "sim/checkers/check_cluster.hpp"
#include "sim/checkers/check_joins.hpp"
#include "sim/checkers/check_limits.hpp"
#include "sim/checkers/check_money.hpp"
#include "sim/checkers/check_refusals.hpp"
#include "sim/checkers/check_replay.hpp"
#include "sim/checkers/check_standby.hpp"
#include "sim/checkers/check_stock.hpp"
#include "sim/checkers/check_tokens.hpp"
#include "sim/checkers/history.hpp"
#include "sim/checkers/queue/check_clients.hpp"
#include "sim/checkers/queue/check_line.hpp"
#include "sim/privacy/erased_people.hpp"
#include "sim/provider/sim_provider.hpp"
#include "sim/sales/sales_checkers.hpp"
#include "sim/scene.hpp"

#include "cluster/partition/types.hpp"

#include "support/any_message.hpp"

#include <map>
#include <set>

namespace sluice::simulation {

/// Owned by one run.
class checkers {
public:
  checkers(scene& run, const sim_provider& provider);

  history asked;
  cluster_checker cluster;
  line_checker lines;
  chair_checker chairs;
  stock_checker stock;
  money_checker money;
  answer_checker answers;
  replay_checker replay;
  token_checker tokens;
  limit_checker limits;
  standby_checker standby;
  join_checker joins;
  client_checker clients;
  sales_checkers sales;
  erased_people erased;
  refusal_checker refusals;
  accounts_checker accounts;
  /// For readers of the feed; may be null. Each record comes once.
  std::function<void(partition_id, const partition::feed_out&)> on_record;
  /// For the reconciler, as the models learn of them; may be null.
  std::function<void(event_number, wall_time, const domain::fact&)> on_fact;
  std::function<void(const domain::publication&)> on_publication;
  std::set<std::uint64_t> signed_out; // the logins and revoked subjects that were published

  /// One life of a node.
  using process = std::pair<node_id, std::uint64_t>;

  /// A replica delivers a message of this entry. Feed records do not have the feature level.
  void executes(partition_id partition, log_index index, std::uint32_t level);
  /// The facts of one entry, from any replica; the models hear of them when the leader has executed it.
  void feed(partition_id partition, const partition::feed_out& f);
  /// A leader executed its log up to here: the models follow.
  void follow(const process& leader, partition_id partition, log_index index);
  /// The models are as this process has it: nobody who leads went further.
  bool follows(const process& leader, partition_id partition) const;

  // ---- requests ----
  /// A bridge begins to ask.
  void asked_of(const partition::origin& by, partition_id partition, const entity_ref& to,
                std::shared_ptr<const test::any_message> m, bool is_query);
  /// A leader answers, whether or not that reaches anybody.
  void answers_leave(partition_id partition, log_index index, const entry_stamps& stamps, const process& leader,
                     const partition::origin& to, const domain::reply& r, bool is_query);
  /// The answer reached its client: whoever asks from now on must see at least this.
  void heard(partition_id partition, event_number event, log_index index);

  /// An event leaves its partition: from now on it is known by its own count of entries.
  void leaves(partition_id partition, event_number event);

  /// What bridges were told, as of an entry whose facts are known.
  void published(const entry_stamps& stamps, const std::vector<partition::publication_out>& all, log_term term);
  /// The same without an entry: all there is to show, sometime.
  void publish(const domain::publication& p);

  /// What bridges know by now.
  const domain::placed_event* placed(event_number event) const;

  const std::map<event_number, domain::event_phase>& phases() const { return phases_; }

  const domain::ranking_update& ranking() const { return ranking_; }

  const domain::catalogue_update& catalogue() const { return catalogue_; }

  const std::set<event_number>& events() const { return events_; }

private:
  void tell(const entry_stamp& at, event_number event, const domain::fact& fact);
  /// To each of the basic models that takes it.
  template <class Record>
  void tell_models(const entry_stamp& at, event_number event, const Record& f);

  struct request {
    entity_ref to;
    std::shared_ptr<const test::any_message> what;
    log_index not_before = 0; // known to some client before this was asked
  };

  struct position {
    process leader{};
    log_index index = 0;
    log_index heard = 0;
    std::map<log_index, std::string> waiting;          // facts nobody who leads has executed yet
    std::map<log_index, std::uint32_t> levels{{0, 1}}; // by the first entry that had each
  };

  void tell(partition_id partition, log_index index, const std::string& record);
  log_index& heard_of(partition_id partition, event_number event);

  scene& run_;
  std::map<partition_id, position> positions_;
  std::map<event_number, log_index> heard_moved_;                              // instead of `position::heard`
  std::map<std::pair<node_id, std::uint64_t>, std::vector<request>> requests_; // of one life of a bridge, by number - 1
  std::set<event_number> events_;
  std::map<event_number, std::shared_ptr<const domain::placed_event>> placed_;
  std::map<event_number, domain::event_phase> phases_;
  domain::ranking_update ranking_;
  domain::catalogue_update catalogue_;
};

} // namespace sluice::simulation
