// Reads one list of a provider page by page, and waits where the provider asks for that.
#pragma once

#include "domain/model/payment/payment_list.hpp"

#include <optional>
#include <string>

namespace sluice::reconciliation {

/// The pause after a rate-limited call.
class throttle {
public:
  /// A caller gives up after it was refused for this long without a single success.
  static constexpr std::chrono::seconds refused_max{90};

  bool is_open(host_time now) const { return now >= until_; }

  /// Waits as long as the provider asks, or else longer each time. False: give up.
  bool note_refusal(host_time now, milliseconds come_back);
  void note_success();

private:
  host_time until_ = host_time::min();
  std::optional<host_time> refused_since_;
  unsigned refusals_ = 0;
};

enum class list_outcome : std::uint8_t { listed, not_offered, away, not_asked };

class paged_list {
public:
  explicit paged_list(domain::list_query query) : query_{std::move(query)} {}

  /// The call to make now, if any. Pass its answer to `take`.
  std::optional<domain::list_query> next(host_time now);
  void take(host_time now, const domain::list_page& page);

  /// Empty until the list has ended.
  std::optional<list_outcome> outcome() const { return outcome_; }

  /// Of `away`, for operators.
  const std::string& failure() const { return failure_; }

private:
  void fail(std::string why);

  domain::list_query query_;
  throttle throttle_;
  bool is_asking_ = false;
  unsigned pages_ = 0;
  unsigned errors_ = 0; // of the current page
  std::optional<list_outcome> outcome_;
  std::string failure_;
};

} // namespace sluice::reconciliation
