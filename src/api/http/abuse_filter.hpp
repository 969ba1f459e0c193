// Applies the block list, an event's rate limits and its bot challenges to calls.
#pragma once

#include "api/http/bridge_services.hpp"
#include "api/http/call.hpp"
#include "services/abuse/call_limits.hpp"
#include "services/abuse/challenge.hpp"
#include "services/abuse/client_hash.hpp"
#include "services/abuse/robot_signs.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace sluice::http {

/// One for each I/O thread; the counters are the node's. Every call passed in must have its event and plan set.
class abuse_filter {
public:
  /// Sends the response to a call that `challenge` rejects.
  using on_rejected = std::function<void(const call_ptr&, net::response)>;

  abuse_filter(asio::io_context& context, bridge_services& services, on_rejected reject)
      : context_{context}, services_{services}, reject_{std::move(reject)} {}

  /// Before the first call of this, nothing is rate-limited or challenged.
  void set_secrets(const auth::credentials& secrets);

  /// The client's address and device, as far as they matter for this kind of call. `identity` must outlive the result.
  abuse::caller caller_of(const call& c, std::string_view identity,
                          domain::limited_call what = domain::limited_call::join) const;

  /// Counts the call toward the event's rate limits. Returns the response if a limit or the block list rejects it.
  /// `identity` is empty if it is not known yet. Without `counts` it only checks, so that a rejection is cheap.
  std::optional<net::response> check(call& c, domain::limited_call what, std::string_view identity, bool counts = true);
  /// Takes back what `check` counted, for a call that failed through no fault of the client.
  void uncount(call& c);
  /// The response if the block list has the client's identity, device or address.
  std::optional<net::response> check_block_list(const call& c, const abuse::caller& who);
  /// Counts a mail to an address that the visitor chose, for all events together. False: the client has had its share.
  /// The call needs no event.
  /// Addresses for offers have a count of their own, so that bookings cannot use it up.
  bool may_cause_mail(const call& c, bool is_for_offers = false);
  /// A test cluster gives its own machine no share, so that demos and load tests work.
  bool is_local_test(const call& c) const;
  /// Sets whom the join counts against: a login, or the address.
  void identify(const call& c, domain::join& join);
  /// See `client_hash::of_listed`.
  std::vector<domain::client_id> clients_named(std::string_view client);
  /// With `fairShare`, counts a wrong access code. False: the client has tried too many, so it learns nothing about this one.
  bool may_try_code(const call& c, const domain::join& join);
  /// Records one call in 64 in the statistics of the busiest addresses.
  void sample(const call& c);

  /// Why the client must solve a challenge at this step; empty if it need not.
  std::optional<abuse::suspicion> needs_challenge(const call& c, domain::challenge_policy policy,
                                                  const std::string& identity);
  /// Calls `go_on`, at once or after the provider's verdict. Rejects the call instead if the client is blocked, or has
  /// not solved a challenge that it needs.
  void challenge(const call_ptr& c, domain::challenge_policy policy, const std::string& identity,
                 std::function<void()> go_on);

private:
  enum class challenge_kind : std::uint8_t {
    usual,
    provider_away, // a proof of work
    fallback,      // the hardest proof of work: a bot can ask for it too
  };

  std::optional<net::client_address> address_of(const call& c) const;
  void send_challenge(const call_ptr& c, const std::string& identity, const abuse::suspicion& why,
                      challenge_kind kind = challenge_kind::usual);
  /// Whose pages may show the provider's widget for this call.
  std::vector<std::string> widget_hostnames(const call& c) const;
  void record(const abuse::caller& who, const std::string& client, abuse::edge_deed deed, const std::string& why,
              std::uint64_t calls = 1);

  asio::io_context& context_;
  bridge_services& services_;
  on_rejected reject_;
  mutable std::optional<abuse::call_limits> call_limits_; // mutable: hashing a device name uses its scratch state
  std::optional<abuse::work_office> works_;               // set together with call_limits_
  std::optional<abuse::client_hash> clients_;             // likewise
  unsigned sampled_ = 0;
};

} // namespace sluice::http
