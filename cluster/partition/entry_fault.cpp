#include "cluster/partition/entry_fault.hpp"

#include "base/core/assert.hpp"
#include "cluster/partition/wire.hpp"

#include <algorithm>

namespace sluice::partition {

void add_fault(std::vector<fault_record>& records, const entry_fault& fault, const std::string& build,
               log_index completed) {
  auto known = std::ranges::find_if(records, [&](const fault_record& r) { return r.fault.is_same(fault); });
  auto& record = known != records.end() ? *known : records.emplace_back();
  auto attempts = record.build == build ? record.attempts + 1 : 1;
  record = {fault, build, attempts, attempts >= fault_record::attempts_max && completed < fault.index};
}

std::string encode_faults(const std::vector<fault_record>& records) {
  proto::FaultRecords all;
  for (const auto& r : records) {
    auto& out = *all.add_records();
    encode(r.fault, *out.mutable_fault());
    out.set_build(r.build);
    out.set_attempts(r.attempts);
    out.set_is_promised(r.is_promised);
  }
  return all.SerializeAsString();
}

std::vector<fault_record> decode_faults(const std::string& bytes, log_index checkpoint) {
  proto::FaultRecords all;
  SLUICE_ASSERT(all.ParseFromString(bytes), "the stored faults of a replica are damaged");
  std::vector<fault_record> records;
  for (const auto& r : all.records())
    if (r.fault().index() > checkpoint)
      records.push_back({decode(r.fault()), r.build(), r.attempts(), r.is_promised()});
  return records;
}

} // namespace sluice::partition
