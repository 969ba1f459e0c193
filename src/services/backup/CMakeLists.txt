# The engine knows only the interfaces of the store and the destination, so that the simulator runs it.
sluice_library(sluice_backup_engine SOURCES engine/*.cpp SPEED background LINKS sluice_entity sluice_snapshot)
if(NOT SLUICE_PURE_ONLY)
  sluice_library(sluice_backup SPEED background LINKS sluice_backup_engine sluice_audit sluice_control PRIVATE_LINKS pugixml::pugixml)
endif()
