#include "net/http_client.hpp"

#include "core/assert.hpp"
#include "net/curl_handle.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <cctype>
#include <cstdlib>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

namespace sluice::net {

namespace {

/// One request and its response. libcurl holds pointers into it, so it never moves.
class http_transfer {
public:
  http_transfer(http_request request, async_http_client::callback done)
      : request_{std::move(request)}, done_{std::move(done)} {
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

  http_transfer(const http_transfer&) = delete;
  http_transfer& operator=(const http_transfer&) = delete;

  CURL* handle() const { return handle_.get(); }

  /// libcurl parses the CA bundle again for every connection unless there is no CA directory.
  void allow_ca_cache() {
    if (std::getenv("SSL_CERT_FILE") == nullptr && std::getenv("SSL_CERT_DIR") == nullptr)
      set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  }

  void finish(CURLcode code) {
    if (code == CURLE_OK)
      read_head();
    else if (response_.error == http_error::none)
      read_failure(code);
    done_(std::move(response_));
  }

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
      set(CURLOPT_FRESH_CONNECT, request_.is_idempotent ? 0L : 1L);
      set(CURLOPT_FORBID_REUSE, request_.is_idempotent ? 0L : 1L);
      headers.insert(headers.end(), {"Expect:", "Content-Type:"}); // suppresses libcurl's defaults, not the caller's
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
    if (!request_.proxy.empty()) {
      set(CURLOPT_PROXY, request_.proxy.c_str());
      set(CURLOPT_NOPROXY, ""); // overrides the environment's no_proxy
    }
    if (auto colon = request_.proxy_login.find(':'); colon != std::string::npos) {
      // CURLOPT_PROXYUSERPWD would percent-decode the password. libcurl copies both strings.
      set(CURLOPT_PROXYUSERNAME, request_.proxy_login.substr(0, colon).c_str());
      set(CURLOPT_PROXYPASSWORD, request_.proxy_login.substr(colon + 1).c_str());
    }
  }

  static int on_connected(void* self, char*, char*, int, int) {
    static_cast<http_transfer*>(self)->is_connected_ = true;
    return CURL_PREREQFUNC_OK;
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
    for (curl_header* h = nullptr; (h = curl_easy_nextheader(handle(), CURLH_HEADER, -1, h)) != nullptr;) {
      std::string name{h->name};
      std::transform(name.begin(), name.end(), name.begin(), [](unsigned char c) { return std::tolower(c); });
      std::string_view value{h->value};
      response_.headers.emplace(std::move(name),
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
  std::array<char, CURL_ERROR_SIZE> error_text_{};
  curl_list headers_ = curl_list_of({});
  curl_list connect_to_ = curl_list_of({});
  curl_handle handle_ = new_curl_handle(); // last, so that it is destroyed before the data it points to
};

} // namespace

/// The running transfers and the idle connections of one client. Only `wake` is thread-safe.
class curl_transfers {
public:
  explicit curl_transfers(std::size_t connections_kept = 1) {
    start_curl();
    multi_.reset(curl_multi_init());
    SLUICE_ASSERT(multi_ != nullptr, "cannot create a libcurl multi handle");
    curl_multi_setopt(multi_.get(), CURLMOPT_MAXCONNECTS, static_cast<long>(connections_kept));
  }

  ~curl_transfers() { drop_all(); }

  http_transfer& start(http_request request, async_http_client::callback done) {
    auto transfer = std::make_unique<http_transfer>(std::move(request), std::move(done));
    auto* handle = transfer->handle();
    curl_multi_add_handle(multi_.get(), handle);
    return *(running_[handle] = std::move(transfer));
  }

  /// Waits up to `wait` for activity, then advances all transfers and calls the callbacks of those that ended.
  void step(std::chrono::milliseconds wait) {
    int count = 0;
    curl_multi_poll(multi_.get(), nullptr, 0, static_cast<int>(wait.count()), nullptr);
    curl_multi_perform(multi_.get(), &count);
    while (const auto* message = curl_multi_info_read(multi_.get(), &count)) {
      auto code = message->data.result;
      auto ended = running_.extract(message->easy_handle);
      curl_multi_remove_handle(multi_.get(), ended.key());
      ended.mapped()->finish(code);
    }
  }

  void wake() { curl_multi_wakeup(multi_.get()); }

  void drop_all() {
    for (const auto& entry : running_)
      curl_multi_remove_handle(multi_.get(), entry.first);
    running_.clear();
  }

private:
  std::unique_ptr<CURLM, decltype(&curl_multi_cleanup)> multi_{nullptr, curl_multi_cleanup};
  std::map<CURL*, std::unique_ptr<http_transfer>> running_;
};

http_client::http_client() : transfers_{std::make_unique<curl_transfers>()} {}

http_client::~http_client() = default;
http_client::http_client(http_client&&) noexcept = default;
http_client& http_client::operator=(http_client&&) noexcept = default;

http_response http_client::send(http_request request, const std::function<bool()>& keep_waiting) {
  using clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds interval{100};
  std::optional<http_response> response;
  transfers_->drop_all(); // one is left if `keep_waiting` threw
  transfers_->start(std::move(request), [&response](http_response r) { response = std::move(r); });
  for (auto next_check = clock::now() + interval; !response;) {
    transfers_->step(interval);
    if (response || !keep_waiting || clock::now() < next_check)
      continue;
    next_check = clock::now() + interval;
    if (!keep_waiting()) {
      transfers_->drop_all();
      return {http_error::cancelled, "cancelled", 0, {}, {}};
    }
  }
  return std::move(*response);
}

struct async_http_client::worker {
  worker(std::size_t limit, std::size_t connections_kept) : in_flight_max{limit}, transfers{connections_kept} {}

  void run() {
    while (!stopping) {
      for (auto& [request, done] : take_queued())
        transfers.start(std::move(request), std::move(done)).allow_ca_cache();
      transfers.step(std::chrono::seconds{10});
    }
  }

  std::vector<std::pair<http_request, callback>> take_queued() {
    std::lock_guard guard{lock};
    return std::exchange(queued, {});
  }

  std::size_t in_flight_max;
  std::atomic<std::size_t> in_flight{0}; // rises only under `lock`
  std::atomic<bool> stopping{false};
  std::mutex lock;
  std::vector<std::pair<http_request, callback>> queued;
  curl_transfers transfers;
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
  std::lock_guard guard{worker_->lock};
  if (worker_->in_flight >= worker_->in_flight_max)
    return false;
  ++worker_->in_flight;
  worker_->queued.emplace_back(std::move(request), [w = worker_.get(), done = std::move(done)](http_response r) {
    --w->in_flight;
    done(std::move(r));
  });
  worker_->transfers.wake();
  return true;
}

} // namespace sluice::net
