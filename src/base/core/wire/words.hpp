// Structs as one line of words, such as "3 999 1". They list their fields as for wire_format.hpp; a text of several words
// is `f.rest(number, member)` and comes last.
#pragma once

#include "base/core/ids.hpp"

#include <charconv>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

namespace sluice::words {

/// For an enum that is written as a word: `words_of(E)` has one for each enumerator, from 0.
template <class E>
concept has_words = requires(E e) {
  std::span<const std::string_view>{words_of(e)};
};

class writer {
public:
  explicit writer(std::string& to) : to_{to} {}

  template <class T>
  writer& operator()(std::uint32_t, const T& value) {
    if constexpr (std::is_convertible_v<const T&, std::string_view>)
      put(value);
    else if constexpr (has_words<T>)
      put(std::span<const std::string_view>{words_of(value)}[static_cast<std::size_t>(value)]);
    else if constexpr (std::is_enum_v<T>)
      put(std::to_string(static_cast<std::uint32_t>(value)));
    else if constexpr (std::is_integral_v<T>)
      put(std::to_string(value));
    else
      put(std::to_string(value.value)); // an id
    return *this;
  }

  writer& rest(std::uint32_t, const std::string& text) {
    put(text);
    return *this;
  }

private:
  void put(std::string_view word) {
    if (!std::exchange(is_first_, false))
      to_ += ' ';
    to_ += word;
  }

  std::string& to_;
  bool is_first_ = true;
};

/// What it cannot read stays as it is, and `ok` is false.
class reader {
public:
  explicit reader(std::string_view from) : from_{from} {}

  bool ok() const { return ok_; }

  template <class T>
  reader& operator()(std::uint32_t, T& value) {
    auto word = next();
    if constexpr (std::is_same_v<T, std::string>) {
      value = word;
    } else if constexpr (has_words<T>) {
      std::span<const std::string_view> all{words_of(value)};
      std::size_t at = 0;
      while (at < all.size() && all[at] != word)
        ++at;
      ok_ = ok_ && at < all.size();
      value = static_cast<T>(ok_ ? at : 0);
    } else if constexpr (std::is_enum_v<T>) {
      std::uint8_t number = 0;
      read(word, number);
      value = static_cast<T>(number);
    } else if constexpr (std::is_integral_v<T>) {
      read(word, value);
    } else {
      read(word, value.value); // an id
    }
    return *this;
  }

  reader& rest(std::uint32_t, std::string& text) {
    text = from_;
    from_ = {};
    return *this;
  }

private:
  std::string_view next() {
    auto end = from_.find(' ');
    auto word = from_.substr(0, end);
    from_.remove_prefix(end == std::string_view::npos ? from_.size() : end + 1);
    return word;
  }

  template <class Number>
  void read(std::string_view word, Number& to) {
    auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), to);
    ok_ = ok_ && error == std::errc{} && end == word.data() + word.size();
  }

  std::string_view from_;
  bool ok_ = true;
};

template <class Record>
std::string to_text(const Record& r) {
  std::string text;
  writer w{text};
  Record::fields(r, w);
  return text;
}

template <class Record>
std::optional<Record> from_text(std::string_view text) {
  Record r;
  reader in{text};
  Record::fields(r, in);
  return in.ok() ? std::optional{std::move(r)} : std::nullopt;
}

} // namespace sluice::words
