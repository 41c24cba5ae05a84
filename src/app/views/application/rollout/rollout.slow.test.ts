import { beforeAll, describe, expect, it } from 'vitest';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../../../clients/library/bootDriver.ts';
import { createShell } from '../../../../clients/library/createShell.ts';
import { Driver } from '../../../../clients/library/Driver.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { applicationAnswer } from '../../../../worker/answers/application/applicationAnswer.ts';
import { clusterProblems } from '../../../../worker/answers/components/clusterProblems.ts';
import { Observer } from '../../../../worker/Observer.ts';
import { oneRollout, rollouts } from '../../../../worker/answers/rollout/rollouts.ts';
import type { Origin } from '../../../../worker/run/Run.ts';
import { Run } from '../../../../worker/run/Run.ts';
import { sourceOf } from '../../../../worker/simulated/sourceOf.ts';
import { overlaps } from '../../../base/kit/geometry.ts';
import { podVersion } from '../../../base/stores/podVersion.ts';
import { isStuck } from './isStuck.ts';
import { fitPicture } from '../../../base/draw/fitPicture.ts';
import { PLACES } from '../../../base/draw/Place.ts';
import { layOutRollout, rolloutForms } from './picture/layout.ts';
import { rolloutBeat } from './rolloutBeat.ts';

const workload = (kind: string, name: string, spec: string): string => `---
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec: {${spec} selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}},
  spec: {containers: [{name: c, image: 'nginx:1.27'}]}}}
`;
const MANIFEST = [
  workload(
    'Deployment',
    'web',
    'replicas: 4, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}},',
  ),
  workload('Deployment', 'wide', 'replicas: 7,'),
  workload('Deployment', 'once', 'replicas: 2, strategy: {type: Recreate},'),
  workload('StatefulSet', 'db', 'replicas: 3, serviceName: db,'),
  workload('DaemonSet', 'agent', ''),
].join('');

let booted: Run;
let origin: Origin;

beforeAll(async () => {
  const driver = bootDriver({ nodes: 2, controlPlanes: 1 });
  await applyText(MANIFEST, driver, { namespace: 'default' });
  await driver.sleep(40e6);
  booted = driver.run;
  origin = { cluster: booted.cluster.save(), commands: [] };
});

function world() {
  const driver = new Driver(new Run(booted.cluster.config, origin));
  const shell = createShell(driver);
  const io = { out: () => undefined, err: () => undefined, clear: () => undefined };
  return {
    /** What the Cluster map says: the old Pods of a workload, and the versions of its Pods. */
    map(name: string) {
      const { pods, objects } = new Observer(driver.run.cluster).base();
      const byUid = Object.fromEntries(objects.map((o) => [o.uid, o]));
      const own = pods.filter((p) => p.labels['app'] === name);
      return [
        objects.find((o) => o.name === name)!.old,
        own
          .map((p) => podVersion(p, byUid))
          .sort()
          .join(),
      ];
    },
    tags: (name: string) =>
      applicationAnswer(sourceOf(driver.run.cluster), {})
        .facts!.namespaces.flatMap((n) => n.workloads)
        .find((w) => w.name === name)!
        .pods.map((p) => `${p.version} ${p.updated ? 'new' : 'old'}`)
        .sort(),
    problems: () => clusterProblems(driver.run.cluster),
    read: (...keys: string[]) => rollouts(sourceOf(driver.run.cluster), keys),
    one: (key?: string) => oneRollout(sourceOf(driver.run.cluster), key),
    /** Returns the words of each line that `kubectl get` prints. */
    async get(line: string): Promise<string[][]> {
      let text = '';
      const out = (part: string) => void (text += part);
      await shell.run(`kubectl get ${line}`, { ...io, out }, new AbortController().signal);
      return text
        .split('\n')
        .filter(Boolean)
        .map((row) => row.split(/ +/));
    },
    wait: (seconds: number) => driver.sleep(seconds * 1e6),
    async kubectl(line: string, seconds: number) {
      await shell.run(`kubectl ${line}`, io, new AbortController().signal);
      await this.wait(seconds);
    },
  };
}

const drawn = ({ columns }: Rollout): string[] =>
  columns.map(
    (c) => 'o'.repeat(c.old + c.unready) + 'n'.repeat(c.updated) + 's'.repeat(c.starting),
  );

describe('a rollout', () => {
  it('is neither the creation of a workload nor a change of its replicas', async () => {
    const w = world();
    await w.kubectl('scale deploy/web --replicas=5', 5);
    expect(w.read('Deployment/default/web')).toEqual([]);
  });

  it.each([
    ['deploy/web', 5, 4],
    ['deploy/wide', 9, 6],
    ['deploy/once', 2, 0],
    ['sts/db', 3, 2],
    ['ds/agent', 2, 1],
  ])('of %s has at most %i Pods, at least %i of them ready', async (name, ceiling, floor) => {
    const w = world();
    await w.kubectl(`set image ${name} c=nginx:1.28`, 60);
    const r = w.read()[0]!;
    expect(r).toMatchObject({ from: ['1.27'], to: '1.28', revision: 2 });
    expect([r.wanted + r.surge, r.wanted - r.unavailable]).toEqual([ceiling, floor]);
    expect(Math.max(...drawn(r).map((c) => c.length))).toBe(ceiling);
    expect(Math.min(...r.columns.map((c) => c.old + c.updated))).toBe(floor);
    expect(drawn(r).at(-1)).toBe('n'.repeat(r.wanted));
    expect(rolloutBeat(r, false).caption).toBe('rollout:ended');
  });

  it('[WO71] has the same columns however often the page asks, and later scaling adds none', async () => {
    const [slow, fast] = [world(), world()];
    await slow.kubectl('set image deploy/web c=nginx:1.28', 0);
    const seen: Rollout[] = [];
    while (!seen.at(-1)?.endedAt && seen.length < 600) {
      seen.push(slow.read()[0]!);
      await slow.wait(0.1);
    }
    await fast.kubectl('set image deploy/web c=nginx:1.28', 60);
    await fast.kubectl('scale deploy/web --replicas=2', 5);
    const r = fast.read()[0]!;
    expect(drawn(r).slice(0, 5)).toEqual(['oooo', 'oooos', 'oooon', 'ooon', 'ooons']);
    expect(r).toMatchObject({ wanted: 4, columns: seen.at(-1)!.columns });
    for (const { columns } of seen) expect(columns).toEqual(r.columns.slice(0, columns.length));
    expect(seen.at(-1)!.sets.map((s) => `${s.version} ${s.from} ${s.to}`)).toEqual([
      '1.27 4 0',
      '1.28 0 4',
    ]);
  });

  it('has old and new Pods on the Cluster map', async () => {
    const w = world();
    expect(w.map('db')).toEqual([undefined, ',,']);
    await w.kubectl('set image deploy/web sts/db ds/agent c=nginx:1.277', 10);
    expect(['web', 'db', 'agent'].map((name) => w.map(name))).toEqual([
      [4, 'new,old,old,old,old'],
      [2, 'new,old,old'],
      [1, 'new,old'],
    ]);
  });

  it('names revisions when the image is the same', async () => {
    const w = world();
    await w.kubectl('rollout restart deploy/web', 1);
    expect(w.read()).toMatchObject([{ from: ['rev 1'], to: 'rev 2', image: undefined }]);
  });

  it('has the same old and new Pods in the panel, on the tiles and in the problems during a rollback', async () => {
    const w = world();
    const probe = '{"name":"c","readinessProbe":{"httpGet":{"path":"/healthz","port":80}}}';
    await w.kubectl(
      `patch deploy/web -p '{"spec":{"template":{"spec":{"containers":[${probe}]}}}}'`,
      40,
    );
    expect(w.problems()).toHaveLength(1);
    await w.kubectl('rollout undo deploy/web', 0);
    expect(w.read()).toMatchObject([{ from: ['rev 2'], to: 'rev 3', revision: 0 }]);
    expect(w.tags('web')).toEqual(['rev 2 old', ...Array<string>(4).fill('rev 3 new')]);
    expect(w.problems()).toEqual([]);
    await w.wait(1);
    expect(w.read()).toMatchObject([{ from: ['rev 2'], to: 'rev 3', revision: 3 }]);
  });

  it('that is stuck outlasts the history, and can be paused and rolled back', async () => {
    const w = world();
    await w.kubectl('set image deploy/web c=nginx:1.277', 660);
    const [stuck] = w.read('Deployment/default/web');
    expect([stuck!.began, drawn(stuck!)]).toEqual([0, ['oooos']]);
    await w.kubectl('rollout pause deploy/web', 1);
    expect(rolloutBeat(w.read(stuck!.key)[0]!, true).caption).toBe('rollout:paused');
    await w.kubectl('rollout resume deploy/web', 1);
    await w.kubectl('rollout undo deploy/web', 5);
    const [back] = w.read();
    expect([back!.from, back!.to, drawn(back!)]).toEqual([['1.277'], '1.27', ['onnnn', 'nnnn']]);
  });
});

const BOXES = [
  { width: 1184, height: 452 },
  { width: 620, height: 360 },
  { width: 366, height: 538 },
];

/** Checks that each Pod has one card inside its set, and that exactly the endpoints have a wire. */
function expectDrawn(rollout: Rollout): void {
  const [article, low] = [
    { width: 374, height: 376 },
    { ...PLACES.page, dropsUnlit: true },
  ];
  const { overflows } = fitPicture({ ...low, box: article }, rolloutForms(rollout, article, low));
  expect(overflows).toBe(rollout.sets.length > 2);
  for (const box of BOXES) {
    const place = box === BOXES[0] ? PLACES.slide : PLACES.page;
    const fit = fitPicture({ ...place, box }, rolloutForms(rollout, box, place));
    expect(fit.scale * fit.layout.smallestText).toBeGreaterThanOrEqual(place.leastText);
    const { sets, wires, chart, width } = layOutRollout(rollout, fit);
    const frames = [chart!, ...sets.map(({ rect }) => rect)];
    expect(
      frames.filter((a) => a.x + a.w > width || frames.some((b) => a !== b && overlaps(a, b))),
    ).toEqual([]);
    for (const { set, rect, cards } of sets) {
      expect(new Set(cards.flatMap((card) => card.pods))).toEqual(new Set(set.pods));
      expect(cards.filter((card) => card.rect.x + card.rect.w > rect.x + rect.w)).toEqual([]);
    }
    const tips = wires.map((wire) => ({ x: wire.at(-1)![0], y: wire.at(-1)![1], w: 0, h: 4 }));
    const wired = sets
      .flatMap(({ cards }) => cards)
      .filter(({ rect }) => tips.some((tip) => overlaps(tip, rect)));
    expect(wired.flatMap(({ pods }) => pods.map((pod) => pod.name)).sort()).toEqual(
      rollout.service!.endpoints,
    );
  }
}

describe('the picture of a rollout', () => {
  const ENDPOINTS = `-o jsonpath='{.items[*].endpoints[?(@.conditions.ready==true)].targetRef.name}'`;

  it.each([
    ['a rolling update', 'deploy/web', ['1.28'], 2],
    ['percentages', 'deploy/wide', ['1.28'], 2],
    ['Recreate', 'deploy/once', ['1.28'], 1],
    ['an update of a stuck update', 'deploy/wide', ['1.277', '1.28'], 3],
    ['a rollback', 'deploy/wide', ['1.277', '1.27'], 2],
    ['a StatefulSet', 'sts/db', ['1.28'], 2],
    ['a DaemonSet', 'ds/agent', ['1.28'], 2],
  ])('agrees with kubectl throughout %s', async (_, target, tags, mostSets) => {
    const w = world();
    const name = target.split('/')[1]!;
    const own = `-l app=${name} --no-headers`;
    await w.kubectl(`create service clusterip ${name} --tcp=80`, 1);
    const compared = new Map<string, Rollout>();
    for (const tag of tags) {
      await w.kubectl(`set image ${target} c=nginx:${tag}`, 0);
      for (let i = 0; i < (tag === '1.277' ? 30 : 600) && !w.one()!.endedAt; i++) {
        await w.wait(0.1);
        const rollout = w.one()!;
        const state = JSON.stringify(rollout);
        if (compared.has(state)) continue;
        const pods = await w.get(`pods ${own}`);
        const sets = await w.get(`rs ${own}`);
        const endpoints = await w.get(`endpointslices -l app=${name} ${ENDPOINTS}`);
        // kubectl's requests take time, in which the cluster may have moved on.
        if (JSON.stringify(w.one()) !== state) continue;
        compared.set(state, rollout);
        const rows = rollout.sets
          .flatMap((set) => set.pods)
          .map((pod) => `${pod.name} ${pod.status}`);
        expect(rows.sort()).toEqual(pods.map(([pod, , status]) => `${pod} ${status}`));
        expect(rollout.service!.endpoints).toEqual(endpoints.flat().sort());
        for (const [set, desired] of sets) {
          const shown = rollout.sets.find(({ key }) => key === `ReplicaSet/default/${set}`);
          expect([shown?.to ?? 0, shown?.pods.length ?? 0]).toEqual([
            Number(desired),
            pods.filter(([pod]) => pod!.startsWith(set!)).length,
          ]);
        }
        expect(drawn(rollout).at(-1)).toHaveLength(rollout.now.pods);
        expectDrawn(rollout);
      }
    }
    expect(compared.size).toBeGreaterThan(2);
    const filled = [...compared.values()].map(
      ({ sets }) => sets.filter((set) => set.pods.some((pod) => pod.status !== 'Completed')).length,
    );
    expect(Math.max(...filled)).toBe(mostSets);
    expect(w.one()!.endedAt).toBeGreaterThan(0);
    expect(w.one()!.isRollback).toBe(tags.at(-1) === '1.27');
  });

  it('shows a workload at rest, and nothing for other objects', () => {
    const w = world();
    expect(w.one('Deployment/default/wide')).toMatchObject({
      from: [],
      service: undefined,
      percentages: { surge: '25%', unavailable: '25%' },
      sets: [{ from: 7, to: 7, image: 'nginx:1.27' }],
    });
    expect([w.one('Deployment/default/none'), w.one('Node/worker-1')]).toEqual([
      undefined,
      undefined,
    ]);
  });

  it('counts a ready Pod as available only after minReadySeconds', async () => {
    const w = world();
    await w.kubectl(`patch deploy/web -p '{"spec":{"minReadySeconds":20}}'`, 1);
    await w.kubectl('rollout restart deploy/web', 10);
    const [[, ready, , available] = []] = await w.get('deploy/web --no-headers');
    expect([ready, available, w.one()!.now]).toEqual(['5/4', '4', { pods: 5, available: 4 }]);
    expect(isStuck(w.problems(), w.one())).toBe(false);
  });

  it.each(['deploy/web', 'sts/db', 'ds/agent'])(
    'of %s is stuck on a missing image',
    async (target) => {
      const w = world();
      await w.kubectl(`set image ${target} c=nginx:1.277`, 30);
      expect(isStuck(w.problems(), w.one())).toBe(true);
    },
  );
});
