// Admin routes that show an event's largest clients, remove one of them, and end a single hold.
#include "api/http/routes.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/ban_list.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace sluice::http::routes {

namespace {

void write_client_usage(json::json_writer& w, const domain::client_usage& u) {
  w.field("waiting", u.waiting).field("slowed", u.slowed).field("visits", u.visits).field("held", u.held);
  w.field("buyers", u.buyers).field("onWaitingLists", u.listed);
}

/// Null: the call was answered.
const domain::clients_reply* clients_in(bridge& b, const call_ptr& c, const domain::reply& reply) {
  if (const auto* why = std::get_if<domain::refusal>(&reply))
    b.fail(c, *why);
  return std::get_if<domain::clients_reply>(&reply);
}

void list_largest_clients(bridge& b, const call_ptr& c) {
  b.partitions().ask(event_of(c), domain::ask_clients{}, [&b, c](const domain::reply& reply, log_index) {
    const auto* told = clients_in(b, c, reply);
    if (told == nullptr)
      return;
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("fairShare", c->plan->definition().fair_share);
    w.field("behindUntrustedProxy", c->event->clients().is_behind_proxy());
    write_client_usage(w.key("total").begin_object(), told->total);
    w.end_object().key("clients").begin_array();
    for (const auto& usage : told->clients) {
      w.begin_object().field("client", views::hashed_client_text(usage.client));
      w.field("kind", usage.client.host ? "ADDRESS" : "NETWORK");
      w.field("dominates",
              views::can_be_dominated(c->plan->definition()) && views::dominant_share(usage, told->total) > 0);
      write_client_usage(w, usage);
      w.end_object();
    }
    w.end_array().end_object();
    b.answer_json(c, 200, std::move(text));
  });
}

/// Removes the entries in as many commands as it takes, and then asks the sessions for the bookings.
class client_removal : public std::enable_shared_from_this<client_removal> {
public:
  client_removal(bridge& b, call_ptr c, const domain::client_id& client, bool is_dry_run)
      : bridge_{b}, call_{std::move(c)}, usage_{client}, is_dry_run_{is_dry_run} {}

  void start() { is_dry_run_ ? find_users() : remove_after({}); }

private:
  void remove_after(ticket_number after) {
    domain::remove_client command{usage_.client, after, call_->key_name, rpc::new_request_id()};
    bridge_.partitions().propose(event_of(call_), command,
                                 [self = shared_from_this()](const domain::reply& reply, log_index) {
                                   if (const auto* told = clients_in(self->bridge_, self->call_, reply)) {
                                     self->add(*told);
                                     told->more_after ? self->remove_after(told->more_after) : self->find_users();
                                   }
                                 });
  }

  void add(const domain::clients_reply& told) {
    using usage = domain::client_usage;
    for (const auto& more : told.clients)
      for (auto measure : {&usage::waiting, &usage::slowed, &usage::visits, &usage::held, &usage::listed})
        usage_.*measure += more.*measure;
  }

  void find_users() {
    bridge_.partitions().ask(event_of(call_), domain::ask_clients{usage_.client},
                             [self = shared_from_this()](const domain::reply& reply, log_index) {
                               if (const auto* told = clients_in(self->bridge_, self->call_, reply))
                                 self->take_users(*told);
                             });
  }

  void take_users(const domain::clients_reply& told) {
    if (is_dry_run_)
      add(told);
    usage_.buyers = told.clients.empty() ? 0 : told.clients.front().buyers;
    users_ = told.users;
    is_complete_ = !told.more_after;
    purchases_.resize(users_.size());
    ask_sessions();
  }

  void ask_sessions() {
    constexpr std::size_t at_once = 100;
    if (answered_ == users_.size())
      return answer();
    for (auto i = asked_, end = asked_ = std::min(asked_ + at_once, users_.size()); i < end; ++i)
      bridge_.partitions().ask(entity_ref::of_session(call_->event->number(), users_[i]), domain::ask_reservations{},
                               [self = shared_from_this(), i](const domain::reply& reply, log_index) {
                                 if (const auto* own = std::get_if<domain::reservations_reply>(&reply))
                                   self->purchases_[i] = own->reservations;
                                 else
                                   self->is_complete_ = false;
                                 if (++self->answered_ == self->asked_)
                                   self->ask_sessions();
                               });
  }

  void answer() {
    using enum domain::reservation_state;
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("client", views::hashed_client_text(usage_.client)).field("dryRun", is_dry_run_);
    write_client_usage(w, usage_);
    w.key("bookings").begin_array();
    for (std::size_t i = 0; i < users_.size(); ++i)
      for (const auto& r : purchases_[i]) {
        if (r.state != confirmed && r.state != paying && r.state != stuck)
          continue;
        w.begin_object().field("reservationId", to_text(r.reservation));
        w.field("bookingNumber", domain::booking_number_of(r.reservation)).field("userId", users_[i]);
        w.field("state", word_of(r.state)).field("quantity", domain::count_of(r.parts));
        w.field("amount", r.amount).field("currency", r.currency).end_object();
      }
    w.end_array().field("bookingsComplete", is_complete_).end_object();
    bridge_.answer_json(call_, 200, std::move(text));
  }

  bridge& bridge_;
  call_ptr call_;
  domain::client_usage usage_;
  bool is_dry_run_;
  bool is_complete_ = true;
  std::vector<std::string> users_;
  std::vector<std::vector<domain::reservation_reply>> purchases_; // by user
  std::size_t asked_ = 0;
  std::size_t answered_ = 0;
};

void remove_client_entries(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  std::vector<domain::client_id> named;
  bool is_dry_run = false;
  auto read = [&](json::object_reader& r) {
    std::string client;
    r.read("client", client, true).read("dryRun", is_dry_run);
    named = b.filter().clients_named(views::client_text(client));
    if (!client.empty() && named.size() != 1)
      r.fail("client", "must be hash:ID as listed by `sluicectl fairness`, an address, a /24 or an IPv6 /48");
  };
  if (read_body(b, c, false, read) && !named.empty())
    std::make_shared<client_removal>(b, c, named.front(), is_dry_run)->start();
}

void end_hold_for_staff(bridge& b, const call_ptr& c) {
  auto hold = hold_in_path(*c);
  if (!hold)
    return b.fail(c, hold.why());
  b.partitions().ask(
      event_of(c), domain::ask_owner{{hold->bytes}}, [&b, c, id = *hold](const domain::reply& reply, log_index) {
        if (const auto* why = std::get_if<domain::refusal>(&reply))
          return why->why == errc::reservation_unknown ? b.fail(c, errc::hold_unknown, "there is no such hold")
                                                       : b.fail(c, *why);
        auto session = entity_ref::of_session(id.event(), std::get<domain::owner_reply>(reply).user);
        b.partitions().propose(session, domain::release_hold{{}, id, c->key_name},
                               [&b, c](const domain::reply& done, log_index) { answer_done(b, c, done); });
      });
}

} // namespace

std::vector<route> client_routes() {
  using enum boost::beast::http::verb;
  using enum domain::key_role;
  return {
      {get, "/admin/v1/events/{event}/clients", body_kind::none, viewer, list_largest_clients, an_event},
      {post, "/admin/v1/events/{event}/clients/remove", body_kind::json, operator_, remove_client_entries, an_event},
      {delete_, "/admin/v1/events/{event}/holds/{hold}", body_kind::none, operator_, end_hold_for_staff, an_event},
  };
}

} // namespace sluice::http::routes
