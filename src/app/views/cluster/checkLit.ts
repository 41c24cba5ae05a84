import { LIT_NAMES } from '../../../course/lessons/lecture/picture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';

/** Throws if a name is not a part, a node or a zone. Nodes can be added by steps, so the schema cannot tell. */
export async function checkLit(light: readonly string[], order: SendOrder): Promise<void> {
  const names = light.filter((name) => !LIT_NAMES.includes(name) && !name.includes('/'));
  if (names.length === 0) return;
  const { objects } = await order({ ask: 'inventory', kinds: ['Node'] });
  const known = new Set(
    objects.flatMap(({ metadata }) =>
      [metadata?.name, metadata?.labels?.['topology.kubernetes.io/zone']].filter(Boolean),
    ),
  );
  const unknown = names.find((name) => !known.has(name));
  if (unknown)
    throw new Error(`light: ${unknown} is not one of ${[...known, ...LIT_NAMES].join(', ')}`);
}
