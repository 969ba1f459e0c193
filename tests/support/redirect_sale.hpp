// An event that is paid on a provider's page, with one buyer who holds a seat.
#pragma once

#include "support/fake_provider.hpp"
#include "support/fake_services.hpp"
#include "support/test_node.hpp"

#include <chrono>
#include <stdexcept>
#include <string>

namespace sluice::test {

struct redirect_sale {
  /// `account`: one of fake_accounts.
  explicit redirect_sale(const std::string& account = "stripe") {
    node.put_event("show", {}, R"("origins":["https://shop.example"],"payment":")" + account + '"');
    ann.enter();
    hold = ann.hold({"A-1-1"});
  }

  /// `more`: JSON members, each after a comma.
  http_response try_pay(const std::string& more = {}, const std::string& key = "pay") {
    return node.post(hold + "/payment", R"({"method":"redirect")" + more + '}', ann.admission,
                     {{"Idempotency-Key", key}});
  }

  /// Begins the payment and waits for its link. Sets `id` and `path`.
  void open_checkout(const std::string& more = {}) {
    auto begun = try_pay(more);
    id = begun.text("/reservationId");
    path = begun.field("Location");
    if (!node.within(std::chrono::seconds{1}, [this] { return reservation().has("/redirectUrl"); }))
      throw std::runtime_error{"no link: " + reservation().body};
  }

  http_response reservation() { return node.get(path, ann.token); }

  bool becomes(const std::string& state) {
    return node.within(std::chrono::seconds{3}, [&] { return reservation().text("/state") == state; });
  }

  test_node node;
  customer ann{node, "show", "ann"};
  std::string hold; // its path
  std::string id;   // of the reservation
  std::string path;
};

} // namespace sluice::test
