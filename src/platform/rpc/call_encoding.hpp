// The bytes of calls between nodes. Nodes of released versions read and write them, so they must not change.
//
// Arguments and answers are one line of words (core/words.hpp) or Protobuf bytes. A reply has no status field: an empty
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

namespace question = node::question;

// ---- values with an encoding of their own; `read` returns false for invalid bytes ----

std::string write(const std::string& bytes);
bool read(std::string text, std::string& bytes);
std::string write(const question::accepted&);
bool read(const std::string& text, question::accepted&);
std::string write(const question::document& d);
bool read(std::string text, question::document& d);
std::string write(const question::slots::answer& a);
bool read(const std::string& text, question::slots::answer& a);
std::string write(const question::heard::answer& a);
bool read(const std::string& text, question::heard::answer& a);
std::string write(const question::warm::answer& a);
bool read(std::string text, question::warm::answer& a);
std::string write(const question::feed_written& q);
bool read(const std::string& text, question::feed_written& q);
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

/// Carries `not_found` with its detail.
template <>
struct reply<question::order_proof> {
  static std::string write(const result<question::document>& r);
  static result<question::document> read(std::string text);
};

struct sale_reply {
  errc why{};
  std::string text; // JSON, or the error's detail

  static void fields(auto& m, auto& f) { f(1, m.why)(2, m.text); }
};

/// Carries every error.
template <>
struct reply<question::sale> {
  static std::string write(const result<question::document>& r);
  static result<question::document> read(const std::string& text);
};

} // namespace sluice::rpc::encoding
