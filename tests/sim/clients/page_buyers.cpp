#include "sim/clients/page_buyers.hpp"

#include "sim/clients/session_finder.hpp"

namespace sluice::simulation {

page_buyers::page_buyers(scene& run, const checkers& all, network& net, sim_provider& provider)
    : run_{run}, checkers_{all}, net_{net}, provider_{provider}, dice_{mix(run.options.seed) ^ 0xACC4} {
  provider.on_webhook = [this](const reservation_id& id) { send_webhook(id); };
}

domain::checkout_terms page_buyers::terms(milliseconds window) {
  return {"https://tickets.example/return", "https://tickets.example/", "Tickets", "en", window};
}

void page_buyers::await_link(const domain::reservation_reply& r, const std::string& user) {
  constexpr int polls = 100;
  if (awaited_.insert(r.reservation).second)
    poll(r.reservation, user, polls);
}

void page_buyers::poll(const reservation_id& id, const std::string& user, int times_left) {
  const auto* b = checkers_.money.find(id);
  if (b != nullptr && b->has_link)
    return visit(id, user);
  if (times_left > 0 && (b == nullptr || b->state == domain::reservation_state::paying))
    run_.time.after(200 * ms, [this, id, user, times_left] { poll(id, user, times_left - 1); });
}

void page_buyers::visit(const reservation_id& id, const std::string& user) {
  if (!run_.stormy)
    return pay(id, true);
  auto choice = dice_.below(100);
  auto soon = dice_.spread(10, 2'000) * ms;
  auto pay_after = [&](micros wait) {
    run_.time.after(wait, [this, id, returns = dice_.below(6) != 0] { pay(id, returns); });
  };
  auto abandon_after = [&](micros wait) { run_.time.after(wait, [this, id, user] { abandon(id, user); }); };
  if (choice < 62) {
    pay_after(soon);
  } else if (choice < 72) { // at the last moment, or too late
    const auto* asked = checkers_.asked.payment(id);
    pay_after((asked->window.count() + dice_.between(-700, 700)) * ms);
  } else if (choice < 80) {
    abandon_after(soon);
  } else if (choice < 88) { // in two tabs
    abandon_after(soon);
    pay_after(soon + dice_.between(-300, 1'000) * ms);
  } else if (choice < 94) {
    forge_return(id);
    if (dice_.coin())
      pay_after(soon);
  } // the others walk away
}

void page_buyers::pay(const reservation_id& id, bool returns) {
  provider_.pay_on_page(id, [this, id, returns](const domain::payment_approval& approval) {
    domain::payment_hint hint{id, provider_.find(id)->account};
    if (hint.account == toss_account)
      hint.approval = approval;
    if (returns)
      send_hint(hint);
  });
}

void page_buyers::abandon(const reservation_id& id, const std::string& user) {
  net_.call(
      entity_ref::of_session(id.event(), user), [id] { return domain::abandon_payment{id}; }, [](const outcome&) {});
}

/// A return without a payment, which has another key, amount or account.
void page_buyers::forge_return(const reservation_id& id) {
  const auto& p = *provider_.find(id);
  domain::payment_hint hint{id, p.account, domain::payment_approval{p.ref.payment, p.amount}};
  auto what = dice_.below(3);
  if (what == 0)
    hint.account = p.account == toss_account ? stripe_account : toss_account;
  else if (p.account != toss_account)
    hint.approval.reset(); // such a return carries nothing
  else if (what == 1)
    hint.approval->payment = "key_0";
  else
    --hint.approval->amount;
  send_hint(hint);
}

void page_buyers::send_webhook(const reservation_id& id) {
  const auto& habits = run_.settings.payments;
  if (run_.strikes(fault::lost_webhook, habits.webhook_lost, dice_))
    return;
  auto copies = run_.strikes(fault::repeated_webhook, habits.webhook_repeated, dice_) ? 2 : 1;
  for (int copy = 0; copy < copies; ++copy) {
    bool is_late = run_.strikes(fault::late_webhook, habits.webhook_late, dice_);
    run_.time.after(dice_.between(1, is_late ? 10'000 : 300) * ms, [this, id] {
      send_hint({id, provider_.find(id)->account});
    });
  }
}

void page_buyers::send_hint(const domain::payment_hint& hint) {
  if (const auto* b = checkers_.money.find(hint.reservation))
    call_owner(
        net_, checkers_, hint.reservation, b->user, [hint] { return hint; }, [](const outcome&) {});
}

} // namespace sluice::simulation
