// Three payment providers, as Sluice sees them through their adapters: one takes cards, one is like Stripe and one like Toss
// Payments. They share a durable ledger, which no crash of a node touches, and an unreliable connection.
//   sim_provider.cpp      the connection, idempotency keys and cards
//   provider_pages.cpp    hosted pages, and what buyers do there
//   provider_refunds.cpp  refunds and disputes
//   provider_lists.cpp    lists and reads for reconciliation
#pragma once

#include "sim/provider/provider_ledger.hpp"
#include "sim/scene.hpp"

#include "base/core/ids.hpp"
#include "domain/model/payment/charge_course.hpp"
#include "domain/model/payment/payment_list.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace sluice::simulation {

using domain::provider_answer;
using domain::provider_request;

/// Owned by one run.
class sim_provider {
public:
  using answer_port = std::function<void(provider_answer)>;
  using return_port = std::function<void(const domain::payment_approval&)>;

  explicit sim_provider(scene& run)
      : run_{run}, habits_{mix(run.options.seed) ^ 0x4AB17}, accounts_dice_{mix(run.options.seed) ^ 0xACC1},
        lists_dice_{mix(run.options.seed) ^ 0x1157} {}

  /// `done` is called once, no later than the request's deadline; the call itself may take effect until `late_at_most` after
  /// it was sent, an authorisation until `very_late`.
  void call(const provider_request& r, answer_port done);

  /// Calls that were sent take effect no later than this afterwards.
  static constexpr micros late_at_most = 2'500 * ms;
  static constexpr micros very_late = 15'000 * ms;

  /// The buyer pays on the page. If that succeeds, the provider sends them back with `returned`.
  void pay_on_page(const reservation_id& id, const return_port& returned);

  /// These call `done` once, within 1.5 s.
  void list(const std::string& account, const domain::list_query& query, std::function<void(domain::list_page)> done);
  void read(const std::string& account, std::optional<reservation_id> id, const domain::provider_ref& ref,
            answer_port done);

  /// How long a payment or a change takes to appear in lists.
  milliseconds list_lag() const { return run_.settings.payments.list_lag; }

  /// A payment that the cluster does not know, as after a restore from an older backup.
  void add_payment(const reservation_id& id, payment p);
  /// For changes that Sluice cannot explain. The checkers no longer compare this payment with its reservation.
  payment& tamper(const reservation_id& id);

  /// An authorisation was neither captured nor voided.
  bool has_loose_ends() const;

  const std::map<reservation_id, payment>& ledger() const { return ledger_; }

  const payment* find(const reservation_id& id) const {
    auto found = ledger_.find(id);
    return found == ledger_.end() ? nullptr : &found->second;
  }

  /// Called when a capture arrives that can move money.
  std::function<void(const reservation_id&)> before_capture;
  /// The provider would send a webhook about a payment on its page; may be null.
  std::function<void(const reservation_id&)> on_webhook;
  /// A captured payment changed in a way that no answer told Sluice; may be null.
  std::function<void(const reservation_id&)> on_change;
  /// What a node sends along with a new payment; may be null.
  std::function<std::string(const provider_request&)> metadata_of;

  void begin_outages();

private:
  /// Reservation, step, refund number, generation, and whether the call closes a page.
  using call_key = std::tuple<reservation_id, domain::charge_step, std::uint32_t, std::uint32_t, bool>;

  struct remembered {
    provider_answer answer;
    micros until = 0;
    provider_request request;
  };

  struct list_entry {
    reservation_id id;
    micros at = 0;
    wall_time wall{};
  };

  static constexpr std::uint32_t ok = 200, bad_request = 400, unauthorised = 401, refused_for_good = 402,
                                 not_found = 404, conflict = 409, too_many = 429, server_error = 500;

  void plan_outage();
  void refuse_keys();

  bool has_habit(fault f, std::uint64_t permille) { return run_.strikes(f, permille, habits_); }

  /// The same for faults that need feature level 5.
  bool has_account_habit(fault f, std::uint64_t permille);

  bool is_down() const { return run_.stormy && run_.time.now() < down_until_; }

  bool refuses_key(const std::string& account) const;
  void arrive(const provider_request& r, const answer_port& reply, bool is_lost, bool is_mute);
  void capture_slowly(const provider_request& r, const answer_port& reply);
  static call_key key_of(const provider_request& r);
  provider_answer perform(const provider_request& r);
  provider_answer replay(const provider_request& r, const remembered& first);
  bool meets_error(const provider_request& r, payment& p);
  provider_answer store_error(const provider_request& r, payment& p);
  provider_answer carry_out(const provider_request& r, payment& p);
  provider_answer carry_out_by_card(const provider_request& r, payment& p);
  provider_answer inquire(const provider_request& r) const;
  void create(const provider_request& r, payment& p);
  void take_money(const reservation_id& id, payment& p);
  /// An answer with the payment's state.
  provider_answer say(std::uint32_t status, const payment& p) const;
  static provider_answer error(std::uint32_t status, domain::call_fault fault, std::string code = {});

  provider_answer open_page(const provider_request& r, payment& p);
  provider_answer capture_on_page(const provider_request& r, payment& p);
  provider_answer cancel_on_page(const provider_request& r, payment& p);
  void authorise_on_page(const reservation_id& id, payment& p);
  void send_webhook(const reservation_id& id) const;

  provider_answer refund(const provider_request& r, payment& p);
  void add_refund(const reservation_id& id, payment& p, std::uint32_t number, std::int64_t amount, bool is_itemised);
  void move_refund_later(const reservation_id& id, std::size_t nth, domain::refund_state to, micros after);
  void plan_later_changes(const reservation_id& id);
  void refund_in_dashboard(const reservation_id& id);
  void open_dispute(const reservation_id& id);
  void move_dispute(const reservation_id& id, domain::dispute_state to);
  void changed_unasked(const reservation_id& id);

  void note_change(const reservation_id& id);
  /// Why a list or a read fails now; empty: it does not.
  std::optional<provider_answer> read_failure(const std::string& account);
  domain::list_page page_of(const std::string& account, const domain::list_query& query);

  scene& run_;
  chance habits_;
  chance accounts_dice_; // for everything that needs feature level 5
  chance lists_dice_;

  std::map<call_key, remembered> keys_;
  std::map<reservation_id, payment> ledger_;
  std::vector<list_entry> created_, changes_; // oldest first
  std::uint32_t ids_made_ = 0;
  micros proxy_until_ = 0;
  micros down_until_ = 0;
  std::map<std::string, micros> key_refused_until_; // by account
};

} // namespace sluice::simulation
