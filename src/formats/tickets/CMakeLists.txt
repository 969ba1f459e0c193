find_library(QRENCODE_LIBRARY qrencode REQUIRED)
sluice_library(sluice_tickets SPEED background LINKS sluice_crypto sluice_json sluice_domain PRIVATE_LINKS "${QRENCODE_LIBRARY}")
