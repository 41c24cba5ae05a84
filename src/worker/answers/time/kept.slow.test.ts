import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SECOND } from '../../../engine/sim/time.ts';
import type { TimeQuestion } from '../../../protocol/timeAnswer.ts';
import { completeView, TimeLab } from '../../../tooling/testing/time/TimeLab.ts';
import {
  apply,
  load,
  SERVICE_AND_CLIENT,
  web,
} from '../../../tooling/testing/time/timeManifests.ts';
import { lastChange } from '../../run/lastChange.ts';
import type { Moment } from '../../run/past/RunRecord.ts';
import { Run } from '../../run/Run.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { forgetKept, KEPT_MAX, keptReplays } from './kept.ts';
import { endOverTime } from './timeAnswer.ts';
import { TimeRecorder } from './TimeRecorder.ts';

const WEB = { key: 'Deployment/default/web' };
const CLIENT = { key: 'Pod/default/client' };
const RESTART = { run: 'kubectl rollout restart deployment web' };

beforeEach(forgetKept);
afterEach(() => void vi.restoreAllMocks());

/** Opens a picture until it is complete, and closes it. Returns it with the work that it took. */
function visit(run: Run, question: TimeQuestion = WEB) {
  const steps = vi.spyOn(TimeRecorder.prototype, 'step');
  const copies = vi.spyOn(Run.prototype, 'copyUntil');
  const { recording, explanation, starts } = completeView(run, question);
  endOverTime(sourceOf(run.cluster), question);
  const work = {
    steps: steps.mock.results.filter(({ value }) => value).length,
    copies: copies.mock.calls.length,
  };
  vi.restoreAllMocks();
  return { picture: { recording, explanation, starts }, work };
}

function fresh(run: Run) {
  forgetKept();
  return visit(run).picture;
}

async function rolledOut(): Promise<TimeLab> {
  const lab = new TimeLab();
  await lab.take(apply(web(2), ...SERVICE_AND_CLIENT), { wait: 20 }, RESTART, { wait: 10 });
  return lab;
}

function runTo(run: Run, at: number): Run {
  while (run.step(at));
  run.idleUntil(at);
  return run;
}

const NO_WORK = { steps: 0, copies: 0 };

describe('[WT8] returning', () => {
  it('to a workload replays nothing on a paused clock, and else only the time between', async () => {
    const lab = await rolledOut();
    const { run } = lab.driver;
    const first = visit(run);
    expect(first.work.steps).toBeGreaterThan(1000);
    visit(run, CLIENT);
    expect(visit(run)).toEqual({ picture: first.picture, work: NO_WORK });
    // Only a replay shows that this command does not concern the Pods.
    await lab.take({ run: 'kubectl cordon cp-1' }, { wait: 5 });
    visit(run);
    const left = run.cluster.sim.steps;
    await lab.take({ run: 'kubectl exec client -- wget -qO- web' }, { wait: 2 });
    const later = visit(run);
    expect(later.work).toEqual({ steps: run.cluster.sim.steps - left, copies: 0 });
    expect(later.picture).toEqual(fresh(run));
  });

  it('after an action that the picture has followed replays only the time between', async () => {
    const lab = await rolledOut();
    const { run } = lab.driver;
    lab.view();
    await lab.take({ wait: 40 }, { run: 'kubectl scale deployment web --replicas=3' }, { wait: 5 });
    visit(run);
    const left = run.cluster.sim.steps;
    await lab.take({ wait: 2 });
    const { picture, work } = visit(run);
    expect(work).toEqual({ steps: run.cluster.sim.steps - left, copies: 0 });
    // Of the time before the picture, a new replay knows only what the objects say.
    const drawn = ({
      recording: { from, zero, until, actions, pods },
      ...rest
    }: typeof picture) => ({
      ...rest,
      axis: { from, zero, until, actions },
      pods: pods.map((pod) => (pod.createdAt < from ? pod.uid : pod)),
    });
    expect(drawn(picture)).toEqual(drawn(fresh(run)));
  });

  it('after Undo and another command shows nothing of what was undone', async () => {
    const lab = await rolledOut();
    const { run } = lab.driver;
    const [end, undoneAt] = [lab.driver.now(), lastChange(run) - 1];
    visit(run);
    run.advanceHead();
    run.seek(undoneAt, undefined);
    runTo(run, undoneAt).leavePast();
    const undone = visit(run).picture;
    expect(undone.recording.actions.map(({ kind }) => kind)).toEqual(['create']);
    await lab.take({ run: 'kubectl scale deployment web --replicas=3' });
    const { picture } = visit(runTo(run, end));
    expect(picture.recording.actions.map(({ kind }) => kind)).toEqual(['scale']);
    expect(picture).toEqual(fresh(run));
  });

  it('to a slide replays nothing, although each showing is a new run', async () => {
    const lab = await rolledOut();
    const { run } = lab.driver;
    await lab.take(load(5), { wait: 5 });
    const early = run.bookmark();
    await lab.take({ wait: 5 });
    const late = run.bookmark();
    const slide = (end: Moment): Run => runTo(run.withPastUntil(end, end.at), end.at);
    const first = visit(slide(early));
    const second = visit(slide(late));
    expect(second.work).toEqual({ steps: late.step - early.step, copies: 0 });
    expect(visit(slide(early))).toEqual({ picture: first.picture, work: NO_WORK });
    expect(visit(slide(late))).toEqual({ picture: second.picture, work: NO_WORK });
    expect(second.picture).toEqual(fresh(slide(late)));
  });

  it('to a workload without an action goes on as if the picture had stayed open', async () => {
    const lab = new TimeLab();
    const { run } = lab.driver;
    const dns = { key: 'Deployment/kube-system/coredns' };
    await lab.take({ wait: 5 });
    const { from } = visit(run, dns).picture.recording;
    const left = run.cluster.sim.steps;
    await lab.take({ wait: 2 });
    const { picture, work } = visit(run, dns);
    expect(work).toEqual({ steps: run.cluster.sim.steps - left, copies: 0 });
    expect(picture.recording.from).toBe(from);
    expect(keptReplays(new TimeLab().driver.run, dns.key)).toEqual([]);
  });
});

it('[WT8] keeps a limited number of replays and views', async () => {
  const lab = await rolledOut();
  const { run } = lab.driver;
  const questions = Array.from({ length: KEPT_MAX.views + 1 }, (_, index) => ({
    ...WEB,
    since: lab.driver.now() - SECOND - index,
  }));
  for (const question of questions) visit(run, question);
  expect(keptReplays(run, WEB.key)).toHaveLength(KEPT_MAX.replays);
  expect(visit(run, questions[1]).work).toEqual(NO_WORK);
  expect(visit(run, questions[0]).work.copies).toBe(1);
});
