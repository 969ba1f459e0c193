// An event's plan, which is kept compressed while nobody uses it.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>

namespace sluice::views {

class plan_view;

/// Thread-safe. Encoding and decoding never block `set` or `summary`.
class plan_cache {
public:
  /// Null: there is none any more.
  void set(std::shared_ptr<const plan_view> plan);

  /// Decodes the plan if necessary, and keeps it until the next `release`. While anybody holds the result, later calls
  /// return the same object.
  std::shared_ptr<const plan_view> get() { return load(true); }

  /// The same without keeping it.
  std::shared_ptr<const plan_view> borrow() { return load(false); }

  /// The plan if it is decoded at present, or else null.
  std::shared_ptr<const plan_view> decoded() const;

  /// The plan or its summary, without decoding anything.
  std::shared_ptr<const plan_view> summary() const;

  /// Keeps only the summary and the compressed plan. The first call after `set` takes about a microsecond per seat.
  void release();

  /// Rises after each `set` of any cache in the process, for indexes over all plans.
  static std::uint64_t changes() { return change_count().load(); }

private:
  static std::atomic<std::uint64_t>& change_count();

  struct packed {
    std::shared_ptr<const plan_view> summary;
    std::string compressed;
    std::size_t encoded_size = 0;
  };

  std::shared_ptr<const plan_view> load(bool keeps);

  std::mutex decoding_; // taken before `lock_`, so that simultaneous requests decode once
  mutable std::mutex lock_;
  std::shared_ptr<const plan_view> kept_;
  std::weak_ptr<const plan_view> in_use_;
  std::shared_ptr<const packed> packed_; // of the current plan; null until it is first released
};

} // namespace sluice::views
