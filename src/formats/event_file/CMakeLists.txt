sluice_library(sluice_event_file SPEED background LINKS sluice_json sluice_languages sluice_yaml sluice_domain PRIVATE_LINKS sluice_crypto sluice_net absl::strings ICU::uc ICU::i18n)
