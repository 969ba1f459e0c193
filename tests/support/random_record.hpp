// Random content for any record of base/core/wire/wire_format.hpp, taken from its list of fields.
#pragma once

#include "base/core/large_variant.hpp"
#include "base/core/wire/wire_types.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace sluice::test {

/// Fills one record with anything that a reader accepts: numbers of every width and sign, known enumerators, UTF-8,
/// empty and missing members. The content need not make sense to the domain.
class record_randomiser {
public:
  explicit record_randomiser(std::mt19937_64& random) : random_{random} {}

  template <class T>
  void fill(T& value) {
    if constexpr (wire::detail::is_id<T>::value) {
      fill(value.value);
    } else if constexpr (std::is_same_v<T, bool>) {
      value = below(2) == 0;
    } else if constexpr (std::is_enum_v<T>) {
      do
        value = static_cast<T>(below(256));
      while (!is_known(value));
    } else if constexpr (wire::detail::time<T>) {
      value = T{milliseconds{static_cast<std::int64_t>(number())}};
    } else if constexpr (std::is_integral_v<T>) {
      value = static_cast<T>(number());
    } else if constexpr (std::is_same_v<T, std::string>) {
      value = text();
    } else if constexpr (wire::detail::raw_id<T>) {
      fill_bytes(value.bytes.data(), value.bytes.size());
    } else if constexpr (wire::detail::is_list<T>::value) {
      value.clear();
      for (auto n = list_size(); n > 0; --n)
        fill(value.emplace_back());
    } else if constexpr (wire::has_form<T>) {
      for (int attempt = 0;; count_attempt(attempt)) {
        typename wire::form<T>::type made{};
        record_randomiser parts{random_};
        if (attempt > 0) // forms refuse parallel lists of different sizes, which would leave only empty ones
          parts.list_size_ = below(4);
        parts.fill(made);
        if (wire::form<T>::into(std::move(made), value))
          break;
      }
    } else {
      record_randomiser members{random_};
      members.list_size_ = list_size_;
      do
        T::fields(value, members);
      while (members.needs_repair());
    }
  }

  template <class... T>
  void fill(std::variant<T...>& value) {
    auto chosen = below(sizeof...(T));
    ((chosen-- == 0 ? fill(value.template emplace<T>()) : void()), ...);
  }

  template <class Variant>
  void fill(large_variant<Variant>& value) {
    fill(static_cast<Variant&>(value));
  }

  template <class T>
  void fill(std::optional<T>& value) {
    value.reset();
    if (below(3) != 0)
      fill(value.emplace());
  }

  template <class T>
  void fill(std::shared_ptr<const T>& value) {
    auto made = std::make_shared<T>();
    fill(*made);
    value = below(3) != 0 ? made : nullptr;
  }

  template <class T>
  void fill(std::set<T>& values) {
    std::vector<T> items;
    fill(items);
    values = {items.begin(), items.end()};
  }

  template <class Key, class Value>
  void fill(std::map<Key, Value>& entries) {
    entries.clear();
    for (auto n = below(4); n > 0; --n) {
      Key key{};
      fill(key);
      fill(entries[key]);
    }
  }

  // What a list of fields calls:

  template <class T>
  record_randomiser& operator()(std::uint32_t number, T& value) {
    if (is_due(number))
      fill(value);
    return *this;
  }

  record_randomiser& require(bool holds) {
    if (!holds)
      refused_.insert(last_);
    return *this;
  }

  record_randomiser& present(std::uint32_t number, auto& value) { return (*this)(number, value); }

  record_randomiser& group(std::uint32_t number, auto& value) { return (*this)(number, value); }

  record_randomiser& from_one(std::uint32_t number, auto& value) { return (*this)(number, value); }

  record_randomiser& fixed(std::uint32_t number, auto& value) { return (*this)(number, value); }

  record_randomiser& zigzag(std::uint32_t number, auto& value) { return (*this)(number, value); }

  record_randomiser& steps(std::uint32_t number, auto& value) { return (*this)(number, value); }

  template <class Key, class Value, class Name>
  record_randomiser& values(std::uint32_t number, std::map<Key, Value>& entries, Name name) {
    if (!is_due(number))
      return *this;
    std::vector<Value> items;
    fill(items);
    entries.clear();
    for (const auto& item : items)
      entries.emplace(std::invoke(name, item), item);
    return *this;
  }

  template <class T>
  record_randomiser& unless(const T& usual, std::uint32_t number, T& value) {
    if (!is_due(number))
      return *this;
    fill(value);
    if (below(3) == 0 || value == T{}) // in the schema, zero is the same as missing
      value = usual;
    return *this;
  }

  template <class Bytes>
  record_randomiser& bytes(std::uint32_t number, Bytes& value) {
    if (is_due(number)) {
      value.resize(list_size());
      fill_bytes(value.data(), value.size());
    }
    return *this;
  }

  record_randomiser& bytes(std::uint32_t number, std::shared_ptr<const std::string>& value) {
    if (is_due(number)) {
      std::string made;
      bytes(number, made);
      value = std::make_shared<const std::string>(std::move(made));
    }
    return *this;
  }

private:
  /// The first pass draws every field. A later one draws those again that `require` refused in the pass before.
  bool is_due(std::uint32_t number) {
    last_ = number;
    return repairs_ == 0 || repairing_.contains(number);
  }

  bool needs_repair() {
    repairing_ = std::exchange(refused_, {});
    count_attempt(repairs_);
    return !repairing_.empty();
  }

  static void count_attempt(int& attempts) {
    if (++attempts > 10'000)
      throw std::logic_error{"no random content satisfies the conditions of a record"};
  }

  std::uint64_t below(std::uint64_t bound) { return random_() % bound; }

  std::uint64_t list_size() { return list_size_ ? *list_size_ : below(4); }

  /// Every width is equally likely. Small during a repair, since most conditions are upper bounds.
  std::uint64_t number() {
    if (repairs_ > 0)
      return below(8);
    if (below(5) == 0)
      return 0;
    auto value = random_();
    value >>= below(64);
    return below(4) == 0 ? ~value : value;
  }

  std::string text() {
    static const std::array<std::string, 6> parts{"a", "é", "김", "🎫", std::string(1, '\0'), std::string(130, 'x')};
    std::string made;
    for (auto n = below(4); n > 0; --n)
      made += parts[below(parts.size())];
    return made;
  }

  void fill_bytes(void* to, std::size_t size) {
    std::generate_n(static_cast<unsigned char*>(to), size, [this] { return static_cast<unsigned char>(random_()); });
  }

  std::mt19937_64& random_;
  std::optional<std::uint64_t> list_size_; // of all lists; empty: each has its own
  std::uint32_t last_ = 0;                 // the field that `require` follows
  int repairs_ = 0;
  std::set<std::uint32_t> refused_;
  std::set<std::uint32_t> repairing_;
};

} // namespace sluice::test
