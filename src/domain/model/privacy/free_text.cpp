#include "domain/model/privacy/free_text.hpp"

#include "base/core/overloaded.hpp"
#include "domain/model/privacy/record_fields.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// The length of "550" or "550 5.1.1" (RFC 3463) at the start of an SMTP reply; 0: there is no code.
std::size_t status_codes_size(std::string_view reply) {
  constexpr std::size_t basic_size = 3;
  constexpr std::size_t enhanced_size_max = 9;
  if (std::min(reply.find_first_not_of("0123456789"), reply.size()) != basic_size)
    return 0;
  auto rest = reply.substr(std::min(basic_size + 1, reply.size()));
  auto code = rest.substr(0, rest.find_first_not_of("0123456789."));
  bool is_enhanced = code.size() <= enhanced_size_max && code.starts_with(std::string{reply.front(), '.'}) &&
                     std::ranges::count(code, '.') == 2;
  return is_enhanced ? basic_size + 1 + code.size() : basic_size;
}

} // namespace

bool erase_text(std::string& text) {
  return !text.empty() && std::exchange(text, std::string{erased_text}) != erased_text;
}

std::string without_server_reply(std::string_view reason) {
  auto start = std::string_view::npos;
  for (auto lead_in : {recipient_refused_text, mail_refused_text, server_said_text})
    if (auto at = reason.find(lead_in); at != std::string_view::npos)
      start = std::min(start, at + lead_in.size());
  if (start == std::string_view::npos)
    return std::string{reason};
  auto codes = status_codes_size(reason.substr(start));
  return std::string{reason.substr(0, start + codes)}.append(codes > 0 ? " " : "").append(erased_text);
}

bool drop_free_text(fact& record) {
  if (auto* entry = std::get_if<cluster_changed>(&record); entry != nullptr && entry->what == webhook_paused_text) {
    auto before = std::exchange(entry->detail, without_server_reply(entry->detail));
    return before != entry->detail;
  }
  bool has_changed = false;
  for (auto* text : personal_fields_of(record).texts)
    has_changed = erase_text(*text) || has_changed;
  return has_changed;
}

void drop_free_text(consumer& c) {
  c.last_failure = without_server_reply(c.last_failure);
  for (auto* letters : {&c.letters, &c.last_skipped})
    for (auto& l : *letters)
      if (c.terms.is_webhook()) // the rest of its reason is Sluice's own text
        l.last.reason = without_server_reply(l.last.reason);
      else
        erase_text(l.last.reason);
}

} // namespace sluice::domain
