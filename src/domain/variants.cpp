// The special members of the large variants.
#include "base/core/large_variant_members.hpp"
#include "domain/effects.hpp"

namespace sluice {

template class large_variant<domain::event_message::variant>;
template class large_variant<domain::session_message::variant>;
template class large_variant<domain::session_query::variant>;
template class large_variant<domain::seat_block_message::variant>;
template class large_variant<domain::area_message::variant>;
template class large_variant<domain::catalogue_message::variant>;
template class large_variant<domain::consumers_message::variant>;
template class large_variant<domain::fact::variant>;
template class large_variant<domain::reply::variant>;
template class large_variant<domain::publication::variant>;
template class large_variant<domain::effect::variant>;

} // namespace sluice
