// Reads descriptions and pictures from the catalogue into the node's response cache.
#pragma once

#include "api/http/response_cache.hpp"
#include "platform/rpc/requester.hpp"

#include <map>
#include <vector>

namespace sluice::http {

/// Belongs to one bridge. Simultaneous requests for an asset share one query.
class asset_loader {
public:
  /// Gets the body, or null and the reason.
  using on_loaded = std::function<void(const std::shared_ptr<const shared_body>&, const domain::refusal&)>;

  asset_loader(rpc::requester& partitions, response_cache& cache) : partitions_{partitions}, cache_{cache} {}

  /// A picture's body is the image itself.
  void load(const std::string& digest, bool is_picture, on_loaded then);

private:
  rpc::requester& partitions_;
  response_cache& cache_;
  std::map<std::string, std::vector<on_loaded>> waiting_; // by the key in the cache
};

} // namespace sluice::http
