sluice_library(sluice_analytics SPEED background HEADERS asio LINKS sluice_indexing sluice_views)
