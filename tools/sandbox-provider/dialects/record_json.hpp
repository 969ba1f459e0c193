// Writes and reads records as JSON, by their `fields`.
#pragma once

#include "base/json/document.hpp"
#include "sandbox-provider/dialects/records.hpp"

#include <optional>
#include <type_traits>

namespace sluice::sandbox::dialects {

class record_writer {
public:
  explicit record_writer(json::json_writer& out) : out_{out} {}

  template <class Value>
  record_writer& operator()(std::string_view name, const Value& value) {
    out_.key(name);
    write(value);
    return *this;
  }

  template <class Value>
  record_writer& operator()(std::string_view name, const std::optional<Value>& value) {
    return value ? (*this)(name, *value) : *this;
  }

  template <class Value>
  void write(const std::vector<Value>& values) {
    out_.begin_array();
    for (const auto& value : values)
      write(value);
    out_.end_array();
  }

  template <class Value>
  void write(const Value& value) {
    if constexpr (std::is_same_v<Value, bool>) {
      out_.boolean(value);
    } else if constexpr (std::is_integral_v<Value> || std::is_enum_v<Value>) {
      out_.integer(static_cast<std::int64_t>(value));
    } else if constexpr (std::is_same_v<Value, milliseconds>) {
      out_.integer(value.count());
    } else if constexpr (std::is_same_v<Value, wall_time>) {
      out_.integer(to_ms(value));
    } else if constexpr (std::is_same_v<Value, std::string>) {
      out_.string(value);
    } else if constexpr (std::is_same_v<Value, text_map>) {
      out_.begin_object();
      for (const auto& [name, text] : value)
        out_.field(name, text);
      out_.end_object();
    } else {
      out_.begin_object();
      Value::fields(value, *this);
      out_.end_object();
    }
  }

private:
  json::json_writer& out_;
};

/// A missing field keeps its default.
class record_reader {
public:
  explicit record_reader(const json::document& object) : object_{object} {}

  template <class Value>
  record_reader& operator()(std::string_view name, Value& value) {
    if (const auto* found = object_.find(name))
      read(*found, value);
    return *this;
  }

  template <class Value>
  static void read(const json::document& from, std::optional<Value>& value) {
    read(from, value.emplace());
  }

  template <class Value>
  static void read(const json::document& from, std::vector<Value>& values) {
    for (const auto& item : from.items)
      read(item, values.emplace_back());
  }

  template <class Value>
  static void read(const json::document& from, Value& value) {
    if constexpr (std::is_same_v<Value, bool>) {
      value = from.boolean;
    } else if constexpr (std::is_same_v<Value, wall_time>) {
      value = wall_time_from_ms(from.integer);
    } else if constexpr (std::is_integral_v<Value> || std::is_enum_v<Value> || std::is_same_v<Value, milliseconds>) {
      value = static_cast<Value>(from.integer);
    } else if constexpr (std::is_same_v<Value, std::string>) {
      value = from.text;
    } else if constexpr (std::is_same_v<Value, text_map>) {
      for (const auto& field : from.fields)
        value[field.name] = field.value.text;
    } else {
      record_reader nested{from};
      Value::fields(value, nested);
    }
  }

private:
  const json::document& object_;
};

} // namespace sluice::sandbox::dialects
