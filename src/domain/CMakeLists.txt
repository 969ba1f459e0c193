# Pure machines: no CAF, no RocksDB, no Asio, no Protobuf, no clock.
sluice_room(sluice_domain
  SOURCES absences.cpp area.cpp cancel_policy.cpp catalogue.cpp catalogue_nodes.cpp charge_course.cpp event.cpp
          event_definition.cpp event_line.cpp event_raffle.cpp event_set_up.cpp feature_level.cpp kept_places.cpp kept_seats.cpp hold_book.cpp money.cpp outflow.cpp placement.cpp ranking.cpp seat_block.cpp
          session.cpp session_hold.cpp session_payment.cpp states.cpp ticket_book.cpp user_index.cpp
          waiting_room.cpp definition_texts.cpp consumers.cpp event_checks.cpp
  LINKS sluice_core)
set_source_files_properties(feature_level.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # so that a program can have its own
