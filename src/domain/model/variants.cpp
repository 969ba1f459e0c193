// The special members of the large variants.
#include "base/core/large_variant_members.hpp"
#include "domain/model/effects.hpp"

template class sluice::large_variant<sluice::domain::event_message::variant>;
template class sluice::large_variant<sluice::domain::session_message::variant>;
template class sluice::large_variant<sluice::domain::session_query::variant>;
template class sluice::large_variant<sluice::domain::seat_block_message::variant>;
template class sluice::large_variant<sluice::domain::area_message::variant>;
template class sluice::large_variant<sluice::domain::catalogue_message::variant>;
template class sluice::large_variant<sluice::domain::consumers_message::variant>;
template class sluice::large_variant<sluice::domain::fact::variant>;
template class sluice::large_variant<sluice::domain::reply::variant>;
template class sluice::large_variant<sluice::domain::publication::variant>;
template class sluice::large_variant<sluice::domain::effect::variant>;
