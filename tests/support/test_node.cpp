#include "support/test_node.hpp"

#include "api/http/bridge.hpp"
#include "api/http/push/push_hub.hpp"
#include "base/json/times.hpp"
#include "domain/model/feature_level.hpp"
#include "support/fake_provider.hpp"
#include "support/fake_services.hpp"
#include "support/machine_host.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <stdexcept>

#include <sys/socket.h>
#include <unistd.h>

namespace sluice::test {

namespace {

using kind = json::document::kind;

constexpr milliseconds bridge_tick{20}; // as in io_thread

void require(bool holds, std::string_view what, const http_response& r) {
  if (!holds)
    throw std::runtime_error{"expected " + std::string{what} + " in:\n" + r.head + "\r\n" + r.body};
}

/// `status`: 0 accepts any success.
http_response successful(http_response r, unsigned status = 0) {
  require(status == 0 ? r.status / 100 == 2 : r.status == status, "another status", r);
  return r;
}

std::optional<json::document> value_at(const http_response& r, std::string_view pointer) {
  auto parsed = json::parse_json(r.body);
  require(static_cast<bool>(parsed), "JSON", r);
  const auto* at = &*parsed;
  while (at != nullptr && !pointer.empty()) {
    pointer.remove_prefix(1);
    std::string name{pointer.substr(0, pointer.find('/'))};
    pointer.remove_prefix(name.size());
    if (at->is != kind::array)
      at = at->find(name);
    else
      at = std::stoul(name) < at->items.size() ? &at->items[std::stoul(name)] : nullptr;
  }
  return at != nullptr ? std::optional{*at} : std::nullopt;
}

json::document value_at(const http_response& r, std::string_view pointer, kind expected) {
  auto value = value_at(r, pointer);
  require(value && value->is == expected, pointer, r);
  return *value;
}

std::string joined_chunks(std::string_view chunks) {
  std::string body;
  for (auto end = chunks.find("\r\n"); end != std::string_view::npos; end = chunks.find("\r\n")) {
    auto size = std::stoul(std::string{chunks.substr(0, end)}, nullptr, 16);
    body += chunks.substr(end + 2, size);
    chunks.remove_prefix(std::min(chunks.size(), end + size + 4));
  }
  return body;
}

struct manual_clock final : clock_source {
  wall_time wall() const override { return wall_time_from_ms(1'800'000'000'000) + passed + error; } // January 2027

  steady_time steady() const override { return steady_time{std::chrono::hours{1'000}} + passed; }

  milliseconds passed{};
  milliseconds error{};
};

/// The way from the leader to this node's read models. What it holds back while it is down arrives afterwards.
struct leader_connection final : actors::publication_port {
  explicit leader_connection(views::read_models& to) : models{to} {}

  void take(partition_id partition, const std::vector<partition::publication_out>& publications) override {
    held.insert(held.end(), publications.begin(), publications.end());
    if (!is_down)
      models.take(partition, std::exchange(held, {}));
  }

  views::read_models& models;
  bool is_down = false;
  std::vector<partition::publication_out> held;
};

} // namespace

// ---- responses -------------------------------------------------------------------------------------------------------

std::string http_response::field(std::string_view name) const {
  auto prefix = "\r\n" + std::string{name} + ": ";
  auto at = head.find(prefix);
  if (at == std::string::npos)
    return {};
  at += prefix.size();
  return head.substr(at, head.find("\r\n", at) - at);
}

bool http_response::has(std::string_view pointer) const {
  return value_at(*this, pointer).has_value();
}

std::string http_response::text(std::string_view pointer) const {
  return value_at(*this, pointer, kind::string).text;
}

std::int64_t http_response::number(std::string_view pointer) const {
  return value_at(*this, pointer, kind::integer).integer;
}

std::int64_t http_response::time(std::string_view pointer) const {
  constexpr std::string_view form = "0000-00-00T00:00:00.000Z";
  auto written = text(pointer);
  auto fits = [](char wanted, char c) { return wanted == '0' ? c >= '0' && c <= '9' : c == wanted; };
  auto parsed = json::time_from(written, "UTC");
  require(parsed && std::equal(form.begin(), form.end(), written.begin(), written.end(), fits), "a time", *this);
  return parsed->time_since_epoch().count();
}

std::string http_response::problem() const {
  require(field("Content-Type") == "application/problem+json" && number("/status") == status, "a problem", *this);
  for (const auto* member : {"/type", "/title", "/detail", "/requestId"})
    require(!text(member).empty(), member, *this);
  require(field("X-Request-ID") == text("/requestId"), "the same request id twice", *this);
  if (status == 429 || status == 503)
    require(std::stoi(field("Retry-After")) > 0 && number("/retryAfterMs") > 0, "when to retry", *this);
  if (status == 401)
    require(field("WWW-Authenticate").starts_with("Bearer"), "WWW-Authenticate", *this);
  return std::to_string(status) + ' ' + text("/code");
}

pending_request::~pending_request() {
  ::close(socket_);
}

std::optional<std::string> pending_request::take_bytes() {
  std::array<char, 4096> buffer{};
  ssize_t size = 0;
  while ((size = ::recv(socket_, buffer.data(), buffer.size(), MSG_DONTWAIT)) > 0)
    received_.append(buffer.data(), static_cast<std::size_t>(size));
  return size == 0 && received_.empty() ? std::nullopt : std::optional{std::exchange(received_, {})};
}

std::optional<http_response> pending_request::response() {
  std::array<char, 4096> buffer{};
  for (ssize_t size = 0; (size = ::recv(socket_, buffer.data(), buffer.size(), MSG_DONTWAIT)) > 0;)
    received_.append(buffer.data(), static_cast<std::size_t>(size));
  auto end = received_.find("\r\n\r\n");
  if (end == std::string::npos)
    return std::nullopt;
  auto status = static_cast<unsigned>(std::stoul(received_.substr(received_.find(' '), 4)));
  http_response r{status, received_.substr(0, end + 2), received_.substr(end + 4)};
  if (r.field("Transfer-Encoding") == "chunked")
    r.body = joined_chunks(r.body);
  return r;
}

// ---- the node --------------------------------------------------------------------------------------------------------

namespace {

/// Takes the place of an I/O thread.
class io_loop final : public net::connection_owner {
public:
  explicit io_loop(http::bridge_services& services) : bridge{context, services} {}

  /// Returns the client's end. Unlike TCP, a Unix socket has delivered its bytes when the write returns.
  int connect() {
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0)
      throw std::runtime_error{"cannot create a socket pair"};
    net::tcp_socket socket{context, http::asio::ip::tcp::v4(), ends[0]};
    connections.push_back(std::make_shared<net::connection>(
        net::client_socket{std::move(socket), std::shared_ptr<ssl_ctx_st>{}}, *this, "127.0.0.1", false));
    connections.back()->start();
    return ends[1];
  }

  const net::server_limits& limits() const override { return bridge.limits(); }

  net::buffer_budget& buffers() override { return bridge.services().shared.buffers; }

  steady_time now() const override { return bridge.clock().steady(); }

  bool is_draining() const override { return false; }

  net::body_terms terms_for(const net::request& r) override { return bridge.terms_for(r); }

  void handle(net::request& r, net::exchange reply) override { bridge.handle(r, std::move(reply)); }

  net::response refuse(errc why, const net::request& r) override { return bridge.refuse(why, r); }

  void closed(net::connection& c) override {
    std::erase_if(connections, [&](const auto& open) { return open.get() == &c; });
  }

  void answered(unsigned) override {}

  http::asio::io_context context{1};
  http::bridge bridge;
  std::vector<std::shared_ptr<net::connection>> connections;
};

} // namespace

class test_node::host {
public:
  host(std::uint32_t rules, std::uint32_t level) {
    edge.limits.trusted_proxies = {*net::address_range::from("127.0.0.1"), *net::address_range::from("10.0.0.0/8")};
    machines.provider = [this](const domain::charge& c) { return provider.answer(c); };
    loops.emplace_back(services);
    services.staff = services.staff_files = &staff.bridge;
    domain::node_entry first;
    first.id = {1};
    first.name = services.node.name;
    first.feature_level = level;
    machines.level = rules;
    machines.execute(entity_ref::of_catalogue(),
                     codec::encode(domain::found_cluster{"cluster", "keys", crypto::sha256_hex(admin_key), first}));
    auto keys = std::make_shared<const auth::key_ring>(*auth::key_ring::parse(auth::key_ring::generate()));
    services.set_secrets({"cluster", 1, keys, {std::string(32, 'k')}});
  }

  void run_until_idle() {
    for (std::size_t handlers = 1; handlers > 0;) {
      handlers = 0;
      for (auto& loop : loops) {
        loop.context.restart();
        handlers += loop.context.poll();
      }
      is_on_staff_thread = true;
      staff.context.restart();
      handlers += staff.context.poll();
      is_on_staff_thread = false;
    }
  }

  void step(milliseconds time) {
    auto hub_ticks = clock.passed / http::push_hub::tick_every;
    clock.passed += time;
    models.news().advance(time);
    if (machines.has_leader)
      models.news().heard({0});
    machines.tick();
    for (auto& loop : loops)
      loop.bridge.tick(clock.steady());
    staff.bridge.tick(clock.steady());
    if (clock.passed % std::chrono::seconds{1} < time)
      models.release_idle();
    for (auto& loop : loops) {
      auto& pushes = loop.bridge.pushes();
      if (are_pushes_overloaded)
        pushes.pace().add_busy(time);
      if (clock.passed / http::push_hub::tick_every != hub_ticks)
        pushes.tick();
    }
    run_until_idle();
  }

  bool are_pushes_overloaded = false;
  manual_clock clock;
  fake_services fakes;
  fake_provider provider;
  net::edge edge;
  views::read_models models{clock};
  leader_connection from_leader{models};
  machine_host machines{clock, from_leader};
  http::bridge_services services{edge, machines, models, fakes.for_routes(), clock};
  std::deque<io_loop> loops;
  io_loop staff{services};
  bool is_on_staff_thread = false;
  std::size_t accepting = 0; // index in `loops`
};

test_node::test_node() : test_node{domain::feature_level()} {}

test_node::test_node(std::uint32_t rules, std::optional<std::uint32_t> active)
    : host_{std::make_unique<host>(rules, active.value_or(std::max(rules, domain::oldest_served_level)))} {}

test_node::~test_node() = default;

http::bridge& test_node::use_thread(std::size_t index) {
  while (host_->loops.size() <= index)
    host_->loops.emplace_back(host_->services);
  host_->accepting = index;
  return host_->loops[index].bridge;
}

bool test_node::is_on_staff_thread() const {
  return host_->is_on_staff_thread;
}

void test_node::overload_pushes() {
  host_->are_pushes_overloaded = true;
}

fake_services& test_node::fakes() {
  return host_->fakes;
}

fake_provider& test_node::provider() {
  return host_->provider;
}

std::unique_ptr<pending_request> test_node::begin(std::string_view method, const std::string& path,
                                                  const std::string& body, const std::string& token,
                                                  const header_fields& fields) {
  auto bytes = std::string{method} + ' ' + path + " HTTP/1.1\r\nHost: test\r\n";
  if (!token.empty())
    bytes += "Authorization: Bearer " + token + "\r\n";
  if (!body.empty())
    bytes += "Content-Type: application/json\r\nContent-Length: " + std::to_string(body.size()) + "\r\n";
  for (const auto& [name, value] : fields)
    bytes.append(name).append(": ").append(value).append("\r\n");
  bytes += "\r\n" + body;
  auto socket = host_->loops[host_->accepting].connect();
  auto pending = std::make_unique<pending_request>(socket);
  if (::send(socket, bytes.data(), bytes.size(), MSG_DONTWAIT) != std::ssize(bytes))
    throw std::runtime_error{"the request does not fit into the socket's buffer"};
  host_->run_until_idle();
  return pending;
}

http_response test_node::send(std::string_view method, const std::string& path, const std::string& body,
                              const std::string& token, const header_fields& fields) {
  auto response = begin(method, path, body, token, fields)->response();
  if (!response)
    throw std::runtime_error{std::string{method} + ' ' + path + " was not answered at once"};
  return *response;
}

void test_node::pass(milliseconds time, milliseconds step) {
  for (; time > milliseconds{0}; time -= step)
    host_->step(std::min(time, step));
}

bool test_node::within(milliseconds longest, const std::function<bool()>& holds) {
  for (; !holds(); longest -= bridge_tick) {
    if (longest < bridge_tick)
      return false;
    pass(bridge_tick);
  }
  return true;
}

std::int64_t test_node::now() const {
  return host_->clock.wall().time_since_epoch().count();
}

void test_node::set_clock_error(milliseconds error) {
  host_->clock.error = error;
}

void test_node::pause_provider(bool paused) {
  host_->machines.provider_answers = !paused;
}

void test_node::lose_leader(bool lost) {
  host_->machines.has_leader = !lost;
}

void test_node::cut_off(bool is_cut_off) {
  lose_leader(is_cut_off);
  host_->from_leader.is_down = is_cut_off;
  host_->from_leader.take({0}, {});
}

void test_node::put_event(const std::string& id, const std::string& admission, const std::string& more) {
  auto settings = admission;
  for (std::string usual : {R"("usersPerMinute":600000)", R"("maxActiveUsers":1000)"})
    if (admission.find(usual.substr(0, usual.find(':'))) == std::string::npos)
      settings += (settings.empty() ? "" : ",") + usual;
  admin("PUT", "/events/" + id,
        R"({"id":")" + id + R"(","name":"Show","venue":"Hall","startsAt":"2031-05-01T20:00","timeZone":"Europe/Berlin",
            "currency":"EUR","categories":[{"id":"seat","name":"Seat","price":5000}],"limitPerUser":8,
            "sections":[{"id":"s","name":"Section","blocks":[
              {"id":"A","name":"Block A","category":"seat","rows":2,"seatsPerRow":10}]}],
            "admission":{)" +
            settings + "}" + (more.contains(R"("identity":)") ? "" : R"(,"identity":"trusted")") +
            (more.empty() ? "" : "," + more) + "}");
}

void test_node::add_mail_server() {
  domain::consumer_terms terms;
  terms.url = "smtp://mail.example";
  terms.sender = "tickets@example.org";
  terms.types = {"notice"};
  machines().execute(entity_ref::of_consumers(), codec::encode(domain::add_consumer{"mail", terms, {}, "mail"}));
}

http_response test_node::admin(std::string_view method, const std::string& path, const std::string& body) {
  return successful(send(method, "/admin/v1" + path, body, admin_key));
}

std::string test_node::seat_status(const std::string& event, const std::string& seat) {
  auto block = successful(get("/api/v1/events/" + event + "/blocks/A"));
  for (const auto& one : value_at(block, "/seats", kind::array).items)
    if (one.find("id")->text == seat)
      return one.find("status")->text;
  throw std::runtime_error{"block A has no seat " + seat};
}

http::bridge_services& test_node::services() {
  return host_->services;
}

machine_host& test_node::machines() {
  return host_->machines;
}

// ---- customers -------------------------------------------------------------------------------------------------------

http_response customer::join() {
  auto joined = successful(node.post(base + "/queue", R"({"userId":")" + user + "\"}"));
  token = joined.text("/token");
  return joined;
}

void customer::claim() {
  admission = successful(node.post(base + "/queue/admission", "{}", token), 200).text("/admissionToken");
}

void customer::enter() {
  join();
  claim();
}

std::string customer::state() {
  return successful(node.get(base + "/queue", token)).text("/state");
}

http_response customer::try_hold(const std::vector<std::string>& seats) {
  std::string list;
  for (const auto& seat : seats)
    list += (list.empty() ? "\"" : ",\"") + seat + '"';
  return node.post(base + "/holds", R"({"seats":[)" + list + "]}", admission,
                   {{"Idempotency-Key", std::to_string(++keys)}});
}

std::string customer::hold(const std::vector<std::string>& seats) {
  return successful(try_hold(seats), 201).field("Location");
}

http_response customer::try_pay(const std::string& hold_path) {
  return node.post(hold_path + "/payment", R"({"method":"card","card":"4242424242424242"})", admission,
                   {{"Idempotency-Key", std::to_string(++keys)}});
}

std::string customer::pay(const std::string& hold_path) {
  return successful(try_pay(hold_path), 202).field("Location");
}

} // namespace sluice::test
