import type { SendOrder } from '../../../../protocol/orders.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { hasPicture } from '../../traffic/legs/legStates.ts';
import { NO_TALLY, seriesOf, tallied } from '../../traffic/path/tally.ts';
import { viewBeats } from '../../traffic/path/viewBeats.ts';
import { readServiceCount } from '../../traffic/services/readServiceCount.ts';
import type { SceneFields } from '../../../base/picture/PictureEntry.ts';

/** The newest command is looked for among this many packets. */
const PACKETS_MAX = 500;

/** Returns the requests up to the first that a backend failed. */
function untilFailure(requests: readonly RequestPath[]): readonly RequestPath[] {
  const failed = requests.findIndex((r) => !r.ok || r.dials.length > 1);
  return failed < 0 ? requests : requests.slice(0, failed + 1);
}

/** Returns the newest requests that the Traffic view counts together. */
function newestSeries(requests: readonly RequestPath[]): readonly RequestPath[] {
  const series = requests.map(({ setting }) => seriesOf(setting));
  return requests.slice(series.findLastIndex((one) => one !== series.at(-1)) + 1);
}

/**
 * Reads the scene of the first request that a backend failed, or else of the last one.
 * With `asInView` it is the newest, with the tally and the beats that it has in the Traffic view.
 */
export async function readRequest(
  order: SendOrder,
  requests: readonly RequestPath[],
  { services, later = false, tally: size = Infinity }: Partial<SceneFields> = {},
  asInView = false,
) {
  const counted = (asInView ? newestSeries(requests) : untilFailure(requests)).slice(-size);
  const request = counted.at(-1);
  if (!request) return undefined;
  const count = await readServiceCount(order, services);
  const beats = viewBeats(request, later, count).filter(
    ({ name }) => asInView || name !== 'path:step.rest',
  );
  const { setting } = request;
  return {
    request,
    setting,
    counted,
    tally: counted.reduce(tallied, NO_TALLY),
    count,
    later,
    beats,
  };
}

/** Reads the newest command's last request that has a leg. Packets before `firstRow` do not count. */
export async function readLeg(order: SendOrder, leg: 'name' | 'network', firstRow = 0) {
  // A request whose packets are all lost has no story, so the trace is read.
  const rows = await order({ ask: 'trace', kinds: ['packet', 'lost'], limit: PACKETS_MAX });
  if (rows.every((row) => row.n < firstRow)) return undefined;
  const root = Math.max(0, ...rows.map((row) => row.root));
  return (await order({ ask: 'wholeRequests', root })).findLast((one) => hasPicture(one, leg));
}
