import type { Activity } from '../diagram/Activity.ts';
import type { CardAttention } from './CardView.tsx';
import type { Graph } from './Graph.ts';

/** Returns the cards that the drawn request passes. While causes are hidden, its end would give one away. */
export function passedCards(
  graph: Graph,
  { journey, stop, hidesCauses }: Pick<Activity, 'journey' | 'stop' | 'hidesCauses'>,
): CardAttention['path'] {
  if (hidesCauses || !journey) return undefined;
  const cardsOf = (count: number): string[] => {
    const passed = [journey.from, ...journey.stops.slice(0, count).map(({ at }) => at)];
    const homes = passed.flatMap((key) => graph.homeOf(key) ?? []);
    // A Service leads to only one card of its stack.
    const own = homes.filter(({ stack }, i) => homes[i + 1]?.stack !== stack);
    return [...new Set(own.map(({ card }) => card.key))];
  };
  const keys = cardsOf(Infinity);
  return keys.length > 0 ? { keys, reached: cardsOf(stop + 1).length } : undefined;
}
