sluice_library(sluice_auth LINKS sluice_crypto sluice_json sluice_domain PRIVATE_LINKS OpenSSL::Crypto)
