#include "node/monitoring/prometheus_text.hpp"

#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <map>
#include <string_view>
#include <vector>

namespace sluice::node {

namespace {

prometheus::MetricType prometheus_type(const metrics::sample& s) {
  using enum prometheus::MetricType;
  if (s.type == metrics::kind::gauge)
    return Gauge;
  return s.type == metrics::kind::counter ? Counter : Histogram;
}

prometheus::ClientMetric prometheus_metric(const metrics::sample& s) {
  prometheus::ClientMetric m;
  for (const auto& [name, value] : s.labels)
    m.label.push_back({name, value});
  // The serialiser reads only the member that belongs to the family's type.
  m.gauge.value = m.counter.value = m.histogram.sample_sum = s.value;
  for (const auto& b : s.buckets) {
    m.histogram.bucket.push_back({b.cumulative_count, b.upper_bound});
    m.histogram.sample_count = b.cumulative_count;
  }
  return m;
}

} // namespace

std::string prometheus_text(const metrics::scrape& scrape) {
  std::vector<prometheus::MetricFamily> families;
  std::map<std::string_view, std::size_t> positions;
  for (const auto& s : scrape.samples()) {
    auto [position, is_new] = positions.try_emplace(s.name, families.size());
    if (is_new)
      families.push_back({s.name, s.help, prometheus_type(s), {}});
    families[position->second].metric.push_back(prometheus_metric(s));
  }
  return prometheus::TextSerializer{}.Serialize(families);
}

} // namespace sluice::node
