// Payment accounts in the configuration file and on the command line, and their secret files.
#include "node/config/config_file.hpp"
#include "node/config/shared_settings.hpp"

#include <catch2/catch.hpp>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace config_accounts_test {

using namespace sluice;
using namespace sluice::node;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

class account_files {
public:
  account_files() { REQUIRE(::mkdtemp(folder_.data()) != nullptr); }

  ~account_files() { std::filesystem::remove_all(folder_); }

  std::string write(const std::string& content, const std::string& name = "key") const {
    auto file = folder_ + "/" + name;
    std::ofstream{file, std::ios::binary} << content;
    return file;
  }

  /// Three lines.
  std::string section(const std::string& provider, const std::string& key) const {
    return "[payment.shop]\nprovider = \"" + provider + "\"\nsecret-file = \"" + write(key) + "\"\n";
  }

private:
  std::string folder_ = (std::filesystem::temp_directory_path() / "sluice-accounts-XXXXXX").string();
};

payment_config parse(const std::string& text, written_payments written = {"127.0.0.1:1"}) {
  CLI::App app;
  std::string data;
  app.add_option("--data", data);
  config_file file{app};
  file.collect(payment_section(), written.accounts);
  std::istringstream in{text};
  file.from_config(in);
  return read_payments(written);
}

payments::account_settings first_account(const std::string& text, const written_payments& written = {"127.0.0.1:1"}) {
  return parse(text, written).named_accounts.at(0).settings;
}

std::string error_in(const std::string& text, const written_payments& written = {"127.0.0.1:1"}) {
  try {
    parse(text, written);
  } catch (const std::runtime_error& e) {
    return e.what();
  }
  return {};
}

} // namespace

TEST_CASE("accounts: the provider and the key decide the defaults", "[node][config]") {
  account_files files;
  auto live = first_account(files.section("stripe", "rk_live_1"));
  CHECK(live.url == "https://api.stripe.com");
  CHECK(live.mode == domain::account_mode::live);
  CHECK(std::pair{live.calls_per_second, live.endpoint_calls_per_second} == std::pair{100u, 25u});
  CHECK(first_account(files.section("stripe", "sk_test_1")).calls_per_second == 25);
  auto toss = first_account(files.section("toss", "test_sk_1") + "calls-per-second = 0\nlist-lag = \"2m\"\n");
  CHECK(toss.mode == domain::account_mode::test);
  CHECK(toss.endpoint_calls_per_second == 0);
  CHECK(toss.list_lag == 2min);
  CHECK(parse("# nothing\n").default_account.settings.mode == domain::account_mode::unknown);
}

TEST_CASE("accounts: a section and a flag mean the same", "[node][config]") {
  account_files files;
  config from_file;
  from_file.payment =
      parse(files.section("toss", "live_sk_hidden") + "url = \"https://Pay.Example:443/t/\"\ndata = \"x\"\n");
  auto key = files.write("live_sk_hidden_too", "rotated");
  config from_flag;
  from_flag.payment =
      read_payments({"127.0.0.1:1",
                     {},
                     {parse_account_flag("shop, provider=toss,secret-file=" + key + ",url=https://pay.example/t")}});
  CHECK(shared_settings(from_file) == shared_settings(from_flag));
  CHECK(shared_settings(from_file).at("payment.shop") == "toss https://pay.example/t live");
  for (const auto& setting : shared_settings(from_file))
    CHECK_THAT(setting.second, !Contains("hidden"));
  from_flag.payment_provider = "http://" + from_file.payment_provider + "/";
  CHECK(shared_settings(from_file) == shared_settings(from_flag));
  CHECK_THROWS_WITH(parse_account_flag("provider=toss"), Contains("must begin with a payment account's name"));
  CHECK_THROWS_WITH(parse_account_flag("a,secret=sk_live_hidden"), Contains("secret-file") && !Contains("hidden"));
}

TEST_CASE("accounts: what editors add to a secret file is ignored", "[node][config]") {
  account_files files;
  CHECK(first_account(files.section("stripe", "\xEF\xBB\xBFsk_test_1 \r\n\r\n")).secret == "sk_test_1");
  auto webhooks = "webhook-secret-file = \"" + files.write("whsec_a\r\n\nwhsec_b", "webhook") + "\"\n";
  CHECK(first_account(files.section("stripe", "sk_test_1") + webhooks).webhook_secrets ==
        std::vector<std::string>{"whsec_a", "whsec_b"});
}

TEST_CASE("accounts: a wrong secret file is refused with its line, and the secret is not repeated", "[node][config]") {
  account_files files;
  const std::vector<std::array<std::string, 3>> cases{
      {"stripe", "pk_live_hidden", "a publishable key of Stripe; use a secret or restricted key"},
      {"stripe", "live_sk_hidden", "a key of Toss Payments"},
      {"stripe", "whsec_hidden", "a webhook signing secret"},
      {"toss", "sk_live_hidden", "a key of Stripe"},
      {"toss", "test_ck_hidden", "a client key"},
      {"sluice", "sk_live_hidden", "a key of Stripe"},
      {"stripe", " \n", "is empty"},
      {"stripe", "sk_live_hidden\nsk_live_hidden2", "several lines"},
      {"stripe", "\"sk_live_hidden\"", "a quote"},
      {"stripe", "\xFF\xFEs", "UTF-16"}};
  for (const auto& [provider, key, complaint] : cases)
    CHECK_THAT(error_in(files.section(provider, key)),
               Contains("--config, line 3: secret-file: ") && Contains(complaint) && !Contains("hidden"));
  const std::string start = "[payment.a]\nprovider = stripe\n";
  CHECK_THAT(error_in(start + "secret-file = " + files.write("") + ".absent"),
             Contains("cannot be read (No such file"));
  for (const char* line : {"secret-file = sk_live_hidden", "secret-key = sk_live_hidden", "sk_live_hidden"})
    CHECK_THAT(error_in(start + line), Contains("line 3") && Contains("file") && !Contains("hidden"));
}

TEST_CASE("accounts: other mistakes name their line and their fix", "[node][config]") {
  account_files files;
  auto shop = files.section("stripe", "sk_test_1");
  CHECK_THAT(error_in("[payment.external]\n"), Contains("line 1: the name 'external' is reserved"));
  CHECK_THAT(error_in("[payment.default]\n"), Contains("line 1: the name 'default' is reserved"));
  CHECK_THAT(error_in("[payment.a.b]\n"), Contains("letters, digits"));
  CHECK_THAT(error_in("[payments.a]\n"), Contains("except [payment.NAME]"));
  CHECK_THAT(error_in("provider = stripe\n"), Contains("below a line such as [payment.shop]"));
  CHECK_THAT(error_in("[payment.a]\nprovider = stripe\n"), Contains("line 1: the account needs secret-file"));
  CHECK_THAT(error_in(shop + shop), Contains("line 4: the account 'shop' is defined twice"));
  CHECK_THAT(error_in(shop + "provider = toss\n"), Contains("already set in line 2"));
  CHECK_THAT(error_in(shop + "ca_file = x\n"), Contains("did you mean 'ca-file'"));
  CHECK_THAT(error_in(shop + "ca-file = " + files.write("text", "ca")), Contains("no certificate"));
  CHECK_THAT(error_in(shop + "mode = live\n"), Contains("the key's prefix decides"));
  CHECK_THAT(error_in(shop + "list-lag = 30\n"), Contains("line 4: list-lag: must be a duration"));
  CHECK_THAT(error_in(shop + "calls-per-second = -1\n"), Contains("a whole number"));
  CHECK_THAT(error_in(shop + "proxy = http://me:hidden@proxy.example\n"), Contains("a login") && !Contains("hidden"));
}

TEST_CASE("accounts: a secret travels over plain HTTP only on this machine, and never through a proxy",
          "[node][config]") {
  account_files files;
  auto shop = files.section("stripe", "sk_test_1");
  CHECK_THAT(error_in(shop + "url = http://pay.example\n"),
             Contains("line 4: url: plain HTTP would expose the secret"));
  CHECK_THAT(error_in("#\n", {"pay.example:80", {{"secret-file", files.write("token", "card")}}}),
             Contains("--payment-provider: plain HTTP"));
  written_payments proxied{.provider = "127.0.0.1:1", .proxy = "http://proxy.example:3128"};
  CHECK(first_account(shop, proxied).proxy == "http://proxy.example:3128");
  for (const char* line : {"url = http://127.0.0.1:1", "url = http://[::1]:1", "proxy = none"})
    CHECK(first_account(shop + line, proxied).proxy.empty());
}

TEST_CASE("accounts: a reload takes a new key, but not one of another mode", "[node][config]") {
  account_files files;
  auto source = parse(files.section("stripe", "sk_test_1")).named_accounts.at(0);
  files.write("rk_test_2\n");
  auto rotated = reread_secrets(source);
  REQUIRE(rotated);
  CHECK(rotated->secret == "rk_test_2");
  files.write("sk_live_3");
  auto refused = reread_secrets(source);
  REQUIRE_FALSE(refused);
  CHECK_THAT(refused.why().detail, Contains("a live key, but the account is in test mode"));
}

} // namespace config_accounts_test
