#include "net/outbound.hpp"

#include "core/letters.hpp"
#include "net/client_address.hpp"
#include "net/curl_handle.hpp"
#include "version/version.hpp"

#include <algorithm>
#include <cstring>

#include <netdb.h>
#include <strings.h>

namespace sluice::node {

namespace {

constexpr std::chrono::seconds receiver_patience{15};
constexpr std::size_t answer_bytes_max = 32 * 1024 * 1024;

/// By libcurl's own parser, so that the host that is judged is the one that is called. Empty: the URL has no such part.
std::string part_of(const std::string& url, CURLUPart part) {
  std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed{curl_url(), curl_url_cleanup};
  char* text = nullptr;
  if (curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK ||
      curl_url_get(parsed.get(), part, &text, 0) != CURLUE_OK)
    return {};
  std::string found{text};
  curl_free(text);
  return found.starts_with('[') ? found.substr(1, found.size() - 2) : found;
}

bool is_among(const std::string& host, const std::vector<std::string>& allowed) {
  return std::any_of(allowed.begin(), allowed.end(),
                     [&](const auto& name) { return ::strcasecmp(name.c_str(), host.c_str()) == 0; });
}

std::string is_private_text(const std::string& host) {
  return "resolves to this machine or a private network; if that is intended, start every node with --webhook-allow " +
         host;
}

/// What libcurl's callbacks share during one call.
struct transfer {
  const std::atomic<bool>& stopping;
  bool is_allowed = false;
  std::string* body = nullptr; // null: it is dropped
  bool was_kept_off = false;

  static curl_socket_t open(void* self, curlsocktype, curl_sockaddr* to) {
    auto& t = *static_cast<transfer*>(self);
    char text[NI_MAXHOST] = "";
    ::getnameinfo(&to->addr, to->addrlen, text, sizeof text, nullptr, 0, NI_NUMERICHOST);
    auto address = http::client_address::from(text);
    if (t.is_allowed || (address && http::is_public(*address)))
      return ::socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
    t.was_kept_off = true;
    return CURL_SOCKET_BAD;
  }

  static std::size_t receive(char* bytes, std::size_t, std::size_t size, void* self) {
    auto* body = static_cast<transfer*>(self)->body;
    return body == nullptr || body->append(bytes, size).size() <= answer_bytes_max ? size : 0;
  }

  static int go_on(void* self, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return static_cast<transfer*>(self)->stopping ? 1 : 0;
  }
};

std::size_t give_text(char* to, std::size_t size, std::size_t count, void* text) {
  auto& rest = *static_cast<std::string_view*>(text);
  auto given = rest.copy(to, size * count);
  rest.remove_prefix(given);
  return given;
}

/// libcurl passes on each line that a mail server says.
std::size_t keep_refusal(char* bytes, std::size_t, std::size_t size, void* refusal) {
  constexpr std::size_t kept_max = 150;
  if (std::string_view line{bytes, std::min(size, kept_max)}; line.starts_with('5'))
    static_cast<std::string*>(refusal)->assign(
        line.begin(), std::find_if(line.begin(), line.end(), [](char c) { return c < ' ' || c > '~'; }));
  return size;
}

/// Servers also refuse a recipient because they do not relay, or do not like the sender. Their codes of RFC 3463 tell which.
bool is_about_recipient(const std::string& refusal) {
  auto has = [&](const char* word) { return ::strcasestr(refusal.c_str(), word) != nullptr; };
  if (refusal.find("5.") == 4)
    return has("5.1.1") || has("5.1.2") || has("5.1.3") || has("5.1.6") || has("5.2.1");
  return refusal.starts_with("550") && !has("relay") && !has("sender") && !has("auth");
}

} // namespace

std::string complaint_about_receiver(const std::string& url, const std::vector<std::string>& allowed) {
  auto host = part_of(url, CURLUPART_HOST);
  bool is_spoken = url.starts_with("https://") || url.starts_with("http://") || url.starts_with("smtp://") ||
                   url.starts_with("smtps://");
  if (!is_spoken || host.empty() || url.size() > 2'000 || control_in(url))
    return "must be an address such as https://shop.example/hooks, or smtp://mail.example:587 for mail";
  if (!part_of(url, CURLUPART_USER).empty() || !part_of(url, CURLUPART_PASSWORD).empty())
    return "must not have a user or password: requests are signed, and a mail server's login is the secret";
  auto address = http::client_address::from(host);
  bool is_private = address ? !http::is_public(*address) : is_among(host, {"localhost"});
  return is_private && !is_among(host, allowed) ? is_private_text(host) : std::string{};
}

outbound::outbound(std::vector<std::string> allowed, const std::atomic<bool>& stopping)
    : allowed_{std::move(allowed)}, stopping_{stopping}, handle_{net::new_curl_handle()} {}

void outbound::prepare(const std::string& url, milliseconds patience) {
  auto* h = handle_.get();
  host_ = part_of(url, CURLUPART_HOST);
  curl_easy_reset(h);
  net::set_curl_defaults(h, url, "http,https,smtp,smtps", patience);
  curl_easy_setopt(h, CURLOPT_USERAGENT, (std::string{"Sluice/"} + program_version()).c_str());
}

outbound::outcome outbound::perform(bool keeps_body) {
  constexpr curl_off_t come_back_max = 3'600;
  auto* h = handle_.get();
  outcome o;
  transfer t{stopping_, is_among(host_, allowed_), keeps_body ? &o.body : nullptr};
  char why[CURL_ERROR_SIZE] = "";
  curl_easy_setopt(h, CURLOPT_ERRORBUFFER, why);
  curl_easy_setopt(h, CURLOPT_OPENSOCKETFUNCTION, transfer::open);
  curl_easy_setopt(h, CURLOPT_WRITEFUNCTION, transfer::receive);
  curl_easy_setopt(h, CURLOPT_XFERINFOFUNCTION, transfer::go_on);
  curl_easy_setopt(h, CURLOPT_NOPROGRESS, 0L);
  for (auto data : {CURLOPT_OPENSOCKETDATA, CURLOPT_WRITEDATA, CURLOPT_XFERINFODATA})
    curl_easy_setopt(h, data, &t);
  auto code = curl_easy_perform(h);
  curl_off_t seconds = 0;
  curl_easy_getinfo(h, CURLINFO_RESPONSE_CODE, &o.status);
  curl_easy_getinfo(h, CURLINFO_RETRY_AFTER, &seconds);
  curl_easy_reset(h); // closing a kept connection must not call back into this frame
  o.come_back = std::chrono::seconds{std::clamp<curl_off_t>(seconds, 0, come_back_max)};
  if (code != CURLE_OK)
    o.failure = t.was_kept_off ? "the address " + is_private_text(host_)
                               : on_one_line(why[0] != '\0' ? why : curl_easy_strerror(code));
  else if (o.status / 100 != 2)
    o.failure = "answered " + std::to_string(o.status) + (o.status / 100 == 3 ? "; redirects are not followed" : "");
  return o;
}

outbound::outcome outbound::get(const std::string& url, milliseconds patience) {
  prepare(url, patience);
  return perform(true);
}

outbound::outcome outbound::post(const std::string& url, const std::vector<std::string>& fields,
                                 const std::string& json) {
  auto all = fields;
  all.insert(all.end(), {"Content-Type: application/json", "Expect:"});
  auto list = net::curl_list_of(all);
  prepare(url, receiver_patience);
  curl_easy_setopt(handle_.get(), CURLOPT_HTTPHEADER, list.get());
  curl_easy_setopt(handle_.get(), CURLOPT_POSTFIELDS, json.c_str());
  return perform(false);
}

outbound::outcome outbound::mail(const std::string& url, const std::string& login, const std::string& from,
                                 const std::string& to, std::string_view text) {
  auto* h = handle_.get();
  auto list = net::curl_list_of({"<" + to + ">"});
  prepare(url, receiver_patience);
  if (!login.empty())
    curl_easy_setopt(h, CURLOPT_USERPWD, login.c_str());
  if (!login.empty() || !is_among(host_, allowed_))
    curl_easy_setopt(h, CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
  curl_easy_setopt(h, CURLOPT_MAIL_FROM, ("<" + from + ">").c_str());
  curl_easy_setopt(h, CURLOPT_MAIL_RCPT, list.get());
  curl_easy_setopt(h, CURLOPT_UPLOAD, 1L);
  curl_easy_setopt(h, CURLOPT_READFUNCTION, give_text);
  curl_easy_setopt(h, CURLOPT_READDATA, &text);
  std::string refusal;
  curl_easy_setopt(h, CURLOPT_HEADERFUNCTION, keep_refusal);
  curl_easy_setopt(h, CURLOPT_HEADERDATA, &refusal);
  auto sent = perform(false);
  if (sent.failure.starts_with("RCPT failed: 5")) { // libcurl has no code of its own for it
    sent.failure = "the server refuses the recipient: " + refusal;
    sent.is_final = is_about_recipient(refusal);
  }
  return sent;
}

} // namespace sluice::node
