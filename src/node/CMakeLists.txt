# A whole node, and the daemon around it.
sluice_room(sluice_node
  SOURCES backup.cpp catalogue_port.cpp certificate_watch.cpp cluster.cpp cluster_lost.cpp cluster_move.cpp cluster_text.cpp
          cluster_waits.cpp config.cpp config_file.cpp edge_audit.cpp edge_watch.cpp event_feed.cpp folder_lock.cpp health_call.cpp identity.cpp log_lines.cpp metrics.cpp node.cpp
          node_services.cpp node_status.cpp fairness.cpp line_recount.cpp order_log.cpp order_watch.cpp outflow_watch.cpp presence_watch.cpp private_files.cpp questions.cpp recover.cpp restore.cpp restore_decision.cpp sealer.cpp verify.cpp visit_watch.cpp chair_index.cpp twin.cpp
          node_feed.cpp command_port.cpp comparison.cpp consumer_watch.cpp feed_lines.cpp feed_reader.cpp outbound.cpp provider_books.cpp reconciler.cpp
          rehearsal.cpp sale_book.cpp sale_history.cpp warm_up.cpp webhook_sender.cpp archive.cpp history_watch.cpp housekeeping.cpp node_watch.cpp
  LINKS sluice_actors sluice_history sluice_http sluice_gate sluice_storage sluice_link sluice_placement spdlog::spdlog
  PRIVATE_LINKS prometheus-cpp::core CURL::libcurl ${SLUICE_ALLOCATOR}
  PCH <caf/all.hpp> <boost/asio.hpp> <string> <vector> <memory> <functional>)
target_compile_definitions(sluice_node PRIVATE SLUICE_VERSION="${PROJECT_VERSION}")

sluice_program(sluiced SOURCES main.cpp LINKS sluice_node sluice_gate)
