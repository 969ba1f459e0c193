# The gate: a reverse proxy before a site. It knows the engine by its HTTP API alone.
sluice_room(sluice_gate
  SOURCES answers.cpp doorkeeper.cpp gate.cpp head_rules.cpp line_rules.cpp node_client.cpp public_routes.cpp request_path.cpp session.cpp wires.cpp
  LINKS sluice_core sluice_documents sluice_http_server spdlog::spdlog
  PRIVATE_LINKS OpenSSL::SSL OpenSSL::Crypto
  PCH <boost/asio.hpp> <boost/beast/http.hpp> <string> <vector> <memory> <functional>)
# g++ 12 takes coroutines of Asio for a mismatch of new and delete, above all in included files.
set_source_files_properties(doorkeeper.cpp session.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_options(sluice_gate PRIVATE -Wno-mismatched-new-delete)
