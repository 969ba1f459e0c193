# Knows only the store's interface, so that the simulator runs it on its own disk.
sluice_library(sluice_feed_erasure SOURCES feed_*.cpp LINKS sluice_codec sluice_proto)
if(NOT SLUICE_PURE_ONLY)
  sluice_library(sluice_privacy SPEED background HEADERS asio LINKS sluice_feed_erasure sluice_audit)
endif()
