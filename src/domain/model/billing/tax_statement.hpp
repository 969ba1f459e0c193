// Divides a booking's payment and refunds by tax rate. Receipts and the ledger both use it, so they always agree.
#pragma once

#include "domain/model/payment/payment_types.hpp"

#include <cstdint>
#include <map>
#include <span>
#include <utility>
#include <vector>

namespace sluice::domain {

/// An amount of money, by tax rate.
struct taxed_amount {
  using share_key = std::pair<bool, std::uint32_t>; // whether it is a fee, and the rate

  std::map<share_key, std::int64_t> shares;
  std::map<std::uint32_t, std::int64_t> taxes; // by rate; included in the shares

  std::int64_t gross() const;
  std::int64_t fees() const;
  std::int64_t tax() const;
  std::map<std::uint32_t, std::int64_t> gross_by_rate() const;

  /// `sign` is 1 or -1.
  void add(const taxed_amount& other, std::int64_t sign = 1);

  /// Removes `amount`, and returns it. It comes from the shares in `first`, and then from all; tickets go before fees, since
  /// an organiser who returns less keeps the fee. Its tax is the fall in the remaining tax, so returning everything leaves
  /// exactly none. What exceeds the whole is untaxed. A negative share in `first` grows at the expense of the others.
  taxed_amount take(std::int64_t amount, const std::vector<amount_share>& first = {});

  friend bool operator==(const taxed_amount&, const taxed_amount&) = default;
};

/// What the items' prices consist of.
std::vector<amount_share> shares_of(const std::vector<priced_part>& parts);
/// What the refund of an exchange is for. Empty if the items have neither tax nor fee. From feature level 7, a share is negative
/// if the new items have more of it, such as the fees of two seats for one.
std::vector<amount_share> shares_given_up(const std::vector<priced_part>& gave, const std::vector<priced_part>& took,
                                          std::uint32_t level);
/// What the refund of a move is for: the shares that the new items do not take over.
std::vector<amount_share> shares_beyond(const std::vector<priced_part>& gave, const std::vector<amount_share>& moved);
bool raises_a_share(const std::vector<amount_share>& given_up);

struct tax_statement {
  taxed_amount payment;
  std::vector<taxed_amount> refunds;     // one for each record, whether it was paid out or not
  std::vector<taxed_amount> others = {}; // likewise: what it moves or credits
  std::vector<taxed_amount> shifts = {}; // likewise: what it shifts between shares without a refund
  taxed_amount left = {};
  std::vector<taxed_amount> purposes = {}; // one for each record: all that it refunds, moves, credits or assigns
};

/// `bought`: the items as they were paid for.
tax_statement statement_of(const std::vector<priced_part>& bought, std::int64_t paid,
                           const std::vector<refund_record>& refunds);

/// What the items that `refund` returns have cost beyond what it has paid for them.
std::vector<amount_share> shares_not_refunded(const tax_statement& statement, const std::vector<refund_record>& refunds,
                                              const refund_record& refund);

// The rest is only for refunds that were made at the provider below feature level 8, which staff could not assign.

bool is_unassignable(const refund_record& refund);

/// How much the provider has refunded, from this index on, that no later record explains, by returning items or moved value without money.
std::int64_t unexplained_refunds(std::span<const refund_record> refunds, std::size_t from = 0);

/// A refund at the provider names no items, so it takes from all shares. This shift corrects that when items are returned without
/// money. It is empty unless the rest is the price of the `kept` items, or such a refund covers the `returned` ones.
std::vector<amount_share> shift_for_return(const tax_statement& statement, const std::vector<refund_record>& refunds,
                                           const std::vector<priced_part>& returned,
                                           const std::vector<priced_part>& kept);

} // namespace sluice::domain
