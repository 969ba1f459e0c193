// Reads records in Protobuf's wire format. See wire_format.hpp.
#pragma once

#include "base/core/text/text_id.hpp"
#include "base/core/wire/wire_types.hpp"

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace sluice::wire {

/// Reads what `writer` writes, and every other encoding of the same content: fields in any order, lists packed, unpacked
/// or split. Skips unknown fields, and known ones of another wire type. Refuses truncated input, text that is not UTF-8,
/// unknown enumerators, ids that are missing or of another size, and a singular record that comes twice.
///
/// A record is read in passes over its list of fields, until the input ends. Ascending fields need one pass. Since any
/// member may be continued in a later pass, what a method knows of earlier passes must be in the member itself.
class reader {
public:
  /// `dates`: also refuse times that no date can be written for, since the next addition could overflow.
  explicit reader(std::string_view bytes, bool dates = false)
      : at_{bytes.data()}, end_{at_ + bytes.size()}, dates_{dates} {}

  /// Reads the whole input. Members that it does not name become zero or empty, whatever a new struct begins with.
  template <class T>
  [[nodiscard]] bool read(T& to) {
    if constexpr (has_form<T>) {
      typename form<T>::type made{};
      return read(made) && form<T>::into(std::move(made), to);
    } else if constexpr (detail::is_variant<T>::value) {
      return read_one_of(to);
    } else {
      begin_record();
      do
        T::fields(to, *this);
      while (needs_another_pass());
      return good_;
    }
  }

  template <class T>
  reader& operator()(std::uint32_t number, T& value) {
    if constexpr (detail::is_list<T>::value) {
      if (first_)
        value.clear();
      if constexpr (detail::scalar<typename T::value_type>)
        each_item(number, [&](std::uint64_t item) { set(value.emplace_back(), item); });
      else
        while (is_next(number, kind::bytes))
          take(value.emplace_back());
    } else if constexpr (detail::record<T> || detail::raw_id<T> || std::is_enum_v<T>) {
      auto bit = next_bit();
      if (first_ && !is_next(number, kind_of<T>) && !clear(value))
        required_ |= bit;
      while (is_next(number, kind_of<T>) && mark_found<T>(bit))
        take(value);
    } else {
      if (first_)
        clear(value);
      while (is_next(number, kind_of<T>))
        take(value);
    }
    return *this;
  }

  template <class T>
  reader& operator()(std::uint32_t number, std::optional<T>& value) {
    if (first_)
      value.reset();
    while (is_next(number, kind_of<T>) && may_take<T>(value.has_value()))
      take(value.emplace());
    return *this;
  }

  template <class T>
  reader& operator()(std::uint32_t number, std::shared_ptr<const T>& value) {
    if (first_)
      value.reset();
    while (is_next(number, kind_of<T>) && may_take<T>(value != nullptr)) {
      auto made = std::make_shared<T>();
      take(*made);
      value = std::move(made);
    }
    return *this;
  }

  template <detail::scalar T>
  reader& operator()(std::uint32_t number, std::set<T>& values) {
    if (first_)
      values.clear();
    each_item(number, [&](std::uint64_t item) {
      T value{};
      set(value, item);
      values.insert(value);
    });
    return *this;
  }

  template <class Key, class Value>
  reader& operator()(std::uint32_t number, std::map<Key, Value>& entries) {
    if (first_)
      entries.clear();
    while (is_next(number, kind::bytes)) {
      detail::map_entry<Key, Value> entry;
      take(entry);
      entries.insert_or_assign(std::move(entry.key), std::move(entry.value));
    }
    return *this;
  }

  reader& require(bool holds) {
    if (!holds)
      fail();
    return *this;
  }

  template <class T>
  reader& present(std::uint32_t number, T& value) {
    return (*this)(number, value);
  }

  /// The struct is present as soon as any of its fields is, whichever comes first.
  template <class T>
  reader& group(std::uint32_t, std::optional<T>& value) {
    if (first_)
      value.reset();
    if (value) {
      T::fields(*value, *this);
      return *this;
    }
    T made{};
    const auto* before = at_;
    auto required = required_;
    auto first = std::exchange(first_, true);
    T::fields(made, *this);
    first_ = first;
    if (at_ != before)
      value = std::move(made);
    else
      required_ = required;
    return *this;
  }

  template <class Key, class Value, class Name>
  reader& values(std::uint32_t number, std::map<Key, Value>& entries, Name name) {
    if (first_)
      entries.clear();
    while (is_next(number, kind::bytes)) {
      Value value{};
      take(value);
      Key key = std::invoke(name, value);
      entries.insert_or_assign(std::move(key), std::move(value));
    }
    return *this;
  }

  template <class T>
  reader& unless(const T& usual, std::uint32_t number, T& value) {
    auto bit = next_bit();
    if (first_)
      value = usual;
    while (is_next(number, kind_of<T>) && mark_found<T>(bit))
      take(value);
    return *this;
  }

  template <class T>
  reader& from_one(std::uint32_t number, std::optional<T>& value) {
    if (first_)
      value.reset();
    while (is_next(number, kind::varint)) {
      value.reset();
      if (auto found = static_cast<std::uint32_t>(take_varint()); found != 0)
        set(value.emplace(), found - 1);
    }
    return *this;
  }

  template <std::unsigned_integral T>
  reader& fixed(std::uint32_t number, T& value) {
    static_assert(sizeof value == 4 || sizeof value == 8);
    if (first_)
      value = 0;
    while (is_next(number, sizeof value == 8 ? kind::fixed64 : kind::fixed32))
      value = static_cast<T>(take_fixed(sizeof value));
    return *this;
  }

  reader& zigzag(std::uint32_t number, std::int64_t& value) {
    if (first_)
      value = 0;
    while (is_next(number, kind::varint))
      value = detail::from_zigzag(take_varint());
    return *this;
  }

  template <class T>
  reader& steps(std::uint32_t number, std::vector<T>& values) {
    if (first_)
      values.clear();
    each_item(number, [&](std::uint64_t step) {
      // Unsigned: a sum below zero wraps, and is then refused like any other number out of range.
      auto sum = values.empty() ? std::uint64_t{0} : detail::number_from(values.back());
      sum += static_cast<std::uint64_t>(detail::from_zigzag(step));
      require(sum <= std::numeric_limits<std::uint32_t>::max());
      set(values.emplace_back(), sum);
    });
    return *this;
  }

  template <class Bytes>
  reader& bytes(std::uint32_t number, Bytes& value) {
    static_assert(sizeof value[0] == 1);
    if (first_)
      value.clear();
    while (is_next(number, kind::bytes)) {
      auto found = take_bytes();
      value.resize(found.size());
      if (!found.empty())
        std::memcpy(value.data(), found.data(), found.size());
    }
    return *this;
  }

  reader& bytes(std::uint32_t number, std::shared_ptr<const std::string>& value);
  /// Points into the input.
  reader& bytes(std::uint32_t number, std::string_view& value);

private:
  template <class T>
  static constexpr kind kind_of = detail::scalar<T> ? kind::varint : kind::bytes;

  /// Gives a member the value that it has when its field is missing. False: the field must not be missing.
  template <class T>
  bool clear(T& value) {
    if constexpr (detail::scalar<T>) {
      value = T{};
      if constexpr (std::is_enum_v<T>)
        return is_known(value);
      return true;
    } else if constexpr (detail::raw_id<T>) {
      return false;
    } else if constexpr (std::is_same_v<T, std::string>) {
      value.clear();
      return true;
    } else {
      return reader{{}, dates_}.read(value);
    }
  }

  bool is_next(std::uint32_t number, kind k) const { return tag_ == detail::tag_of(number, k); }

  /// The member's bit in `required_` and `found_`. Bits are assigned in the order of the list, which is the same in
  /// every pass, so field numbers can be of any size. `needs_another_pass` asserts that 64 bits were enough.
  std::uint64_t next_bit() { return std::uint64_t{1} << (bits_used_++ & 63); }

  /// Protobuf merges a record that comes twice. No writer produces that, so it is refused.
  template <class T>
  bool may_take(bool was_found) {
    if (!detail::record<T> || !was_found)
      return true;
    fail();
    return false;
  }

  template <class T>
  bool mark_found(std::uint64_t bit) {
    return may_take<T>((std::exchange(found_, found_ | bit) & bit) != 0);
  }

  /// Reads the next field, which is of the wire type `kind_of<T>`.
  template <class T>
  void take(T& value) {
    if constexpr (detail::scalar<T>) {
      set(value, take_varint());
    } else if constexpr (std::is_same_v<T, std::string>) {
      value = take_bytes();
      require(is_utf8(value));
    } else if constexpr (detail::raw_id<T>) {
      take_exactly(value.bytes.data(), value.bytes.size());
    } else {
      require(reader{take_bytes(), dates_}.read(value));
    }
  }

  /// Passes on the items of a list of scalars for as long as its fields are next, packed or not.
  template <class Add>
  void each_item(std::uint32_t number, Add add) {
    while (is_next(number, kind::bytes) || is_next(number, kind::varint)) {
      reader items{take_items()};
      while (good_ && items.at_ != items.end_)
        add(items.varint());
      require(items.good_);
    }
  }

  template <class... T>
  bool read_one_of(std::variant<T...>& to) {
    bool found = false;
    auto attempt = [&]<class One>(One*) {
      if constexpr (requires { One::wire_number; })
        if (is_next(One::wire_number, kind::bytes)) {
          if (may_take<One>(std::exchange(found, true)))
            take(to.template emplace<One>());
          return true;
        }
      return false;
    };
    next_tag();
    while (tag_ != 0)
      if (!(attempt(static_cast<T*>(nullptr)) || ...))
        skip();
    return good_ && found;
  }

  template <class T>
  void set(T& value, std::uint64_t number) {
    // A field's type in the schema is 32 bits wide where the member is: higher bits are cut off, as Protobuf does.
    if constexpr (std::is_same_v<T, bool>) {
      value = number != 0;
    } else if constexpr (std::is_enum_v<T>) {
      auto low = static_cast<std::uint32_t>(number);
      value = static_cast<T>(low);
      require(low <= std::numeric_limits<std::underlying_type_t<T>>::max() && is_known(value));
    } else if constexpr (detail::is_id<T>::value) {
      set(value.value, number);
    } else if constexpr (std::is_same_v<T, milliseconds>) {
      value = milliseconds{static_cast<std::int64_t>(number)};
    } else if constexpr (detail::time<T>) {
      value = T{milliseconds{static_cast<std::int64_t>(number)}};
      if constexpr (std::is_same_v<T, wall_time>)
        require(!dates_ || is_date(value));
    } else if constexpr (sizeof value < 4) {
      auto low = static_cast<std::uint32_t>(number);
      value = static_cast<T>(low);
      require(low <= std::numeric_limits<T>::max());
    } else {
      value = static_cast<T>(number);
    }
  }

  void begin_record();
  /// Ends a pass. If it read nothing, the next field is unknown and is skipped.
  bool needs_another_pass();

  // Each reads the value of the next field, and then the tag of the field after it.
  std::uint64_t take_varint();
  std::uint64_t take_fixed(std::size_t size);
  std::string_view take_bytes();
  void take_exactly(void* to, std::size_t size);
  /// The varints of a packed field, or the single one of an unpacked field.
  std::string_view take_items();
  void skip();

  void next_tag();
  std::string_view chunk(std::uint64_t size);
  std::uint64_t long_varint();

  std::uint64_t varint() {
    if (at_ != end_ && static_cast<unsigned char>(*at_) < 128)
      return static_cast<unsigned char>(*at_++);
    return long_varint();
  }

  /// Refuses the input, and ends it so that every loop stops.
  void fail() {
    good_ = false;
    tag_ = 0;
    at_ = end_;
  }

  const char* at_;
  const char* end_;
  const char* pass_start_ = nullptr; // `at_` when this pass began
  std::uint64_t required_ = 0;       // members that have no value if missing: ids, and enums without a zero
  std::uint64_t found_ = 0;
  std::uint32_t bits_used_ = 0; // in this pass
  std::uint32_t tag_ = 0;       // of the next field; 0: there is none
  bool dates_;
  bool good_ = true;
  bool first_ = true; // this is the first pass
};

} // namespace sluice::wire
