#include "services/delivery/notices/notice_mail.hpp"

#include "base/core/text/markup.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "formats/tickets/qr_code.hpp"
#include "formats/tickets/sales_receipt.hpp"
#include "formats/tickets/ticket_sheet.hpp"

#include <algorithm>

namespace sluice::delivery {

using i18n::msg;

namespace {

/// Mail programs differ in what else they show.
std::string logo_file_name(const tickets::logo_image& logo) {
  for (std::string_view type : {"png", "jpeg", "gif"})
    if (logo.media_type.ends_with(type))
      return "logo." + std::string{type};
  return {};
}

/// Korean has spaces between its words, but browsers would break it anywhere, as Japanese and Chinese need.
bool keeps_words_whole(const std::string& language) {
  return !language.starts_with("ja") && !language.starts_with("zh");
}

std::string html_logo(const domain::event_definition& event, mail_message& mail) {
  auto logo = tickets::logo_of(event);
  auto name = logo_file_name(logo);
  if (name.empty())
    return {};
  mail.images.push_back({name, std::move(logo.media_type), std::move(logo.bytes)});
  return R"(<img alt="" height="40" style="vertical-align:middle;margin-right:12px" src="cid:)" + name + "\">";
}

std::string html_ticket(const tickets::printed_ticket& ticket, bool has_image, mail_message& mail) {
  auto html =
      R"(<div style="border:1px solid #ccc;border-radius:8px;margin:16px 0;padding:16px;text-align:center"><b>)" +
      markup_escaped(ticket.place) + "</b><br>" + markup_escaped(ticket.tariff) + "<br>";
  if (has_image) {
    auto name = "qr-" + std::to_string(mail.images.size()) + ".png";
    html += R"(<img alt="QR" width="220" height="220" src="cid:)" + name + "\"><br>";
    mail.images.push_back({std::move(name), "image/png", tickets::qr_png(ticket.qr_text)});
  }
  return html + R"(<b style="font-size:18px">)" + ticket.short_code + "</b></div>\n";
}

std::vector<tickets::printed_ticket> enclosed_tickets(const notice& what, const tickets::document_words& words,
                                                      const mail_enclosures& enclosed) {
  if (!what.has_tickets || !enclosed.booked || enclosed.ticket_secret.empty())
    return {};
  tickets::ticket_signer signer{enclosed.ticket_secret};
  auto all = tickets::printed_tickets(words, *enclosed.booked, signer, enclosed.public_url, mailed_tickets_max + 1);
  return all.size() > mailed_tickets_max ? std::vector<tickets::printed_ticket>{} : all;
}

void attach_receipt(const notice& what, const tickets::document_words& words, const domain::booking_tickets& booked,
                    mail_message& mail) {
  for (const auto& receipt : tickets::receipts_of(booked))
    if (receipt.refund == what.receipt)
      mail.attachments.push_back(
          {"receipt-" + receipt.number + ".pdf", "application/pdf", tickets::receipt_pdf(words, booked, receipt)});
}

} // namespace

std::string mail_html(const tickets::document_words& words, const std::string& body, const std::string& logo) {
  return "<!doctype html><html " + i18n::language_attributes(words.language_tag()) +
         R"(><meta name="viewport" content="width=device-width"><body style="margin:0;background:#fff;color:#111">)"
         R"(<div style="max-width:600px;margin:0 auto;padding:16px;font:16px/1.5 sans-serif;overflow-wrap:anywhere)" +
         (keeps_words_whole(words.language_tag()) ? ";word-break:keep-all" : "") +
         R"("><div style="border-top:6px solid )" + std::string{words.colour()} +
         R"(;padding:16px 0;font-size:18px;font-weight:bold">)" + logo +
         markup_escaped(words.definition().organiser.name) + "</div>\n" + body +
         R"(<div style="color:#555;font-size:13px">)" + text_as_html(signature_of(words)) +
         "</div></div></body></html>\n";
}

mail_message mail_of(const notice& what, const domain::placed_event& event, const mail_enclosures& enclosed) {
  const auto& d = event.definition;
  tickets::document_words words{event, what.languages};
  mail_message mail{what.user, what.subject, what.text};
  if (!d.series.id.empty()) // mail programs put equal subjects into one thread
    mail.subject += ", " + words.start_time(d.starts_at);
  mail.reply_to = d.seller.email;
  mail.sender_name = d.organiser.name;
  auto printed = enclosed_tickets(what, words, enclosed);
  if (!printed.empty())
    mail.attachments.push_back({"tickets-" + domain::booking_number_of(enclosed.booked->booking.reservation) + ".pdf",
                                "application/pdf", tickets::tickets_pdf(words, *enclosed.booked, printed)});
  if (enclosed.booked && what.receipt)
    attach_receipt(what, words, *enclosed.booked, mail);
  bool has_link = !what.sections.empty() && !what.sections.front().link.empty();
  if (printed.empty() && !has_link && d.organiser.colour.empty() && d.organiser.logo.empty())
    return mail;
  auto signature = signature_of(words);
  mail.text.resize(mail.text.size() - (mail.text.ends_with(signature) ? signature.size() : 0));
  auto logo = html_logo(d, mail);
  for (const auto& section : what.sections)
    mail.html += section_html(section, words.colour());
  if (!printed.empty())
    mail.text += "\n" + words(msg("Show the attached tickets at the door, or give these codes:")) + "\n";
  for (const auto& ticket : printed) {
    mail.text += tickets::joined_texts({ticket.place, ticket.short_code}, ": ") + "\n";
    mail.html += html_ticket(ticket, printed.size() <= shown_tickets_max, mail);
  }
  mail.text += signature;
  mail.html = mail_html(words, mail.html, logo);
  return mail;
}

} // namespace sluice::delivery
