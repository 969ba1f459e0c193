#include "platform/views/plan_cache.hpp"

#include "base/core/assert.hpp"
#include "base/core/wire/wire_format.hpp"
#include "platform/views/read_models.hpp"

#include <zlib.h>

namespace sluice::views {

namespace {

std::string deflated(const std::string& bytes) {
  auto size = compressBound(bytes.size());
  std::string out(size, '\0');
  int status = compress2(reinterpret_cast<Bytef*>(out.data()), &size, reinterpret_cast<const Bytef*>(bytes.data()),
                         bytes.size(), Z_BEST_SPEED);
  SLUICE_ASSERT(status == Z_OK, "zlib has no memory");
  return out.substr(0, size);
}

std::shared_ptr<const plan_view> plan_from_deflated(const std::string& compressed, uLongf size) {
  std::string bytes(size, '\0');
  int status = uncompress(reinterpret_cast<Bytef*>(bytes.data()), &size,
                          reinterpret_cast<const Bytef*>(compressed.data()), compressed.size());
  auto placed = std::make_shared<domain::placed_event>();
  SLUICE_ASSERT(status == Z_OK && wire::read(bytes, *placed), "an idle event's plan cannot be decoded");
  return std::make_shared<const plan_view>(std::move(placed));
}

} // namespace

void plan_cache::set(std::shared_ptr<const plan_view> plan) {
  std::lock_guard lock{lock_};
  in_use_ = plan;
  kept_.swap(plan);
  packed_.reset();
  ++change_count();
}

std::atomic<std::uint64_t>& plan_cache::change_count() {
  static std::atomic<std::uint64_t> count{0};
  return count;
}

std::shared_ptr<const plan_view> plan_cache::decoded() const {
  std::lock_guard lock{lock_};
  return in_use_.lock();
}

std::shared_ptr<const plan_view> plan_cache::summary() const {
  std::lock_guard lock{lock_};
  return packed_ ? packed_->summary : kept_;
}

std::shared_ptr<const plan_view> plan_cache::load(bool keeps) {
  if (std::lock_guard lock{lock_}; kept_ || !packed_)
    return kept_;
  std::lock_guard decoding{decoding_};
  std::unique_lock lock{lock_};
  auto plan = in_use_.lock();
  while (!plan && packed_) {
    auto source = packed_;
    lock.unlock();
    auto decoded = plan_from_deflated(source->compressed, source->encoded_size);
    lock.lock();
    if (packed_ == source) // otherwise the plan was replaced meanwhile
      in_use_ = decoded;
    plan = in_use_.lock();
  }
  if (keeps && packed_)
    kept_ = plan;
  return packed_ ? plan : kept_;
}

void plan_cache::release() {
  std::shared_ptr<const plan_view> plan; // freed after the lock is released
  std::unique_lock lock{lock_};
  plan = kept_;
  if (plan && !packed_) {
    lock.unlock();
    auto bytes = wire::write(plan->placed());
    auto made = std::make_shared<const packed>(packed{plan->summary(), deflated(bytes), bytes.size()});
    lock.lock();
    if (kept_ != plan)
      return;
    packed_ = std::move(made);
  }
  kept_.reset();
}

} // namespace sluice::views
