// Explains what is wrong with a payment account, for `sluicectl payment` and for event files that use it. Pure.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "services/payments/account_directory.hpp"
#include "services/payments/transport.hpp"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace sluice::payments {

/// What a check's calls have shown.
struct check_evidence {
  std::string public_url = {};
  call_result probe = {};
  domain::provider_answer answer = {};                  // to the probe
  std::optional<domain::list_page> list = std::nullopt; // empty: the probe failed
  account_state state = {};
  std::optional<domain::provider_answer> page_opened = std::nullopt; // empty: the call was not made
  std::optional<domain::provider_answer> page_expired = std::nullopt;
  std::vector<refused_call> refused_before = {}; // the check's own calls may end these refusals
};

/// Opens a payment page for a small amount, as a purchase would. It belongs to no event and no sale.
actors::provider_request trial_page_request(const account_settings& account, const std::string& public_url,
                                            wall_time now, const std::array<std::uint8_t, 14>& random);

struct check_item {
  enum class verdict : std::uint8_t { ok, warning, failed };

  std::string name;
  verdict is{};
  std::string detail;
  std::string fix = {};
};

/// Leaves out what an earlier failure makes impossible to check.
std::vector<check_item> judge_account(const account_settings& account, const check_evidence& evidence);

/// The response of POST /admin/v1/payment-accounts/{account}/check.
std::string check_json(const account_settings& account, const check_evidence& evidence);
/// The response of GET /admin/v1/payment-accounts.
std::string accounts_json(const account_directory& accounts);

/// Whether the event takes money through a payment account.
bool uses_account(const domain::event_definition& event);
/// Warnings about the event's payment account. Each contains the words "payment account".
std::vector<domain::definition_error> doubts_about_account(const domain::event_definition& event,
                                                           const account_directory& accounts);

} // namespace sluice::payments
