# Structs to Protobuf and back: the only code that knows both.
sluice_room(sluice_codec
  SOURCES area.cpp catalogue.cpp consumers.cpp event.cpp fact.cpp json_of.cpp message.cpp publication.cpp ranking.cpp reply.cpp
          seat_block.cpp session.cpp
  LINKS sluice_core sluice_domain sluice_proto
  APART)

# Documents people and clients write: JSON, event files, times. Boost.JSON and Abseil stay behind these.
if(NOT SLUICE_PURE_ONLY)
  sluice_room(sluice_documents
    SOURCES document.cpp event_file.cpp event_file_writer.cpp json_parse.cpp made_id.cpp seat_numbers.cpp times.cpp
    LINKS sluice_core sluice_domain
    PRIVATE_LINKS Boost::json absl::time)
endif()
