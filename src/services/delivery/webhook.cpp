#include "services/delivery/webhook.hpp"

#include "base/crypto/crypto.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

constexpr std::string_view secret_prefix = "whsec_";

/// RFC 2047: lines of at most 76 characters, each with whole letters.
std::string encoded_words(std::string_view text) {
  constexpr std::size_t word_bytes = 39;
  std::string words;
  while (!text.empty()) {
    auto size = std::min(text.size(), word_bytes);
    while (size > 1 && size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0) == 0x80)
      --size;
    words.append(words.empty() ? "" : "\r\n ")
        .append("=?UTF-8?B?")
        .append(crypto::base64(text.substr(0, size)))
        .append("?=");
    text.remove_prefix(size);
  }
  return words;
}

/// RFC 5322's mailbox. A name that looks like an encoded word is encoded too, so that readers show it as it is.
std::string mailbox_text(const std::string& name, const std::string& address) {
  if (name.empty())
    return address;
  bool is_plain = name.find("=?") == std::string::npos && std::all_of(name.begin(), name.end(), [](char c) {
                    return c >= ' ' && c <= '~' && c != '"' && c != '\\';
                  });
  return (is_plain ? '"' + name + "\" <" : encoded_words(name) + "\r\n <") + address + '>';
}

} // namespace

std::string new_webhook_secret() {
  auto bytes = crypto::random_bytes<32>();
  return std::string{secret_prefix} + crypto::base64(std::string{bytes.begin(), bytes.end()});
}

std::optional<std::string> webhook_key(std::string_view secret) {
  if (!secret.starts_with(secret_prefix))
    return std::nullopt;
  secret.remove_prefix(secret_prefix.size());
  std::string text{secret.substr(0, secret.find('='))};
  std::replace(text.begin(), text.end(), '+', '-');
  std::replace(text.begin(), text.end(), '/', '_');
  auto key = crypto::from_base64url(text);
  return key && key->size() >= 24 && key->size() <= 64 && crypto::base64(*key) == secret ? key : std::nullopt;
}

std::vector<std::string> webhook_fields(const std::vector<std::string>& keys, const std::string& id, wall_time now,
                                        const std::string& body) {
  auto seconds = std::to_string(to_ms(now) / 1'000);
  auto content = id + '.' + seconds + '.' + body;
  std::string signatures = "webhook-signature:";
  for (const auto& key : keys) {
    auto signature = crypto::hmac_sha256{key}.sign(content);
    signatures.append(" v1,").append(crypto::base64({signature.data(), signature.size()}));
  }
  return {"webhook-id: " + id, "webhook-timestamp: " + seconds, std::move(signatures)};
}

bool is_mail_address(std::string_view text) {
  auto is_made_of = [](std::string_view part, std::string_view marks) {
    return !part.empty() && std::all_of(part.begin(), part.end(), [&](char c) {
      return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') ||
             marks.find(c) != std::string_view::npos;
    });
  };
  auto at = text.find('@');
  return at != std::string_view::npos && text.size() <= 254 && is_made_of(text.substr(0, at), ".!#$%&'*+/=?^_`{|}~-") &&
         is_made_of(text.substr(at + 1), ".-");
}

std::string mail_text(const notice& what, const std::string& sender, const std::string& sender_name,
                      const std::string& id, std::string_view date) {
  constexpr std::size_t line_bytes = 57;
  auto text = "Date: " + std::string{date} + "\r\nFrom: " + mailbox_text(sender_name, sender) + "\r\nTo: " + what.user +
              "\r\nMessage-ID: <" + id + sender.substr(sender.find('@')) +
              ">\r\nSubject: " + encoded_words(what.subject) +
              "\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; charset=UTF-8"
              "\r\nContent-Transfer-Encoding: base64\r\n\r\n";
  std::string body;
  for (char c : what.text)
    (body += c == '\n' ? "\r" : "") += c;
  for (std::size_t at = 0; at < body.size(); at += line_bytes)
    text.append(crypto::base64(std::string_view{body}.substr(at, line_bytes))).append("\r\n");
  return text;
}

} // namespace sluice::delivery
