#include "services/backup/bucket_destination.hpp"

#include "base/core/text/letters.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/core/text/web_address.hpp"
#include "base/crypto/crypto.hpp"

#include <pugixml.hpp>

#include <algorithm>
#include <future>
#include <thread>

namespace sluice::backup {

namespace {

std::string s3_error_field(const net::http_response& response, const char* field) {
  constexpr std::size_t length_max = 300;
  pugi::xml_document document;
  document.load_buffer(response.body.data(), response.body.size());
  return on_one_line(std::string{document.child("Error").child_value(field)}.substr(0, length_max));
}

const char* fix_for_s3_error(const std::string& code) {
  if (code == "InvalidAccessKeyId" || code == "SignatureDoesNotMatch")
    return "check the key and its secret in backup-login-file";
  if (code == "AccessDenied")
    return "allow this key to list, read, write and delete objects";
  if (code == "NoSuchBucket")
    return "create the bucket, or correct the URL";
  if (code == "RequestTimeTooSkewed")
    return "correct this machine's clock";
  return "check the bucket's URL and backup-region";
}

std::string explain_s3_failure(const net::http_response& response) {
  if (response.error != net::http_error::none)
    return response.cause + (response.error == net::http_error::untrusted ? "; name its CA with backup-ca-file"
                                                                          : "; check the URL and the network");
  auto code = s3_error_field(response, "Code");
  return "the server answered " + std::to_string(response.status) +
         (code.empty() ? "" : ' ' + code + " (" + s3_error_field(response, "Message") + ')') + "; " +
         (response.status >= 500 ? "check the server" : fix_for_s3_error(code));
}

} // namespace

std::optional<bucket_address> bucket_address::from(const std::string& location) {
  auto address = web_address::from(location);
  if (!address || location.find_first_of("@?#") != std::string::npos)
    return std::nullopt;
  auto origin = location.substr(0, location.find('/', location.find("://") + 3));
  auto path = location.size() > origin.size() ? location.substr(origin.size() + 1) + '/' : std::string{};
  // libcurl's versions differ in how they sign other characters.
  for (std::size_t at = 0; at < path.size(); at = path.find('/', at) + 1)
    if (auto part = path.substr(at, path.find('/', at) - at);
        part.empty() || part.front() == '.' || percent_encoded(part) != part)
      return std::nullopt;
  bucket_address bucket{origin, path, "us-east-1"};
  auto host = '.' + address->at.host;
  auto s3 = host.rfind(".s3.");
  if (auto rest = s3 == std::string::npos ? std::string{} : host.substr(s3 + 4); std::ranges::count(rest, '.') >= 2)
    bucket.region = rest.substr(0, rest.find('.'));
  if (s3 != std::string::npos && s3 > 0)
    return bucket;
  if (path.empty())
    return std::nullopt;
  bucket.url += '/' + path.substr(0, path.find('/'));
  bucket.prefix = path.substr(path.find('/') + 1);
  return bucket;
}

bucket_destination::bucket_destination(destination_settings settings, std::stop_token stop)
    : settings_{std::move(settings)}, address_{bucket_address::from(settings_.location).value()}, stop_{std::move(
                                                                                                      stop)} {}

net::http_request bucket_destination::request_for(const char* method, const std::string& target,
                                                  std::string body) const {
  net::http_request r{.method = method, .url = address_.url + '/' + target};
  r.headers = {"x-amz-content-sha256: " + crypto::sha256_hex(body)}; // libcurl 7 does not add it
  if (r.method != "GET")
    r.headers.emplace_back("Content-Type: application/octet-stream");
  r.body = std::move(body);
  r.connect_timeout = std::chrono::seconds{5};
  r.response_bytes_max = 128 * 1024 * 1024;
  r.ca_file = settings_.ca_file;
  r.is_idempotent = true;
  r.proxy = settings_.proxy;
  r.proxy_login = settings_.proxy_login;
  r.aws_scope = (settings_.region.empty() ? address_.region : settings_.region) + ":s3";
  r.aws_login = settings_.login;
  return r;
}

net::http_response bucket_destination::send(const net::http_request& request, const std::string& action) {
  constexpr int attempts_max = 3;
  for (int attempt = 1;; ++attempt) {
    auto response = client_.send(request, [this] { return !stop_.stop_requested(); });
    if (response.is_success() || (request.method != "PUT" && s3_error_field(response, "Code") == "NoSuchKey"))
      return response;
    // S3 fails a small share of requests by design.
    if (attempt == attempts_max || (response.status < 500 && response.error != net::http_error::broken))
      throw destination_error{"cannot " + action + " at " + settings_.location + ": " + explain_s3_failure(response)};
    std::this_thread::sleep_for(attempt * std::chrono::milliseconds{100});
  }
}

void bucket_destination::put(const std::string& name, const std::string& bytes) {
  send(request_for("PUT", address_.prefix + name, bytes), "write " + name);
}

std::optional<std::string> bucket_destination::get(const std::string& name) {
  if (auto ready = prefetched_.extract(name))
    return std::move(ready.mapped());
  auto response = send(request_for("GET", address_.prefix + name), "read " + name);
  return response.is_success() ? std::optional{std::move(response.body)} : std::nullopt;
}

std::vector<std::string> bucket_destination::list(const std::string& folder) {
  auto prefix = address_.prefix + folder;
  std::vector<std::string> names;
  auto add = [&](std::string_view key) {
    if (key.starts_with(prefix) && key.size() > prefix.size())
      names.emplace_back(key.substr(prefix.size()));
  };
  for (std::string token;;) {
    // libcurl 7 signs the query as it is written, so it must be sorted and encoded.
    auto query = '?' + (token.empty() ? "" : "continuation-token=" + percent_encoded(token) + '&') +
                 "delimiter=%2F&list-type=2&prefix=" + percent_encoded(prefix);
    auto response = send(request_for("GET", query), "list the files");
    pugi::xml_document document;
    auto page = document.load_buffer(response.body.data(), response.body.size()) ? document.child("ListBucketResult")
                                                                                 : pugi::xml_node{};
    bool has_more = page.child("IsTruncated").text().as_bool();
    std::string next = page.child_value("NextContinuationToken");
    if (!page || (has_more && (next.empty() || next == token)))
      throw destination_error{settings_.location +
                              " does not answer with an S3 listing; the URL must be https://HOST/BUCKET"};
    for (auto object : page.children("Contents"))
      add(object.child_value("Key"));
    for (auto below : page.children("CommonPrefixes"))
      add(below.child_value("Prefix"));
    if (!has_more)
      return names;
    token = std::move(next);
  }
}

void bucket_destination::remove(const std::string& name) {
  if (!name.ends_with('/')) // a bucket has no folders
    send(request_for("DELETE", address_.prefix + name), "delete " + name);
}

/// `get` repeats a request that fails here, and reports the error.
void bucket_destination::prefetch(std::span<const std::string> names) {
  constexpr std::size_t connections = 32;
  if (!parallel_)
    parallel_.emplace(2 * connections, connections);
  std::map<std::string, std::future<net::http_response>> responses;
  for (const auto& name : names) {
    auto promise = std::make_shared<std::promise<net::http_response>>();
    auto future = promise->get_future();
    if (parallel_->send(request_for("GET", address_.prefix + name),
                        [promise](auto response) { promise->set_value(std::move(response)); }))
      responses.emplace(name, std::move(future));
  }
  prefetched_.clear();
  for (auto& [name, future] : responses)
    if (auto response = future.get(); response.is_success())
      prefetched_.emplace(name, std::move(response.body));
}

} // namespace sluice::backup
