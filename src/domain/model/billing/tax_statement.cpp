#include "domain/model/billing/tax_statement.hpp"

#include "domain/model/billing/apportion.hpp"
#include "domain/model/stock/parts.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

using share_table = std::map<taxed_amount::share_key, std::int64_t>;

share_table share_table_of(const std::vector<priced_part>& parts) {
  share_table shares;
  for (const auto& item : items_of(parts)) {
    const auto& includes = item.includes;
    shares[{false, includes.tax_rate}] += (item.price - includes.fee) * item.quantity;
    shares[{true, includes.fee_tax_rate}] += includes.fee * item.quantity;
  }
  return shares;
}

std::vector<amount_share> nonzero_shares(const share_table& table) {
  std::vector<amount_share> shares;
  for (const auto& [key, amount] : table)
    if (amount != 0)
      shares.push_back({key.first, key.second, amount});
  return shares;
}

std::vector<amount_share> positive_shares(const share_table& table) {
  auto shares = nonzero_shares(table);
  std::erase_if(shares, [](const amount_share& share) { return share.amount < 0; });
  return shares;
}

share_table table_of(const std::vector<amount_share>& shares) {
  share_table table;
  for (const auto& share : shares)
    table[{share.is_fee, share.tax_rate}] += share.amount;
  return table;
}

share_table difference_of(share_table shares, const share_table& less) {
  for (const auto& [key, amount] : less)
    shares[key] -= amount;
  return shares;
}

taxed_amount payment_for(const std::vector<priced_part>& bought, std::int64_t paid) {
  auto weights = share_table_of(bought);
  taxed_amount payment{sum_of(weights) > 0 ? apportion(paid, std::move(weights)) : share_table{{{}, paid}}, {}};
  std::erase_if(payment.shares, [](const auto& share) { return share.second == 0; });
  for (const auto& [rate, gross] : payment.gross_by_rate())
    payment.taxes[rate] = tax_in(gross, rate);
  return payment;
}

/// Value that was moved or credited. The provider can refund it before it comes back.
class set_aside_value {
public:
  void add(const taxed_amount& amount) { all_.add(amount); }

  taxed_amount take(std::int64_t amount, const std::vector<amount_share>& first) { return all_.take(amount, first); }

  /// Takes the refund from `left`, and advances what that lacks.
  taxed_amount refund(const refund_record& record, const std::vector<amount_share>& first, taxed_amount& left) {
    auto amount = record.amount + record.assigned;
    auto available = all_;
    available.add(advanced_, -1);
    auto advance = available.take(std::max<std::int64_t>(std::min(amount - left.gross(), available.gross()), 0));
    advanced_.add(advance);
    left.add(advance);
    auto refunded = left.take(amount, first);
    if (record.source == refund_source::provider && all_.gross() > 0) {
      borrowed_.add(refunded);
      borrowed_.add(advance, -1);
    }
    return refunded;
  }

  /// Returns up to `amount` of what was refunded early, and gives `left` its part back.
  taxed_amount settle(std::int64_t amount, taxed_amount& left) {
    auto settled = advanced_.take(std::min(amount, advanced_.gross()));
    auto repaid = borrowed_.take(std::min(amount - settled.gross(), borrowed_.gross()));
    left.add(repaid);
    settled.add(repaid);
    return settled;
  }

private:
  taxed_amount all_;
  taxed_amount advanced_; // the part of it that has been refunded
  taxed_amount borrowed_; // what the provider has refunded of the other items meanwhile
};

/// Unassigned money leaves the other records as they are. It is taxed like the rest of the payment until a record explains it.
class unassigned_value {
public:
  taxed_amount add(std::int64_t amount, const tax_statement& statement) {
    auto rest = statement.left;
    rest.add(all_, -1);
    auto taken = (amount <= rest.gross() ? rest : taxed_amount{statement.payment}).take(amount);
    all_.add(taken);
    return taken;
  }

  /// Returns the shift from how it was taxed to what it has paid for.
  taxed_amount assign(taxed_amount purpose) {
    purpose.add(all_.take(purpose.gross(), positive_shares(purpose.shares)), -1);
    return purpose;
  }

private:
  taxed_amount all_;
};

} // namespace

std::int64_t taxed_amount::gross() const {
  return sum_of(shares);
}

std::int64_t taxed_amount::fees() const {
  std::int64_t sum = 0;
  for (const auto& [key, amount] : shares)
    sum += key.first ? amount : 0;
  return sum;
}

std::int64_t taxed_amount::tax() const {
  return sum_of(taxes);
}

std::map<std::uint32_t, std::int64_t> taxed_amount::gross_by_rate() const {
  std::map<std::uint32_t, std::int64_t> by_rate;
  for (const auto& [key, amount] : shares)
    by_rate[key.second] += amount;
  return by_rate;
}

void taxed_amount::add(const taxed_amount& other, std::int64_t sign) {
  for (const auto& [key, amount] : other.shares)
    shares[key] += sign * amount;
  for (const auto& [rate, amount] : other.taxes)
    taxes[rate] += sign * amount;
}

taxed_amount taxed_amount::take(std::int64_t amount, const std::vector<amount_share>& first) {
  taxed_amount taken;
  auto take_from = [&](const std::vector<amount_share>& wanted) {
    for (bool is_fee : {false, true}) {
      share_table weights;
      for (const auto& share : wanted)
        if (auto left = shares.find({share.is_fee, share.tax_rate}); share.is_fee == is_fee && left != shares.end())
          weights[left->first] = std::clamp<std::int64_t>(left->second, 0, std::max<std::int64_t>(share.amount, 0));
      for (const auto& [key, part] : apportion(std::min(amount, sum_of(weights)), weights))
        if (part > 0) {
          shares[key] -= part;
          taken.shares[key] += part;
          amount -= part;
        }
    }
  };
  for (const auto& share : first)
    if (share.amount < 0) {
      shares[{share.is_fee, share.tax_rate}] -= share.amount;
      taken.shares[{share.is_fee, share.tax_rate}] += share.amount;
      amount -= share.amount;
    }
  take_from(first);
  take_from(positive_shares(shares));
  if (amount > 0) {
    shares[{}] -= amount;
    taken.shares[{}] += amount;
  }
  auto left = gross_by_rate();
  for (const auto& [rate, gross] : taken.gross_by_rate()) {
    auto remaining = tax_in(std::max<std::int64_t>(left[rate], 0), rate);
    taken.taxes[rate] = taxes[rate] - remaining;
    taxes[rate] = remaining;
  }
  return taken;
}

std::vector<amount_share> shares_of(const std::vector<priced_part>& parts) {
  return positive_shares(share_table_of(parts));
}

std::vector<amount_share> shares_given_up(const std::vector<priced_part>& gave, const std::vector<priced_part>& took,
                                          std::uint32_t level) {
  auto shares = difference_of(share_table_of(gave), share_table_of(took));
  if (auto all = nonzero_shares(shares); level >= payment_split_level && raises_a_share(all))
    return all;
  if (std::ranges::all_of(items_of(gave), [](const line_item& item) { return item.includes == price_breakdown{}; }))
    return {};
  return positive_shares(shares);
}

std::vector<amount_share> shares_beyond(const std::vector<priced_part>& gave, const std::vector<amount_share>& moved) {
  return positive_shares(difference_of(share_table_of(gave), table_of(moved)));
}

bool raises_a_share(const std::vector<amount_share>& given_up) {
  return std::ranges::any_of(given_up, [](const amount_share& share) { return share.amount < 0; });
}

tax_statement statement_of(const std::vector<priced_part>& bought, std::int64_t paid,
                           const std::vector<refund_record>& refunds) {
  tax_statement statement{payment_for(bought, paid), {}};
  auto& left = statement.left = statement.payment;
  set_aside_value set_aside;
  unassigned_value unassigned;
  std::vector<amount_share> first;
  for (const auto& refund : refunds) {
    bool is_move = refund.moved > 0; // its `given_up` names only what is refunded
    if (refund.split_from == 0 || refund.split_from + 1 != refund.number)
      first =
          refund.parts.empty() || (!refund.given_up.empty() && !is_move) ? refund.given_up : shares_of(refund.parts);
    else // what the record before it has not taken
      first = positive_shares(difference_of(table_of(first), statement.purposes.back().shares));
    for (std::size_t i = 0; i < statement.refunds.size(); ++i)
      if (refunds[i].replaced_by == refund.number) {
        left.add(statement.refunds[i]);
        first = nonzero_shares(statement.refunds[i].shares);
      }
    // A booking that was restored without its resold items has paid for more than it has.
    if (first.empty() && refund.source == refund_source::provider && left.gross() > price_of(bought))
      first = positive_shares(difference_of(left.shares, share_table_of(bought)));
    auto& refunded = statement.refunds.emplace_back();
    auto& other = statement.others.emplace_back();
    auto& shift = statement.shifts.emplace_back();
    auto aside = refund.moved + refund.credited;
    auto returned = refund.amount + refund.assigned;
    if (refund.needs_purpose) {
      refunded = unassigned.add(refund.amount, statement);
    } else if (aside < 0) {
      auto back = set_aside.take(-aside, first);
      other.add(back, -1);
      auto settled = set_aside.settle(-aside - returned, left);
      shift = back.take(settled.gross(), nonzero_shares(settled.shares));
      shift.add(settled, -1);
      refunded = returned < back.gross() ? back.take(returned) : std::exchange(back, {});
      left.add(back);
    } else if (aside == 0 && returned > 0) {
      refunded = set_aside.refund(refund, first, left);
    } else if (aside == 0) {
      shift = left.take(0, first);
    } else {
      other = left.take(aside + returned, first);
      refunded = other.take(returned, is_move ? refund.given_up : std::vector<amount_share>{});
      set_aside.add(other);
    }
    statement.purposes.push_back(refunded);
    statement.purposes.back().add(other);
    if (refund.assigned > 0) {
      auto purpose = std::exchange(refunded, {});
      refunded = purpose.take(refund.amount, {});
      shift.add(unassigned.assign(std::move(purpose)));
    }
  }
  return statement;
}

std::vector<amount_share> shares_not_refunded(const tax_statement& statement, const std::vector<refund_record>& refunds,
                                              const refund_record& refund) {
  auto rest = share_table_of(refund.parts);
  for (const auto& other : refunds)
    if (other.number == refund.number || other.split_from == refund.number)
      rest = difference_of(std::move(rest), statement.purposes.at(other.number - 1).shares);
  return positive_shares(rest);
}

bool is_unassignable(const refund_record& refund) {
  return refund.source == refund_source::provider && !refund.needs_purpose && refund.amount > 0;
}

std::int64_t unexplained_refunds(std::span<const refund_record> refunds, std::size_t from) {
  std::int64_t sum = 0;
  for (const auto& refund : refunds.subspan(from)) {
    if (refund.needs_purpose || refund.assigned > 0)
      continue;
    if (refund.source == refund_source::provider) {
      if (!refund.is_owed() && std::ranges::count(refunds, refund.number, &refund_record::replaced_by) == 0)
        sum += refund.amount - price_of(refund.parts);
    } else if (refund.deducted() <= 0) {
      sum += refund.deducted() - price_of(refund.parts);
    }
    sum = std::max<std::int64_t>(sum, 0);
  }
  return sum;
}

std::vector<amount_share> shift_for_return(const tax_statement& statement, const std::vector<refund_record>& refunds,
                                           const std::vector<priced_part>& returned,
                                           const std::vector<priced_part>& kept) {
  if (statement.left.gross() == price_of(kept))
    return nonzero_shares(difference_of(statement.left.shares, share_table_of(kept)));
  auto price = price_of(returned);
  const taxed_amount* closest = nullptr;
  for (std::size_t i = 0; i < refunds.size(); ++i)
    if (is_unassignable(refunds[i]) && refunds[i].amount >= price &&
        (closest == nullptr || refunds[i].amount <= closest->gross()))
      closest = &statement.refunds[i];
  if (closest == nullptr || unexplained_refunds(refunds) < price)
    return {};
  return nonzero_shares(difference_of(share_table_of(returned), taxed_amount{*closest}.take(price).shares));
}

} // namespace sluice::domain
