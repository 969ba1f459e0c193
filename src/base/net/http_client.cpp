#include "base/net/http_client.hpp"

#include "base/core/text/ascii.hpp"
#include "base/net/address_guard.hpp"
#include "base/net/smtp_session.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdlib>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

namespace sluice::net {

namespace {

/// One request and its response. libcurl holds pointers into it, so it never moves.
class http_transfer final : public curl_task {
public:
  http_transfer(http_request request, async_http_client::callback done)
      : curl_task{request.group}, request_{std::move(request)}, done_{std::move(done)} {
    set_curl_defaults(handle(), request_.url, "http,https", request_.timeout);
    set(CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(request_.connect_timeout.count()));
    set(CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    set(CURLOPT_PATH_AS_IS, 1L);
    set(CURLOPT_ERRORBUFFER, error_text_.data());
    set(CURLOPT_PREREQFUNCTION, on_connected);
    set(CURLOPT_HEADERFUNCTION, on_header);
    set(CURLOPT_WRITEFUNCTION, on_body);
    for (auto data : {CURLOPT_PREREQDATA, CURLOPT_HEADERDATA, CURLOPT_WRITEDATA})
      set(data, this);
    set_message();
    set_peer();
  }

  CURL* handle() const override { return handle_.get(); }

  bool on_transfer_end(curl_loop&, CURLcode code) override {
    if (code == CURLE_OK)
      read_head();
    else if (response_.error == http_error::none)
      read_failure(code);
    done_(std::move(response_));
    return false;
  }

  void on_cancel() override { done_(cancelled_response()); }

private:
  static constexpr std::size_t head_bytes_max = 64 * 1024;

  template <class Value>
  void set(CURLoption option, Value value) {
    curl_easy_setopt(handle(), option, value);
  }

  void set_message() {
    auto& headers = request_.headers;
    if (request_.method != "GET") {
      set(CURLOPT_CUSTOMREQUEST, request_.method.c_str());
      set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request_.body.size()));
      set(CURLOPT_POSTFIELDS, request_.body.c_str());
      bool reuses = request_.is_idempotent || !request_.may_be_resent;
      set(CURLOPT_FRESH_CONNECT, reuses ? 0L : 1L);
      set(CURLOPT_FORBID_REUSE, reuses ? 0L : 1L);
      // Suppresses libcurl's defaults, not the caller's. Version 7 would sign these headers although it does not send them.
      if (request_.aws_scope.empty())
        headers.insert(headers.end(), {"Expect:", "Content-Type:"});
    }
    if (!request_.aws_scope.empty()) {
      set(CURLOPT_AWS_SIGV4, ("aws:amz:" + request_.aws_scope).c_str());
      set(CURLOPT_USERPWD, request_.aws_login.c_str());
    }
    headers_ = curl_list_of(headers);
    set(CURLOPT_HTTPHEADER, headers_.get());
  }

  void set_peer() {
    if (!request_.ca_file.empty()) {
      set(CURLOPT_CAINFO, request_.ca_file.c_str());
      set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
    } else if (const char* folder = std::getenv("SSL_CERT_DIR"); folder != nullptr && *folder != '\0') {
      set(CURLOPT_CAPATH, folder);
    }
    if (!request_.connect_to.empty()) {
      connect_to_ = curl_list_of({"::" + request_.connect_to});
      set(CURLOPT_CONNECT_TO, connect_to_.get());
    }
    if (request_.proxy.empty())
      guard_.attach(handle(), request_.may_connect);
    else
      set_curl_proxy(handle(), request_.proxy, request_.proxy_login);
  }

  static int on_connected(void* self, char*, char*, int, int) {
    auto& t = *static_cast<http_transfer*>(self);
    if (!std::exchange(t.is_connected_, true) || t.request_.may_be_resent)
      return CURL_PREREQFUNC_OK;
    t.fail(http_error::broken, "the connection ended without a response");
    return CURL_PREREQFUNC_ABORT;
  }

  static std::size_t on_header(char*, std::size_t, std::size_t size, void* self) {
    auto& t = *static_cast<http_transfer*>(self);
    t.head_bytes_ += size;
    return t.head_bytes_ <= head_bytes_max ? size : t.fail(http_error::too_large, "the response headers are too large");
  }

  static std::size_t on_body(char* bytes, std::size_t, std::size_t size, void* self) {
    auto& t = *static_cast<http_transfer*>(self);
    t.body_bytes_ += size;
    if (auto limit = t.request_.response_bytes_max; t.body_bytes_ > limit)
      return t.fail(http_error::too_large, "the response is larger than " + std::to_string(limit) + " bytes");
    if (!t.request_.on_body)
      t.response_.body.append(bytes, size);
    else if (!t.request_.on_body({bytes, size}))
      return t.fail(http_error::cancelled, "cancelled");
    return size;
  }

  /// Returns the value with which a callback aborts the transfer.
  std::size_t fail(http_error error, std::string cause) {
    response_ = {};
    response_.error = error;
    response_.cause = std::move(cause);
    return CURL_WRITEFUNC_ERROR;
  }

  void read_head() {
    long status = 0;
    curl_easy_getinfo(handle(), CURLINFO_RESPONSE_CODE, &status);
    response_.status = static_cast<unsigned>(status);
    curl_off_t seconds = 0;
    curl_easy_getinfo(handle(), CURLINFO_RETRY_AFTER, &seconds);
    response_.retry_after = std::chrono::seconds{seconds};
    for (curl_header* h = nullptr; (h = curl_easy_nextheader(handle(), CURLH_HEADER, -1, h)) != nullptr;) {
      std::string_view value{h->value};
      response_.headers.emplace(ascii_lower_case(h->name),
                                value.substr(0, value.find('\r'))); // libcurl 7 keeps an empty one's CR
    }
  }

  void read_failure(CURLcode code) {
    fail(error_of(code), cause_of(code));
    long tunnel_status = 0;
    curl_easy_getinfo(handle(), CURLINFO_HTTP_CONNECTCODE, &tunnel_status);
    if (!request_.proxy.empty() && !is_connected_ && tunnel_status / 100 != 2 && code != CURLE_SSL_CACERT_BADFILE)
      response_.obstacle = connect_obstacle::proxy;
    else if (code == CURLE_COULDNT_RESOLVE_HOST)
      response_.obstacle = connect_obstacle::dns;
    if (guard_.has_refused_all()) {
      response_.obstacle = connect_obstacle::forbidden;
      response_.cause = forbidden_address_text;
    }
  }

  http_error error_of(CURLcode code) const {
    switch (code) {
    case CURLE_SSL_CACERT_BADFILE:
      return http_error::bad_ca_file;
    case CURLE_PEER_FAILED_VERIFICATION:
      return http_error::untrusted;
    case CURLE_SSL_CONNECT_ERROR:
      return http_error::not_tls;
    case CURLE_COULDNT_CONNECT: // also when reconnecting
      return http_error::unreachable;
    default:
      break;
    }
    if (!is_connected_)
      return http_error::unreachable;
    if (code == CURLE_UNSUPPORTED_PROTOCOL || code == CURLE_WEIRD_SERVER_REPLY)
      return http_error::not_http;
    return code == CURLE_OPERATION_TIMEDOUT ? http_error::timed_out : http_error::broken;
  }

  std::string cause_of(CURLcode code) const {
    long os_error = 0;
    curl_easy_getinfo(handle(), CURLINFO_OS_ERRNO, &os_error);
    if (code == CURLE_COULDNT_CONNECT && os_error != 0)
      return std::system_category().message(static_cast<int>(os_error));
    return error_text_[0] != '\0' ? error_text_.data() : curl_easy_strerror(code);
  }

  http_request request_;
  async_http_client::callback done_;
  http_response response_;
  std::size_t head_bytes_ = 0;
  std::size_t body_bytes_ = 0;
  bool is_connected_ = false;
  address_guard guard_;
  std::array<char, CURL_ERROR_SIZE> error_text_{};
  curl_list headers_ = curl_list_of({});
  curl_list connect_to_ = curl_list_of({});
  curl_handle handle_ = new_curl_handle(); // last, so that it is destroyed before the data it points to
};

void start_request(curl_loop& loop, http_request request, async_http_client::callback done, bool caches_ca) {
  if (request.proxy.empty() || !request.may_connect) {
    auto transfer = std::make_unique<http_transfer>(std::move(request), std::move(done));
    if (caches_ca)
      allow_curl_ca_cache(transfer->handle());
    return loop.start(std::move(transfer));
  }
  auto may_connect = std::exchange(request.may_connect, nullptr);
  auto go_on = [request, done = std::move(done), caches_ca](curl_loop* running, lookup_result found) mutable {
    if (found.connect_to.empty())
      return done(std::move(found.failure));
    request.connect_to = std::move(found.connect_to); // libcurl then uses a tunnel, also for http://
    start_request(*running, std::move(request), std::move(done), caches_ca);
  };
  loop.start(std::make_unique<address_lookup>(request.group, request.url, std::move(may_connect), std::move(go_on)));
}

} // namespace

http_client::http_client() : transfers_{std::make_unique<curl_loop>()} {}

http_client::~http_client() = default;
http_client::http_client(http_client&&) noexcept = default;
http_client& http_client::operator=(http_client&&) noexcept = default;

http_response http_client::send(http_request request, const std::function<bool()>& keep_waiting) {
  using clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds interval{100};
  std::optional<http_response> response;
  transfers_->drop_all(); // one is left if `keep_waiting` threw
  start_request(
      *transfers_, std::move(request), [&response](http_response r) { response = std::move(r); }, false);
  for (auto next_check = clock::now() + interval; !response;) {
    transfers_->step(interval);
    if (response || !keep_waiting || clock::now() < next_check)
      continue;
    next_check = clock::now() + interval;
    if (!keep_waiting()) {
      transfers_->drop_all();
      return cancelled_response();
    }
  }
  return std::move(*response);
}

struct async_http_client::worker {
  using order = std::function<void(curl_loop&)>;

  worker(std::size_t limit, std::size_t connections_kept) : in_flight_max{limit}, transfers{connections_kept} {}

  void run() {
    while (!stopping) {
      for (auto& queued_order : take_queued())
        queued_order(transfers);
      transfers.step(std::chrono::seconds{10});
    }
  }

  /// False: `is_request`, and too many are unfinished.
  bool post(order next, bool is_request) {
    std::unique_lock guard{lock};
    if (is_request && in_flight >= in_flight_max)
      return false;
    in_flight += is_request ? 1 : 0;
    bool is_first = queued.empty();
    queued.push_back(std::move(next));
    guard.unlock(); // the woken thread needs the lock at once
    if (is_first)
      transfers.wake();
    return true;
  }

  template <class Response>
  std::function<void(Response)> counted(std::function<void(Response)> done) {
    return [this, done = std::move(done)](Response r) {
      --in_flight;
      done(std::move(r));
    };
  }

  std::vector<order> take_queued() {
    std::lock_guard guard{lock};
    return std::exchange(queued, {});
  }

  std::size_t in_flight_max;
  std::atomic<std::size_t> in_flight{0}; // rises only under `lock`
  std::atomic<bool> stopping{false};
  std::mutex lock;
  std::vector<order> queued;
  curl_loop transfers;
  std::thread thread;
};

async_http_client::async_http_client(std::size_t in_flight_max, std::size_t connections_kept)
    : worker_{std::make_unique<worker>(in_flight_max, connections_kept)} {
  worker_->thread = std::thread{[w = worker_.get()] { w->run(); }};
}

async_http_client::~async_http_client() {
  stop();
}

void async_http_client::stop() {
  if (!worker_->thread.joinable())
    return;
  worker_->stopping = true;
  worker_->transfers.wake();
  worker_->thread.join();
}

bool async_http_client::send(http_request request, callback done) {
  auto start = [request = std::move(request), done = worker_->counted(std::move(done))](curl_loop& loop) mutable {
    start_request(loop, std::move(request), std::move(done), true);
  };
  return worker_->post(std::move(start), true);
}

bool async_http_client::send_mail(mail_request request, std::function<void(mail_response)> done) {
  auto start = [request = std::move(request), done = worker_->counted(std::move(done))](curl_loop& loop) mutable {
    start_mail(loop, std::move(request), std::move(done));
  };
  return worker_->post(std::move(start), true);
}

void async_http_client::cancel(std::uint64_t group) {
  worker_->post([group](curl_loop& loop) { loop.cancel(group); }, false);
}

} // namespace sluice::net
