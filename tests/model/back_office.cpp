#include "model/back_office.hpp"

#include "api/http/bridge_services.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/privacy/alias.hpp"
#include "formats/codec/fact.hpp"
#include "model/memory_feed.hpp"
#include "model/violation.hpp"
#include "platform/rpc/customers.hpp"
#include "services/audit/archive/archive_reports.hpp"
#include "services/audit/archive/sale_history.hpp"
#include "services/audit/verify/verify.hpp"
#include "services/delivery/feed_lines.hpp"
#include "services/delivery/notices/notice.hpp"
#include "services/reconciliation/payment_rules.hpp"
#include "services/support/buyer_index.hpp"
#include "services/support/customer_view.hpp"
#include "services/support/holdings.hpp"
#include "services/support/partition_search.hpp"
#include "sluice/feed.pb.h"
#include "support/described_api.hpp"
#include "support/machine_host.hpp"
#include "support/memory_shelf.hpp"

#include <spdlog/spdlog.h>

namespace sluice::model {

class back_office::services final : rpc::sale_reports, rpc::buyers, rpc::customers {
public:
  explicit services(test::test_node& node) : node_{node}, models_{node.services().models} {
    spdlog::set_level(spdlog::level::err); // staff's requests would bury a failure's transcript
    indexes_.add(buyer_index_);
    auto& routes = node.services().node;
    routes.reports = this;
    routes.buyers = this;
    routes.customers = this;
    node.machines().feed = std::bind_front(&services::append, this);
  }

  const std::vector<std::string>& notices(const std::string& reservation) {
    for (const auto& [event, bytes] : std::exchange(undelivered_, {}))
      if (auto view = models_.find(event))
        if (auto made = delivery::notice_of(codec::decode_fact(bytes).value(), view->plan()->placed());
            made && made->reservation)
          notices_[to_text(*made->reservation)].push_back(made->text);
    return notices_[reservation];
  }

  void check_records() {
    delivery::feed_request everything;
    delivery::feed_batch batch;
    delivery::feed_lines lines{models_, everything, batch, "https://tickets.example"};
    for (const auto& [event, bytes] : std::exchange(unchecked_, {}))
      lines.take({{}, event, 1, {}, bytes});
    for (const auto& line : batch.lines) {
      auto mismatch = test::schema_mismatch("FeedRecord", line.json);
      expect(mismatch.empty(), "a record is as described", mismatch);
      if (json_value record{line.json}; record["type"].text().starts_with("refund."))
        refund_records_[record["data"]["reservationId"].text()].push_back(record["data"]);
    }
  }

  const std::vector<json_value>& refund_records(const std::string& reservation) {
    check_records();
    return refund_records_[reservation];
  }

  void reconcile(const reservation_id& id, const domain::provider_answer& read) {
    audit::archive all{shelf_, feed_of(id.event())};
    all.each(all.number_of(id).value(), std::nullopt, [&](std::uint64_t, const bookings::booking& known) {
      reconciliation::provider_payment payment;
      payment.take(read, known.changed);
      if (auto change = reconciliation::unrecorded_change(known, payment)) {
        reports_.emplace_back(entity_ref::of_session(id.event(), known.last.user), codec::encode(*change));
        repeat_report(reports_.size() - 1);
      }
      return false;
    });
  }

  void repeat_report(std::size_t choice) {
    if (!reports_.empty())
      node_.machines().execute(reports_[choice % reports_.size()].first, reports_[choice % reports_.size()].second);
  }

  void erase(event_number event, const std::string& user) {
    domain::erase_users command{{{user, domain::alias_for("salt", event, user)}}, 1, "admin"};
    node_.machines().execute(entity_ref::of_event(event), codec::encode(command));
  }

private:
  void append(log_index index, event_number event, const std::string& fact) {
    proto::FeedRecord record;
    record.set_wall_time_ms(node_.now());
    auto& item = *record.add_items();
    item.set_event(event.value);
    item.set_fact(fact);
    feed_.append_feed({0}, index, record.SerializeAsString());
    unchecked_.emplace_back(event, fact);
    undelivered_.emplace_back(event, fact);
  }

  indexing::event_feed feed_of(event_number event) { return {&feed_, event, {0}, 0, {}, {}}; }

  void update_indexes() { indexes_.catch_up({0}, std::chrono::hours{1}); }

  void verify(event_number event, const std::optional<facts_seal>& older, rpc::on_text done) override {
    auto view = models_.find(event);
    done(audit::verify_event(feed_of(event), *view, *view->plan(), older));
  }

  void audit(event_number event, const std::optional<facts_seal>& older, rpc::on_text done) override {
    done(audit::audit_event(feed_of(event), older));
  }

  void run(const rpc::sale_request& request, rpc::on_text done) override {
    auto plan = models_.find(request.event)->plan();
    audit::archive all{shelf_, feed_of(request.event)};
    if (request.task == rpc::sale_task::report)
      done(audit::report_page(all, plan->placed(), request, {}, node_.services().node.is_test));
    else if (request.task == rpc::sale_task::search)
      done(audit::search_reservations(all, *plan, request));
    else if (request.task == rpc::sale_task::cancellation_refund)
      done(std::to_string(audit::cancellation_refund(all)));
    else if (request.task == rpc::sale_task::timetables)
      done(audit::timetables(all, plan->placed(), request));
    else
      unsupported();
  }

  void find(std::vector<std::string> users, const std::string&, on_found done) override {
    update_indexes();
    rpc::buyer_records found;
    support::buyer_index::read(indexes_.section_of(buyer_index_, {0}), {{}, std::move(users)}, found);
    done({support::holdings_from(std::move(found.records)), found.is_incomplete});
  }

  void search(const rpc::customer_request& request, rpc::on_text done) override {
    update_indexes();
    auto found = search_.find({{0}, request.text, request.event}, *models_.catalogue());
    done(support::search_json({found.matches, {}, {}}, *models_.catalogue()));
  }

  // clang-format off
  std::string reference_of(const std::string&) const override { return "cus_test"; }
  void history(const rpc::customer_request&, rpc::on_text) override { unsupported(); }
  void export_all(const rpc::customer_request&, rpc::on_text) override { unsupported(); }
  void fairness(event_number, rpc::on_text) override { unsupported(); }
  void order_log(event_number, log_index, bool, rpc::on_text) override { unsupported(); }
  void order_proof(event_number, ticket_number, rpc::on_text) override { unsupported(); }

  // clang-format on

  [[noreturn]] static void unsupported() { throw std::logic_error{"this route needs a whole node"}; }

  test::test_node& node_;
  const views::read_models& models_;
  memory_feed feed_;
  test::memory_shelf shelf_;
  support::buyer_index buyer_index_;
  indexing::follower indexes_{{feed_, shelf_}};
  support::partition_search search_{feed_, indexes_};
  std::vector<std::pair<event_number, std::string>> undelivered_;
  std::vector<std::pair<event_number, std::string>> unchecked_;
  std::map<std::string, std::vector<std::string>> notices_;
  std::map<std::string, std::vector<json_value>> refund_records_;
  std::vector<std::pair<entity_ref, std::string>> reports_; // that reconciliation has sent
};

back_office::back_office(test::test_node& node) : services_{std::make_unique<services>(node)} {}

back_office::~back_office() = default;

const std::vector<std::string>& back_office::notices(const std::string& reservation) {
  return services_->notices(reservation);
}

void back_office::reconcile(const std::string& reservation, const domain::provider_answer& read) {
  services_->reconcile(reservation_id_from(reservation).value(), read);
}

void back_office::repeat_report(std::size_t choice) {
  services_->repeat_report(choice);
}

void back_office::erase(const std::string& reservation, const std::string& user) {
  services_->erase(reservation_id_from(reservation).value().event(), user);
}

const std::vector<json_value>& back_office::refund_records(const std::string& reservation) {
  return services_->refund_records(reservation);
}

void back_office::check_records() {
  services_->check_records();
}

} // namespace sluice::model
