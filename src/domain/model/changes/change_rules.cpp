#include "domain/model/changes/change_rules.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/wire/wire_format.hpp"

namespace sluice::domain {

std::uint64_t change_preview::fingerprint() const {
  auto outcome = *this;
  outcome.needs = {.rule = needs.names_all_rules ? needs.rule : "", .waived = needs.waived};
  outcome.email.clear();
  return hash_of(wire::write(outcome));
}

std::uint64_t sales_fingerprint(std::uint64_t sold, std::int64_t revenue) {
  return hash_of(std::to_string(sold) + ' ' + std::to_string(revenue));
}

refusal outdated_refusal() {
  return {errc::preview_outdated, "something has changed since the preview, so nothing was done; preview it again", {}};
}

std::optional<reply> stop_before_commit(const change_terms& terms, change_preview outcome) {
  if (terms.is_preview)
    return outcome;
  if (terms.expected && *terms.expected != outcome.fingerprint())
    return outdated_refusal();
  return std::nullopt;
}

} // namespace sluice::domain
