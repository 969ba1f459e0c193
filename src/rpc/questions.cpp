#include "rpc/questions.hpp"

namespace sluice::node {

void questions::answer(const std::string& name, const std::string& text, std::function<void(std::string)> done) const {
  auto known = handlers_.find(name);
  if (known == handlers_.end())
    return done({}); // only newer versions ask it
  known->second(text, std::move(done));
}

void questions::pass(node_id to, const std::string& name, const std::string& text,
                     std::function<void(std::string)> done, std::chrono::milliseconds patience) {
  if (to == self_)
    return answer(name, text, std::move(done));
  peers_->ask(
      to, name, text,
      [done = std::move(done)](std::optional<std::string> answer) { done(std::move(answer).value_or("")); }, patience);
}

} // namespace sluice::node
