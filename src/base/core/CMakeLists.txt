sluice_library(sluice_core LINKS sluice_xxhash PRIVATE_LINKS OpenSSL::Crypto sluice_zstd)
