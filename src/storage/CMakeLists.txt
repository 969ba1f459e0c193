# The node's disk, behind one interface. What carries a checkpoint to another node knows only the interface, so that the
# simulator runs it on its own disk.
sluice_room(sluice_snapshot
  SOURCES snapshot_chunk.cpp snapshot_sink.cpp snapshot_source.cpp
  LINKS sluice_core
  PRIVATE_LINKS sluice_packing)
if(NOT SLUICE_PURE_ONLY)
  sluice_room(sluice_storage
    SOURCES checkpoint_writer.cpp durable_mark.cpp log_writer.cpp rocks_image.cpp rocks_options.cpp rocks_pieces.cpp
            rocks_shelf.cpp rocks_store.cpp stored_bytes.cpp
    LINKS sluice_core sluice_snapshot
    PRIVATE_LINKS RocksDB::rocksdb-shared Threads::Threads)
endif()
