#include "services/delivery/mail_message.hpp"

#include "base/crypto/crypto.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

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

/// A MIME entity: its headers, an empty line, and its body.
std::string encoded_entity(const std::string& headers, std::string_view bytes) {
  constexpr std::size_t line_bytes = 57;
  auto entity = headers + "Content-Transfer-Encoding: base64\r\n\r\n";
  for (std::size_t at = 0; at < bytes.size(); at += line_bytes)
    entity.append(crypto::base64(bytes.substr(at, line_bytes))).append("\r\n");
  return entity;
}

std::string text_entity(const std::string& subtype, std::string_view text) {
  std::string body;
  for (char c : text)
    (body += c == '\n' ? "\r" : "") += c;
  return encoded_entity("Content-Type: text/" + subtype + "; charset=UTF-8\r\n", body);
}

std::string file_entity(const mail_file& file, bool is_inline) {
  return encoded_entity("Content-Type: " + file.media_type + "; name=\"" + file.name +
                            "\"\r\nContent-Disposition: " + (is_inline ? "inline" : "attachment") + "; filename=\"" +
                            file.name + "\"\r\n" + (is_inline ? "Content-ID: <" + file.name + ">\r\n" : ""),
                        file.bytes);
}

/// A single part stays as it is. All bodies are base64, which has no underscore, so a fixed boundary cannot occur in them.
std::string multipart_entity(const std::string& subtype, std::vector<std::string> parts, const char* parameters = "") {
  if (parts.size() == 1)
    return std::move(parts.front());
  auto boundary = "=_" + subtype;
  auto entity = "Content-Type: multipart/" + subtype + "; boundary=\"" + boundary + "\"" + parameters + "\r\n\r\n";
  for (const auto& part : parts)
    entity.append("--").append(boundary).append("\r\n").append(part);
  return entity.append("--").append(boundary).append("--\r\n");
}

std::string body_entity(const mail_message& mail) {
  std::vector alternatives{text_entity("plain", mail.text)};
  if (!mail.html.empty()) {
    std::vector related{text_entity("html", mail.html)};
    for (const auto& image : mail.images)
      related.push_back(file_entity(image, true));
    alternatives.push_back(multipart_entity("related", std::move(related), "; type=\"text/html\""));
  }
  std::vector mixed{multipart_entity("alternative", std::move(alternatives))};
  for (const auto& file : mail.attachments)
    mixed.push_back(file_entity(file, false));
  return multipart_entity("mixed", std::move(mixed));
}

} // namespace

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

std::string mail_text(const mail_message& mail, const std::string& sender, const std::string& sender_name,
                      const std::string& id, std::string_view date, const std::string& subject_prefix) {
  return "Date: " + std::string{date} +
         "\r\nFrom: " + mailbox_text(sender_name.empty() ? mail.sender_name : sender_name, sender) +
         "\r\nTo: " + mail.to + (mail.reply_to.empty() ? "" : "\r\nReply-To: " + mail.reply_to) + "\r\nMessage-ID: <" +
         id + sender.substr(sender.find('@')) + ">\r\nSubject: " + encoded_words(subject_prefix + mail.subject) +
         "\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n" + body_entity(mail);
}

} // namespace sluice::delivery
