// The bytes of calls between nodes. Nodes of released versions read and write them, so they must not change.
//
// Arguments and answers are one line of words (base/core/wire/words.hpp) or Protobuf bytes. A reply has no status field: an empty
// reply stands for any error, so an answer that could be empty needs a marker. No other code knows these conventions.
#pragma once

#include "base/core/wire/wire_format.hpp"
#include "base/core/wire/words.hpp"
#include "platform/rpc/backups_calls.hpp"
#include "platform/rpc/cluster_admin_calls.hpp"
#include "platform/rpc/delivery_calls.hpp"
#include "platform/rpc/inspection_calls.hpp"
#include "platform/rpc/sale_reports_calls.hpp"
#include "platform/rpc/visitor_calls.hpp"

#include <optional>
#include <string>
#include <type_traits>
#include <utility>

namespace sluice::rpc::encoding {

// ---- values with an encoding of their own; `read` returns false for invalid bytes ----

std::string write(const std::string& bytes);
bool read(std::string text, std::string& bytes);
std::string write(const calls::accepted&);
bool read(const std::string& text, calls::accepted&);
std::string write(const calls::document& d);
bool read(std::string text, calls::document& d);
std::string write(const calls::slots::answer& a);
bool read(const std::string& text, calls::slots::answer& a);
std::string write(const calls::heard::answer& a);
bool read(const std::string& text, calls::heard::answer& a);
std::string write(const calls::warm::answer& a);
bool read(std::string text, calls::warm::answer& a);
std::string write(const calls::feed_written& q);
bool read(const std::string& text, calls::feed_written& q);
std::string write(const proto::FeedPage& page);

// ---- all other values ----

template <class T>
std::string write(const T& value) {
  if constexpr (requires { value.SerializeAsString(); })
    return value.SerializeAsString();
  else if constexpr (requires { value.record; })
    return wire::write(value);
  else if constexpr (requires { value.body; })
    return encoding::write(value.body);
  else
    return words::to_text(value);
}

template <class T>
bool read(const std::string& text, T& value) {
  if constexpr (requires { value.ParseFromString(text); }) {
    return value.ParseFromString(text);
  } else if constexpr (requires { value.record; }) {
    return wire::read(text, value);
  } else if constexpr (requires { value.body; }) {
    return encoding::read(text, value.body);
  } else {
    words::reader in{text};
    T::fields(value, in);
    return in.ok();
  }
}

// ---- replies: an answer or an error ----

template <class Question>
struct reply {
  using answer = typename Question::answer;

  static std::string write(const result<answer>& r) { return r ? encoding::write(*r) : std::string{}; }

  static result<answer> read(std::string text) {
    answer a;
    if (text.empty() || !encoding::read(std::move(text), a))
      return declined();
    return a;
  }
};

/// Carries `not_found` and `action_not_allowed` with their details.
template <>
struct reply<calls::order_proof> {
  static std::string write(const result<calls::document>& r);
  static result<calls::document> read(std::string text);
};

template <>
struct reply<calls::order_log> : reply<calls::order_proof> {};

struct sale_reply {
  errc why{};
  std::string text; // JSON, or the error's detail

  static void fields(auto& m, auto& f) { f(1, m.why)(2, m.text); }
};

/// Carries every error.
template <>
struct reply<calls::sale> {
  static std::string write(const result<calls::document>& r);
  static result<calls::document> read(const std::string& text);
};

} // namespace sluice::rpc::encoding
