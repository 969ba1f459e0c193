#include "sluice-bench/scenarios/onsale_guests.hpp"

#include <fstream>
#include <stdexcept>

namespace sluice::bench::onsale {

void guests::invite(const crowd_plan& plan, const std::filesystem::path& admin_key_file) const {
  if (folder_.empty())
    return;
  std::ofstream out{folder_ / "cluster.part"};
  out << admin_key_file.string() << '\n';
  for (const auto& node : plan.nodes)
    out << ntohs(node.sin_port) << '\n';
  out.close();
  std::filesystem::rename(folder_ / "cluster.part", folder_ / "cluster");
}

bool guests::allow(const char* stage) const {
  return folder_.empty() || std::filesystem::exists(folder_ / stage);
}

bool guests::have_finished() {
  if (have_finished_)
    return true;
  std::ifstream in{folder_ / "result"};
  if (!in)
    return false;
  if (!(in >> joins_))
    throw std::runtime_error{"the guests' result must begin with the number of their joins"};
  for (std::string seat; in >> seat;)
    seats_.push_back(seat);
  have_finished_ = true;
  return true;
}

} // namespace sluice::bench::onsale
