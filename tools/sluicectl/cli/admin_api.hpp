// The admin API for commands: takes paths, returns documents, throws refusals with advice on what to do.
#pragma once

#include "base/json/document.hpp"
#include "sluicectl/cli/http_client.hpp"
#include "sluicectl/cli/output.hpp"

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// The options common to all commands.
struct settings {
  std::string url = "http://127.0.0.1:8080";
  std::filesystem::path key_file;
  tls_trust trust;
  bool json = false;
  unsigned timeout_seconds = 0; // 0: 30, or 600 for commands that read a whole log
};

/// A key, or a note on how to give one.
struct found_key {
  std::string text;
  std::string note;
};

/// Finds the key: --key-file, else SLUICE_ADMIN_KEY, else the file SLUICE_ADMIN_KEY_FILE. For a node on this machine also
/// var/admin.key below `folder`, else the only var/*/admin.key, else that of the package's node. No option takes the key itself: other users can see a
/// command line.
found_key find_admin_key(const settings& s, const node_address& node, const std::filesystem::path& folder);

class admin_api {
public:
  explicit admin_api(const settings& s);

  struct answer {
    unsigned status = 0;
    std::string text;
    json::document body;
    std::map<std::string, std::string> fields; // see http_answer
  };

  /// Return the answer if its status is 2xx, else throw. `doing` is shown on a terminal while the call takes long.
  answer get(const std::string& target, const std::string& doing = {}, bool slow = false);
  answer send(verb method, const std::string& target, const std::string& body = {}, const std::string& doing = {},
              bool slow = false);
  /// The same without reading the body.
  answer get_text(const std::string& target, const std::string& doing = {});
  /// The same for an answer with one JSON a line.
  std::vector<json::document> get_lines(const std::string& target, const std::string& doing);
  /// Returns the answer whatever its status.
  answer try_get(const std::string& target);
  /// Like `get`, but empty if the node is unreachable or not ready.
  std::optional<answer> get_if_available(const std::string& target);

  /// Sent with all further requests.
  void set_idempotency_key(std::string key) { idempotency_key_ = std::move(key); }

  bool has_key() const { return !key_.text.empty(); }

  const node_address& address() const { return client_.address(); }

private:
  answer receive(verb method, const std::string& target, const std::string& body, const std::string& doing, bool slow);
  json::document parsed(unsigned status, std::string_view text) const;
  answer exchange(verb method, const std::string& target, const std::string& body, const std::string& doing, bool slow);
  [[noreturn]] void refuse(const answer& a) const;

  settings settings_;
  http_client client_;
  found_key key_;
  std::string idempotency_key_;
  bool has_lost_node_ = false; // the last request got no answer
};

/// Of a node's problem, or of a refusal or warning in its response.
error_cause cause_in(const json::document& problem);
/// The node's problem; null if the node did not cause the failure.
json::document problem_of(const failure& why);
/// The key's role or scope does not allow the call.
bool is_forbidden(const failure& why);

} // namespace sluice::ctl
