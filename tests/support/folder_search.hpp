// Finds a text in a node's data folder. Tables are compressed, so they are also read through RocksDB: with every version of a
// key and with deletion markers, which no iterator shows. All files are searched byte by byte too, write-ahead logs included.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/utilities/debug.h>

#include <filesystem>
#include <fstream>
#include <limits>
#include <memory>
#include <set>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

namespace sluice::test {

/// A write-ahead log or MANIFEST has a 7-byte header at every 32 KiB, which can split a text.
inline std::string without_block_headers(const std::string& bytes) {
  constexpr std::size_t block = 32 * 1024;
  constexpr std::size_t header = 7;
  std::string joined;
  for (std::size_t at = 0; at + header < bytes.size(); at += block)
    joined.append(bytes, at + header, block - header);
  return joined;
}

/// File names, and "family NAME" for each column family. The store must not be changing.
inline std::set<std::string> places_with(const std::filesystem::path& folder, const std::string& text) {
  std::set<std::string> places;
  auto has_text = [&](const std::string& bytes) { return bytes.find(text) != std::string::npos; };
  std::size_t tables = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator{folder}) {
    if (!entry.is_regular_file())
      continue;
    std::ostringstream bytes;
    bytes << std::ifstream{entry.path(), std::ios::binary}.rdbuf();
    if (has_text(bytes.str()) || has_text(without_block_headers(bytes.str())))
      places.insert(entry.path().filename().string());
    tables += entry.path().extension() == ".sst" ? 1 : 0;
  }
  auto check = [](const rocksdb::Status& status) {
    if (!status.ok())
      throw std::runtime_error{status.ToString()};
  };
  auto path = (folder / "rocks").string();
  std::vector<std::string> names;
  check(rocksdb::DB::ListColumnFamilies({}, path, &names));
  std::vector<rocksdb::ColumnFamilyDescriptor> families;
  families.reserve(names.size());
  for (const auto& name : names)
    families.emplace_back(name, rocksdb::ColumnFamilyOptions{});
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  rocksdb::DB* opened = nullptr;
  rocksdb::DBOptions options;
  options.track_and_verify_wals_in_manifest = true; // as the store has it; otherwise RocksDB wants to write
  check(rocksdb::DB::OpenForReadOnly(options, path, families, &handles, &opened));
  std::unique_ptr<rocksdb::DB> db{opened};
  std::vector<rocksdb::LiveFileMetaData> live;
  db->GetLiveFilesMetaData(&live);
  if (tables > live.size())
    places.insert("a table that RocksDB no longer lists, and that cannot be read");
  for (auto* family : handles) {
    std::vector<rocksdb::KeyVersion> versions;
    check(rocksdb::GetAllKeyVersions(db.get(), family, {}, {}, std::numeric_limits<std::size_t>::max(), &versions));
    for (const auto& version : versions)
      if (has_text(version.user_key) || has_text(version.value))
        places.insert("family " + family->GetName());
    check(db->DestroyColumnFamilyHandle(family));
  }
  return places;
}

} // namespace sluice::test
