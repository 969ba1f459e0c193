// Writes records in Protobuf's wire format. See wire_format.hpp.
#pragma once

#include "base/core/wire/wire_types.hpp"

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace sluice::wire {

/// Appends a record's fields. Zero and empty ones are left out, but for records, ids, and optionals that are set.
class writer {
public:
  /// `about`: how many bytes will come, where that is known and much; sizes of records then get their room at once.
  explicit writer(std::string& out, std::size_t about = 0) : out_{out}, end_{out.size() + about} {}

  template <class T>
  writer& operator()(std::uint32_t number, const T& value) {
    if constexpr (detail::scalar<T>) {
      if (detail::number_from(value) != 0)
        put(number, value);
    } else if constexpr (std::is_same_v<T, std::string>) {
      if (!value.empty())
        put(number, value);
    } else if constexpr (detail::is_list<T>::value) {
      if constexpr (detail::scalar<typename T::value_type>)
        packed(number, value, [](const auto& item) { return detail::number_from(item); });
      else
        for (const auto& item : value)
          put(number, item);
    } else {
      put(number, value);
    }
    return *this;
  }

  template <class T>
  writer& operator()(std::uint32_t number, const std::optional<T>& value) {
    if (value)
      put(number, *value);
    return *this;
  }

  template <class T>
  writer& operator()(std::uint32_t number, const std::shared_ptr<const T>& value) {
    if (value)
      put(number, *value);
    return *this;
  }

  template <detail::scalar T>
  writer& operator()(std::uint32_t number, const std::set<T>& values) {
    packed(number, values, [](const auto& item) { return detail::number_from(item); });
    return *this;
  }

  /// Each entry is a record: the key as field 1, then the value's fields.
  template <class Key, class Value>
  writer& operator()(std::uint32_t number, const std::map<Key, Value>& entries) {
    for (const auto& [key, value] : entries) {
      auto length = begin_nested(number);
      (*this)(1, key);
      Value::fields(value, *this);
      end_nested(length);
    }
    return *this;
  }

  /// A condition on the fields listed before it. It must also hold while they are zero: a reader checks it after every
  /// pass over the list, and fields may come in any order.
  writer& require(bool) { return *this; }

  /// Written even if it is zero.
  template <class T>
  writer& present(std::uint32_t number, const T& value) {
    put(number, value);
    return *this;
  }

  /// An optional struct whose fields are the record's own. `number` is its first one, which has to be `present`, so
  /// that a struct of zeros is not read back as absent.
  template <class T>
  writer& group(std::uint32_t, const std::optional<T>& value) {
    if (value)
      T::fields(*value, *this);
    return *this;
  }

  /// The values alone, which name their keys themselves.
  template <class Key, class Value, class Name>
  writer& values(std::uint32_t number, const std::map<Key, Value>& entries, Name) {
    for (const auto& [key, value] : entries)
      put(number, value);
    return *this;
  }

  /// Left out while it is `usual`, instead of while it is zero.
  template <class T>
  writer& unless(const T& usual, std::uint32_t number, const T& value) {
    if (value != usual)
      put(number, value);
    return *this;
  }

  /// An enumerator plus one, so that the first one is not left out as zero.
  template <class T>
  writer& from_one(std::uint32_t number, const std::optional<T>& value) {
    return (*this)(number, value ? static_cast<std::uint32_t>(*value) + 1 : 0);
  }

  /// fixed64 or fixed32: for what is random, and so would take more as a varint.
  template <std::unsigned_integral T>
  writer& fixed(std::uint32_t number, T value) {
    if (value != 0)
      put_fixed(number, value, sizeof value);
    return *this;
  }

  /// sint64: for what is often a little below zero.
  writer& zigzag(std::uint32_t number, std::int64_t value) {
    if (value != 0)
      put_varint(number, detail::zigzag(value));
    return *this;
  }

  /// Ascending numbers, more or less: what each adds to the one before it.
  template <class T>
  writer& steps(std::uint32_t number, const std::vector<T>& values) {
    std::int64_t before = 0;
    packed(number, values, [&before](const auto& value) {
      auto next = static_cast<std::int64_t>(detail::number_from(value));
      return detail::zigzag(next - std::exchange(before, next));
    });
    return *this;
  }

  /// Text that need not be UTF-8, or one byte for each element.
  template <class Bytes>
  writer& bytes(std::uint32_t number, const Bytes& value) {
    static_assert(sizeof value[0] == 1);
    if (!value.empty())
      put_bytes(number, value.data(), value.size());
    return *this;
  }

  writer& bytes(std::uint32_t number, const std::shared_ptr<const std::string>& value) {
    return value ? bytes(number, *value) : *this;
  }

  /// The field itself, even if it is zero or empty.
  template <class T>
  void put(std::uint32_t number, const T& value) {
    if constexpr (detail::scalar<T>) {
      put_varint(number, detail::number_from(value));
    } else if constexpr (std::is_same_v<T, std::string>) {
      put_bytes(number, value.data(), value.size());
    } else if constexpr (detail::raw_id<T>) {
      put_bytes(number, value.bytes.data(), value.bytes.size());
    } else {
      auto length = begin_nested(number);
      content(value);
      end_nested(length);
    }
  }

  /// A record's fields, or the one alternative that a variant holds.
  template <class T>
  void content(const T& value) {
    if constexpr (has_form<T>) {
      const auto written = form<T>::of(value);
      form<T>::type::fields(written, *this);
    } else if constexpr (detail::is_variant<T>::value) {
      std::visit([this](const auto& one) { this->put(one.wire_number, one); }, value);
    } else {
      T::fields(value, *this);
    }
  }

private:
  /// The bytes reserved for the length of a nested field.
  struct length_slot {
    std::size_t at;
    std::size_t size;
  };

  void put_varint(std::uint32_t number, std::uint64_t value);
  void put_fixed(std::uint32_t number, std::uint64_t value, std::size_t size);
  void put_bytes(std::uint32_t number, const void* data, std::size_t size);
  void varint(std::uint64_t value);

  /// The length precedes the content but is known only after it: reserves one byte, or as many as `about` needs.
  length_slot begin_nested(std::uint32_t number);
  void end_nested(length_slot length);

  template <class List, class Number>
  void packed(std::uint32_t number, const List& values, Number number_of) {
    if (values.empty())
      return;
    auto length = begin_nested(number);
    for (const auto& value : values)
      varint(number_of(value));
    end_nested(length);
  }

  std::string& out_;
  std::size_t end_; // about where the last byte will be
};

} // namespace sluice::wire
