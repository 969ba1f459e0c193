// status, verify, fairness and audit.
#include "base/core/text/percent_encoding.hpp"
#include "platform/diagnosis/finding_json.hpp"
#include "sluicectl/cli/commands.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cluster/client_commands.hpp"
#include "sluicectl/events/event_series.hpp"
#include "sluicectl/feed/feed_commands.hpp"

#include <algorithm>
#include <thread>

namespace sluice::ctl {

namespace {

/// What /readyz answered. Not ready without reasons: no answer at all.
struct readiness {
  bool ready = false;
  std::vector<std::string> reasons;
  std::vector<std::string> warnings;
  diagnosis::findings findings;
};

readiness ask_ready(admin_api& api) {
  auto a = api.try_get("/readyz");
  readiness r;
  if (a.status != 200 && a.status != 503)
    throw failure{exit_code::refused, api.address().text() + " answered " + std::to_string(a.status) +
                                          " to /readyz, so it is probably not a Sluice node; check --url"};
  r.ready = flag_in(a.body, "ready");
  for (const auto& reason : list_in(a.body, "reasons"))
    r.reasons.push_back(reason.text);
  for (const auto& warning : list_in(a.body, "warnings"))
    r.warnings.push_back(warning.text);
  if (const auto* findings = a.body.find("findings"))
    r.findings = diagnosis::from_json(*findings);
  if (!r.ready && r.reasons.empty())
    r.reasons.push_back(text_in(a.body, "detail"));
  return r;
}

std::string joined_parts(const std::vector<std::string>& parts) {
  constexpr std::size_t shown_max = 5;
  std::string text;
  for (std::size_t i = 0; i < parts.size() && i < shown_max; ++i)
    text += (i > 0 ? "; " : "") + parts[i];
  if (parts.size() > shown_max)
    text += "; and " + std::to_string(parts.size() - shown_max) + " more";
  return text;
}

/// A node stays ready for its load balancer although some partitions have lost their majority.
std::vector<std::string> leaderless(const readiness& r) {
  std::vector<std::string> partitions;
  for (const auto& f : r.findings)
    if (diagnosis::is(f, diagnosis::code::partition_leaderless))
      partitions.push_back(printable(f.subject) + " has no leader");
  return partitions;
}

/// What /readyz leaves out of its findings because it is public, such as a payment provider's reason.
std::string details_of(const diagnosis::findings& shown, const json::document& cluster) {
  std::string text;
  for (const auto& f : cluster_findings(cluster)) {
    auto is_same = [&f](const auto& o) { return o.code == f.code && o.node == f.node && o.subject == f.subject; };
    if (!f.detail.empty() && std::ranges::any_of(shown, is_same))
      text += "detail   " + printable((f.subject.empty() ? f.code : f.subject) + ": " + f.detail) + "\n";
  }
  return text;
}

/// As far as the key and the cluster's health allow: the status itself has been told.
void print_lags(settings s) {
  s.timeout_seconds = 2;
  try {
    list_consumers(s, "consumer", true);
    list_consumers(s, "webhook", true);
  } catch (const failure& why) {
    if (why.code() != exit_code::refused)
      say("sluicectl: the lag of consumers is not known: " + why.message());
  }
}

} // namespace

void show_status(const settings& s, unsigned wait_seconds) {
  using clock = std::chrono::steady_clock;
  auto until = clock::now() + std::chrono::seconds{wait_seconds};
  readiness now;
  for (;;) {
    try {
      admin_api asking{s};
      now = ask_ready(asking);
      if ((now.ready && leaderless(now).empty()) || clock::now() >= until)
        break;
    } catch (const failure& why) {
      if (why.code() == exit_code::refused || clock::now() >= until)
        throw;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds{100});
  }
  // Look for the key only now, since a new node writes it while it starts. Without a key only the details are missing.
  admin_api api{s};
  std::optional<admin_api::answer> cluster;
  try {
    if (api.has_key() && now.ready)
      cluster = api.get("/admin/v1/cluster");
  } catch (const failure& why) {
    if (!is_forbidden(why))
      throw;
  }
  if (s.json) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("url", api.address().text()).field("ready", now.ready).key("reasons").begin_array();
    for (const auto& reason : now.reasons)
      w.string(reason);
    w.end_array().key("warnings").begin_array();
    for (const auto& warning : now.warnings)
      w.string(warning);
    w.end_array().key("findings").raw(diagnosis::to_json(now.findings));
    if (cluster)
      w.key("cluster").raw(cluster->text);
    w.end_object();
    put_line(text);
  } else {
    std::string text = "url      " + api.address().text() + "\nready    " + (now.ready ? "yes" : "no") + "\n";
    for (const auto& f : now.findings)
      if (f.blocks_readiness)
        text += "reason   " + printable(diagnosis::public_text(f)) + "\n";
    for (const auto& warning : now.warnings)
      text += "warning  " + printable(warning) + "\n";
    if (cluster) {
      text += details_of(now.findings, cluster->body);
      text += "cluster  " + printable(text_in(cluster->body, "clusterId")) + "\nversion  " +
              printable(text_in(cluster->body, "version")) + "\n";
      for (const auto& node : list_in(cluster->body, "nodes"))
        text += "node     " + figure_in(node, "id") + "  " +
                printable(text_in(node, node.find("httpAddress") != nullptr ? "httpAddress" : "listen")) + "  " +
                printable(text_in(node, "state")) + "\n";
      put(text + "\n");
      table t{{"PARTITION", "LEADER", "TERM", "INDEX", "COMMIT", "CHECKPOINT", "LAG", "ACTIVE", "PAYING"}};
      for (const auto& p : list_in(cluster->body, "partitions"))
        t.add({figure_in(p, "id"), figure_in(p, "leader"), figure_in(p, "term"), figure_in(p, "index"),
               figure_in(p, "commitIndex"), figure_in(p, "checkpointIndex"), figure_in(p, "lag"),
               figure_in(p, "activeEntities"), figure_in(p, "openEffects")});
      t.print();
      print_lags(s);
    } else {
      put(text);
      if (now.ready)
        say(api.has_key() ? "sluicectl: to see more, give a viewer key that is not limited to events or series"
                          : "sluicectl: give an admin key to see more, for example with --key-file");
    }
  }
  if (!now.ready)
    throw failure{exit_code::not_ready, "the node is not ready: " + joined_parts(now.reasons)};
  if (auto stopped = leaderless(now); !stopped.empty())
    throw failure{exit_code::not_ready, "the node serves only in part: " + joined_parts(stopped)};
}

namespace {

std::string with_seal(const std::string& path, const std::string& seal) {
  return seal.empty() ? path : path + "?seal=" + seal;
}

/// Throws if the given seal does not hold: then the rest of the answer means nothing.
void check_seal(const json::document& answer, const std::string& what, const std::string& seal) {
  if (seal.empty())
    return;
  if (flag_in(answer, "sealErased"))
    throw failure{exit_code::refused, "the digest (seal) of " + what +
                                          " cannot be checked: personal data that it covers was erased since. Use the "
                                          "lasting seal of that run, which begins with L"};
  if (answer.find("sealHolds") == nullptr)
    throw failure{exit_code::refused,
                  "the partition's leader runs a version that does not support --seal; upgrade that node first"};
  if (!flag_in(answer, "sealHolds"))
    throw failure{
        exit_code::refused,
        "the digest (seal) of " + what +
            " does not match: a record it covers is missing, was changed or was moved; compare with a backup from that "
            "time"};
}

void show_seal(const json::document& answer, const std::string& seal) {
  put_line("seal " + printable(text_in(answer, "seal")) + (seal.empty() ? "" : "; the given seal holds"));
  if (auto lasting = text_in(answer, "lastingSeal"); !lasting.empty())
    put_line("lasting digest " + printable(lasting) + ", which still holds after an erasure");
}

} // namespace

void verify_events(const settings& s, std::vector<std::string> events, const std::string& seal) {
  if (!seal.empty() && events.size() != 1)
    throw failure{exit_code::usage, "--seal applies to a single event; name exactly one"};
  admin_api api{s};
  if (events.empty()) {
    auto all = api.get("/api/v1/events");
    events = event_ids_in(all.body);
    for (const auto& id : list_in(all.body, "unavailable"))
      events.push_back(id.text);
    keep_in_scope(api, events);
  }
  if (events.empty() && !s.json)
    put_line("no events, nothing to verify");
  std::vector<std::string> wrong;
  for (const auto& event : events) {
    auto path = with_seal("/admin/v1/events/" + percent_encoded(event) + "/verify", seal);
    auto proof = api.get(path, "verifying " + event, true);
    const auto& p = proof.body;
    bool ok = flag_in(p, "ok");
    if (!ok)
      wrong.push_back(event);
    if (s.json)
      put_line(proof.text);
    check_seal(p, event, seal);
    if (s.json)
      continue;
    put_line(printable(event) + (ok ? ": ok" : ": NOT OK") + ", " + grouped(number_in(p, "facts")) +
             " records recounted up to index " + figure_in(p, "index"));
    table t{{"BLOCK", "CAPACITY", "AVAILABLE", "HELD", "CONFIRMED", "BLOCKED", "OK"}};
    auto row = [&](const std::string& name, const json::document& d, const std::string& verdict) {
      t.add({name, figure_in(d, "capacity"), figure_in(d, "available"), figure_in(d, "held"), figure_in(d, "confirmed"),
             figure_in(d, "blocked"), verdict});
    };
    for (const auto& block : list_in(p, "blocks"))
      row(text_in(block, "id"), block, flag_in(block, "ok") ? "yes" : "NO");
    row("all", p, ok ? "yes" : "NO");
    t.print();
    for (const auto& m : list_in(p, "mismatches"))
      put_line("  " + printable(text_in(m, "block")) + ": but the current counts are available " +
               figure_in(m, "available") + ", held " + figure_in(m, "held") + ", confirmed " +
               figure_in(m, "confirmed") + ", blocked " + figure_in(m, "blocked") +
               "; moves that match no hold: " + figure_in(m, "strangeMoves"));
    for (const auto& clash : list_in(p, "twoOwners")) {
      std::string owners;
      for (const auto& o : list_in(clash, "owners"))
        owners += (owners.empty() ? "" : ", ") + text_in(o, "seat") + " in " + text_in(o, "block");
      put_line("  " + printable(text_in(clash, "chair")) + " has several owners: " + printable(owners));
    }
    for (const auto& [list, says] :
         {std::pair{"kept", "stays with its owner, although the event file moves or removes it"},
          std::pair{"withheld",
                    "is not on sale: it may be the same physical seat as a seat that stays with its owner"}})
      for (const auto& seat : list_in(p, list))
        put_line("  " + printable(text_in(seat, "id") + " in " + text_in(seat, "block") + " " + says));
    if (auto over = number_in(p, "seatsOverLimit"); over > 0)
      put_line("  seats booked beyond their buyers' limits: " + grouped(over));
    for (const auto& rule : list_in(p, "brokenRules"))
      put_line("  " + printable("a hold at index " + figure_in(rule, "index") +
                                " breaks a rule: " + text_in(rule, "kind") + " " + text_in(rule, "id")));
    put_line("oversold " + figure_in(p, "oversold") + ", seats with two owners " + figure_in(p, "seatsWithTwoOwners") +
             ", admitted out of order " + figure_in(p, "admissionInversions") + ", unreadable records " +
             figure_in(p, "unreadable"));
    show_seal(p, seal);
  }
  if (!wrong.empty())
    throw failure{exit_code::refused, "the log and the current state disagree about " + joined_parts(wrong) +
                                          "; see above for what differs"};
}

void show_fairness(const settings& s, const std::string& event) {
  admin_api api{s};
  auto told =
      api.get("/admin/v1/events/" + percent_encoded(event) + "/fairness", "replaying the queue of " + event, true);
  auto clients = ask_largest_clients(api, event);
  if (s.json)
    return put_line(clients ? told.text.substr(0, told.text.rfind('}')) + ",\"largestClients\":" + clients->text + "}"
                            : told.text);
  const auto& f = told.body;
  auto overtaken = number_in(f, "overtaken");
  const auto* slowed = f.find("slowed");
  auto in_order = slowed != nullptr && number_in(*slowed, "overtaken") > 0
                      ? "in order except that " + figure_in(*slowed, "overtaken") + " slowed entries were overtaken"
                      : "nobody was overtaken";
  put_line(printable(event) + ": " + grouped(number_in(f, "admitted")) + " of " + grouped(number_in(f, "joined")) +
           " admitted, " + (overtaken == 0 ? in_order : "IN " + grouped(overtaken) + " CASES OUT OF ORDER"));
  if (slowed != nullptr)
    put_line("  slowed       " + figure_in(*slowed, "joined") + " beyond their clients' shares, of whom " +
             figure_in(*slowed, "waiting") + " still wait");
  static const json::document none;
  const auto* waits = f.find("waitMs");
  const auto* lost = f.find("notServed");
  auto seconds = [&](const char* name) { return grouped(number_in(waits ? *waits : none, name) / 1000) + " s"; };
  put_line("  waited       median " + seconds("p50") + ", 90th percentile " + seconds("p90") + ", maximum " +
           seconds("max"));
  put_line("  not served   " + figure_in(lost ? *lost : none, "left") + " left, " +
           figure_in(lost ? *lost : none, "expired") + " gave up or expired; " +
           figure_in(lost ? *lost : none, "missedTheirTurn") + " missed their turn; " +
           figure_in(lost ? *lost : none, "waiting") + " still in the queue, or were when the sale ended");
  put_line("  away         " + figure_in(f, "wentAway") + ", of whom " + figure_in(f, "cameBack") + " came back");
  put_line("  came again   " + figure_in(f, "cameAgain") + " of " + figure_in(f, "people") + " people");
  if (clients)
    print_largest_clients(clients->body, event);
}

void show_audit(const settings& s, const std::string& event, const std::string& seal) {
  admin_api api{s};
  auto path = with_seal("/admin/v1/events/" + percent_encoded(event) + "/audit", seal);
  auto audit = api.get(path, "reading the log of " + event, true);
  if (s.json)
    put_line(audit.text);
  check_seal(audit.body, event, seal);
  if (s.json)
    return;
  table t{{"INDEX", "AT", "WHAT", "BY", "USERS/MIN", "MAX ACTIVE", "DETAIL"}};
  for (const auto& r : list_in(audit.body, "records")) {
    std::string detail;
    for (const char* name : {"reservationId", "detail", "reason"})
      if (auto part = text_in(r, name); !part.empty())
        detail.append(detail.empty() ? "" : "; ").append(part);
    t.add({figure_in(r, "index"), text_in(r, "at"), text_in(r, "what"), text_in(r, "by"),
           figure_in(r, "usersPerMinute"), figure_in(r, "maxActiveUsers"), detail});
  }
  t.print();
  show_seal(audit.body, seal);
}

void show_cluster_audit(const settings& s, const std::string& seal) {
  admin_api api{s};
  auto audit = api.get(with_seal("/admin/v1/cluster/audit", seal), "reading the log", true);
  if (s.json)
    put_line(audit.text);
  check_seal(audit.body, "the cluster", seal);
  if (s.json)
    return;
  table t{{"INDEX", "AT", "WHAT", "NAME", "DETAIL", "BY"}};
  for (const auto& r : list_in(audit.body, "records"))
    t.add({figure_in(r, "index"), text_in(r, "at"), text_in(r, "what"), text_in(r, "subject"), text_in(r, "detail"),
           text_in(r, "by")});
  t.print();
  show_seal(audit.body, seal);
}

} // namespace sluice::ctl
