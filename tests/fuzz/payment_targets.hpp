// Fuzz targets for what payment providers send.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sluice::fuzz {

/// The input is a Stripe-Signature header. Only one with the right timestamp and signature is accepted.
void check_webhook_signature(std::string_view input);
std::vector<std::string> webhook_signature_samples();

/// The input is a three-digit status and a body, which every adapter reads as the answer to each call. Nothing unbounded or
/// unprintable comes out, and no link but an https one.
void check_provider_answer(std::string_view input);
std::vector<std::string> provider_answer_samples();

} // namespace sluice::fuzz
