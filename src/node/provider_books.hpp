// The payment provider's own books: what Sluice writes into them with each authorisation, and how it reads them back.
#pragma once

#include "actors/provider_port.hpp"
#include "http/read_models.hpp"
#include "node/outbound.hpp"

#include <map>

namespace sluice::node {

/// "concert.9f86d081884c7d65": names one event of one cluster, also after a restore.
std::string sale_name(const http::event_view& event, const http::plan_view& plan);

/// "sale=NAME; seats=A-1-1,A-1-2" or "sale=NAME; area=floor; quantity=2". Ids have none of these separators.
std::string payment_metadata(const std::string& sale, const http::plan_view& plan,
                             const std::vector<domain::priced_part>& parts);
/// Empty if it names nothing, or something that the plan does not have.
std::vector<domain::wanted_part> parts_in(std::string_view metadata, const http::plan_view& plan);

struct provider_payment {
  domain::payment_state state{};
  std::optional<std::int64_t> amount;
  std::string metadata;
};

struct provider_list {
  enum class outcome : std::uint8_t { listed, not_offered, away, not_asked };

  outcome is = outcome::not_asked;
  std::map<reservation_id, provider_payment> payments = {};
  std::string failure = {}; // of `away`: what the provider answered, for the log
};

/// What it means that a page of the list was answered with this status (0: no answer) and no payments. Only a status that
/// says "there is no such resource or operation", on the first page, means that the provider has no list.
provider_list::outcome outcome_without_list(long status, bool is_first_page);

/// Blocks. For one thread.
class provider_books {
public:
  provider_books(const std::string& host_and_port, const std::atomic<bool>& stopping);

  provider_list list(const std::string& sale);
  /// Empty: the provider did not say.
  std::optional<domain::payment_state> state_of(const reservation_id& id);
  /// Whether the provider itself answers an inquiry about an unknown payment; a proxy in front of it cannot.
  bool answers_inquiries(event_number event);

private:
  std::string url_;
  outbound out_;
};

/// Stands before the provider: adds the metadata to authorisations, and answers for rehearsals itself.
class provider_front final : public actors::provider_port {
public:
  provider_front(actors::provider_port& provider, const http::read_models& models)
      : provider_{provider}, models_{models} {}

  void call(actors::provider_request request, std::function<void(domain::provider_answer)> done) override;

private:
  actors::provider_port& provider_;
  const http::read_models& models_;
};

} // namespace sluice::node
