# Simulations: production cores, machines and codecs in virtual time, with seeded faults. See README.md.
sluice_room(sluice_raft_sim
  SOURCES raft_sim.cpp raft_sim_cluster.cpp raft_sim_disk.cpp raft_sim_faults.cpp raft_sim_safety.cpp raft_sim_scenes.cpp raft_sim_weather.cpp
  LINKS sluice_core sluice_raft
  PRIVATE_LINKS ${SLUICE_ALLOCATOR})
sluice_program(raft-sim SOURCES raft_sim_main.cpp LINKS sluice_raft_sim)
sluice_test(raft_sim_tests LABEL sim TIMEOUT 900 SOURCES raft_sim_test.cpp LINKS sluice_raft_sim)

sluice_room(sluice_sim
  SOURCES ban_operator.cpp bridge.cpp check_answers.cpp check_chairs.cpp check_cluster.cpp check_line.cpp check_money.cpp check_replay.cpp check_stock.cpp checkers.cpp client.cpp crowd.cpp
          definitions.cpp digest.cpp disk_writer.cpp fetcher.cpp full_replay.cpp history.cpp operator_client.cpp payment_desk.cpp peer_net.cpp
          plan.cpp raft_bytes.cpp reckoning.cpp replica.cpp run_apart.cpp run_text.cpp sim_cluster.cpp sim_disk.cpp sim_node.cpp
          sim_provider.cpp simulation.cpp storms.cpp user_client.cpp wording.cpp auditor.cpp feed_readers.cpp historian.cpp
  LINKS sluice_core sluice_domain sluice_codec sluice_raft sluice_partition sluice_entity sluice_proto sluice_snapshot sluice_feed sluice_history sluice_wire
  PRIVATE_LINKS ${SLUICE_ALLOCATOR})
target_include_directories(sluice_sim PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/tests")
sluice_test(sim_tests LABEL sim TIMEOUT 900 SOURCES sim_test.cpp payment_desk_test.cpp LINKS sluice_sim)
target_compile_definitions(sim_tests PRIVATE SLUICE_SEEDS="${CMAKE_CURRENT_SOURCE_DIR}/seeds")
