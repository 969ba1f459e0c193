// cluster setup: prepares the configuration and the data folder of this machine's node, and starts its service.
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/configuration/folder.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cluster/cluster_text.hpp"
#include "sluicectl/cluster/config_editor.hpp"
#include "sluicectl/cluster/setup_commands.hpp"

#include <thread>

#include <unistd.h>

namespace sluice::ctl {

namespace {

namespace fs = std::filesystem;

constexpr std::uint16_t usual_peer_port = 7080;
constexpr std::uint16_t usual_http_port = 8080;
constexpr const char* usual_node_name = "node-1";
constexpr std::chrono::seconds start_timeout{120};

[[noreturn]] void refuse_setup(const std::string& why) {
  throw failure{exit_code::refused, why + "; nothing was changed"};
}

bool is_any_address(const std::string& host) {
  return host == "0.0.0.0" || host == "::";
}

bool is_loopback_host(const std::string& host) {
  return node_address{host, {}}.is_loopback();
}

fs::path data_folder_in(const config_editor& own, const setup_options& o) {
  if (own.value_of("role") == "gate")
    refuse_setup(o.config.string() + " describes a gate, which belongs to no cluster");
  if (own.value_of("data").empty())
    refuse_setup(o.config.string() + " must set `data`");
  return own.value_of("data");
}

/// Nothing outside the data folder changes until sluiced has accepted the new configuration.
class machine_setup {
public:
  machine_setup(const settings& s, const setup_options& o)
      : common_{s}, options_{o}, own_{o.config}, data_{data_folder_in(own_, o)}, stored_{data_} {
    is_package_ = o.config == package_config;
    if (is_package_ && ::geteuid() != 0)
      refuse_setup("run this command as root");
    owner_ = is_package_ ? service_user() : owner_of(data_);
    has_joined_ = fs::exists(data_ / "cluster.key");
    is_node_ = has_joined_ && configuration::read_file(join_marker()) != crypto::sha256_hex(o.token);
  }

  void run() {
    if (!options_.join.empty() && !names_authority(options_.token))
      refuse_setup(
          "the token is incomplete; copy all of it. A cluster with its own certificates needs the command that `cluster token` prints");
    if (!options_.join.empty() && is_node_)
      refuse_setup(
          data_.string() +
          " belongs to a node already. To let the machine join as a new one, stop the service and move that folder's content away");
    if (options_.join.empty() && !is_node_ && !own_.value_of("join").empty() && !fs::exists(stored_.proposal_file()))
      refuse_setup(
          "this machine has been in a cluster, but " + data_.string() +
          " is empty. Mount its disk; if that is lost, run `sluicectl cluster replace " + own_.value_of("name") +
          "` on another node. To start a separate cluster, delete the line `join` from " + options_.config.string());
    if (!own_.value_of("tls-cert").empty() && common_.url == settings{}.url && local_api().trust.name.empty())
      refuse_setup(
          "this node serves HTTPS; give the name in its certificate with --server-name, and a private CA with --ca");
    if (is_node_)
      check_running_cluster();
    auto first = choose_settings();
    describe_node();
    prepare_data_folder(first);
    if (!options_.join.empty())
      configuration::write_file(join_marker(), crypto::sha256_hex(options_.token));
    accept_configuration(first.has_value());
    if (is_package_ && has_systemd())
      start_service();
    else
      put_line(std::string{is_node_ ? "restart" : "start"} + " the node with: sluiced --config " +
               printable(options_.config.string()));
    fs::remove(join_marker());
  }

private:
  /// While it exists, the same command continues an interrupted join.
  fs::path join_marker() const { return options_.config.string() + ".joining"; }

  /// For this machine's node, with its own key if it has one.
  settings local_api() const {
    auto s = common_;
    auto listen = host_port_from(own_.value_of("listen"));
    if (listen && s.url == settings{}.url) {
      if (is_any_address(listen->host))
        listen->host = listen->host == "::" ? "::1" : "127.0.0.1";
      s.url = (own_.value_of("tls-cert").empty() ? "http://" : "https://") + listen->text();
    }
    if (own_.value_of("tls-cert") == stored_.certificate_file().string())
      s.trust = {stored_.authorities_file(), own_.value_of("name")};
    std::error_code ignored;
    for (const auto& file : {data_ / configuration::node_key_file, data_ / "admin.key"})
      if (s.key_file.empty() && fs::exists(file, ignored) &&
          (file.filename() != "admin.key" || find_admin_key(s, {}, {}).text.empty()))
        s.key_file = file;
    return s;
  }

  /// The node is restarted, which must not cost its cluster the majority. A stopped node is taken for a restored one.
  void check_running_cluster() {
    auto answer = admin_api{local_api()}.get_if_available("/admin/v1/cluster");
    if (!answer)
      return;
    for (auto cluster = await_settings(local_api(), 0, start_timeout); const auto& node : list_in(cluster, "nodes")) {
      if (text_in(node, "state") == "REMOVED" || text_in(node, "name") == text_in(cluster, "answeredBy"))
        continue;
      has_peers_ = true;
      if (!flag_in(node, "reachable") && held_by(cluster, text_in(node, "name")) > 0)
        refuse_setup("this node has to restart, but node " + text_in(node, "name") +
                     " cannot be reached; start that one first");
    }
  }

  /// Takes the shared options out of the node's own file. Returns the bundle to propose, if the cluster has none.
  std::optional<configuration::bundle> choose_settings() {
    auto id = stored_.next().empty() ? stored_.current() : stored_.next();
    bool is_first = options_.join.empty() && (id.empty() || fs::exists(stored_.proposal_file()));
    if (!is_first && (!options_.settings_file.empty() || !options_.authority_key.empty()))
      refuse_setup("the cluster has settings and a CA already; see `sluicectl cluster settings`");
    auto values = own_.shared_values(false);
    auto first = is_first ? std::optional{first_bundle(values)} : std::nullopt;
    auto shared = !is_first && is_node_ ? stored_.read(id) : configuration::values{};
    for (const auto& [name, value] : values) {
      bool is_equal = shared.contains(name) && shared[name] == value;
      if (is_first || is_equal || (!is_node_ && !configuration::may_differ(name)))
        own_.remove(name);
      else if (!configuration::may_differ(name))
        say("sluicectl: warning: " + name + " in " + options_.config.string() + " overrides the cluster's settings");
    }
    for (const char* name : {"cluster-ca", "cluster-cert", "cluster-key", "insecure-peers", "join-token"})
      own_.remove(name);
    return first;
  }

  configuration::bundle first_bundle(configuration::values values) const {
    auto earlier = configuration::bundle_from(configuration::read_file(stored_.proposal_file()).value_or(""));
    if (!options_.settings_file.empty()) {
      auto given = config_editor{options_.settings_file}.shared_values(true);
      given.merge(values);
      values = std::move(given);
    }
    if (earlier) // of a set-up that was not started
      values.merge(earlier->values);
    if (is_node_ && values.empty() && !own_.value_of("join").empty() && own_.value_of("cluster-ca").empty())
      refuse_setup("a snapshot or a clone has none of the cluster's settings; give them with --settings");
    if (auto why = configuration::complete(values, {}); !why.empty())
      refuse_setup(why);
    return {configuration::new_bundle_id(), std::move(values), {earlier ? earlier->signer() : first_authority()}};
  }

  crypto::authority first_authority() const {
    auto certificates = own_.value_of("cluster-ca");
    if (!options_.authority_key.empty() && certificates.empty())
      refuse_setup("--ca-key needs `cluster-ca` in " + options_.config.string());
    if (!options_.authority_key.empty())
      return crypto::read_authority(certificates, options_.authority_key, wall_now());
    if (is_node_ && !certificates.empty())
      refuse_setup("the other nodes trust " + certificates + ", so give that CA's key with --ca-key");
    if (has_peers_ || (is_node_ && !own_.value_of("insecure-peers").empty()))
      refuse_setup("the other nodes use no TLS; first give all of them certificates from `sluicectl cluster certs`");
    return crypto::new_authority(wall_now());
  }

  host_port peer_address() const {
    auto peer = host_port_from(options_.join);
    if (!options_.join.empty() && !peer)
      throw failure{exit_code::usage, "--join must be a host and a port, such as 10.0.0.11:7080"};
    auto listen = host_port_from(own_.value_of("peer-listen")).value_or(host_port{"::", 0});
    auto port = listen.port != 0 ? listen.port : usual_peer_port;
    if (const auto& given = options_.address; !given.empty())
      return host_port_from(given).value_or(
          host_port{given.starts_with('[') ? given.substr(1, given.size() - 2) : given, port});
    if (auto written = host_port_from(own_.value_of("peer-address")))
      return *written;
    return {!is_any_address(listen.host) ? listen.host : peer ? address_towards(*peer) : only_address(), port};
  }

  /// Sets the options that are the node's own. A node that exists keeps its name and its HTTP address.
  void describe_node() {
    auto name = own_.value_of("name").empty() ? usual_node_name : own_.value_of("name");
    if (is_node_ && !options_.name.empty() && options_.name != name)
      refuse_setup("this node is called '" + name + "', and cannot be renamed");
    if (!is_node_ && (!options_.name.empty() || name == usual_node_name))
      name = options_.name.empty() ? host_name() : options_.name;
    if (!is_valid_name(name))
      refuse_setup("'" + name + "' cannot be a node's name; give --name");
    own_.set("name", name);
    auto at = peer_address();
    auto any = is_loopback_host(at.host) ? at.host : at.host.find(':') != std::string::npos ? "::" : "0.0.0.0";
    if (own_.value_of("peer-listen").empty() || !options_.address.empty())
      own_.set("peer-listen", host_port{any, at.port}.text());
    if (own_.value_of("join") == own_.value_of("peer-address"))
      own_.remove("join");
    own_.set("peer-address", at.text());
    if (auto listen = own_.value_of("listen"); !is_node_ && (listen.empty() || listen == "127.0.0.1:8080"))
      own_.set("listen", host_port{any, usual_http_port}.text());
    if (auto listen = host_port_from(own_.value_of("listen"));
        listen && is_any_address(listen->host) && (own_.value_of("http-address").empty() || !options_.address.empty()))
      own_.set("http-address", host_port{at.host, listen->port}.text());
    // With `join`, an empty data folder starts no second cluster.
    if (!options_.join.empty() || own_.value_of("join").empty())
      own_.set("join", options_.join.empty() ? at.text() : options_.join);
    for (const auto& [option, value] : {std::pair{"zone", options_.zone}, {"role", options_.role}})
      if (!value.empty())
        own_.set(option, value);
  }

  void prepare_data_folder(const std::optional<configuration::bundle>& first) const {
    if (!is_node_) {
      if (is_package_ && has_systemd())
        control_service("stop"); // it may be trying to start on an empty disk
      fs::create_directories(data_);
      fs::permissions(data_, fs::perms::owner_all);
      if (::chown(data_.c_str(), owner_.user, owner_.group) != 0)
        refuse_setup("cannot give " + data_.string() + " to the node's user");
    }
    auto write = [&] {
      if (!has_joined_)
        fs::remove_all(stored_.path()); // of an earlier attempt
      if (!first)
        return;
      stored_.install(*first, own_.value_of("name"), wall_now());
      configuration::write_file(stored_.proposal_file(), to_text(*first));
    };
    if (!run_as(owner_, write))
      refuse_setup("cannot prepare " + data_.string());
  }

  /// sluiced checks the new file, and joins the cluster with it.
  void accept_configuration(bool is_first) const {
    auto draft = options_.config.string() + ".setup";
    configuration::write_file(draft, own_.text());
    auto original = owner_of(options_.config);
    fs::permissions(draft, fs::status(options_.config).permissions());
    std::vector<std::string> words{"--config", draft, "--exit-after-join"};
    if (own_.value_of("log-level").empty())
      words.insert(words.end(), {"--log-level", "error"});
    if (!options_.token.empty())
      words.insert(words.end(), {"--join-token", options_.token});
    if (::chown(draft.c_str(), original.user, original.group) == 0 &&
        run_as(owner_, [&] { become_sluiced(words, {}); }))
      return fs::rename(draft, options_.config);
    fs::remove(draft);
    if (is_first)
      run_as(owner_, [this] { fs::remove_all(stored_.path()); });
    throw failure{exit_code::refused, "node " + own_.value_of("name") +
                                          " is not set up, and its configuration is unchanged; "
                                          "correct that, and run the command again" +
                                          (is_node_ || options_.join.empty() ? "" : " (--name sets another name)")};
  }

  bool is_ready() const {
    try {
      bool has_key = fs::exists(data_ / configuration::node_key_file); // after a recovery, at first an invalid one
      admin_api api{local_api()};
      return api.try_get("/readyz").status == 200 &&
             (own_.value_of("role") == "bridge" || (has_key && api.try_get("/admin/v1/cluster").status == 200));
    } catch (const failure& why) {
      if (!why.is_temporary())
        throw;
      return false;
    }
  }

  void start_service() const {
    constexpr std::size_t members_wanted = 3;
    control_service("enable");
    control_service("restart");
    for (auto until = std::chrono::steady_clock::now() + start_timeout; !is_ready();
         std::this_thread::sleep_for(std::chrono::milliseconds{100}))
      if (!run_program({"systemctl", "--quiet", "is-active", "sluiced"})) {
        run_program({"journalctl", "--unit=sluiced", "--lines=5", "--output=cat", "--no-pager"});
        throw failure{exit_code::refused,
                      "the node is set up, but cannot start; remove the cause, and run the command again"};
      } else if (std::chrono::steady_clock::now() >= until)
        throw failure{exit_code::not_ready,
                      "the node is set up, but not ready yet; see `sluicectl status` and `journalctl -u sluiced`"};
    put_line("node " + own_.value_of("name") + " is ready, and serves buyers on " + own_.value_of("listen"));
    if (own_.value_of("role") == "bridge")
      return;
    admin_api api{local_api()};
    if (auto cluster = api.get("/admin/v1/cluster"); list_in(cluster.body, "nodes").size() > 1)
      return;
    put_line("\nInstall the package on two more machines, and run one of these on each, within an hour:\n");
    for (std::size_t member = 1; member < members_wanted; ++member) {
      auto token = text_in(api.send(verb::post, "/admin/v1/cluster/actions/join", "{}").body, "token");
      put_line("  " + printable(join_command(token, {own_.value_of("peer-address")}, {})));
    }
    put_line("\nFor further ones, run: sluicectl cluster token");
  }

  const settings& common_;
  const setup_options& options_;
  config_editor own_;
  fs::path data_;
  configuration::folder stored_;
  bool is_package_ = false;
  unix_user owner_;
  bool has_joined_ = false; // the data folder is that of a node
  bool is_node_ = false;    // and no interrupted run of this command has made it that
  bool has_peers_ = false;
};

} // namespace

void set_up_machine(const settings& s, const setup_options& options) {
  machine_setup{s, options}.run();
}

} // namespace sluice::ctl
