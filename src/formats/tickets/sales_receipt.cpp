#include "formats/tickets/sales_receipt.hpp"

#include "domain/model/billing/booking_number.hpp"
#include "domain/model/billing/ledger.hpp"
#include "domain/model/billing/receipt_texts.hpp"
#include "domain/model/session/reservation.hpp"
#include "formats/tickets/pdf_writer.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>
#include <tuple>

namespace sluice::tickets {

using i18n::msg;

namespace {

const std::vector<domain::priced_part>& bought_in(const domain::booking_tickets& booked) {
  return booked.bought.empty() ? booked.booking.parts : booked.bought;
}

wall_time paid_at(const domain::booking_tickets& booked) {
  return booked.confirmed == wall_time{} ? booked.booking.created : booked.confirmed;
}

std::string payment_words(const document_words& words, const domain::reservation_reply& booking) {
  if (!booking.box_office)
    return words(msg("Online"));
  return booking.box_office->paid_by == domain::tender::cash ? words(msg("Cash")) : words(msg("At the box office"));
}

/// A session knows when each refund was first paid, which is the line that has its receipt.
std::vector<domain::payout> first_payouts(const std::vector<domain::refund_record>& refunds) {
  std::vector<domain::payout> payouts;
  for (const auto& refund : refunds)
    if (refund.paid_at != wall_time{} && refund.amount > 0)
      payouts.push_back({refund.paid_at, refund.number});
    else if (payout_of(refund, false)) // below feature level 7
      payouts.push_back({refund.payout ? refund.payout->at : refund.created, refund.number});
  return payouts;
}

/// The same total can consist of other parts, after an exchange or an earlier refund of an amount.
bool consists_of(const domain::taxed_amount& amount, const std::vector<domain::priced_part>& items) {
  return domain::price_of(items) == amount.gross() &&
         std::ranges::all_of(domain::shares_of(items), [&amount](const domain::amount_share& s) {
           auto found = amount.shares.find({s.is_fee, s.tax_rate});
           return found != amount.shares.end() && found->second == s.amount;
         });
}

/// What the words of a document need of an event, as it was. It has no items.
domain::placed_event event_in(const domain::receipt_texts& texts) {
  domain::placed_event event;
  auto& d = event.definition;
  d.organiser = {texts.at("organiser"), texts.at("logo"), texts.at("colour")};
  d.seller = {texts.at("email"), texts.at("phone"), texts.at("website"), texts.at("terms"), {}, {}};
  std::istringstream legal{texts.at("legal")};
  for (std::string line; std::getline(legal, line);)
    d.seller.legal.push_back(line);
  d.name = texts.at("event");
  d.venue = texts.at("venue");
  d.starts_at = wall_time_from_ms(std::stoll(texts.at("startsAt")));
  d.time_zone = texts.at("timeZone");
  d.tax_name = texts.at("taxName");
  d.fee.name = texts.at("feeName");
  return event;
}

class receipt_printer {
public:
  receipt_printer(const document_words& words, const domain::booking_tickets& booked, const sales_receipt& receipt)
      : categories_{words.event().categories}, texts_{receipt_texts_at(words.event(), receipt.at)},
        then_{event_in(texts_)}, words_{then_, words}, event_{then_.definition}, booked_{booked}, receipt_{receipt},
        title_{receipt.refund == 0 ? words(msg("Receipt")) : words(msg("Refund receipt"))}, pdf_{title_ + " " +
                                                                                                     receipt.number,
                                                                                                 words.language_tag()} {
  }

  std::string print() {
    add_seller();
    paragraph(title_, {.size = 18, .is_bold = true}, 8);
    if (booked_.booking.account.mode == domain::account_mode::test)
      paragraph(words_(msg("Test booking")), {.size = 14, .is_bold = true}, 8);
    add_details();
    add_items();
    add_taxes();
    add_notes();
    return pdf_.finish();
  }

private:
  static constexpr double left = 56;
  static constexpr double width = pdf_writer::page_width - 2 * left;
  static constexpr double figure_width = 90;
  static constexpr text_style small_print{.size = 9, .colour = "#444444"};

  void make_room() {
    if (y_ < pdf_writer::printable_bottom - 40)
      return;
    pdf_.new_page();
    y_ = left;
  }

  void paragraph(std::string_view text, const text_style& style, double space_after = 0) {
    make_room();
    y_ += pdf_.text(left, y_, width, text, style) + space_after;
  }

  /// A text, and figures in columns at the right.
  void table_row(const std::string& text, const std::vector<std::string>& figures, bool is_bold = false) {
    make_room();
    auto x = left + width - figure_width * static_cast<double>(figures.size());
    auto height = pdf_.text(left, y_, x - left, text, {.is_bold = is_bold});
    for (const auto& figure : figures) {
      height =
          std::max(height, pdf_.text(x, y_, figure_width, figure, {.is_bold = is_bold, .aligned = alignment::right}));
      x += figure_width;
    }
    y_ += height + 3;
  }

  void rule() {
    pdf_.box(left, y_, width, 0.5, "#888888");
    y_ += 5;
  }

  std::string money(std::int64_t amount) const { return words_.money(amount, booked_.booking.currency); }

  static std::string percent(std::uint32_t rate) { return domain::tax_rate_text(rate) + " %"; }

  bool is_taxed() const {
    return std::ranges::any_of(receipt_.amount.taxes, [](const auto& tax) { return tax.first > 0; });
  }

  void add_seller() {
    pdf_.box(left, y_, width, 4, words_.colour());
    y_ += 14;
    y_ += pdf_.image(left, y_, 180, 36, logo_.bytes) > 0 ? 44 : 0;
    paragraph(event_.organiser.name, {.size = 12, .is_bold = true});
    for (const auto& line : event_.seller.legal)
      paragraph(line, small_print);
    paragraph(words_.contact(), small_print, 24);
  }

  void detail(const std::string& label, const std::string& value) {
    constexpr double label_width = 150;
    if (!value.empty())
      y_ += std::max(pdf_.text(left, y_, label_width - 8, label, {.colour = small_print.colour}),
                     pdf_.text(left + label_width, y_, width - label_width, value)) +
            1;
  }

  void add_details() {
    const auto& booking = booked_.booking;
    detail(words_(msg("Receipt number")), receipt_.number);
    detail(words_(msg("Date")), words_.time(receipt_.at));
    if (receipt_.refund != 0)
      detail(words_(msg("For receipt")),
             domain::receipt_number_of(booking.reservation, 0) + ", " + words_.time(paid_at(booked_)));
    detail(words_(msg("Customer")), booked_.contact.name);
    detail(words_(msg("document", "Payment")), payment_words(words_, booking));
    detail(words_(msg("Currency")), booking.currency);
    detail(words_(msg("Event")), joined_texts({event_.name, event_.venue}, ", "));
    detail(words_(msg("Begins")), words_.start_time(event_.starts_at));
    y_ += 18;
  }

  std::string text_or(const std::string& key, const std::string& fallback) const {
    auto found = texts_.find(key);
    return found == texts_.end() || found->second.empty() ? fallback : found->second;
  }

  std::string category_id(const domain::line_item& item) const {
    return item.category < categories_.size() ? categories_[item.category] : "";
  }

  std::string description_of(const domain::line_item& item) const {
    auto name = item.area ? text_or("area " + std::to_string(item.block.value), "")
                          : text_or("category " + category_id(item), category_id(item));
    return joined_texts({name, text_or("type " + item.type, item.type)}, ", ");
  }

  void add_items() {
    auto row = [this](const std::string& text, const std::string& quantity, const std::string& rate,
                      const std::string& amount, bool is_bold = false) {
      table_row(text, is_taxed() ? std::vector{quantity, rate, amount} : std::vector{quantity, amount}, is_bold);
    };
    row(words_(msg("Item")), words_(msg("Quantity")), words_.tax_name(), words_(msg("Amount")), true);
    rule();
    std::map<std::tuple<bool, std::string, std::uint32_t, std::int64_t>, std::int64_t> quantities; // fees last
    for (const auto& item : domain::items_of(receipt_.items)) {
      const auto& includes = item.includes;
      quantities[{false, description_of(item), includes.tax_rate, item.price - includes.fee}] += item.quantity;
      if (includes.fee > 0)
        quantities[{true, words_.fee_name(), includes.fee_tax_rate, includes.fee}] += item.quantity;
    }
    for (const auto& [line, quantity] : quantities) {
      const auto& [is_fee, text, rate, price] = line;
      row(text, std::to_string(quantity) + " × " + money(price), percent(rate), money(quantity * price));
    }
    if (quantities.empty())
      for (const auto& [share, amount] : receipt_.amount.shares)
        row(share.first ? words_.fee_name() : words_(msg("Tickets")), {}, percent(share.second), money(amount));
    rule();
    table_row(receipt_.refund == 0 ? words_(msg("Total paid")) : words_(msg("Total refunded")),
              {money(receipt_.amount.gross())}, true);
    y_ += 18;
  }

  void add_taxes() {
    if (!is_taxed())
      return;
    table_row(words_(msg("Included tax")), {words_(msg("Net")), words_.tax_name(), words_(msg("Gross"))}, true);
    rule();
    for (const auto& [rate, gross] : receipt_.amount.gross_by_rate()) {
      auto tax = receipt_.amount.taxes.at(rate);
      table_row(words_.tax_name() + " " + percent(rate), {money(gross - tax), money(tax), money(gross)});
    }
    y_ += 18;
  }

  std::set<std::string> exemptions() const {
    std::set<std::string> texts;
    const auto& shares = receipt_.amount.shares;
    if (shares.contains({true, 0}))
      texts.insert(texts_.at("feeExemption"));
    for (const auto& item : domain::items_of(bought_in(booked_)))
      if (shares.contains({false, 0}) && item.includes.tax_rate == 0)
        texts.insert(text_or("exemption " + category_id(item), ""));
    texts.erase("");
    return texts;
  }

  void add_notes() {
    for (const auto& text : exemptions())
      paragraph(text, {});
    if (booked_.booking.account.mode == domain::account_mode::test)
      paragraph(words_(msg("Test payment: no money was moved.")), {.is_bold = true});
    if (!event_.seller.terms.empty())
      paragraph(words_.labelled(words_(msg("Terms")), event_.seller.terms), small_print);
  }

  const std::vector<std::string>& categories_;
  domain::receipt_texts texts_;
  domain::placed_event then_;
  document_words words_;
  const domain::event_definition& event_;
  const domain::booking_tickets& booked_;
  const sales_receipt& receipt_;
  std::string title_;
  logo_image logo_ = logo_of(event_);
  pdf_writer pdf_;
  double y_ = left;
};

} // namespace

std::vector<sales_receipt> receipts_of(const domain::booking_tickets& booked) {
  const auto& booking = booked.booking;
  if (booked.tickets.empty())
    return {};
  std::vector<sales_receipt> receipts;
  for (const auto& line : ledger_of(booking, bought_in(booked), paid_at(booked), first_payouts(booking.refunds))) {
    if (line.receipt.empty())
      continue;
    auto& receipt = receipts.emplace_back(sales_receipt{line.refund, line.receipt, line.at, {}, {}});
    receipt.amount.add(line.amount, line.refund == 0 ? 1 : -1);
    if (const auto& items = line.refund == 0 ? bought_in(booked) : booking.refunds.at(line.refund - 1).parts;
        consists_of(receipt.amount, items))
      receipt.items = items;
  }
  return receipts;
}

std::string receipt_pdf(const document_words& words, const domain::booking_tickets& booked,
                        const sales_receipt& receipt) {
  return receipt_printer{words, booked, receipt}.print();
}

} // namespace sluice::tickets
