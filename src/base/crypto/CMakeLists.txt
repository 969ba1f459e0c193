find_library(SODIUM_LIBRARY sodium REQUIRED)
sluice_library(sluice_crypto LINKS sluice_core PRIVATE_LINKS OpenSSL::Crypto absl::strings "${SODIUM_LIBRARY}")
