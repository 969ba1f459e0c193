// A node's HTTP side in one thread, for tests of routes: real connections, bridge, streams, read models and state
// machines. Time passes only when the test says so. There is no log, disk or background job, and the payment provider
// is a fake_provider. Misuse throws std::runtime_error, which fails the test.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::http {
class bridge;
struct bridge_services;
} // namespace sluice::http

namespace sluice::test {

struct fake_provider;
struct fake_services;
class machine_host;

using header_fields = std::vector<std::pair<std::string, std::string>>;

struct http_response {
  unsigned status = 0;
  std::string head; // status line and header lines
  std::string body;

  /// A header field, spelt as the node spells it; empty if it is absent.
  std::string field(std::string_view name) const;

  // Values of the JSON body, by pointer: "/seats/0/id". They throw if the value is absent or of another type.
  bool has(std::string_view pointer) const;
  std::string text(std::string_view pointer) const;
  std::int64_t number(std::string_view pointer) const;
  /// A time in the API's format, as milliseconds since 1970.
  std::int64_t time(std::string_view pointer) const;

  /// Status and code, such as "410 HOLD_LAPSED". Throws unless this is a complete RFC 9457 problem response.
  std::string problem() const;
};

/// The client's end of one request's connection. Destroying it disconnects.
class pending_request {
public:
  explicit pending_request(int socket) : socket_{socket} {}

  pending_request(const pending_request&) = delete;
  pending_request& operator=(const pending_request&) = delete;
  ~pending_request();

  /// Empty while the node has sent nothing. For a stream, the body is everything sent so far.
  std::optional<http_response> response();
  /// Instead, for streams that last: what has arrived since the last call. Empty once the node has disconnected.
  std::optional<std::string> take_bytes();

private:
  int socket_;
  std::string received_;
};

class test_node {
public:
  static constexpr const char* admin_key = "slk_test";

  /// A founded one-node cluster at the newest feature level. Clients come through a trusted proxy on 127.0.0.1.
  test_node();
  /// Its machines follow the `rules` of this level. The routes see a level at which a cluster serves, or else `active`.
  explicit test_node(std::uint32_t rules, std::optional<std::uint32_t> active = {});
  ~test_node();

  /// Sends a request, and runs the node until it is idle. No time passes.
  std::unique_ptr<pending_request> begin(std::string_view method, const std::string& path, const std::string& body = {},
                                         const std::string& token = {}, const header_fields& fields = {});
  /// The same for a request that is answered at once.
  http_response send(std::string_view method, const std::string& path, const std::string& body = {},
                     const std::string& token = {}, const header_fields& fields = {});

  http_response get(const std::string& path, const std::string& token = {}, const header_fields& fields = {}) {
    return send("GET", path, {}, token, fields);
  }

  http_response post(const std::string& path, const std::string& body, const std::string& token = {},
                     const header_fields& fields = {}) {
    return send("POST", path, body, token, fields);
  }

  /// Advances both clocks, and runs whatever is due after each step. The default is the tick of a real bridge.
  void pass(std::chrono::milliseconds time, std::chrono::milliseconds step = std::chrono::milliseconds{20});
  /// Lets time pass until `holds` returns true. False if it does not within `longest`.
  bool within(std::chrono::milliseconds longest, const std::function<bool()>& holds);
  /// Wall time, as milliseconds since 1970.
  std::int64_t now() const;
  /// From now on, requests reach this I/O thread: an event loop with its own bridge, which the test's thread runs.
  http::bridge& use_thread(std::size_t index);
  /// Whether the caller runs in place of a staff thread.
  bool is_on_staff_thread() const;
  /// From now on, each push hub counts all time as spent on its streams.
  void overload_pushes();
  /// From now on, the wall clock of the bridge and the state machines is off by so much.
  void set_clock_error(std::chrono::milliseconds error);

  /// While paused, the payment provider answers nothing.
  void pause_provider(bool paused);
  /// While true, the partition refuses every request with `not_leader`.
  void lose_leader(bool lost);
  /// While true, the sale goes on but this node hears nothing of it, and its requests find no leader.
  void cut_off(bool is_cut_off);

  /// Creates or changes an event with one block A of seats A-1-1 to A-2-10. `admission` and `more` are JSON members,
  /// of its admission settings and of the event.
  void put_event(const std::string& id, const std::string& admission = {}, const std::string& more = {});
  /// Adds a mail webhook for all events. Nothing sends its mail.
  void add_mail_server();
  /// A request below /admin/v1 that must succeed.
  http_response admin(std::string_view method, const std::string& path, const std::string& body = {});
  /// AVAILABLE, HELD and so on, for a seat of block A.
  std::string seat_status(const std::string& event, const std::string& seat);

  /// What the routes get from the node's health, cluster, report, backup, inspection and payment account services.
  fake_services& fakes();
  /// Answers the sessions' charges whenever time passes.
  fake_provider& provider();

  /// For tests of a bridge's parts.
  http::bridge_services& services();
  /// For tests that stand in for a background job.
  machine_host& machines();

private:
  class host;
  std::unique_ptr<host> host_;
};

/// One user on the way through a sale. Steps without `try_` must succeed.
struct customer {
  customer(test_node& at, const std::string& event, std::string name)
      : node{at}, base{"/api/v1/events/" + event}, user{std::move(name)} {}

  http_response join();
  /// The turn must have come.
  void claim();
  /// Joins and claims.
  void enter();
  /// The state of the queue entry: WAITING, ADMITTED and so on.
  std::string state();
  http_response try_hold(const std::vector<std::string>& seats);
  /// Returns the hold's path.
  std::string hold(const std::vector<std::string>& seats);
  http_response try_pay(const std::string& hold_path);
  /// Begins a payment, and returns the reservation's path.
  std::string pay(const std::string& hold_path);

  test_node& node;
  std::string base;
  std::string user;
  std::string token;     // the queue token
  std::string admission; // the admission token
  unsigned keys = 0;     // Idempotency-Keys used
};

} // namespace sluice::test
