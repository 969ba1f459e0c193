#include "sandbox-provider/service.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "sandbox-provider/ledger_json.hpp"
#include "sandbox-provider/ledger_stream.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstdio>
#include <cstdlib>
#include <memory>
#include <utility>

namespace sluice::sandbox {

namespace {

constexpr std::chrono::milliseconds slow_card_delay{1'500};
constexpr std::chrono::seconds silence{60}; // longer than any client's patience, shorter than for ever
constexpr std::chrono::seconds bank_time{70};
constexpr std::chrono::seconds late_time{150};
constexpr std::chrono::seconds proxy_time{5};
constexpr std::string_view payments_path = "/v1/payments/";

net::response json_response(unsigned status, std::string body) {
  net::response r;
  r.status = status;
  r.body = std::move(body);
  r.field("Sluice-Mode", "test");
  return r;
}

net::response response_for(std::string_view reference, const answer& a) {
  return json_response(a.status, answer_json(reference, a));
}

net::response proxys_answer() {
  net::response r;
  r.status = 404;
  r.content_type = "text/html";
  r.body = "<html><body><h1>404 Not Found</h1></body></html>";
  return r;
}

std::string now_text() {
  return json::to_text(std::chrono::time_point_cast<milliseconds>(std::chrono::system_clock::now()));
}

std::string fingerprint(std::string_view path, std::string_view body) {
  auto hash = hash_of(body, hash_of(path));
  std::array<std::uint8_t, 8> bytes;
  for (std::size_t i = 0; i < bytes.size(); ++i)
    bytes[i] = static_cast<std::uint8_t>(hash >> (8 * i));
  return hex(bytes);
}

bool is_currency(std::string_view text) {
  return text.size() == 3 && std::all_of(text.begin(), text.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
}

bool is_card(std::string_view text) {
  bool digits = std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
  return digits && text.size() >= 12 && text.size() <= 19;
}

/// Amount, currency and card of a step; a partial refund also has its reference in the body.
/// Empty: `refused` says why.
std::optional<wish> read_wish(const net::request& r, std::string_view reference, step s, const card_tokens& tokens,
                              net::response& refused) {
  auto refuse = [&](errc why, std::string_view detail) {
    refused = net::problem(why, detail, r.request_id, r.path);
    return std::nullopt;
  };
  if (!r.has_idempotency_key || r.idempotency_key.empty() || r.idempotency_key.size() > 128)
    return refuse(errc::idempotency_key_missing, "this needs the header field Idempotency-Key, 1 to 128 characters");
  auto body = json::parse_json(r.body);
  if (!body || body->is != json::document::kind::object)
    return refuse(errc::bad_json, "the body must be a JSON object");
  wish w;
  w.reference = reference;
  w.step = s;
  w.key = r.idempotency_key;
  w.metadata = is_utf8(r.metadata) ? r.metadata : "";
  w.request = fingerprint(r.path, json::canonical_json(*body));
  std::vector<json::document_error> mistakes;
  json::object_reader reader{*body, "", mistakes};
  constexpr std::int64_t amount_max = 1'000'000'000'000'000;
  if (s == step::partial_refund) {
    reader.read("reference", w.reference, true).read("number", w.number, 1, 1'000'000);
    if (mistakes.empty() && !is_valid_name(w.reference))
      reader.fail("reference", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  }
  reader.read("amount", w.amount, s == step::partial_refund ? 1 : 0, amount_max, true)
      .read("currency", w.currency, true);
  reader.read("card", w.card, s == step::authorise);
  if (mistakes.empty() && !is_currency(w.currency))
    reader.fail("currency", "must be three capital letters");
  if (auto card = tokens.card_of(w.card))
    w.card = std::move(*card);
  if (mistakes.empty() && s == step::authorise && !is_card(w.card))
    reader.fail("card", "must be 12 to 19 digits, or a token");
  reader.finish();
  if (!mistakes.empty())
    return refuse(mistakes.front().code, mistakes.front().pointer + " " + mistakes.front().detail);
  return w;
}

} // namespace

service::service(net::io_thread& thread, ledger& books, ledger_file& file, const service_options& options)
    : thread_{thread}, books_{books}, file_{file}, tokens_{file.path().parent_path()}, durable_{books.last_sequence()},
      secret_{options.secret}, dialects_{thread, file.path().parent_path(), options.public_url} {
  file_.start([this](std::uint64_t sequence) {
    boost::asio::post(thread_.context(), [this, sequence] { durable_.advance(sequence); });
  });
}

net::body_terms service::terms_for(const net::request&) {
  return {thread_.limits().body_bytes_max, errc::body_too_large, nullptr};
}

net::response service::refuse(errc why, const net::request& r) {
  return net::problem(why, {}, r.request_id, {});
}

// ---- routes ----------------------------------------------------------------------------------------------------------

void service::handle(net::request& r, net::exchange reply) {
  std::string_view path = r.path;
  if (!path.starts_with(payments_path) && dialects::provider::serves(path))
    return on_dialect(r, reply);
  if (path.starts_with("/v1/") && !secret_.empty() && !crypto::equal_secrets(r.authorization, "Bearer " + secret_))
    return reply.answer(json_response(401, R"({"code":"UNAUTHENTICATED"})").field("WWW-Authenticate", "Bearer"));
  bool get = r.method == net::method::get || r.method == net::method::head;
  bool post = r.method == net::method::post;
  if (path.starts_with(payments_path)) {
    auto rest = path.substr(payments_path.size());
    auto slash = rest.find('/');
    auto reference = rest.substr(0, slash);
    if (!is_valid_name(reference))
      return reply.answer(
          net::problem(errc::bad_id, "a reference is 1 to 64 characters of A-Z a-z 0-9 . _ ~ -", r.request_id, r.path));
    ++calls_;
    if (slash == std::string_view::npos && get)
      return on_inquiry(reference, std::move(reply));
    if (slash != std::string_view::npos && post) {
      if (auto s = step_from(rest.substr(slash + 1)); s && *s != step::partial_refund)
        return on_step(r, reference, *s, std::move(reply));
      return reply.answer(
          net::problem(errc::not_found, "the steps are authorise, capture, void and refund", r.request_id, r.path));
    }
  } else if (path == "/v1/partial-refunds" && post) {
    ++calls_;
    return on_step(r, {}, step::partial_refund, std::move(reply));
  } else if (path == "/v1/payments" && get) {
    if (control_.mode == mode::down)
      return cut(reply);
    auto page = sale_json(books_, r.parameter("sale").value_or(""), r.parameter("after").value_or(""));
    return durable_.after(books_.last_sequence(),
                          [reply, text = std::move(page)] { reply.answer(json_response(200, text)); });
  } else if (path == "/v1/tokens" && post) {
    return on_token(r, reply);
  } else if (path == "/control" && post) {
    return on_control(r, reply);
  } else if (path == "/control" && r.method == net::method::delete_) {
    control_ = {};
    return reply.answer(json_response(204, {}));
  } else if (path == "/control" && get) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("control");
    write(w, control_);
    w.field("calls", calls_).field("faults", faults_).end_object();
    return reply.answer(json_response(200, std::move(text)));
  } else if (path == "/totals" && get) {
    return durable_.after(books_.last_sequence(),
                          [this, reply] { reply.answer(json_response(200, totals_json(books_.sums()))); });
  } else if (path == "/ledger" && r.method == net::method::get) {
    return durable_.after(books_.last_sequence(), [this, reply] { send_ledger(reply); });
  } else if (path == "/healthz" && get) {
    return reply.answer(json_response(200, R"({"status":"alive"})"));
  }
  reply.answer(net::problem(errc::not_found, "there is nothing at this path for that method", r.request_id, r.path));
}

void service::on_dialect(const net::request& r, const net::exchange& reply) {
  bool is_api = dialects::provider::is_api(r.path);
  if (is_api && control_.mode == mode::down) {
    ++faults_;
    return cut(reply);
  }
  call c{reply, is_api ? control_.added_delay() : std::chrono::milliseconds{}};
  dialects_.handle(r, [this, c, is_api](const dialect_service::outcome& result) {
    if (is_api && result.changed_payment && control_.die_after_effect) {
      std::fprintf(stderr, "provider.dying\n");
      std::_Exit(1);
    }
    if (result.travels == dialects::transport::cut)
      return cut(c.reply);
    if (result.travels == dialects::transport::withheld)
      return keep_silent(c.reply);
    send(c, result.response);
  });
}

void service::on_step(const net::request& r, std::string_view reference, step s, net::exchange reply) {
  if (control_.mode == mode::down) {
    ++faults_;
    return cut(reply);
  }
  net::response refused;
  auto w = read_wish(r, reference, s, tokens_, refused);
  if (!w)
    return reply.answer(std::move(refused));
  call c{std::move(reply), control_.added_delay(), next_flaw()};
  const auto* known = books_.find(w->reference);
  auto does = control_.of_card(s == step::authorise ? w->card : known ? known->card : std::string{});
  if (does == behaviour::slow)
    c.delay += slow_card_delay;
  if (is_behind_proxy(w->reference)) {
    ++faults_;
    return send(c, proxys_answer());
  }
  if (s == step::authorise && (does == behaviour::bank_thinks || does == behaviour::late_authorisation))
    return later(does == behaviour::bank_thinks ? bank_time : late_time,
                 [this, c = std::move(c), w = std::move(*w), does] { perform(c, w, does); });
  perform(std::move(c), std::move(*w), does);
}

void service::perform(call c, wish w, behaviour does) {
  c.without_length = does == behaviour::no_length;
  auto before = books_.remembered(w);
  if (!before)
    return c.reply.answer(net::problem(before.why().code, before.why().detail, {}, {}));
  const auto* known = books_.find(w.reference);
  if (*before && does != behaviour::forgets_keys)
    return finish(c, w, **before, known ? known->last : 0);
  std::string_view decline;
  if (auto meets = fault_of(does, w, decline); meets != fault::none)
    c.meets = meets;
  if ((w.step == step::refund || w.step == step::partial_refund) && dialects_.refuses_refunds())
    decline = "REFUND_REFUSED";
  w.card = masked(w.card);
  auto decided = books_.decide(w, decline);
  bool harmless = c.meets == fault::error_without_effect || c.meets == fault::silence_without_effect ||
                  c.meets == fault::cut_without_effect || c.meets == fault::busy_without_effect ||
                  c.meets == fault::bad_gateway_without_effect;
  if (!decided.effect && does == behaviour::forgets_keys)
    c.meets = fault::none; // nothing happens: the refusal is heard
  if (!decided.effect || harmless)
    return finish(c, w, decided.effect ? answer{} : decided.refusal, known ? known->last : 0);
  if (c.meets == fault::proxy_after_effect)
    proxies_[w.reference] = std::chrono::steady_clock::now() + proxy_time;
  decided.effect->at = now_text();
  books_.apply(*decided.effect);
  file_.append(to_line(*decided.effect), decided.effect->sequence);
  auto told = books_.answer_to(*decided.effect);
  durable_.after(decided.effect->sequence, [this, c = std::move(c), reference = std::move(w.reference), told] {
    if (control_.die_after_effect) {
      std::fprintf(stderr, "provider.dying reference=%s\n", reference.c_str());
      std::_Exit(1); // durable, and nobody knows
    }
    carry_out(c, reference, told);
  });
}

bool service::is_behind_proxy(std::string_view reference) const {
  auto known = proxies_.find(reference);
  return known != proxies_.end() && std::chrono::steady_clock::now() < known->second;
}

void service::on_inquiry(std::string_view reference, net::exchange reply) {
  call c{std::move(reply), control_.added_delay(), next_flaw()};
  if (is_behind_proxy(reference)) {
    ++faults_;
    return send(c, proxys_answer());
  }
  const auto* known = books_.find(reference);
  if (control_.mode == mode::down) {
    ++faults_;
    return cut(c.reply);
  }
  if (known && control_.of_card(known->card) == behaviour::slow)
    c.delay += slow_card_delay;
  c.without_length = known && control_.of_card(known->card) == behaviour::no_length;
  wish w;
  w.reference = reference;
  answer unknown;
  unknown.status = 404;
  unknown.code = "UNKNOWN_PAYMENT";
  finish(c, w, known ? ledger::answer_of(*known) : unknown, known ? known->last : 0);
}

void service::on_token(const net::request& r, const net::exchange& reply) {
  if (control_.mode == mode::down || control_.tokens == token_call::cut)
    return cut(reply);
  if (control_.tokens == token_call::unknown)
    return reply.answer(net::problem(errc::not_found, {}, r.request_id, r.path));
  auto body = json::parse_json(r.body);
  const auto* card = body ? body->find("card") : nullptr;
  if (card == nullptr || card->is != json::document::kind::string || !is_card(card->text))
    return reply.answer(net::problem(errc::bad_value, "/card must be 12 to 19 digits", r.request_id, r.path));
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("token", tokens_.token_of(card->text)).end_object();
  send({reply, control_.added_delay(), fault::none}, json_response(201, std::move(text)));
}

void service::on_control(const net::request& r, const net::exchange& reply) {
  auto body = json::parse_json(r.body);
  if (!body || body->is != json::document::kind::object)
    return reply.answer(net::problem(errc::bad_json, "the body must be a JSON object", r.request_id, r.path));
  std::vector<json::document_error> mistakes;
  change(control_, *body, mistakes);
  if (!mistakes.empty())
    return reply.answer(net::problem(mistakes.front().code, mistakes.front().pointer + " " + mistakes.front().detail,
                                     r.request_id, r.path));
  std::string text;
  json::json_writer w{text};
  write(w, control_);
  reply.answer(json_response(200, std::move(text)));
}

void service::send_ledger(const net::exchange& reply) {
  if (auto socket = reply.take_over())
    stream_ledger(std::move(socket->next_layer()), file_.path(), file_.durable_bytes());
}

// ---- faults ----------------------------------------------------------------------------------------------------------

service::fault service::next_flaw() {
  if (control_.mode != mode::flaky || calls_ % control_.fail_every != 0)
    return fault::none;
  constexpr auto kinds = static_cast<std::uint64_t>(fault::silence_without_effect);
  return static_cast<fault>(flaws_++ % kinds);
}

bool service::is_first_try(const std::string& key) {
  if (tried_.insert(key).second)
    return true;
  tried_.erase(key);
  return false;
}

service::fault service::fault_of(behaviour b, const wish& w, std::string_view& decline) {
  switch (b) {
  case behaviour::approve:
  case behaviour::slow:
    return fault::none;
  case behaviour::decline:
    if (w.step == step::authorise)
      decline = "INSUFFICIENT_FUNDS";
    return fault::none;
  case behaviour::decline_at_capture:
    if (w.step == step::capture)
      decline = "CAPTURE_DECLINED";
    return fault::none;
  case behaviour::timeout_without_effect:
    return w.step == step::authorise ? fault::silence_without_effect : fault::none;
  case behaviour::timeout_after_effect:
    return fault::silence_after_effect;
  case behaviour::error_without_effect:
    return w.step == step::authorise ? fault::error_without_effect : fault::none;
  case behaviour::error_after_effect:
    return fault::error_after_effect;
  case behaviour::error_once:
    return is_first_try(w.key) ? fault::error_without_effect : fault::none;
  case behaviour::cut_after_effect:
    return fault::cut_after_effect;
  case behaviour::garbage_after_effect:
    return fault::garbage_after_effect;
  case behaviour::stuck_at_capture:
    return w.step == step::capture ? fault::bad_gateway_without_effect : fault::none;
  case behaviour::busy_at_first:
    return is_first_try(w.key) ? fault::busy_without_effect : fault::none;
  case behaviour::forgets_keys:
    return fault::cut_after_effect;
  case behaviour::proxy_after_effect:
    return fault::proxy_after_effect;
  case behaviour::late_authorisation:
    return w.step == step::authorise ? fault::silence_after_effect : fault::none;
  case behaviour::replays_error:
    if (w.step == step::capture && failed_keys_.try_emplace(w.reference, w.key).first->second == w.key)
      return fault::error_without_effect;
    return fault::none;
  case behaviour::bank_thinks:
  case behaviour::no_length:
    return fault::none;
  }
  return fault::none;
}

// ---- answers ---------------------------------------------------------------------------------------------------------

void service::finish(const call& c, const wish& w, const answer& a, std::uint64_t sequence) {
  durable_.after(sequence, [this, c, reference = w.reference, a] { carry_out(c, reference, a); });
}

void service::carry_out(const call& c, const std::string& reference, const answer& a) {
  if (c.meets != fault::none)
    ++faults_;
  switch (c.meets) {
  case fault::silence_without_effect:
  case fault::silence_after_effect:
    return keep_silent(c.reply);
  case fault::cut_without_effect:
  case fault::cut_after_effect:
    return cut(c.reply);
  case fault::error_without_effect:
  case fault::error_after_effect:
    return send(c, json_response(500, R"({"code":"SOMETHING_BROKE"})"));
  case fault::bad_gateway_without_effect:
    return send(c, json_response(502, R"({"code":"BANK_UNREACHABLE"})"));
  case fault::garbage_after_effect:
    return send(c, json_response(200, "}{ not what you asked for"));
  case fault::busy_without_effect: {
    auto busy = json_response(429, R"({"code":"RATE_LIMITED"})");
    busy.field("Retry-After", "2");
    return send(c, std::move(busy));
  }
  case fault::proxy_after_effect:
    return send(c, proxys_answer());
  case fault::none:
    if (c.without_length)
      return send_without_length(c.reply, response_for(reference, a));
    return send(c, response_for(reference, a));
  }
}

void service::later(std::chrono::milliseconds delay, std::function<void()> then) {
  auto timer = std::make_shared<boost::asio::steady_timer>(thread_.context(), delay);
  timer->async_wait([timer, then = std::move(then)](const boost::system::error_code&) { then(); });
}

/// As HTTP/1.0 does: the end of the connection is the end of the answer.
void service::send_without_length(const net::exchange& reply, const net::response& r) {
  auto socket = reply.take_over();
  if (!socket)
    return;
  auto text = "HTTP/1.0 " + std::to_string(r.status) + " \r\nContent-Type: application/json\r\n\r\n" + r.body;
  boost::system::error_code ignored;
  socket->write_some(boost::asio::buffer(text), ignored); // an answer is small enough for any socket's buffer
  socket->shutdown_send();
}

void service::send(const call& c, net::response r) {
  if (c.delay.count() == 0)
    return c.reply.answer(std::move(r));
  later(c.delay, [reply = c.reply, r = std::move(r)] { reply.answer(r); });
}

void service::keep_silent(net::exchange reply) {
  silent_.push_back({std::chrono::steady_clock::now() + silence, std::move(reply)});
}

void service::cut(const net::exchange& reply) {
  static_cast<void>(reply.take_over()); // nobody takes it on: the socket closes
}

void service::tick(std::chrono::steady_clock::time_point now) {
  dialects_.tick();
  for (; !silent_.empty() && silent_.front().until <= now; silent_.pop_front())
    cut(silent_.front().reply);
}

} // namespace sluice::sandbox
