#include "platform/rpc/command_port.hpp"

#include "platform/rpc/awaited.hpp"

#include <boost/asio/executor_work_guard.hpp>

#include <pthread.h>

namespace sluice::rpc {

command_port::command_port(actors::cluster_router& routes)
    : requester_{context_, routes, {}, in_flight_}, barriers_{routes} {
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), "commands");
    auto work = boost::asio::make_work_guard(context_);
    context_.run();
  }};
}

command_port::~command_port() {
  stop();
}

void command_port::stop() {
  stop_.request_stop();
  context_.stop();
  if (thread_.joinable())
    thread_.join();
}

void command_port::confirm_leadership(read_barriers::scope of, on_reply done) {
  barriers_.confirm(of, std::move(done));
  boost::asio::post(context_, [this] { ticker_.start(); });
}

bool command_port::tick() {
  auto now = std::chrono::steady_clock::now();
  requester_.tick(now);
  return barriers_.tick(now) || requester_.is_busy();
}

domain::reply command_port::wait_for(const std::function<void(on_reply)>& begin) {
  auto reply = awaited<domain::reply>(stop_.get_token(), begin);
  return std::move(reply).value_or(domain::refusal{errc::shutting_down, "the node is stopping", {}});
}

} // namespace sluice::rpc
