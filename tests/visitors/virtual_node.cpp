// The in-process node for the visitors' test, which sends one JSON command a line and reads one line back. See README.md.
#include "api/http/bridge.hpp"
#include "base/core/hash/sha256.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "domain/model/queue/lot_table.hpp"
#include "formats/codec/fact.hpp"
#include "support/machine_host.hpp"
#include "support/test_node.hpp"

#include <fstream>
#include <iostream>
#include <map>
#include <set>

namespace {

using namespace sluice;
using namespace std::chrono_literals;

class virtual_node {
public:
  virtual_node(std::uint32_t level, std::string event_file, milliseconds until_opening) : node_{level} {
    node_.machines().feed = [this](log_index, event_number, const std::string& fact) { note(fact); };
    define(std::move(event_file), until_opening);
    event_ = node_.services().models.find(event_number{1});
  }

  void execute(const json::document& command) {
    auto text = [&](std::string_view name) { return command.find(name)->text; };
    auto number = [&](std::string_view name) { return command.find(name)->integer; };
    auto what = text("do");
    if (what == "open") {
      test::header_fields fields;
      for (const auto& field : command.find("headers")->fields)
        fields.emplace_back(field.name, field.value.text);
      connections_[number("id")] = node_.begin(text("method"), text("path"), text("body"), {}, fields);
    } else if (what == "close") {
      connections_.erase(number("id"));
    } else if (what == "crowd") {
      add_crowd(number("people"));
    } else if (what == "pause" || what == "resume") {
      node_.admin("POST", "/events/show/actions/" + what, "{}");
    } else if (what == "draw") {
      draw();
    } else if (what == "pass") {
      pass(milliseconds{number("ms")});
    }
    receive();
  }

  std::string take_news() { return "[" + std::to_string(node_.now()) + std::exchange(news_, {}) + "]"; }

private:
  /// A raffle's file has "OPENING" for that time.
  void define(std::string file, milliseconds until_opening) {
    constexpr std::string_view placeholder = "OPENING";
    if (auto at = file.find(placeholder); at != std::string::npos)
      file.replace(at, placeholder.size(), json::to_text(wall_time_from_ms(node_.now()) + until_opening));
    node_.admin("PUT", "/events/show", file);
  }

  /// The first visitor, who has joined behind the crowd, wins one of the first places.
  void draw() {
    node_.pass(1s);
    std::string seed;
    for (int i = 0; seed.empty() || sha256(seed + ':' + std::to_string(visitors_.front().value))[0] != 0; ++i)
      seed = hex_of(sha256(std::to_string(i)));
    node_.machines().execute(entity_ref::of_event(event_->number()), codec::encode(domain::draw_places{seed, seed}));
  }

  void renumber(const domain::places_drawn& drawn) {
    std::vector<ticket_number> numbers;
    auto next = drawn.entrants;
    for (auto former : order_of(drawn))
      if (++next.value; std::ranges::count(visitors_, former) > 0) {
        numbers.push_back(next);
        tell("drawn", former.value, std::to_string(next.value));
      }
    visitors_ = std::move(numbers);
  }

  /// They are always present, and never claim their turn.
  void add_crowd(std::int64_t people) {
    for (; people > 0; --people) {
      auto user = "crowd" + std::to_string(++crowd_size_);
      node_.machines().execute(entity_ref::of_event(event_->number()), codec::encode(domain::join{user, true}));
    }
  }

  /// Stops early when there is news.
  void pass(milliseconds time) {
    while (time > 0ms && news_.empty()) {
      auto step = std::min<milliseconds>(time, 1s);
      node_.pass(step, step);
      time -= step;
      receive();
    }
  }

  void receive() {
    std::erase_if(connections_, [this](const auto& connection) {
      auto bytes = connection.second->take_bytes();
      if (!bytes || !bytes->empty())
        tell(bytes ? "bytes" : "closed", connection.first, bytes.value_or(""));
      return !bytes;
    });
  }

  /// The test judges by the feed, and not by what pages are told.
  void note(const std::string& encoded) {
    auto fact = codec::decode_fact(encoded).value();
    if (const auto* joined = std::get_if<domain::user_joined>(&fact);
        joined != nullptr && !joined->user.starts_with("crowd"))
      visitors_.push_back(joined->ticket);
    if (const auto* drawn = std::get_if<domain::places_drawn>(&fact))
      renumber(*drawn);
    auto tell_of = [this](std::string_view what, ticket_number t) {
      if (!visitors_.empty() && t >= visitors_.front() && t.value <= visitors_.back().value + 1)
        tell(what, t.value, {});
    };
    if (const auto* kept = std::get_if<domain::turns_kept>(&fact)) {
      returning_.insert_range(kept->back);
      for (auto t : kept->readmitted)
        returning_.erase(t);
    }
    if (const auto* admitted = std::get_if<domain::users_admitted>(&fact)) {
      for (auto t : admitted->tickets)
        tell_of("admitted", t);
      for (auto t : std::exchange(returning_, {}))
        tell_of("overtaken", t);
    }
    if (const auto* claimed = std::get_if<domain::turn_claimed>(&fact))
      tell_of("claimed", claimed->ticket);
    if (const auto* ended = std::get_if<domain::ticket_ended>(&fact))
      tell_of("ended", ended->ticket);
  }

  void tell(std::string_view what, std::int64_t subject, std::string_view text) {
    std::string item;
    json::json_writer{item}.begin_object().field("what", what).field("id", subject).field("text", text).end_object();
    news_ += ',' + item;
  }

  test::test_node node_;
  std::shared_ptr<views::event_view> event_;
  std::map<std::int64_t, std::unique_ptr<test::pending_request>> connections_;
  std::vector<ticket_number> visitors_;
  std::set<ticket_number> returning_; // to missed turns
  std::uint64_t crowd_size_ = 0;
  std::string news_;
};

} // namespace

int main() {
  std::ios::sync_with_stdio(false);
  std::ofstream answers{"/dev/fd/3"}; // the log has standard output
  std::optional<virtual_node> node;
  for (std::string line; std::getline(std::cin, line);) {
    auto command = json::parse_json(line);
    if (const auto* level = command->find("level"))
      node.emplace(static_cast<std::uint32_t>(level->integer), command->find("event")->text,
                   milliseconds{command->find("opensInMs")->integer});
    else
      node.value().execute(*command);
    answers << node.value().take_news() << '\n' << std::flush;
  }
}
