sluice_library(sluice_crypto LINKS sluice_core PRIVATE_LINKS OpenSSL::Crypto)
