#include "rpc/command_port.hpp"

#include <pthread.h>

namespace sluice::node {

command_port::command_port(actors::router& routes) : requester_{context_, routes, {}, in_flight_} {
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), "commands");
    tick();
    context_.run();
  }};
}

command_port::~command_port() {
  stop();
}

void command_port::stop() {
  stopping_ = true;
  context_.stop();
  if (thread_.joinable())
    thread_.join();
}

void command_port::tick() {
  if (in_flight_ > 0)
    requester_.tick(std::chrono::steady_clock::now());
  timer_.expires_after(milliseconds{100});
  timer_.async_wait([this](const auto&) { tick(); });
}

domain::reply command_port::wait_for(std::function<void(http::requester&, http::requester::on_reply)> send) {
  auto reply = awaited<domain::reply>(stopping_, [&](auto done) {
    boost::asio::post(context_, [this, send = std::move(send), done] {
      send(requester_, [done](const domain::reply& r, log_index) { done(r); });
    });
  });
  return std::move(reply).value_or(domain::refusal{errc::shutting_down, "the node is stopping", {}});
}

} // namespace sluice::node
