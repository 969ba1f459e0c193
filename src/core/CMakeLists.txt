# Ids, times, errors: what every other room speaks.
sluice_room(sluice_core
  SOURCES assert.cpp entity.cpp errc.cpp facts_seal.cpp hash.cpp host_port.cpp letters.cpp merkle_tree.cpp
          sha256.cpp text_id.cpp web_address.cpp wire_format.cpp
  LINKS sluice_xxhash
  PRIVATE_LINKS OpenSSL::Crypto)

# Beside, for the few that send bulk.
sluice_room(sluice_packing
  SOURCES packed_bytes.cpp
  PRIVATE_LINKS sluice_zstd)
