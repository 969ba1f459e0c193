# What people and clients write: JSON, event files, times. Boost.JSON and Abseil stay behind these.
set(documents "document|json_parse|times")
set(event_files "event_file.*|made_id|seat_numbers|yaml|event_text")
if(NOT SLUICE_PURE_ONLY)
  sluice_library(sluice_documents SOURCES document.cpp json_parse.cpp times.cpp LINKS sluice_core PRIVATE_LINKS Boost::json absl::time)
  sluice_library(sluice_event_files SOURCES event_file*.cpp made_id.cpp seat_numbers.cpp SPEED background
    LINKS sluice_documents sluice_domain)
  sluice_library(sluice_event_text SOURCES yaml.cpp event_text.cpp SPEED cold LINKS sluice_event_files PRIVATE_LINKS Boost::json yaml-cpp)
endif()

# The domain's structs as bytes, and back.
sluice_library(sluice_codec EXCEPT "${documents}|${event_files}" UNITS 2 LINKS sluice_domain sluice_proto_records)
