#include "api/http/bridge_services.hpp"

namespace sluice::http {

namespace {

/// The permit shares the counter, since it may outlive the services.
std::shared_ptr<const void> take_permit(const std::shared_ptr<std::atomic<std::size_t>>& taken, std::size_t most) {
  if (taken->fetch_add(1) >= most) {
    --*taken;
    return nullptr;
  }
  return {taken.get(), [taken](const void*) { --*taken; }};
}

} // namespace

std::shared_ptr<const auth::credentials> bridge_services::secrets() const {
  std::lock_guard lock{lock_};
  return secrets_;
}

void bridge_services::set_secrets(auth::credentials c) {
  auto all = std::make_shared<const auth::credentials>(std::move(c));
  std::lock_guard lock{lock_};
  secrets_ = std::move(all);
  secrets_changes_.fetch_add(1, std::memory_order_release);
}

std::shared_ptr<const void> bridge_services::room_for_file(std::size_t most) {
  return take_permit(files_, most);
}

std::shared_ptr<const void> bridge_services::room_for_webhook(std::size_t most) {
  return take_permit(webhooks_, most);
}

std::string bridge_services::why_not_ready() const {
  auto reasons = node.health->not_ready();
  return reasons.empty() ? "this node is still loading from the leaders" : "this node is not ready: " + reasons.front();
}

} // namespace sluice::http
