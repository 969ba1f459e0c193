// Copies a record of base/core/wire/wire_format.hpp into a libprotobuf message by reflection, without any bytes in between.
#pragma once

#include "base/core/large_variant.hpp"
#include "base/core/wire/wire_types.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <typeindex>
#include <utility>
#include <variant>
#include <vector>

namespace sluice::test {

/// What the copies so far have reached.
struct mirror_coverage {
  std::set<std::type_index> records;
  std::set<const google::protobuf::FieldDescriptor*> fields; // that had a value
};

/// Throws if the message lacks a field of the record, or if the field's type cannot hold the value.
class record_mirror {
public:
  record_mirror(google::protobuf::Message& to, mirror_coverage& reached) : to_{to}, reached_{reached} {}

  template <class T>
  void content(const T& value) {
    if constexpr (wire::has_form<T>) {
      content(wire::form<T>::of(value));
    } else {
      reached_.records.emplace(typeid(T));
      T::fields(value, *this);
    }
  }

  template <class... T>
  void content(const std::variant<T...>& value) {
    ((std::holds_alternative<T>(value) ? void((*this)(T::wire_number, std::get<T>(value))) : void()), ...);
  }

  template <class Variant>
  void content(const large_variant<Variant>& value) {
    content(static_cast<const Variant&>(value));
  }

  // What a list of fields calls:

  template <class T>
  record_mirror& operator()(std::uint32_t number, const T& value) {
    if constexpr (wire::detail::scalar<T>) {
      set_number(number, wire::detail::number_from(value), std::is_signed_v<T> || wire::detail::time<T>);
    } else if constexpr (std::is_same_v<T, std::string>) {
      set_text(number, value);
    } else if constexpr (wire::detail::raw_id<T>) {
      bytes(number, value.bytes);
    } else if constexpr (wire::detail::is_list<T>::value) {
      for (const auto& item : value)
        (*this)(number, item);
    } else {
      nested(number).content(value);
    }
    return *this;
  }

  template <class T>
  record_mirror& operator()(std::uint32_t number, const std::optional<T>& value) {
    return value ? (*this)(number, *value) : *this;
  }

  template <class T>
  record_mirror& operator()(std::uint32_t number, const std::shared_ptr<const T>& value) {
    return value ? (*this)(number, *value) : *this;
  }

  template <class T>
  record_mirror& operator()(std::uint32_t number, const std::set<T>& values) {
    return (*this)(number, std::vector<T>{values.begin(), values.end()});
  }

  template <class Key, class Value>
  record_mirror& operator()(std::uint32_t number, const std::map<Key, Value>& entries) {
    for (const auto& [key, value] : entries)
      nested(number)(1, key).content(value);
    return *this;
  }

  record_mirror& require(bool) { return *this; }

  record_mirror& present(std::uint32_t number, const auto& value) { return (*this)(number, value); }

  record_mirror& fixed(std::uint32_t number, const auto& value) { return (*this)(number, value); }

  record_mirror& zigzag(std::uint32_t number, std::int64_t value) { return (*this)(number, value); }

  record_mirror& group(std::uint32_t, const auto& value) {
    if (value)
      content(*value);
    return *this;
  }

  record_mirror& values(std::uint32_t number, const auto& entries, const auto& /*name*/) {
    for (const auto& entry : entries)
      (*this)(number, entry.second);
    return *this;
  }

  template <class T>
  record_mirror& unless(const T& usual, std::uint32_t number, const T& value) {
    return value == usual ? *this : (*this)(number, value);
  }

  record_mirror& from_one(std::uint32_t number, const auto& value) {
    return value ? (*this)(number, wire::detail::number_from(*value) + 1) : *this;
  }

  record_mirror& steps(std::uint32_t number, const auto& values) {
    std::int64_t before = 0;
    for (const auto& value : values) {
      auto next = static_cast<std::int64_t>(wire::detail::number_from(value));
      (*this)(number, next - std::exchange(before, next));
    }
    return *this;
  }

  template <class Bytes>
  record_mirror& bytes(std::uint32_t number, const Bytes& value) {
    std::string all;
    for (auto byte : value)
      all += static_cast<char>(byte);
    set_text(number, all);
    return *this;
  }

  record_mirror& bytes(std::uint32_t number, const std::shared_ptr<const std::string>& value) {
    return value ? bytes(number, *value) : *this;
  }

private:
  using field = google::protobuf::FieldDescriptor;

  const field* field_of(std::uint32_t number, bool has_value) {
    const auto* found = to_.GetDescriptor()->FindFieldByNumber(static_cast<int>(number));
    if (found == nullptr)
      throw std::logic_error{to_.GetTypeName() + " has no field " + std::to_string(number) + ": add it in proto/"};
    if (has_value)
      reached_.fields.insert(found);
    return found;
  }

  static void expect_type(const field* f, bool fits) {
    if (!fits)
      throw std::logic_error{f->full_name() + " is a " + f->type_name() + ", which cannot hold the record's member"};
  }

  template <class To>
  static To narrowed(const field* f, std::uint64_t value, bool is_signed) {
    expect_type(f, is_signed ? std::in_range<To>(static_cast<std::int64_t>(value)) : std::in_range<To>(value));
    return static_cast<To>(value);
  }

  void set_number(std::uint32_t number, std::uint64_t value, bool is_signed) {
    using google::protobuf::Reflection;
    const auto* f = field_of(number, value != 0);
    auto store = [&](auto add, auto set, auto typed) {
      (to_.GetReflection()->*(f->is_repeated() ? add : set))(&to_, f, typed);
    };
    switch (f->cpp_type()) {
    case field::CPPTYPE_INT32:
      return store(&Reflection::AddInt32, &Reflection::SetInt32, narrowed<std::int32_t>(f, value, is_signed));
    case field::CPPTYPE_INT64:
      return store(&Reflection::AddInt64, &Reflection::SetInt64, narrowed<std::int64_t>(f, value, is_signed));
    case field::CPPTYPE_UINT32:
      return store(&Reflection::AddUInt32, &Reflection::SetUInt32, narrowed<std::uint32_t>(f, value, is_signed));
    case field::CPPTYPE_UINT64:
      return store(&Reflection::AddUInt64, &Reflection::SetUInt64, narrowed<std::uint64_t>(f, value, is_signed));
    default:
      expect_type(f, f->cpp_type() == field::CPPTYPE_BOOL && value <= 1);
      return store(&Reflection::AddBool, &Reflection::SetBool, value != 0);
    }
  }

  void set_text(std::uint32_t number, const std::string& value) {
    const auto* f = field_of(number, !value.empty());
    expect_type(f, f->cpp_type() == field::CPPTYPE_STRING);
    if (f->is_repeated())
      to_.GetReflection()->AddString(&to_, f, value);
    else
      to_.GetReflection()->SetString(&to_, f, value);
  }

  record_mirror nested(std::uint32_t number) {
    const auto* f = field_of(number, true);
    expect_type(f, f->cpp_type() == field::CPPTYPE_MESSAGE);
    const auto* reflection = to_.GetReflection();
    return {f->is_repeated() ? *reflection->AddMessage(&to_, f) : *reflection->MutableMessage(&to_, f), reached_};
  }

  google::protobuf::Message& to_;
  mirror_coverage& reached_;
};

} // namespace sluice::test
