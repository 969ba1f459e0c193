#include "sluicectl/events/export_file.hpp"

namespace sluice::ctl {

namespace {

[[noreturn]] void fail_export_write(const std::filesystem::path& path) {
  throw failure{exit_code::refused, "cannot write " + path.string() + ": " + std::strerror(errno)};
}

bool sync_folder_of(const std::filesystem::path& file) {
  int folder = ::open(std::filesystem::absolute(file).parent_path().c_str(), O_RDONLY | O_CLOEXEC);
  if (folder < 0)
    return errno == EACCES; // a folder that may be written but not read
  bool is_synced = ::fsync(folder) == 0 || errno == EINVAL;
  ::close(folder);
  return is_synced;
}

} // namespace

void export_file::add(const std::string& kind, std::string_view json) {
  constexpr std::size_t pending_max = 1024 * 1024;
  json::json_writer{pending_}.begin_object().field("kind", kind).key("data").raw(json).end_object();
  pending_ += '\n';
  ++counts_[kind];
  if (pending_.size() >= pending_max)
    write_pending();
}

std::uint64_t export_file::count(const std::string& kind) const {
  auto known = counts_.find(kind);
  return known == counts_.end() ? 0 : known->second;
}

void export_file::write_pending() {
  digest_.add(pending_);
  if (!file_.write(pending_))
    fail_export_write(path_);
  pending_.clear();
}

void export_file::finish(bool is_consistent, bool has_all_records) {
  write_pending();
  std::string last;
  json::json_writer w{last};
  w.begin_object().field("kind", "end").key("data").begin_object().key("lines").begin_object();
  for (const auto& [kind, lines] : counts_)
    w.field(kind, lines);
  w.end_object().field("consistent", is_consistent).field("allRecords", has_all_records);
  w.field("sha256", digest_.hex_so_far()).end_object().end_object();
  if (!file_.write_line(last) || !sync_folder_of(path_))
    fail_export_write(path_);
  file_.keep();
}

} // namespace sluice::ctl
