// A destination in an S3-compatible bucket. It uses only PutObject, GetObject, ListObjectsV2 and DeleteObject, without conditions.
#pragma once

#include "base/net/http_client.hpp"
#include "services/backup/destination_settings.hpp"
#include "services/backup/engine/destination.hpp"

#include <stop_token>

namespace sluice::backup {

struct bucket_address {
  std::string url;    // of the bucket, without a final slash
  std::string prefix; // empty, or ends in a slash
  std::string region;

  /// From https://HOST/BUCKET/PREFIX or https://BUCKET.s3.REGION.HOST/PREFIX. Empty: it is neither.
  static std::optional<bucket_address> from(const std::string& location);
};

class bucket_destination final : public destination {
public:
  /// The location must be a bucket_address. `stop` cancels requests.
  bucket_destination(destination_settings settings, std::stop_token stop);

  void put(const std::string& name, const std::string& bytes) override;
  std::optional<std::string> get(const std::string& name) override;
  std::vector<std::string> list(const std::string& folder) override;
  void remove(const std::string& name) override;
  void prefetch(std::span<const std::string> names) override;

private:
  net::http_request request_for(const char* method, const std::string& target, std::string body = {}) const;
  /// Throws unless it succeeds or the object does not exist.
  net::http_response send(const net::http_request& request, const std::string& action);

  destination_settings settings_;
  bucket_address address_;
  std::stop_token stop_;
  net::http_client client_;
  std::optional<net::async_http_client> parallel_; // only a restore needs its thread
  std::map<std::string, std::string> prefetched_;
};

} // namespace sluice::backup
