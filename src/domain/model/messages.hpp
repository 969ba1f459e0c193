// Which entity understands which message. A message for the wrong kind does not compile; bytes from outside that are one
// are refused where they are decoded.
#pragma once

#include "base/core/entity.hpp"
#include "domain/model/catalogue/catalogue_messages.hpp"
#include "domain/model/catalogue/consumers_messages.hpp"
#include "domain/model/catalogue/ranking_messages.hpp"
#include "domain/model/event/event_messages.hpp"
#include "domain/model/session/session_messages.hpp"
#include "domain/model/stock/stock_messages.hpp"

#include <type_traits>
#include <utility>
#include <variant>

namespace sluice::domain {

template <entity_kind Kind>
struct understood_by;

template <>
struct understood_by<entity_kind::event> {
  using message = event_message;
  using query = event_query;
};

template <>
struct understood_by<entity_kind::seat_block> {
  using message = seat_block_message;
};

template <>
struct understood_by<entity_kind::area> {
  using message = area_message;
};

template <>
struct understood_by<entity_kind::session> {
  using message = session_message;
  using query = session_query;
};

template <>
struct understood_by<entity_kind::catalogue> {
  using message = catalogue_message;
  using query = catalogue_query;
};

template <>
struct understood_by<entity_kind::ranking> {
  using message = ranking_message;
};

template <>
struct understood_by<entity_kind::consumers> {
  using message = consumers_message;
  using query = consumers_query;
};

template <class Body, class Message>
inline constexpr bool is_one_of = false;

template <class Body, class... Alternatives>
inline constexpr bool is_one_of<Body, std::variant<Alternatives...>> = (std::is_same_v<Body, Alternatives> || ...);

template <class Body, class Variant>
inline constexpr bool is_one_of<Body, large_variant<Variant>> = is_one_of<Body, Variant>;

/// What entities of all these kinds can be told.
template <class Body, entity_kind... Kinds>
concept is_for = (is_one_of<Body, typename understood_by<Kinds>::message> && ...);

/// What entities of this kind can be asked.
template <class Body, entity_kind Kind>
concept is_query_for = is_one_of<Body, typename understood_by<Kind>::query>;

} // namespace sluice::domain
