# Reading the feed of facts. Pure: nodes and the simulator run the same code.
sluice_room(sluice_feed SOURCES expiry.cpp merge.cpp page.cpp LINKS sluice_core sluice_partition sluice_proto)
