// The payment provider's own record of the money that has moved.
#pragma once

#include "domain/payment/payment_types.hpp"
#include "support/test_node.hpp"

#include <map>

namespace sluice::model {

struct provider_payment {
  enum class decision : std::uint8_t { undecided, approved, declined };

  decision bank = decision::undecided;
  std::string return_path; // of a payment on the provider's page
  std::int64_t captured = 0;
  domain::payment_report record;

  std::int64_t refunded() const;

  std::int64_t balance() const { return captured - refunded() - record.lost_to_disputes; }

  void refund_in_dashboard(std::int64_t amount);
};

class payment_provider {
public:
  explicit payment_provider(test::test_node& node);

  /// The bank approves the card, or the buyer pays on the provider's page if that is still open.
  void approve(const std::string& reservation);

  std::map<std::string, provider_payment> payments; // by reservation
  bool refuses_refunds = false;

private:
  test::test_node& node_;
};

} // namespace sluice::model
