#include "platform/auth/tokens.hpp"

#include "base/core/text/text_id.hpp"
#include "platform/auth/claim_reader.hpp"

#include <catch2/catch.hpp>

#include <format>
#include <random>

namespace tokens_test {

using namespace sluice;
using namespace sluice::auth;
using namespace sluice::crypto;
using namespace std::chrono_literals;

namespace {

std::shared_ptr<const key_ring> new_ring() {
  return std::make_shared<const key_ring>(*key_ring::parse(key_ring::generate()));
}

const auto now = wall_time_from_ms(1'800'000'000'000);

claims queue_claims() {
  claims c;
  c.audience = "demo";
  c.user = "김철수 \"quoted\"";
  c.ticket = {42};
  c.event = {7};
  c.issued = now;
  c.expires = now + 1h;
  return c;
}

claims admission_claims() {
  auto c = queue_claims();
  c.is = claims::kind::admission;
  c.id.bytes[3] = 9;
  c.proven = false;
  return c;
}

token_office office(const std::shared_ptr<const key_ring>& ring, const std::string& issuer = "here",
                    std::uint32_t epoch = 1) {
  return {ring, issuer, epoch, std::make_shared<verified_tokens>()};
}

} // namespace

TEST_CASE("tokens: what was signed reads back, and the same claims give the same bytes", "[http][tokens]") {
  auto o = office(new_ring());
  for (auto c : {queue_claims(), admission_claims()}) {
    auto token = o.sign(c);
    CHECK(o.sign(c) == token);
    auto who = o.verify(token);
    REQUIRE(who);
    CHECK(who->is == c.is);
    CHECK(who->user == c.user);
    CHECK(who->ticket == c.ticket);
    CHECK(who->event == c.event);
    CHECK(who->id == c.id);
    CHECK(who->proven == c.proven);
    CHECK(who->expires == c.expires);
  }
}

TEST_CASE("tokens: another node verifies an admission it did not make", "[http][tokens]") {
  auto ring = new_ring();
  auto token = office(ring).sign(admission_claims());
  auto other = office(ring);
  CHECK(other.verify(token));
  CHECK(other.verify(token)); // from the table of those verified
}

TEST_CASE("tokens: an internal admission is no queue token, and the reverse", "[http][tokens]") {
  auto text = key_ring::generate();
  auto ring = std::make_shared<const key_ring>(*key_ring::parse(text));
  auto o = office(ring);
  auto c = admission_claims();
  c.is_internal = true;
  auto admission = o.sign(c);
  auto queue = o.sign(queue_claims());
  auto header_of = [](const std::string& token) { return token.substr(0, token.find('.')); };
  CHECK_THAT(from_base64url(header_of(admission)).value(), Catch::Contains("HS256"));
  auto who = office(ring).verify(admission);
  REQUIRE(who);
  CHECK(who->is == claims::kind::admission);
  CHECK(who->id == c.id);
  CHECK_FALSE(o.verify(header_of(admission) + queue.substr(queue.find('.'))));
  CHECK_FALSE(o.verify(header_of(queue) + admission.substr(admission.find('.'))));
  for (bool counts : {true, false}) {
    text = key_ring::renewed(text);
    auto renewed = office(std::make_shared<const key_ring>(*key_ring::parse(text)));
    CHECK(static_cast<bool>(renewed.verify(admission)) == counts);
  }
}

TEST_CASE("tokens: any text in a claim reads back", "[http][tokens]") {
  auto o = office(new_ring());
  const std::vector<std::string> pieces{"\"", "\\", "\n", "\x01", "}", ",", ":", "한", "abcdefg", R"(","tkt":1)"};
  std::mt19937_64 r{5};
  for (int i = 0; i < 500; ++i) {
    auto c = queue_claims();
    for (auto* text : {&c.user, &c.intent})
      for (auto n = r() % 8; n > 0; --n)
        *text += pieces[r() % pieces.size()];
    auto who = o.verify(o.sign(c));
    REQUIRE(who);
    REQUIRE(who->user == c.user);
    REQUIRE(who->intent == c.intent);
    REQUIRE(who->ticket == c.ticket);
  }
}

TEST_CASE("tokens: the claim reader takes only flat objects", "[http][tokens]") {
  auto is_whole = [](std::string_view json) {
    claim_reader reader{json};
    while (reader.next())
      CHECK_FALSE(reader.name().empty());
    return reader.is_complete();
  };
  std::string_view whole = R"({"a":"x\"y\\","b":12})";
  CHECK(is_whole(whole));
  for (std::size_t size = 0; size < whole.size(); ++size)
    CHECK_FALSE(is_whole(whole.substr(0, size)));
  for (const auto* other : {"}", "{}", R"({"a":1,})", R"({"a":-1})", R"({"a":{}})", R"({"a":1}x)", R"({"":1})"})
    CHECK_FALSE(is_whole(other));
}

TEST_CASE("crypto: Ed25519 gives the key and signature of RFC 8032, test 2", "[http][tokens]") {
  ed25519_key key{from_hex("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb").value()};
  auto signature = from_hex("92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
                            "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00")
                       .value();
  CHECK(key.public_key() == from_hex("3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"));
  CHECK(key.sign("r") == signature);
  CHECK(is_signed_by(key.public_key(), "r", signature));
  CHECK_FALSE(is_signed_by(key.public_key(), "s", signature));
  CHECK_FALSE(is_signed_by(key.public_key(), "r", signature.substr(1)));
  CHECK_FALSE(is_signed_by("short", "r", signature));
}

TEST_CASE("crypto: a signature with any changed bit is refused", "[http][tokens]") {
  for (char number = 0; number < 4; ++number) {
    ed25519_key key{std::string(32, number)};
    std::string text(static_cast<std::size_t>(number) * 70, 't');
    auto signature = key.sign(text);
    CHECK(is_signed_by(key.public_key(), text, signature));
    CHECK_FALSE(is_signed_by(key.public_key(), text + 't', signature));
    CHECK_FALSE(is_signed_by(ed25519_key{std::string(32, 'x')}.public_key(), text, signature));
    for (std::size_t bit = 0; bit < 8 * signature.size(); ++bit) {
      auto changed = signature;
      changed[bit / 8] = static_cast<char>(changed[bit / 8] ^ 1 << bit % 8);
      REQUIRE_FALSE(is_signed_by(key.public_key(), text, changed));
    }
  }
}

TEST_CASE("tokens: foreign or outdated ones are refused", "[http][tokens]") {
  auto ring = new_ring();
  auto o = office(ring);
  auto token = o.sign(queue_claims());
  CHECK(o.verify(token));
  CHECK_FALSE(office(new_ring()).verify(token));
  CHECK_FALSE(office(ring, "elsewhere").verify(token));
  CHECK_FALSE(office(ring, "here", 2).verify(token)); // restored: the epoch moved on
}

TEST_CASE("tokens: a header of the sender's choosing is never looked at", "[http][tokens]") {
  auto ring = new_ring();
  auto o = office(ring);
  auto token = o.sign(queue_claims());
  auto payload = token.substr(token.find('.') + 1);
  payload = payload.substr(0, payload.find('.'));
  for (auto header : {R"({"alg":"none"})", R"({"alg":"HS256","typ":"queue+jwt","kid":"../../etc/passwd"})",
                      R"({"alg":"HS256","typ":"admission+jwt","kid":"x"})", R"({"alg":"EdDSA","jwk":{}})", ""}) {
    auto signed_part = base64url(header) + "." + payload;
    auto tag = hmac_sha256{ring->admission()[0].pair.public_key()}.sign(signed_part); // the old trick
    CHECK_FALSE(o.verify(signed_part + "." + base64url({tag.data(), tag.size()})));
    CHECK_FALSE(o.verify(signed_part + "."));
  }
  // An admission's claims under the queue's signature are no admission.
  auto admission = o.sign(admission_claims());
  auto stolen = admission.substr(admission.find('.') + 1);
  stolen = token.substr(0, token.find('.') + 1) + stolen.substr(0, stolen.find('.'));
  auto tag = hmac_sha256{ring->queue()[0].secret}.sign(stolen);
  auto who = o.verify(stolen + "." + base64url({tag.data(), tag.size()}));
  CHECK((!who || who->is == claims::kind::queue));
}

TEST_CASE("tokens: no bent token passes", "[http][tokens]") {
  auto o = office(new_ring());
  std::mt19937_64 r{3};
  for (auto c : {queue_claims(), admission_claims()}) {
    auto token = o.sign(c);
    int rounds = c.is == claims::kind::queue ? 20'000 : 300; // Ed25519 is checked each time
    for (int i = 0; i < rounds; ++i) {
      auto bent = token;
      switch (r() % 3) {
      case 0:
        bent[r() % bent.size()] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."[r() % 65];
        break;
      case 1:
        bent.resize(r() % bent.size());
        break;
      default:
        bent.insert(r() % bent.size(), 1, static_cast<char>(r()));
      }
      if (bent != token)
        REQUIRE_FALSE(o.verify(bent));
    }
  }
  CHECK_FALSE(o.verify(std::string(70'000, 'a')));
  CHECK_FALSE(o.verify(""));
  CHECK_FALSE(o.verify(".."));
}

TEST_CASE("crypto: sealed keys open with their own key only", "[http][tokens]") {
  std::string key(32, 'k');
  auto sealed = seal(key, "secret");
  CHECK(unseal(key, sealed) == "secret");
  CHECK_FALSE(unseal(std::string(32, 'x'), sealed));
  for (std::size_t i = 0; i < sealed.size(); ++i) {
    auto bent = sealed;
    bent[i] = static_cast<char>(bent[i] ^ 1);
    CHECK_FALSE(unseal(key, bent));
  }
  CHECK_FALSE(unseal(key, "short"));
}

TEST_CASE("crypto: base64 has the standard alphabet and padding", "[http][tokens]") {
  CHECK(crypto::base64("").empty());
  CHECK(crypto::base64("f") == "Zg==");
  CHECK(crypto::base64("fo") == "Zm8=");
  CHECK(crypto::base64("foo") == "Zm9v");
  CHECK(crypto::base64("\xfb\xff") == "+/8=");
}

TEST_CASE("crypto: base64url has one text per value", "[http][tokens]") {
  CHECK(base64url("\xff\xfe") == "__4");
  CHECK(from_base64url("__4") == "\xff\xfe");
  CHECK_FALSE(from_base64url("__5")); // unused bits set
  CHECK_FALSE(from_base64url("__4="));
  for (int byte = 0; byte < 256; ++byte)
    for (const auto& text :
         {std::format("AA{}AAA", static_cast<char>(byte)), std::format("AAAAAA{}", static_cast<char>(byte))})
      if (auto bytes = from_base64url(text))
        CHECK(base64url(*bytes) == text);
  CHECK_FALSE(from_base64url("a"));
}

TEST_CASE("tokens: the current and the previous keys count, and no others", "[http][tokens]") {
  auto text = key_ring::generate();
  std::vector<std::shared_ptr<const key_ring>> rings;
  for (int i = 0; i < 12; ++i, text = key_ring::renewed(text))
    rings.push_back(std::make_shared<const key_ring>(*key_ring::parse(text)));
  auto latest = office(rings.back());
  auto published = rings.back()->jwks();
  for (std::size_t i = 0; i < rings.size(); ++i) {
    bool counts = i + 2 >= rings.size();
    auto earlier = office(rings[i]);
    for (const auto& c : {queue_claims(), admission_claims()})
      CHECK(static_cast<bool>(latest.verify(earlier.sign(c))) == counts);
    CHECK(rings[i]->order_secret() == rings.front()->queue().front().secret);
    auto listed = published.find(base64url(rings[i]->admission().front().pair.public_key()));
    REQUIRE(listed != std::string::npos);
    CHECK((listed < published.find("retiredKeys")) == counts);
  }
  CHECK_FALSE(office(rings.front()).verify(latest.sign(queue_claims())));
}

TEST_CASE("tokens: a key is published before it signs", "[http][tokens]") {
  auto text = key_ring::generate();
  for (int i = 0; i < 3; ++i) {
    auto before = std::make_shared<const key_ring>(*key_ring::parse(text));
    text = key_ring::renewed(text);
    auto after = std::make_shared<const key_ring>(*key_ring::parse(text));
    const auto& signing = after->admission().front();
    CHECK(signing.id != before->admission().front().id);
    CHECK_THAT(before->jwks(), Catch::Contains(signing.id + R"(","x":")" + base64url(signing.pair.public_key())));
    CHECK_FALSE(office(before).verify(office(after).sign(admission_claims())));
  }
}

} // namespace tokens_test
