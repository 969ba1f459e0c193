#include "services/admission/signed_order.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace sluice::admission {

namespace {

const domain::user_joined* join_in(const indexing::told_fact& f) {
  return f.what ? std::get_if<domain::user_joined>(&*f.what) : nullptr;
}

} // namespace

signed_order::signed_order(order_tree& tree, const indexing::event_feed& feed, marker mark_of)
    : tree_{tree}, feed_{feed}, mark_of_{std::move(mark_of)} {
  feed.each_after(tree.read, [&](const indexing::told_fact& f) {
    if (const auto* joined = join_in(f)) {
      if (size() % merkle_tree::run == 0)
        tree.runs.push_back({joined->ticket, f.index});
      auto& last = tree.runs.back();
      tree.marks.add(last.entries.emplace_back(entry_of(*joined)).leaf);
      if (size() % merkle_tree::run == 0 && f.index - last.index <= order_tree::dense_span)
        last.entries = std::vector<entry>{};
    } else if (f.what && tree.first_statement.empty()) {
      if (const auto* stated = std::get_if<domain::order_stated>(&*f.what))
        tree.first_statement = stated->statement;
    }
    tree.read = f.index;
    return true;
  });
}

order_tree::entry signed_order::entry_of(const domain::user_joined& joined) const {
  return {joined.ticket, merkle_tree::leaf_of(mark_of_(joined))};
}

std::size_t signed_order::count_up_to(ticket_number ticket) {
  auto later = std::ranges::upper_bound(tree_.runs, ticket, {}, &order_tree::run::first);
  if (later == tree_.runs.begin())
    return 0;
  auto number = static_cast<std::size_t>(later - tree_.runs.begin()) - 1;
  const auto& entries = run(number);
  return number * merkle_tree::run +
         static_cast<std::size_t>(std::ranges::upper_bound(entries, ticket, {}, &entry::ticket) - entries.begin());
}

const std::vector<signed_order::entry>& signed_order::run(std::size_t number) {
  const auto& wanted = tree_.runs[number];
  if (!wanted.entries.empty())
    return wanted.entries;
  auto& entries = runs_[number];
  if (!entries.empty())
    return entries;
  feed_.each_after(wanted.index - 1, [&](const indexing::told_fact& f) {
    if (const auto* joined = join_in(f); joined != nullptr && joined->ticket >= wanted.first)
      entries.push_back(entry_of(*joined));
    return entries.size() < merkle_tree::run;
  });
  if (entries.size() < merkle_tree::run || entries.front().ticket != wanted.first)
    throw std::runtime_error{"the feed has lost entries of the queue"};
  return entries;
}

merkle_tree::leaf_source signed_order::leaves() {
  return [this](std::size_t index) { return run(index / merkle_tree::run)[index % merkle_tree::run].leaf; };
}

} // namespace sluice::admission
