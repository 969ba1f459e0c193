// How C++ types map to Protobuf's wire types. See wire_format.hpp.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/large_variant.hpp"
#include "base/core/time/time.hpp"

#include <cstdint>
#include <deque>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

namespace sluice::wire {

/// How a struct is written whose members are not its fields: specialise with `type` (a record), `type of(const T&)` and
/// `bool into(type&&, T&)`, which is false for what makes no sense.
template <class T>
struct form {};

template <class T>
concept has_form = requires {
  typename form<T>::type;
};

enum class kind : std::uint8_t { varint = 0, fixed64 = 1, bytes = 2, fixed32 = 5 };

namespace detail {

template <class T>
struct is_id : std::false_type {};

template <class Tag, class Rep>
struct is_id<id<Tag, Rep>> : std::true_type {};

template <class T>
struct is_list : std::false_type {};

template <class T>
struct is_list<std::vector<T>> : std::true_type {};

template <class T>
struct is_list<std::deque<T>> : std::true_type {};

template <class T>
struct is_variant : std::false_type {};

template <class... T>
struct is_variant<std::variant<T...>> : std::true_type {};

template <class Variant>
struct is_variant<large_variant<Variant>> : std::true_type {};

template <class T>
concept time = std::is_same_v<T, log_time> || std::is_same_v<T, wall_time> || std::is_same_v<T, milliseconds>;

/// A varint on the wire.
template <class T>
concept scalar = std::is_integral_v<T> || std::is_enum_v<T> || is_id<T>::value || time<T>;

/// Random ids: their bytes as they are.
template <class T>
concept raw_id = requires(const T& id) {
  id.bytes.size();
};

/// A nested message on the wire.
template <class T>
concept record = !scalar<T> && !raw_id<T> && !is_list<T>::value && !std::is_same_v<T, std::string>;

constexpr std::uint32_t tag_of(std::uint32_t number, kind k) {
  return number << 3 | static_cast<std::uint32_t>(k);
}

template <scalar T>
constexpr std::uint64_t number_from(const T& v) {
  if constexpr (is_id<T>::value)
    return v.value;
  else if constexpr (std::is_same_v<T, milliseconds>)
    return static_cast<std::uint64_t>(v.count());
  else if constexpr (time<T>)
    return static_cast<std::uint64_t>(to_ms(v));
  else if constexpr (std::is_integral_v<T> && std::is_signed_v<T>)
    return static_cast<std::uint64_t>(std::int64_t{v});
  else
    return static_cast<std::uint64_t>(v);
}

template <class Key, class Value>
struct map_entry {
  Key key{};
  Value value{};

  static void fields(auto& m, auto& f) {
    f(1, m.key);
    Value::fields(m.value, f);
  }
};

constexpr std::uint64_t zigzag(std::int64_t v) {
  return static_cast<std::uint64_t>(v) << 1 ^ static_cast<std::uint64_t>(v >> 63);
}

constexpr std::int64_t from_zigzag(std::uint64_t v) {
  return static_cast<std::int64_t>(v >> 1 ^ (~(v & 1) + 1));
}

} // namespace detail

} // namespace sluice::wire
