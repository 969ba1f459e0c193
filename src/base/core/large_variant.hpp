// A std::variant whose constructors, assignments and destructor are compiled once.
#pragma once

#include <array>
#include <cstddef>
#include <type_traits>
#include <utility>
#include <variant>

namespace sluice {

namespace large_variant_detail {

/// The position of the only true flag, or `std::variant_npos`.
template <std::size_t Count>
constexpr std::size_t only_true(const std::array<bool, Count>& flags) {
  auto found = std::variant_npos;
  for (std::size_t i = 0; i < Count; ++i)
    if (flags[i] && std::exchange(found, i) != std::variant_npos)
      return std::variant_npos;
  return found;
}

/// The alternative that is a `Value`, or else the only one that a `Value` converts to.
template <class Value, class... Alternatives>
constexpr std::size_t index_for(const std::variant<Alternatives...>*) {
  if constexpr ((std::is_same_v<Value, Alternatives> || ...))
    return only_true(std::array{std::is_same_v<Value, Alternatives>...});
  else
    return only_true(std::array{std::is_convertible_v<Value, Alternatives>...});
}

} // namespace large_variant_detail

/// The special members of a std::variant contain those of every alternative. With dozens of alternatives, they are most
/// of what the compiler generates for each file that uses the variant. This class only declares them: one source file
/// includes large_variant_members.hpp and says `template class large_variant<name::variant>;`.
/// Read it like any std::variant. Its first alternative must have a default constructor.
template <class Variant>
class large_variant final : public Variant {
  template <class Value>
  static constexpr std::size_t
      index_for = large_variant_detail::index_for<std::remove_cvref_t<Value>>(static_cast<const Variant*>(nullptr));

public:
  using variant = Variant;

  large_variant();
  large_variant(const large_variant&);
  large_variant(large_variant&&) noexcept;
  large_variant& operator=(const large_variant&);
  large_variant& operator=(large_variant&&) noexcept;
  ~large_variant();

  template <class Value, std::enable_if_t<!std::is_base_of_v<Variant, std::remove_cvref_t<Value>>, int> = 0,
            std::size_t Index = index_for<Value>, std::enable_if_t<Index != std::variant_npos, int> = 0>
  large_variant(Value&& value)
      : large_variant(Index,
                      address_of(as_rvalue<std::variant_alternative_t<Index, Variant>>(std::forward<Value>(value)))) {}

private:
  /// Moves from `alternative`, which points to the alternative with that index.
  large_variant(std::size_t index, void* alternative);

  /// The value itself if it may be moved from, else a copy or a conversion.
  template <class Alternative, class Value>
  static std::conditional_t<std::is_same_v<Value, Alternative>, Alternative&&, Alternative> as_rvalue(Value&& value) {
    return std::forward<Value>(value);
  }

  template <class Alternative>
  static void* address_of(Alternative&& value) {
    return &value;
  }
};

} // namespace sluice

template <class Variant>
struct std::variant_size<sluice::large_variant<Variant>> : std::variant_size<Variant> {};

template <std::size_t Index, class Variant>
struct std::variant_alternative<Index, sluice::large_variant<Variant>> : std::variant_alternative<Index, Variant> {};
