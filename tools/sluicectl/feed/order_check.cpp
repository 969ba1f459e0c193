#include "sluicectl/feed/order_check.hpp"

#include "base/crypto/crypto.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>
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

order_check::order_check(std::string event, const json::document& keys) : event_{std::move(event)} {
  for (const auto* list : {"keys", "retiredKeys"})
    for (const auto& key : list_in(keys, list))
      keys_[text_in(key, "kid")] = crypto::from_base64url(text_in(key, "x")).value_or("");
}

void order_check::say(const std::string& what) {
  constexpr std::size_t most = 20;
  if (wrong_.size() < most)
    wrong_.push_back(what);
}

void order_check::take(const json::document& line) {
  auto at = text_in(line, "at");
  if (line.find("lane") != nullptr)
    lane_of_[static_cast<std::uint32_t>(number_in(line, "joined"))] = number_in(line, "lane");
  if (line.find("joined") != nullptr)
    take_joined(static_cast<std::uint32_t>(number_in(line, "joined")), text_in(line, "mark"));
  if (const auto* tickets = line.find("letIn"))
    take_let_in(*tickets, at);
  for (const auto& t : list_in(line, "away"))
    if (auto ticket = static_cast<std::uint32_t>(t.integer); present_with(ticket).erase(ticket) > 0)
      away_.insert(ticket);
  for (const auto& t : list_in(line, "back"))
    if (auto ticket = static_cast<std::uint32_t>(t.integer); away_.erase(ticket) > 0)
      present_with(ticket).insert(ticket);
  if (line.find("ended") != nullptr) {
    auto ticket = static_cast<std::uint32_t>(number_in(line, "ended"));
    present_with(ticket).erase(ticket);
    away_.erase(ticket);
  }
  if (line.find("drawn") != nullptr)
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

std::set<std::uint32_t>& order_check::present_with(std::uint32_t ticket) {
  auto lane = lane_of_.find(ticket);
  return present_[lane == lane_of_.end() ? 0 : lane->second];
}

void order_check::take_joined(std::uint32_t ticket, const std::string& mark) {
  if (ticket != last_ + 1)
    say("ticket " + std::to_string(ticket) + " follows " + std::to_string(last_));
  last_ = ticket;
  marks_.add(crypto::from_base64url(mark).value_or(""));
  tickets_.push_back(ticket);
  mark_of_[ticket] = mark;
  present_with(ticket).insert(ticket);
}

void order_check::take_let_in(const json::document& tickets, const std::string& at) {
  for (const auto& item : tickets.items) {
    auto ticket = static_cast<std::uint32_t>(item.integer);
    auto& lane = present_with(ticket);
    if (!lane.empty() && *lane.begin() < ticket) {
      ++overtaken_;
      say("ticket " + std::to_string(ticket) + " was admitted before " + std::to_string(*lane.begin()) +
          ", who had joined earlier and was present");
    }
    if (ticket <= last_undrawn_ && !std::exchange(is_raffle_removed_, true))
      say("the raffle was removed after entry had closed: ticket " + std::to_string(ticket) +
          " was admitted without a draw");
    lane.erase(ticket);
    let_in_at_[ticket] = at;
    ++let_in_;
  }
}

/// Everybody who waits gets a new ticket: those who took part by the hash of seed and ticket, the others behind them.
void order_check::take_drawn(const json::document& line) {
  draw made{text_in(line, "seed"), text_in(line, "root"), text_in(line, "publicValue")};
  if (!unchecked_.emplace(text_in(line, "salePhase"), made).second)
    say("a raffle was drawn twice, the second time with a secret that was public");
  auto last_entrant = static_cast<std::uint32_t>(number_in(line, "lastEntrant"));
  auto waiting = away_;
  for (const auto& [lane, tickets] : present_)
    waiting.insert(tickets.begin(), tickets.end());
  std::vector<std::pair<std::string, std::uint32_t>> lots;
  lots.reserve(waiting.size());
  for (auto t : waiting)
    lots.emplace_back(t <= last_entrant ? hex_of(sha256(made.seed + ":" + std::to_string(t))) : "later", t);
  std::sort(lots.begin(), lots.end());
  const auto& told = list_in(line, "drawn");
  bool is_same = std::equal(lots.begin(), lots.end(), told.begin(), told.end(),
                            [](const auto& lot, const auto& t) { return lot.second == t.integer; });
  if (!is_same)
    say("the places that were drawn do not follow from the seed");
  auto entrants =
      static_cast<std::size_t>(std::upper_bound(tickets_.begin(), tickets_.end(), last_entrant) - tickets_.begin());
  if (hex_of(marks_.root(entrants)) != made.root)
    say("the raffle's entrants differ from the users who had joined");
  for (const auto& item : told) {
    auto former = static_cast<std::uint32_t>(item.integer);
    redrawn_[former] = ++last_;
    if (auto lane = lane_of_.find(former); lane != lane_of_.end())
      lane_of_[last_] = lane->second;
    present_with(former).erase(former);
    away_.erase(former) > 0 ? void(away_.insert(last_)) : void(present_with(last_).insert(last_));
  }
  drawn_ += static_cast<std::size_t>(
      std::count_if(told.begin(), told.end(), [last_entrant](const auto& t) { return t.integer <= last_entrant; }));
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
  if (text_in(*says, "event") != event_ || tickets > marks_.size() ||
      hex_of(marks_.root(tickets)) != text_in(*says, "root"))
    say("the order differs from what was signed at " + text_in(*says, "at"));
}

std::string order_check::look_for(const std::string& receipt) {
  auto parts = split(receipt, '.');
  auto user = parts.size() == 3 ? crypto::from_base64url(parts[2]) : std::nullopt;
  if (!user)
    return "this is not a valid receipt";
  auto tag = crypto::hmac_sha256{parts[1]}.sign(event_ + "/" + parts[0] + "/" + *user);
  auto known = mark_of_.find(static_cast<std::uint32_t>(std::strtoul(parts[0].c_str(), nullptr, 10)));
  if (known == mark_of_.end())
    return "the log has nobody with ticket " + parts[0];
  return known->second == crypto::base64url({tag.data(), tag.size()})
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

std::string order_check::let_in_at(std::uint32_t ticket) const {
  auto redrawn = redrawn_.find(ticket);
  auto found = let_in_at_.find(redrawn == redrawn_.end() ? ticket : redrawn->second);
  return found == let_in_at_.end() ? std::string{} : found->second;
}

} // namespace sluice::ctl
