// The kinds of streams in the push hub: which events each one sends, and when. All on the hub's I/O thread.
#pragma once

#include "api/http/presence.hpp"
#include "api/http/push/board_batch.hpp"
#include "api/http/push/push_framing.hpp"
#include "api/http/push/push_hub.hpp"
#include "base/net/web_socket.hpp"
#include "platform/views/json/views.hpp"

#include <map>
#include <optional>

namespace sluice::http {

/// Writes events to one client, one write at a time. While a write is pending the hub does not call `look`.
class push_stream : public std::enable_shared_from_this<push_stream> {
public:
  /// `event`: the one that the stream is about, if any.
  push_stream(push_hub& hub, net::client_socket socket, std::shared_ptr<views::event_view> event = nullptr);

  virtual ~push_stream() = default;

  /// Writes the response header and watches for the client to disconnect. `accept`: see push_hub::add.
  void begin(std::string_view fields, std::string_view accept = {});

  /// Called before each `look`, to request what that needs from the serving board.
  virtual void prepare(board_batch&, steady_time) {}

  /// Sends an event if the client's picture has changed. Called about ten times a second.
  virtual void look(std::chrono::steady_clock::time_point now) = 0;

  /// Until when the hub may leave the stream alone after a `look` at `now`.
  virtual steady_time rests_until(steady_time now) const { return now; }

  /// The user whose reservation changes `changed` receives. Null: none.
  virtual const auth::claims* listener() const { return nullptr; }

  virtual void changed(const domain::reservation_update&) {}

  bool over() const { return over_; }

  /// Whether a write is pending. Closes the stream if the client has read nothing for `patience`; it can reconnect.
  bool is_busy(std::chrono::steady_clock::time_point now, std::chrono::milliseconds patience);

  std::string address;      // counts towards the connections per address; empty: exempt
  bool sends_pings = false; // keeps alive with `ping` events, since scripts see neither comments nor control frames
  bool is_chunked = false;  // proxies then pass each event on at once, and a client can tell a break from the end
  std::uint32_t access_checked = 0; // at so many `ended_access::changes`

  void keep_alive(std::chrono::steady_clock::time_point now);
  /// Ends the stream once its event has been stale on this node for `patience`, so that the client reconnects to another
  /// node. True: it is stale, and the stream has nothing to send.
  bool end_if_stale(steady_time now);
  /// Ends the response, unless a write is pending, and closes the connection.
  void close();

protected:
  /// How long the stream stays open without news.
  virtual milliseconds patience() const { return {}; }

  /// Tells the client, with the next event, to take up to about this long before it reconnects.
  void spread_reconnect(milliseconds spread);

  /// Sends one event; closes the stream after it if it is the `last`.
  void send(std::string_view event, std::string_view id, std::string_view json, bool last = false);
  /// Sends an event together with the next one, or at `flush`: one packet instead of two.
  void send_later(std::string_view event, std::string_view id, std::string_view json);
  void flush();
  /// Sends one reservation as a `booking` event.
  void send_booking(std::string_view id, const views::plan_view& plan, const domain::reservation_reply& r,
                    bool last = false);

  /// Sends events that are in their wire form already.
  void send_framed(std::string events) {
    spoken_ = steady_now();
    write(std::move(events));
  }

  auto executor() { return socket_.get_executor(); }

  push_hub& hub_;
  std::shared_ptr<views::event_view> event_;

  rpc::requester& partitions();
  steady_time steady_now() const;
  const position_pace& pace() const;
  net::edge& edge();
  const views::read_models& models() const;

private:
  void write(std::string bytes);
  void take_next();
  void write_on();
  /// Counts the buffers towards the budget while the stream waits for its client.
  void hold_buffers();
  void disconnect();
  void watch();
  void heard(net::web_socket::frame kind, std::string_view payload);

  net::client_socket socket_;
  net::buffer_budget::lease lease_;
  const push_framing* framing_ = &push_framing::server_sent;
  net::web_socket::reader frames_;
  std::string out_;
  std::size_t done_ = 0;
  std::string next_; // events that wait for a pending write, or for the next; bounded
  std::chrono::steady_clock::time_point spoken_{};
  std::chrono::steady_clock::time_point taken_{}; // when the client last accepted data
  std::optional<steady_time> stale_since_;
  milliseconds spread_{}; // as the client was told
  bool writing_ = false;
  bool last_ = false;
  bool is_complete_ = false; // `out_` ends the response
  bool over_ = false;
  std::array<char, 64> ignored_{};
};

/// Says when to query a pending reservation. A leader publishes the settlement of a payment once, and that message may
/// be lost if the leader fails; hence a stream also asks every few seconds.
class settlement_watch {
public:
  /// True on the first call, and every 3 s while `pending`.
  bool is_due(std::chrono::steady_clock::time_point now, bool pending) {
    constexpr std::chrono::seconds every{3};
    if (looked_ != std::chrono::steady_clock::time_point{} && (!pending || now - looked_ < every))
      return false;
    looked_ = now;
    return true;
  }

private:
  std::chrono::steady_clock::time_point looked_{};
};

/// The visitor's place in line: `position`, `admitted`, `expired`, `notice`; and the visitor's reservations: `booking`.
class ticket_stream final : public push_stream, private board_reader {
public:
  ticket_stream(push_hub& hub, net::client_socket socket, const call_ptr& c);
  void prepare(board_batch& batch, steady_time now) override;
  void look(std::chrono::steady_clock::time_point now) override;
  steady_time rests_until(steady_time now) const override;
  void changed(const domain::reservation_update& update) override;

  const auth::claims* listener() const override { return &who_; }

private:
  /// What is sent within a second of its change, at any position.
  struct circumstances {
    std::optional<wall_time> opens_at;
    domain::event_phase phase{};
    std::optional<bool> in_draw;
    bool is_away = false;
    bool is_standby = false;
    bool is_due = false;
    bool is_missed = false;

    bool operator==(const circumstances&) const = default;
  };

  static circumstances circumstances_of(const views::ticket_view& v) {
    return {v.opens_at, v.phase, v.in_draw, v.is_away, v.is_standby, v.is_due, v.is_missed};
  }

  void read_board(const views::serving_board& board, steady_time now, wall_time wall) override;

  void on_event_removed() override { close(); }

  /// Whether the board shows that the client's admission is still as it was sent.
  bool is_visit_unchanged(const views::serving_board& board) const;
  void ask_leader(steady_time now);
  milliseconds patience() const override;
  /// When this view is due, if the client has another.
  std::chrono::steady_clock::time_point due_at(const views::ticket_view& v) const;
  void say(const views::ticket_view& v, std::chrono::steady_clock::time_point now);
  void tell_bookings();
  void tell_booking(const domain::reservation_reply& r);

  auth::claims who_;
  net::client_address peer_;
  bool is_background_;
  std::string known_;
  std::string text_;
  domain::ticket_state state_{};
  circumstances circumstances_;
  bool is_at_back_ = false;                 // see position_pace.hpp
  std::uint64_t seen_ = 0;                  // the board's changes that the client has
  std::uint64_t read_at_ = 0;               // the board's changes before the last `read_board`
  std::unique_ptr<views::ticket_view> due_; // from `read_board` to `look`
  bool needs_leader_ = false;               // likewise
  std::chrono::steady_clock::time_point said_{};
  std::chrono::steady_clock::time_point estimated_{};
  steady_time far_back_checked_ = steady_now();
  lasting_presence presence_;
  std::chrono::steady_clock::time_point ask_again_{};
  bool asking_ = false;
  std::map<reservation_id, domain::reservation_reply> told_; // as last sent
  settlement_watch watch_;
};

/// One reservation: `booking`, until it failed, was cancelled or was refunded.
class reservation_stream final : public push_stream {
public:
  reservation_stream(push_hub& hub, net::client_socket socket, const call_ptr& c, const reservation_id& id);
  void look(std::chrono::steady_clock::time_point now) override;
  void changed(const domain::reservation_update& update) override;

  const auth::claims* listener() const override { return &who_; }

private:
  void say(const domain::reservation_reply& r);

  auth::claims who_;
  reservation_id id_;
  domain::reservation_reply known_;
  settlement_watch watch_;
};

} // namespace sluice::http
