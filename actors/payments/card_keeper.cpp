#include "actors/payments/card_keeper.hpp"

#include "actors/payments/card_names.hpp"
#include "base/core/text/text_id.hpp"
#include "base/logging/logging.hpp"
#include "formats/codec/message.hpp"
#include "sluice/peer.pb.h"

#include <algorithm>
#include <charconv>
#include <random>
#include <utility>

namespace sluice::actors {

namespace {

using domain::payment_state;
using domain::provider_answer;

constexpr std::size_t kept_max = 100'000;
constexpr std::chrono::milliseconds token_patience{2'000};
constexpr std::chrono::seconds ask_for_tokens_again{30}; // if the provider made none, rather than for every card
constexpr std::chrono::milliseconds settle_patience{5'000};

/// The provider refuses only this card and may make a token for the next one. 404 and 405 mean that it makes no tokens.
constexpr bool refuses_card(std::uint32_t status) {
  return status >= 400 && status < 500 && status != 404 && status != 405;
}

std::string new_name(node_id self) {
  std::random_device random; // from the kernel or the CPU: needs no seed
  std::array<std::uint8_t, 16> bytes;
  for (std::size_t i = 0; i < bytes.size(); i += 4) {
    auto some = random();
    for (std::size_t k = 0; k < 4; ++k)
      bytes[i + k] = static_cast<std::uint8_t>(some >> (8 * k));
  }
  return std::string{kept_card} + std::to_string(self.value) + "-" + hex(bytes);
}

node_id keeper_of(std::string_view name) {
  name.remove_prefix(kept_card.size());
  node_id node;
  std::from_chars(name.data(), name.data() + name.size(), node.value);
  return node;
}

std::string encode(const provider_request& r) {
  proto::ChargeKept q;
  domain::charge c;
  c.reservation = r.reservation;
  c.step = r.step;
  c.amount = r.amount;
  c.currency = r.currency;
  c.card = r.card;
  c.parts = r.parts;
  if (r.details != domain::charge_details{})
    c.details = r.details;
  q.set_charge(codec::encode(c));
  q.set_deadline_ms(static_cast<std::uint64_t>(r.deadline.count()));
  return q.SerializeAsString();
}

std::optional<provider_request> decode_request(const std::string& bytes) {
  proto::ChargeKept q;
  auto c = q.ParseFromString(bytes) ? codec::decode_charge(q.charge()) : std::nullopt;
  if (!c)
    return std::nullopt;
  provider_request r;
  r.reservation = c->reservation;
  r.step = c->step;
  r.amount = c->amount;
  r.currency = c->currency;
  r.card = c->card;
  r.parts = c->parts;
  r.details = c->details.value_or(domain::charge_details{});
  r.deadline = std::chrono::milliseconds{std::min<std::uint64_t>(q.deadline_ms(), 600'000)};
  return r;
}

std::string encode(const provider_answer& a) {
  proto::ChargedKept p;
  p.set_is_here(true); // also if the provider gave no answer
  p.set_status(a.status);
  if (a.payment)
    p.set_payment(static_cast<std::uint32_t>(*a.payment));
  p.set_reason(a.reason);
  p.set_come_back_ms(static_cast<std::uint64_t>(a.come_back.count()));
  p.set_fault(static_cast<std::uint32_t>(a.fault));
  return p.SerializeAsString();
}

/// Empty: the other node does not have the number.
std::optional<provider_answer> decode_answer(const std::string& bytes) {
  proto::ChargedKept p;
  if (!p.ParseFromString(bytes) || !p.is_here())
    return std::nullopt;
  provider_answer a;
  a.status = p.status();
  if (p.has_payment() && p.payment() <= static_cast<std::uint32_t>(payment_state::refunded))
    a.payment = static_cast<payment_state>(p.payment());
  a.reason = p.reason();
  a.come_back = milliseconds{static_cast<std::int64_t>(std::min<std::uint64_t>(p.come_back_ms(), 86'400'000))};
  domain::classify_by_status(a);
  if (p.fault() != 0 && p.fault() <= static_cast<std::uint32_t>(domain::call_fault::stored_error))
    a.fault = static_cast<domain::call_fault>(p.fault());
  return a;
}

} // namespace

card_keeper::card_keeper(node_id self, provider_port& provider, ask_node ask)
    : self_{self}, provider_{provider}, ask_{std::move(ask)} {}

// ---- keeping cards ---------------------------------------------------------------------------------------------------

void card_keeper::name_card(std::string number, std::chrono::milliseconds longest,
                            std::function<void(std::string)> done, const std::string& account) {
  bool makes_tokens = true;
  {
    std::lock_guard lock{lock_};
    makes_tokens = clock::now() >= no_tokens_until_[account];
  }
  if (!makes_tokens)
    return done(keep(std::move(number), longest));
  provider_request request;
  request.makes_token = true;
  request.card = number;
  request.deadline = token_patience;
  request.details.account.name = account;
  provider_.call(std::move(request), [this, number = std::move(number), longest, account,
                                      done = std::move(done)](const provider_answer& a) {
    if (is_card_token(a.token))
      return done(a.token);
    if (!refuses_card(a.status)) {
      std::lock_guard lock{lock_};
      no_tokens_until_[account] = clock::now() + ask_for_tokens_again;
    }
    done(keep(number, longest));
  });
}

std::string card_keeper::keep(std::string number, std::chrono::milliseconds longest) {
  auto name = new_name(self_);
  std::lock_guard lock{lock_};
  if (cards_.size() >= kept_max)
    return {};
  cards_.emplace(name, kept{std::move(number), clock::now() + longest});
  return name;
}

std::optional<std::string> card_keeper::find(const std::string& name) {
  std::lock_guard lock{lock_};
  auto known = cards_.find(name);
  return known == cards_.end() ? std::nullopt : std::make_optional(known->second.number);
}

void card_keeper::forget(const std::string& name) {
  std::lock_guard lock{lock_};
  cards_.erase(name);
}

void card_keeper::tick() {
  std::lock_guard lock{lock_};
  auto now = clock::now();
  if (now < sweep_at_)
    return;
  sweep_at_ = now + std::chrono::seconds{1};
  std::erase_if(cards_, [now](const auto& card) { return card.second.until <= now; });
}

// ---- charging them ---------------------------------------------------------------------------------------------------

void card_keeper::call(provider_request request, std::function<void(provider_answer)> done) {
  if (request.step != domain::charge_step::authorise || !request.card.starts_with(kept_card))
    return provider_.call(std::move(request), std::move(done));
  auto keeper = keeper_of(request.card);
  if (keeper == self_ || request.inquire)
    return charge(request, [this, request, done = std::move(done)](std::optional<provider_answer> a) {
      if (a)
        return done(std::move(*a));
      give_up(request, done);
    });
  ask_(keeper, encode(request), request.deadline,
       [this, request, done = std::move(done)](const std::optional<std::string>& text) {
         if (auto a = text ? decode_answer(*text) : std::nullopt)
           return done(std::move(*a));
         give_up(request, done);
       });
}

void card_keeper::answer(const std::string& question, std::function<void(std::string)> done) {
  auto request = decode_request(question);
  if (!request)
    return done({});
  charge(std::move(*request),
         [done = std::move(done)](const std::optional<provider_answer>& a) { done(a ? encode(*a) : std::string{}); });
}

/// Calls `done` with nothing if this node does not have the number. Inquiries need no number.
void card_keeper::charge(provider_request request, std::function<void(std::optional<provider_answer>)> done) {
  auto name = request.card;
  if (!request.inquire) {
    auto number = find(name);
    if (!number)
      return done(std::nullopt);
    request.card = std::move(*number);
  }
  provider_.call(std::move(request), [this, name, done = std::move(done)](provider_answer a) {
    if (a.payment && *a.payment != payment_state::none)
      forget(name); // the decision is final
    done(std::move(a));
  });
}

/// The node that had the number is gone, perhaps after it called the provider. So ask the provider first. If it knows
/// of no payment, void it, lest an earlier call takes effect later, and ask the customer for the card again.
void card_keeper::give_up(const provider_request& request, std::function<void(provider_answer)> done) {
  logging::warn(
      "payment.card-gone reservation={} keeper={}: the node that had the card number has stopped or cannot be "
      "reached; the provider is asked whether it was charged",
      to_text(request.reservation), keeper_of(request.card).value);
  auto look = request;
  look.inquire = true;
  look.deadline = settle_patience;
  provider_.call(look, [this, request, done = std::move(done)](provider_answer found) {
    if (found.payment != payment_state::none)
      return done(std::move(found));
    auto end = request;
    end.step = domain::charge_step::cancel;
    end.deadline = settle_patience;
    provider_.call(end, [done](provider_answer ended) {
      if (ended.payment == payment_state::none || ended.payment == payment_state::voided) {
        ended.is_final = true;
        ended.reason = domain::card_needed_again;
      }
      done(std::move(ended));
    });
  });
}

} // namespace sluice::actors
