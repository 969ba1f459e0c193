#include "sluicectl/load/load_run.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"

#include <sys/resource.h>

#include <chrono>
#include <csignal>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

namespace sluice::ctl {

namespace {

volatile std::sig_atomic_t is_interrupted = 0;

/// The first Ctrl-C ends the test early, and the second one the process.
void end_on_interrupt() {
  std::signal(SIGINT, [](int) {
    is_interrupted = 1;
    std::signal(SIGINT, SIG_DFL);
  });
}

/// As many as this process may open, up to a number that one thread can serve.
std::size_t connections_allowed() {
  constexpr rlim_t wanted = 4'000;
  constexpr rlim_t others = 64;
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = std::max(files.rlim_cur, std::min(files.rlim_max, wanted + others));
  ::setrlimit(RLIMIT_NOFILE, &files);
  return std::clamp(files.rlim_cur, 2 * others, wanted + others) - others;
}

class load_run {
public:
  load_run(const load_plan& plan, std::string ca_file) : plan_{plan}, ca_file_{std::move(ca_file)}, report_{plan} {}

  load_report run(const std::function<void(const load_interval&)>& on_interval) {
    constexpr double leaving_seconds = 30;
    double left_by = 0;
    double now = 0;
    while (!is_over_ || (!visitors_.empty() && now < left_by)) {
      take_responses();
      if (!is_over_) {
        let_arrive(now);
        if (note_time(now))
          on_interval(report_.intervals().back());
        is_over_ = now >= plan_.seconds || is_interrupted != 0;
        left_by = now + leaving_seconds;
      }
      send_due(now);
      std::this_thread::sleep_for(std::chrono::milliseconds{2});
      now = seconds();
    }
    client_.stop();
    return std::move(report_);
  }

private:
  struct response {
    std::uint64_t visitor = 0;
    net::http_response got;
    double latency = 0;
  };

  double seconds() const { return std::chrono::duration<double>{std::chrono::steady_clock::now() - began_}.count(); }

  void let_arrive(double now) {
    for (auto all = plan_.arrivals_until(now); arrived_ < all; ++arrived_) {
      visitors_.try_emplace(arrived_, plan_, prefix_ + std::to_string(arrived_));
      due_.emplace(now, arrived_);
    }
  }

  bool note_time(double now) {
    auto latency_max = plan_.latency_max_ms / 1'000.0;
    auto delay = due_.empty() ? 0 : now - due_.begin()->first;
    bool ends_interval = report_.ends_interval(now);
    if (ends_interval || delay > latency_max)
      for (const auto& [number, sent] : in_flight_) {
        if (now - sent <= latency_max)
          continue;
        delay = 0; // the server holds the connections up
        if (ends_interval)
          report_.note_unanswered(!visitors_.at(number).is_inside(), now - sent);
      }
    return report_.note_time(now, active_, waiting_, delay);
  }

  void send_due(double now) {
    while (!due_.empty() && (is_over_ || due_.begin()->first <= now)) {
      auto number = due_.begin()->second;
      auto& visitor = visitors_.at(number);
      if (is_over_)
        visitor.give_up();
      if (visitor.is_done())
        visitors_.erase(number);
      else if (!send(number, visitor.next_request()))
        return;
      else
        in_flight_.emplace(number, now);
      due_.erase(due_.begin());
    }
  }

  /// False: every connection is busy.
  bool send(std::uint64_t number, net::http_request request) {
    request.ca_file = ca_file_;
    request.timeout = request.connect_timeout = std::chrono::milliseconds{std::max(10 * plan_.latency_max_ms, 10'000u)};
    return client_.send(std::move(request), [this, number, sent = seconds()](net::http_response got) {
      std::lock_guard lock{lock_};
      responses_.push_back({number, std::move(got), seconds() - sent});
    });
  }

  void take_responses() {
    std::unique_lock lock{lock_};
    auto responses = std::exchange(responses_, {});
    lock.unlock();
    auto now = seconds();
    for (const auto& r : responses) {
      in_flight_.erase(r.visitor);
      auto& visitor = visitors_.at(r.visitor);
      active_ -= visitor.is_inside() ? 1 : 0;
      waiting_ -= visitor.is_waiting() ? 1 : 0;
      auto outcome = visitor.on(r.got, now);
      active_ += visitor.is_inside() ? 1 : 0;
      waiting_ += visitor.is_waiting() ? 1 : 0;
      if (!is_over_)
        report_.note_response(outcome, r.latency);
      if (visitor.is_done())
        visitors_.erase(r.visitor);
      else
        due_.emplace(now + outcome.pause, r.visitor);
    }
  }

  const load_plan& plan_;
  std::string ca_file_;
  load_report report_;
  std::string prefix_ = hex(crypto::random_bytes<8>()) + '-';
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  std::map<std::uint64_t, load_visitor> visitors_; // each is due, or has a request in flight
  std::multimap<double, std::uint64_t> due_;
  std::map<std::uint64_t, double> in_flight_; // when each visitor's request was sent
  std::uint64_t arrived_ = 0;
  std::uint32_t active_ = 0; // these two only until the test is over
  std::uint32_t waiting_ = 0;
  bool is_over_ = false;
  std::mutex lock_;
  std::vector<response> responses_; // from the client's thread
  std::size_t connections_ = connections_allowed();
  net::async_http_client client_{connections_, connections_};
};

} // namespace

load_report run_load(const load_plan& plan, const std::string& ca_file,
                     const std::function<void(const load_interval&)>& on_interval) {
  end_on_interrupt();
  return load_run{plan, ca_file}.run(on_interval);
}

} // namespace sluice::ctl
