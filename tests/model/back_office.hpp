// What a node derives from its feed, for the in-process node: reports, searches, My bookings, `verify` and notices. It runs the
// production code on a feed in memory, without threads.
#pragma once

#include "domain/model/payment/charge_course.hpp"
#include "model/api_client.hpp"
#include "support/test_node.hpp"

#include <memory>
#include <string>
#include <vector>

namespace sluice::model {

class back_office {
public:
  /// Replaces the node's fakes of these services.
  explicit back_office(test::test_node& node);
  ~back_office();

  /// The texts of the notices about a reservation, oldest first.
  const std::vector<std::string>& notices(const std::string& reservation);

  /// Validates the new feed records against the API description.
  void check_records();
  /// The `data` of the records about a reservation's refunds, oldest first.
  const std::vector<json_value>& refund_records(const std::string& reservation);

  /// Does what reconciliation does with the provider's record of one payment.
  void reconcile(const std::string& reservation, const domain::provider_answer& read);
  /// One of the commands that it has sent arrives once more.
  void repeat_report(std::size_t choice);

  /// Renames the user in the event's state, as an erasure does. Sluice may refuse.
  void erase(const std::string& reservation, const std::string& user);

private:
  class services;
  std::unique_ptr<services> services_;
};

} // namespace sluice::model
