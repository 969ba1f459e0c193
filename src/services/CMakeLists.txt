# One feature in each folder.
# The parts without I/O that the simulator runs.
sluice_library(sluice_service_logic SPEED background LINKS sluice_records sluice_snapshot
  SOURCES audit/verify/access_recount.cpp audit/verify/group_recount.cpp audit/verify/rule_recount.cpp
    backup/engine/*.cpp control/policy/*.cpp privacy/feed_*.cpp reconciliation/*.cpp
    reports/booking_history.cpp bookings/*.cpp reports/payout_log.cpp)
if(SLUICE_PURE_ONLY)
  return()
endif()

# Buyers' requests run through these.
sluice_library(sluice_request_services SOURCES abuse/*.cpp payments/*.cpp payments/adapters/*.cpp HEADERS asio
  LINKS sluice_platform sluice_service_logic PRIVATE_LINKS absl::strings)

find_library(XLSXWRITER_LIBRARY xlsxwriter REQUIRED)
sluice_library(sluice_services UNITS 2 SPEED background HEADERS asio
  LINKS sluice_request_services sluice_tickets
  PRIVATE_LINKS CURL::libcurl ICU::uc ICU::i18n pugixml::pugixml "${XLSXWRITER_LIBRARY}")
