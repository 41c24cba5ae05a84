import { describe, expect, it } from 'vitest';
import {
  contentTypeOf,
  hasStandby,
  isTermination,
  isWrite,
  startSecond,
  timedSteps,
} from './tracesSteps.ts';
import { TracesWorld } from './TracesWorld.ts';
import { recordedClock, timelineDifference } from './tracesCompare.ts';
import { eventsDifference } from './tracesEvents.ts';
import type { RecordedChange, RecordedEvent, TraceRecording } from './tracesFormat.ts';
import { diffOf } from './tracesFormat.ts';
import { RECORDED, ReplayCanon } from './tracesNames.ts';

function write(t: number, diff: RecordedChange['diff'], actor = 'kubelet worker-1') {
  const did = 'patch status';
  return { t, actor, did, type: 'MODIFIED', kind: 'Pod', name: 'web', diff } as RecordedChange;
}

function difference(expected: RecordedChange[], got: RecordedChange[]) {
  const side = { canon: RECORDED, clock: recordedClock };
  return timelineDifference({ ...side, changes: expected }, { ...side, changes: got }, 10);
}

describe('comparison of traces', () => {
  it('writes paths as recordings do', () => {
    const old = { metadata: { labels: {} }, status: { conditions: [{ type: 'Ready', x: 1 }] } };
    const now = {
      metadata: { labels: { 'a.b/c': 'd' } },
      status: { conditions: [{ type: 'Ready', x: 2 }] },
    };
    expect(diffOf(old, now)).toEqual({
      'metadata.labels': [{}, null],
      "metadata.labels['a.b/c']": [null, 'd'],
      'status.conditions[type=Ready].x': [1, 2],
    });
  });

  it('brings random names, addresses and nodes to one form', () => {
    const canon = new ReplayCanon();
    canon.learn({
      kind: 'Pod',
      metadata: {
        name: 'web-5d4f8c7b9-x2k4m',
        generateName: 'web-5d4f8c7b9-',
        labels: { 'pod-template-hash': '5d4f8c7b9' },
      },
    });
    const index = { 'apps.kubernetes.io/pod-index': '0' };
    canon.learn({
      kind: 'Pod',
      metadata: { name: 'db-0', generateName: 'db-', labels: index },
    });
    expect(canon.text('Pod db-0')).toBe('Pod db-0');
    const ours = 'Successfully assigned a/web-5d4f8c7b9-x2k4m to worker-2';
    const theirs = 'Successfully assigned a/web-<rs1>-<p3> to worker-1';
    expect(canon.text(ours)).toBe(RECORDED.text(theirs));
    expect(RECORDED.text('pod=web_a(<uid Pod web-<rs1>-<p1>>)')).toBe('pod=web_a(<uid>)');
  });

  it('takes two status writes for one, but no other outcome', () => {
    const one = write(1, { 'status.phase': ['Pending', 'Running'], 'status.x': [null, 1] });
    const two = [
      write(1, { 'status.x': [null, 1] }),
      write(1.1, { 'status.phase': ['Pending', 'Running'] }),
    ];
    expect(difference([one], two)).toBeUndefined();
    expect(difference(two, [one])).toBeUndefined();
    const other = write(1, { 'status.phase': ['Pending', 'Failed'], 'status.x': [null, 1] });
    expect(difference([other], two)).toMatchObject({ equal: false });
  });

  it('holds intervals to the noise of the recording and the jitter of Kubernetes', () => {
    const at = (t: number) => [write(0, { 'status.x': [0, 1] }), write(t, { 'status.x': [1, 2] })];
    expect(difference(at(1), at(2.5))).toBeUndefined();
    expect(difference(at(1), at(3.5))).toMatchObject({ equal: false });
    expect(difference(at(6), at(8.5))).toBeUndefined();
    expect(difference(at(6), at(9.9))).toBeUndefined();
    expect(difference(at(3), at(6))).toMatchObject({ equal: false });
  });

  it('finds missing, unexpected and miscounted events', () => {
    const event = (message: string, count: number): RecordedEvent => ({
      t: 1,
      type: 'Normal',
      reason: 'Pulled',
      from: 'kubelet',
      object: 'Pod/web',
      message,
      count,
    });
    const compare = (e: RecordedEvent[], g: RecordedEvent[]) =>
      eventsDifference(e, RECORDED, g, { gotCanon: RECORDED, lastT: 10 });
    expect(compare([event('a', 1)], [event('a', 1)])).toBeUndefined();
    expect(compare([event('a', 1)], [event('a', 2)])).toMatchObject({ expected: 1, got: 2 });
    expect(compare([event('a', 1)], [])).toMatchObject({ got: 'not told' });
    expect(compare([], [event('a', 1)])).toMatchObject({ expected: 'no such event' });
  });
});

function recording(parts: Partial<TraceRecording>): TraceRecording {
  const node = { labels: {}, taints: [], allocatable: {}, images: [] };
  const nodes = [
    { ...node, name: 'control-plane', labels: { 'node-role.kubernetes.io/control-plane': '' } },
    { ...node, name: 'worker-1' },
  ];
  return { name: 'a', namespace: 'a', nodes, steps: [], timeline: [], events: [], ...parts };
}

const holder = (t: number, name: string): RecordedChange => ({
  ...write(t, { 'spec.holderIdentity': ['a', name] }),
  name: 'kube-scheduler',
});

describe('replay of traces', () => {
  it('derives times, signals and standbys from the recorded changes', () => {
    const stop = { t: 9, stop: 'sched' };
    const r = recording({
      steps: [
        { t: 0, command: 'kubectl get pods' },
        { t: 1, command: 'kubectl delete pod web' },
        stop,
      ],
      timeline: [
        write(2.5, {}, 'kubectl'),
        holder(9.1, ''),
        holder(11, 'b'),
        write(46, { 'status.lastScheduleTime': [null, 'T+46s'] }),
      ],
    });
    expect(
      timedSteps(r)
        .filter(isWrite)
        .map((step) => step.t),
    ).toEqual([2.5, 9]);
    expect(startSecond(r)).toBe(14);
    expect([hasStandby(r, 'sched'), hasStandby(r, 'kcm')]).toEqual([true, false]);
    expect([isTermination(r, stop), isTermination(recording({}), stop)]).toEqual([true, false]);
    expect(contentTypeOf(['PATCH', '/', []])).toBe('application/json-patch+json');
  });

  it('plays commands and reboots', async () => {
    const template = '{metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}';
    const before = `apiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: d}\nspec: {selector: {matchLabels: {a: b}}, template: ${template}}`;
    const world = new TracesWorld(recording({ before }), 1);
    await world.prepare();
    const steps = [
      { reboot: 'worker-1' },
      { command: 'kubectl set env ds/d A=b' },
      { command: 'kubectl rollout undo ds/d' },
      { command: 'kubectl delete pods --field-selector spec.nodeName=worker-1' },
      { command: 'kubectl drain worker-1 --ignore-daemonsets --disable-eviction --timeout=5s' },
    ];
    for (const [i, step] of steps.entries()) await world.play({ ...step, t: 10 * (i + 1) });
    await world.runTo(60);
    expect([...world.outcomes.values()]).toEqual(steps.map(() => undefined));
    expect(world.recorder.timeline.events.map((e) => e.reason)).toContain('SandboxChanged');
  });
});
