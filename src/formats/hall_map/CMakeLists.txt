find_library(CLIPPER_LIBRARY polyclipping REQUIRED)
sluice_library(sluice_hall_map SPEED background LINKS sluice_domain PRIVATE_LINKS "${CLIPPER_LIBRARY}")
