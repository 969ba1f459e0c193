// Lines between nodes over real sockets: who is let in, what arrives, what happens when the other end is gone or slow.
#include "cluster/link/links.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/crypto/authority.hpp"
#include "cluster/link/exchange.hpp"
#include "cluster/link_end_point.hpp"
#include "sluice/peer.pb.h"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

#include <fstream>
#include <future>
#include <random>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace sluice::link {

namespace {

using namespace std::chrono_literals;
using test::end_point;

std::string item(const std::string& text) {
  proto::PeerItem i;
  i.mutable_node_answer()->set_text(text);
  return i.SerializeAsString();
}

/// A client that is no node.
class stranger {
public:
  explicit stranger(std::uint16_t port) : socket_{::socket(AF_INET, SOCK_STREAM, 0)} {
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_port = htons(port);
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    REQUIRE(::connect(socket_, reinterpret_cast<sockaddr*>(&at), sizeof(at)) == 0);
    timeval patience{3, 0};
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
  }

  ~stranger() { ::close(socket_); }

  void send(const std::string& bytes) { (void)!::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL); }

  void send_frame(const std::string& body) {
    auto header = header_of(body);
    send({reinterpret_cast<const char*>(header.data()), header.size()});
    send(body);
  }

  /// All that comes until the other end closes.
  std::string rest() {
    std::string all;
    char some[4096];
    for (ssize_t n = 0; (n = ::recv(socket_, some, sizeof(some), 0)) > 0;)
      all.append(some, static_cast<std::size_t>(n));
    return all;
  }

private:
  int socket_;
};

/// The error that `start` passes to its callback.
template <class Start>
std::string error_of(const Start& start) {
  auto result = std::make_shared<std::promise<std::string>>();
  start([result](const std::string& error) { result->set_value(error); });
  return result->get_future().get();
}

template <class Condition>
bool eventually(const Condition& holds) {
  for (int i = 0; i < 10'000 && !holds(); ++i)
    std::this_thread::sleep_for(1ms);
  return holds();
}

peer at_address(peer p, std::string address) {
  p.address = std::move(address);
  return p;
}

/// Nothing can listen on port 0.
const char* const nowhere = "127.0.0.1:0";

} // namespace

TEST_CASE("links: what one node sends arrives at the other, once and in order", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  introduce(a, b);
  REQUIRE(a.until([&] { return a.opens == 1; }));
  constexpr int many = 20'000;
  for (int i = 0; i < many; ++i)
    REQUIRE(a.lines->send({2}, item(std::to_string(i))));
  REQUIRE(b.until([&] { return b.heard.size() == many; }));
  for (int i = 0; i < many; ++i)
    REQUIRE(b.heard[static_cast<std::size_t>(i)] == std::make_pair(node_id{1}, std::to_string(i)));
  CHECK(a.lines->count().envelopes_sent < many); // gathered
}

TEST_CASE("links: a node that is unknown, of another cluster, epoch or disk is not let in", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  auto stays_out = [&] {
    a.lines->set_peers({b.as_peer()});
    CHECK_FALSE(a.until([&] { return a.opens > 0; }, 400ms));
  };
  SECTION("unknown") {
    stays_out();
  }
  SECTION("another cluster") {
    b.lines->set_peers({a.as_peer()});
    b.set_self("another", 1);
    stays_out();
  }
  SECTION("another epoch") {
    b.lines->set_peers({a.as_peer()});
    b.set_self("the-cluster", 2);
    stays_out();
  }
  SECTION("not founded yet") {
    b.lines->set_peers({a.as_peer()});
    b.set_self("", 0);
    stays_out();
  }
  SECTION("another disk") {
    auto known = a.as_peer();
    known.disk = 8;
    b.lines->set_peers({known});
    stays_out();
  }
  SECTION("it is not the disk that is known there") {
    b.lines->set_peers({a.as_peer()});
    auto known = b.as_peer();
    known.disk = 8;
    a.lines->set_peers({known});
    CHECK_FALSE(a.until([&] { return a.opens > 0; }, 400ms));
  }
  SECTION("another name") {
    auto known = a.as_peer();
    known.name = "somebody-else";
    b.lines->set_peers({known});
    stays_out();
  }
}

TEST_CASE("links: a lost process is noticed at once, and its successor is found again", "[cluster][links]") {
  settings s;
  s.silent_max = 1min;
  end_point a{1, s};
  auto b = std::make_unique<end_point>(2);
  introduce(a, *b);
  REQUIRE(a.until([&] { return a.opens == 1; }));
  b.reset();
  REQUIRE(a.until([&] { return a.losses > 0; }, 4s));      // not by silence: an incoming line bears 5 s of it
  for (int i = 0; i < 4'000 && a.lines->is_open({2}); ++i) // told when either line is lost; this is about our own
    std::this_thread::sleep_for(1ms);
  CHECK_FALSE(a.lines->is_open({2}));
  CHECK_FALSE(a.lines->send({2}, item("nobody hears this")));
  b = std::make_unique<end_point>(2);
  introduce(a, *b);
  REQUIRE(a.until([&] { return a.opens == 2; }));
  CHECK(a.lines->send({2}, item("hello")));
  CHECK(b->until([&] { return b->heard.size() == 1; }));
}

TEST_CASE("links: every new line of a node is told: what it said since the last one may be lost", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  introduce(a, b);
  REQUIRE(b.until([&] { return b.opens == 1; }));
  REQUIRE(a.until([&] { return a.opens == 1; }));
  REQUIRE(b.until([&] { return b.renewals == 1; }));
  // The same node dials again before the end of its old line was noticed: what was on its way on that one never comes.
  stranger again{b.lines->port()};
  proto::Hello hello;
  hello.set_protocol(1);
  hello.set_cluster("the-cluster");
  hello.set_epoch(1);
  hello.set_node(1);
  hello.set_name("n1");
  hello.set_disk(a.disk);
  hello.set_incarnation(1);
  hello.set_to(2);
  again.send_frame(hello.SerializeAsString());
  CHECK(b.until([&] { return b.renewals >= 2; }));
}

TEST_CASE("links: an end that takes nothing costs bounded memory, and is given up", "[cluster][links]") {
  // A listener that lets us in and then never reads: as a stopped process.
  asio::io_context context;
  tcp::acceptor acceptor{context, tcp::endpoint{asio::ip::make_address("127.0.0.1"), 0}};
  settings s;
  s.queue_max = 1024 * 1024;
  s.silent_max = 1500ms;
  end_point a{1, s};
  a.lines->set_peers({{{2}, "n2", "127.0.0.1:" + std::to_string(acceptor.local_endpoint().port()), 7}});
  auto socket = acceptor.accept();
  channel frozen{std::move(socket), nullptr};
  proto::Welcome let_in;
  let_in.set_disk(7);
  std::string welcome = let_in.SerializeAsString();
  frozen.read(greeting_max,
              [&](const error_code&, const std::string&) { frozen.write(welcome, [](const error_code&) {}); });
  context.run_for(5s); // returns once the welcome is written
  REQUIRE(a.until([&] { return a.opens == 1; }));
  std::string large = item(std::string(100'000, 'x'));
  int taken = 0;
  while (taken < 2'000 && a.lines->send({2}, large))
    ++taken;
  CHECK(taken < 200); // what the kernel's buffers and the queue hold
  CHECK(a.lines->count().queued <= s.queue_max + large.size());
  CHECK(a.until([&] { return a.losses > 0; }, 4s));
}

TEST_CASE("links: what must not be missed breaks a line that cannot take it", "[cluster][links]") {
  settings s;
  s.must_queue_max = 10;
  end_point a{1, s};
  end_point b{2};
  introduce(a, b);
  REQUIRE(a.until([&] { return a.opens == 1; }));
  a.lines->send_or_break({2}, item("longer than ten bytes, as everything"));
  CHECK(a.until([&] { return a.losses >= 1; }));
  CHECK(a.until([&] { return a.opens >= 2; })); // and the next line begins anew
}

TEST_CASE("links: strangers' bytes end their own connection and nothing else", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  introduce(a, b);
  REQUIRE(a.until([&] { return a.opens == 1; }));
  auto port = b.lines->port();
  std::mt19937 dice{5};
  for (int i = 0; i < 50; ++i) {
    stranger s{port};
    std::string junk(1 + dice() % 400, '\0');
    for (auto& c : junk)
      c = static_cast<char>(dice());
    s.send(junk);
  }
  SECTION("a frame longer than a greeting may be") {
    stranger s{port};
    s.send(std::string("\x7F\xFF\xFF\xFF", 4) + std::string(8, 'x'));
    CHECK(s.rest().empty());
  }
  SECTION("a wrong checksum") {
    stranger s{port};
    std::string body = "hello";
    auto header = header_of(body);
    header[5] ^= 1;
    s.send({reinterpret_cast<const char*>(header.data()), header.size()});
    s.send(body);
    CHECK(s.rest().empty());
  }
  SECTION("a hello that is none") {
    stranger s{port};
    s.send_frame("\xFF\xFF\xFF");
    CHECK(s.rest().empty());
  }
  SECTION("a hello of an unknown node is told why") {
    stranger s{port};
    proto::Hello hello;
    hello.set_protocol(1);
    hello.set_cluster("the-cluster");
    hello.set_epoch(1);
    hello.set_node(9);
    hello.set_name("n9");
    hello.set_to(2);
    s.send_frame(hello.SerializeAsString());
    CHECK(s.rest().find("node 9 is not in this cluster") != std::string::npos);
  }
  CHECK(a.lines->send({2}, item("still here")));
  CHECK(b.until([&] { return b.heard.size() == 1; }));
}

TEST_CASE("links: joining is asked for and answered, or refused with the reason", "[cluster][links]") {
  end_point a{1};
  auto address = "127.0.0.1:" + std::to_string(a.lines->port());
  auto ask = [&](const std::string& request, const std::string& token = {}) {
    proto::Hello hello;
    hello.set_protocol(1);
    hello.set_join(request);
    hello.set_join_token(token);
    return ask_to_join(address, {}, hello.SerializeAsString(), 3s);
  };
  CHECK(ask("please") == "welcome");
  CHECK_THROWS_WITH(ask("let me in"), "say please");
  CHECK_THROWS_WITH(ask("please", "stolen"), "say please");
  CHECK_THROWS(ask_to_join("127.0.0.1:1", {}, "x", 2s));
}

namespace {

/// Writes the node's files, in place of earlier ones.
settings certified(const std::filesystem::path& folder, const std::string& name, const crypto::authority& by) {
  settings s;
  s.tls = {folder / (name + ".ca"), folder / name, folder / name};
  auto key = crypto::new_private_key();
  std::ofstream{s.tls.ca} << by.certificate;
  std::ofstream{s.tls.key} << key << crypto::issue_certificate(by, crypto::public_key_of(key), name, wall_now());
  return s;
}

} // namespace

TEST_CASE("links: a client without a certificate can only ask for one, and only the cluster of its token",
          "[cluster][links]") {
  sluice::test::temp_folder folder;
  auto authority = crypto::new_authority(wall_now());
  end_point a{1, certified(folder.path(), "n1", authority)};
  auto pinned = make_pinned_tls(crypto::fingerprint_of(authority.certificate));
  proto::Hello hello;
  hello.set_protocol(1);
  hello.set_join("please");
  hello.set_public_key("its key");
  auto ask = [&] { return ask_to_join(a.as_peer().address, pinned, hello.SerializeAsString(), 3s); };
  CHECK_THROWS(ask());
  a.lines->set_issues_certificates(true);
  CHECK(ask() == "welcome");
  SECTION("another cluster") {
    pinned = make_pinned_tls(crypto::fingerprint_of(crypto::new_authority(wall_now()).certificate));
    CHECK_THROWS_WITH(ask(), Catch::Contains("certificate verify failed"));
  }
  SECTION("a join, a probe or a member's greeting") {
    hello.clear_public_key();
    CHECK_THROWS_WITH(ask(), Catch::Contains("closed the connection"));
    hello = hello_from(a.who("the-cluster", 1, 2), {1});
    hello.set_public_key("its key");
    CHECK_THROWS_WITH(ask(), Catch::Contains("closed the connection"));
    hello.set_probe(a.disk);
    CHECK_THROWS_WITH(ask(), Catch::Contains("closed the connection"));
  }
}

TEST_CASE("links: reloaded certificates are tried on the connected peers", "[cluster][links]") {
  sluice::test::temp_folder folder;
  auto authority = crypto::new_authority(wall_now());
  end_point a{1, certified(folder.path(), "n1", authority)};
  end_point b{2, certified(folder.path(), "n2", authority)};
  introduce(a, b);
  REQUIRE(a.until([&] { return a.opens == 1; }));
  auto becomes = [&](const std::vector<std::string>& wanted) {
    for (int tries = 0; tries < 1'000 && a.lines->distrustful_peers() != wanted; ++tries)
      std::this_thread::sleep_for(10ms);
    return a.lines->distrustful_peers() == wanted;
  };
  certified(folder.path(), "n1", crypto::new_authority(wall_now()));
  CHECK(a.lines->renew_tls().empty());
  CHECK(becomes({"n2"}));
  certified(folder.path(), "n1", authority);
  CHECK(a.lines->renew_tls().empty());
  CHECK(becomes({}));
}

TEST_CASE("links: a removed node is told so when it knocks", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  b.lines->set_removed({{1}});
  a.lines->set_peers({b.as_peer()});
  CHECK(a.until([&] { return a.turned_away_for == unwelcome::removed; }));
  CHECK(a.opens == 0);
}

TEST_CASE("links: a rejected process is told why, and its successor connects", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  introduce(a, b);
  REQUIRE(eventually([&] { return a.lines->is_connected({2}) && b.lines->is_connected({1}); }));
  a.lines->reject_process({2}, 1, "too old");
  CHECK(eventually([&] { return b.lines->peer_states().at(0).error == "it refuses this node: too old"; }));
  CHECK(eventually([&] { return a.lines->has_rejected_process() && a.lines->inbound().empty(); }));
  CHECK_FALSE(a.lines->is_open({2}));
  b.set_self("the-cluster", 1, 2);
  CHECK(eventually([&] { return a.lines->is_connected({2}); }));
  CHECK_FALSE(a.lines->has_rejected_process());
}

TEST_CASE("links: of two processes that run as one node the later is turned away", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  introduce(a, b);
  REQUIRE(a.until([&] { return a.opens == 1; }));
  end_point copy{1};
  copy.set_self("the-cluster", 1, 2);
  SECTION("by the other nodes") {
    copy.lines->set_peers({b.as_peer()});
    CHECK(copy.until([&] { return copy.turned_away_for == unwelcome::twin; }));
    CHECK(copy.opens == 0);
    CHECK(a.losses == 0);
  }
  SECTION("by the first one itself, where it was reached last") {
    CHECK(is_running_at(a.as_peer().address, {}, copy.who("the-cluster", 1, 0), 2s));
    CHECK_FALSE(is_running_at(b.as_peer().address, {}, copy.who("the-cluster", 1, 0), 2s));
    CHECK_FALSE(is_running_at("127.0.0.1:1", {}, copy.who("the-cluster", 1, 0), 2s));
  }
}

TEST_CASE("links: members exchange addresses in every handshake, others never", "[cluster][links]") {
  end_point a{1};
  end_point b{2};
  a.lines->set_addresses("of a");
  b.lines->set_addresses("of b");
  auto know = [&](const peer& p) {
    b.lines->set_peers({at_address(p, nowhere)});
    REQUIRE(eventually([&] { return !b.lines->peer_states().empty(); }));
  };
  auto introduction = [&](end_point& from) {
    return error_of([&](auto done) { from.lines->introduce(b.as_peer().address, 10s, done); });
  };
  auto has = [](end_point& e, node_id from, const char* bytes) {
    return e.until([&] { return e.addresses.contains({from, bytes}); });
  };
  SECTION("when a connection opens") {
    know(a.as_peer());
    a.lines->set_peers({b.as_peer()});
    CHECK(has(b, {1}, "of a"));
    CHECK(has(a, {}, "of b"));
  }
  SECTION("when another member has the address") {
    know(a.as_peer());
    a.lines->set_peers({{{3}, "n3", b.as_peer().address, 7}});
    CHECK(has(b, {}, "of a"));
    CHECK(has(a, {}, "of b"));
    CHECK_FALSE(a.lines->is_open({3}));
  }
  SECTION("with whoever listens at an address") {
    know(a.as_peer());
    CHECK(introduction(a).empty());
    CHECK(has(b, {}, "of a"));
    CHECK(has(a, {}, "of b"));
    CHECK(b.lines->inbound().empty());
  }
  SECTION("not with a replaced disk") {
    auto known = a.as_peer();
    known.disk = 8;
    know(known);
    CHECK_THAT(introduction(a), Catch::Contains("was replaced"));
    CHECK(a.addresses.empty());
    CHECK(b.addresses.empty());
  }
  SECTION("not with a copy of a connected node") {
    know(a.as_peer());
    a.lines->set_peers({b.as_peer()});
    REQUIRE(has(b, {1}, "of a"));
    end_point copy{1};
    copy.set_self("the-cluster", 1, 2);
    copy.lines->set_addresses("of the copy");
    CHECK_THAT(introduction(copy), Catch::Contains("another process"));
    CHECK(copy.addresses.empty());
    std::lock_guard guard{b.lock};
    CHECK_FALSE(b.addresses.contains({node_id{}, "of the copy"}));
  }
}

TEST_CASE("links: a new address is dialled at once, but ends no open connection", "[cluster][links]") {
  settings s;
  s.silent_max = 1min;
  end_point a{1, s};
  end_point b{2, s};
  a.lines->set_peers({at_address(b.as_peer(), nowhere)});
  b.lines->set_peers({a.as_peer()});
  REQUIRE(eventually([&] {
    auto all = a.lines->peer_states();
    return !all.empty() && all[0].inbound && all[0].error.starts_with("cannot reach 127.0.0.1:0");
  }));
  CHECK(a.lines->connected().empty());
  CHECK_FALSE(b.lines->is_connected({1}));

  a.lines->set_peers({at_address(b.as_peer(), "localhost:" + std::to_string(b.lines->port()))});
  REQUIRE(eventually([&] { return a.lines->is_connected({2}); }));
  CHECK(a.lines->connected() == std::vector<node_id>{node_id{2}});
  CHECK(a.lines->peer_states().at(0).error.empty());

  a.lines->set_peers({at_address(b.as_peer(), nowhere)});
  REQUIRE(eventually([&] { return a.lines->peer_states().at(0).address == nowhere; }));
  CHECK(a.lines->send({2}, item("still open")));
  CHECK(b.until([&] { return b.heard.size() == 1; }));
}

TEST_CASE("links: a probe succeeds only where the process with that disk listens", "[cluster][links]") {
  end_point member{1};
  end_point joining{0};
  joining.disk = 9;
  joining.set_self("", 0);
  auto probe = [&](const std::string& address, std::chrono::milliseconds timeout = 10s) {
    return error_of([&](auto done) { member.lines->probe(address, 9, timeout, done); });
  };
  CHECK(probe(joining.as_peer().address).empty());
  CHECK(probe(member.as_peer().address) == "another node listens there");
  CHECK_THAT(probe(nowhere), Catch::StartsWith("cannot connect"));
  asio::io_context context;
  tcp::acceptor silent{context, tcp::endpoint{asio::ip::make_address("127.0.0.1"), 0}};
  CHECK(probe("127.0.0.1:" + std::to_string(silent.local_endpoint().port()), 50ms) == "no answer in time");
}

TEST_CASE("refusal_log: a lasting refusal is reported when it starts and when it ends", "[cluster][links]") {
  refusal_log log;
  const refusal_log::time_point start{};
  const refused_node old_disk{2, "n2", "its disk was replaced"};
  CHECK_FALSE(log.refuse(old_disk, start));
  SECTION("a short one is not reported at all") {
    CHECK_FALSE(log.refuse(old_disk, start + 2s));
    CHECK(log.current().empty());
    CHECK(log.admit(2).empty());
    CHECK(log.empty());
  }
  SECTION("a long one") {
    int reports = 0;
    for (auto t = 1s; t <= 600s; ++t) {
      reports += log.refuse(old_disk, start + t) ? 1 : 0;
      REQUIRE(log.expire(start + t).empty());
    }
    CHECK(reports == 1);
    CHECK(log.admit(3).empty());
    CHECK(log.current() == std::vector{old_disk});
    SECTION("ends with the node's admission") {
      CHECK(log.admit(2) == std::vector{old_disk});
    }
    SECTION("ends with its attempts") {
      CHECK(log.expire(start + 610s) == std::vector{old_disk});
    }
    CHECK(log.empty());
  }
  SECTION("many nodes cost bounded memory") {
    for (auto t : {0s, 5s})
      for (std::uint32_t node = 0; node < 1'000; ++node)
        log.refuse({node, "n", "unknown"}, start + t);
    CHECK(log.current().size() == refusal_log::entries_max - 1);
  }
}

} // namespace sluice::link
