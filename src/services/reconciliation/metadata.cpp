#include "services/reconciliation/metadata.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace sluice::reconciliation {

namespace {

std::string_view value_in(std::string_view metadata, std::string_view name) {
  auto at = metadata.find(std::string{"; "}.append(name) + "=");
  if (at == std::string_view::npos)
    return {};
  metadata.remove_prefix(at + name.size() + 3);
  return metadata.substr(0, metadata.find(';'));
}

/// The text up to the first separator, which is removed from `rest` together with it.
std::string_view take_until(std::string_view& rest, char separator) {
  auto first = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.size(), first.size() + 1));
  return first;
}

std::uint32_t quantity_in(std::string_view digits) {
  constexpr std::uint32_t quantity_max = 10'000'000;
  std::uint32_t quantity = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), quantity);
  return quantity <= quantity_max ? quantity : 0;
}

} // namespace

std::string sale_name(std::string_view event_id, std::uint64_t sale_key) {
  std::array<std::uint8_t, 8> bytes{};
  for (std::size_t i = 0; i < bytes.size(); ++i)
    bytes[i] = static_cast<std::uint8_t>(sale_key >> (56 - 8 * i));
  return std::string{event_id} + "." + hex(bytes);
}

std::string payment_metadata(const std::string& sale, const domain::placed_event& placed,
                             const std::vector<domain::priced_part>& parts) {
  constexpr std::size_t field_max = 7'000; // servers refuse header lines from 8 KiB on
  auto text = "sale=" + sale;
  auto items = domain::items_of(parts);
  auto areas = std::ranges::count_if(items, &domain::line_item::area);
  bool is_plain = areas <= 1 && std::ranges::all_of(items, [](const auto& item) { return item.type.empty(); });
  std::string list;
  std::string area;
  for (const auto& item : items) {
    if (item.block.value == 0 || item.block.value > placed.blocks.size() || list.size() > field_max)
      return text;
    const auto& block = placed.blocks[item.block.value - 1];
    if (!item.area && item.seat >= block.seats.size())
      return text;
    if (item.area && is_plain) {
      area = "; area=" + block.id + "; quantity=" + std::to_string(item.quantity);
      continue;
    }
    list += !list.empty() ? "," : is_plain ? "; seats=" : "; items=";
    list += item.area ? block.id + '*' + std::to_string(item.quantity) : block.seats[item.seat].id;
    if (!item.type.empty())
      list.append(1, '@').append(item.type);
  }
  return text + list + area;
}

bool is_of_sale(std::string_view metadata, const std::string& sale) {
  auto first = metadata.substr(0, metadata.find(';'));
  return first.starts_with("sale=") && first.substr(5) == sale;
}

place_finder::place_finder(const domain::placed_event& placed) {
  for (const auto& block : placed.blocks) {
    if (block.area && !block.retired)
      areas_.emplace(block.id, block.number);
    for (seat_index s = 0; s < block.seats.size(); ++s)
      if (!block.seats[s].retired)
        seats_.emplace(block.seats[s].id, std::pair{block.number, s});
  }
}

std::optional<domain::line_item> place_finder::item_of(std::string_view text) const {
  constexpr std::uint32_t places_max = 1'000; // of one hold
  auto what = take_until(text, '@');
  std::string type{text};
  if (!type.empty() && !is_valid_name(type))
    return std::nullopt;
  if (auto seat = seats_.find(what); seat != seats_.end())
    return domain::line_item{seat->second.first, false, seat->second.second, 1, 0, std::move(type)};
  auto area = areas_.find(take_until(what, '*'));
  auto quantity = quantity_in(what);
  if (area == areas_.end() || quantity == 0 || quantity > places_max)
    return std::nullopt;
  return domain::line_item{area->second, true, 0, quantity, 0, std::move(type)};
}

std::vector<domain::line_item> place_finder::listed_in(std::string_view metadata) const {
  std::vector<domain::line_item> items;
  for (auto rest : {value_in(metadata, "items"), value_in(metadata, "seats")})
    while (!rest.empty()) {
      auto item = item_of(take_until(rest, ','));
      if (!item)
        return {};
      items.push_back(std::move(*item));
    }
  if (auto id = value_in(metadata, "area"); !id.empty()) {
    auto area = areas_.find(id);
    auto quantity = quantity_in(value_in(metadata, "quantity"));
    if (area == areas_.end() || quantity == 0)
      return {};
    items.push_back({area->second, true, 0, quantity});
  }
  return items;
}

std::vector<domain::wanted_part> place_finder::parts_in(std::string_view metadata) const {
  std::vector<domain::wanted_part> parts;
  for (const auto& item : listed_in(metadata))
    domain::add_wanted(parts, item);
  return parts;
}

std::vector<domain::priced_part> place_finder::paid_in(std::string_view metadata) const {
  auto items = listed_in(metadata);
  std::ranges::stable_sort(items, {}, &domain::line_item::area);
  auto next = items.begin();
  for (auto rest = value_in(metadata, "prices"); !rest.empty();) {
    auto run = take_until(rest, ',');
    auto digits = take_until(run, '*');
    std::int64_t price = -1;
    std::from_chars(digits.data(), digits.data() + digits.size(), price);
    for (auto left = run.empty() ? 1 : quantity_in(run); left > 0; --left) {
      if (next == items.end() || price < 0)
        return {};
      next++->price = price;
    }
  }
  return next == items.end() ? domain::parts_of(std::move(items)) : std::vector<domain::priced_part>{};
}

std::string price_metadata(const std::vector<domain::priced_part>& parts) {
  constexpr std::size_t prices_bytes_max = 400;
  auto items = domain::items_of(parts);
  std::ranges::stable_sort(items, {}, &domain::line_item::area);
  std::string text;
  for (auto first = items.begin(); first != items.end();) {
    auto end = std::find_if(first, items.end(), [&](const auto& item) { return item.price != first->price; });
    text.append(text.empty() ? "; prices=" : ",").append(std::to_string(first->price));
    if (end - first > 1)
      text.append("*").append(std::to_string(end - first));
    first = end;
  }
  return text.size() <= prices_bytes_max ? text : std::string{};
}

std::string time_metadata(wall_time began) {
  return "; at=" + std::to_string(to_ms(began) / 1'000);
}

wall_time time_in(std::string_view metadata) {
  auto digits = value_in(metadata, "at");
  std::uint32_t seconds = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), seconds);
  return wall_time{std::chrono::seconds{seconds}};
}

std::string_view items_in(std::string_view metadata) {
  metadata = metadata.substr(0, metadata.find("; at="));
  return metadata.substr(std::min(metadata.find(';'), metadata.size()));
}

} // namespace sluice::reconciliation
