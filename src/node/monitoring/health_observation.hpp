// Converts between the statuses that nodes exchange and the plain data of the diagnosis.
#pragma once

#include "platform/diagnosis/observation.hpp"
#include "services/control/cluster_observer.hpp"

namespace sluice::node {

/// `statuses` are the fresh ones. Leaves the partitions' events empty.
diagnosis::cluster_observation observe_cluster(const control::cluster_view& view,
                                               const control::node_statuses& statuses);

using finding_list = google::protobuf::RepeatedPtrField<proto::NodeStatus::Finding>;

/// Adds a node's findings of one scope to a list of its status.
void report_findings(const diagnosis::findings& own, diagnosis::scope scope, finding_list& list);
diagnosis::findings reported_findings(const finding_list& list, diagnosis::scope scope, const std::string& reporter);

/// What findings and `sluicectl event release` call it: an event's id, or a name such as "sluice.ranking".
std::string name_of_unit(const entity_ref& unit, const domain::catalogue_update& catalogue);

} // namespace sluice::node
