import { describe, expect, it } from 'vitest';
import type { PodRow } from '../../../protocol/rows.ts';
import { Dice } from '../../../tooling/testing/kustomize/Dice.ts';
import { textWidth } from '../kit/textWidth.ts';
import type { Tank } from './arrangePods.ts';
import { AROUND_NAME_W, arrangePods } from './arrangePods.ts';
import { fitLabel } from './fitLabel.ts';
import { podLabel } from './podLabel.ts';
import { workloadKey } from './WorkloadLabel.ts';
import { labelWorkloads } from '../stores/labelWorkloads.ts';

/** The water of a worker in a window of 1280 × 720. */
const TANK: Omit<Tank, 'labels'> = {
  w: 194,
  h: 114,
  selected: '',
  lost: false,
  isSystem: (namespace) => namespace === 'kube-system',
  type: 12,
};

function pod(name: string, state: PodRow['class'] = 'good', namespace = 'default'): PodRow {
  const workload = name.replace(/-\d+$|-7d4b9-\w+$/, '');
  return { uid: name, name, namespace, workload, class: state } as PodRow;
}

const podsOf = (workloads: readonly string[]): PodRow[] =>
  workloads.map((workload) => pod(`${workload}-7d4b9-x2k4q`));

function arrange(pods: readonly PodRow[], tank: Partial<Tank> = {}) {
  return arrangePods(pods, { ...TANK, labels: labelWorkloads(pods), ...tank });
}

function replicas(count: number): PodRow[] {
  return Array.from({ length: count }, (_, i) => pod(`web-7d4b9-xk${100 + i}`));
}

describe('Pods in the water', () => {
  it.each([
    [1, 'card'],
    [2, 'card'],
    [3, 'row'],
    [4, 'slim'],
    [8, 'half'],
    [10, 'half'],
    [15, 'name'],
    [25, 'name'],
  ])('%i all fit, each as a %s', (count, size) => {
    const { slots, more } = arrange(replicas(count));
    expect(slots.map((s) => s.size)).toEqual(Array.from({ length: count }, () => size));
    expect(more).toBe(0);
  });
  it('come workload by workload, trouble first and the cluster’s own last', () => {
    const pods = [
      pod('dns', 'good', 'kube-system'),
      pod('web-1'),
      pod('api-1'),
      pod('web-2', 'failed'),
    ];
    const { slots } = arrange(pods);
    expect(slots.map((s) => s.uid)).toEqual(['web-2', 'api-1', 'web-1', 'dns']);
  });
  it('keep a whole row for the status of a failed Pod among many', () => {
    const [first] = arrange([...replicas(12), pod('zip', 'failed')]).slots;
    expect(first).toMatchObject({ uid: 'zip', size: 'row', w: TANK.w });
  });
  it('are counted where they do not fit, but never the selected or a failed one', () => {
    const pods = [...replicas(109), pod('zip', 'failed')];
    const { slots, more } = arrange(pods, { selected: 'web-7d4b9-xk208' });
    expect(slots.slice(0, 2).map((s) => s.uid)).toEqual(['web-7d4b9-xk208', 'zip']);
    expect(slots.length + more).toBe(110);
  });
});

const SUBJECTS =
  'account audit basket billing booking cache calendar catalog chat comment coupon courier inventory invoice mail media notification order payout price profile rating recommendation report review search session ticket user'.split(
    ' ',
  );

/** Returns the names of an application's workloads in one of the usual styles, and a few that are not in it. */
function application(dice: Dice): string[] {
  const start = dice.one('', '', 'my-release-', 'acme-store-prod-');
  const end = dice.one('', 'service', '-service', '-api');
  const own = dice.some(dice.one(0.15, 0.3, 0.6), SUBJECTS).flatMap((subject) => {
    const others = dice.some(0.1, ['-db', '-worker', '-v1', '-v2']);
    return [end, ...others].map((ending) => start + subject + ending);
  });
  return [...own, ...dice.some(0.3, ['redis', 'postgresql', 'web', 'web-proxy', 'cache-eu'])];
}

/** The water on a laptop with and without the inspector, in a presentation, on a phone and on a slide. */
const WATERS = [
  { w: 150, h: 66 },
  { w: 219, h: 84 },
  { w: 213, h: 68 },
  { w: 195, h: 28 },
  { w: 260, h: 120, type: 13 },
];

describe('Pods of many workloads', () => {
  const applications = Array.from({ length: 60 }, (_, seed) => application(new Dice(seed)));

  it('have names while those fit, and no text means two workloads', () => {
    const sizes = new Set<string>();
    for (const workloads of applications) {
      const all = podsOf(workloads);
      const labels = labelWorkloads(all);
      const meanings = new Map<string, string>();
      for (const water of WATERS) {
        for (const node of [0, 1, 2]) {
          const pods = all.filter((_, i) => i % 3 === node);
          const { slots, more } = arrange(pods, { ...water, labels });
          expect(slots.length + more).toBe(pods.length);
          const lines = Math.floor((water.h + 3) / 21);
          const type = water.type ?? 12;
          const widest = Math.max(...pods.map((p) => textWidth(p.workload, type))) + 11;
          const hasRoom = pods.length <= lines * Math.floor((water.w + 3) / (widest + 3));
          for (const { uid, size, w, text, isBare } of slots) {
            const label = labels.get(workloadKey(pods.find((p) => p.uid === uid)!))!;
            const room = size === 'chip' ? w - 20 : w - AROUND_NAME_W[size];
            const written = text ?? fitLabel(label, type, room);
            expect(hasRoom && size === 'chip', uid).toBe(false);
            expect(textWidth(written, type), uid).toBeLessThanOrEqual(room + (isBare ? 14 : 0));
            expect(meanings.get(written) ?? uid, written).toBe(uid);
            meanings.set(written, uid);
            sizes.add(size);
          }
        }
      }
    }
    expect(sizes).toEqual(new Set(['card', 'row', 'slim', 'half', 'name', 'chip']));
  });

  it('keep their letters when a workload is added, or add one to a single letter', () => {
    for (const workloads of applications) {
      const pods = podsOf(workloads);
      let before = labelWorkloads([]);
      for (let count = 1; count <= pods.length; count++) {
        const after = labelWorkloads(pods.slice(0, count), before);
        const letters = [...after.values()].map((label) => label.letters);
        expect(new Set(letters).size).toBe(letters.length);
        const changed = [...before].filter(([key, was]) => {
          return after.get(key)!.letters !== was.letters;
        });
        expect(changed.filter(([, was]) => !/^(?:.|v\d)$/.test(was.letters))).toEqual([]);
        before = after;
      }
    }
  });

  it('lose what most names share before they lose letters', () => {
    const names = ['basket', 'booking', 'coupon', 'courier', 'payout'];
    const pods = podsOf(names.map((name) => `acme-${name}service`));
    expect(arrange(pods, WATERS[0]).slots.map((s) => s.text)).toEqual(names);
    const chips = arrange(pods, { w: 150, h: 20 }).slots;
    expect(chips.map((s) => s.text)).toEqual(['Ba', 'Bo', 'Co', 'Cu', 'Pa']);
  });

  it('keep the random end of a Pod that has left its ReplicaSet', () => {
    const [label] = labelWorkloads([
      { namespace: 'default', workload: 'web-7d4b9c6f8-hfk9x' },
    ]).values();
    expect(fitLabel(label!, 12, 70)).toBe('web…hfk9x');
  });

  it('keep the numbers of a StatefulSet', () => {
    const { slots } = arrange(
      ['db-0', 'db-1', 'db-2', 'db-3'].map((name) => pod(name)),
      WATERS[0],
    );
    expect(slots.map((s) => s.text)).toEqual(['db-0', 'db-1', 'db-2', 'db-3']);
  });

  it('differ in letters from the same name in another namespace, but not from the cluster’s own', () => {
    const pods = [
      pod('redis'),
      pod('redis', 'good', 'shop'),
      pod('cache'),
      pod('coredns', 'good', 'kube-system'),
    ];
    const labels = labelWorkloads(pods);
    expect(pods.map((p) => labels.get(workloadKey(p))!.letters)).toEqual(['Re', 'Rd', 'C', 'C']);
  });
});

it('a Pod’s label keeps the whole name of its workload', () => {
  const name = 'frontend-7d4b9c6f8-bbdqg';
  expect(podLabel(name, 'frontend', 30)).toEqual(['frontend', '…bbdqg']);
  expect(podLabel(name, 'frontend', 8)).toEqual(['frontend', '…bbdqg']);
  expect(podLabel('postgres-0', 'postgres', 8)).toEqual(['postgres', '-0']);
  expect(podLabel('nginx', 'nginx', 8)).toEqual(['nginx', '']);
});
