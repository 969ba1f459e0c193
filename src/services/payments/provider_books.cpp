#include "services/payments/provider_books.hpp"

#include "services/reconciliation/metadata.hpp"

namespace sluice::payments {

namespace {

domain::provider_answer rehearsed(domain::charge_step step) {
  using state = domain::payment_state;
  domain::provider_answer answer;
  answer.status = 200;
  answer.payment = step == domain::charge_step::authorise ? state::authorised
                   : step == domain::charge_step::cancel  ? state::voided
                   : step == domain::charge_step::refund  ? state::refunded
                                                          : state::captured;
  return answer;
}

domain::provider_answer try_again_soon() {
  domain::provider_answer answer;
  answer.status = 429;
  answer.come_back = milliseconds{200};
  answer.fault = domain::call_fault::busy;
  return answer;
}

} // namespace

void provider_front::call(actors::provider_request request, std::function<void(domain::provider_answer)> done) {
  if (is_rehearsal(request.reservation.event()) && is_known(request.step))
    return done(rehearsed(request.step));
  auto event = request.parts.empty() ? nullptr : models_.find(request.reservation.event());
  if (auto plan = event ? event->plan() : nullptr) {
    auto key = event->with_board([](const views::serving_board& b) { return b.figures().sale_key; });
    request.metadata = reconciliation::payment_metadata(reconciliation::sale_name(plan->definition().id, key),
                                                        plan->placed(), request.parts);
    request.metadata +=
        reconciliation::time_metadata(request.details.created) + reconciliation::price_metadata(request.parts);
  } else if (!request.parts.empty() && !request.inquire) { // a restore finds a payment only by its metadata
    return done(try_again_soon());
  }
  provider_.call(std::move(request), std::move(done));
}

} // namespace sluice::payments
