#include "sluicectl/feed/order_check.hpp"

#include "base/crypto/crypto.hpp"
#include "domain/model/definition/fair_share.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace sluice::ctl {

namespace {

std::optional<json::document> json_part(std::string_view encoded) {
  auto text = crypto::from_base64url(encoded);
  auto parsed = text ? json::parse_json(*text) : json::parse_json("");
  return parsed ? std::optional{std::move(*parsed)} : std::nullopt;
}

std::vector<std::string> split(const std::string& text, char by) {
  std::vector<std::string> parts{{}};
  for (char c : text)
    if (c == by)
      parts.emplace_back();
    else
      parts.back() += c;
  return parts;
}

} // namespace

order_check::order_check(std::string event, const json::document& keys, std::uint32_t own)
    : event_{std::move(event)}, own_{own} {
  for (const auto* list : {"keys", "retiredKeys"})
    for (const auto& key : list_in(keys, list))
      keys_[text_in(key, "kid")] = crypto::from_base64url(text_in(key, "x")).value_or("");
}

void order_check::say(const std::string& what) {
  constexpr std::size_t most = 20;
  if (wrong_.size() < most)
    wrong_.push_back(what);
}

std::string order_check::root_of(std::size_t entries) const {
  return hex_of(marks_.root(entries, [this](std::size_t index) { return leaves_[index]; }));
}

void order_check::take(const json::document& line) {
  auto at = text_in(line, "at");
  if (line.find("lane") != nullptr)
    set_lane(static_cast<std::uint32_t>(number_in(line, "joined")), static_cast<std::uint8_t>(number_in(line, "lane")));
  if (line.find("joined") != nullptr)
    take_joined(static_cast<std::uint32_t>(number_in(line, "joined")), text_in(line, "mark"));
  if (const auto* tickets = line.find("letIn"))
    take_let_in(*tickets, at);
  for (const auto& t : list_in(line, "away"))
    if (auto ticket = static_cast<std::uint32_t>(t.integer); present_with(ticket).erase(ticket))
      away_.insert(ticket);
  for (const auto& t : list_in(line, "back"))
    if (auto ticket = static_cast<std::uint32_t>(t.integer); away_.erase(ticket))
      present_with(ticket).insert(ticket);
  if (line.find("ended") != nullptr) {
    auto ticket = static_cast<std::uint32_t>(number_in(line, "ended"));
    present_with(ticket).erase(ticket);
    away_.erase(ticket);
  }
  if (line.find("drawn") != nullptr || line.find("drawnCount") != nullptr)
    take_drawn(line);
  if (auto statement = text_in(line, "statement"); !statement.empty())
    take_statement(statement);
  take_change(text_in(line, "changed"), at);
}

void order_check::take_change(const std::string& what, const std::string& at) {
  if (what == "raffle_reopened") {
    ++reopened_;
    last_undrawn_ = last_;
  } else if (what == "raffle_removed") {
    is_raffle_removed_ = true;
    say("the raffle was removed at " + at + ", after entry had closed and before the draw");
  }
}

void order_check::set_lane(std::uint32_t ticket, std::uint8_t lane) {
  lanes_.resize(std::max(lanes_.size(), std::size_t{ticket} + 1));
  lanes_[ticket] = lane;
}

void order_check::take_joined(std::uint32_t ticket, const std::string& mark) {
  if (ticket != last_ + 1)
    say("ticket " + std::to_string(ticket) + " follows " + std::to_string(last_));
  last_ = ticket;
  marks_.add(leaves_.emplace_back(merkle_tree::leaf_of(crypto::from_base64url(mark).value_or(""))));
  tickets_.push_back(ticket);
  if (ticket == own_)
    own_mark_ = mark;
  present_with(ticket).insert(ticket);
}

void order_check::take_let_in(const json::document& tickets, const std::string& at) {
  for (const auto& item : tickets.items) {
    auto ticket = static_cast<std::uint32_t>(item.integer);
    if (auto first = present_[domain::lane_ahead_of(lane_of(ticket))].first().value_or(ticket); first < ticket) {
      ++overtaken_;
      say("ticket " + std::to_string(ticket) + " was admitted before " + std::to_string(first) +
          ", who had joined earlier and was present");
    }
    if (ticket <= last_undrawn_ && !std::exchange(is_raffle_removed_, true))
      say("the raffle was removed after entry had closed: ticket " + std::to_string(ticket) +
          " was admitted without a draw");
    present_with(ticket).erase(ticket);
    if (ticket == own_)
      let_in_at_ = at;
    ++let_in_;
  }
}

/// Everybody who waits gets a new ticket: those who took part by the hash of seed and ticket, the others behind them.
void order_check::take_drawn(const json::document& line) {
  draw made{text_in(line, "seed"), text_in(line, "root"), text_in(line, "publicValue")};
  if (!unchecked_.emplace(text_in(line, "salePhase"), made).second)
    say("a raffle was drawn twice, the second time with a secret that was public");
  auto last_entrant = static_cast<std::uint32_t>(number_in(line, "lastEntrant"));
  auto order = order_by_lot(made.seed, last_entrant);
  bool is_same = line.find("drawn") == nullptr
                     ? std::cmp_equal(order.size(), number_in(line, "drawnCount"))
                     : std::ranges::equal(order, list_in(line, "drawn"), {}, {}, &json::document::integer);
  if (!is_same)
    say("the places that were drawn do not follow from the seed");
  auto entrants =
      static_cast<std::size_t>(std::upper_bound(tickets_.begin(), tickets_.end(), last_entrant) - tickets_.begin());
  if (root_of(entrants) != made.root)
    say("the raffle's entrants differ from the users who had joined");
  for (auto former : order) {
    ++last_;
    own_ = former == own_ ? last_ : own_;
    if (auto lane = lane_of(former); lane != 0)
      set_lane(last_, lane);
    present_with(former).erase(former);
    (away_.erase(former) ? away_ : present_with(last_)).insert(last_);
    drawn_ += former <= last_entrant ? 1 : 0;
  }
}

std::vector<std::uint32_t> order_check::order_by_lot(const std::string& seed, std::uint32_t last_entrant) {
  auto lot_of = [&](std::uint32_t t) { return sha256(seed + ":" + std::to_string(t)); };
  std::vector<std::pair<std::array<std::uint8_t, 4>, std::uint32_t>> lots; // only how each begins, to save memory
  std::vector<std::uint32_t> latecomers;
  for (std::uint32_t t = 1; t != 0 && t <= last_; ++t) {
    if (!away_.contains(t) && !present_with(t).contains(t))
      continue;
    if (t > last_entrant) {
      latecomers.push_back(t);
      continue;
    }
    auto lot = lot_of(t);
    lots.push_back({{lot[0], lot[1], lot[2], lot[3]}, t});
  }
  std::ranges::sort(lots, [&](const auto& a, const auto& b) {
    return a.first != b.first ? a.first < b.first : lot_of(a.second) < lot_of(b.second);
  });
  std::vector<std::uint32_t> order;
  order.reserve(lots.size() + latecomers.size());
  for (const auto& [beginning, t] : lots)
    order.push_back(t);
  order.insert(order.end(), latecomers.begin(), latecomers.end());
  return order;
}

void order_check::take_statement(const std::string& statement) {
  ++statements_;
  auto parts = split(statement, '.');
  auto header = parts.size() == 3 ? json_part(parts[0]) : std::nullopt;
  auto says = header ? json_part(parts[1]) : std::nullopt;
  if (!says)
    return say("a statement cannot be read");
  auto key = keys_.find(text_in(*header, "kid"));
  auto signature = crypto::from_base64url(parts[2]).value_or("");
  if (key == keys_.end() || !crypto::is_signed_by(key->second, parts[0] + "." + parts[1], signature))
    return say("a statement of " + text_in(*says, "at") + " is not signed by a key of this cluster");
  auto tickets = static_cast<std::size_t>(number_in(*says, "tickets"));
  if (text_in(*says, "event") != event_ || tickets > marks_.size() || root_of(tickets) != text_in(*says, "root"))
    say("the order differs from what was signed at " + text_in(*says, "at"));
}

std::string order_check::look_for(const std::string& receipt) {
  auto parts = split(receipt, '.');
  auto user = parts.size() == 3 ? crypto::from_base64url(parts[2]) : std::nullopt;
  if (!user)
    return "this is not a valid receipt";
  auto tag = crypto::hmac_sha256{parts[1]}.sign(event_ + "/" + parts[0] + "/" + *user);
  if (!own_mark_)
    return "the log has nobody with ticket " + parts[0];
  return *own_mark_ == crypto::base64url({tag.data(), tag.size()})
             ? std::string{}
             : "ticket " + parts[0] + " is somebody else's in the log";
}

void order_check::check_raffles(const json::document& order) {
  for (const auto& raffle : list_in(order, "raffles"))
    check_raffle(raffle);
  if (const auto* raffle = order.find("raffle"); raffle != nullptr && order.find("raffles") == nullptr)
    check_raffle(*raffle);
  if (!unchecked_.empty())
    say("the secret of a draw is not published");
}

void order_check::check_raffle(const json::document& raffle) {
  if (text_in(raffle, "state") == "REMOVED" && !is_raffle_removed_) // below feature level 5, the log does not say so
    say("the raffle was removed after entry had closed and before the draw");
  auto found = unchecked_.extract(text_in(raffle, "salePhase"));
  if (!found)
    return;
  const auto& [seed, root, value] = found.mapped();
  auto secret = text_in(raffle, "secret");
  if (hex_of(sha256(secret)) != text_in(raffle, "commitment"))
    say("the raffle's secret is not the one that was committed to");
  if (hex_of(sha256(secret + ":" + root + ":" + value)) != seed)
    say("the raffle's seed does not follow from the secret, those who joined and the public value");
}

} // namespace sluice::ctl
