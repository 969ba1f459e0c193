sluice_library(sluice_support SPEED background HEADERS asio LINKS sluice_indexing sluice_tickets)
