# One feature each.
sluice_modules(PURE backup control privacy reconciliation reports
  OTHERS abuse admission alerts analytics audit delivery login payments support)
