// When a node downloads an identity provider's key set, and for how long it trusts the last one. Pure.
#pragma once

#include <chrono>
#include <optional>

namespace sluice::auth {

class key_set_schedule {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// After this time the keys are downloaded again in the background, so that a withdrawn key stops working.
  static constexpr std::chrono::minutes refresh_after{5};
  /// After this time without a download the keys verify nothing.
  static constexpr std::chrono::hours trusted_for{24};
  /// Between the end of one download and the next. Anybody can send a token with an unknown key id.
  static constexpr std::chrono::seconds pause{5};

  bool has_keys(time_point now) const { return succeeded_ && now - *succeeded_ < trusted_for; }

  bool is_downloading() const { return is_downloading_; }

  /// Whether the last download failed.
  bool has_failed() const { return ended_ != succeeded_; }

  /// True: the caller must download the set, and then call `end`.
  bool begin(time_point now, bool is_key_unknown) {
    bool is_wanted = is_key_unknown || !succeeded_ || now - *succeeded_ >= refresh_after;
    if (!is_wanted || is_downloading_ || (ended_ && now - *ended_ < pause))
      return false;
    is_downloading_ = true;
    return true;
  }

  void end(time_point now, bool has_succeeded) {
    is_downloading_ = false;
    ended_ = now;
    if (has_succeeded)
      succeeded_ = now;
  }

private:
  std::optional<time_point> ended_;
  std::optional<time_point> succeeded_;
  bool is_downloading_ = false;
};

} // namespace sluice::auth
