#include "cluster/link/incoming.hpp"

#include "sluice/peer.pb.h"

namespace sluice::link {

namespace {

constexpr std::chrono::seconds greeting_patience{5};
constexpr std::chrono::seconds silence{5}; // pings come five times a second
constexpr std::chrono::milliseconds pongs_apart{150};

} // namespace

links::incoming::incoming(links& owner, tcp::socket socket)
    : owner_{owner}, channel_{std::move(socket), owner.tls_}, patience_{owner.context_} {}

void links::incoming::start() {
  patience_.expires_after(greeting_patience);
  patience_.async_wait([self = shared_from_this()](const error_code& e) {
    if (!e && !self->from_)
      self->close();
  });
  if (owner_.issues_certificates_)
    channel_.allow_anonymous();
  channel_.handshake(false, [self = shared_from_this()](const error_code& e) {
    if (e || self->closed_)
      return self->close();
    self->channel_.read(greeting_max, [self](const error_code& failed, const std::string& body) {
      if (failed || self->closed_)
        return self->close();
      self->take_hello(body);
    });
  });
}

void links::incoming::close() {
  if (std::exchange(closed_, true))
    return;
  patience_.cancel();
  channel_.close();
  owner_.greeting_.erase(shared_from_this());
  if (from_)
    owner_.gone(from_, this);
}

void links::incoming::take_hello(const std::string& body) {
  proto::Hello hello;
  if (!hello.ParseFromString(body) || (channel_.is_anonymous() && (hello.join().empty() || hello.public_key().empty())))
    return close();
  if (!hello.join().empty())
    return let_in({channel_.peer_name(), hello.join(), hello.join_token(), hello.public_key()});
  if (hello.probe() != 0)
    return answer_probe(hello.probe());
  proto::Welcome welcome;
  auto refused = owner_.refuse(hello, channel_.peer_name());
  if (refused.is_misdirected) { // not logged: the sender reports that it has the wrong address
    owner_.hears_.addresses_received({}, hello.addresses());
    std::lock_guard lock{owner_.lock_};
    welcome.set_addresses(owner_.addresses_);
  } else if (!refused.why.empty()) {
    owner_.log_refusal(hello.node(), hello.name(), refused.why);
  }
  if (!refused.why.empty()) {
    welcome.set_refused(refused.why);
    welcome.set_unwelcome(static_cast<std::uint32_t>(refused.is));
    return answer(welcome.SerializeAsString(), false);
  }
  heard_ = std::chrono::steady_clock::now();
  from_ = {hello.node()};
  incarnation_ = hello.incarnation();
  owner_.heard_from(from_, shared_from_this());
  owner_.hears_.addresses_received(from_, hello.addresses());
  {
    std::lock_guard lock{owner_.lock_};
    welcome.set_incarnation(owner_.self_.incarnation);
    welcome.set_disk(owner_.self_.disk);
    welcome.set_reads_packed(true);
    welcome.set_addresses(owner_.addresses_);
  }
  answer(welcome.SerializeAsString(), true);
}

void links::incoming::answer_probe(std::uint64_t disk) {
  proto::Welcome welcome;
  {
    std::lock_guard lock{owner_.lock_};
    if (disk == owner_.self_.disk)
      welcome.set_disk(disk);
    else
      welcome.set_refused("this is another node");
  }
  answer(welcome.SerializeAsString(), false);
}

bool links::incoming::is_in_use_by_another(std::uint64_t incarnation) const {
  return incarnation_ != incarnation && std::chrono::steady_clock::now() - heard_ < owner_.options_.silent_max;
}

void links::incoming::let_in(const join_request& request) {
  patience_.expires_after(std::chrono::seconds{30});
  owner_.hears_.asked_to_join(request, [self = shared_from_this()](std::string joined, std::string refused) {
    asio::post(self->owner_.context_, [self, joined = std::move(joined), refused = std::move(refused)] {
      if (self->closed_)
        return;
      proto::Welcome welcome;
      welcome.set_joined(joined);
      welcome.set_refused(refused);
      self->answer(welcome.SerializeAsString(), false);
    });
  });
}

void links::incoming::answer(std::string welcome, bool stay) {
  answer_ = std::move(welcome);
  channel_.write(answer_, [self = shared_from_this(), stay](const error_code& e) {
    if (e || !stay || self->closed_)
      return self->close();
    self->watch_silence();
    self->listen();
  });
}

void links::incoming::watch_silence() {
  if (closed_ || std::chrono::steady_clock::now() >= heard_ + silence)
    return close();
  patience_.expires_at(heard_ + silence);
  patience_.async_wait([self = shared_from_this()](const error_code& e) {
    if (!e)
      self->watch_silence();
  });
}

void links::incoming::listen() {
  channel_.read(frame_max, [self = shared_from_this()](const error_code& e, const std::string& envelope) {
    if (e || self->closed_)
      return self->close();
    self->take(envelope);
    if (!self->closed_)
      self->listen();
  });
}

void links::incoming::take(const std::string& envelope) {
  heard_ = std::chrono::steady_clock::now();
  owner_.bytes_received_ += envelope.size();
  ++owner_.envelopes_received_;
  owner_.hears_.received(from_, incarnation_, envelope);
  pong();
}

/// An empty frame says that this process lives. Under load that is said once for many envelopes.
void links::incoming::pong() {
  auto now = std::chrono::steady_clock::now();
  if (writing_ || now < said_ + pongs_apart)
    return;
  said_ = now;
  writing_ = true;
  answer_.clear();
  channel_.write(answer_, [self = shared_from_this()](const error_code& e) {
    self->writing_ = false;
    if (e)
      self->close();
  });
}

} // namespace sluice::link
