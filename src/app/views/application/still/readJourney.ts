import type { Journey } from '../../../../protocol/journey.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';

/** The newest request is looked for among this many packets. */
const PACKETS_MAX = 4000;

/** Reads the stops of the newest request. */
export async function readJourney(order: SendOrder): Promise<Journey> {
  const rows = await order({ ask: 'trace', kinds: ['packet', 'lost'], limit: PACKETS_MAX });
  const roots = [...new Set(rows.map((row) => row.root))].filter(Boolean).sort((a, b) => b - a);
  for (const root of roots) {
    const journey = await order({ ask: 'journey', root });
    if (journey?.stops.length) return journey;
  }
  throw new Error('stop needs a request, but none has been sent');
}
