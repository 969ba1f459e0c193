// Dead letters: one list of what consumers, webhooks, mail and payments could not finish. The first three are kept with their
// consumer. A payment is listed while its reservation is STUCK; only the provider's word ends that. A failed or
// uncertain refund is listed until an operator retries or resolves it.
#include "api/http/feed_calls.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/money.hpp"
#include "domain/model/payment/restores.hpp"
#include "platform/rpc/request_id.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

struct listed_letter {
  std::string kind;
  std::string owner;         // the consumer, or the user who pays
  domain::letter what;       // of a payment, `last.fact` is the reservation
  std::uint32_t refund = 0;  // its number, if the letter is about money owed
  bool is_uncertain = false; // that refund may have been paid
  std::int64_t amount = 0;   // of that refund
  std::string currency = {};

  bool is_payment() const { return kind == "payment"; }

  std::string id() const {
    if (!is_payment())
      return owner + ":" + what.last.fact;
    return refund == 0 ? what.last.fact : what.last.fact + '-' + std::to_string(refund);
  }
};

struct letter_filter {
  std::vector<std::string> ids;
  std::string kind;
  std::string consumer;
  std::string event;
  bool skips_refunds = false; // unless they are named

  bool lets_pass(const listed_letter& l) const {
    return (ids.empty() || std::find(ids.begin(), ids.end(), l.id()) != ids.end()) &&
           (kind.empty() || kind == l.kind) && (consumer.empty() || (consumer == l.owner && !l.is_payment())) &&
           (event.empty() || event == l.what.last.event) && (!skips_refunds || l.refund == 0);
  }
};

/// Collects the letters, first the consumers' and then each event's.
struct letter_round {
  letter_filter filter;
  std::function<void(const std::vector<listed_letter>&)> done;
  std::vector<listed_letter> found = {};
  std::vector<rpc::sale_request> to_ask = {};
};

void add_payments(letter_round& round, const std::string& json, wall_time now) {
  auto told = json::parse_json(json, {.values_max = json.size()});
  const auto* all = told ? told->find("reservations") : nullptr;
  for (std::size_t i = 0; all != nullptr && i < all->items.size(); ++i) {
    listed_letter l{"payment", {}, {}};
    auto& last = l.what.last;
    last.reason = "the payment provider has not reported its outcome";
    std::string since;
    std::string step = "step";
    std::vector<json::document_error> ignored;
    json::object_reader r{all->items[i], "", ignored};
    r.read("reservationId", last.fact).read("event", last.event).read("userId", l.owner).read("reason", last.reason);
    r.read("step", step).read("attempts", l.what.attempts, 0, UINT32_MAX).read("updatedAt", since);
    last.type = "payment." + step;
    l.what.since = json::time_from(since, "UTC").value_or(now);
    round.found.push_back(std::move(l));
  }
}

void add_refunds(letter_round& round, const std::string& json, wall_time now) {
  auto told = json::parse_json(json, {.values_max = json.size()});
  const auto* all = told ? told->find("refunds") : nullptr;
  for (std::size_t i = 0; all != nullptr && i < all->items.size(); ++i) {
    listed_letter l{"payment", {}, {}};
    auto& last = l.what.last;
    std::string since;
    std::vector<json::document_error> ignored;
    json::object_reader r{all->items[i], "", ignored};
    r.read("reservationId", last.fact).read("event", last.event).read("userId", l.owner);
    const auto* refund = r.read("currency", l.currency).read("updatedAt", since).take("refund");
    if (refund == nullptr)
      continue;
    std::string state;
    std::string failure = "the provider gave no reason";
    json::object_reader of_refund{*refund, "", ignored};
    of_refund.read("number", l.refund, 1, UINT32_MAX).read("amount", l.amount, 0, INT64_MAX);
    of_refund.read("state", state).read("failure", failure);
    if (state == "OWED") // no provider could pay it
      continue;
    l.is_uncertain = state == "UNCERTAIN";
    last.type = "payment.refund";
    last.reason = domain::amount_text(l.amount, l.currency).append(" ").append(l.currency);
    last.reason += l.is_uncertain ? " may be owed: check at the provider whether the refund was paid"
                                  : " owed: the refund failed (" + failure + ")";
    l.what.attempts = 1;
    l.what.since = json::time_from(since, "UTC").value_or(now);
    round.found.push_back(std::move(l));
  }
}

/// Asks only for what the event's board says that it has.
void add_searches(letter_round& round, const views::event_view& event) {
  auto add = [&](const char* state, bool lists_refunds) {
    auto& search = round.to_ask.emplace_back();
    search.event = event.number();
    search.state = state;
    search.count = 10'000;
    search.lists_refunds = lists_refunds;
  };
  auto [stuck, owed] = event.with_board([](const views::serving_board& board) {
    return std::pair{board.figures().payments_stuck, board.figures().refunds_failed};
  });
  if (stuck > 0)
    add("STUCK", false);
  if (owed > 0)
    add("owed", true);
}

void ask_next_event(bridge& b, const call_ptr& c, const std::shared_ptr<letter_round>& round) {
  if (round->to_ask.empty()) {
    std::erase_if(round->found, [&](const auto& l) { return !round->filter.lets_pass(l); });
    std::stable_sort(round->found.begin(), round->found.end(),
                     [](const auto& x, const auto& y) { return x.what.since < y.what.since; });
    return round->done(round->found);
  }
  auto search = std::move(round->to_ask.back());
  round->to_ask.pop_back();
  auto* add = search.lists_refunds ? add_refunds : add_payments;
  b.services().node.reports->run(search, or_fail<std::string>(b, c, [&b, c, round, add](const std::string& json) {
                                   add(*round, json, b.clock().wall());
                                   ask_next_event(b, c, round);
                                 }));
}

void collect_letters(bridge& b, const call_ptr& c, letter_round wanted) {
  const auto& kind = wanted.filter.kind;
  if (!kind.empty() && kind != "consumer" && kind != "webhook" && kind != "mail" && kind != "payment")
    return b.fail(c, errc::bad_value, "kind must be consumer, webhook, mail or payment");
  if (wanted.filter.consumer.empty() && (kind.empty() || kind == "payment"))
    for (const auto& event : b.services().models.all())
      add_searches(wanted, *event);
  auto round = std::make_shared<letter_round>(std::move(wanted));
  auto take = [&b, c, round](const std::vector<domain::consumer>& all) {
    for (const auto& one : all)
      for (const auto& l : one.letters)
        round->found.push_back({std::string{kind_of(one.terms)}, one.name, l});
    ask_next_event(b, c, round);
  };
  b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{round->filter.consumer, true},
                     or_refuse(b, c, take));
}

void write_letter(json::json_writer& w, const listed_letter& l, wall_time now) {
  const auto& last = l.what.last;
  w.begin_object()
      .field("id", l.id())
      .field("kind", l.kind)
      .field("state", l.what.is_dead() && (!l.is_payment() || l.refund != 0) ? "DEAD" : "RETRYING");
  w.field(l.is_payment() ? "userId" : "consumer", l.owner).field(l.is_payment() ? "reservationId" : "fact", last.fact);
  w.field("event", last.event).field("type", last.type).field("reason", last.reason).field("attempts", l.what.attempts);
  w.field("since", json::to_text(l.what.since))
      .field("ageSeconds", std::max<std::int64_t>((now - l.what.since).count() / 1'000, 0));
  if (l.refund != 0) {
    w.key("refund").begin_object().field("number", l.refund).field("state", l.is_uncertain ? "UNCERTAIN" : "FAILED");
    w.field("amount", l.amount).field("currency", l.currency).end_object();
  }
  if (!l.what.is_dead())
    w.field("retryAt", json::to_text(l.what.retry_at));
  w.end_object();
}

void list_letters(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c) || !has_only(b, c, {"kind", "consumer", "event"}))
    return;
  auto given = [&](std::string_view name) { return c->req.parameter(name).value_or(""); };
  auto write = [&b, c](const std::vector<listed_letter>& all) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("letters").begin_array();
    for (const auto& l : all)
      write_letter(w, l, b.clock().wall());
    w.end_array().end_object();
    b.answer_json(c, 200, std::move(text));
  };
  collect_letters(b, c, {{{}, given("kind"), given("consumer"), given("event")}, write});
}

/// Proposes one command for each consumer and each payment, and answers when all are done.
void settle_letters(bridge& b, const call_ptr& c, const std::vector<listed_letter>& all, bool retries) {
  auto open = std::make_shared<std::size_t>(1);
  auto one_less = or_refuse(b, c, [&b, c, open, retries, count = std::to_string(all.size())](const auto&) {
    if (--*open == 0)
      note(b, c, retries ? "dead letters retried" : "dead letters discarded", {}, count,
           [&b, c, count] { b.answer_json(c, 200, "{\"letters\":" + count + "}"); });
  });
  std::map<std::string, std::vector<std::string>> by_consumer;
  for (const auto& l : all)
    if (!l.is_payment()) {
      by_consumer[l.owner].push_back(l.what.last.fact);
    } else if (auto id = reservation_id_from(l.what.last.fact)) {
      ++*open;
      auto event = domain::event_of(*b.services().models.catalogue(), *id);
      auto session = entity_ref::of_session(event, l.owner.empty() ? domain::restored_owner(*id) : l.owner);
      b.partitions().propose(session, domain::retry_charge{*id}, one_less);
    }
  auto action = retries ? domain::consumer_action::retry : domain::consumer_action::discard;
  for (const auto& [name, facts] : by_consumer) {
    ++*open;
    b.partitions().propose(entity_ref::of_consumers(),
                           domain::control_consumer{name, action, rpc::new_request_id(), {}, facts}, one_less);
  }
  one_less(domain::done{}, 0);
}

void act_on_letters(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  letter_filter f;
  std::string action;
  bool all = false;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("action", action, true)
      .read("kind", f.kind)
      .read("consumer", f.consumer)
      .read("event", f.event)
      .read("all", all);
  read_texts(r, "ids", f.ids, 1'000);
  r.finish();
  if (mistakes.empty() && action != "retry" && action != "discard")
    r.fail("action", "must be retry or discard");
  if (const auto* ids = body->find("ids");
      mistakes.empty() && ids != nullptr && ids->is == json::document::kind::array && f.ids.empty())
    r.fail("ids", "is empty, so nothing was done; leave it out to select with kind, consumer, event or all");
  if (mistakes.empty() && !all && f.ids.empty() && (f.kind + f.consumer + f.event).empty())
    r.fail("ids", "must list dead letters; or select them with kind, consumer, event or all");
  f.skips_refunds = action == "retry" && f.ids.empty();
  if (!b.accept(c, mistakes))
    return;
  auto settle = [&b, c, retries = action == "retry",
                 named = std::set(f.ids.begin(), f.ids.end()).size()](const std::vector<listed_letter>& found) {
    if (found.size() < named)
      return b.fail(c, errc::not_found,
                    "some of these dead letters no longer exist, and nothing was done; list them again");
    if (std::ranges::any_of(found, [](const auto& l) { return l.refund != 0; }))
      return b.fail(
          c, errc::action_not_allowed,
          retries
              ? "a refund is not retried here, since its buyer may have been paid already: check at the provider, then use `sluicectl refund retry` or `sluicectl refund resolve`. Nothing was done"
              : "money that is owed cannot be discarded: pay it in another way, then use `sluicectl refund resolve`. Nothing was done; select the other dead letters by their kind");
    if (!retries && std::any_of(found.begin(), found.end(), [](const auto& l) { return l.is_payment(); }))
      return b.fail(
          c, errc::action_not_allowed,
          "a payment cannot be discarded, since its money may have moved: settle it at the provider, then retry it. Nothing was done; select the other dead letters by their kind");
    settle_letters(b, c, found, retries);
  };
  collect_letters(b, c, {std::move(f), settle});
}

} // namespace

std::vector<route> letter_routes() {
  using enum boost::beast::http::verb;
  return {
      {get, "/admin/v1/deadletters", body_kind::none, domain::key_role::operator_, list_letters},
      {post, "/admin/v1/deadletters", body_kind::json, domain::key_role::operator_, act_on_letters},
  };
}

} // namespace sluice::http::routes
