#include "services/admission/silence_poll.hpp"

#include "services/admission/decisions.hpp"

#include <memory>
#include <mutex>
#include <utility>

namespace sluice::admission {

namespace {

/// One question to all nodes, until the last one has answered.
struct poll_round {
  std::mutex lock;
  std::size_t missing = 0;
  bool is_whole = true; // every node answered
  silences shortest;
  std::function<void(const silences&)> done;
};

} // namespace

silence_poll::silence_poll(views::read_models& models, rpc::rpc_channel& calls) : calls_{calls} {
  calls_.answer_with<rpc::calls::heard>([&models](const rpc::calls::heard& q, const auto& done) {
    auto event = models.find(q.event);
    bool is_sound = event && q.first <= q.last && q.last.value - q.first.value < tickets_max;
    done(rpc::calls::heard::answer{is_sound ? event->silence(q.first, q.last) : std::string{}});
  });
}

void silence_poll::ask(event_number event, ticket_number first, ticket_number last, std::vector<node_id> others,
                       std::function<void(const silences&)> done) {
  others.push_back(calls_.self());
  auto r = std::make_shared<poll_round>();
  r->missing = others.size();
  r->shortest = {first, last, std::string(last.value - first.value + std::size_t{1}, '\xFF')};
  r->done = std::move(done);
  for (auto node : others)
    calls_.ask(node, rpc::calls::heard{event, first, last}, [r](const result<rpc::calls::heard::answer>& answer) {
      std::unique_lock lock{r->lock};
      r->is_whole = r->is_whole && answer;
      if (answer)
        merge_silences(r->shortest.codes, answer->silences);
      if (--r->missing > 0)
        return;
      lock.unlock();
      if (r->is_whole)
        r->done(r->shortest);
    });
}

} // namespace sluice::admission
