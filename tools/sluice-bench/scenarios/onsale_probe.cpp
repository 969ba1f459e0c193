#include "sluice-bench/scenarios/onsale_probe.hpp"

#include <memory>
#include <utility>

namespace sluice::bench::onsale {

pause_probe::pause_probe(std::vector<target> nodes, std::string event)
    : nodes_{std::move(nodes)}, event_{std::move(event)}, thread_{[this](const std::stop_token& stop) { run(stop); }} {}

double pause_probe::take_slowest() {
  return std::chrono::duration<double>(nanoseconds{slowest_.exchange(0)}).count();
}

void pause_probe::run(const std::stop_token& stop) {
  constexpr std::chrono::milliseconds interval{50};
  std::size_t node = 0;
  auto client = std::make_unique<plain_client>(nodes_[node]);
  for (std::uint64_t user = 0; !stop.stop_requested(); ++user, std::this_thread::sleep_for(interval)) {
    auto began = clock::now();
    for (; !stop.stop_requested(); std::this_thread::sleep_for(interval)) {
      auto status =
          client->call("POST", "/api/v1/events/" + event_ + "/queue", R"({"userId":")" + std::to_string(user) + "\"}")
              .status;
      if (status == 0)
        client = std::make_unique<plain_client>(nodes_[++node % nodes_.size()]);
      else if (status < 300)
        break;
      else
        ++failures_;
    }
    auto taken = nanoseconds{clock::now() - began}.count();
    for (auto known = slowest_.load(); known < taken && !slowest_.compare_exchange_weak(known, taken);) {
    }
  }
}

} // namespace sluice::bench::onsale
