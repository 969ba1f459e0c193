// Requests to the in-process node, and the transcript that a failure prints.
#pragma once

#include "base/json/document.hpp"
#include "support/test_node.hpp"

#include <map>
#include <set>

namespace sluice::model {

/// A part of a JSON response. An absent one reads as empty, zero or false.
class json_value {
public:
  json_value() = default;
  explicit json_value(std::string_view text);

  explicit operator bool() const { return at_ != nullptr; }

  json_value operator[](std::string_view name) const;
  std::vector<json_value> items() const;
  bool has_members_of(const json_value& object) const;

  std::string text() const { return at_ ? at_->text : ""; }

  std::int64_t number() const { return at_ ? at_->integer : 0; }

  bool is_true() const { return at_ && at_->boolean; }

  /// Milliseconds since 1970.
  std::int64_t time() const;

  std::string json() const { return at_ ? json::canonical_json(*at_) : ""; }

private:
  json_value part(const json::document* of) const;

  std::shared_ptr<const json::document> at_;
};

/// An object's members, as JSON texts.
using json_fields = std::map<std::string, std::string>;

std::string json_string(std::string_view text);
std::string json_array(const std::vector<std::string>& items);
std::string json_object(const json_fields& fields);

struct request {
  std::string method;
  std::string path;
  json_fields body = {};
  std::string token = test::test_node::admin_key;
  std::string key = {}; // empty: a new one
};

struct response : json_value {
  unsigned status = 0;

  bool is_ok() const { return status < 400; }

  std::string code() const { return (*this)["code"].text(); }
};

class api_client {
public:
  explicit api_client(test::test_node& node) : node_{node} {}

  /// Lets time pass until the answer comes.
  response send(const request& r);
  /// For a request that must succeed. It stays out of the transcript.
  json_value read(const request& r);

  json_value get(const std::string& path) { return read({"GET", path}); }

  std::string new_key() { return "key-" + std::to_string(++keys_); }

  void note(const std::string& line) { transcript_.append("\n  ").append(line); }

  const std::string& transcript() const { return transcript_; }

  /// Method and path of what `send` has sent with success.
  const std::set<std::string>& accepted() const { return accepted_; }

private:
  response exchange(const request& r);

  test::test_node& node_;
  unsigned keys_ = 0;
  std::string transcript_;
  std::set<std::string> accepted_;
};

} // namespace sluice::model
