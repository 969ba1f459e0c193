#include "domain/any_commands/cluster_clients.hpp"

#include <limits>

namespace sluice::test {

using namespace domain;

namespace {

void add_catalogue_command(dice& d, const entry_time& now, command_writer& out) {
  auto add = [&out](auto body) { out.add(entity_ref::of_catalogue(), std::move(body)); };
  auto node = 1 + d.below(4);
  auto name = "n" + std::to_string(node);
  auto later = now.wall + std::chrono::seconds{d.below(600)};
  switch (d.below(17)) {
  case 0:
    return add(found_cluster{"cluster",
                             "keys",
                             "hash",
                             node_entry{{1}, "n1", "", "", 1, 1, node_role::member, node_state::active, "", now.level},
                             d.below(3),
                             "",
                             {},
                             static_cast<old_keys>(d.below(3))});
  case 1:
    return add(add_key{name, "hash", static_cast<key_role>(1 + d.below(5)), d.name("r", 99)});
  case 2:
    return add(remove_key{name, d.name("r", 99)});
  case 3:
    return add(add_join_token{d.name("token", 3), later, d.chance(70) ? "" : name, "admin"});
  case 4:
    return add(join_cluster{d.name("token", 3), name, "", "", node + d.below(2), node_role::member, "", now.level});
  case 5:
    return add(announce_node{{node}, name, "", "", node, node_role::member, "", now.level});
  case 6:
    return add(change_node{name, static_cast<node_state>(1 + d.below(3)), "admin"});
  case 7:
    return add(set_replication{d.below(6), "admin"});
  case 8:
    return add(activate_feature{now.level, "admin"});
  case 9:
    return add(renew_keys{d.one_of({"keys", "others"}), "keys", "admin"});
  case 10:
    return add(ban_client{{d.name("user:u", 2), later, "", "admin"}});
  case 11:
    return add(lift_ban{d.name("user:u", 2), "admin"});
  case 12:
    return add(register_event{d.one_of({"show", "other"}), "", {d.chance(80) ? 0 : node}});
  case 13:
    return add(
        request_erasure{d.name("e", 4), erasure_kind::customer, d.name("u", 2), "", {}, std::string(16, 's'), "admin"});
  case 14:
    return add(settle_erasure{d.name("e", 4), d.below(2)});
  case 15:
    return add(begin_purge{{d.name("e", 4)}});
  default:
    return add(note_purged{{node}, d.below(4)});
  }
}

std::vector<fact_outcome> random_outcomes(dice& d) {
  std::vector<fact_outcome> outcomes;
  while (d.chance(60))
    outcomes.push_back({d.name("f", 6),
                        {d.below(2)},
                        "show",
                        "type",
                        d.one_of({"", "500", "u0 <김@example.com>"}),
                        milliseconds{d.one_of({0, 1'000, 86'400'000})},
                        d.chance(20),
                        static_cast<outcome_kind>(d.below(4))});
  return outcomes;
}

void add_consumers_command(dice& d, const entry_time& now, entry_host& host, command_writer& out) {
  auto add = [&out](auto body) { out.add(entity_ref::of_consumers(), std::move(body)); };
  auto name = d.name("c", 2);
  auto known = host.ask(entity_ref::of_consumers(), now, codec::encode(ask_consumers{name}));
  const auto* found = std::get_if<consumers_reply>(&known);
  auto generation = found != nullptr ? found->consumers.front().generation : 0;
  feed_offset offset{{partition_id{d.below(3)}, feed_position{d.below(9), d.below(2), now.wall}}};
  consumer_terms terms;
  terms.url = d.one_of({"", "https://shop.example"});
  terms.lease_seconds = d.one_of({0U, 30U, std::numeric_limits<std::uint32_t>::max()});
  terms.retry_seconds = d.one_of({0U, 30U, std::numeric_limits<std::uint32_t>::max()});
  switch (d.below(7)) {
  case 0:
    return add(add_consumer{name, terms, offset});
  case 1:
    return add(control_consumer{name, static_cast<consumer_action>(d.below(7)), "", offset, {d.name("f", 6)}, terms});
  case 2:
    return add(change_member{name, d.name("m", 2), d.chance(20)});
  case 3:
    return add(commit_offset{name, d.name("m", 2), generation, offset, random_outcomes(d)});
  case 4:
    return add(redact_letters{d.one_of({"", "u0", "erased", "김"})});
  default:
    return add(report_sent{name, generation, offset, random_outcomes(d), d.below(2), d.chance(5)});
  }
}

} // namespace

void add_cluster_command(dice& d, const entry_time& now, entry_host& host, command_writer& out) {
  if (d.chance(50))
    add_catalogue_command(d, now, out);
  else if (d.chance(90))
    add_consumers_command(d, now, host, out);
  else
    out.add(entity_ref::of_ranking(),
            sold_count{{100 + d.below(3)}, d.below(9), d.name("day", 2), d.below(3), now.wall});
}

} // namespace sluice::test
