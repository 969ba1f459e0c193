#include "api/gate/proxy/breaker.hpp"

#include <utility>

namespace sluice::gate {

bool breaker::may_try(time_point now) {
  if (!next_try_)
    return true;
  if (now < *next_try_)
    return false;
  next_try_ = now + pause;
  return true;
}

void breaker::on_connected() {
  connect_failures_ = 0;
  next_try_.reset();
}

bool breaker::on_answered() {
  return std::exchange(*this, breaker{}).is_outage_;
}

bool breaker::on_connect_failed(time_point now) {
  return ++connect_failures_ >= failures_max && open(now);
}

bool breaker::on_unanswered(time_point now, const std::string& client, std::string_view target) {
  std::string path{target.substr(0, target.find('?'))};
  if (clients_.contains(client) || paths_.contains(path))
    return false;
  clients_.insert(client);
  paths_.insert(std::move(path));
  return clients_.size() >= failures_max && open(now);
}

bool breaker::open(time_point now) {
  next_try_ = now + pause;
  clients_.clear();
  paths_.clear();
  return !std::exchange(is_outage_, true);
}

} // namespace sluice::gate
