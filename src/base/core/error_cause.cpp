#include "base/core/error_cause.hpp"

#include <algorithm>
#include <array>

namespace sluice {

namespace {

struct cause_text {
  error_cause cause;
  std::string_view text;
};

constexpr auto cause_codes = std::to_array<cause_text>({
    {error_cause::temporary, "TEMPORARY"},
    {error_cause::key_expired, "KEY_EXPIRED"},
    {error_cause::feature_level, "FEATURE_LEVEL"},
    {error_cause::access_code, "ACCESS_CODE"},
    {error_cause::seats_owned, "SEATS_OWNED"},
    {error_cause::payment_account, "PAYMENT_ACCOUNT"},
    {error_cause::file_missing, "FILE_MISSING"},
    {error_cause::needs_confirmation, "NEEDS_CONFIRMATION"},
    {error_cause::not_for_live, "NOT_FOR_LIVE"},
});

} // namespace

std::string_view code_of(error_cause cause) {
  const auto* found = std::ranges::find(cause_codes, cause, &cause_text::cause);
  return found == cause_codes.end() ? std::string_view{} : found->text;
}

error_cause error_cause_named(std::string_view code) {
  const auto* found = std::ranges::find(cause_codes, code, &cause_text::text);
  return found == cause_codes.end() ? error_cause::none : found->cause;
}

} // namespace sluice
