// A node's connections to the other nodes of its cluster. Each node dials every other one, sends on the connections that
// it dialled, and receives on those that the others dialled. Each connection thus has one direction and one owner.
#pragma once

#include "base/core/ids.hpp"
#include "cluster/link/channel.hpp"
#include "cluster/link/refusal_log.hpp"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace sluice::proto {
class Hello;
class Welcome;
} // namespace sluice::proto

namespace sluice::link {

/// Who may be talked to.
struct peer {
  node_id node;
  std::string name;    // as in its certificate
  std::string address; // host:port
  std::uint64_t disk = 0;

  friend bool operator==(const peer&, const peer&) = default;
};

/// The connections to one peer, for operators.
struct peer_state {
  node_id node{};
  std::string name{};
  std::string address{}; // the one that this node dials
  bool outbound = false; // the connection that this node dialled is open
  bool inbound = false;  // the one that the peer dialled is open
  std::string error{};   // why `outbound` is false
};

/// Who we are.
struct self {
  node_id node;
  std::string name;
  std::uint64_t disk = 0;
  std::uint64_t incarnation = 0; // of this process
  std::string cluster;           // empty until it is founded: nobody is let in before
  std::uint32_t epoch = 0;
};

/// Who asks to be let into the cluster, and with what.
struct join_request {
  std::string certified;       // the name in its certificate; empty without TLS
  std::string command;         // a JoinCluster
  std::string token;           // itself; the command has only its hash
  std::string public_key = {}; // set: it has no certificate, and only asks for one
};

/// Why a node of the cluster is turned away for good.
enum class unwelcome : std::uint8_t {
  no = 0,      // it may come again
  removed = 1, // the cluster goes on without it
  twin = 2,    // another process runs as this node, on another copy of its folder
};

/// Called on the links' thread; must not block.
class listener {
public:
  virtual ~listener() = default;
  /// An envelope of a peer, in the order it was sent.
  virtual void received(node_id from, std::uint64_t incarnation, const std::string& envelope) = 0;
  /// Our line to it is open. Whatever was lost before has to be said again.
  virtual void opened(node_id to) = 0;
  /// Its line to us is new. Whatever it said between its last one and this may be lost.
  virtual void renewed(node_id from) = 0;
  /// Its process ended, or nothing comes through. Told once per loss of either line.
  virtual void lost(node_id node) = 0;
  /// A node asks to be let into the cluster. Answer from any thread: a Joined, or why not.
  using on_joined = std::function<void(std::string joined, std::string refused)>;
  virtual void asked_to_join(const join_request& request, on_joined done) = 0;

  /// Another node does not let us in, and will not. Said again with every try.
  virtual void turned_away(unwelcome) {}

  /// A handshake carried another node's `set_addresses`, which the listener must verify. With `from`, it opened that
  /// peer's connection to this node. `from` is 0 for
  /// all other handshakes: answers, and members that dialled this address without knowing who listens here.
  virtual void addresses_received(node_id /*from*/, const std::string& /*addresses*/) {}
};

struct settings {
  std::string listen; // host:port; port 0 takes any free one
  tls_files tls;
  std::size_t queue_max = 24 * 1024 * 1024; // bytes waiting for one peer, beyond which `send` refuses
  // Beyond which a line is given up that cannot take what it must not lose.
  std::size_t must_queue_max = 48 * 1024 * 1024;
  std::chrono::milliseconds ping_every{200};
  std::chrono::milliseconds silent_max{1'000}; // without an answer: the line is dead
  std::chrono::milliseconds dial_again{100};
};

struct figures {
  std::uint64_t bytes_sent = 0;
  std::uint64_t bytes_received = 0;
  std::uint64_t envelopes_sent = 0;
  std::uint64_t envelopes_received = 0;
  std::uint64_t refused = 0; // items `send` did not take
  std::uint64_t lines_lost = 0;
  std::uint64_t queued = 0; // bytes, now
};

/// `send` and `set_*` from any thread, the rest as said. Stops its thread in the destructor.
class links {
public:
  /// Throws std::runtime_error when it cannot listen or a certificate does not fit.
  links(settings options, listener& hears);
  ~links();
  links(const links&) = delete;
  links& operator=(const links&) = delete;

  std::uint16_t port() const { return port_; }

  /// Further calls do nothing.
  void start();
  void stop();

  /// Reads the CA, the certificate and the key again, for new connections. On an error, which it returns, all three
  /// stay as they were.
  std::string renew_tls();

  /// Whether a node without a certificate may connect, to ask for one.
  void set_issues_certificates(bool does) { issues_certificates_ = does; }

  void set_self(const self& who);
  /// Closes the connections to nodes that are no longer listed, and dials new ones. A peer's new address does not end
  /// an open connection: it applies to the next one.
  void set_peers(std::vector<peer> peers);
  /// Opaque bytes for every handshake with a member; see listener::addresses_received.
  void set_addresses(std::string addresses);
  /// Nodes that were removed are told so when they knock.
  void set_removed(std::set<node_id> nodes);

  /// Closes the connections to this process of the node, and refuses further ones with `why`.
  void reject_process(node_id node, std::uint64_t incarnation, std::string why);
  /// Whether such a process still answers.
  bool has_rejected_process() const;

  /// Called on the links' thread; `error` is empty on success.
  using on_done = std::function<void(const std::string& error)>;
  /// Exchanges addresses with whichever member listens at `address`.
  void introduce(std::string address, std::chrono::milliseconds timeout, on_done done);
  /// Checks that the process with this disk answers at `address`. It need not be a member.
  void probe(std::string address, std::uint64_t disk, std::chrono::milliseconds timeout, on_done done);

  /// Hands an item over, encoded; false: there is no line, or too much waits for it. Items to one node keep their order.
  bool send(node_id to, std::string_view item);
  /// For what the other end must not miss: if it cannot be taken, the line is closed, and `opened` comes again.
  void send_or_break(node_id to, std::string_view item);
  /// To every node whose line is open, as `send_or_break`.
  void send_to_all(std::string_view item);

  bool is_open(node_id to) const;

  bool any_open() const { return open_lines_ > 0; }

  /// Whether the connections in both directions are open.
  bool is_connected(node_id node) const;
  /// The peers for which that holds, in ascending order.
  std::vector<node_id> connected() const;
  /// The peers whose connection to this node is open.
  std::set<node_id> inbound() const;
  /// All peers, in ascending order.
  std::vector<peer_state> peer_states() const;

  figures count() const;

  /// The nodes that are being refused, with the reasons, for operators.
  std::vector<std::string> turned_away() const;
  /// The names of connected peers to which a new connection has failed since `renew_tls`.
  std::vector<std::string> distrustful_peers() const;

private:
  class outgoing;
  class incoming;

  std::shared_ptr<outgoing> line_to(node_id to) const;
  void accept();
  void check_trust(const std::vector<peer_state>& peers);

  struct refusal {
    std::string why; // empty: welcome
    unwelcome is = unwelcome::no;
    bool is_misdirected = false; // from a member in good standing, which meant to reach another node or any node
  };

  struct rejection {
    std::uint64_t incarnation = 0;
    std::string why;
  };

  /// Empty: the process is not rejected. Call on the links' thread.
  std::string why_rejected(node_id node, std::uint64_t incarnation) const;
  refusal refuse(const proto::Hello& hello, const std::string& certified) const;
  /// The checks of `refuse` that concern the sender. Call with `lock_` held.
  refusal check_sender(const proto::Hello& hello, const std::string& certified) const;
  /// With this node's addresses.
  std::string hello_to(node_id to) const;

  void log_refusal(std::uint32_t node, const std::string& name, const std::string& why);
  void expire_refusals();
  void heard_from(node_id node, const std::shared_ptr<incoming>& line);
  void gone(node_id node, const incoming* line);

  settings options_;
  listener& hears_;
  std::shared_ptr<asio::ssl::context> tls_;
  std::atomic<bool> trusted_itself_{false}; // false is valid where each node has a CA of its own
  std::atomic<bool> issues_certificates_{false};
  asio::io_context context_{1};
  tcp::acceptor acceptor_{context_};
  asio::steady_timer accept_again_{context_};
  asio::steady_timer refusal_timer_{context_};
  asio::steady_timer trust_timer_{context_};
  std::uint16_t port_ = 0;
  std::thread thread_;
  std::atomic<bool> stopping_{false};

  mutable std::mutex lock_;
  self self_;
  std::vector<peer> peers_;
  std::set<node_id> removed_;
  std::map<node_id, rejection> rejected_; // only the links' thread writes it
  std::map<node_id, std::shared_ptr<outgoing>> out_;
  std::set<node_id> inbound_; // the keys of `in_`, for other threads
  std::string addresses_;
  refusal_log refusals_;
  std::set<std::string> distrustful_;

  std::map<node_id, std::shared_ptr<incoming>> in_; // links' thread only
  std::set<std::shared_ptr<incoming>> greeting_;    // links' thread only

  mutable std::atomic<std::uint64_t> bytes_sent_{0};
  std::atomic<std::uint64_t> bytes_received_{0};
  std::atomic<std::uint64_t> envelopes_sent_{0};
  std::atomic<std::uint64_t> envelopes_received_{0};
  std::atomic<std::uint64_t> refused_{0};
  std::atomic<std::uint64_t> lines_lost_{0};
  std::atomic<int> open_lines_{0};
};

/// Whether a process at `address` runs as that very node, from a copy of its folder. False if nobody answers in time. Blocks.
bool is_running_at(const std::string& address, const tls_files& tls, const self& who,
                   std::chrono::milliseconds timeout);

/// Asks the node at `address` to let us in; blocks for at most `timeout`. Returns a Joined; throws std::runtime_error that
/// says why not.
std::string ask_to_join(const std::string& address, std::shared_ptr<asio::ssl::context> tls, const std::string& hello,
                        std::chrono::milliseconds timeout);

/// host:port as an endpoint; throws std::runtime_error.
tcp::endpoint endpoint_from(const std::string& text);

} // namespace sluice::link
