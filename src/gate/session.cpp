#include "gate/session.hpp"

#include "gate/answers.hpp"
#include "gate/head_rules.hpp"
#include "gate/public_routes.hpp"
#include "gate/relay.hpp"
#include "http/client_address.hpp"

#include <boost/asio/ssl/stream_base.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>

#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace sluice::gate {

namespace {

using std::chrono::seconds;
using request_in = web::request_parser<web::buffer_body>;
using answer_out = web::response_parser<web::buffer_body>;

constexpr std::size_t head_bytes_max = 32 * 1024;
constexpr std::size_t parked_bytes_max = 64 * 1024;
constexpr seconds idle_patience{75};
constexpr seconds node_patience{60}; // the page's long polls take half of it

/// A phone that vanished without a word is noticed within two minutes.
void notice_absence(beast::tcp_stream& s) {
  using idle_time = asio::detail::socket_option::integer<IPPROTO_TCP, TCP_KEEPIDLE>;
  using gap = asio::detail::socket_option::integer<IPPROTO_TCP, TCP_KEEPINTVL>;
  using tries = asio::detail::socket_option::integer<IPPROTO_TCP, TCP_KEEPCNT>;
  boost::system::error_code gone;
  s.socket().set_option(asio::ip::tcp::no_delay{true}, gone);
  s.socket().set_option(asio::socket_base::keep_alive{true}, gone);
  s.socket().set_option(idle_time{60}, gone);
  s.socket().set_option(gap{15}, gone);
  s.socket().set_option(tries{4}, gone);
}

/// A site need not read an upload to the end to refuse it.
bool has_refused(beast::tcp_stream& site) {
  std::array<char, 10> begin{}; // "HTTP/1.1 4"
  auto got = recv(site.socket().native_handle(), begin.data(), begin.size(), MSG_PEEK | MSG_DONTWAIT);
  return got == static_cast<ssize_t>(begin.size()) && (begin.back() == '4' || begin.back() == '5');
}

/// Who sends a request, by the token or cookie it shows; else `otherwise`.
std::string visitor_of(const web::fields& h, const std::string& event, const std::string& otherwise) {
  if (auto token = token_in(h).text; !token.empty())
    return token;
  auto cookies = joined(h, "Cookie", "; ");
  auto name = "__Host-sluice-" + event + '=';
  if (auto at = cookies.find(name); at != std::string::npos)
    return "ticket " + cookies.substr(at + name.size(), cookies.find('.', at) - at - name.size());
  return otherwise;
}

/// One request on its way to a site, or to a node.
struct errand {
  const host_port* to = nullptr;
  breaker* site = nullptr; // null: it goes to a node
  seconds patience{};      // until an answer begins
  verdict pass;
  std::optional<std::string> body; // if it has been read already
  std::string key;                 // event and Idempotency-Key, if it must not be passed on twice
  std::vector<std::string> taken;  // that key under each name of its sender
  bool was_sent = false;           // or at least a part of it
};

template <class Client>
class session {
public:
  session(gate_thread& thread, Client client, bool is_spare)
      : thread_{thread}, how_{thread.shared.how}, client_{std::move(client)}, is_spare_{is_spare} {}

  asio::awaitable<void> run() {
    boost::system::error_code failed;
    auto peer = lowest().socket().remote_endpoint(failed);
    if (failed)
      co_return;
    notice_absence(lowest());
    peer_ = http::client_address::from(peer.address().to_string()).value_or(http::client_address{});
    is_trusted_ = std::any_of(how_.trusted_proxies.begin(), how_.trusted_proxies.end(),
                              [this](const auto& range) { return range.has(peer_); });
    if constexpr (is_secure) {
      lowest().expires_after(seconds{10});
      co_await client_.async_handshake(asio::ssl::stream_base::server, asio::use_awaitable);
    }
    while (co_await serve_one()) {
    }
    if constexpr (is_secure) {
      lowest().expires_after(seconds{1});
      co_await client_.async_shutdown(asio::redirect_error(asio::use_awaitable, failed));
    }
    lowest().socket().shutdown(asio::ip::tcp::socket::shutdown_send, failed);
    if (is_unread_)
      co_await read_the_rest();
  }

private:
  static constexpr bool is_secure = std::is_same_v<Client, secure_client>;

  beast::tcp_stream& lowest() { return beast::get_lowest_layer(client_); }

  /// What a client still sends would end the connection before it has read our answer.
  asio::awaitable<void> read_the_rest() {
    constexpr std::size_t most = 1 << 20;
    boost::system::error_code failed;
    auto chunk = std::make_unique<char[]>(chunk_bytes);
    lowest().expires_after(seconds{2});
    for (std::size_t got = 0; !failed && got < most;)
      got += co_await lowest().async_read_some(asio::buffer(chunk.get(), chunk_bytes),
                                               asio::redirect_error(asio::use_awaitable, failed));
  }

  /// False: the connection ends.
  asio::awaitable<bool> serve_one() {
    request_in in;
    in.header_limit(head_bytes_max);
    in.body_limit(boost::none);
    lowest().expires_after(is_spare_ ? seconds{5} : idle_patience);
    boost::system::error_code failed;
    co_await web::async_read_header(client_, buffer_, in, asio::redirect_error(asio::use_awaitable, failed));
    if (failed == web::error::end_of_stream || failed == asio::error::connection_reset ||
        failed == beast::error::timeout || failed == asio::error::eof || failed == asio::error::operation_aborted)
      co_return false;
    if (failed || !is_end_clear(in.get()) || !to_origin_form(in.get())) {
      is_unread_ = true;
      co_await write(answer_for(trouble::wrong_request, in.get()), in);
      co_return false;
    }
    if (is_spare_)
      co_return co_await write(answer_for(trouble::too_busy, in.get()), in);
    waits_for_word_ = beast::iequals(in.get()[web::field::expect], "100-continue");
    in.get().erase(web::field::expect);
    co_return co_await judge(in);
  }

  /// Somebody may want to know that the body is welcome before sending it.
  asio::awaitable<void> ask_for_body() {
    if (!std::exchange(waits_for_word_, false))
      co_return;
    web::response<web::empty_body> go_on{web::status::continue_, 11};
    co_await web::async_write(client_, go_on, asio::use_awaitable);
  }

  asio::awaitable<bool> judge(request_in& in) {
    auto& h = in.get();
    auto target = text_of(h.target());
    auto forwarded = joined(h, "X-Forwarded-For");
    auto client = http::real_client(peer_, forwarded, how_.trusted_proxies);
    forwarded_for_ = client == peer_ ? peer_.text() : forwarded + ", " + peer_.text();
    errand e;
    if (target.starts_with(line_path)) {
      if (!is_public_route(target.substr(line_path.size() - 1)))
        co_return co_await write(answer_for(trouble::not_here, h), in);
      h.target(target.substr(line_path.size() - 1));
      e.patience = node_patience;
      co_return co_await forward(in, e);
    }
    auto match = rule_for(how_.rules, target);
    if (match.is_ambiguous)
      co_return co_await write(answer_for(trouble::ambiguous_path, h), in);
    const auto* rule = match.rule;
    e.to = rule == nullptr ? &how_.site.at : &rule->site.at;
    e.site = &thread_.shared.sites.at(e.to->text());
    e.patience = how_.site_patience;
    if (rule == nullptr || rule->event.empty())
      co_return co_await forward(in, e);
    auto wait = wished_wait(h);
    if (wait && !is_safe(h.method())) {
      e.key = text_of(h["Idempotency-Key"]);
      if (e.key.empty())
        co_return co_await write(answer_for(trouble::key_missing, h), in);
      e.body = co_await read_whole(in);
      if (!e.body)
        co_return co_await write(answer_for(trouble::too_large, h), in);
      e.key = rule->event + '\n' + e.key;
      auto name = thread_.shared.memory.name_of(rule->event, h);
      if (!take_key(e, visitor_of(h, rule->event, name.empty() ? client.text() : name)))
        co_return co_await write(answer_for(trouble::key_used, h), in);
    }
    patience p{wait, [this] { return has_gone(); }};
    e.pass = co_await thread_.door.judge(*rule, h, client.text(), forwarded_for_, p);
    if (e.pass.passes() && !take_key_of_visit(e))
      e.pass.answer = answer_for(trouble::key_used, h);
    if (e.pass.passes() && (!wait || !has_gone()))
      co_return co_await forward(in, e);
    forget_key(e);
    co_return e.pass.passes() ? false : co_await write(std::move(*e.pass.answer), in);
  }

  /// False: this visitor has used the key for another request. Other visitors may have the same key.
  bool take_key(errand& e, const std::string& visitor) {
    auto key = e.key + '\n' + visitor;
    if (std::find(e.taken.begin(), e.taken.end(), key) != e.taken.end())
      return true;
    if (!thread_.shared.memory.begin(key))
      return false;
    e.taken.push_back(std::move(key));
    return true;
  }

  /// A retry may show any token or cookie of the same ticket, or, after the visit, the token that this request gets.
  bool take_key_of_visit(errand& e) {
    if (e.key.empty() || e.pass.ticket.empty())
      return true;
    return take_key(e, "ticket " + e.pass.ticket) && (e.pass.token.empty() || take_key(e, e.pass.token));
  }

  /// What was never passed on may come again. Before its sender hears of it.
  void forget_key(errand& e) {
    if (!e.was_sent)
      for (const auto& key : std::exchange(e.taken, {}))
        thread_.shared.memory.forget(key);
  }

  /// Whoever waited may have given up.
  bool has_gone() {
    pollfd p{lowest().socket().native_handle(), POLLRDHUP, 0};
    return poll(&p, 1, 0) > 0;
  }

  /// Empty: it is too large to be kept.
  asio::awaitable<std::optional<std::string>> read_whole(request_in& in) {
    co_await ask_for_body();
    std::string body(parked_bytes_max + 1, '\0');
    in.get().body().data = body.data();
    in.get().body().size = body.size();
    boost::system::error_code failed;
    while (!in.is_done() && in.get().body().size > 0) {
      co_await web::async_read_some(client_, buffer_, in, asio::redirect_error(asio::use_awaitable, failed));
      if (failed && failed != web::error::need_buffer)
        throw boost::system::system_error{failed};
    }
    body.resize(body.size() - in.get().body().size);
    if (body.size() > parked_bytes_max)
      co_return std::nullopt;
    body.shrink_to_fit(); // it may wait for long
    co_return body;
  }

  bool is_crowded() const { return thread_.shared.connections > how_.connections_max / 4 * 3; }

  /// Answers ourselves. False: the connection ends.
  asio::awaitable<bool> write(said r, request_in& in) {
    is_unread_ = !in.is_done();
    bool goes_on = in.is_header_done() && !is_unread_ && in.get().keep_alive() && !is_spare_ && !is_crowded();
    drop_hop_fields(r);
    r.version(11);
    r.keep_alive(goes_on);
    r.prepare_payload();
    lowest().expires_after(seconds{10});
    web::response_serializer<web::string_body> writer{r};
    if (in.get().method() == web::verb::head)
      co_await web::async_write_header(client_, writer, asio::use_awaitable);
    else
      co_await web::async_write(client_, writer, asio::use_awaitable);
    co_return goes_on;
  }

  web::request<web::buffer_body> head_for(const errand& e, const request_in& in) const {
    web::request<web::buffer_body> out{in.get().base()};
    auto upgrade = text_of(out[web::field::upgrade]);
    auto host = text_of(out[web::field::host]);
    drop_hop_fields(out);
    out.version(11);
    out.set("X-Forwarded-For", forwarded_for_);
    if (!is_trusted_) {
      for (const auto* name : {"Forwarded", "X-Real-IP"}) // sites believe them, too
        out.erase(name);
      out.set("X-Forwarded-Proto", is_secure ? "https" : "http");
      out.set("X-Forwarded-Host", host);
    }
    if (host.empty())
      out.set(web::field::host, e.to->text());
    if (!upgrade.empty()) {
      out.set(web::field::upgrade, upgrade);
      out.set(web::field::connection, "upgrade");
    }
    return out;
  }

  /// Passes the request on, and its answer back.
  asio::awaitable<bool> forward(request_in& in, errand& e) {
    if (e.site != nullptr && !e.site->may_try(breaker::clock::now()))
      co_return co_await regret(in, e, boost::system::error_code{});
    bool may_repeat = is_safe(in.get().method()) && in.is_done();
    for (std::size_t tries = e.site == nullptr ? how_.nodes.size() : 1;;) {
      if (e.site == nullptr)
        e.to = &thread_.nodes.best();
      beast::flat_buffer answered;
      std::optional<answer_out> back;
      wire w = may_repeat ? thread_.all.idle(*e.to) : nullptr; // what must not happen twice gets a new connection
      bool is_used = w != nullptr;
      auto failed = co_await send(in, e, w, answered, back);
      if (!failed) {
        if (e.site != nullptr && e.site->answered())
          spdlog::info("gate.site-back site={}", e.to->text());
        co_return co_await bring_back(in, e, std::move(w), answered, *back);
      }
      if (is_used && may_repeat && failed != beast::error::timeout)
        continue; // the other side had closed it meanwhile
      if (e.site == nullptr)
        thread_.nodes.avoid(*e.to);
      bool may_ask_another = e.site == nullptr && (may_repeat || !e.was_sent) && --tries > 0;
      if (!may_ask_another)
        co_return co_await regret(in, e, failed);
    }
  }

  /// What it says instead of the site or the node. `why`: empty if nobody was asked.
  asio::awaitable<bool> regret(request_in& in, errand& e, boost::system::error_code why) {
    forget_key(e);
    if (e.site == nullptr)
      co_return co_await write(answer_for(trouble::nodes_away, in.get()), in);
    if (why && e.site->failed(breaker::clock::now()))
      spdlog::warn("gate.site-away site={} why=\"{}\": people see a page that waits, until it answers", e.to->text(),
                   why.message());
    auto what = is_safe(in.get().method()) ? trouble::site_away
                : e.was_sent               ? trouble::site_unsure
                                           : trouble::site_not_asked;
    co_return co_await write(answer_for(what, in.get()), in);
  }

  /// The request, until the head of its answer is there. An error is the other side's; when the client goes, it throws.
  asio::awaitable<boost::system::error_code> send(request_in& in, errand& e, wire& w, beast::flat_buffer& answered,
                                                  std::optional<answer_out>& back) {
    boost::system::error_code failed;
    auto out = head_for(e, in);
    try {
      if (!w)
        w = co_await thread_.all.connect(*e.to);
    } catch (const boost::system::system_error& x) {
      failed = x.code();
    }
    if (failed)
      co_return failed;
    co_await ask_for_body();
    e.was_sent = true;
    if (e.body) {
      web::request<web::string_body> whole{out.base(), *e.body};
      whole.chunked(false);
      whole.prepare_payload();
      w->expires_after(e.patience);
      co_await web::async_write(*w, whole, asio::redirect_error(asio::use_awaitable, failed));
    } else {
      auto end = co_await relay(client_, buffer_, in, *w, out, e.patience, has_refused);
      if (end.broke == side::from)
        throw boost::system::system_error{end.why};
      failed = end.why;
    }
    w->expires_after(e.patience);
    lowest().expires_never();
    boost::system::error_code unanswered; // it may have answered before it broke off
    co_await read_head(*w, answered, back, in.get().method() == web::verb::head, unanswered);
    co_return unanswered&& failed ? failed : unanswered;
  }

  /// Past "100 Continue" and early hints.
  static asio::awaitable<void> read_head(beast::tcp_stream& from, beast::flat_buffer& buffer,
                                         std::optional<answer_out>& back, bool is_head,
                                         boost::system::error_code& failed) {
    for (unsigned status = 100; !failed && status / 100 == 1 && status != 101; status = back->get().result_int()) {
      back.emplace();
      back->header_limit(head_bytes_max);
      back->body_limit(boost::none);
      back->skip(is_head);
      co_await web::async_read_header(from, buffer, *back, asio::redirect_error(asio::use_awaitable, failed));
    }
  }

  asio::awaitable<bool> bring_back(request_in& in, const errand& e, wire w, beast::flat_buffer& answered,
                                   answer_out& back) {
    web::response<web::buffer_body> out{back.get().base()};
    if (out.result_int() == 101) {
      web::response<web::empty_body> agreed{back.get().base()};
      co_await web::async_write(client_, agreed, asio::use_awaitable);
      notice_absence(*w);
      co_await tunnel(client_, buffer_, *w, answered);
      co_return false;
    }
    bool site_stays = back.keep_alive() && !back.need_eof() && in.is_done();
    bool has_body = in.get().method() != web::verb::head && out.result_int() != 204 && out.result_int() != 304;
    drop_hop_fields(out);
    if (e.site != nullptr)
      keep_inside(out, *e.to);
    if (!e.pass.cookie.empty())
      out.insert(web::field::set_cookie, e.pass.cookie);
    if (!e.pass.token.empty())
      out.set("X-Queue-Token", e.pass.token);
    bool is_old = in.get().version() < 11;
    if (is_old)
      out.chunked(false); // it does not know pieces: the end of the connection ends the answer
    bool has_end = !has_body || (back.chunked() ? !is_old : !back.need_eof());
    is_unread_ = !in.is_done();
    bool goes_on = !is_unread_ && in.get().keep_alive() && has_end && !is_crowded();
    out.version(11);
    out.keep_alive(goes_on);
    if (has_body) {
      auto end = co_await relay(*w, answered, back, client_, out, still_time);
      if (end.broke != side::none)
        throw boost::system::system_error{end.why}; // half an answer cannot be taken back
    } else {
      web::response_serializer<web::buffer_body> writer{out};
      lowest().expires_after(still_time);
      co_await web::async_write_header(client_, writer, asio::use_awaitable);
    }
    if (site_stays && (back.is_done() || !has_body))
      thread_.all.keep(*e.to, std::move(w));
    co_return goes_on;
  }

  gate_thread& thread_;
  const settings& how_;
  Client client_;
  bool is_spare_;               // too many are here: it only gets told so
  bool is_trusted_ = false;     // a proxy that is believed
  bool is_unread_ = false;      // the client still sends when the connection ends
  bool waits_for_word_ = false; // before it sends the body
  beast::flat_buffer buffer_;
  http::client_address peer_;
  std::string forwarded_for_;
};

/// Counts one connection as long as it is there, however it ends.
class counted {
public:
  explicit counted(std::atomic<std::size_t>& all) : all_{all} { ++all_; }

  ~counted() { --all_; }

  counted(const counted&) = delete;
  counted& operator=(const counted&) = delete;

private:
  std::atomic<std::size_t>& all_;
};

template <class Client>
asio::awaitable<void> run(gate_thread& thread, Client client, bool is_spare) {
  counted one{is_spare ? thread.shared.spare : thread.shared.connections};
  try {
    session<Client> s{thread, std::move(client), is_spare};
    co_await s.run();
  } catch (const boost::system::system_error&) {
    // The client went, or the site did in the middle of its answer: the connection ends with it.
  } catch (const std::exception& e) {
    spdlog::warn("gate.request-failed why=\"{}\"", e.what());
  }
}

} // namespace

shared_gate::shared_gate(settings s) : how{std::move(s)} {
  sites.try_emplace(how.site.at.text());
  for (const auto& rule : how.rules)
    sites.try_emplace(rule.site.at.text());
}

asio::awaitable<void> serve(gate_thread& thread, plain_client client, bool is_spare) {
  return run(thread, std::move(client), is_spare);
}

asio::awaitable<void> serve(gate_thread& thread, secure_client client, bool is_spare) {
  return run(thread, std::move(client), is_spare);
}

} // namespace sluice::gate
