// Every record of a stopped node's store as plain bytes, one after the other: whatever compression does to its files, a text that was
// stored is found in them.   store-text DATA-FOLDER
#include "base/storage/rocks_options.hpp"

#include <cstdio>

using namespace sluice;

namespace {

void put(const rocksdb::Slice& bytes) {
  std::fwrite(bytes.data(), 1, bytes.size(), stdout);
  std::fputc('\n', stdout);
}

} // namespace

int main(int count, char** arguments) {
  if (count != 2)
    return std::fputs("usage: store-text DATA-FOLDER\n", stderr), 2;
  storage::rocks_settings settings;
  settings.folder = arguments[1];
  auto store = storage::open_rocks(settings, storage::wal_damage::stop_before);
  if (!store.status.ok())
    return std::fprintf(stderr, "store-text: %s\n", store.status.ToString().c_str()), 1;
  rocksdb::ReadOptions all;
  all.total_order_seek = true;
  for (auto* family : {store.meta, store.log, store.state, store.feed}) {
    std::unique_ptr<rocksdb::Iterator> at{store.db->NewIterator(all, family)};
    for (at->SeekToFirst(); at->Valid(); at->Next()) {
      put(at->key());
      put(at->value());
    }
    at.reset();
    store.db->DestroyColumnFamilyHandle(family);
  }
  return 0;
}
