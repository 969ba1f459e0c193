#include "platform/auth/order_proof.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/document.hpp"
#include "domain/model/facts.hpp"

#include <charconv>

namespace sluice::auth {

std::string receipt::text() const {
  return std::to_string(ticket.value) + '.' + nonce + '.' + crypto::base64url(user);
}

std::optional<receipt> receipt::from(std::string_view text) {
  receipt r;
  auto parsed = std::from_chars(text.data(), text.data() + text.size(), r.ticket.value);
  auto rest = text.substr(static_cast<std::size_t>(parsed.ptr - text.data()));
  auto dot = rest.find('.', 1);
  if (parsed.ec != std::errc{} || !rest.starts_with('.') || dot == std::string_view::npos)
    return std::nullopt;
  auto user = crypto::from_base64url(rest.substr(dot + 1));
  if (!user || user->empty())
    return std::nullopt;
  r.nonce = rest.substr(1, dot - 1);
  r.user = std::move(*user);
  return r.text() == text ? std::optional{r} : std::nullopt;
}

std::string receipt::mark(std::string_view event) const {
  std::string named{event};
  ((named += '/') += std::to_string(ticket.value) + '/') += user;
  auto tag = crypto::hmac_sha256{nonce}.sign(named);
  return {tag.begin(), tag.end()};
}

order_secrets::order_secrets(const key_ring& keys) : mac_{"order/" + keys.order_secret()} {}

receipt order_secrets::receipt_for(event_number event, ticket_number ticket, const std::string& user) {
  constexpr std::size_t nonce_bytes = 16;
  auto tag = mac_.sign("receipt/" + std::to_string(event.value) + '/' + std::to_string(ticket.value));
  return {ticket, crypto::base64url({tag.data(), nonce_bytes}), user};
}

std::string order_secrets::mark_of(event_number event, std::string_view event_id, const domain::user_joined& joined) {
  return joined.mark.empty() ? receipt_for(event, joined.ticket, joined.user).mark(event_id) : joined.mark;
}

std::string order_secrets::raffle_secret(event_number event, const std::string& phase_id) {
  auto tag = mac_.sign("raffle/" + std::to_string(event.value) + (phase_id.empty() ? "" : "/" + phase_id));
  return hex_of(sha256({tag.data(), tag.size()}));
}

std::string raffle_seed(const std::string& secret, const std::string& root, const std::string& value) {
  return hex_of(sha256(secret + ':' + root + ':' + value));
}

std::string signed_statement(const key_ring& keys, std::string_view json) {
  const auto& key = keys.admission().front();
  std::string header;
  json::json_writer{header}
      .begin_object()
      .field("alg", "EdDSA")
      .field("typ", "order+jwt")
      .field("kid", key.id)
      .end_object();
  auto text = crypto::base64url(header);
  text += '.';
  crypto::append_base64url(text, json);
  auto signature = key.pair.sign(text);
  text += '.';
  crypto::append_base64url(text, signature);
  return text;
}

std::string text_of_statement(std::string_view statement) {
  auto first = statement.find('.');
  auto last = statement.rfind('.');
  if (first == std::string_view::npos || first == last)
    return {};
  return crypto::from_base64url(statement.substr(first + 1, last - first - 1)).value_or("");
}

std::optional<error> refuse_inherited(const key_ring& keys, std::string_view statement) {
  auto header = json::parse_json(crypto::from_base64url(statement.substr(0, statement.find('.'))).value_or(""));
  const auto* key_id = header ? header->find("kid") : nullptr;
  if (key_id == nullptr || keys.publishes(key_id->text))
    return std::nullopt;
  return error{
      errc::action_not_allowed,
      "this queue's order cannot be checked here: it was signed with secrets that a restored snapshot or a clone does "
      "not have. Check it on the original cluster, or on one restored from its continuous backup"};
}

} // namespace sluice::auth
