#include "domain/model/privacy/personal_fields.hpp"

#include "domain/model/catalogue/client_name.hpp"
#include "domain/model/privacy/audit_fields.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "domain/model/privacy/record_fields.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

bool has_client_list(const cluster_changed& entry) {
  return entry.what == "calls kept off" && public_detail(entry.what, entry.detail) != entry.detail;
}

/// The list reads "; most often user:ann (why), 192.0.2.7 (why)", and a user id can have any of these characters.
bool lists_erased_client(std::string_view detail, const alias_lookup& alias_of) {
  for (auto at = detail.find(user_client_prefix); at != std::string_view::npos;
       at = detail.find(user_client_prefix, at + 1)) {
    auto rest = detail.substr(at + user_client_prefix.size());
    for (auto end = rest.find(" ("); end != std::string_view::npos; end = rest.find(" (", end + 1))
      if (alias_of(rest.substr(0, end)) != nullptr)
        return true;
  }
  return false;
}

bool anonymise_audit_entry(cluster_changed& entry, const alias_lookup& alias_of) {
  if (has_client_list(entry))
    return lists_erased_client(entry.detail, alias_of) && drop_client_list(entry);
  const auto* alias = names_user(entry) ? alias_of(user_of_client(entry.subject)) : nullptr;
  if (alias == nullptr)
    return false;
  entry.subject = user_client(*alias);
  entry.detail.clear(); // free text about the person
  return true;
}

bool is_word_character(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

void redact_reason(std::string& text, std::string_view user) {
  for (auto at = text.find('@'); at != std::string::npos; at = text.find('@')) {
    constexpr std::string_view around = " \t\r\n<>";
    auto first = text.find_last_of(around, at) + 1; // npos becomes 0
    text.replace(first, std::min(text.find_first_of(around, at), text.size()) - first, erased_text);
  }
  for (auto at = text.find(user); !user.empty() && at != std::string::npos; at = text.find(user, at)) {
    auto end = at + user.size();
    bool is_whole =
        (at == 0 || !is_word_character(text[at - 1])) && (end == text.size() || !is_word_character(text[end]));
    if (is_whole)
      text.replace(at, user.size(), erased_text);
    at += is_whole ? erased_text.size() : 1;
  }
}

} // namespace

// ---- feed records ---------------------------------------------------------------------------------------------------

std::vector<std::string*> users_in(fact& record) {
  return personal_fields_of(record).users;
}

bool has_personal_text(fact& record) {
  auto found = personal_fields_of(record);
  if (const auto* c = found.contact)
    return !c->email.empty() || !c->name.empty() || !c->claims.empty() || !c->phone.empty();
  return std::ranges::any_of(found.texts, [](const std::string* text) { return *text != erased_text; });
}

bool anonymise(fact& record, const alias_lookup& alias_of) {
  if (auto* entry = std::get_if<cluster_changed>(&record))
    return anonymise_audit_entry(*entry, alias_of);
  bool has_changed = false;
  auto found = personal_fields_of(record);
  for (auto* user : found.users)
    if (const auto* alias = alias_of(*user)) {
      *user = *alias;
      has_changed = true;
    }
  if (auto* contact = found.contact; contact != nullptr && has_changed)
    *contact = {contact->user, contact->reservation, {}};
  return has_changed;
}

bool drop_client_list(cluster_changed& entry) {
  if (!has_client_list(entry))
    return false;
  entry.detail.resize(public_detail(entry.what, entry.detail).size());
  return true;
}

bool names_user(const cluster_changed& entry) {
  return is_user_client(entry.subject);
}

// ---- consumers ------------------------------------------------------------------------------------------------------

void anonymise(consumer& c, std::string_view user) {
  redact_reason(c.last_failure, user);
  for (auto* letters : {&c.letters, &c.last_skipped})
    for (auto& l : *letters)
      redact_reason(l.last.reason, user);
}

} // namespace sluice::domain
