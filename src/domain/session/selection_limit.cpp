#include "domain/session/selection_limit.hpp"

#include "domain/session/session_context.hpp"

namespace sluice::domain {

void selection_limit::on(const session_context& ctx, const save_selection& c) {
  if (c.selection.size() > save_selection::bytes_max)
    return ctx.refuse(errc::too_many_seats, "the selection is too long; name fewer seats or items");
  if (empty() || since_ + period <= ctx.now.log) {
    since_ = ctx.now.log;
    saves_ = 0;
  }
  if (saves_ >= saves_max)
    return ctx.refuse(errc::action_not_allowed, "the selection was saved too often today");
  ++saves_;
  ctx.record(selection_saved{ctx.user, c.selection});
  ctx.respond(done{});
}

} // namespace sluice::domain
