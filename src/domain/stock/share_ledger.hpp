// Which holds and bookings of an area count against its shares, or have places that are kept off sale.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/definition/area_share.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace sluice::domain {

/// Members use their share first, also after its end, so that the count is right if the share is extended. Places that were
/// taken before a share was defined count against none.
class share_ledger {
public:
  /// A share keeps its count if its groups stay the same.
  void define(const area_shares& shares, std::uint32_t off_sale);

  area_shares untaken() const;

  void take(const hold_id& hold, const std::vector<std::string>& groups, std::uint32_t quantity, wall_time now);

  void take_off_sale(const hold_id& hold, std::uint32_t quantity) { off_sale_.add(hold, quantity); }

  std::uint32_t off_sale_taken() const { return off_sale_.taken; }

  /// The hold has this many places fewer. Those that were off sale go first, and then those of shares.
  void give_back(const hold_id& hold, std::uint32_t quantity);
  /// `to` has so many places of `from` from here on.
  void transfer(const hold_id& from, const hold_id& to, std::uint32_t quantity);

  static void fields(auto& m, auto& f) { f(241, m.shares_).unless(counted_share{}, 250, m.off_sale_); }

  bool operator==(const share_ledger&) const = default;

private:
  struct use {
    std::uint32_t quantity = 0;

    static void fields(auto& m, auto& f) { f(2, m.quantity); }

    bool operator==(const use&) const = default;
  };

  struct counted_share {
    area_share terms;
    std::uint32_t taken = 0; // the sum of `uses`
    std::map<hold_id, use> uses = {};

    std::uint32_t left() const { return terms.places - std::min(terms.places, taken); }

    void add(const hold_id& hold, std::uint32_t quantity);
    /// Returns how many of them the hold had.
    std::uint32_t remove(hold_id hold, std::uint32_t quantity);

    static void fields(auto& m, auto& f) { f(1, m.terms)(2, m.taken)(3, m.uses); }

    bool operator==(const counted_share&) const = default;
  };

  std::vector<counted_share> shares_;
  counted_share off_sale_; // without terms; since feature level 7
};

} // namespace sluice::domain
