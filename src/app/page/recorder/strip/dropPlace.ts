interface Span {
  readonly left: number;
  readonly right: number;
}

/** The list scrolls while the pointer is this close to one of its ends, px. */
const EDGE = 56;
/** The fastest scrolling, px per ms. */
const SPEED_MAX = 1.2;

/** Returns the index that the card at `from` gets if it is dropped at `x`. */
export function dropIndex(cards: readonly Span[], from: number, x: number): number {
  return cards.filter(({ left, right }, i) => i !== from && (left + right) / 2 < x).length;
}

/** Returns how fast a list scrolls while a card is held at `x`, in px per ms. Left is negative. */
export function edgeSpeed({ left, right }: Span, x: number): number {
  const depth = (distance: number): number => Math.min(1, Math.max(0, 1 - distance / EDGE));
  return (depth(right - x) - depth(x - left)) * SPEED_MAX;
}
