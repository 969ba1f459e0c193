sluice_library(sluice_support SPEED background HEADERS asio LINKS sluice_indexing sluice_reconciliation sluice_views sluice_tickets
  PRIVATE_LINKS ICU::uc ICU::i18n)
