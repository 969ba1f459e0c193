// The cluster's settings and certificates in a node's data folder.
#include "platform/configuration/folder.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace configuration_test {

using namespace sluice;
using namespace sluice::configuration;
using Catch::Contains;
using std::chrono::days;

namespace {

const wall_time today = wall_time_from_ms(1'800'000'000'000);

bundle bundle_with(values all) {
  return {new_bundle_id(), std::move(all), {crypto::new_authority(today)}};
}

} // namespace

TEST_CASE("configuration: printed settings are read back", "[configuration]") {
  values all{{"public-url", "https://a.example"},
             {"login.a.b.label", "\"Uni\" \\ 대학 # 1"},
             {"payment.shop.provider", "stripe"},
             {"payment.shop.secret-file", ""},
             {"trusted-proxy", "10.0.0.10"}};
  auto lines = config_lines(file_for(all));
  REQUIRE(lines);
  values read;
  auto names = names_of(*lines);
  for (std::size_t i = 0; i < names.size(); ++i)
    if ((*lines)[i].is_option())
      read[names[i]] = (*lines)[i].value.value();
  CHECK(read == all);
}

TEST_CASE("configuration: no name of a node's own option or of a path is shared", "[configuration]") {
  auto name = GENERATE(as<std::string>{}, "", "data", "listen", "backups", "restore", "public-url data", "payment..url",
                       "payment.../x.url", "payment.shop.data", "other.shop.url");
  values wanted{{name, "x"}};
  CHECK_THAT(complete(wanted, {}), Contains("is not an option that a cluster shares"));
}

TEST_CASE("configuration: a file without content keeps the present one", "[configuration]") {
  values wanted{{"backup-login-file", ""}};
  CHECK_THAT(complete(wanted, {}), Contains("needs a file"));
  CHECK(complete(wanted, {{"backup-login-file", "a:b"}}).empty());
  CHECK(wanted["backup-login-file"] == "a:b");
  wanted["backup-ca-file"].assign(100'000, 'x');
  CHECK_THAT(complete(wanted, {}), Contains("48 KiB"));
}

TEST_CASE("configuration: new settings wait beside the current ones until a start has succeeded", "[configuration]") {
  test::temp_folder data;
  folder stored{data.path()};
  auto first = bundle_with({{"public-url", "https://a.example"}});
  auto second = bundle_with({{"payment.shop.secret-file", "sk_test_1\n"}});
  CHECK(bundle_from(to_text(second)) == second);
  stored.install(first, "n1", today);
  stored.stage(second);
  CHECK(stored.read(stored.current()) == first.values);
  CHECK(stored.read(stored.next()) == second.values);
  CHECK(std::filesystem::status(stored.file_of(second.id, "payment.shop.secret-file")).permissions() ==
        std::filesystem::perms{0600});
  stored.commit(second.id);
  CHECK(stored.current() == second.id);
  CHECK(stored.next().empty());
  CHECK_THROWS(stored.read(first.id));
}

TEST_CASE("configuration: a certificate is renewed more than a year before it expires", "[configuration]") {
  test::temp_folder data;
  folder stored{data.path()};
  auto shared = bundle_with({});
  auto name = GENERATE(as<std::string>{}, "n1", "Rack_1.example~", ".n");
  CHECK(stored.renew_certificate(shared, name, today));
  auto first = read_file(stored.certificate_file());
  CHECK_FALSE(stored.renew_certificate(shared, name, today + days{400}));
  CHECK(stored.renew_certificate(shared, name, today + days{420}));
  CHECK(crypto::public_key_of(*first) != crypto::public_key_of(*read_file(stored.certificate_file())));
  SECTION("and not again and again before its CA expires") {
    CHECK(stored.renew_certificate(shared, name, today + days{3'500}));
    CHECK_FALSE(stored.renew_certificate(shared, name, today + days{3'600}));
  }
  SECTION("one from a clock that has been set back since is replaced") {
    CHECK(stored.renew_certificate(shared, name, today));
    CHECK_FALSE(stored.renew_certificate(shared, name, today));
  }
  SECTION("a damaged one is replaced") {
    write_file(stored.certificate_file(), "nonsense");
    CHECK(stored.renew_certificate(shared, name, today));
  }
}

TEST_CASE("configuration: while the CA is replaced, nodes one step apart trust each other", "[configuration]") {
  auto before = bundle_with({});
  auto original = before;
  for (int step = 1; step <= 3; ++step) {
    auto after = with_next_authority(before, today);
    CHECK_THAT(before.trusted(), Contains(after.signer().certificate));
    CHECK_THAT(after.trusted(), Contains(before.signer().certificate));
    CHECK((after.id != before.id) == (step == 3));
    before = after;
  }
  CHECK_THAT(before.trusted(), !Contains(original.trusted()));
}

} // namespace configuration_test
