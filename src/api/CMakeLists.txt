# What clients talk to.
sluice_modules(OTHERS gate http web)
