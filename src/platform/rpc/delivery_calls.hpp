// The calls between nodes for reading and delivering the feed.
#pragma once

#include "platform/feed/page.hpp"
#include "platform/rpc/calls.hpp"

#include <optional>
#include <vector>

namespace sluice::rpc::calls {

/// To a partition's leader: a page of its feed.
struct feed_page {
  using answer = packed<feed::page>;
  static constexpr std::string_view name = "feed-page";
  static constexpr std::chrono::milliseconds timeout = 3s;
  packed<feed::page_request> body;
};

/// To any node: a long poll for new feed records. The node replies as soon as its version differs from `known`, and
/// within a second otherwise.
struct feed_written {
  struct answer {
    std::uint64_t version = 0; // changes whenever the node writes feed records

    static void fields(auto& m, auto& f) { f(1, m.version); }
  };

  static constexpr std::string_view name = "feed-written";
  static constexpr std::chrono::milliseconds timeout = 2s;
  std::optional<std::uint64_t> known;
};

/// To the leader of the consumers' partition: its warnings about consumers and webhooks.
struct consumer_warnings {
  struct texts {
    std::vector<std::string> all;
    std::vector<std::string> details = {}; // one for each, for operators

    static void fields(auto& m, auto& f) { f(1, m.all)(2, m.details); }
  };

  using answer = packed<texts>;
  static constexpr std::string_view name = "consumer-warnings";
  static constexpr std::chrono::milliseconds timeout = 1s;

  static void fields(auto&, auto&) {}
};

/// To the same leader: a mail for the sender of an event's mail webhook.
struct send_mail {
  struct mail {
    std::string id;
    std::string event;
    wall_time deadline{};
    std::string to = {};
    std::string subject = {};
    std::string text = {};
    std::string reply_to = {};
    std::string sender_name = {};
    std::string html = {};

    static void fields(auto& m, auto& f) {
      f(1, m.id)(2, m.event)(3, m.deadline)(4, m.to)(5, m.subject)(6, m.text)(7, m.reply_to)(8, m.sender_name)(9,
                                                                                                               m.html);
    }
  };

  using answer = accepted;
  static constexpr std::string_view name = "send-mail";
  static constexpr std::chrono::milliseconds timeout = 2s;

  packed<mail> body;
};

} // namespace sluice::rpc::calls
