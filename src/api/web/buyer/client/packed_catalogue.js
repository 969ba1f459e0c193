// Restores an event's `areas` and `groups` from the API's PackedCatalogue.

/** @typedef {Record<string, any[]>} Columns */

/** @returns {any[]} */
function rowsOf(/** @type {Columns} */ columns) {
  const rows = (columns.id ?? []).map(() => /** @type {any} */ ({}));
  for (const [name, cells] of Object.entries(columns)) cells.forEach((cell, i) => cell !== null && (rows[i][name] = cell));
  return rows;
}

/** @param {{groups: Columns, areas: Columns, slots: object[]}} packed is not changed */
export function unpackCatalogue(packed) {
  const [groups, areas] = [rowsOf(packed.groups), rowsOf(packed.areas)];
  let index = 0;
  for (const area of areas) {
    if (area.slots) area.slots = area.slots.map((/** @type {number} */ i) => packed.slots[i]);
    if (!area.groups) continue;
    const own = area.groups.map((/** @type {number} */ step) => groups[(index += step)]);
    area.groups = own.map((/** @type {any} */ group) => group.id);
    for (const name of ['id', 'name']) if (Array.isArray(area[name])) area[name] = own[0][name] + area[name][0];
  }
  return groups.length ? { areas, groups } : { areas };
}
