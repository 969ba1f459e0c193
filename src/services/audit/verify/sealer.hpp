// Computes the seals of an event's facts while they are read, and checks them against an older seal.
#pragma once

#include "base/core/hash/facts_seal.hpp"
#include "base/crypto/crypto.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "platform/indexing/event_feed.hpp"
#include "services/audit/verify/user_numbers.hpp"

#include <optional>
#include <string>

namespace sluice::audit {

/// The plain seal covers every byte, so an erasure ends it. The lasting one numbers the users in the order in which they appear,
/// and leaves out their addresses and free text. Pass it every fact of the event, in order, from one thread.
class sealer {
public:
  /// `older`: the seal to check, if any. `with_lasting` takes about twice as long.
  explicit sealer(std::optional<facts_seal> older = {}, bool with_lasting = true);

  void take(const indexing::told_fact& f);

  /// The seal of all facts taken so far. It is the lasting one while an erasure has yet to rewrite them.
  facts_seal now() const;
  /// Empty: it is not computed. The earlier form, which `covers_text`, is computed only if `older` has it.
  std::optional<facts_seal> lasting(bool covers_text = false) const;

  /// Whether all facts that the older seal covers are present and unchanged; empty: there is no older seal, or it `is_outdated`.
  std::optional<bool> holds() const;

  /// The older seal does not match, and covers something that an erasure may have changed since.
  bool is_outdated() const;

private:
  void compare();
  domain::fact without_people(domain::fact record);

  crypto::sha256_stream hash_;
  std::optional<crypto::sha256_stream> lasting_hash_;
  std::optional<crypto::sha256_stream> lasting_text_hash_; // the earlier form, which covers free text
  user_numbers users_;
  std::uint64_t facts_ = 0;
  std::optional<facts_seal> older_;
  bool holds_ = false; // until the last fact that the older seal covers is taken
  bool has_pending_erasure_ = false;
  bool has_later_erasure_ = false;
  bool has_erased_text_ = false; // among the facts that the older seal covers
};

} // namespace sluice::audit
