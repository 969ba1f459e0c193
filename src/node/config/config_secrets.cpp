#include "node/config/config_secrets.hpp"

#include "base/core/text/edited_text.hpp"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <sstream>
#include <system_error>

namespace sluice::node {

namespace {

constexpr std::size_t secret_file_bytes_max = 4'096;

bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> prefixes) {
  return std::any_of(prefixes.begin(), prefixes.end(), [text](auto prefix) { return text.starts_with(prefix); });
}

bool is_stripe_key(std::string_view key) {
  return starts_with_any(key, {"sk_test_", "sk_live_", "rk_test_", "rk_live_"});
}

bool is_toss_key(std::string_view key) {
  return starts_with_any(key, {"test_sk_", "live_sk_", "test_gsk_", "live_gsk_"});
}

/// Completes "FILE ..."; empty: the key fits the provider.
std::string complaint_about_api_key(payments::provider_kind provider, std::string_view key) {
  using kind = payments::provider_kind;
  if (is_stripe_key(key))
    return provider == kind::stripe ? "" : "contains a key of Stripe; use it in an account with provider = \"stripe\"";
  if (is_toss_key(key))
    return provider == kind::toss ? ""
                                  : "contains a key of Toss Payments; use it in an account with provider = \"toss\"";
  if (provider == kind::sluice)
    return {};
  std::string wanted =
      provider == kind::stripe
          ? "; use a secret or restricted key, which begins with sk_test_, sk_live_, rk_test_ or rk_live_"
          : "; use the secret key, which begins with test_sk_ or live_sk_";
  if (starts_with_any(key, {"pk_test_", "pk_live_"}))
    return "contains a publishable key of Stripe" + wanted;
  if (starts_with_any(key, {"test_ck_", "live_ck_", "test_gck_", "live_gck_"}))
    return "contains a client key of Toss Payments" + wanted;
  return (key.starts_with("whsec_") ? "contains a webhook signing secret" : "does not contain a key") + wanted;
}

error bad_secret_file(const std::string& file, const std::string& complaint) {
  return {errc::bad_value, file + " " + complaint};
}

} // namespace

bool looks_like_secret(std::string_view text) {
  return is_stripe_key(text) || is_toss_key(text) || text.starts_with("whsec_");
}

result<std::vector<std::string>> read_secret_lines(const std::string& file) {
  std::error_code failed;
  auto status = std::filesystem::status(file, failed);
  if (failed && looks_like_secret(file))
    return error{errc::bad_value, "must be the name of a file, not the secret itself; put the secret into a file"};
  if (!failed && !std::filesystem::is_regular_file(status))
    return bad_secret_file(file, "is not a regular file; name the file that contains the secret");
  std::ifstream in{file, std::ios::binary};
  if (!in)
    return bad_secret_file(file, "cannot be read (" + std::generic_category().message(errno) +
                                     "); check its name, and that the user who runs sluiced may read it");
  std::string text(secret_file_bytes_max + 1, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(in.gcount()));
  if (text.size() > secret_file_bytes_max)
    return bad_secret_file(file, "is too large; it must contain only the secret");
  if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF"))
    return bad_secret_file(file, "is UTF-16; save it as UTF-8");
  if (text.starts_with("\xEF\xBB\xBF"))
    text.erase(0, 3);
  end_lines(text);
  std::vector<std::string> lines;
  std::istringstream rest{text};
  for (std::string line; std::getline(rest, line);) {
    line = trimmed(line, " \t\r");
    // A secret goes into an HTTP header.
    if (std::any_of(line.begin(), line.end(), [](unsigned char c) { return c <= ' ' || c > '~' || c == '"'; }))
      return bad_secret_file(file,
                             "contains a space, a quote or an unusual character; it must contain only the secret");
    if (!line.empty())
      lines.push_back(std::move(line));
  }
  if (lines.empty())
    return bad_secret_file(file, "is empty; put the secret into it");
  return lines;
}

result<api_key> read_api_key(payments::provider_kind provider, const std::string& file) {
  auto lines = read_secret_lines(file);
  if (!lines)
    return lines.why();
  if (lines->size() > 1)
    return bad_secret_file(file, "has several lines; it must contain only the current key");
  const auto& key = lines->front();
  if (auto complaint = complaint_about_api_key(provider, key); !complaint.empty())
    return bad_secret_file(file, complaint);
  if (provider == payments::provider_kind::sluice)
    return api_key{key};
  bool is_test = starts_with_any(key, {"sk_test_", "rk_test_", "test_"});
  return api_key{key, is_test ? domain::account_mode::test : domain::account_mode::live};
}

result<std::vector<std::string>> read_webhook_secrets(const std::string& file) {
  auto lines = read_secret_lines(file);
  if (lines && !std::all_of(lines->begin(), lines->end(), [](const auto& line) { return line.starts_with("whsec_"); }))
    return bad_secret_file(file,
                           "must contain the webhook endpoint's signing secret, which begins with whsec_; during a "
                           "rotation, write one on each line");
  return lines;
}

result<payments::account_settings> reread_secrets(const account_source& source) {
  auto settings = source.settings;
  if (!source.secret_file.empty()) {
    auto key = read_api_key(settings.provider, source.secret_file);
    if (!key)
      return key.why();
    if (settings.redirects() && key->mode != settings.mode)
      return bad_secret_file(source.secret_file,
                             "contains a " + std::string{domain::word_of(key->mode)} + " key, but the account is in " +
                                 std::string{domain::word_of(settings.mode)} + " mode; add another account for it");
    settings.secret = std::move(key->text);
  }
  if (!source.webhook_secret_file.empty()) {
    auto secrets = read_webhook_secrets(source.webhook_secret_file);
    if (!secrets)
      return secrets.why();
    settings.webhook_secrets = std::move(*secrets);
  }
  return settings;
}

} // namespace sluice::node
