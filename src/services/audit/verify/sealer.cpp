#include "services/audit/verify/sealer.hpp"

#include "domain/model/privacy/personal_fields.hpp"
#include "formats/codec/fact.hpp"

namespace sluice::audit {

namespace {

void append(std::string& bytes, std::uint64_t number) {
  for (int i = 0; i < 8; ++i)
    bytes.push_back(static_cast<char>(number >> 8 * i & 0xFF));
}

void add_fact(crypto::sha256_stream& hash, const indexing::told_fact& f, std::string_view bytes) {
  std::string place;
  append(place, f.index);
  append(place, static_cast<std::uint64_t>(to_ms(f.at)));
  append(place, bytes.size());
  hash.add(place);
  hash.add(bytes);
}

/// Replaces the first digits of a lasting seal that leaves out free text. It tells the two forms apart.
constexpr std::string_view textless_prefix = "06060606";

bool is_text_seal(const facts_seal& seal) {
  return seal.is_lasting && !seal.digest.starts_with(textless_prefix);
}

} // namespace

sealer::sealer(std::optional<facts_seal> older, bool with_lasting) : older_{std::move(older)} {
  if (with_lasting)
    lasting_hash_.emplace();
  if (older_ && older_->is_lasting)
    (is_text_seal(*older_) ? lasting_text_hash_ : lasting_hash_).emplace();
  compare(); // the older seal may cover no facts at all
}

void sealer::take(const indexing::told_fact& f) {
  add_fact(hash_, f, f.bytes);
  auto record = f.what && (lasting_hash_ || lasting_text_hash_) ? std::optional{without_people(*f.what)} : std::nullopt;
  if (lasting_text_hash_)
    add_fact(*lasting_text_hash_, f, record ? codec::encode(*record) : std::string{f.bytes});
  if (lasting_hash_) {
    if (record)
      domain::drop_free_text(*record);
    add_fact(*lasting_hash_, f, record ? codec::encode(*record) : std::string{f.bytes});
  }
  if (older_ && facts_ < older_->facts && f.bytes.find(domain::erased_text) != std::string_view::npos)
    has_erased_text_ = true;
  if (const auto* erased = f.what ? std::get_if<domain::users_erased>(&*f.what) : nullptr) {
    has_pending_erasure_ = has_pending_erasure_ || erased->is_pending();
    has_later_erasure_ = has_later_erasure_ || (older_ && facts_ >= older_->facts);
  }
  ++facts_;
  compare();
}

/// Equal for a record and for what an erasure makes of it, except for free text.
domain::fact sealer::without_people(domain::fact record) {
  for (auto* user : domain::users_in(record))
    *user = std::to_string(users_.number_of(*user));
  if (auto* contact = std::get_if<domain::contact_noted>(&record)) {
    *contact = {contact->user, contact->reservation, {}};
  } else if (auto* joined = std::get_if<domain::user_joined>(&record)) {
    joined->mark.clear();
  } else if (auto* entry = std::get_if<domain::cluster_changed>(&record)) {
    if (domain::names_user(*entry))
      *entry = {entry->what, {}, {}, entry->by};
    domain::drop_client_list(*entry);
  } else if (auto* erased = std::get_if<domain::users_erased>(&record)) {
    for (const auto& [user, alias] : std::exchange(erased->users, {})) // the earlier records will have the alias
      users_.rename(user, alias);
    erased->event_id.clear();
  }
  return record;
}

void sealer::compare() {
  if (older_ && older_->facts == facts_)
    holds_ = older_->is_lasting ? older_ == lasting(is_text_seal(*older_)) : older_->digest == hash_.hex_so_far();
}

facts_seal sealer::now() const {
  if (auto seal = has_pending_erasure_ ? lasting() : std::nullopt)
    return *seal;
  return {facts_, hash_.hex_so_far()};
}

std::optional<facts_seal> sealer::lasting(bool covers_text) const {
  const auto& hash = covers_text ? lasting_text_hash_ : lasting_hash_;
  if (!hash)
    return std::nullopt;
  auto digest = hash->hex_so_far();
  if (!covers_text)
    digest = std::string{textless_prefix}.append(digest, textless_prefix.size());
  return facts_seal{facts_, std::move(digest), true};
}

bool sealer::is_outdated() const {
  return older_ && !holds_ && has_later_erasure_ &&
         (!older_->is_lasting || (is_text_seal(*older_) && has_erased_text_));
}

std::optional<bool> sealer::holds() const {
  return older_ && !is_outdated() ? std::optional{holds_} : std::nullopt;
}

} // namespace sluice::audit
