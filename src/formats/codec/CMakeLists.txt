sluice_library(sluice_codec UNITS 2 LINKS sluice_domain sluice_proto_records)
