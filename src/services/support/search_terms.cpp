#include "services/support/search_terms.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "platform/views/json/claims_view.hpp"

#include <algorithm>

namespace sluice::support {

std::vector<search_term> terms_of(const domain::fact& f) {
  std::vector<search_term> terms;
  auto add = [&](std::string_view kind, const std::string& text, bool is_personal) {
    if (!text.empty())
      terms.push_back({kind, text, is_personal});
  };
  auto add_provider_ids = [&](const domain::provider_ref& ref) {
    add("providerId", ref.checkout, false);
    add("providerId", ref.payment, false);
  };
  if (const auto* user = user_in(f); user != nullptr && !domain::is_restored_owner(*user))
    add("userId", *user, true);
  std::visit(overloaded{
                 [&](const domain::reservation_moved& m) {
                   add("orderId", m.order_id, false);
                   add_provider_ids(m.ref);
                 },
                 [&](const domain::payment_noted& m) { add_provider_ids(m.ref); },
                 [&](const domain::refund_moved& m) { add("providerId", m.refund.provider_id, false); },
                 [&](const domain::contact_noted& m) {
                   add("email", m.email, true);
                   add("name", m.name, true);
                   add("name", views::value_of_claim(m.claims, views::name_claim), true);
                 },
                 [](const auto&) {},
             },
             f);
  return terms;
}

const std::string* user_in(const domain::fact& f) {
  return std::visit(
      [](const auto& m) -> const std::string* {
        if constexpr (requires { requires std::same_as<decltype(m.user), std::string>; })
          return &m.user;
        else
          return nullptr;
      },
      f);
}

bool names_user(const domain::fact& f, std::string_view user) {
  if (const auto* named = user_in(f); named != nullptr && *named == user)
    return true;
  const auto* joined = std::get_if<domain::user_joined>(&f);
  return joined != nullptr && std::ranges::find(joined->party, user) != joined->party.end();
}

/// The length in front keeps a short id from matching everywhere.
std::string encoded_user(std::string_view user) {
  constexpr std::size_t one_byte_max = 127;
  return (user.size() > one_byte_max ? std::string{} : std::string(1, static_cast<char>(user.size()))).append(user);
}

domain::priced_part part_moved_by(const domain::stock_moved& m) {
  domain::priced_part part{m.block, m.seats.empty(), {}, m.quantity};
  for (auto seat : m.seats)
    part.seats.push_back({seat});
  return part;
}

std::optional<reservation_id> reservation_named_by(std::string_view text) {
  constexpr std::size_t id_size = 32;
  constexpr std::size_t ticket_code_size = 72; // it begins with the id
  auto lower = ascii_lower_case(text);
  for (std::size_t at = 0; at < lower.size();) {
    auto end = std::min(lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789", at), lower.size());
    if (end - at == id_size || end - at == ticket_code_size)
      if (auto id = reservation_id_from(std::string_view{lower}.substr(at, id_size)))
        return id;
    at = end + 1;
  }
  std::erase(lower, ' '); // the receipt shows it in groups
  return lower.size() == id_size ? reservation_id_from(lower) : std::nullopt;
}

} // namespace sluice::support
