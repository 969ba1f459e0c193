#include "services/payments/adapters/answer_reading.hpp"

#include "base/core/text/text_id.hpp"
#include "base/core/text/web_address.hpp"
#include "services/payments/adapters/request_writing.hpp"

#include <algorithm>
#include <charconv>
#include <ctime>

namespace sluice::payments::adapters {

namespace {

bool is_ascii_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

bool is_loopback_host(std::string_view host) {
  return host == "localhost" || host == "::1" ||
         (host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string_view::npos);
}

} // namespace

json::document parsed(std::string_view body) {
  auto document = json::parse_json(body, {.values_max = body.size() + 1});
  return document ? std::move(*document) : json::document{};
}

json_view json_view::operator[](std::string_view name) const {
  const auto* field = is_object() ? value_->find(name) : nullptr;
  return field != nullptr ? json_view{*field} : json_view{};
}

std::span<const json::document> json_view::items() const {
  return is_array() ? std::span<const json::document>{value_->items} : std::span<const json::document>{};
}

std::optional<bool> json_view::boolean() const {
  return is(json::document::kind::boolean) ? std::optional{value_->boolean} : std::nullopt;
}

std::optional<std::int64_t> json_view::integer() const {
  return is(json::document::kind::integer) ? std::optional{value_->integer} : std::nullopt;
}

std::string_view json_view::text() const {
  return is(json::document::kind::string) ? std::string_view{value_->text} : std::string_view{};
}

std::optional<std::int64_t> json_view::amount() const {
  auto value = integer();
  return value && *value >= 0 && *value <= provider_amount_max ? value : std::nullopt;
}

std::string json_view::id() const {
  return is_provider_id(text()) ? std::string{text()} : std::string{};
}

std::string json_view::code() const {
  return is_valid_name(text()) ? std::string{text()} : std::string{};
}

std::string json_view::currency() const {
  auto letters = text();
  bool is_code = letters.size() == 3 && std::all_of(letters.begin(), letters.end(), is_ascii_letter);
  return is_code ? in_capitals(letters) : std::string{};
}

bool is_provider_id(std::string_view text) {
  return !text.empty() && text.size() <= 255 && std::all_of(text.begin(), text.end(), [](char c) {
    return is_ascii_letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '-';
  });
}

std::optional<std::int64_t> number_in(std::string_view text) {
  std::int64_t value = 0;
  const auto* end = text.data() + text.size();
  auto read = std::from_chars(text.data(), end, value);
  return read.ec == std::errc{} && read.ptr == end && text.front() != '-' ? std::optional{value} : std::nullopt;
}

std::uint32_t refund_number_of(std::optional<std::int64_t> number) {
  return number && *number > 0 && *number <= UINT32_MAX ? static_cast<std::uint32_t>(*number) : 0;
}

std::string in_capitals(std::string_view text) {
  std::string capitals{text};
  for (auto& c : capitals)
    if (c >= 'a' && c <= 'z')
      c = static_cast<char>(c - 'a' + 'A');
  return capitals;
}

std::string printable(std::string_view text, std::size_t size_max) {
  std::string kept{text.substr(0, size_max)};
  std::replace_if(
      kept.begin(), kept.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  return kept;
}

std::string state_text_of(json_view state) {
  auto word = state.code();
  return word.empty() ? "unreadable" : word;
}

bool is_safe_redirect(std::string_view url, std::string_view account_url) {
  constexpr std::size_t size_max = 2'048;
  bool is_plain = std::all_of(url.begin(), url.end(), [](char c) { return c > ' ' && c <= '~'; }) &&
                  url.find_first_of("\"<>\\`") == std::string_view::npos;
  auto link = is_plain && url.size() <= size_max ? web_address::from(url) : std::nullopt;
  if (!link || link->is_secure)
    return link.has_value();
  auto account = web_address::from(account_url);
  return account && is_loopback_host(account->at.host) && is_loopback_host(link->at.host) &&
         link->at.port == account->at.port;
}

std::string joined_metadata(json_view metadata) {
  std::string text;
  for (std::size_t n = 1; text.size() < metadata_size_max; ++n) {
    auto piece = metadata[metadata_key(n)].text();
    if (piece.empty())
      break;
    text += printable(piece, metadata_size_max - text.size());
  }
  return text;
}

std::string_view header_of(const http_reply& reply, const std::string& lower_case_name) {
  auto found = reply.headers.find(lower_case_name);
  return found == reply.headers.end() ? std::string_view{} : std::string_view{found->second};
}

milliseconds retry_after(const http_reply& reply, wall_time now) {
  constexpr std::chrono::seconds longest = std::chrono::hours{24};
  auto text = header_of(reply, "retry-after");
  if (auto seconds = number_in(text))
    return std::min(std::chrono::seconds{*seconds}, longest);
  std::tm date{};
  if (::strptime(std::string{text}.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &date) == nullptr)
    return {};
  auto at = wall_time{std::chrono::seconds{::timegm(&date)}};
  return std::clamp<milliseconds>(at - now, milliseconds{}, longest);
}

domain::provider_answer unusable(const http_reply& reply, std::string_view why) {
  domain::provider_answer a;
  a.status = reply.status;
  a.detail = reply.status == 0 ? "no answer" : "status " + std::to_string(reply.status) + ": " + std::string{why};
  return a;
}

domain::list_page failed_page(const domain::provider_answer& a) {
  domain::list_page page;
  page.fault = a.fault;
  page.come_back = a.come_back;
  page.failure = a.detail;
  return page;
}

} // namespace sluice::payments::adapters
