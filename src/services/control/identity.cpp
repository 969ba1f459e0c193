#include "services/control/identity.hpp"

#include "base/core/cluster_id.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/feature_level.hpp"
#include "formats/codec/message.hpp"
#include "platform/configuration/folder.hpp"
#include "platform/version/version.hpp"
#include "services/control/backup.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/incarnation.hpp"
#include "sluice/peer.pb.h"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <optional>
#include <sstream>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace sluice::control {

namespace {

/// Ends the start for a cause that an operator has to fix first.
[[noreturn]] void stop(const std::string& why) {
  throw start_failure{why};
}

std::optional<std::string> read_secret(const std::filesystem::path& file) {
  struct stat info {};

  if (::stat(file.c_str(), &info) != 0)
    return std::nullopt;
  if ((info.st_mode & 077) != 0)
    stop(file.string() + " is readable by other users; run: chmod 600 " + file.string());
  std::ifstream in{file};
  if (!in)
    stop("cannot read " + file.string() + ": " + std::strerror(errno) +
         "; change its owner to the user this node runs as");
  std::ostringstream text;
  text << in.rdbuf();
  auto content = text.str();
  while (!content.empty() && (content.back() == '\n' || content.back() == '\r' || content.back() == ' '))
    content.pop_back();
  return content;
}

} // namespace

void write_secret(const std::filesystem::path& file, const std::string& text) {
  try {
    configuration::write_file(file, text + "\n");
  } catch (const std::runtime_error& e) {
    stop(e.what());
  }
}

namespace {

std::string fact(storage::log_store& store, const char* name) {
  return store.get_fact(name).value_or(std::string{});
}

std::uint64_t number_fact(storage::log_store& store, const char* name, std::uint64_t otherwise) {
  auto text = store.get_fact(name);
  return text ? std::stoull(*text) : otherwise;
}

void read_seal_key(const std::filesystem::path& data, identity& id) {
  auto file = data / "cluster.key";
  if (auto text = read_secret(file)) {
    auto bytes = from_hex(*text);
    if (!bytes || bytes->size() != 32)
      stop(file.string() + " is damaged; copy it from another node, or restore it from your backup");
    id.seal_key = std::move(*bytes);
  } else if (id.founded || !id.founder) {
    stop(file.string() +
         " is missing; without it the signing keys cannot be read: restore it from your backup, or copy it from "
         "another node");
  } else {
    id.seal_key = new_seal_key();
    write_seal_key(data, id.seal_key);
  }
}

void read_admin_key(const std::filesystem::path& data, identity& id) {
  auto file = data / "admin.key";
  // Only the first founding needs the key. Later the file is there for sluicectl, and may belong to the operator.
  bool is_needed = id.founder && !id.founded;
  if (!is_needed && ::faccessat(AT_FDCWD, file.c_str(), R_OK, AT_EACCESS) != 0 && errno == EACCES) {
    logging::info("node.admin-key-unreadable path={}: this node does not need it", file.string());
  } else if (auto text = read_secret(file)) {
    id.admin_key = std::move(*text);
  } else if (is_needed) {
    id.admin_key = "slk_" + base32(crypto::random_bytes<25>());
    write_secret(file, id.admin_key);
  }
}

std::vector<link::peer> peers_from(const google::protobuf::RepeatedPtrField<proto::KnownNode>& nodes) {
  std::vector<link::peer> peers;
  for (const auto& n : nodes)
    peers.push_back({{n.node()}, n.name(), n.address(), n.disk()});
  return peers;
}

/// With `public_key`, only asks for a certificate.
proto::Joined ask_cluster(const cluster_options& settings, const identity& id, const std::string& peer_address,
                          const std::string& http_address, const std::string& public_key = {}) {
  domain::join_cluster request;
  request.token_hash = crypto::sha256_hex(settings.join_token);
  request.name = id.name;
  request.peer_address = peer_address;
  request.http_address = http_address;
  request.disk = id.disk;
  request.role = settings.bridge ? domain::node_role::bridge : domain::node_role::member;
  request.version = version::program_version();
  request.feature_level = domain::feature_level();
  proto::Hello hello;
  hello.set_protocol(1);
  hello.set_name(id.name);
  hello.set_join(codec::encode(request));
  hello.set_join_token(settings.join_token);
  hello.set_answers_probe(true); // see peer_network's constructor
  hello.set_public_key(public_key);
  proto::Joined joined;
  try {
    auto tls = public_key.empty() ? link::make_tls(settings.cluster_tls)
                                  : link::make_pinned_tls(settings.authority_fingerprint);
    auto bytes = link::ask_to_join(settings.join, tls, hello.SerializeAsString(), std::chrono::seconds{15});
    if (!joined.ParseFromString(bytes) ||
        (public_key.empty() ? joined.node() == 0 || joined.seal_key().size() != 32 : joined.certificate().empty()))
      throw start_failure{"the answer is invalid; check that --join is the peer address of a node"};
  } catch (const std::runtime_error& e) {
    bool is_other_cluster =
        !public_key.empty() && std::string_view{e.what()}.ends_with("certificate verify failed (SSL routines)");
    throw start_failure{
        "cannot join the cluster at " + settings.join + ": " +
        (is_other_cluster
             ? "its certificate is not from the CA that the token names, or this machine's clock is wrong. The token was not sent; create one on that cluster"
             : e.what()) +
        (std::string_view{e.what()}.ends_with("wrong version number (SSL routines)")
             ? "; give the peer port, usually 7080"
             : "")};
  }
  return joined;
}

/// Asks the cluster to admit this node and stores its answer. The fact "node" is written last, so that an interrupted
/// start asks again; the cluster gives the same answer to the same disk.
void join(storage::log_store& store, const cluster_options& settings, identity& id, const std::string& peer_address,
          const std::string& http_address) {
  auto joined = ask_cluster(settings, id, peer_address, http_address);
  write_seal_key(settings.data, joined.seal_key());
  auto shared = configuration::unseal_bundle(joined.seal_key(), joined.sealed_settings());
  if (shared)
    install_settings(settings.data, *shared, id.name);
  store.put_fact("partitions", std::to_string(joined.partitions()));
  store.put_fact("generation", std::to_string(joined.generation()));
  store.put_fact(clone_fact, joined.clone_of());
  remember_peers(store, peers_from(joined.nodes()));
  remember_cluster(store, joined.cluster(), joined.epoch());
  store.put_fact("node", std::to_string(joined.node()));
  logging::info("cluster.joined id={} node={} name={}", joined.cluster(), joined.node(), id.name);
  if (shared)
    throw restart_needed{};
}

/// The option decides only for a cluster of an earlier version, whose id has no mode.
bool is_test_cluster(storage::log_store& store, const identity& id, bool has_option) {
  auto inherited = load_inherited(store, id.founding_epoch);
  auto cluster = inherited && id.epoch < id.founding_epoch ? inherited->cluster
                 : id.cluster.empty()                      ? fact(store, first_id_fact)
                                                           : id.cluster;
  if (!id.clone_of.empty() || cluster.starts_with(test_cluster_prefix))
    return true;
  if (has_option && cluster.starts_with(live_cluster_prefix))
    stop("this cluster is live, which cannot be changed: start it without --test and SLUICE_TEST, or start a test "
         "cluster in an empty data folder");
  return has_option;
}

} // namespace

void install_settings(const std::filesystem::path& data, const configuration::bundle& shared, const std::string& name) {
  try {
    configuration::folder{data}.install(shared, name, wall_now());
  } catch (const std::runtime_error& e) {
    stop(e.what());
  }
}

void require_join_token(const cluster_options& settings) {
  if (settings.join_token.empty())
    throw start_failure{
        "cannot join the cluster at " + settings.join +
        ": --join-token is missing; `sluicectl cluster token` prints one on any node of the cluster. If this node "
        "belongs to it already, its data folder is missing: check --data, and whether the disk is mounted; a lost "
        "disk is replaced with `sluicectl cluster replace " +
        settings.name + "`"};
}

void request_certificate(storage::log_store& store, const cluster_options& settings) {
  identity id;
  id.name = settings.name;
  id.disk = disk_id(store);
  auto key = crypto::new_private_key();
  auto issued = ask_cluster(settings, id, {}, {}, crypto::public_key_of(key));
  configuration::folder{settings.data}.write_certificate(issued.authorities(), key + issued.certificate());
}

std::string too_old_for(std::uint32_t level) {
  if (level <= domain::feature_level())
    return {};
  return "the cluster uses feature level " + std::to_string(level) + ", but this version of sluiced supports only " +
         std::to_string(domain::feature_level()) + "; install a newer version";
}

std::uint64_t disk_id(storage::log_store& store) {
  if (!store.get_fact("disk")) {
    std::uint64_t disk = 0;
    crypto::fill_random(&disk, sizeof(disk));
    store.put_fact("disk", std::to_string(disk));
  }
  return number_fact(store, "disk", 0);
}

identity load_identity(storage::log_store& store, const cluster_options& settings, const std::string& peer_address,
                       const std::string& http_address) {
  if (auto why = too_old_for(static_cast<std::uint32_t>(number_fact(store, "feature-level", 0))); !why.empty())
    throw start_failure{why};
  identity id;
  id.name = settings.name;
  id.disk = disk_id(store);
  if (!store.get_fact("node"))
    store.put_fact("name", settings.name);
  else if (fact(store, "name") != settings.name)
    throw start_failure{"this data folder belongs to node '" + fact(store, "name") + "', not '" + settings.name +
                        "'; start it with --name " + fact(store, "name")};
  if (!store.get_fact("node") && !is_valid_name(settings.name)) // older folders may have other names
    throw start_failure{"--name must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -"};
  bool was_here = store.get_fact("partitions").has_value(); // without "node": a founder's folder, older than node ids
  if (!store.get_fact("node") && !was_here && !settings.join.empty())
    join(store, settings, id, peer_address, http_address);
  if (!store.get_fact("node") && (was_here || settings.join.empty())) {
    if (settings.bridge)
      throw start_failure{"a bridge holds no data, so it cannot be the first node; give it --join and --join-token"};
    if (!was_here) {
      store.put_fact(first_id_fact, new_cluster_id(settings.is_test));
      store.put_fact("partitions", std::to_string(settings.partitions));
    }
    store.put_fact("founder", "1");
    store.put_fact("node", "1");
  }
  if (was_here && !settings.join.empty() && settings.join != peer_address && store.get_fact("founder") &&
      fact(store, "peers").empty())
    logging::warn(
        "node.join-ignored join={}: this folder has founded a cluster already; to join another one, use an empty folder",
        settings.join);
  id.self = {static_cast<std::uint32_t>(number_fact(store, "node", 0))};
  id.partitions = static_cast<std::uint32_t>(number_fact(store, "partitions", 0));
  if (settings.partitions != cluster_options{}.partitions && settings.partitions != id.partitions)
    throw start_failure{"this cluster was founded with " + std::to_string(id.partitions) +
                        " partitions, which cannot be changed; start without --partitions"};
  id.generation = static_cast<std::uint32_t>(number_fact(store, "generation", 1));
  id.incarnation = new_incarnation(store, id.generation);
  id.founder = store.get_fact("founder").has_value();
  id.founding_epoch = static_cast<std::uint32_t>(number_fact(store, "founding-epoch", 1));
  id.looked_through = static_cast<std::uint32_t>(number_fact(store, "looked-through", 1));
  std::istringstream lost{fact(store, "lost")};
  for (partition_id partition; lost >> partition.value; lost.ignore()) // "3, 5"
    id.lost.push_back(partition);
  id.founded = store.get_fact("founded").has_value();
  id.cluster = fact(store, "cluster");
  id.clone_of = fact(store, clone_fact);
  id.epoch = static_cast<std::uint32_t>(number_fact(store, "epoch", 0));
  id.feature_level = static_cast<std::uint32_t>(number_fact(store, "feature-level", 0));
  id.is_test = is_test_cluster(store, id, settings.is_test);
  proto::Joined known;
  if (known.ParseFromString(fact(store, "peers")))
    id.peers = peers_from(known.nodes());
  read_seal_key(settings.data, id);
  read_admin_key(settings.data, id);
  return id;
}

void found_restored(storage::log_store& store, const std::string& name, std::uint32_t partitions, std::uint32_t epoch) {
  std::uint64_t disk = 0;
  crypto::fill_random(&disk, sizeof(disk));
  store.put_fact("disk", std::to_string(disk));
  store.put_fact("name", name);
  store.put_fact("partitions", std::to_string(partitions));
  store.put_fact("founding-epoch", std::to_string(epoch));
  store.put_fact("founder", "1");
  store.put_fact("node", "1");
}

std::string new_cluster_id(bool is_test) {
  return std::string{is_test ? test_cluster_prefix : live_cluster_prefix} + hex(crypto::random_bytes<6>());
}

std::string successor_id(const std::string& former, bool is_clone) {
  bool is_test = is_clone || former.starts_with(test_cluster_prefix);
  return is_test || former.starts_with(live_cluster_prefix) ? new_cluster_id(is_test)
                                                            : "sluice-" + hex(crypto::random_bytes<6>());
}

void check_purpose(restore_purpose purpose, const std::string& former) {
  if (purpose == restore_purpose::unstated && !former.starts_with(test_cluster_prefix))
    throw std::runtime_error{
        "this is the backup of a live cluster. For a drill, add --clone. If the original is gone for good, add "
        "--take-over: the new cluster then charges, refunds and mails its buyers"};
}

void remember_inherited(storage::log_store& store, std::uint32_t epoch, const inherited_founding& founding) {
  store.put_fact("inherited-epoch", std::to_string(epoch));
  store.put_fact("inherited-cluster", founding.cluster);
  store.put_fact("inherited-keys", founding.wrapped_keys);
  store.put_fact("restored-to-end", founding.is_to_end ? "1" : "");
  store.put_fact("predecessor", founding.predecessor);
  store.put_fact("inherited-index", std::to_string(founding.catalogue_index));
  store.put_fact("heartbeats-seen", std::to_string(founding.heartbeats_seen));
  store.put_fact("restored-until", std::to_string(to_ms(founding.reached)));
}

std::optional<inherited_founding> load_inherited(storage::log_store& store, std::uint32_t epoch) {
  if (number_fact(store, "inherited-epoch", 0) != epoch)
    return std::nullopt;
  return inherited_founding{fact(store, "inherited-cluster"),
                            fact(store, "inherited-keys"),
                            !fact(store, "restored-to-end").empty(),
                            fact(store, "predecessor"),
                            number_fact(store, "inherited-index", 0),
                            number_fact(store, "heartbeats-seen", 0),
                            wall_time_from_ms(static_cast<std::int64_t>(number_fact(store, "restored-until", 0)))};
}

std::string new_seal_key() {
  auto bytes = crypto::random_bytes<32>();
  return {bytes.begin(), bytes.end()};
}

void write_seal_key(const std::filesystem::path& data, const std::string& key) {
  write_secret(data / "cluster.key", hex(std::span{reinterpret_cast<const std::uint8_t*>(key.data()), key.size()}));
}

std::string left_fact(partition_id partition) {
  return "left-" + std::to_string(partition.value);
}

void remember_cluster(storage::log_store& store, const std::string& cluster, std::uint32_t epoch) {
  store.put_fact("cluster", cluster);
  store.put_fact("epoch", std::to_string(epoch));
  store.put_fact("founded", "1");
}

void remember_feature_level(storage::log_store& store, std::uint32_t level) {
  store.put_fact("feature-level", std::to_string(level));
}

void remember_peers(storage::log_store& store, const std::vector<link::peer>& peers) {
  proto::Joined known;
  for (const auto& p : peers) {
    auto& n = *known.add_nodes();
    n.set_node(p.node.value);
    n.set_name(p.name);
    n.set_address(p.address);
    n.set_disk(p.disk);
  }
  store.put_fact("peers", known.SerializeAsString());
}

} // namespace sluice::control
