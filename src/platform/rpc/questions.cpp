#include "platform/rpc/questions.hpp"

namespace sluice::rpc {

void questions::answer(const std::string& name, const std::string& text, on_bytes done) const {
  auto known = handlers_.find(name);
  if (known == handlers_.end())
    return done({}); // a call that only newer versions know
  known->second(text, std::move(done));
}

void questions::send(node_id to, const std::string& name, const std::string& text,
                     std::function<void(std::optional<std::string>)> done, std::chrono::milliseconds timeout) {
  if (to == self_)
    return answer(name, text, std::move(done));
  peers_->ask(to, name, text, std::move(done), timeout);
}

} // namespace sluice::rpc
