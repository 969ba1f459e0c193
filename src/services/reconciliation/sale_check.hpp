// Compares a sale, and tells the event what changed.
//
// A leader that was just deposed, or an event that just moved, shows differences that are none, so a change has to be seen
// twice. A leader that was paused could compare twice before it learns of its successor, so a read barrier lies in between.
#pragma once

#include "services/reconciliation/comparison_round.hpp"

namespace sluice::reconciliation {

class sale_check {
public:
  sale_check(const caller& self, bool is_thorough);
  /// Confirms an earlier comparison, even if nothing has changed.
  sale_check(const caller& self, comparison first);

  /// Makes the calls that are due. Returns the result, once, when the check is over.
  std::optional<result<sale_report>> advance(const context& c);

  template <class Input>
  void take(const context& c, const Input& in) {
    if (stage_ == stage::comparing)
      round_.take(c, in);
  }

  void take(const context&, const replied& in) { commands_.take(in.reply); }

private:
  enum class stage : std::uint8_t { comparing, noting, confirming, telling };

  void send_changes();
  void remember_changes(const context& c) const;
  void confirm();
  void tell();
  void log_result(const context& c) const;
  sale_report report(const context& c);

  caller self_;
  bool is_thorough_;
  stage stage_ = stage::comparing;
  comparison_round round_;
  command_queue commands_;
  std::optional<comparison> first_;
  comparison latest_;
  domain::mismatches found_;
};

} // namespace sluice::reconciliation
