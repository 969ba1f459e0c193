#include "services/payments/adapters/adapters.hpp"

namespace sluice::payments {

std::unique_ptr<adapter> make_adapter(const account_settings& account) {
  switch (account.provider) {
  case provider_kind::stripe:
    return adapters::make_stripe_adapter(account);
  case provider_kind::toss:
    return adapters::make_toss_adapter(account);
  case provider_kind::sluice:
    break;
  }
  return adapters::make_sluice_adapter(account);
}

} // namespace sluice::payments
