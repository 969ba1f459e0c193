// Offsets, ids, and what may go out to whom.
#include "base/net/client_address.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/mail_message.hpp"
#include "services/delivery/webhook.hpp"

#include <catch2/catch.hpp>

namespace feed_test {

using namespace sluice;
using namespace sluice::delivery;
using namespace sluice::net;

TEST_CASE("feed: an offset that was cut or mistyped is refused, and one of another cluster is gone", "[http][feed]") {
  auto at = wall_time_from_ms(1'800'000'000'000);
  feed_offset offset{{{0}, {7, 0, at}}, {{255}, {1ull << 40, 3, at}}};
  auto text = offset_text(offset, "ours");
  CHECK(*offset_from(text, "ours") == offset);
  CHECK(offset_from(text, "theirs").why().code == errc::offset_gone);
  for (std::size_t i = 0; i < text.size(); ++i) {
    auto bent = text;
    bent[i] = bent[i] == 'A' ? 'B' : 'A';
    CHECK(offset_from(bent, "ours").why().code == errc::bad_value);
    CHECK(offset_from(text.substr(0, i), "ours").why().code == errc::bad_value);
  }
  for (std::uint32_t p = 0; p < 256; ++p)
    offset[{p}] = {1ull << 34, 300, at};
  CHECK(offset_text(offset, "ours").size() < 7'500); // fits a request line
}

TEST_CASE("feed: a fact has one id", "[http][feed]") {
  feed::fact_id id{{3}, 71, 0, wall_time_from_ms(36)};
  CHECK(fact_text(id) == "f_3_1z_0_10");
  CHECK(fact_id_from("f_3_1z_0_10") == id);
  for (const auto* wrong :
       {"", "f", "f_3_1z_0", "f_3_1Z_0_10", "f_03_1z_0_10", "f_3_0_0_10", "f_3_1z_0_-1", "f_3_1z_0_10_"})
    CHECK_FALSE(fact_id_from(wrong));
}

TEST_CASE("webhook: only public addresses are public", "[http][webhook]") {
  for (const auto* inside : {"0.0.0.0", "127.9.9.9", "10.1.2.3", "172.31.255.255", "192.168.0.1", "169.254.1.1",
                             "100.64.0.1", "224.0.0.1", "255.255.255.255", "::", "::1", "::ffff:10.0.0.1", "fd00::1",
                             "fe80::1", "ff02::1", "64:ff9b::a00:1", "2002:a00:1::"}) {
    INFO(inside);
    CHECK_FALSE(is_public(*client_address::from(inside)));
  }
  for (const auto* outside : {"203.0.113.7", "172.32.0.1", "2001:db8::1"})
    CHECK(is_public(*client_address::from(outside)));
}

TEST_CASE("webhook: secrets and mail addresses", "[http][webhook]") {
  CHECK(webhook_key(new_webhook_secret())->size() == 32);
  CHECK(webhook_key("whsec_" + std::string(32, '/')));
  for (const auto& wrong : {"whsec_" + std::string(28, 'A'), "whsec_" + std::string(88, 'A'), std::string(40, 'A'),
                            "whsec_" + std::string(32, '_')})
    CHECK_FALSE(webhook_key(wrong));
  CHECK(is_mail_address("o'neil+tickets@shop.example"));
  for (const auto* wrong : {"ann", "@x", "a@", "a@b@c", "a b@c", "a@b>\r\nBcc: c", "a@b,c"})
    CHECK_FALSE(is_mail_address(wrong));
}

} // namespace feed_test
