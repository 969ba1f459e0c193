#include "sandbox-provider/dialects/buyer.hpp"

#include "sandbox-provider/dialects/form.hpp"
#include "sandbox-provider/dialects/stripe_payments.hpp"
#include "sandbox-provider/dialects/toss_payments.hpp"

#include <algorithm>

namespace sluice::sandbox::dialects {

namespace {

std::string with_query(std::string url, const std::string& query) {
  auto end = std::min(url.find('#'), url.size());
  url.insert(end, (url.find('?') < end ? "&" : "?") + query);
  return url;
}

std::string url_after_payment(const store& state, const checkout& c) {
  if (c.speaks == dialect::toss)
    return with_query(c.success_url, "orderId=" + c.reference + "&paymentKey=" + c.id +
                                         "&amount=" + std::to_string(c.amount + state.behaviour().amount_off_by));
  constexpr std::string_view placeholder = "{CHECKOUT_SESSION_ID}";
  auto url = c.success_url;
  if (auto at = url.find(placeholder); at != std::string::npos)
    url.replace(at, placeholder.size(), c.id);
  return url;
}

std::string url_after_leaving(const checkout& c) {
  if (c.speaks == dialect::stripe)
    return c.cancel_url;
  return with_query(c.cancel_url, "code=PAY_PROCESS_CANCELED&message=" + form_encoded("사용자가 결제를 취소했습니다."));
}

checkout_phase outcome_of(std::string_view button) {
  if (button == "decline" || button == "reject")
    return checkout_phase::retrying;
  return button == "challenge" ? checkout_phase::challenged : checkout_phase::authorised;
}

} // namespace

std::vector<std::string_view> buttons_of(const checkout& c) {
  std::vector<std::string_view> buttons;
  auto show = [&](std::string_view button, bool is_shown) {
    if (is_shown)
      buttons.push_back(button);
  };
  bool is_challenged = c.phase == checkout_phase::challenged;
  bool takes_card = c.is_open() && !is_challenged;
  show("pay", takes_card);
  show("challenge", takes_card);
  show("decline", takes_card);
  show("no-funds", takes_card && c.speaks == dialect::toss);
  show("approve", is_challenged);
  show("reject", is_challenged);
  show("back", !c.cancel_url.empty());
  return buttons;
}

std::optional<std::string> press(store& state, const checkout& c, std::string_view button, wall_time now) {
  auto shown = buttons_of(c);
  if (std::find(shown.begin(), shown.end(), button) == shown.end())
    return std::nullopt;
  if (button == "back") // the provider does not learn of this: the page stays payable
    return url_after_leaving(c);
  if (c.speaks == dialect::stripe)
    stripe::submit_card(state, c, outcome_of(button), now);
  else
    toss::submit_card(state, c, outcome_of(button), button == "no-funds", now);
  return c.is_open() ? state.page_url(c) : url_after_payment(state, c);
}

void time_out(store& state, const checkout& c, wall_time now) {
  if (c.speaks == dialect::toss)
    toss::expire_payment(state, c, now);
  else if (c.is_open())
    stripe::expire_session(state, c, now);
  else
    stripe::cancel_intent(state, c, "automatic", now);
}

} // namespace sluice::sandbox::dialects
