import i18next from 'i18next';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Lecturer } from '../../../tooling/testing/Lecturer.ts';
import { specWith, workloadWith } from '../../../tooling/testing/SchedulingLab.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { repeatAsking } from '../../base/session/repeatAsking.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { notePasted } from '../../base/stores/pastedFiles.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import { showView, useView } from '../../base/stores/viewStore.ts';
import { stopApplying, useApplying } from '../../panels/editor/apply/applying.ts';
import application from '../../views/application/application.en.json';
import { followApplies } from './followApplies.ts';
import offers from './offers.en.json';

const lecturer = new Lecturer();
const named = (kind: string, name: string, rest = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...rest,
});
const service = (name: string) =>
  named('Service', name, { spec: { selector: { app: name }, ports: [{ port: 80 }] } });
const NAMES = 'abcdef'.split('');
const WORKLOADS = NAMES.map((name) => workloadWith(name, 2, specWith({})));
const APPLICATION = [...WORKLOADS, ...NAMES.slice(1).map(service)];
const CONFIGURED = [...WORKLOADS, ...NAMES.slice(1).map((name) => named('ConfigMap', name))];

const ready = (): number =>
  [...readCluster().pods.values()].filter((p) => p.namespace === 'default' && p.class === 'good')
    .length;

async function start(): Promise<void> {
  showView('cluster');
  await lecturer.startFirstVisit();
  for (const [name, texts] of Object.entries({ offers, application }))
    i18next.addResourceBundle('en', name, texts);
}

beforeAll(() => {
  vi.stubGlobal('window', { location: new URL('http://localhost/') });
  followApplies();
});
afterAll(() => vi.unstubAllGlobals());

const FILES = [
  ['an application', APPLICATION, 'application'],
  ['a List', [{ apiVersion: 'v1', kind: 'List', items: APPLICATION }], 'application'],
  ['a file without a Service', CONFIGURED, 'cluster'],
] as const;

it.each(sweep([...FILES], [FILES[0]]))(
  'applies %s of eleven objects at once, and soon shows it running',
  async (_, objects, view) => {
    await start();
    const began = readTime().now;
    const seen = new Set<number>();
    const { stop } = repeatAsking(
      () => session.order({ ask: 'rows' }),
      (rows) =>
        seen.add(
          rows.objects.filter((o) => o.kind === 'Deployment' && o.namespace === 'default').length,
        ),
      { followsClock: true, waitsForApply: true },
    );
    lecturer.apply(...objects);
    await lecturer.watch(2, () => !useApplying.getState().pending);
    expect(useApplying.getState().pending).toBe(false);
    await lecturer.watch(3, () => ready() === 12);
    stop();
    expect(ready()).toBe(12);
    expect(seen).toEqual(new Set([0, 6]));
    expect(useView.getState()).toMatchObject({ view, pace: 'story' });

    // The same commands, repeated at full speed, lead to the same state.
    const hashAt = async (at?: number) => {
      if (at !== undefined) director.seek(at);
      await lecturer.watch(0.5);
      const hash = session.order({ ask: 'hash' });
      await lecturer.watch(0.1);
      return hash;
    };
    director.pause();
    const played = await hashAt();
    const end = readTime().now;
    expect(await hashAt(began)).not.toEqual(played);
    expect(await hashAt(end)).toEqual(played);
  },
);

it('applies eleven objects at once in the terminal too', async () => {
  await start();
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: CONFIGURED });
  expect(await lecturer.run(`echo '${list}' | kubectl apply -f -`)).toBeLessThan(4);
});

it('tells ten objects one by one', async () => {
  await start();
  lecturer.apply(...CONFIGURED.slice(1));
  await lecturer.watch(5);
  expect(useApplying.getState().pending).toBe(true);
  expect(lecturer.captions[1]).toContain('authenticates');
  stopApplying();
});

it('keeps a pasted Service and its workload on the map if that has a scheduling rule', async () => {
  await start();
  lecturer.apply(service('a'), workloadWith('a', 2, specWith({}, { nodeSelector: { a: 'b' } })));
  notePasted();
  await lecturer.watch(10, () => lecturer.captions.length === 2);
  expect(lecturer.captions[1]).toContain('a=b');
  expect(useView.getState().view).toBe('cluster');
});
