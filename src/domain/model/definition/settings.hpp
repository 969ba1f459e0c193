// A setting of an event is one row of a table: event files, the admin API, checks, differences, the wire format,
// `sluicectl`, openapi.json and the table in docs/reference/event-file.md all follow from it.
#pragma once

#include "domain/model/definition/credits.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

namespace sluice::domain {

/// "1 to 6 000 000", or "trusted, anonymous, keyed".
std::string range_text(std::uint32_t least, std::uint32_t most, std::span<const std::string_view> words);

/// Values are whole numbers here; what a flag or a choice means by them is in `words`.
template <class Owner>
struct setting {
  std::uint32_t number = 0; // of its field in proto/sluice/event_definition.proto
  std::string_view name;    // in event files and the admin API
  std::uint32_t least = 0;
  std::uint32_t most = 0;
  std::span<const std::string_view> words; // of a flag or choice, by value; empty: a number
  std::string_view help;
  std::uint32_t (*get)(const Owner&) = nullptr;
  void (*set)(Owner&, std::uint32_t) = nullptr;
  std::uint32_t level = 1; // see feature_level.hpp
  std::uint32_t newer_from = 0;
  bool omits_usual = false;
  std::uint32_t Owner::*credit_decimals = nullptr; // set if the value is in the units of credits.hpp

  /// Programs understand values from `from` up only since this feature level. A setting that older ones do not know at all
  /// has to mean today's behaviour by default.
  constexpr setting since(std::uint32_t feature_level, std::uint32_t from = 0) const {
    auto row = *this;
    row.level = feature_level;
    row.newer_from = from;
    return row;
  }

  /// Left out of records and written files while it has its default, so that they stay as older programs know them.
  constexpr setting omitted_by_default() const {
    auto row = *this;
    row.omits_usual = true;
    return row;
  }

  constexpr setting in_credits(std::uint32_t Owner::*decimals) const {
    auto row = *this;
    row.credit_decimals = decimals;
    return row;
  }

  std::uint32_t level_for(std::uint32_t value) const { return value != usual() && value >= newer_from ? level : 1; }

  bool is_flag() const { return words.data() == flag_words; }

  std::uint32_t usual() const { return get(Owner{}); }

  /// As event files have it; the number itself for a value beyond `words`.
  std::string text(std::uint32_t value) const {
    return value < words.size() ? std::string{words[value]} : std::to_string(value);
  }

  std::string range() const { return range_text(least, most, words); }

  std::string text_in(const Owner& o) const {
    return credit_decimals != nullptr ? credits_text(get(o), o.*credit_decimals) : text(get(o));
  }

  /// As people write it: in any case, and flags also as yes, no, on or off.
  std::optional<std::uint32_t> value_of(std::string_view word) const {
    auto is = [word](std::string_view known) {
      return std::equal(word.begin(), word.end(), known.begin(), known.end(),
                        [](char a, char b) { return (a >= 'A' && a <= 'Z' ? a + 32 : a) == b; });
    };
    for (std::uint32_t value = 0; value < words.size(); ++value)
      if (is(words[value]))
        return value;
    if (is_flag() && (is("yes") || is("on")))
      return 1;
    if (is_flag() && (is("no") || is("off")))
      return 0;
    return std::nullopt;
  }

  static constexpr std::string_view flag_words[] = {"false", "true"};
};

namespace detail {

template <class Member>
struct member_of;

template <class Owner, class Value>
struct member_of<Value Owner::*> {
  using owner = Owner;
  using value = Value;
};

template <auto Member>
std::uint32_t get(const typename member_of<decltype(Member)>::owner& o) {
  return static_cast<std::uint32_t>(o.*Member);
}

template <auto Member>
void set(typename member_of<decltype(Member)>::owner& o, std::uint32_t value) {
  o.*Member = static_cast<typename member_of<decltype(Member)>::value>(value);
}

} // namespace detail

/// A row for a member that is a number.
template <auto Member>
constexpr auto number(std::uint32_t number, std::string_view name, std::uint32_t least, std::uint32_t most,
                      std::string_view help) {
  using owner = typename detail::member_of<decltype(Member)>::owner;
  static_assert(std::is_same_v<typename detail::member_of<decltype(Member)>::value, std::uint32_t>,
                "list_settings would truncate the value that it reads");
  return setting<owner>{number, name, least, most, {}, help, detail::get<Member>, detail::set<Member>};
}

/// A row for a `bool`.
template <auto Member>
constexpr auto flag(std::uint32_t number, std::string_view name, std::string_view help) {
  using owner = typename detail::member_of<decltype(Member)>::owner;
  return setting<owner>{number, name, 0, 1, setting<owner>::flag_words, help, detail::get<Member>, detail::set<Member>};
}

/// A row for an enum that counts from 0; `words` has a word for each enumerator.
template <auto Member>
constexpr auto choice(std::uint32_t number, std::string_view name, std::span<const std::string_view> words,
                      std::string_view help) {
  using owner = typename detail::member_of<decltype(Member)>::owner;
  return setting<owner>{number,
                        name,
                        0,
                        static_cast<std::uint32_t>(words.size() - 1),
                        words,
                        help,
                        detail::get<Member>,
                        detail::set<Member>};
}

/// The feature level that a program needs to understand these settings.
template <class Owner>
std::uint32_t level_of(const Owner& o, std::span<const setting<Owner>> table) {
  std::uint32_t level = 1;
  for (const auto& row : table)
    level = std::max(level, row.level_for(row.get(o)));
  return level;
}

/// Lists the settings among a record's fields, see base/core/wire/wire_format.hpp.
template <class Owner>
void list_settings(auto& m, auto& f, std::span<const setting<Owner>> table) {
  for (const auto& row : table) {
    auto value = row.get(m);
    (row.omits_usual ? f.unless(row.usual(), row.number, value) : f(row.number, value))
        .require(row.words.empty() || value < row.words.size());
    if constexpr (!std::is_const_v<std::remove_reference_t<decltype(m)>>)
      row.set(m, value);
  }
}

} // namespace sluice::domain
