// The members of `large_variant`, for the one source file that instantiates it.
#pragma once

#include "base/core/large_variant.hpp"

#include <memory>

namespace sluice {

namespace large_variant_detail {

template <std::size_t Index, class Variant>
Variant move_from(void* alternative) {
  return Variant{std::in_place_index<Index>,
                 std::move(*static_cast<std::variant_alternative_t<Index, Variant>*>(alternative))};
}

template <class Variant, std::size_t... Index>
Variant move_from(std::size_t index, void* alternative, std::index_sequence<Index...>) {
  static constexpr std::array movers{&move_from<Index, Variant>...};
  return movers[index](alternative);
}

} // namespace large_variant_detail

template <class Variant>
large_variant<Variant>::large_variant() : Variant{} {}

template <class Variant>
large_variant<Variant>::large_variant(const large_variant&) = default;

template <class Variant>
large_variant<Variant>::large_variant(large_variant&&) noexcept = default;

template <class Variant>
large_variant<Variant>& large_variant<Variant>::operator=(const large_variant& other) {
  *this = large_variant{other};
  return *this;
}

// Constructs anew, since the assignments of all alternatives take as long to compile as the rest of this file.
template <class Variant>
large_variant<Variant>& large_variant<Variant>::operator=(large_variant&& other) noexcept {
  large_variant taken{std::move(other)}; // `other` may be this variant, or be owned by it
  std::destroy_at(this);
  std::construct_at(this, std::move(taken));
  return *this;
}

template <class Variant>
large_variant<Variant>::~large_variant() = default;

template <class Variant>
large_variant<Variant>::large_variant(std::size_t index, void* alternative)
    : Variant{large_variant_detail::move_from<Variant>(index, alternative,
                                                       std::make_index_sequence<std::variant_size_v<Variant>>{})} {}

} // namespace sluice
