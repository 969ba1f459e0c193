# Keeping an event's log and checkpoints, and executing them again. Pure: nodes and the simulator run the same code.
sluice_room(sluice_history SOURCES recorder.cpp replay.cpp LINKS sluice_core sluice_entity sluice_partition sluice_proto)
