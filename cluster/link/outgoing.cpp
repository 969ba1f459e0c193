#include "cluster/link/outgoing.hpp"

#include "base/core/text/host_port.hpp"
#include "base/logging/logging.hpp"
#include "cluster/link/exchange.hpp"
#include "sluice/peer.pb.h"

#include <algorithm>

namespace sluice::link {

namespace {

/// The other end answers whole envelopes: on a slow line a larger one would take longer than silence is borne.
constexpr std::size_t envelope_enough = 1024 * 1024;
constexpr std::chrono::seconds refusal_worth_telling{5};
constexpr std::size_t logged_reasons_max = 8; // per outage

} // namespace

links::outgoing::outgoing(links& owner, peer to)
    : owner_{owner}, to_{std::move(to)}, timer_{owner.context_}, resolver_{owner.context_} {}

void links::outgoing::start() {
  dial();
}

void links::outgoing::stop() {
  stopped_ = true;
  timer_.cancel();
  resolver_.cancel();
  if (open_.exchange(false))
    --owner_.open_lines_;
  if (channel_)
    channel_->close();
}

void links::outgoing::reset(const char* why) {
  if (channel_ && !stopped_)
    failed(why);
}

bool links::outgoing::continue_as(const peer& listed) {
  if (listed.name != to_.name || listed.disk != to_.disk || (listed.address != to_.address && !open_))
    return false;
  std::lock_guard lock{lock_};
  to_.address = listed.address;
  return true;
}

peer_state links::outgoing::state() const {
  std::lock_guard lock{lock_};
  return {to_.node, to_.name, to_.address, open_, false, open_ ? std::string{} : error_};
}

// ---- dialling --------------------------------------------------------------------------------------------------------

void links::outgoing::dial() {
  if (stopped_)
    return;
  if (!host_port_from(to_.address))
    return failed("its address '" + to_.address + "' is not of the form host:port", cause::configuration);
  // A name is looked up for every attempt, so a peer can move by changing what its name resolves to.
  resolve(resolver_, to_.address, [self = shared_from_this()](const error_code& e, std::vector<tcp::endpoint> where) {
    if (self->stopped_)
      return;
    if (e)
      return self->failed("cannot resolve " + self->to_.address, e);
    self->connect(std::move(where));
  });
}

void links::outgoing::connect(std::vector<tcp::endpoint> where) {
  // Begin with another of the name's addresses each time: a dead host uses up the whole timeout.
  if (!where.empty())
    std::rotate(where.begin(), where.begin() + static_cast<std::ptrdiff_t>(attempts_++ % where.size()), where.end());
  channel_ = std::make_shared<channel>(tcp::socket{owner_.context_}, owner_.tls_);
  auto line = channel_;
  // A host that is down answers nothing: give up by ourselves.
  timer_.expires_after(owner_.options_.silent_max);
  timer_.async_wait([self = shared_from_this(), line](const error_code& e) {
    if (!e && !self->open_) // the timer may have expired just before the Welcome was handled
      line->close();
  });
  asio::async_connect(line->socket(), where, [self = shared_from_this(), line](const error_code& e, const auto&) {
    if (self->channel_ != line || self->stopped_)
      return;
    if (e)
      return self->failed("cannot reach " + self->to_.address, e);
    line->handshake(true, [self, line](const error_code& failed) {
      if (self->channel_ != line || self->stopped_)
        return;
      if (failed)
        return self->failed("the TLS handshake with " + self->to_.address + " failed", failed);
      self->greet();
    });
  });
}

void links::outgoing::greet() {
  // Another node may have this address by now. It is not asked for a connection, but can exchange addresses.
  hello_ = owner_.hello_to(owner_.tls_ && channel_->peer_name() != to_.name ? node_id{} : to_.node);
  auto line = channel_;
  line->write(hello_, [self = shared_from_this(), line](const error_code& e) {
    if (self->channel_ != line || self->stopped_)
      return;
    if (e)
      return self->failed("it closed the connection", e);
    line->read(greeting_max, [self, line](const error_code& failed, const std::string& body) {
      if (self->channel_ != line || self->stopped_)
        return;
      if (failed)
        return self->failed("it did not answer", failed);
      self->take_welcome(body);
    });
  });
}

void links::outgoing::take_welcome(const std::string& body) {
  proto::Welcome welcome;
  if (!welcome.ParseFromString(body))
    return failed("it did not answer like a Sluice node", cause::configuration);
  if (!welcome.addresses().empty())
    owner_.hears_.addresses_received({}, welcome.addresses());
  if (auto certified = channel_->peer_name(); owner_.tls_ && certified != to_.name)
    return failed(to_.address + " has the certificate of '" + certified + "', not of '" + to_.name + "'",
                  cause::configuration);
  if (!welcome.refused().empty()) {
    if (auto why = welcome.unwelcome(); why == 1 || why == 2)
      owner_.hears_.turned_away(static_cast<unwelcome>(why));
    return failed("it refuses this node: " + welcome.refused(), cause::refusal);
  }
  // One whose disk was replaced takes us for its own; what it would hear from us it could not answer.
  if (welcome.disk() != to_.disk)
    return failed(to_.address + " runs on an old disk of '" + to_.name +
                      "': a data folder that was replaced must not be started again",
                  cause::configuration);
  if (auto why = owner_.why_rejected(to_.node, welcome.incarnation()); !why.empty())
    return failed(why, cause::configuration);
  opened(welcome.incarnation());
}

void links::outgoing::opened(std::uint64_t incarnation) {
  peer_incarnation_ = incarnation;
  heard_ = std::chrono::steady_clock::now();
  logged_.clear();
  refused_since_.reset();
  {
    std::lock_guard lock{lock_};
    pending_.assign(1, {});
    queued_ = 0;
    open_ = true;
  }
  ++owner_.open_lines_;
  logging::info("peer.opened node={} name={} address={}", to_.node.value, to_.name, to_.address);
  listen_for_pongs();
  ping();
  owner_.hears_.opened(to_.node);
}

// ---- open ------------------------------------------------------------------------------------------------------------

void links::outgoing::listen_for_pongs() {
  auto line = channel_;
  line->read(greeting_max, [self = shared_from_this(), line](const error_code& e, const std::string&) {
    if (self->channel_ != line || self->stopped_)
      return;
    if (e)
      return self->failed("the connection broke: " + e.message());
    self->heard_ = std::chrono::steady_clock::now();
    self->listen_for_pongs();
  });
}

void links::outgoing::ping() {
  if (std::chrono::steady_clock::now() - heard_ > owner_.options_.silent_max)
    return failed("it stopped answering");
  proto::PeerItem item;
  item.mutable_ping()->set_number(1);
  send(item.SerializeAsString(), ~std::size_t{0});
  timer_.expires_after(owner_.options_.ping_every);
  timer_.async_wait([self = shared_from_this(), line = channel_](const error_code& e) {
    if (!e && self->channel_ == line && !self->stopped_)
      self->ping();
  });
}

bool links::outgoing::send(std::string_view item, std::size_t queue_max) {
  bool post = false;
  {
    std::lock_guard lock{lock_};
    if (!open_ || queued_ + item.size() > queue_max)
      return false;
    if (pending_.back().size() >= envelope_enough)
      pending_.emplace_back();
    auto before = pending_.back().size();
    append_item(pending_.back(), item);
    queued_ += pending_.back().size() - before;
    post = !std::exchange(flush_posted_, true);
  }
  if (post)
    asio::post(owner_.context_, [self = shared_from_this()] { self->flush(); });
  return true;
}

/// One envelope at a time; what comes meanwhile goes into the next.
void links::outgoing::flush() {
  {
    std::lock_guard lock{lock_};
    flush_posted_ = false;
    if (writing_ || !open_ || stopped_ || pending_.front().empty())
      return;
    sending_.clear();
    sending_.swap(pending_.front());
    if (pending_.size() > 1)
      pending_.pop_front();
  }
  writing_ = true;
  auto line = channel_;
  line->write(sending_, [self = shared_from_this(), line](const error_code& e) {
    if (self->channel_ != line || self->stopped_)
      return;
    self->writing_ = false;
    if (e)
      return self->failed("the connection broke: " + e.message());
    self->owner_.bytes_sent_ += self->sending_.size();
    ++self->owner_.envelopes_sent_;
    {
      std::lock_guard lock{self->lock_};
      self->queued_ -= self->sending_.size();
    }
    self->flush();
  });
}

void links::outgoing::failed(const std::string& step, const error_code& e) {
  // With TLS 1.3, a rejected certificate shows only after the handshake, as the error of a read.
  bool is_tls = e.category() == asio::error::get_ssl_category();
  bool has_timed_out = e == asio::error::operation_aborted || e == asio::error::bad_descriptor; // see `connect`
  failed(step + ": " + (has_timed_out ? "timed out" : e.message()), is_tls ? cause::configuration : cause::network);
}

void links::outgoing::failed(const std::string& why, cause kind) {
  bool was_open = false;
  {
    std::lock_guard lock{lock_};
    was_open = open_.exchange(false);
    error_ = why;
    pending_.assign(1, {});
    queued_ = 0;
  }
  owner_.open_lines_ -= was_open ? 1 : 0;
  writing_ = false;
  if (channel_)
    channel_->close();
  channel_.reset();
  if (stopped_)
    return;
  log_failure(why, kind, was_open);
  if (was_open) {
    ++owner_.lines_lost_;
    owner_.hears_.lost(to_.node);
  }
  timer_.expires_after(owner_.options_.dial_again);
  timer_.async_wait([self = shared_from_this()](const error_code& e) {
    if (!e)
      self->dial();
  });
}

/// `peer.opened` marks the end of the outage.
void links::outgoing::log_failure(const std::string& why, cause kind, bool was_open) {
  auto now = std::chrono::steady_clock::now();
  if (kind != cause::refusal)
    refused_since_.reset();
  else if (!refused_since_)
    refused_since_ = now;
  // Nodes that have not heard of a new member yet refuse it for a moment.
  if (refused_since_ && now - *refused_since_ < refusal_worth_telling)
    return;
  if (logged_.size() >= logged_reasons_max || !logged_.insert(kind == cause::network ? std::string{} : why).second)
    return;
  logging::write(was_open ? logging::level::warn : logging::level::info, "peer.lost node={} name={} why={}; {}",
                 to_.node.value, to_.name, why,
                 kind == cause::network
                     ? "trying again; check that it is running and can be reached"
                     : "trying again; compare the addresses, certificates and clusters of both nodes");
}

} // namespace sluice::link
