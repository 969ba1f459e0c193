# One feature each.
sluice_modules(PURE backup control privacy reconciliation
  OTHERS abuse admission alerts analytics audit delivery payments reports support)
