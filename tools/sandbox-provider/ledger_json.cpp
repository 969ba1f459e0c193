#include "sandbox-provider/ledger_json.hpp"

#include "base/json/document.hpp"

#include <algorithm>
#include <cstdlib>

namespace sluice::sandbox {

namespace {

void write_sum(json::json_writer& w, std::string_view name, const sum& s) {
  w.key(name).begin_object().field("count", s.count).key("amounts").begin_object();
  for (const auto& [currency, amount] : s.amounts)
    w.field(currency, amount);
  w.end_object().end_object();
}

void write_refunds(json::json_writer& w, const refund_history& history) {
  w.field("refunded", history.total).key("refunds").begin_array();
  for (const auto& item : history.items) {
    w.begin_object().field("id", "re_" + std::to_string(item.sequence));
    if (item.number != 0)
      w.field("number", item.number);
    w.field("amount", item.amount).field("state", "SUCCEEDED").end_object();
  }
  w.end_array();
}

} // namespace

std::string answer_json(std::string_view reference, const answer& a) {
  std::string text;
  text.reserve(128);
  json::json_writer w{text};
  w.begin_object().field("reference", reference).field("state", word_of(a.state));
  if (!a.code.empty())
    w.field("code", a.code);
  if (!a.currency.empty())
    w.field("amount", a.amount).field("currency", a.currency);
  if (a.refunds)
    write_refunds(w, *a.refunds);
  w.end_object();
  return text;
}

std::string totals_json(const totals& t) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("entries", t.entries).field("payments", t.payments);
  write_sum(w, "authorised", t.authorised);
  write_sum(w, "captured", t.captured);
  write_sum(w, "voided", t.voided);
  write_sum(w, "refunded", t.refunded);
  w.field("declined", t.declined).field("tombstones", t.tombstones).field("doubleCaptures", t.double_captures);
  w.end_object();
  return text;
}

std::string sale_json(const ledger& books, std::string_view sale, const std::string& after) {
  constexpr std::size_t page = 1'000;
  auto all = books.of_sale(sale);
  auto first = std::min<std::size_t>(std::strtoull(after.c_str(), nullptr, 10), all.size());
  auto count = std::min(page, all.size() - first);
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("payments").begin_array();
  for (const auto& reference : all.subspan(first, count)) {
    const auto& p = *books.find(reference);
    w.begin_object().field("reference", reference).field("state", word_of(p.state));
    w.field("amount", p.captures > 0 ? p.captured : p.authorised).field("currency", p.currency);
    if (p.captures > 0)
      write_refunds(w, p.refunds);
    w.field("metadata", p.metadata).end_object();
  }
  w.end_array();
  if (first + count < all.size())
    w.field("next", std::to_string(first + count));
  w.end_object();
  return text;
}

} // namespace sluice::sandbox
