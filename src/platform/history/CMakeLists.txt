sluice_library(sluice_history SPEED background LINKS sluice_entity)
