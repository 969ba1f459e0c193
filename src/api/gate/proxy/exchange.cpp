#include "api/gate/proxy/exchange.hpp"

#include "api/gate/proxy/cache_rules.hpp"
#include "api/gate/proxy/head_rules.hpp"

#include <utility>

namespace sluice::gate {

exchange::exchange(gate_thread& thread, client_connection& client, request_parser& in, upstream_request& request,
                   stream& upstream, const web_address& to)
    : thread_{thread}, client_{client}, in_{in}, request_{request}, upstream_{upstream}, to_{to},
      activity_{request.on_activity} {}

asio::awaitable<error_code> exchange::run(std::function<void(const web::response_header<>&)> on_response) {
  on_response_ = std::move(on_response);
  if (in_.is_done()) {
    co_await send_request();
    co_await receive_response();
  } else {
    upstream_.expires_after(request_.timeout);
    co_await run_both(send_request(), receive_response());
  }
  throw_on(broken_);
  if (has_response_ && response_->get().result_int() == 101) {
    upstream_.enable_keep_alive();
    end_when_draining();
    co_await tunnel(client_.io(), client_.buffer(), upstream_, buffer_, activity_);
  }
  co_return unanswered_;
}

head exchange::upstream_head() const {
  web::request<web::empty_body> out{in_.get().base()};
  auto upgrade = forwarded_upgrade(out);
  auto host = text_of(out[web::field::host]);
  drop_hop_fields(out);
  if (request_.site == nullptr)
    drop_site_credentials(out);
  else if (request_.drops_cookies)
    out.erase(web::field::cookie);
  else if (!thread_.shared.how.forwards_sluice_cookies)
    drop_sluice_cookies(out);
  out.set("X-Forwarded-For", request_.forwarded_for);
  if (!request_.is_from_trusted_proxy)
    for (const auto* name : {"Forwarded", "X-Real-IP", "X-Forwarded-Proto", "X-Forwarded-Host"})
      out.erase(name);
  if (out.count("X-Forwarded-Proto") == 0)
    out.set("X-Forwarded-Proto", client_.io().is_secure() ? "https" : "http");
  if (out.count("X-Forwarded-Host") == 0 && !host.empty())
    out.set("X-Forwarded-Host", host);
  if (out[web::field::host].empty())
    out.set(web::field::host, host.empty() ? to_.at.text() : host);
  if (!upgrade.empty()) {
    out.set(web::field::upgrade, upgrade);
    out.set(web::field::connection, "upgrade");
  }
  if (request_.body && out.chunked())
    out.content_length(request_.body->size());
  return std::move(out.base());
}

asio::awaitable<void> exchange::send_request() {
  auto out = upstream_head();
  relay_end end;
  if (request_.body) {
    message_writer writer{upstream_, out};
    upstream_.expires_after(request_.timeout);
    end.why = co_await writer.write_body(*request_.body, true);
    end.broke = end.why ? side::to : side::none;
  } else {
    end = co_await relay<true>(client_.io(), client_.buffer(), in_, upstream_, out, request_.timeout, activity_);
  }
  is_sending_ = false;
  is_request_sent_ = end.broke == side::none;
  if (end.broke == side::from && !upstream_.is_closed()) {
    broken_ = end.why;
    upstream_.close(); // it must not take a part of the body for the whole
  } else if (!has_response_) {
    upstream_.expires_after(request_.timeout); // even if it stopped reading, it may have responded
  }
}

asio::awaitable<void> exchange::receive_response() {
  unanswered_ = co_await read_final_head();
  if (!unanswered_) {
    has_response_ = true;
    on_response_(response_->get().base());
    error_code error = co_await return_response();
    if (error)
      broken_ = error; // a partial response cannot be taken back
  }
  // An upstream that accepts a request early still gets all of it.
  if (is_sending_ && (unanswered_ || broken_ || response_->get().result_int() >= 300)) {
    upstream_.close();
    client_.io().cancel();
  }
}

/// Passes interim responses on, such as "100 Continue" and "103 Early Hints".
asio::awaitable<error_code> exchange::read_final_head() {
  for (;;) {
    response_.emplace();
    response_->header_limit(head_bytes_max);
    response_->body_limit(boost::none);
    response_->skip(in_.get().method() == web::verb::head);
    error_code error = co_await read_message<false>(upstream_, buffer_, *response_, read_until::head);
    auto status = response_->get().result_int();
    if (!error && status == 101 && (request_.drops_response_body || forwarded_upgrade(in_.get()).empty()))
      error = web::error::bad_status;
    if (error || status / 100 != 1 || status == 101)
      co_return error;
    if (in_.get().version() >= 11)
      error = co_await write_head(response_->get().base());
    if (error) {
      broken_ = error;
      co_return error;
    }
  }
}

web::response_header<> exchange::client_head() const {
  web::response_header<> out{response_->get().base()};
  if (out.result_int() != 101)
    drop_hop_fields(out);
  if (request_.site != nullptr)
    keep_inside(out, *request_.site);
  out.erase(visit_command_field);
  if (request_.drops_response_body) // browsers ignore both in the response to a preflight
    for (auto name : {web::field::set_cookie, web::field::location})
      out.erase(name);
  if (request_.drops_cookies)
    out.erase(web::field::set_cookie);
  if (request_.is_protected && !is_static_file(in_.get(), out))
    make_private(out);
  add_pass(out, request_.pass);
  return out;
}

asio::awaitable<error_code> exchange::return_response() {
  auto& back = *response_;
  auto out = client_head();
  if (out.result_int() == 101)
    co_return co_await write_head(out);
  if (request_.drops_response_body && !back.is_done()) {
    out.erase(web::field::transfer_encoding);
    out.erase(web::field::content_encoding);
    out.set(web::field::content_length, "0");
    keeps_client_ = client_.finish_request(in_);
    set_connection(out, in_.get(), keeps_client_);
    co_return co_await write_head(out);
  }
  bool is_http_10 = in_.get().version() < 11;
  if (is_http_10)
    out.erase(web::field::transfer_encoding); // HTTP/1.0 has no chunks: closing the connection ends the response
  bool has_end = back.is_done() || (back.chunked() ? !is_http_10 : !back.need_eof());
  keeps_client_ = client_.finish_request(in_) && has_end;
  set_connection(out, in_.get(), keeps_client_);
  if (out[web::field::content_type].starts_with("text/event-stream") && is_safe(in_.get().method()))
    end_when_draining();
  relay_end end;
  if (back.is_done())
    end.why = co_await write_head(out);
  else
    end = co_await relay<false>(upstream_, buffer_, back, client_.io(), out, stream_idle_timeout, activity_);
  // Bytes after the end of a response would be taken for the next visitor's response.
  keeps_upstream_ = back.is_done() && back.keep_alive() && !back.need_eof() && buffer_.size() == 0;
  co_return end.why;
}

asio::awaitable<error_code> exchange::write_head(const web::response_header<>& out) {
  message_writer writer{client_.io(), out};
  client_.io().expires_after(stream_idle_timeout);
  co_return co_await writer.write_head();
}

void exchange::end_when_draining() {
  drain_.emplace(thread_.drain, [this] { upstream_.close(); });
  if (thread_.shared.is_draining)
    upstream_.close();
}

} // namespace sluice::gate
