# The HTTP edge: a strict server, and the bridge between it and the actors.
file(GLOB SLUICE_PAGES CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/pages/*")
set(SLUICE_PAGES_SOURCE "${CMAKE_CURRENT_BINARY_DIR}/embedded_pages.cpp")
add_custom_command(
  OUTPUT "${SLUICE_PAGES_SOURCE}"
  COMMAND "${CMAKE_COMMAND}" "-DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/pages" "-DOUTPUT=${SLUICE_PAGES_SOURCE}"
          -P "${PROJECT_SOURCE_DIR}/tools/cmake/embed.cmake"
  DEPENDS ${SLUICE_PAGES} "${PROJECT_SOURCE_DIR}/tools/cmake/embed.cmake")

# The server alone: what the sandbox provider is built on, too.
sluice_room(sluice_http_server
  SOURCES client_address.cpp client_socket.cpp connection.cpp crypto.cpp io_thread.cpp request.cpp request_parser.cpp response.cpp
  LINKS sluice_core sluice_documents Boost::headers Threads::Threads
  PRIVATE_LINKS OpenSSL::SSL OpenSSL::Crypto
  PCH <boost/asio.hpp> <boost/beast/http.hpp> <string> <vector> <memory> <functional>)

sluice_room(sluice_http
  SOURCES ban_list.cpp bridge.cpp bridge_edge.cpp call_limits.cpp challenge.cpp challenge_provider.cpp edge_book.cpp edge_report.cpp gate_pass.cpp robot_signs.cpp spending.cpp provider_client.cpp order_proof.cpp provider_protocol.cpp push_framing.cpp push_hub.cpp push_stream.cpp read_models.cpp request_seal.cpp requester.cpp routes.cpp
          routes_admin.cpp routes_backup.cpp routes_cluster.cpp routes_edge.cpp routes_gate.cpp routes_holds.cpp routes_join.cpp routes_node.cpp routes_order.cpp routes_payment.cpp routes_plain.cpp
          routes_queue.cpp routes_stock.cpp serving_board.cpp ticket_calls.cpp token_protocol.cpp tokens.cpp user_token.cpp way_back.cpp web_socket.cpp viewer_redaction.cpp views.cpp wanted_parts.cpp dry_run.cpp
          fact_view.cpp feed_calls.cpp feed_stream.cpp feed_text.cpp notice.cpp routes_consumers.cpp routes_feed.cpp routes_letters.cpp routes_sale.cpp webhook.cpp
          "${SLUICE_PAGES_SOURCE}"
  LINKS sluice_http_server sluice_entity sluice_feed
  PCH <boost/asio.hpp> <boost/beast/http.hpp> <string> <vector> <memory> <functional>)
set_source_files_properties("${SLUICE_PAGES_SOURCE}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # a changed page compiles nothing else
