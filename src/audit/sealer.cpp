#include "audit/sealer.hpp"

#include "codec/fact.hpp"
#include "domain/privacy/personal_fields.hpp"

namespace sluice::node {

namespace {

void append(std::string& bytes, std::uint64_t number) {
  for (int i = 0; i < 8; ++i)
    bytes.push_back(static_cast<char>(number >> 8 * i & 0xFF));
}

void add_fact(http::sha256_stream& hash, const told_fact& f, std::string_view bytes) {
  std::string place;
  append(place, f.index);
  append(place, static_cast<std::uint64_t>(to_ms(f.at)));
  append(place, bytes.size());
  hash.add(place);
  hash.add(bytes);
}

} // namespace

sealer::sealer(std::optional<facts_seal> older, bool with_lasting) : older_{std::move(older)} {
  if (with_lasting || (older_ && older_->is_lasting))
    lasting_hash_.emplace();
  compare(); // the older seal may cover no facts at all
}

void sealer::take(const told_fact& f) {
  add_fact(hash_, f, f.bytes);
  if (lasting_hash_)
    add_fact(*lasting_hash_, f, f.what ? without_people(*f.what) : std::string{f.bytes});
  if (const auto* erased = f.what ? std::get_if<domain::users_erased>(&*f.what) : nullptr) {
    has_pending_erasure_ = has_pending_erasure_ || erased->is_pending();
    has_later_erasure_ = has_later_erasure_ || (older_ && facts_ >= older_->facts);
  }
  ++facts_;
  compare();
}

/// Equal for a record and for what an erasure makes of it.
std::string sealer::without_people(domain::fact record) {
  for (auto* user : domain::users_in(record)) {
    auto [known, is_new] = numbers_.try_emplace(*user, users_);
    users_ += is_new ? 1 : 0;
    *user = std::to_string(known->second);
  }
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
      if (auto known = numbers_.extract(user))
        numbers_.emplace(alias, known.mapped());
    erased->event_id.clear();
  }
  return codec::encode(record);
}

void sealer::compare() {
  if (older_ && older_->facts == facts_)
    holds_ = older_->digest == (older_->is_lasting ? lasting_hash_->hex_so_far() : hash_.hex_so_far());
}

facts_seal sealer::now() const {
  if (has_pending_erasure_ && lasting_hash_)
    return {facts_, lasting_hash_->hex_so_far(), true};
  return {facts_, hash_.hex_so_far()};
}

std::optional<facts_seal> sealer::lasting() const {
  if (!lasting_hash_)
    return std::nullopt;
  return facts_seal{facts_, lasting_hash_->hex_so_far(), true};
}

std::optional<bool> sealer::holds() const {
  return older_ && !is_outdated() ? std::optional{holds_} : std::nullopt;
}

} // namespace sluice::node
