#include "services/support/buyer_service.hpp"

#include "services/support/holdings.hpp"

#include <map>

namespace sluice::support {

namespace {

constexpr std::size_t waiting_reads_max = 2'000;

void merge_into(rpc::buyer_records& all, rpc::buyer_records part) {
  std::ranges::move(part.records, std::back_inserter(all.records));
  std::ranges::move(part.users, std::back_inserter(all.users));
  all.is_incomplete = all.is_incomplete || part.is_incomplete;
}

} // namespace

buyer_service::buyer_service(indexing::follower& indexes, rpc::rpc_channel& calls, actors::node_pools& pools)
    : indexes_{indexes}, calls_{calls}, reads_{pools.transfers} {
  using call = rpc::calls::read_buyers;
  indexes.add(index_);
  calls.answer_with<call>([this](const call& asked, const rpc::rpc_channel::on_answer<call>& done) {
    auto read = [this, asked, done, at = std::chrono::steady_clock::now()] {
      done(call::answer{read_here(asked.body.record, at)});
    };
    if (!reads_.run(std::move(read), waiting_reads_max))
      done(rpc::declined());
  });
}

void buyer_service::find(std::vector<std::string> users, const std::string& email, on_found done) {
  if (!email.empty())
    return ask_nodes({{}, {}, email}, {{}, std::move(users)}, [this, done = std::move(done)](rpc::buyer_records found) {
      find(std::move(found.users), {}, [done, is_incomplete = found.is_incomplete](rpc::found_holdings holdings) {
        holdings.is_incomplete = holdings.is_incomplete || is_incomplete;
        done(std::move(holdings));
      });
    });
  if (users.empty())
    return done({});
  std::ranges::sort(users);
  users.erase(std::unique(users.begin(), users.end()), users.end());
  ask_nodes({{}, std::move(users)}, {}, [this, done = std::move(done)](rpc::buyer_records found) {
    auto former = former_owners_in(found.records);
    if (former.empty())
      return replay(std::move(found), done);
    ask_nodes({{}, std::move(former)}, std::move(found),
              [this, done](rpc::buyer_records all) { replay(std::move(all), done); });
  });
}

void buyer_service::ask_nodes(const rpc::buyer_query& query, rpc::buyer_records found, on_records done) {
  using call = rpc::calls::read_buyers;
  std::map<node_id, call> by_node;
  for (std::uint32_t partition = 0; partition < calls_.partitions(); ++partition)
    if (auto node = calls_.destination_for({partition}))
      by_node.try_emplace(*node, call{{query}}).first->second.body.record.partitions.push_back(partition);
    else
      found.is_incomplete = true;
  auto merge = [found = std::move(found), done = std::move(done)](auto answers) mutable {
    for (auto& answer : answers)
      merge_into(found, answer ? std::move(answer->record) : rpc::buyer_records{{}, {}, true});
    done(std::move(found));
  };
  calls_.gather<call, node_id>({by_node.begin(), by_node.end()}, std::move(merge));
}

/// The answer of another node arrives on the thread of all connections.
void buyer_service::replay(rpc::buyer_records found, const on_found& done) {
  auto work = [found = std::move(found), done]() mutable {
    done({holdings_from(std::move(found.records)), found.is_incomplete});
  };
  if (!reads_.run(std::move(work), 2 * waiting_reads_max))
    done({{}, true});
}

rpc::buyer_records buyer_service::read_here(const rpc::buyer_query& query,
                                            std::chrono::steady_clock::time_point asked_at) const {
  rpc::buyer_records found{{}, {}, !indexes_.is_current()};
  for (auto partition : query.partitions) {
    found.is_incomplete = found.is_incomplete || !indexes_.catch_up_to(asked_at, {partition});
    buyer_index::read(indexes_.section_of(index_, {partition}), query, found);
  }
  return found;
}

} // namespace sluice::support
