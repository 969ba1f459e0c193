// The payment provider's own record of the money that has moved.
#pragma once

#include "domain/model/payment/charge_course.hpp"
#include "support/test_node.hpp"

#include <map>

namespace sluice::model {

struct provider_payment {
  enum class decision : std::uint8_t { undecided, approved, declined };

  decision bank = decision::undecided;
  std::string return_path; // of a payment on the provider's page
  std::int64_t captured = 0;
  domain::payment_report record;

  std::size_t refunds_at_loss = 0; // of the dispute
  std::size_t refunds_checked = 0;

  std::int64_t in_state(domain::refund_state state) const;

  /// Paid out, or on its way.
  std::int64_t refunded() const {
    return in_state(domain::refund_state::succeeded) + in_state(domain::refund_state::pending);
  }

  std::int64_t balance() const { return captured - refunded() - record.lost_to_disputes; }

  /// As a read returns it.
  domain::provider_answer read() const;

  void refund_in_dashboard(std::int64_t amount);
};

class payment_provider {
public:
  explicit payment_provider(test::test_node& node);

  /// The bank approves the card, or the buyer pays on the provider's page if that is still open.
  void approve(const std::string& reservation);

  std::map<std::string, provider_payment> payments;                   // by reservation
  domain::refund_state new_refunds = domain::refund_state::succeeded; // `failed`: it refuses them

private:
  /// With the calls that a node would make.
  domain::charge_settled refund(const domain::charge& call, provider_payment& payment) const;

  test::test_node& node_;
};

} // namespace sluice::model
