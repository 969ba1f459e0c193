#include "sandbox-provider/dialects/page.hpp"

#include "base/core/text/ascii.hpp"
#include "sandbox-provider/dialects/buyer.hpp"
#include "sandbox-provider/dialects/form.hpp"
#include "sandbox-provider/dialects/words.hpp"

namespace sluice::sandbox::dialects {

namespace {

struct page_text {
  std::string_view id;
  std::string_view english;
  std::string_view korean;
};

constexpr auto page_texts = std::to_array<page_text>({
    {"heading", "Sandbox payment", "샌드박스 결제"},
    {"test-notice", "This is a test page of Sluice's sandbox provider. No money is charged.",
     "Sluice 샌드박스의 테스트 페이지입니다. 실제로 결제되지 않습니다."},
    {"error", "The card was declined. Try another one.", "카드 승인이 거절되었습니다. 다른 카드로 시도해 주세요."},
    {"bank", "3-D Secure: your bank asks you to approve this payment.", "3-D Secure: 카드사 본인 인증이 필요합니다."},
    {"closed", "This payment is complete or has expired.", "이미 완료되었거나 만료된 결제입니다."},
    {"unknown", "There is no such payment.", "존재하지 않는 결제입니다."},
    {"pay", "Pay with a test card", "테스트 카드로 결제"},
    {"challenge", "Use a card that needs 3-D Secure", "본인 인증이 필요한 카드로 결제"},
    {"decline", "Use a card that is declined", "거절되는 카드로 결제"},
    {"no-funds", "Use a card without funds", "잔액이 부족한 카드로 결제"},
    {"approve", "Approve the payment", "인증 완료"},
    {"reject", "Fail the authentication", "인증 실패"},
    {"back", "Back to the shop", "상점으로 돌아가기"},
});

constexpr std::string_view page_head = R"(<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<style>
body { margin: 0; font: 1rem/1.5 system-ui, sans-serif; color: #1b1b1b; background: #fff; }
main { max-width: 26rem; margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
h1 { font-size: 1.25rem; }
#test-notice { padding: .75rem; border-radius: .5rem; background: #ffe9a8; }
#amount { font-size: 2rem; font-weight: 600; margin: 0 0 1rem; }
#error { color: #a51d2d; }
button { display: block; width: 100%; min-height: 3rem; margin: .5rem 0; font: inherit; color: inherit; background: #fff;
         border: 1px solid #767676; border-radius: .5rem; cursor: pointer; }
#pay, #approve { color: #fff; background: #1a5fb4; }
</style>
)";

std::string html_escaped(std::string_view text) {
  std::string escaped;
  for (char c : text) {
    if (std::string_view{"&<>\"'"}.find(c) == std::string_view::npos)
      escaped += c;
    else
      escaped.append("&#").append(std::to_string(static_cast<unsigned char>(c))).append(";");
  }
  return escaped;
}

/// "50.00 EUR", from an amount in the provider's units.
std::string amount_text(const checkout& c) {
  auto currency = ascii_lower_case(c.currency);
  std::size_t decimals = is_among(currency, "bhd jod kwd omr tnd") ? 3 : 2;
  auto text = std::to_string(c.amount);
  if (!is_among(currency, "bif clp djf gnf jpy kmf krw mga pyg rwf vnd vuv xaf xof xpf")) {
    while (text.size() <= decimals)
      text.insert(text.begin(), '0');
    text.insert(text.size() - decimals, 1, '.');
  }
  text += ' ';
  for (char letter : currency)
    text += letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  return text;
}

/// `c` is null for an unknown id.
api_reply page_reply(unsigned status, const checkout* c) {
  bool is_korean = c != nullptr && c->language == "ko";
  auto text_of = [&](std::string_view id) {
    const auto& text = *std::find_if(page_texts.begin(), page_texts.end(), [&](const auto& t) { return t.id == id; });
    return is_korean ? text.korean : text.english;
  };
  api_reply reply{status};
  reply.is_html = true;
  reply.headers.emplace("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; img-src data:");
  auto& html = reply.body;
  auto element = [&](std::string_view tag, std::string_view id, std::string_view text, std::string_view more = {}) {
    html.append("<").append(tag).append(" id=\"").append(id).append("\"").append(more).append(">");
    html.append(html_escaped(text)).append("</").append(tag).append(">\n");
  };
  html.append("<!doctype html>\n<html lang=\"").append(is_korean ? "ko" : "en").append("\">\n").append(page_head);
  element("title", "heading", text_of("heading"));
  html += "<main>\n";
  element("p", "test-notice", text_of("test-notice"));
  if (c == nullptr) {
    element("h1", "unknown", text_of("unknown"));
  } else {
    element("h1", "title", c->title);
    element("p", "amount", amount_text(*c));
    if (c->phase == checkout_phase::retrying)
      element("p", "error", text_of("error"), R"( role="alert")");
    else if (c->phase == checkout_phase::challenged)
      element("p", "bank", text_of("bank"));
    else if (!c->is_open())
      element("p", "closed", text_of("closed"));
    html += "<form method=\"post\">\n";
    for (auto button : buttons_of(*c))
      element("button", button, text_of(button), std::string{R"( name="action" value=")"}.append(button).append("\""));
    html += "</form>\n";
  }
  html += "</main>\n</html>\n";
  return reply;
}

} // namespace

api_reply handle_page(const api_call& call) {
  const auto* c = call.state.find(call.id);
  if (c == nullptr || c->id != call.id)
    return page_reply(404, nullptr);
  if (call.request.method != "POST")
    return page_reply(200, c);
  auto next = press(call.state, *c, form_value(call.request.body, "action"), call.now);
  if (!next)
    return page_reply(409, c);
  api_reply reply{303};
  reply.is_html = true;
  reply.headers.emplace("Location", *next);
  return reply;
}

} // namespace sluice::sandbox::dialects
