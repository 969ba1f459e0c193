// onsale: the whole opening of a sale on a cluster, during which nodes are killed.
#include "domain/model/queue/lot_table.hpp"
#include "sluice-bench/fixtures/local_cluster.hpp"
#include "sluice-bench/load/answer.hpp"
#include "sluice-bench/scenarios/onsale_crowd.hpp"
#include "sluice-bench/scenarios/onsale_guests.hpp"
#include "sluice-bench/scenarios/onsale_network.hpp"
#include "sluice-bench/scenarios/onsale_probe.hpp"
#include "sluice-bench/scenarios/onsale_report.hpp"
#include "sluice-bench/scenarios/scenarios.hpp"
#include "sluice-bench/scenarios/stages.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <map>
#include <numeric>
#include <thread>

#include <sys/resource.h>
#include <unistd.h>

namespace sluice::bench::onsale {

namespace {

using namespace std::chrono_literals;

struct settings {
  options all;
  std::size_t people = 100'000;
  std::uint64_t seats = 50'000;
  double join_seconds = 60;
  double sale_seconds = 120;
  double think_seconds = 1;
  double wait_seconds = 0;
  double limit_seconds = 0; // 0: follows from the other times
  double watching = 0.1;
  double leaving = 0.05;
  bool has_tls = false;
  bool has_cdn = false;
  bool has_raffle = false;
  std::string kill_when = "sale";
  bool spares_nodes = false;
  std::filesystem::path guest_folder;
  std::size_t bridges = 0; // 0: as many as the descriptor limit needs
  std::size_t clients = 0; // likewise
};

/// The number of processes that hold so many connections within the descriptor limit.
std::size_t processes_for(double connections) {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  auto limit = static_cast<double>(std::min<rlim_t>(files.rlim_max, 50'000));
  auto usable = 0.95 * std::max(limit - 1'536, limit / 2); // a node keeps a reserve; the load is not quite even
  return static_cast<std::size_t>(std::ceil(connections / usable));
}

/// Sets the numbers of clients and bridges that the command line has left open.
void choose_processes(settings& s) {
  auto connections = static_cast<double>(s.people) * (1.02 + s.watching);
  if (s.has_cdn) { // only the first to join and the front of the queue have streams
    auto admissions_per_second = static_cast<double>(s.seats) / party_size / s.sale_seconds;
    connections = std::min(connections, 6'000 + admissions_per_second * 30);
  }
  auto processes = processes_for(connections);
  if (s.clients == 0)
    s.clients = std::max<std::size_t>(processes, s.has_cdn ? 4 : 1);
  if (s.bridges == 0 && (!s.has_cdn || processes > 2)) // two members stay, and one bridge is killed
    s.bridges = std::max<std::size_t>(processes, 2) - 1;
  if (local_cluster::members + s.bridges > nodes_max)
    throw std::runtime_error{"the limit on open files is too low for so many people; raise it (ulimit -Hn)"};
}

/// Creates the event, and returns the part of the plan that concerns it.
crowd_plan put_on_sale(const settings& s, local_cluster& cluster) {
  crowd_plan plan;
  event_wish wish;
  wish.id = plan.event = "onsale";
  set_seats(wish, s.seats);
  plan.seats = std::uint64_t{wish.blocks} * wish.rows * wish.seats_per_row;
  plan.claim_window = std::chrono::seconds{wish.claim_window_seconds};
  wish.limit_per_user = 4;
  wish.batch_ms = 100;
  wish.raffle = plan.has_raffle = s.has_raffle;
  if (s.people > 2'000'000)
    plan.awake = 200'000;
  // However slow the purchases are, admissions cannot empty the queue before the nodes are killed.
  if (!s.spares_nodes)
    wish.max_active_users = static_cast<std::uint32_t>(plan.seats / party_size);
  // While people join, the queue moves so slowly that nearly all of them wait at once, and nine tenths of the seats stay.
  auto minutes = std::max(s.join_seconds + s.wait_seconds, 1.0) / 60;
  auto by_seats = static_cast<std::size_t>(static_cast<double>(plan.seats) / party_size / 10 / minutes);
  wish.users_per_minute =
      static_cast<std::uint32_t>(std::max<std::size_t>(60, std::min(s.people * 6 / 1'000, by_seats)));
  make_event(cluster.admin(), wish);
  return plan;
}

/// Creates events until one is in the same partition, and returns its id.
std::string neighbour_of(const std::string& event, plain_client& admin) {
  auto partition_of = [&](const std::string& id) {
    return number_field(admin.must("GET", "/admin/v1/events/" + id + "/place").body, "partition");
  };
  for (int n = 1;; ++n) {
    event_wish wish{.id = "neighbour-" + std::to_string(n), .area_capacity = 1, .users_per_minute = 1};
    make_event(admin, wish);
    if (partition_of(wish.id) == partition_of(event))
      return wish.id;
  }
}

double in_seconds(nanoseconds t) {
  return std::chrono::duration<double>(t).count();
}

/// The time in which the cores were busy since the machine started.
double machine_cpu_seconds() {
  std::ifstream stat{"/proc/stat"};
  std::string label;
  std::array<double, 8> ticks{}; // user, nice, system, idle, iowait, irq, softirq, steal
  stat >> label;
  for (auto& t : ticks)
    stat >> t;
  return (std::accumulate(ticks.begin(), ticks.end(), 0.0) - ticks[3] - ticks[4]) /
         static_cast<double>(sysconf(_SC_CLK_TCK));
}

class sale_run {
public:
  sale_run(const settings& s, local_cluster& cluster, crowd_plan plan)
      : s_{s}, report_{"onsale", s.all.json_file}, book_{s.people, s.clients}, run_{book_.run()}, cluster_{cluster},
        plan_{std::move(plan)}, guests_{s.guest_folder}, node_cpu_(cluster_.size()), last_figures_(cluster_.size()) {}

  int run() {
    prepare();
    bool is_complete =
        invite_guests() && join() && measure_waiting() && draw() && broadcast() && sell() && await_last_turns();
    report_cpu();
    report_pause("pauseInSale");
    run_.is_over = true;
    for (auto& client : clients_)
      if (client.wait(30s) != 0)
        report_.set_failed("a client process failed");
    for (std::size_t i = 0; i < cluster_.size(); ++i)
      if (!run_.is_killed[i] && !cluster_.process(i).running())
        report_.set_failed("a node stopped by itself; --keep-folder keeps its log");
    report_crowd(report_, book_, s_.has_cdn);
    verify();
    report_pause("pauseInChecks");
    report_memory();
    if (probe_ && probe_->failures() > 0)
      report_.set_failed(std::to_string(probe_->failures()) + " joins of a second event were refused");
    if (is_complete) // otherwise some responses were under way
      compare_with_cluster();
    return report_.finish();
  }

private:
  void prepare() {
    cluster_.await_everywhere("/api/v1/events/" + plan_.event + "/availability");
    neighbour_ = neighbour_of(plan_.event, cluster_.admin());
    check_page();
    auto hall = plain_client{cluster_.address(0)}.must("GET", "/api/v1/events/" + plan_.event + "/plan/state");
    plan_.hall_tag = text_field(hall.body, "plan");
    for (std::size_t i = 0; i < cluster_.size(); ++i)
      plan_.nodes.push_back(cluster_.address(i).at);
    plan_.has_tls = s_.has_tls;
    plan_.has_cdn = s_.has_cdn;
    plan_.join_window = options::in_nanoseconds(s_.join_seconds);
    plan_.think = options::in_nanoseconds(s_.think_seconds);
    plan_.watching = s_.watching;
    plan_.leaving = s_.leaving;
    report_.add("people", static_cast<double>(s_.people), "");
    report_.add("tls", s_.has_tls ? "on" : "off");
    report_.add("cdn", s_.has_cdn ? "assumed" : "none");
    if (s_.has_cdn)
      report_.add("cdnModel",
                  "each client process is an edge: it leaves out cache hits, sends misses, and pools up to " +
                      std::to_string(edge_pool_size) + " connections to each node; each stream has its own");
    report_.add("killed", s_.spares_nodes ? "none" : s_.bridges > 0 ? "a bridge and the leader" : "the leader");
    report_.add("bridges", static_cast<double>(s_.bridges), "");
    report_.add("clientProcesses", static_cast<double>(s_.clients), "");
  }

  /// Finds the purchase bundle, and reports how long a shared cache may keep each file.
  void check_page() {
    plain_client browser{cluster_.address(0)};
    auto page = browser.must("GET", "/").body;
    auto at = page.find("pages/purchase-");
    if (at == std::string::npos)
      throw std::runtime_error{"the node's page names no purchase bundle"};
    plan_.bundle = "/" + page.substr(at, page.find(".json", at) + 5 - at);
    const std::map<std::string, std::string> files{{"page", "/"},
                                                   {"icon", "/pages/icon.svg"},
                                                   {"bundle", plan_.bundle},
                                                   {"messages", "/pages/messages.queue.ko.json"}};
    for (const auto& [name, path] : files) {
      auto file = browser.must("GET", path, {}, "Accept-Encoding: gzip, deflate, br");
      auto caching = file.header("Cache-Control");
      report_.add(name + "Bytes", static_cast<double>(file.body.size()), "B");
      report_.add(name + "CacheControl", caching);
      bool is_private = caching.find("private") != std::string::npos || caching.find("no-store") != std::string::npos;
      if (is_private || file.header("ETag").empty() || !file.header("Set-Cookie").empty())
        report_.set_failed("a shared cache cannot store " + path);
      if (file.header("Content-Encoding").empty() || file.header("Vary") != "Accept-Encoding")
        report_.set_failed(path + " is not compressed, or lacks Vary: Accept-Encoding");
    }
  }

  /// False, and the run has failed, if the time limit comes first or a client process ends.
  template <class Condition>
  bool await(const std::string& what, Condition is_done) {
    for (; !is_done(); std::this_thread::sleep_for(10ms)) {
      auto now = clock::now();
      auto has_ended = [](child_process& client) { return !client.running(); };
      if (in_seconds(now - plan_.begin) > s_.limit_seconds ||
          std::any_of(clients_.begin(), clients_.end(), has_ended)) {
        report_.set_failed("the run ended before " + what + "; see --time-limit");
        return false;
      }
      peak_streams_ = std::max(peak_streams_, run_.streams.load());
      if (now - said_ >= 10s) {
        said_ = now;
        report_.say("  " + grouped(in_seconds(now - plan_.begin)) +
                    " s: " + grouped(static_cast<double>(run_.streams)) + " streams, " +
                    grouped(static_cast<double>(run_.far_back)) + " far back, " +
                    grouped(static_cast<double>(run_.sold)) + " seats sold");
      }
    }
    return true;
  }

  double bridge_memory() {
    double bytes = 0;
    for (auto i = local_cluster::members; i < cluster_.size(); ++i)
      bytes += static_cast<double>(look_at(cluster_.process(i).pid()).resident_bytes);
    return bytes;
  }

  bool invite_guests() {
    guests_.invite(plan_, cluster_.admin_key_file());
    said_ = plan_.begin = clock::now();
    return await("the guests were ready", [&] { return guests_.allow("join"); });
  }

  /// Arrivals stop until the guests have joined, and then go on at the same rate. A browser on a busy machine can take
  /// longer to join than all the people who get seats.
  bool pause_for_guests() {
    if (!await("the guests had joined", [&] { return guests_.allow("continue"); }))
      return false;
    auto began = s_.join_seconds * ahead_of_guests / static_cast<double>(s_.people);
    auto pause = std::max(in_seconds(clock::now() - plan_.begin) - began, 0.0);
    run_.guest_pause = options::in_nanoseconds(pause).count();
    report_.add("guestPauseSeconds", pause, "s");
    return true;
  }

  bool join() {
    bool pauses = !s_.guest_folder.empty() && s_.people > ahead_of_guests;
    run_.guest_pause = pauses ? -1 : 0;
    auto memory_before = bridge_memory();
    for (std::size_t i = 0; i < cluster_.size(); ++i)
      node_cpu_[i] = look_at(cluster_.process(i).pid()).cpu_seconds;
    machine_cpu_ = machine_cpu_seconds();
    said_ = plan_.begin = clock::now();
    for (std::size_t i = 0; i < s_.clients; ++i)
      clients_.push_back(child_process::forked([&] { run_crowd(plan_, book_, i); }));
    std::vector<target> members;
    for (std::size_t i = 0; i < local_cluster::members; ++i)
      members.push_back(cluster_.address(i));
    probe_.emplace(std::move(members), neighbour_); // only now, since a thread must not run during `fork`
    if (pauses && !pause_for_guests())
      return false;
    if (!await("half had joined", [&] { return run_.settled >= s_.people / 2; }))
      return false;
    kill_leader("joins");
    if (!await("everybody had joined", [&] { return run_.settled == s_.people; }))
      return false;
    report_pause("pauseInJoins");
    report_.add("joinSeconds", in_seconds(clock::now() - plan_.begin), "s");
    report_.add("requestsUntilPosition", static_cast<double>(run_.visit_requests), "");
    report_.add("bytesUntilPosition", static_cast<double>(run_.visit_bytes), "B");
    double connections = 0;
    double on_bridges = 0;
    for (std::size_t i = 0; i < cluster_.size(); ++i) {
      connections += static_cast<double>(run_.connections[i]);
      on_bridges += i < local_cluster::members ? 0 : static_cast<double>(run_.connections[i]);
    }
    report_.add("farBack", static_cast<double>(run_.far_back), "");
    report_.add("connections", connections, "");
    // Bridges store nothing, so all their growth counts as the cost of connections. The kernel's sockets are not in it.
    report_.add("bytesPerConnection", (bridge_memory() - memory_before) / std::max(on_bridges, 1.0), "B");
    return true;
  }

  /// Counts all that the nodes do meanwhile, including the front's streams and the few purchases of the slow queue.
  bool measure_waiting() {
    if (s_.wait_seconds == 0)
      return true;
    std::vector<pid_t> nodes(cluster_.size());
    for (std::size_t i = 0; i < nodes.size(); ++i)
      nodes[i] = cluster_.process(i).pid();
    auto began = clock::now();
    auto cpu = cpu_seconds_of(nodes);
    auto reads = run_.entry_reads.load();
    auto sold = run_.sold.load();
    if (!await("the wait was over", [&] { return in_seconds(clock::now() - began) >= s_.wait_seconds; }))
      return false;
    auto taken = in_seconds(clock::now() - began);
    report_.add("waitingCores", (cpu_seconds_of(nodes) - cpu) / taken, "");
    report_.add("waitingReadsPerSecond", static_cast<double>(run_.entry_reads - reads) / taken, "");
    report_.add("waitingStreams", static_cast<double>(run_.streams), "");
    report_.add("waitingSeatsSold", static_cast<double>(run_.sold - sold), "");
    return true;
  }

  /// Opens the sale by hand, which closes the raffle's entry.
  bool draw() {
    if (!s_.has_raffle)
      return true;
    auto path = "/api/v1/events/" + plan_.event;
    auto began = clock::now();
    cluster_.admin().must("POST", "/admin/v1/events/" + plan_.event + "/actions/open", "{}");
    if (!await("the draw was in the log",
               [&] { return !text_field(cluster_.admin().get(path + "/order").body, "seed").empty(); }))
      return false;
    kill_leader("draw");
    std::string seed;
    auto has_ended = [&] {
      return !(seed = text_field(cluster_.admin().get(path + "/progress").body, "seed")).empty();
    };
    if (!await("the draw had ended", has_ended))
      return false;
    auto ended = clock::now();
    report_.add("drawSeconds", in_seconds(ended - began), "s");
    report_pause("pauseInDraw");
    note_drawn_numbers(seed);
    run_.draw_ended = nanoseconds{ended.time_since_epoch()}.count();
    return await("everybody knew of the draw", [&] { return run_.placed == s_.people; });
  }

  void note_drawn_numbers(const std::string& seed) {
    auto last = static_cast<std::uint32_t>(s_.people);
    std::vector<ticket_number> entrants(last);
    for (std::uint32_t n = 0; n < last; ++n)
      entrants[n] = {n + 1};
    std::vector<std::uint32_t> drawn(last + 1);
    for (auto former : domain::order_of(seed, {last}, std::move(entrants)))
      drawn[former.value] = ++last;
    for (auto& p : book_.people.all())
      p.drawn = drawn.at(p.ticket);
  }

  bool broadcast() {
    run_.notice_sent = nanoseconds{clock::now().time_since_epoch()}.count();
    cluster_.admin().must("POST", "/admin/v1/events/" + plan_.event + "/actions/message",
                          R"({"message":"Admissions are about to speed up."})");
    return await("the notice had reached everybody", [&] { return run_.informed == s_.people; });
  }

  bool sell() {
    if (!await("the guests allowed the sale", [&] { return guests_.allow("sell"); }))
      return false;
    auto per_minute = std::ceil(static_cast<double>(plan_.seats) / party_size * 60 / s_.sale_seconds);
    auto began = clock::now();
    cluster_.admin().must("PATCH", "/admin/v1/events/" + plan_.event + "/admission",
                          R"({"usersPerMinute":)" + std::to_string(static_cast<std::uint64_t>(per_minute)) + "}");
    if (!await("a quarter was sold", [&] { return run_.sold >= plan_.seats / 4; }))
      return false;
    if (s_.bridges > 0)
      kill("connectionsOfKilledBridge", cluster_.size() - 1);
    else
      report_.add("connectionsOfKilledBridge", 0.0, "");
    if (!await("half was sold", [&] { return run_.sold >= plan_.seats / 2; }))
      return false;
    kill_leader("sale");
    if (!await("everything was sold", [&] { return guests_.have_finished() && seats_sold() >= plan_.seats; }))
      return false;
    report_.add("saleSeconds", in_seconds(clock::now() - began), "s");
    return await("everybody had reconnected", [&] { return run_.recovering == 0; });
  }

  std::uint64_t seats_sold() const { return run_.sold + guests_.seats().size(); }

  /// Waits for everybody in front of the last buyer, so that a turn of which nobody learns fails the run.
  bool await_last_turns() {
    auto people = book_.people.all();
    std::uint64_t last = 0;
    for (const auto& p : people)
      if (!p.seats[0].view().empty())
        last = std::max(last, p.turn());
    auto next = people.begin();
    return await("everybody had taken their turn", [&] {
      next = std::find_if(next, people.end(), [&](const auto& p) { return p.turn() <= last && !p.is_gone; });
      return next == people.end();
    });
  }

  /// For a killed node, those just before the kill.
  const process_figures& figures_of(std::size_t node) {
    if (!run_.is_killed[node])
      last_figures_[node] = look_at(cluster_.process(node).pid());
    return last_figures_[node];
  }

  void kill(const std::string& figure, std::size_t node) {
    if (s_.spares_nodes)
      return;
    report_.add(figure, static_cast<double>(run_.connections[node]), "");
    last_figures_[node] = look_at(cluster_.process(node).pid());
    run_.is_killed[node] = true;
    cluster_.kill(node);
  }

  void kill_leader(std::string_view now) {
    if (s_.kill_when == now)
      kill("connectionsOfKilledLeader", cluster_.leader_of(plan_.event));
  }

  void report_pause(const std::string& figure) {
    if (probe_)
      report_.add(figure, probe_->take_slowest(), "s");
  }

  void report_cpu() {
    report_.add("restingPages", static_cast<double>(run_.resting), "");
    report_.add("runSeconds", in_seconds(clock::now() - plan_.begin), "s");
    report_.add("peakStreams", static_cast<double>(std::max(peak_streams_, run_.streams.load())), "");
    double members = 0;
    double bridges = 0;
    double clients = 0;
    for (std::size_t i = 0; i < cluster_.size(); ++i)
      (i < local_cluster::members ? members : bridges) += figures_of(i).cpu_seconds - node_cpu_[i];
    for (const auto& client : clients_)
      clients += look_at(client.pid()).cpu_seconds;
    report_.add("memberCpuSeconds", members, "s");
    report_.add("bridgeCpuSeconds", bridges, "s");
    auto provider = look_at(cluster_.provider()).cpu_seconds;
    report_.add("providerCpuSeconds", provider, "s");
    report_.add("clientCpuSeconds", clients, "s");
    // Much of it means that other programs disturbed the run.
    auto others = machine_cpu_seconds() - machine_cpu_ - members - bridges - provider - clients;
    report_.add("otherCpuSeconds", std::max(others, 0.0), "s");
  }

  void report_memory() {
    for (std::size_t i = 0; i < cluster_.size(); ++i)
      report_.add("peakResidentBytes of " + cluster_.name(i), static_cast<double>(figures_of(i).resident_bytes_max),
                  "B");
  }

  void verify() {
    plain_client patient{cluster_.address(cluster_.leader_of(plan_.event)), 10min};
    patient.set_key(read_key(cluster_.admin_key_file()));
    auto check = [&](const std::string& name) {
      auto began = clock::now();
      auto found = patient.must("GET", "/admin/v1/events/" + plan_.event + "/" + name).json();
      report_.add(name + "Seconds", in_seconds(clock::now() - began), "s");
      return found;
    };
    check("fairness");
    proof_ = check("verify");
    report_.add("verify", proof_.find("ok")->boolean ? "ok" : "NOT OK");
    if (!proof_.find("ok")->boolean)
      report_.set_failed("verify found a fault in the sale");
  }

  void compare_with_cluster() {
    auto& admin = cluster_.admin();
    std::vector<std::string> confirmed;
    for (const auto& block : proof_.find("blocks")->items) {
      auto seats = admin.must("GET", "/api/v1/events/" + plan_.event + "/blocks/" + block.find("id")->text).json();
      for (const auto& seat : seats.find("seats")->items)
        if (seat.find("status")->text == "CONFIRMED")
          confirmed.push_back(seat.find("id")->text);
    }
    auto people = book_.people.all();
    auto joined =
        guests_.joins() + std::count_if(people.begin(), people.end(), [](const auto& p) { return p.ticket != 0; });
    auto left = std::count_if(people.begin(), people.end(), [](const auto& p) { return p.has_left; });
    report_.add("joined", static_cast<double>(joined), "");
    report_.add("left", static_cast<double>(left), "");
    report_.add("seatsSold", static_cast<double>(seats_sold()), "");
    auto found = contradictions(people, std::move(confirmed), guests_.seats());
    if (auto logged = proof_.find("joined")->integer; logged != joined)
      found.push_back("joins in the log: " + std::to_string(logged) + ", acknowledged: " + std::to_string(joined));
    report_.add("contradictions", static_cast<double>(found.size()), "");
    for (const auto& what : found)
      report_.set_failed(what);
  }

  const settings& s_;
  report report_;
  ledger book_;
  progress& run_;
  local_cluster& cluster_;
  crowd_plan plan_;
  guests guests_;
  std::vector<child_process> clients_;
  std::vector<double> node_cpu_; // before the run
  std::vector<process_figures> last_figures_;
  std::int64_t peak_streams_ = 0;
  double machine_cpu_ = 0; // before the run
  time_point said_;
  std::string neighbour_; // an event in the same partition
  std::optional<pause_probe> probe_;
  json::document proof_; // the response of `verify`
};

int run_sale(settings s) {
  if (s.guest_folder.empty() &&
      static_cast<double>(s.people) * (1 - s.leaving) * party_size < static_cast<double>(s.seats))
    throw std::runtime_error{"too few people to sell out: each buys two seats. Raise --people or lower --seats"};
  if (s.kill_when == "draw" && !s.has_raffle)
    throw std::runtime_error{"--kill-during draw needs --raffle"};
  if (s.has_raffle && !s.guest_folder.empty())
    throw std::runtime_error{"--raffle cannot be combined with --guests"};
  if (s.limit_seconds == 0)
    s.limit_seconds = s.join_seconds + s.wait_seconds + s.sale_seconds + 720;
  if (s.has_cdn)
    s.all.node_words.insert(s.all.node_words.end(), {"--trusted-proxy", edge_addresses});
  local_cluster cluster{s.all, s.has_tls};
  auto plan = put_on_sale(s, cluster);
  choose_processes(s);
  for (std::size_t i = 0; i < s.bridges; ++i)
    cluster.add_bridge();
  return sale_run{s, cluster, std::move(plan)}.run();
}

} // namespace

} // namespace sluice::bench::onsale

namespace sluice::bench {

void add_onsale(CLI::App& app, chosen_run& chosen) {
  auto* sub = app.add_subcommand("onsale", "a crowd waits and buys out a hall on a cluster that loses nodes");
  auto s = std::make_shared<onsale::settings>();
  add_run_options(*sub, s->all);
  auto add = [&](const char* name, auto& value, double least, double most, const char* help) {
    sub->add_option(name, value, help)->capture_default_str()->check(CLI::Range(least, most));
  };
  add("--people", s->people, 20, 16e6, "people who join; each buyer takes two seats");
  add("--seats", s->seats, 40, 2e5, "seats of the event, rounded up to whole rows");
  add("--join-seconds", s->join_seconds, 0, 3'600, "time within which everybody arrives");
  add("--wait-seconds", s->wait_seconds, 0, 3'600, "time after the last join in which the cost of waiting is measured");
  add("--sale-seconds", s->sale_seconds, 0.1, 3'600, "time in which enough people are admitted to sell out");
  add("--think-seconds", s->think_seconds, 0, 60, "a buyer's pause before choosing seats, and before paying");
  add("--watching", s->watching, 0, 1, "share of people whose page stays visible, and thus polls more often");
  add("--leaving", s->leaving, 0, 0.9, "share of people who leave the queue during the sale");
  add("--bridges", s->bridges, 0, 61,
      "bridge processes; 0: as many as the limit on open files needs, with --cdn usually none");
  add("--clients", s->clients, 0, 200, "client processes; 0: as many as the limit on open files needs");
  add("--time-limit", s->limit_seconds, 0, 20'000,
      "seconds from the first arrival after which the run fails; 0: 720 more than joining, waiting and selling");
  sub->add_flag("--tls", s->has_tls, "use TLS to the nodes and between them");
  sub->add_flag("--cdn", s->has_cdn, "act as a CDN: leave out cache hits, and pool the connections to the nodes");
  sub->add_flag("--raffle", s->has_raffle, "everybody joins a pre-queue, and then the order is drawn");
  sub->add_option("--kill-during", s->kill_when, "when the leader is killed")
      ->capture_default_str()
      ->check(CLI::IsMember({"joins", "draw", "sale"}));
  sub->add_flag("--no-kills", s->spares_nodes, "kill no node");
  sub->add_option("--guests", s->guest_folder, "an empty folder through which another program adds buyers of its own")
      ->check(CLI::ExistingDirectory);
  sub->callback([s, &chosen] { chosen = [s] { return onsale::run_sale(*s); }; });
}

} // namespace sluice::bench
