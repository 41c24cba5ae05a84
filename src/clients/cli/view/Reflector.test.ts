import { expect, it } from 'vitest';
import { WatchedSource } from '../../../worker/real/WatchedSource.ts';
import type { Read } from './ReadClient.ts';
import { StatusError } from './ReadClient.ts';
import { Reflector } from './Reflector.ts';
import { WATCHED } from './resources.ts';

const WAITS = { watch: 40_000, list: 30_000, backOff: [500, 2000], refusal: 9000 } as const;

const pod = (name: string, resourceVersion: string) => ({
  metadata: { name, namespace: 'shop', uid: name, resourceVersion },
});
const list = (resourceVersion: string, items: readonly object[], more = {}) => ({
  items,
  metadata: { resourceVersion, ...more },
});

/** A list, the events of a watch, or a failure. */
type Answer = object | readonly object[] | Error;

/** Runs a reflector until the answers are used up, and returns its requests, waits and states. */
async function reflect(answers: readonly Answer[], kind = 'Pod', limit = Infinity) {
  const source = new WatchedSource({ kinds: WATCHED, now: () => 0 });
  const left = [...answers];
  const steps: string[] = [];
  const states: string[] = [];
  const reads: Read[] = [];
  const next = (read: Read): Answer => {
    const answer = left.shift();
    if (!answer) reflector.close();
    if (!answer) throw new Error('closed');
    const { watch, resourceVersion, continue: token = '' } = read.query ?? {};
    reads.push(read);
    steps.push(watch ? `watch ${resourceVersion}` : `list ${token}`.trim());
    if (answer instanceof Error) throw answer;
    return answer;
  };
  const of = WATCHED.find((watched) => watched.kind === kind)!;
  const reflector = new Reflector(of, {
    client: {
      text: async (read) => JSON.stringify(next(read)),
      lines: async (read, take) => (next(read) as object[]).forEach((e) => take(JSON.stringify(e))),
    },
    source,
    namespace: 'shop',
    waits: WAITS,
    limit,
    sleep: async (ms, signal) => void (signal.aborted || steps.push(`wait ${ms}`)),
    onState: () => states.push(reflector.state),
  });
  await reflector.run();
  return { steps, states, reads, reflector, names: source.names(of.resource, '') };
}

it('lists in pages, and watches from the version of the list and of bookmarks', async () => {
  const { steps, reads, names } = await reflect([
    list('7', [pod('a', '3')], { continue: 'more' }),
    list('7', [pod('b', '4')]),
    [
      { type: 'ADDED', object: pod('c', '8') },
      { type: 'DELETED', object: pod('a', '9') },
      { type: 'BOOKMARK', object: { metadata: { resourceVersion: '20' } } },
    ],
    [],
  ]);
  expect(steps.slice(0, 5)).toEqual(['list', 'list more', 'watch 7', 'wait 500', 'watch 20']);
  expect(names).toEqual(['shop/b', 'shop/c']);
  expect(reads[0]).toMatchObject({ path: '/api/v1/namespaces/shop/pods', query: { limit: 500 } });
  expect(reads[2]).toMatchObject({
    query: { allowWatchBookmarks: true, timeoutSeconds: 40 },
    idleMs: 50_000,
  });
});

it.each([
  ['an event', [{ type: 'ERROR', object: { code: 410 } }]],
  ['a status', new StatusError(410, 'too old')],
])('lists again after 410 as %s, and drops what is gone', async (_, gone) => {
  const answers = [list('7', [pod('a', '3')]), gone, list('30', [pod('b', '25')])];
  const { steps, states, names } = await reflect(answers);
  expect(steps).toEqual(['list', 'watch 7', 'wait 500', 'list']);
  expect([states, names]).toEqual([['current', 'current'], ['shop/b']]);
});

it('keeps its objects while it fails, and doubles its wait up to a limit', async () => {
  const down = new Error('no answer within 50 s');
  const { steps, reflector, names } = await reflect([
    list('7', [pod('a', '3')]),
    down,
    down,
    down,
    down,
  ]);
  expect(steps.filter((step) => step.startsWith('wait'))).toEqual(
    [500, 1000, 2000, 2000].map((ms) => `wait ${ms}`),
  );
  expect(reflector).toMatchObject({ state: 'failing', isListed: true, error: down.message });
  expect(names).toEqual(['shop/a']);
});

it('forgets what it may no longer read, and asks again later', async () => {
  const forbidden = new StatusError(403, 'forbidden');
  const { steps, reflector, names } = await reflect([
    list('7', [pod('a', '3')]),
    forbidden,
    forbidden,
  ]);
  expect(steps.at(-1)).toBe('wait 9000');
  expect([reflector.state, reflector.isListed, names]).toEqual(['forbidden', false, []]);
});

it('does not believe the first refusals of a server that has restarted', async () => {
  const [down, forbidden] = [new Error('refused'), new StatusError(403, 'forbidden')];
  const outage = [list('7', [pod('a', '3')]), down, forbidden, forbidden];
  const back = await reflect([...outage, list('9', [pod('a', '3')])]);
  expect(back.states).toEqual(['current', 'failing', 'failing', 'failing', 'current']);
  expect((await reflect([...outage, forbidden])).reflector.state).toBe('forbidden');
});

it('takes an older version of an API, and no objects if the server has none', async () => {
  const absent = new StatusError(404, 'not found');
  const older = await reflect([absent, list('1', [pod('a', '1')])], 'ReferenceGrant');
  expect(older.reads[1]!.path).toContain('/v1beta1/namespaces/shop/referencegrants');
  expect(older.names).toEqual(['shop/a']);
  const none = await reflect([absent, absent], 'ReferenceGrant');
  expect(none.reflector).toMatchObject({ state: 'current', isListed: true });
});

it('takes a forbidden custom resource as absent only if the server lacks its API', async () => {
  const [forbidden, absent] = [new StatusError(403, 'no'), new StatusError(404, 'not found')];
  expect((await reflect([forbidden, {}], 'Gateway')).states).toEqual(['forbidden']);
  const { states } = await reflect([forbidden, absent, forbidden, absent], 'Gateway');
  expect(states).toEqual(['current']);
});

it('stops at the first page of a list that is too long', async () => {
  const first = list('7', [pod('a', '3')], { continue: 'more', remainingItemCount: 10 });
  const { steps, states, names } = await reflect([first], 'Pod', 10);
  expect([steps, states, names]).toEqual([['list', 'wait 9000'], ['tooMany'], []]);
});

it('stops when a resource grows beyond the limit', async () => {
  const added = [{ type: 'ADDED', object: pod('b', '8') }];
  const { states, names } = await reflect([list('7', [pod('a', '3')]), added], 'Pod', 1);
  expect([states, names]).toEqual([['current', 'tooMany'], []]);
});
