#include "api/http/asset_loader.hpp"

#include "formats/event_file/event_file_assets.hpp"

namespace sluice::http {

void asset_loader::load(const std::string& digest, bool is_picture, on_loaded then) {
  response_cache::resource wanted{(is_picture ? "/picture/" : "/description/") + digest, {}, no_revision, {}};
  if (auto body = cache_.find(wanted, {}))
    return then(body, {});
  auto& callers = waiting_[wanted.key];
  callers.push_back(std::move(then));
  if (callers.size() > 1)
    return;
  auto on_reply = [this, wanted, is_picture](const domain::reply& reply, log_index) mutable {
    const auto* found = std::get_if<domain::asset_reply>(&reply);
    wanted.build = [&] { return is_picture ? event_file::decode_data_uri(found->content) : found->content; };
    auto body = found != nullptr ? cache_.get(wanted) : nullptr;
    auto answered = waiting_.extract(wanted.key);
    for (const auto& caller : answered.mapped())
      caller(body, body ? domain::refusal{} : std::get<domain::refusal>(reply));
  };
  partitions_.ask(entity_ref::of_catalogue(), domain::ask_asset{digest}, std::move(on_reply));
}

} // namespace sluice::http
