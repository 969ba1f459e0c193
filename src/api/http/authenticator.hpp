// Establishes who sends a request: an operator or server by API key, staff by their login, a visitor by token.
#pragma once

#include "api/http/bridge_services.hpp"
#include "api/http/call.hpp"
#include "api/http/login/key_access.hpp"
#include "api/http/route.hpp"
#include "domain/model/replies.hpp"
#include "platform/auth/admin_session.hpp"
#include "platform/auth/gate_pass.hpp"
#include "platform/auth/order_proof.hpp"
#include "platform/auth/request_seal.hpp"

#include <memory>
#include <optional>

namespace sluice::http {

/// One for each I/O thread. It reports errors and never answers a call.
class authenticator {
public:
  explicit authenticator(bridge_services& services) : services_{services} {}

  void set_secrets(const auth::credentials& secrets);

  /// False until the node knows the cluster's secrets. The accessors below require them.
  bool has_secrets() const { return signers_ != nullptr; }

  auth::token_office& tokens() { return signers_->tokens; }

  auth::request_seal& fingerprints() { return signers_->fingerprints; }

  auth::order_secrets& order() { return signers_->order; }

  auth::gate_seal& gate() { return signers_->gate; }

  auth::session_cookie_signer& sessions() { return signers_->sessions; }

  const auth::login_sealer& logins() const { return signers_->logins; }

  /// Empty if it has expired or was ended.
  std::optional<auth::login> open_login(auth::login_use use, std::string_view sealed) const;

  /// The cookie that takes a login of staff from the provider's redirect to the console, which exchanges it for a session.
  static constexpr std::string_view staff_login_cookie = "sluice_staff_login";

  /// The valid console session of a request that has no API key of its own.
  std::optional<auth::admin_session> session_of(const net::request& r) const;
  /// Empty: the session is of a key.
  std::optional<auth::login> login_of(const auth::admin_session& session) const;
  /// Who sends the request, with the grants whose role covers `needed`. A refused key is recorded, so call this once for a
  /// request.
  result<principal> principal_of(const net::request& r, domain::key_role needed) const;
  /// Also checks the scope of c.matched, and fills c.key_name, c.role and c.scope.
  result<principal> authorise(call& c, domain::key_role needed) const;

  /// Verifies the visitor's token; on success it fills c.who and c.token. With `needs.event` the token must be for
  /// c.event, and c.who.ticket becomes the number that its owner has after a raffle.
  [[nodiscard]] std::optional<error> authenticate(call& c, const preconditions& needs);
  /// Checks a token's signature and its login, but not its own times.
  result<auth::claims> verify(std::string_view token);
  /// The claims of a valid queue or admission token for c.event, expired or not; empty without one.
  std::optional<auth::claims> recognise(const call& c);
  /// The claims of a new queue token for c.event.
  auth::claims queue_claims(const call& c, const std::string& user, ticket_number ticket) const;
  /// The claims of a buyer token, which ends with the login.
  auth::claims buyer_claims(const views::plan_view& plan, const std::string& user, const auth::login_ref& login) const;
  /// The claims of an admission token for the visit of c.who.
  auth::claims admission_claims(const call& c, const domain::visit_reply& visit) const;
  /// True if the token was issued for an unproven user id, before the event began to require proof of identity.
  bool is_outdated(const call& c, const auth::claims& who) const;

private:
  /// Everything that is derived from the cluster's secrets.
  struct signers {
    signers(const auth::credentials& secrets, std::shared_ptr<auth::verified_tokens> verified);

    auth::token_office tokens;
    auth::request_seal fingerprints;
    auth::order_secrets order;
    auth::gate_seal gate;
    auth::session_cookie_signer sessions;
    auth::login_sealer logins;
  };

  /// In the configuration of this node.
  bool has_login(std::string_view name) const;
  /// Whatever its roles.
  result<principal> proven_principal(const net::request& r) const;
  /// Counts and logs a refused key, whose name is empty unless it is known. True: the client has tried too many.
  bool record_refusal(const net::request& r, abuse::key_refusal why, const std::string& key_name = {}) const;

  bridge_services& services_;
  std::unique_ptr<signers> signers_;
};

} // namespace sluice::http
