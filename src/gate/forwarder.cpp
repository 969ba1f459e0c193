#include "gate/forwarder.hpp"

#include "gate/answers.hpp"
#include "gate/head_rules.hpp"

#include <spdlog/spdlog.h>

#include <utility>

namespace sluice::gate {

namespace {

class forwarder {
public:
  forwarder(gate_thread& thread, client_connection& client, request_parser& in, upstream_request& request)
      : thread_{thread}, client_{client}, in_{in}, request_{request} {}

  asio::awaitable<bool> run() {
    auto* site = request_.site;
    if (site != nullptr && !site->may_try(breaker::clock::now()))
      co_return co_await report_failure(error_code{});
    bool may_repeat = is_safe(in_.get().method()) && in_.is_done();
    for (std::size_t tries = site == nullptr ? thread_.shared.how.nodes.size() : 1;;) {
      if (site == nullptr)
        request_.to = &thread_.nodes.best();
      // A request that must not take effect twice gets a new connection.
      upstream_ = may_repeat ? thread_.all.idle(*request_.to) : nullptr;
      bool is_reused = upstream_ != nullptr;
      error_code error = co_await send();
      if (!error) {
        if (site != nullptr && site->answered())
          spdlog::info("gate.site-back site={}", request_.to->text());
        if (site == nullptr)
          thread_.nodes.note_response(response_->get().base(), upstream_->socket().get_executor());
        co_return co_await return_response();
      }
      if (is_reused && may_repeat && error != beast::error::timeout)
        continue; // the other side had closed the idle connection
      if (site == nullptr)
        thread_.nodes.avoid(*request_.to);
      bool may_try_another = site == nullptr && (may_repeat || !request_.was_sent) && --tries > 0;
      if (!may_try_another)
        co_return co_await report_failure(error);
    }
  }

private:
  /// Answers in place of the site or the node. `why` is empty if no attempt was made.
  asio::awaitable<bool> report_failure(error_code why) {
    request_.release_keys(thread_.shared.memory);
    if (request_.site != nullptr && why && request_.site->failed(breaker::clock::now()))
      spdlog::warn("gate.site-away site={} why=\"{}\": visitors see a waiting page until the site responds",
                   request_.to->text(), why.message());
    auto what = request_.site == nullptr      ? trouble::nodes_away
                : is_safe(in_.get().method()) ? trouble::site_away
                : request_.was_sent           ? trouble::site_unsure
                                              : trouble::site_not_asked;
    return client_.respond(answer_for(what, in_.get()), in_);
  }

  web::request<web::empty_body> upstream_head() const {
    web::request<web::empty_body> out{in_.get().base()};
    auto upgrade = text_of(out[web::field::upgrade]);
    auto host = text_of(out[web::field::host]);
    drop_hop_fields(out);
    out.version(11);
    out.set("X-Forwarded-For", request_.forwarded_for);
    if (!request_.is_from_trusted_proxy) {
      for (const auto* name : {"Forwarded", "X-Real-IP"}) // sites trust these, too
        out.erase(name);
      out.set("X-Forwarded-Proto", client_.io().is_secure() ? "https" : "http");
      out.set("X-Forwarded-Host", host);
    }
    if (host.empty())
      out.set(web::field::host, request_.to->text());
    if (!upgrade.empty()) {
      out.set(web::field::upgrade, upgrade);
      out.set(web::field::connection, "upgrade");
    }
    if (request_.body) {
      out.chunked(false);
      if (request_.body->empty())
        out.prepare_payload(); // whether an empty body needs a length depends on the method
      else
        out.content_length(request_.body->size());
    }
    return out;
  }

  /// Sends the request and reads the head of the response. Returns the upstream's errors and throws the client's.
  asio::awaitable<error_code> send() {
    error_code error;
    auto out = upstream_head();
    try {
      if (!upstream_)
        upstream_ = co_await thread_.all.connect(*request_.to);
    } catch (const boost::system::system_error& x) {
      error = x.code();
    }
    if (error)
      co_return error;
    co_await client_.ask_for_body();
    request_.was_sent = true;
    if (request_.body) {
      request_writer writer{*upstream_, out.base()};
      upstream_->expires_after(request_.timeout);
      error = co_await writer.write_body(*request_.body, true);
    } else {
      auto end = co_await relay<true>(client_.io(), client_.buffer(), in_, *upstream_, out.base(), request_.timeout);
      if (end.broke == side::from)
        throw boost::system::system_error{end.why};
      error = end.why;
    }
    upstream_->expires_after(request_.timeout);
    client_.io().expires_never();
    error_code unanswered = co_await read_response_head(); // it may have answered before it broke off
    if (unanswered && error)
      co_return error;
    co_return unanswered;
  }

  /// Skips "100 Continue" and early hints.
  asio::awaitable<error_code> read_response_head() {
    buffer_.clear();
    error_code error;
    for (unsigned status = 100; !error && status / 100 == 1 && status != 101; status = response_->get().result_int()) {
      response_.emplace();
      response_->header_limit(head_bytes_max);
      response_->body_limit(boost::none);
      response_->skip(in_.get().method() == web::verb::head);
      error = co_await read_message<false>(*upstream_, buffer_, *response_, read_until::head);
    }
    co_return error;
  }

  asio::awaitable<bool> return_response() {
    auto& back = *response_;
    web::response<web::empty_body> out{back.get().base()};
    if (out.result_int() == 101) {
      co_await write_head(out.base());
      upstream_->enable_keep_alive();
      co_await tunnel(client_.io(), client_.buffer(), *upstream_, buffer_);
      co_return false;
    }
    bool upstream_stays = back.keep_alive() && !back.need_eof() && in_.is_done();
    bool has_body = in_.get().method() != web::verb::head && out.result_int() != 204 && out.result_int() != 304;
    drop_hop_fields(out);
    if (request_.site != nullptr)
      keep_inside(out, *request_.to);
    if (!request_.pass.cookie.empty())
      out.insert(web::field::set_cookie, request_.pass.cookie);
    if (!request_.pass.token.empty())
      out.set("X-Queue-Token", request_.pass.token);
    bool is_http_10 = in_.get().version() < 11;
    if (is_http_10)
      out.chunked(false); // HTTP/1.0 has no chunks: closing the connection ends the response
    bool has_end = !has_body || (back.chunked() ? !is_http_10 : !back.need_eof());
    bool keep_alive = client_.finish_request(in_) && has_end;
    out.version(11);
    out.keep_alive(keep_alive);
    if (has_body) {
      auto end = co_await relay<false>(*upstream_, buffer_, back, client_.io(), out.base(), stream_idle_timeout);
      if (end.broke != side::none)
        throw boost::system::system_error{end.why}; // a partial response cannot be taken back
    } else {
      client_.io().expires_after(stream_idle_timeout);
      co_await write_head(out.base());
    }
    if (upstream_stays && (back.is_done() || !has_body))
      thread_.all.keep(*request_.to, std::move(upstream_));
    co_return keep_alive;
  }

  asio::awaitable<void> write_head(const web::response_header<>& out) {
    response_writer writer{client_.io(), out};
    throw_on(co_await writer.write_head());
  }

  gate_thread& thread_;
  client_connection& client_;
  request_parser& in_;
  upstream_request& request_;
  wire upstream_;
  beast::flat_buffer buffer_; // read from `upstream_`
  std::optional<response_parser> response_;
};

asio::awaitable<bool> run_forwarder(gate_thread& thread, client_connection& client, request_parser& in,
                                    upstream_request& request) {
  forwarder one{thread, client, in, request};
  co_return co_await one.run();
}

} // namespace

void upstream_request::release_keys(gate_memory& memory) {
  if (!was_sent)
    for (const auto& name : std::exchange(taken, {}))
      memory.forget(name);
}

asio::awaitable<bool> forward_request(gate_thread& thread, client_connection& client, request_parser& in,
                                      upstream_request& request) {
  return run_forwarder(thread, client, in, request);
}

} // namespace sluice::gate
