// The adapter of each provider. Other code uses `make_adapter`.
#pragma once

#include "services/payments/adapter.hpp"

namespace sluice::payments::adapters {

std::unique_ptr<adapter> make_sluice_adapter(const account_settings& account);
std::unique_ptr<adapter> make_stripe_adapter(const account_settings& account);
std::unique_ptr<adapter> make_toss_adapter(const account_settings& account);

} // namespace sluice::payments::adapters
