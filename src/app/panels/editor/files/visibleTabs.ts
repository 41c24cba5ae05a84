/** The least room of a tab, and what the active one needs beyond that for its whole name and its cross, px. */
const TAB = { least: 60, activeExtra: 40 };

/**
 * Returns the range of the tabs that fit into a width. It contains the active one, and otherwise
 * stays as near as it can to where it began before, so that a pressed tab does not jump away.
 */
export function visibleTabs(count: number, active: number, width: number, startBefore: number) {
  const fitting = Math.max(1, Math.floor((width - TAB.activeExtra) / TAB.least));
  const start = Math.max(0, active - fitting + 1, Math.min(startBefore, active, count - fitting));
  return { start, end: Math.min(count, start + fitting) };
}
