#include "domain/model/billing/receipt_texts.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/seating/places.hpp"

namespace sluice::domain {

namespace {

constexpr std::size_t past_bytes_max = std::size_t{1} << 20;

receipt_texts texts_of(const placed_event& placed) {
  const auto& d = placed.definition;
  receipt_texts texts{{"organiser", d.organiser.name},
                      {"logo", d.organiser.logo},
                      {"colour", d.organiser.colour},
                      {"legal", {}},
                      {"email", d.seller.email},
                      {"phone", d.seller.phone},
                      {"website", d.seller.website},
                      {"terms", d.seller.terms},
                      {"event", d.name},
                      {"venue", d.venue},
                      {"startsAt", std::to_string(to_ms(d.starts_at))},
                      {"timeZone", d.time_zone},
                      {"taxName", d.tax_name},
                      {"feeName", d.fee.name},
                      {"feeExemption", d.fee.tax ? d.fee.tax->exemption : ""}};
  for (const auto& line : d.seller.legal)
    texts["legal"].append(line).append("\n");
  for (const auto& category : d.categories) {
    texts["category " + category.id] = category.name;
    texts["exemption " + category.id] = tax_in_category(d, category).exemption;
  }
  for (const auto& type : d.ticket_types)
    texts["type " + type.id] = type.name;
  for (const auto& block : placed.blocks)
    if (block.area)
      texts["area " + std::to_string(block.number.value)] = place_name(placed, block);
  return texts;
}

std::size_t size_of(const past_text& past) {
  return sizeof(past.until) + past.key.size() + past.text.size();
}

} // namespace

receipt_texts receipt_texts_at(const placed_event& placed, wall_time at) {
  auto texts = texts_of(placed);
  for (auto past = placed.past_texts.rbegin(); past != placed.past_texts.rend(); ++past)
    if (at < past->until)
      texts[past->key] = past->text;
  return texts;
}

void keep_receipt_texts(const placed_event& before, placed_event& next, wall_time now) {
  auto texts = texts_of(next);
  for (auto& [key, text] : texts_of(before))
    if (texts[key] != text)
      next.past_texts.push_back({now, key, std::move(text)});
  std::size_t size = 0;
  for (const auto& past : next.past_texts)
    size += size_of(past);
  for (bool only_logos : {true, false})
    std::erase_if(next.past_texts, [&](const past_text& past) {
      bool is_dropped = size > past_bytes_max && (!only_logos || past.key == "logo");
      size -= is_dropped ? size_of(past) : 0;
      return is_dropped;
    });
}

} // namespace sluice::domain
