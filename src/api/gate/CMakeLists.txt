# A reverse proxy in front of a site. It knows the engine only by its HTTP API.
sluice_library(sluice_gate UNITS 2 HEADERS asio
  LINKS sluice_crypto sluice_net spdlog::spdlog
  PRIVATE_LINKS OpenSSL::SSL OpenSSL::Crypto)
