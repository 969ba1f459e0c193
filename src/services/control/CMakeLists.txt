sluice_library(sluice_control SPEED background HEADERS asio
  LINKS sluice_control_policy sluice_auth sluice_views sluice_rpc spdlog::spdlog)
