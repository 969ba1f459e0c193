// What tickets, receipts and mail have in common: their language, the organiser's details, and how they name things.
#pragma once

#include "base/i18n/translator.hpp"
#include "domain/model/publications.hpp"
#include "formats/tickets/locale_format.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::tickets {

/// An image of the event file, decoded.
struct logo_image {
  std::string media_type; // empty: there is none
  std::string bytes;
};

logo_image logo_of(const domain::event_definition& event);

/// Writes for one event in one language, or in several at once. The event must outlive it.
class document_words {
public:
  /// Mail has the event's `wording`; tickets and receipts have none.
  document_words(const domain::placed_event& event, const std::vector<std::string>& languages,
                 std::string_view wording = {});

  /// The messages of `other`, with the details and names of another state of its event.
  document_words(const domain::placed_event& event, const document_words& other)
      : event_{event}, translators_{other.translators_} {}

  const domain::placed_event& event() const { return event_; }

  const domain::event_definition& definition() const { return event_.definition; }

  const i18n::translator& first() const { return translators_.front(); }

  const std::string& language_tag() const { return first().language(); }

  std::string operator()(const i18n::message& m, i18n::named_values values = {}) const;

  /// "Terms: https://…"
  std::string labelled(std::string label, std::string value) const;
  /// One of the event's names.
  const std::string& name(const std::string& original) const;

  /// In the event's time zone.
  std::string time(wall_time at, zone_label label = zone_label::shown) const;
  /// A start at a venue needs no zone.
  std::string start_time(wall_time at) const;

  std::string money(std::int64_t amount, const std::string& currency) const {
    return format_money(amount, currency, language_tag());
  }

  /// "row A, seat 5".
  std::string seat(const domain::placed_seat& seat) const;
  /// "Stalls, row A, seat 5", or an area's name. Empty if the event has no such item.
  std::string place(block_number block, seat_index seat) const;
  std::string category(std::uint32_t number) const;
  /// Empty for none.
  std::string ticket_type(const std::string& id) const;
  std::string tax_name() const;
  std::string fee_name() const;

  /// "#rrggbb".
  std::string_view colour() const;
  /// The organiser's address for mail, phone and site in one line.
  std::string contact() const;

private:
  /// The text in each language, unless they are the same.
  std::string in_each(const std::function<std::string(const i18n::translator&)>& text) const;

  const domain::placed_event& event_;
  std::vector<i18n::translator> translators_;
};

/// The texts that are not empty, with this between them.
std::string joined_texts(const std::vector<std::string>& texts, std::string_view separator = " · ");

} // namespace sluice::tickets
