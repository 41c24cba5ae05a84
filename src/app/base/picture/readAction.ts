import type { RequestPath } from '../../../protocol/requestPath.ts';
import type { Story } from '../story/Hop.ts';
import { Stories } from '../story/Stories.ts';
import type { PictureSource } from './PictureEntry.ts';

type Source = Pick<PictureSource, 'order' | 'firstRow'>;

const ROWS_MAX = 20_000;

/** Reads the stories of a run's action, oldest first. */
export async function readStories({ order, firstRow }: Source): Promise<Story[]> {
  const stories = new Stories();
  stories.push(await order({ ask: 'trace', since: firstRow, limit: ROWS_MAX }));
  return stories.all.toSorted((a, b) => a.root - b.root);
}

/** Reads the requests that a run's action has sent to Services, oldest first. */
export async function readRequests({ order, firstRow }: Source): Promise<readonly RequestPath[]> {
  const packets = await order({
    ask: 'trace',
    since: firstRow,
    kinds: ['packet', 'lost'],
    limit: ROWS_MAX,
  });
  const requests: RequestPath[] = [];
  for (const root of new Set(packets.map((row) => row.root)))
    requests.push(...(await order({ ask: 'requestPaths', root })));
  return requests;
}

/** Returns the results of requests that an experiment can cite. */
export function requestValues(requests: readonly RequestPath[]) {
  const pods = requests.flatMap(
    ({ setting, answeredBy }) => setting.backends[answeredBy]?.name ?? [],
  );
  return {
    sent: requests.length,
    failed: requests.filter(({ ok }) => !ok).length,
    retried: requests.filter(({ dials }) => dials.length > 1).length,
    pods: new Set(pods).size,
  };
}
