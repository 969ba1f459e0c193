// The provider's HTTP interface: payments, the ledger, and the control calls that make it misbehave. One I/O thread owns
// everything but the file's writer.
#pragma once

#include "base/net/io_thread.hpp"
#include "sandbox-provider/card_tokens.hpp"
#include "sandbox-provider/control.hpp"
#include "sandbox-provider/dialect_service.hpp"
#include "sandbox-provider/durable_queue.hpp"
#include "sandbox-provider/ledger.hpp"
#include "sandbox-provider/ledger_file.hpp"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <unordered_set>

namespace sluice::sandbox {

struct service_options {
  std::string public_url = {}; // the base of the hosted pages' links
  std::string secret = {};     // the bearer token of Sluice's own protocol; empty: none
};

class service final : public net::request_handler {
public:
  service(net::io_thread& thread, ledger& books, ledger_file& file, const service_options& options = {});

  // request_handler
  net::body_terms terms_for(const net::request& r) override;
  void handle(net::request& r, net::exchange reply) override;
  net::response refuse(errc why, const net::request& r) override;
  void tick(std::chrono::steady_clock::time_point now) override;

private:
  /// How a call goes wrong. The kinds flaky mode goes through come first, in its order.
  enum class fault : std::uint8_t {
    error_without_effect,
    error_after_effect,
    silence_after_effect,
    cut_after_effect,
    garbage_after_effect,
    silence_without_effect,
    cut_without_effect,
    busy_without_effect,
    proxy_after_effect,
    bad_gateway_without_effect,
    none,
  };

  struct call {
    net::exchange reply;
    std::chrono::milliseconds delay{};
    fault meets = fault::none;
    bool without_length = false;
  };

  void on_dialect(const net::request& r, const net::exchange& reply);
  void on_step(const net::request& r, std::string_view reference, step s, net::exchange reply);
  void perform(call c, wish w, behaviour does);
  void on_inquiry(std::string_view reference, net::exchange reply);
  /// For a card's payment something else answers in the provider's place just now.
  bool is_behind_proxy(std::string_view reference) const;
  void later(std::chrono::milliseconds delay, std::function<void()> then);
  void on_token(const net::request& r, const net::exchange& reply);
  void on_control(const net::request& r, const net::exchange& reply);
  void send_ledger(const net::exchange& reply);

  /// The card's fault for this step, if it strikes now; `decline` may be set to a code.
  fault fault_of(behaviour b, const wish& w, std::string_view& decline);
  fault next_flaw();
  bool is_first_try(const std::string& key);

  void finish(const call& c, const wish& w, const answer& a, std::uint64_t sequence);
  void carry_out(const call& c, const std::string& reference, const answer& a);
  void send(const call& c, net::response r);
  void keep_silent(net::exchange reply);
  static void cut(const net::exchange& reply);
  static void send_without_length(const net::exchange& reply, const net::response& r);

  struct silent {
    std::chrono::steady_clock::time_point until;
    net::exchange reply;
  };

  net::io_thread& thread_;
  ledger& books_;
  ledger_file& file_;
  card_tokens tokens_;
  control control_;
  durable_queue durable_;
  std::string secret_;
  dialect_service dialects_;
  std::deque<silent> silent_;             // connections that will never be answered, until they are cut
  std::unordered_set<std::string> tried_; // keys whose first try was refused on purpose
  std::map<std::string, std::chrono::steady_clock::time_point, std::less<>> proxies_; // until when, by reference
  std::map<std::string, std::string> failed_keys_; // whose error is replayed, by reference
  std::uint64_t calls_ = 0;
  std::uint64_t faults_ = 0;
  std::uint64_t flaws_ = 0;
};

} // namespace sluice::sandbox
