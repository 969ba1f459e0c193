#include "reconciliation/metadata.hpp"

#include "core/text_id.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace sluice::reconciliation {

namespace {

std::string_view value_in(std::string_view metadata, const std::string& name) {
  auto at = metadata.find("; " + name + "=");
  if (at == std::string_view::npos)
    return {};
  metadata.remove_prefix(at + name.size() + 3);
  return metadata.substr(0, metadata.find(';'));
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
  std::string seats;
  std::string area;
  for (const auto& part : parts) {
    if (part.block.value == 0 || part.block.value > placed.blocks.size())
      return text;
    const auto& block = placed.blocks[part.block.value - 1];
    if (part.area)
      area = "; area=" + block.id + "; quantity=" + std::to_string(part.quantity);
    for (const auto& seat : part.seats) {
      if (seat.seat >= block.seats.size() || seats.size() > field_max)
        return text;
      seats.append(seats.empty() ? "; seats=" : ",").append(block.seats[seat.seat].id);
    }
  }
  return text + seats + area;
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

std::vector<domain::wanted_part> place_finder::parts_in(std::string_view metadata) const {
  std::vector<domain::wanted_part> parts;
  for (auto rest = value_in(metadata, "seats"); !rest.empty();) {
    auto id = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(rest.size(), id.size() + 1));
    auto seat = seats_.find(id);
    if (seat == seats_.end())
      return {};
    auto block = seat->second.first;
    auto part = std::ranges::find(parts, block, &domain::wanted_part::block);
    (part != parts.end() ? *part : parts.emplace_back(domain::wanted_part{block, false, {}, 0}))
        .seats.push_back(seat->second.second);
  }
  if (auto id = value_in(metadata, "area"); !id.empty()) {
    auto area = areas_.find(id);
    auto digits = value_in(metadata, "quantity");
    std::uint32_t quantity = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), quantity);
    if (area == areas_.end() || quantity == 0)
      return {};
    parts.push_back({area->second, true, {}, quantity});
  }
  return parts;
}

} // namespace sluice::reconciliation
