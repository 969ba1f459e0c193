// The payment accounts of the node that receives the request.
#include "api/http/admin/admin_calls.hpp"
#include "services/payments/account_check.hpp"

namespace sluice::http::routes {

namespace {

/// Null: the call was answered.
payments::account_directory* node_accounts(bridge& b, const call_ptr& c) {
  auto* accounts = b.services().node.accounts;
  if (accounts == nullptr)
    b.fail(c, errc::not_found, "this node has no payment accounts");
  return accounts;
}

void list_payment_accounts(bridge& b, const call_ptr& c) {
  if (const auto* accounts = node_accounts(b, c))
    b.answer_json(c, 200, payments::accounts_json(*accounts));
}

void check_payment_account(bridge& b, const call_ptr& c) {
  if (auto* accounts = node_accounts(b, c))
    accounts->check(payments::account_labelled(c->parameters.front()), answer_from_elsewhere(b, c));
}

} // namespace

std::vector<route> account_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/payment-accounts", kind::none, viewer, list_payment_accounts},
      {post, "/admin/v1/payment-accounts/{account}/check", kind::optional_json, operator_, check_payment_account},
  };
}

} // namespace sluice::http::routes
