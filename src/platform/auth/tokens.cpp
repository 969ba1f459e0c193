#include "platform/auth/tokens.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/document.hpp"
#include "platform/auth/claim_reader.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace sluice::auth {

namespace {

constexpr std::size_t token_size_max = 4096;
constexpr std::size_t keys_in_force = 2; // the current one and the previous one

std::string header_of(std::string_view algorithm, std::string_view type, std::string_view key) {
  std::string json;
  json::json_writer{json}.begin_object().field("alg", algorithm).field("typ", type).field("kid", key).end_object();
  return crypto::base64url(json);
}

std::int64_t seconds(wall_time t) {
  return to_ms(t) / 1000;
}

error invalid_token() {
  return {errc::token_invalid, "the token is not valid here"};
}

/// A payload's claims before they are checked.
struct written_claims {
  claims who;
  std::string issuer;
  std::string id;
  std::string login;
  std::string key;
  std::optional<std::uint64_t> login_expires;
  std::optional<std::uint64_t> epoch;
  std::optional<std::uint64_t> issued;
  std::optional<std::uint64_t> not_before = 0;
  std::optional<std::uint64_t> expires;
};

/// A short name as a number, for a `switch`; 0 for longer ones.
constexpr std::uint64_t claim_code(std::string_view name) {
  std::uint64_t code = 0;
  if (name.size() <= sizeof(code))
    for (char c : name)
      code = code << 8 | static_cast<unsigned char>(c);
  return code;
}

/// False: the claim has the wrong type. Unknown claims are ignored, since a newer node may have added them.
bool take_claim(const claim_reader& r, written_claims& to) {
  constexpr std::uint64_t number_max = 0xFFFF'FFFF;
  constexpr std::uint64_t seconds_max = 4 * number_max;
  switch (claim_code(r.name())) {
  case claim_code("iss"):
    return r.read(to.issuer);
  case claim_code("aud"):
    return r.read(to.who.audience);
  case claim_code("sub"):
    return r.read(to.who.user);
  case claim_code("jti"):
    return r.read(to.id);
  case claim_code("int"):
    return r.read(to.who.intent);
  case claim_code("adr"):
    return r.read(to.who.address);
  case claim_code("sid"):
    return r.read(to.login);
  case claim_code("key"):
    return r.read(to.key);
  case claim_code("rvn"):
    to.who.login.serial = static_cast<std::uint32_t>(r.number(number_max).value_or(0));
    break;
  case claim_code("idp"):
    to.who.login.is_of_provider = r.number(1) == 1U;
    break;
  case claim_code("tkt"):
    to.who.ticket.value = static_cast<std::uint32_t>(r.number(number_max).value_or(0));
    break;
  case claim_code("evn"):
    to.who.event.value = static_cast<std::uint32_t>(r.number(number_max).value_or(0));
    break;
  case claim_code("prv"):
    to.who.proven = r.number(1) == 1U;
    break;
  case claim_code("epoch"):
    to.epoch = r.number(number_max);
    break;
  case claim_code("iat"):
    to.issued = r.number(seconds_max);
    break;
  case claim_code("nbf"):
    to.not_before = r.number(seconds_max);
    break;
  case claim_code("exp"):
    to.expires = r.number(seconds_max);
    break;
  case claim_code("one"):
    to.who.login.is_for_one_event = r.number(1).value_or(0) == 1;
    break;
  case claim_code("sxp"):
    to.login_expires = r.number(seconds_max);
    break;
  default:
    break;
  }
  return true;
}

wall_time at_second(std::uint64_t second) {
  return wall_time_from_ms(static_cast<std::int64_t>(second) * 1000);
}

std::string random_name(char prefix) {
  std::string name(1, prefix);
  name += hex(crypto::random_bytes<4>());
  return name;
}

std::string hex_of(std::string_view bytes) {
  std::array<std::uint8_t, 32> key{};
  std::copy_n(bytes.begin(), std::min(bytes.size(), key.size()), key.begin());
  return hex(key);
}

void write_retired_key(json::json_writer& w, std::string_view id, std::string_view bytes) {
  w.begin_object().field("kid", id).field("public", hex_of(bytes)).end_object();
}

void write_public_key(json::json_writer& w, std::string_view id, std::string_view key) {
  w.begin_object().field("kty", "OKP").field("crv", "Ed25519").field("use", "sig").field("alg", "EdDSA");
  w.field("kid", id).field("x", crypto::base64url(key)).end_object();
}

} // namespace

// ---- keys ------------------------------------------------------------------------------------------------------------

std::string key_ring::generate() {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("queue").begin_array();
  w.begin_object().field("kid", random_name('q')).field("secret", hex(crypto::random_bytes<32>())).end_object();
  w.end_array().key("admission").begin_array();
  w.begin_object().field("kid", random_name('a')).field("seed", hex(crypto::random_bytes<32>())).end_object();
  w.end_array().end_object();
  return text;
}

std::string key_ring::renewed(std::string_view text) {
  auto ring = parse(text);
  if (!ring)
    return generate();
  auto before = json::parse_json(text);
  auto fresh = json::parse_json(generate());
  std::string after;
  json::json_writer w{after};
  auto copy_first = [&](const json::document& from, std::string_view list) {
    w.raw(json::canonical_json(from.find(list)->items.front()));
  };
  w.begin_object().key("queue").begin_array();
  copy_first(*fresh, "queue");
  copy_first(*before, "queue");
  if (const auto& keys = before->find("queue")->items; keys.size() > 1) // the very first key stays last: see `parse`
    w.raw(json::canonical_json(keys.back()));
  w.end_array().key("next").begin_array();
  copy_first(*fresh, "admission");
  w.end_array().key("admission").begin_array();
  w.begin_object().field("kid", ring->next_id_).field("seed", hex_of(ring->next_seed_)).end_object();
  copy_first(*before, "admission");
  w.end_array().key("retired").begin_array();
  if (ring->admission_.size() == keys_in_force)
    write_retired_key(w, ring->admission_.back().id, ring->admission_.back().pair.public_key());
  for (const auto& key : ring->retired_)
    write_retired_key(w, key.id, key.public_key);
  w.end_array().end_object();
  return after;
}

std::optional<key_ring> key_ring::parse(std::string_view text) {
  auto parsed = json::parse_json(text);
  if (!parsed)
    return std::nullopt;
  key_ring ring;
  auto each = [&](std::string_view name, std::string_view secret, auto&& add) {
    const auto* list = parsed->find(name);
    if (list == nullptr)
      return true;
    for (const auto& item : list->items) {
      const auto* id = item.find("kid");
      const auto* value = item.find(secret);
      auto bytes = value ? from_hex(value->text) : std::nullopt;
      if (id == nullptr || !bytes || bytes->size() != 32)
        return false;
      add(id->text, *bytes);
    }
    return true;
  };
  auto add_queue = [&](const std::string& id, const std::string& secret) {
    if (ring.queue_.size() < keys_in_force)
      ring.queue_.push_back({id, secret});
    ring.order_secret_ = secret; // the last one: the cluster's very first key
  };
  auto add_retired = [&](const std::string& id, std::string_view key) {
    ring.retired_.push_back({id, std::string{key}});
  };
  auto add_admission = [&](const std::string& id, const std::string& seed) {
    if (ring.admission_.size() < keys_in_force)
      ring.admission_.push_back({id, crypto::ed25519_key{seed}});
    else
      add_retired(id, crypto::ed25519_key{seed}.public_key());
  };
  auto set_next = [&](const std::string& id, const std::string& seed) {
    ring.next_id_ = id;
    ring.next_seed_ = seed;
  };
  bool ok = each("next", "seed", set_next) && each("queue", "secret", add_queue) &&
            each("admission", "seed", add_admission) && each("retired", "public", add_retired);
  if (!ok || ring.queue_.empty() || ring.admission_.empty())
    return std::nullopt;
  if (ring.next_seed_.empty()) { // a first ring, or one of version 0.2: every node derives the same next key
    auto derived = crypto::hmac_sha256{ring.queue_.front().secret}.sign("next admission key");
    std::string seed{derived.data(), derived.size()};
    set_next('a' + crypto::sha256_hex(seed).substr(0, 8), seed);
  }
  return ring;
}

bool key_ring::publishes(std::string_view key_id) const {
  auto has_id = [&](const auto& key) { return key.id == key_id; };
  return key_id == next_id_ || std::ranges::any_of(admission_, has_id) || std::ranges::any_of(retired_, has_id);
}

std::string key_ring::jwks() const {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("keys").begin_array();
  for (const auto& key : admission_)
    write_public_key(w, key.id, key.pair.public_key());
  write_public_key(w, next_id_, crypto::ed25519_key{next_seed_}.public_key());
  w.end_array();
  if (!retired_.empty()) {
    w.key("retiredKeys").begin_array();
    for (const auto& key : retired_)
      write_public_key(w, key.id, key.public_key);
    w.end_array();
  }
  w.end_object();
  return text;
}

// ---- verified tokens -------------------------------------------------------------------------------------------------

verified_tokens::verified_tokens() : table_(slots) {
  crypto::fill_random(&seed_, sizeof(seed_));
}

bool verified_tokens::contains(std::string_view token) const {
  auto hash = hash_of(token, seed_);
  const auto* place = &table_[hash % (slots / ways) * ways];
  return std::any_of(place, place + ways,
                     [hash](const auto& known) { return known.load(std::memory_order_relaxed) == hash; });
}

void verified_tokens::add(std::string_view token) {
  auto hash = hash_of(token, seed_);
  auto* place = &table_[hash % (slots / ways) * ways];
  auto* free =
      std::find_if(place, place + ways, [](const auto& known) { return known.load(std::memory_order_relaxed) == 0; });
  if (free == place + ways)
    free = place + (hash >> 32) % ways;
  free->store(hash, std::memory_order_relaxed);
}

// ---- tokens ----------------------------------------------------------------------------------------------------------

std::string login_ref::text() const {
  std::array<char, 16> digits{};
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), id, 16).ptr};
}

std::uint64_t login_ref::id_from(std::string_view text) {
  std::uint64_t id = 0;
  return std::from_chars(text.data(), text.data() + text.size(), id, 16).ptr == text.data() + text.size() ? id : 0;
}

token_office::token_office(std::shared_ptr<const key_ring> keys, std::string issuer, std::uint32_t epoch,
                           std::shared_ptr<verified_tokens> verified)
    : keys_{std::move(keys)}, issuer_{std::move(issuer)}, epoch_{epoch}, verified_{std::move(verified)} {
  for (const auto& key : keys_->queue()) {
    macs_.emplace_back(key.secret);
    queue_headers_.push_back(header_of("HS256", "queue+jwt", key.id));
    buyer_headers_.push_back(header_of("HS256", "buyer+jwt", key.id));
    internal_headers_.push_back(header_of("HS256", "admission+jwt", key.id));
  }
  for (const auto& key : keys_->admission())
    admission_headers_.push_back(header_of("EdDSA", "admission+jwt", key.id));
}

std::string token_office::sign(const claims& c) {
  auto token = signing_input(c);
  if (c.is != claims::kind::admission || c.is_internal) {
    auto tag = macs_.front().sign(token);
    token += '.';
    crypto::append_base64url(token, {tag.data(), tag.size()});
    return token;
  }
  auto signature = keys_->admission().front().pair.sign(token);
  token += '.';
  crypto::append_base64url(token, signature);
  verified_->add(token);
  return token;
}

std::string token_office::signing_input(const claims& c) const {
  std::string json;
  json.reserve(256);
  json::json_writer w{json};
  w.begin_object().field("iss", issuer_).field("aud", c.audience).field("sub", c.user).field("tkt", c.ticket.value);
  if (c.is == claims::kind::admission)
    w.field("jti", to_text(c.id));
  if (!c.intent.empty())
    w.field("int", c.intent);
  if (c.proven)
    w.field("prv", *c.proven ? 1 : 0);
  if (c.login)
    w.field("sid", c.login.text()).field("sxp", seconds(c.login.expires));
  if (c.login.is_for_one_event)
    w.field("one", 1);
  if (c.login.serial != 0)
    w.field("rvn", c.login.serial);
  if (c.login.key != 0)
    w.field("key", login_ref{c.login.key}.text());
  if (c.login.is_of_provider)
    w.field("idp", 1);
  if (!c.address.empty())
    w.field("adr", c.address);
  w.field("evn", c.event.value).field("epoch", epoch_).field("iat", seconds(c.issued));
  if (c.is == claims::kind::admission)
    w.field("nbf", seconds(c.issued));
  w.field("exp", seconds(c.expires)).end_object();
  const auto& of_admission = c.is_internal ? internal_headers_ : admission_headers_;
  const auto& of_others = c.is == claims::kind::queue ? queue_headers_ : buyer_headers_;
  const auto& header = (c.is == claims::kind::admission ? of_admission : of_others).front();
  std::string input;
  input.reserve(header.size() + json.size() * 4 / 3 + 100);
  input += header;
  input += '.';
  crypto::append_base64url(input, json);
  return input;
}

result<claims> token_office::verify(std::string_view token) {
  if (token.size() > token_size_max)
    return invalid_token();
  auto first = token.find('.');
  auto last = token.rfind('.');
  if (first == std::string_view::npos || first == last || token.find('.', first + 1) != last)
    return invalid_token();
  auto header = token.substr(0, first);
  auto payload = token.substr(first + 1, last - first - 1);
  auto signed_part = token.substr(0, last);
  auto signature = crypto::from_base64url(token.substr(last + 1));
  if (!signature)
    return invalid_token();
  // Accept only headers that equal one of our own byte for byte, so that a sender cannot choose algorithm, key or type.
  for (std::size_t i = 0; i < queue_headers_.size(); ++i) {
    using enum claims::kind;
    auto kind = header == queue_headers_[i] ? queue : header == buyer_headers_[i] ? buyer : admission;
    if (kind == admission && header != internal_headers_[i])
      continue;
    auto tag = macs_[i].sign(signed_part);
    if (!crypto::equal_secrets({tag.data(), tag.size()}, *signature))
      return invalid_token();
    return read(payload, kind);
  }
  for (std::size_t i = 0; i < admission_headers_.size(); ++i) {
    if (header != admission_headers_[i])
      continue;
    if (!verified_->contains(token)) {
      if (!crypto::is_signed_by(keys_->admission()[i].pair.public_key(), signed_part, *signature))
        return invalid_token();
      verified_->add(token);
    }
    return read(payload, claims::kind::admission);
  }
  return invalid_token();
}

result<claims> token_office::read(std::string_view payload, claims::kind kind) const {
  auto json = crypto::from_base64url(payload);
  if (!json)
    return invalid_token();
  claim_reader reader{*json};
  written_claims found;
  while (reader.next())
    if (!take_claim(reader, found))
      return invalid_token();
  auto& c = found.who;
  if (!reader.is_complete() || found.issuer != issuer_ || found.epoch != epoch_ ||
      (!c.ticket && kind != claims::kind::buyer) || !c.event || !found.issued || !found.not_before || !found.expires)
    return invalid_token();
  if (kind == claims::kind::admission) {
    auto admission = admission_id_from(found.id);
    if (!admission)
      return invalid_token();
    c.id = *admission;
  }
  c.login.id = login_ref::id_from(found.login);
  c.login.expires = at_second(found.login_expires.value_or(0));
  c.login.key = login_ref::id_from(found.key);
  c.is = kind;
  c.epoch = epoch_;
  c.issued = at_second(std::max(*found.issued, *found.not_before));
  c.expires = at_second(*found.expires);
  return std::move(c);
}

} // namespace sluice::auth
