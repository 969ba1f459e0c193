// A check of a sale and, if an operator asks for them, the repairs and acceptances that follow from it.
#pragma once

#include "services/reconciliation/sale_check.hpp"

namespace sluice::reconciliation {

class sale_job {
public:
  /// A repair waits for the provider's list to catch up with a restore, if that takes no longer.
  static constexpr std::chrono::minutes repair_wait_max{3};

  /// Without a request, it only checks, and books the lost sales that need no operator.
  sale_job(const caller& self, std::optional<operator_request> request, bool is_thorough);

  /// Makes the calls that are due. Returns the result, once, when the job is over.
  std::optional<result<sale_report>> advance(const context& c);

  template <class Input>
  void take(const context& c, const Input& in) {
    if constexpr (std::is_same_v<Input, replied>)
      if (stage_ == stage::settling)
        return commands_.take(in.reply);
    check_.take(c, in);
  }

  std::uint64_t serial() const { return self_.serial; }

  const std::optional<operator_request>& request() const { return request_; }

private:
  enum class stage : std::uint8_t { checking, awaiting_list, confirming, settling, reporting };

  bool accepts(std::string_view id) const;
  bool waits_for_list(const context& c, const sale_report& report) const;
  bool repairs(const sale_report& report, const mismatch& m) const;
  /// Ends the wait for an operator if their request has settled all else that stops the sale. False: it has not.
  bool add_resumption(const sale_report& report);
  /// False: there is nothing to settle.
  bool add_settlements(const context& c, const sale_report& report);
  void add_acceptance(const mismatch& m, domain::mismatches& found);
  void add_repair(const context& c, const mismatch& m);

  caller self_;
  std::optional<operator_request> request_;
  stage stage_ = stage::checking;
  bool has_waited_ = false;
  bool has_resumed_ = false;
  sale_check check_;
  command_queue commands_;
};

} // namespace sluice::reconciliation
