# A state machine with its codec, without CAF: the simulator uses these too.
sluice_library(sluice_entity SOURCES entity_shell.cpp log_guard.cpp slot_source.cpp LINKS sluice_codec sluice_partition)

if(NOT SLUICE_PURE_ONLY)
  sluice_library(sluice_actors HEADERS asio
    LINKS sluice_entity sluice_storage sluice_link sluice_logging CAF::core)
endif()
