// Lets one event, such as a shutdown, end the operations that are waiting at that moment.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <utility>

namespace sluice::gate {

/// For one thread.
class interrupts {
public:
  using handler = std::function<void()>;

  /// Keeps a handler registered while it exists. It may outlive `from`.
  class registration {
  public:
    registration(interrupts& from, handler h) : all_{from.all_}, position_{all_->insert(all_->end(), std::move(h))} {}

    ~registration() { all_->erase(position_); }

    registration(const registration&) = delete;
    registration& operator=(const registration&) = delete;

  private:
    std::shared_ptr<std::list<handler>> all_;
    std::list<handler>::iterator position_;
  };

  /// Handlers must not add or remove registrations.
  void fire() const {
    for (const auto& h : *all_)
      h();
  }

private:
  std::shared_ptr<std::list<handler>> all_ = std::make_shared<std::list<handler>>();
};

} // namespace sluice::gate
