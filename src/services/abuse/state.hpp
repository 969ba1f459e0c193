// What a node knows about abusive clients. Shared by all its bridges; every member is thread-safe.
#pragma once

#include "services/abuse/challenge_provider.hpp"
#include "services/abuse/edge_book.hpp"
#include "services/abuse/key_refusals.hpp"
#include "services/abuse/proxy_detector.hpp"
#include "services/abuse/robot_signs.hpp"
#include "services/abuse/spending.hpp"

#include <atomic>
#include <memory>

namespace sluice::abuse {

struct state {
  spending spent;
  edge_book book;
  machine_beat beat;
  key_refusals refused_keys;
  proxy_detector proxies;
  std::shared_ptr<challenge_provider> provider; // null: challenges are proof of work
  std::atomic<bool> has_unnamed_proxy{false};   // a proxy on this machine that --trusted-proxy does not name
};

} // namespace sluice::abuse
