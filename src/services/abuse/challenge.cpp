#include "services/abuse/challenge.hpp"

#include "base/core/hash/sha256.hpp"

#include <charconv>
#include <optional>

namespace sluice::abuse {

namespace {

void append_32(std::string& out, std::uint32_t value) {
  for (int shift = 24; shift >= 0; shift -= 8)
    out += static_cast<char>(value >> shift & 0xFF);
}

bool begins_with_zeros(std::string_view digest, unsigned bits) {
  for (std::size_t i = 0; bits > 0; ++i) {
    auto wanted = std::min(bits, 8u);
    if (static_cast<unsigned char>(digest[i]) >> (8 - wanted) != 0)
      return false;
    bits -= wanted;
  }
  return true;
}

std::optional<std::uint64_t> number_in(std::string_view text, int base) {
  std::uint64_t value = 0;
  auto parsed = std::from_chars(text.data(), text.data() + text.size(), value, base);
  bool is_number = !text.empty() && parsed.ec == std::errc{} && parsed.ptr == text.data() + text.size();
  return is_number ? std::optional{value} : std::nullopt;
}

/// What stands before the next dot, taken off `rest`.
std::string_view piece(std::string_view& rest) {
  auto dot = std::min(rest.find('.'), rest.size());
  auto first = rest.substr(0, dot);
  rest.remove_prefix(std::min(dot + 1, rest.size()));
  return first;
}

std::string signature(crypto::hmac_sha256& mac, event_number event, std::string_view user, std::string_view terms) {
  auto tag = mac.sign(std::to_string(event.value) + '/' + std::string{terms} + '/' + std::string{user});
  return crypto::base64url({tag.data(), 16});
}

bool solves(std::string_view task, std::string_view numbers, unsigned parts, unsigned bits) {
  auto seed = sha256(task);
  for (std::uint32_t part = 0; part < parts; ++part) {
    auto dash = std::min(numbers.find('-'), numbers.size());
    auto n = number_in(numbers.substr(0, dash), 16);
    numbers.remove_prefix(std::min(dash + 1, numbers.size()));
    if (!n || *n > 0xFFFF'FFFF)
      return false;
    std::string input{reinterpret_cast<const char*>(seed.data()), seed.size()};
    append_32(input, part);
    append_32(input, static_cast<std::uint32_t>(*n));
    auto digest = sha256(input);
    if (!begins_with_zeros({reinterpret_cast<const char*>(digest.data()), digest.size()}, bits))
      return false;
  }
  return numbers.empty();
}

} // namespace

work_office::work_office(const std::vector<std::string>& secrets) {
  for (const auto& secret : secrets)
    macs_.emplace_back("challenge/" + secret);
}

/// "SECONDS.BITS.SIGNATURE"
work_task work_office::task_for(event_number event, std::string_view user, unsigned bits, wall_time now) {
  work_task task;
  task.bits = bits;
  task.text = std::to_string(to_ms(now) / 1000) + '.' + std::to_string(bits);
  task.text += '.' + signature(macs_.front(), event, user, task.text);
  return task;
}

bool work_office::is_done(std::string_view answer, event_number event, std::string_view user, wall_time now) {
  auto rest = answer;
  auto seconds = number_in(piece(rest), 10);
  auto bits = number_in(piece(rest), 10);
  auto given = piece(rest);
  if (!seconds || *seconds > 0xFFFF'FFFF || !bits || *bits > 32 || given.empty())
    return false;
  auto task = answer.substr(0, static_cast<std::size_t>(given.data() + given.size() - answer.data()));
  auto terms = task.substr(0, task.size() - given.size() - 1);
  bool is_ours = false;
  for (auto& mac : macs_)
    is_ours = is_ours || crypto::equal_secrets(signature(mac, event, user, terms), given);
  auto since = wall_time_from_ms(static_cast<std::int64_t>(*seconds) * 1000);
  if (!is_ours || since + valid < now)
    return false;
  return solves(task, rest, work_task{}.parts, static_cast<unsigned>(*bits));
}

} // namespace sluice::abuse
