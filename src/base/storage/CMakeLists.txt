# Checkpoint transfer knows only the store's interface, so that the simulator runs it on its own disk.
sluice_library(sluice_snapshot SOURCES snapshot_*.cpp LINKS sluice_core)
if(NOT SLUICE_PURE_ONLY)
  sluice_library(sluice_storage LINKS sluice_snapshot PRIVATE_LINKS RocksDB::rocksdb-shared Threads::Threads)
endif()
