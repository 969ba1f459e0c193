# Mirrors the rooms. Labels: core, domain, codec, cluster, storage, actors, http, node, sim, tools, e2e, browser.
add_library(sluice_test_main STATIC support/main.cpp)
target_link_libraries(sluice_test_main PUBLIC Catch2::Catch2)

# sluice_test(name LABEL SOURCES ... LINKS ...): one test program, one entry for CTest.
function(sluice_test name)
  cmake_parse_arguments(TEST "" "LABEL;TIMEOUT" "SOURCES;LINKS" ${ARGN})
  add_executable(${name} ${TEST_SOURCES})
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}/src" "${PROJECT_SOURCE_DIR}"
                             "${PROJECT_SOURCE_DIR}/tests")
  target_link_libraries(${name} PRIVATE sluice_test_main ${TEST_LINKS} sluice_flags)
  target_precompile_headers(${name} PRIVATE <catch2/catch.hpp> ${SLUICE_STANDARD_HEADERS})
  # tools/check lists the tests of several builds together.
  set(entry ${name})
  if(SLUICE_SANITIZE)
    set(entry ${name}_sanitized)
  endif()
  add_test(NAME ${entry} COMMAND ${name})
  set_tests_properties(${entry} PROPERTIES LABELS "${TEST_LABEL}")
  if(TEST_TIMEOUT)
    set_tests_properties(${entry} PROPERTIES TIMEOUT ${TEST_TIMEOUT} COST ${TEST_TIMEOUT}) # the longest begin first
  endif()
endfunction()

# The rooms without I/O. tools/check runs these with the sanitizers; optimised too where it runs all.
if(SLUICE_PURE_ONLY OR SLUICE_ALL_TESTS)
  sluice_test(core_tests LABEL core SOURCES core/errc_test.cpp core/facts_seal_test.cpp core/letters_test.cpp core/merkle_tree_test.cpp core/text_id_test.cpp core/wire_format_test.cpp LINKS sluice_core)
  sluice_test(domain_tests LABEL domain
    SOURCES domain/catalogue_nodes_test.cpp domain/cancellation_test.cpp domain/catalogue_test.cpp domain/charge_course_test.cpp
            domain/definition_test.cpp domain/edited_seats_test.cpp domain/event_test.cpp domain/hold_book_test.cpp domain/money_test.cpp domain/outflow_test.cpp
            domain/gate_test.cpp domain/payment_test.cpp domain/raffle_test.cpp domain/repeat_test.cpp domain/seat_block_test.cpp domain/session_test.cpp
            domain/ticket_book_test.cpp domain/consumers_test.cpp domain/event_checks_test.cpp
            domain/waiting_room_test.cpp
    LINKS sluice_domain)
  sluice_test(codec_tests LABEL codec
    SOURCES codec/message_test.cpp codec/protobuf_test.cpp codec/publication_test.cpp codec/record_test.cpp codec/reply_test.cpp codec/schema_test.cpp
            codec/settings_test.cpp
    LINKS sluice_codec)
  target_compile_definitions(codec_tests PRIVATE SLUICE_TESTS="${CMAKE_CURRENT_SOURCE_DIR}")
  sluice_test(raft_tests LABEL cluster
    SOURCES cluster/raft_bounds_test.cpp cluster/raft_durability_test.cpp cluster/raft_election_test.cpp
            cluster/raft_membership_test.cpp cluster/raft_read_test.cpp cluster/raft_rejoin_test.cpp
            cluster/raft_replication_test.cpp cluster/raft_single_voter_test.cpp cluster/raft_snapshot_test.cpp
    LINKS sluice_raft)
  sluice_test(wire_tests LABEL cluster SOURCES cluster/wire_test.cpp LINKS sluice_wire)
  sluice_test(placement_tests LABEL cluster SOURCES cluster/placement_test.cpp LINKS sluice_placement)
  sluice_test(partition_tests LABEL cluster
    SOURCES cluster/anew_test.cpp cluster/partition_test.cpp cluster/replicas_test.cpp cluster/slots_test.cpp
            cluster/state_hashes_test.cpp
    LINKS sluice_partition sluice_entity)
endif()
if(NOT SLUICE_PURE_ONLY)
  sluice_test(document_tests LABEL codec SOURCES codec/document_test.cpp codec/event_file_test.cpp codec/written_test.cpp
    LINKS sluice_documents)
  sluice_test(http_tests LABEL http
    SOURCES http/challenge_test.cpp http/client_address_test.cpp http/feed_test.cpp http/gate_test.cpp http/openapi_test.cpp http/push_stream_test.cpp http/provider_test.cpp http/read_models_test.cpp http/request_parser_test.cpp http/request_seal_test.cpp http/serving_board_test.cpp http/spending_test.cpp http/tokens_test.cpp http/user_token_test.cpp http/web_socket_test.cpp http/viewer_redaction_test.cpp
    LINKS sluice_http)
  sluice_test(gate_tests LABEL http SOURCES gate/head_rules_test.cpp gate/line_rules_test.cpp gate/public_routes_test.cpp LINKS sluice_gate)
  sluice_test(link_tests LABEL cluster SOURCES cluster/links_test.cpp LINKS sluice_link)
  sluice_test(actor_tests LABEL actors
    SOURCES actors/card_keeper_test.cpp actors/fail_stop_test.cpp actors/log_guard_test.cpp actors/partition_host_test.cpp actors/payment_desk_test.cpp
            actors/snapshot_transfer_test.cpp
    LINKS sluice_actors sluice_domain sluice_storage RocksDB::rocksdb-shared)
  sluice_test(storage_tests LABEL storage
    SOURCES storage/install_test.cpp storage/rocks_store_test.cpp storage/snapshot_measure.cpp storage/snapshot_test.cpp
    LINKS sluice_storage sluice_codec RocksDB::rocksdb-shared)
  sluice_test(node_tests LABEL node SOURCES node/chair_index_test.cpp node/config_file_test.cpp node/history_test.cpp node/memory_pressure_test.cpp node/private_files_test.cpp node/provider_books_test.cpp node/questions_test.cpp node/sealer_test.cpp node/restore_decision_test.cpp node/steering_test.cpp node/watching_test.cpp LINKS sluice_node)
  sluice_test(bench_tests LABEL tools SOURCES tools/bench_test.cpp LINKS sluice_bench)
  sluice_test(ctl_tests LABEL tools
    SOURCES tools/cluster_certs_test.cpp tools/cluster_text_test.cpp tools/ctl_test.cpp tools/plan_test.cpp
            tools/seat_list_test.cpp
    LINKS sluice_ctl OpenSSL::Crypto)
  sluice_test(sandbox_tests LABEL tools SOURCES tools/sandbox_test.cpp LINKS sluice_sandbox)
  add_subdirectory(e2e)
  add_subdirectory(browser)
endif()
add_subdirectory(sim)
