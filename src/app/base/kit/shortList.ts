const NAMES_MAX = 4;

/** Lists the first few names, with an ellipsis if there are more. */
export function shortList(names: readonly string[]): string {
  return names.slice(0, NAMES_MAX).join(', ') + (names.length > NAMES_MAX ? ' …' : '');
}
