import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { initReactI18next } from 'react-i18next';
import ruleMarks from '../../../base/draw/rules/ruleMarks.en.json' with { type: 'json' };
import { beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import type { Decision } from '../../../../engine/scheduler/Decision.ts';
import { translate } from '../../../base/kit/translate.ts';
import { Prng } from '../../../../engine/sim/Prng.ts';
import type { SchedulingAnswer } from '../../../../protocol/scheduling.ts';
import { pass } from '../../../../tooling/testing/failover.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import {
  podWith,
  SchedulingLab,
  specWith,
  workloadWith,
} from '../../../../tooling/testing/SchedulingLab.ts';
import { QUESTIONS } from '../../../../worker/questions.ts';
import { layout } from '../../../base/graph/layout.ts';
import { editManifest } from '../../../../clients/kubectl/apply/editManifest.ts';
import { workloadEdit } from '../../inspector/why/changePod.ts';
import { podLines } from '../../inspector/why/podLines.ts';
import { StoryReader } from '../../../base/story/StoryReader.ts';
import { beatsOf } from './beatsOf.ts';
import { Grouped } from './Grouped.tsx';
import { litFields } from './litFields.ts';
import { mapBoard } from './mapBoard.ts';
import { OnBoard } from './OnBoard.tsx';
import { groupsOf, shortfall } from './Picture.ts';
import { entry } from './entry.ts';
import type { Show, Step } from './Show.ts';
import { showOf } from './Show.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const LARGE_IMAGE = { image: 'docker.io/library/postgres:16' };
const SMALL = { cpu: '100m' };
const SSD = { nodeSelector: { disk: 'ssd' } };

const shown = (answer: SchedulingAnswer): Show => showOf(answer, { brief: false, withFixes: true });
const term = (app: string) => [{ topologyKey: HOSTNAME, labelSelector: { matchLabels: { app } } }];
const avoids = (app: string) => ({ affinity: { podAntiAffinity: { [REQUIRED]: term(app) } } });
const onWorker = (name: string, requests: object, more = {}, container = {}): object =>
  podWith(name, specWith(requests, { nodeName: 'worker-1', ...more }, container));
const claims = (claimName: string) => ({
  volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }],
});
const words = (html: string): string =>
  html
    .replaceAll('<wbr/>', '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');

/** Renders a step on a wide map, and returns the markup of each node by name. */
function drawn(show: Show, step: Step): Record<string, string> {
  const board = mapBoard(show, layout(show.first.nodes, 'card', { width: 2000, height: 900 }))!;
  const html = renderToStaticMarkup(createElement(OnBoard, { show, step, board }));
  const parts = html.split(/(?=data-node=)/).slice(1);
  return Object.fromEntries(parts.map((part) => [/data-node="(.*?)"/.exec(part)![1]!, part]));
}

function captions(show: Show): string[] {
  return beatsOf(show).map((b) => translate(b.caption, b.params));
}

beforeAll(async () => {
  const schedule = JSON.parse(readFileSync(new URL('schedule.en.json', import.meta.url), 'utf8'));
  await i18next.use(initReactI18next).init({
    lng: 'en',
    resources: { en: { schedule, ruleMarks } },
    keySeparator: false,
    interpolation: { escapeValue: false },
  });
  i18next.services.formatter?.add('grouped', String);
});

const prefers = (field: string, app: string, topologyKey = HOSTNAME) => ({
  affinity: {
    [field]: { [PREFERRED]: [{ weight: 50, podAffinityTerm: { ...term(app)[0], topologyKey } }] },
  },
});
const preference = { matchExpressions: [{ key: 'disk', operator: 'Exists' }] };
const PREFERS_DISK = { affinity: { nodeAffinity: { [PREFERRED]: [{ weight: 50, preference }] } } };
const spreadsFrom = (app: string) => ({
  topologySpreadConstraints: [{ ...term(app)[0], maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }],
});

function randomSpec(r: Prng): object {
  const requests = { cpu: `${100 + 300 * r.int(8)}m`, memory: `${256 * (1 + r.int(8))}Mi` };
  const extras = [
    {},
    SSD,
    avoids('a'),
    { tolerations: [{ operator: 'Exists' }] },
    PREFERS_DISK,
    prefers('podAffinity', 'a'),
    prefers('podAntiAffinity', 'b'),
    spreadsFrom('a'),
  ];
  return specWith(requests, extras[r.int(extras.length)]);
}

/** The words in which a winner may state the lead of each plugin. */
const STATED: Readonly<Record<string, RegExp>> = {
  NodeResourcesFit: /(most|more) room left/,
  NodeResourcesBalancedAllocation: /better for balance/,
  NodeAffinity: /has a preferred label/,
  InterPodAffinity: /near preferred Pods|away from Pods to avoid/,
  PodTopologySpread: /spreads the replicas/,
  TaintToleration: /avoids a soft taint/,
  tie: /picked at random/,
};

/** Compares the markup of the scored nodes with the scheduler's record, and returns the stated reason. */
function expectScores(d: Decision, nodes: Record<string, string>): string {
  const pointsOf = (plugin: string, node: string): number => {
    const { normalized, weight } = d.scores.find((s) => s.plugin === plugin)!;
    return normalized[d.feasible.indexOf(node)]! * weight;
  };
  const all = (node: string, pattern: RegExp) =>
    [...nodes[node]!.matchAll(pattern)].map((m) => m[1]!);
  const winner = d.node!;
  const plugins = all(winner, /data-plugin="(\w+)"/g);
  const differing = d.scores.filter((s) => new Set(s.normalized).size > 1);
  expect(plugins.toSorted()).toEqual(differing.map((s) => s.plugin).sort());
  for (const [i, node] of d.feasible.entries()) {
    const [total, ...rows] = all(
      node,
      /<b>(\d+)<\/b>(?=<\/span><\/div><div class="sched-body|<span class="cut| tied)/g,
    ).map(Number);
    expect(nodes[node]!.includes('sched-same') ? rows.slice(0, -1) : rows).toEqual(
      plugins.map((plugin) => pointsOf(plugin, node)),
    );
    expect([total, rows.reduce((sum, points) => sum + points)]).toEqual([d.total[i], d.total[i]]);
    expect(nodes[node]!.includes('data-won')).toBe(node === winner);
  }
  const reason = d.tie ? 'tie' : plugins[0]!;
  expect(words(nodes[winner]!)).toMatch(STATED[reason]!);
  if (d.tie) return reason;
  const [rival = ''] = all(winner, /vs\. ([\w-]+)/g);
  expect(d.total[d.feasible.indexOf(rival)]).toBe(d.total.toSorted((x, y) => y - x)[1]);
  const leads = plugins.map((plugin) => pointsOf(plugin, winner) - pointsOf(plugin, rival));
  expect(leads).toEqual(leads.toSorted((x, y) => y - x));
  return reason;
}

function randomLab(r: Prng, seed: number): SchedulingLab {
  const effects = ['NoSchedule', 'PreferNoSchedule'] as const;
  const workers = Array.from({ length: 2 + r.int(4) }, () => ({
    cpu: String(2 + 2 * r.int(4)),
    labels: r.int(2) === 0 ? SSD.nodeSelector : {},
    taints: r.int(4) === 0 ? [{ key: 'team', effect: effects[r.int(2)]! }] : [],
  }));
  return new SchedulingLab(seed, workers);
}

describe('the scheduling scene', () => {
  it('[SY4] draws the table and the pick of the scheduler, for random Pods on random clusters', () => {
    const clusters = sweep(200, 60);
    const seen: string[] = [];
    for (let seed = 1; seed <= clusters; seed++) {
      const r = new Prng(seed);
      const lab = randomLab(r, seed);
      for (let i = 0; i < 3; i++) {
        const question = lab.create(podWith(`p${i}`, randomSpec(r), 'ab'[r.int(2)]));
        const d = QUESTIONS.decision(lab.run, question)!;
        const show = shown(lab.ask({ key: question.key }));
        const nodes = drawn(show, show.steps.at(-1)!);
        expect(Object.keys(nodes)).toHaveLength(d.nodes);
        for (const { status, nodes: names } of d.refused) {
          for (const name of names) {
            const { refusal } = show.first.nodes.find((n) => n.name === name)!;
            expect(refusal?.status).toEqual(status);
            expect(nodes[name]).toContain('sched-stamp');
            expect(shortfall(refusal?.finding) > 0).toBe(status.plugin === 'NodeResourcesFit');
          }
        }
        expect(captions(show).join()).not.toMatch(/\{\{|\$t|say\.|means\.|because\./);
        seen.push(d.feasible.length > 1 ? expectScores(d, nodes) : `${d.feasible.length} left`);
        pass(lab.run, 0.1);
      }
    }
    expect(seen.filter((outcome) => outcome in STATED).length).toBeGreaterThan(2 * clusters);
    expect([...new Set(seen)].sort()).toEqual(['0 left', '1 left', ...Object.keys(STATED)].sort());
  }, 240_000);

  const db = onWorker('db', SMALL);
  const rack = 'kubectl label node worker-1 worker-2 rack=r1';
  /** What is there, the new Pod's spec, the cause and verdict on worker-1, and words of the caption. */
  const CAUSES: [readonly (object | string)[], object, string, string][] = [
    [[onWorker('db', { cpu: '2' })], {}, 'db less room than the winner', 'the largest share'],
    [
      ['kubectl label node worker-1 disk=ssd'],
      PREFERS_DISK,
      'disk=ssd has a preferred label',
      'better than worker-2',
    ],
    [[db], prefers('podAffinity', 'db'), 'db near preferred Pods', 'Pod affinity'],
    [[db], prefers('podAntiAffinity', 'db'), 'db near a Pod to avoid', 'worker-1 scores lower'],
    [[db], spreadsFrom('db'), 'db crowds the replicas', 'instead of worker-1'],
    [
      ['kubectl taint node worker-1 old:PreferNoSchedule'],
      {},
      'old:PreferNoSchedule has a soft taint',
      'wins by 300 points',
    ],
    [
      [onWorker('db', { cpu: '1m', memory: '8Mi' }, {}, LARGE_IMAGE)],
      specWith(SMALL, {}, LARGE_IMAGE),
      'postgres:16 already has the image',
      'worker-2 would have to pull',
    ],
    [
      [rack, onWorker('db', SMALL, { nodeName: 'worker-2' })],
      { ...prefers('podAffinity', 'db', 'rack'), tolerations: [{ operator: 'Exists' }] },
      'r1: db',
      'worker-1 wins',
    ],
  ];
  it.each(CAUSES)(
    '[SY4] shows what causes a difference: case %#',
    async (given, spec, text, caption) => {
      const lab = await new SchedulingLab(1, 2).given(...given);
      pass(lab.run, 60);
      const show = shown(lab.ask(lab.create(podWith('x', specWith(SMALL, spec)))));
      expect(words(drawn(show, 'choose')['worker-1']!)).toContain(text);
      expect(captions(show)[2]).toContain(caption);
    },
  );

  it('names the taint that the Pod tolerates on a node that fits', async () => {
    const lab = await new SchedulingLab(1, 1).given('kubectl taint node worker-1 gpu:NoSchedule');
    const spec = specWith(SMALL, { tolerations: [{ key: 'gpu', operator: 'Exists' }] });
    const show = shown(lab.ask(lab.create(podWith('x', spec))));
    const card = drawn(show, 'filter')['worker-1']!;
    expect(words(card)).toContain('tolerates this taint gpu');
  });

  it('[SY4] shows the facts of the decision after the cluster has changed, and changes nothing', async () => {
    const lab = new SchedulingLab();
    const question = lab.create(podWith('a', specWith({ cpu: '1' })));
    const then = lab.ask(question).first;
    await lab.given(workloadWith('more', 6, specWith({ cpu: '1' })), 'kubectl cordon worker-1');
    const hash = lab.run.cluster.sim.hash();
    expect(lab.ask({ key: question.key }).first).toEqual(then);
    expect(lab.run.cluster.sim.hash()).toBe(hash);
    const ms = beatsOf(shown(lab.ask(question))).reduce((sum, b) => sum + b.ms, 0);
    expect(ms).toBe(9500);
  });

  it('shows the first of 30 replicas, the scores of the second, and where the others really go', () => {
    const lab = new SchedulingLab();
    const question = lab.create(workloadWith('web', 30, specWith(SMALL)));
    const answer = lab.ask(question);
    const show = shown(answer);
    expect(show.steps).toEqual(['filter', 'score', 'choose', 'bind', 'second', 'rest']);
    expect(captions(show)[4]).toContain(
      `${show.first.winner!.name} scores lower because it already has a replica`,
    );
    expect(captions(show)[5]).toContain('28 more Pods');
    expect(showOf(answer, { brief: true, withFixes: true }).flights).toHaveLength(30);
    pass(lab.run, 3);
    const real = new Map(lab.decisions().map((d) => [d.key, d.node]));
    expect(show.flights.map((a) => a.node)).toEqual(show.flights.map((a) => real.get(a.pod.key)));

    const { root } = question;
    const reader = new StoryReader(root);
    for (const row of QUESTIONS.trace(lab.run, { root })) reader.push(row);
    const story = reader.story();
    const first = story.hops.find((h) => entry.cue!(h, story))!;
    const open = story.hops.slice(first.n).filter((h) => !entry.cue!(first, story)!.covers(h));
    expect(first.code).toBe('work.Decided');
    expect(open.filter((h) => /Decided|binding|watch.kubelet/.test(h.code))).toEqual([]);
    expect(open.map((h) => h.verb)).toContain('RunPodSandbox');
  });

  it('lets waiting Pods with the same reasons share one scene', () => {
    const lab = new SchedulingLab();
    const show = shown(lab.ask(lab.create(workloadWith('big', 12, specWith({ cpu: '5' })))));
    expect(captions(show)).toEqual([
      '**12 Pods do not fit on any node, so they stay Pending.** 3 nodes each need 1 more CPU.',
    ]);
  });

  it('does not count other workloads that wait with the same message', () => {
    const lab = new SchedulingLab();
    const spec = specWith(SMALL, SSD);
    const all = [podWith('a', spec), podWith('b', spec), workloadWith('c', 3, spec)];
    expect(all.map((object) => lab.ask(lab.create(object)).waiting)).toEqual([1, 1, 3]);
  });

  it('names the closest node only if there is one', async () => {
    const lab = await new SchedulingLab(1, 2).given(onWorker('db', { cpu: '2' }));
    const show = shown(lab.ask(lab.create(podWith('x', specWith({ cpu: '64' })))));
    expect(captions(show)[0]).toContain('worker-2 comes closest but needs 60 more CPU.');
    expect(drawn(show, 'pending')['worker-2']).toContain('excess cut-short');
  });

  it('has no scene for a refusal that is over at once', async () => {
    const lab = await new SchedulingLab(1, 1).given(
      'kubectl cordon worker-1',
      podWith('a', specWith(SMALL)),
    );
    await lab.given('kubectl uncordon worker-1');
    const { attempts } = QUESTIONS.why(lab.run, { of: { key: 'default/a' } })!;
    const { at, message } = attempts.at(-2)!;
    expect(message).toContain('2 node(s) had untolerated taint');
    expect(QUESTIONS.scheduling(lab.run, { key: 'default/a', hopAt: at })).toBeUndefined();
  });

  it('shows the victims of a preemption, and offers no fix', async () => {
    const lab = await new SchedulingLab(1, 1).given(podWith('low', specWith({ cpu: '3' })));
    const urgent = specWith({ cpu: '2' }, { priorityClassName: 'system-cluster-critical' });
    const show = shown(lab.ask(lab.create(podWith('urgent', urgent))));
    expect(show.steps).toEqual(['pending', 'preempt']);
    expect(words(drawn(show, 'preempt')['worker-1']!)).toContain('1 Pod is preempted low');
    expect(show.fixes).toEqual([]);
  });

  it('groups 100 and more nodes by reason, with scores for three and a count of those not looked at', () => {
    const taints = [{ key: 'gpu', effect: 'NoSchedule' as const }];
    const workers = Array.from({ length: 120 }, (_, i) => (i % 12 === 0 ? { taints } : {}));
    const lab = new SchedulingLab(1, workers);
    pass(lab.run, 20);
    const question = lab.create(podWith('a', specWith(SMALL)));
    const d = QUESTIONS.decision(lab.run, question)!;
    const show = shown(lab.ask(question));
    const counts = (verdict: string): number[] =>
      groupsOf(show.first).flatMap((g) =>
        g.nodes[0]!.verdict === verdict ? [g.nodes.length] : [],
      );
    expect([counts('fits'), counts('unseen')]).toEqual([[100], [d.notSampled]]);
    expect(counts('refused').length).toBeLessThanOrEqual(2);
    const html = renderToStaticMarkup(
      createElement(Grouped, { show, step: 'bind', head: null, width: 1000, em: 14 }),
    );
    expect(html.match(/sched-scores/g)).toHaveLength(3);
    expect(words(html)).toContain('97 more, with');
    expect(html).toContain(`data-node="${d.node}" data-verdict="fits" data-won`);
    expect(words(html)).toContain(`not checked × ${d.notSampled}`);
  });
});

const PORT = { ports: [{ containerPort: 80, hostPort: 8080 }] };
const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const nodeTerm = (own: object) => ({
  affinity: { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms: [own] } } },
});
const spread = (topologyKey: string) => ({
  topologySpreadConstraints: [
    { ...term('x')[0], topologyKey, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' },
  ],
});

/** What is there, the new Pod's spec, the words on worker-1, and the lit lines. */
const FILTERS: Record<string, [readonly (object | string)[], object, string, string[]]> = {
  cpu: [
    [onWorker('db', { cpu: '2' })],
    specWith({ cpu: '3' }),
    'Insufficient cpu taken 2 needs 3 2 of 4 CPU free 1 short taken by db',
    ['cpu: "3"'],
  ],
  memory: [[], specWith({ memory: '20Gi' }), 'Insufficient memory', ['memory: 20Gi']],
  extended: [[], specWith({ 'a.io/gpu': '1' }), 'this node has none 1 short', ['a.io/gpu: "1"']],
  selector: [
    [],
    specWith(SMALL, SSD),
    'nodeSelector Pod needs disk=ssd node has none',
    ['disk: ssd'],
  ],
  'another value': [
    ['kubectl label node worker-1 disk=hdd'],
    specWith(SMALL, SSD),
    'Pod needs disk=ssd node has disk= hdd',
    ['disk: ssd'],
  ],
  'node affinity': [
    [],
    specWith(
      SMALL,
      nodeTerm({ matchExpressions: [{ key: 'gen', operator: 'In', values: ['2'] }] }),
    ),
    'nodeAffinity gen In 2',
    ['- key: gen'],
  ],
  'a fixed node': [
    [],
    specWith(
      SMALL,
      nodeTerm({ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['cp-1'] }] }),
    ),
    'nodeName cp-1 meant for another node',
    [],
  ],
  'Pod affinity': [
    [],
    specWith(SMALL, { affinity: { podAffinity: { [REQUIRED]: term('db') } } }),
    'podAffinity app=db no matching Pod nearby',
    ['podAffinity:', `- topologyKey: ${HOSTNAME}`],
  ],
  'anti-affinity': [
    [onWorker('db', SMALL)],
    specWith(SMALL, avoids('db')),
    'podAntiAffinity db must stay away',
    ['podAntiAffinity:', `- topologyKey: ${HOSTNAME}`],
  ],
  "another Pod's anti-affinity": [
    [onWorker('db', SMALL, avoids('x'))],
    specWith(SMALL),
    'podAntiAffinity db a Pod here keeps it away',
    ['labels:'],
  ],
  taint: [
    ['kubectl taint node worker-1 gpu=yes:NoSchedule'],
    specWith(SMALL),
    'taint gpu=yes:NoSchedule',
    [],
  ],
  cordon: [['kubectl cordon worker-1'], specWith(SMALL), 'cordon closed to new Pods', []],
  spread: [
    [podWith('old', specWith(SMALL, { nodeName: 'worker-1' }), 'x')],
    specWith(SMALL, spread(HOSTNAME)),
    'topologySpread worker-1 may have 1',
    ['topologySpreadConstraints:'],
  ],
  'spread by a missing label': [
    [],
    specWith(SMALL, spread('rack')),
    'topologySpread rack this label is missing',
    ['topologySpreadConstraints:'],
  ],
  port: [
    [onWorker('db', SMALL, {}, PORT)],
    specWith(SMALL, {}, PORT),
    'hostPort 8080/TCP this port is in use taken by db',
    ['hostPort: 8080'],
  ],
  'a missing claim': [
    [],
    specWith(SMALL, claims('data')),
    'volume data this claim does not exist',
    ['claimName: data'],
  ],
  'an unbound claim': [
    [CLAIM],
    specWith(SMALL, claims('data')),
    'volume data this claim has no volume',
    ['claimName: data'],
  ],
};

const manifestOf = (object: object): string => stringify(object, { aliasDuplicateObjects: false });

describe('a Pod that fits nowhere', () => {
  it.each(Object.entries(FILTERS))(
    'shows what is missing: %s',
    async (_, [given, spec, text, lit]) => {
      const lab = await new SchedulingLab(1, 1).given(...given);
      const pod = podWith('x', spec);
      const show = shown(lab.ask(lab.create(pod)));
      expect(words(drawn(show, 'pending')['worker-1']!)).toContain(text);
      const lines = manifestOf(pod).split('\n');
      const file = { id: 1, name: 'x.yaml', text: lines.join('\n') };
      const numbers = podLines(file, 'Pod/default/x', litFields({ show, step: 'pending' }));
      expect(numbers.map((n) => lines[n - 1]!.trim())).toEqual(lit);
    },
  );

  it('draws a local disk only on the node that has it', async () => {
    const onFirst = { key: 'kubernetes.io/hostname', operator: 'In', values: ['worker-1'] };
    const volume = {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'disk' },
      spec: {
        accessModes: ['ReadWriteOnce'],
        capacity: { storage: '1Gi' },
        local: { path: '/disk' },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onFirst] }] } },
      },
    };
    const lab = await new SchedulingLab(1, 2).given(volume, CLAIM, 'kubectl cordon worker-1');
    const pod = podWith('x', specWith(SMALL, claims('data')));
    const cards = drawn(shown(lab.ask(lab.create(pod))), 'pending');
    expect(words(cards['worker-1']!)).toMatch(/cordon.*the disk for data is here/);
    expect(words(cards['worker-2']!)).toContain('volume the disk for data is on worker-1');
    expect(words(cards['worker-2']!)).not.toContain('is here');
  });

  it('names a gate, and a plugin that has no picture', async () => {
    const gated = podWith('x', specWith(SMALL, { schedulingGates: [{ name: 'quota' }] }));
    const answer = (await new SchedulingLab(1, 1).given(gated)).ask({ key: 'default/x' });
    expect(words(drawn(shown(answer), 'pending')['worker-1']!)).toContain('schedulingGates quota');
    expect(captions(shown(answer))[0]).toContain('blocks the Pod');
    const refusal = {
      status: { plugin: 'Custom', code: 'Unschedulable', reasons: ['too warm'] },
      finding: { kind: 'other', subject: '', fields: [] },
    } as const;
    const nodes = answer.first.nodes.map((n) => ({ ...n, refusal }));
    const show = shown({ ...answer, first: { ...answer.first, nodes } });
    expect(words(drawn(show, 'pending')['worker-1']!)).toContain('Custom too warm');
  });

  const TAINTS = 'kubectl taint node worker-1 worker-2 gpu=yes:NoSchedule';
  const matchExpressions = [{ key: 'disk', operator: 'In', values: ['ssd', 'nvme'] }];
  const nodeAffinity = { [REQUIRED]: { nodeSelectorTerms: [{ matchExpressions }] } };
  const needsSsd = specWith(SMALL, { affinity: { nodeAffinity } });
  const FIXES: [string[], readonly (object | string)[], object][] = [
    [
      ['cpu worker-1', 'label worker-2'],
      ['kubectl label node worker-1 disk=ssd', onWorker('db', { cpu: '2' })],
      specWith({ cpu: '3' }, SSD),
    ],
    [['memory worker-1'], [], specWith({ memory: '20Gi' })],
    [['label worker-1'], [], specWith(SMALL, SSD)],
    [['affinity worker-2', 'label worker-1'], ['kubectl label node worker-2 disk=hdd'], needsSsd],
    [['label worker-1'], [], needsSsd],
    [['toleration worker-1'], [TAINTS], specWith(SMALL)],
    [['uncordon worker-1'], ['kubectl cordon worker-1 worker-2'], specWith(SMALL)],
    [['node worker-2'], [workloadWith('db', 2, specWith(SMALL))], specWith(SMALL, avoids('db'))],
  ];
  it.each(FIXES)('gets a node from each of %j', async (offers, given, spec) => {
    for (const [i] of offers.entries()) {
      const lab = await new SchedulingLab(1, 2).given(...given);
      const workload = workloadWith('x', 1, spec);
      const question = lab.create(workload);
      const answer = lab.ask(question);
      const { fixes } = shown(answer);
      expect(fixes.map((f) => `${f.change.what} ${f.node}`)).toEqual(offers);
      expect(showOf(answer, { brief: false, withFixes: false }).fixes).toEqual([]);
      const { change, pod } = fixes[i]!;
      const edit = workloadEdit('Deployment', change, pod);
      const fixed = edit && editManifest(manifestOf(workload), 'Deployment/default/x', [edit]);
      if (change.what === 'node') lab.run.command({ do: 'addWorker' });
      else await lab.given(change.command ?? fixed!);
      pass(lab.run, 60);
      const own = lab.decisions().filter((d) => d.key.startsWith('default/x-'));
      expect(own.map((d) => d.outcome)).toEqual(['scheduled']);
    }
  });
});
