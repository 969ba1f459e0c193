# One feature each.
sluice_modules(PURE control privacy reconciliation
  OTHERS abuse admission alerts analytics audit delivery payments reports support)
