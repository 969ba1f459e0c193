// Parts of requests that several adapters write alike.
#pragma once

#include "services/payments/adapter.hpp"

#include <utility>

namespace sluice::payments::adapters {

constexpr std::int64_t provider_amount_max = 1'000'000'000'000'000;
constexpr std::size_t metadata_size_max = 8'192;

/// A query or a form body. Names are written as they are, so that their brackets stay readable.
class form {
public:
  form& add(std::string_view name, std::string_view value);

  form& add(std::string_view name, std::int64_t value) { return add(name, std::to_string(value)); }

  const std::string& text() const { return text_; }

private:
  std::string text_;
};

/// "RESERVATION-ACTION", then "-N" for refund record N, or "-gN" for generation N. A refund record has only one key, since a
/// second one could pay it twice.
std::string idempotency_key(const actors::provider_request& r, std::string_view action);

/// The order's title for the provider's page: never empty, and at most `characters_max` code points.
std::string order_title(const domain::checkout_terms& terms, std::size_t characters_max);

/// The name of the nth piece of the metadata, from 1.
std::string metadata_key(std::size_t n);
/// Splits Sluice's metadata into named values of at most `value_max` bytes. No value begins or ends with the space of a
/// separator, which a provider might trim.
std::vector<std::pair<std::string, std::string>> metadata_fields(std::string_view metadata, std::size_t value_max);

} // namespace sluice::payments::adapters
