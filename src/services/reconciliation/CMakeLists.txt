# Pure, like the domain: the simulator runs it.
sluice_library(sluice_reconciliation SPEED background LINKS sluice_domain)
