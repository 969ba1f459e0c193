#include "node/monitoring/resource_monitor.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "base/net/ca_bundle.hpp"
#include "base/net/health_call.hpp"
#include "node/monitoring/memory_pressure.hpp"

#include <algorithm>
#include <fstream>
#include <thread>
#include <utility>

#include <sys/statvfs.h>
#include <unistd.h>

namespace sluice::node {

namespace {

/// This process's resident memory, in bytes.
std::uint64_t memory_in_use() {
  std::ifstream statm{"/proc/self/statm"};
  std::uint64_t total = 0;
  std::uint64_t resident = 0;
  statm >> total >> resident;
  return resident * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

disk_room room_on_disk(const std::filesystem::path& folder) {
  struct statvfs disk {};

  if (::statvfs(folder.c_str(), &disk) != 0)
    return {};
  return {disk.f_bavail * disk.f_frsize, (disk.f_blocks - disk.f_bfree) * disk.f_frsize};
}

} // namespace

resource_monitor::resource_monitor(const parts& p) : parts_{p} {
  // The first status goes to other nodes before the jobs run.
  usage_.memory = memory_in_use();
  measure_disk();
  p.jobs.every(milliseconds{250}, "memory", [this](auto) { measure_memory(); });
  p.jobs.every(milliseconds{500}, "processor", [this](auto) { measure_cpu(); });
  p.jobs.every(
      milliseconds{500}, "disk", [this](auto) { measure_disk(); }, &files_);
  p.jobs.every(
      std::chrono::seconds{2}, "certificates", [this](auto) { certificates_.look(wall_now()); }, &files_);
  add_shop_probe();
  p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

void resource_monitor::watch_certificates() {
  const auto& settings = parts_.settings;
  if (parts_.edge.tls)
    certificates_.add({.certificates = {settings.tls_certificate}, .key = settings.tls_key, .reload = [this] {
                         return parts_.edge.tls->reload();
                       }});
  if (const auto& tls = settings.cluster_tls; !tls.empty())
    certificates_.add({.certificates = {tls.certificate, tls.ca}, .key = tls.key, .reload = [this] {
                         return parts_.peers.renew_tls();
                       }});
  auto reload_bundle = [] {
    net::reload_ca_bundle();
    return std::string{};
  };
  if (auto bundle = net::ca_bundle_file(); !bundle.empty())
    certificates_.add({.certificates = {bundle}, .reload = reload_bundle, .may_be_public_bundle = true});
}

void resource_monitor::reload_certificates() {
  certificates_.look(wall_now(), true);
}

void resource_monitor::stop() {
  files_.stop();
  probes_.stop();
}

resource_usage resource_monitor::usage() const {
  std::lock_guard lock{lock_};
  return usage_;
}

void resource_monitor::measure_cpu() {
  static const auto cores = std::thread::hardware_concurrency();
  auto cpu = sample_cpu();
  auto shortage = cpu_shortage_between(std::exchange(last_cpu_, cpu), cpu);
  parts_.edge.is_machine_busy = shortage.is_machine_busy;
  std::lock_guard lock{lock_};
  usage_.load_percent = cpu_.percent(cpu.at, cpu.used, cores);
  usage_.is_cpu_short = shortage.affects_process;
}

void resource_monitor::measure_memory() {
  auto limit_mib = parts_.settings.memory_limit_mib;
  auto used = memory_in_use();
  // Refusing joins frees nothing of what connections use. The allocator keeps their memory for a while after they close.
  connection_memory_ = std::max(parts_.edge.connection_memory(), connection_memory_ - connection_memory_ / 256);
  auto pressure =
      memory_pressure_of(used - std::min(used, connection_memory_), limit_mib * 1024 * 1024, parts_.edge.crowded);
  {
    std::lock_guard lock{lock_};
    usage_.memory = used;
    usage_.is_memory_full = pressure.crowded;
  }
  parts_.peers.note_full_nodes(parts_.edge.crowded_partitions);
  if (parts_.edge.crowded.exchange(pressure.crowded) != pressure.crowded)
    logging::warn("node.memory used-mib={} limit-mib={} {}", used >> 20, limit_mib,
                  pressure.crowded
                      ? "joins=refused: nobody can join this node's queues; raise --memory-limit-mib, or add "
                        "a node (see: sluicectl cluster advise)"
                      : "joins=taken");
  if (pressure.sleep)
    parts_.replicas.shrink();
}

void resource_monitor::measure_disk() {
  auto room = room_on_disk(parts_.settings.data);
  auto before = usage().disk_state;
  auto state = disk_pressure_of(room.free, room.free + room.used, before.full);
  {
    std::lock_guard lock{lock_};
    usage_.disk = room;
    usage_.disk_state = state;
  }
  parts_.edge.disk_full = state.full;
  if (state.full != before.full)
    logging::warn("node.disk free-mib={} {}", room.free >> 20,
                  state.full
                      ? "joins=refused: nobody can join the queues that this node leads, and it stops when nothing can "
                        "be written; free some space"
                      : "joins=taken");
  else if (state.low && !before.low)
    logging::warn("node.disk free-mib={}: the disk is filling up, and the node stops when it is full; free some space",
                  room.free >> 20);
}

void resource_monitor::add_shop_probe() {
  static constexpr milliseconds interval{5'000};
  static constexpr milliseconds timeout{3'000};
  auto address = web_address::from(parts_.settings.sale_health);
  if (!address)
    return;
  auto probe = [this, address = *address](auto) {
    bool is_healthy = net::is_well(address, timeout);
    if (std::lock_guard lock{lock_}; std::exchange(usage_.is_shop_healthy, is_healthy) == is_healthy)
      return interval;
    logging::warn("node.sale-health address={} {}", parts_.settings.sale_health,
                  is_healthy ? "well=true" : "well=false: queues with `adaptive` slow down until it answers 2xx again");
    return interval;
  };
  parts_.jobs.add("shop health", std::move(probe), &probes_, interval); // the shop may start after the node
}

void resource_monitor::write_metrics(metrics::scrape& out) const {
  for (const auto& c : certificates_.observe())
    if (c.expires)
      out.gauge("sluice_certificate_ends_seconds", "earliest expiry of the certificates in use, as Unix time",
                static_cast<double>(to_ms(*c.expires)) / 1'000, {{"file", c.file}});
  out.gauge("process_resident_memory_bytes", "resident memory", memory_in_use());
}

} // namespace sluice::node
