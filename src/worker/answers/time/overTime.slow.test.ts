import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../engine/sim/time.ts';
import { isFailure } from '../../../protocol/outcome.ts';
import type { TimeRecording, TimeSpan } from '../../../protocol/overTime.ts';
import { TIME_EXAMPLES } from '../../../tooling/testing/time/timeExamples.ts';
import { completeView, TimeLab } from '../../../tooling/testing/time/TimeLab.ts';
import {
  apply,
  load,
  manifest,
  script,
  SERVICE_AND_CLIENT,
  web,
} from '../../../tooling/testing/time/timeManifests.ts';
import { lastChange } from '../../run/lastChange.ts';
import { Run } from '../../run/Run.ts';
import { decodeSnapshot } from '../../run/snapshot.ts';
import { RUN_QUESTIONS } from '../../runQuestions.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { endlessLoad } from '../load/loadAnswer.ts';
import { forgetKept } from './kept.ts';
import { overTime } from './overTime.ts';
import { endOverTime } from './timeAnswer.ts';

const key = 'Deployment/default/web';
const RESTART = { run: 'kubectl rollout restart deployment web' };
const SCALE = { run: 'kubectl scale deployment web --replicas=3' };

const seconds = ({ from, until = NaN }: TimeSpan): number => Math.round((until - from) / SECOND);
const kindsOf = ({ actions }: TimeRecording) => actions.map(({ kind }) => kind);

async function recorded(name: keyof typeof TIME_EXAMPLES): Promise<TimeRecording> {
  return (await TimeLab.after(TIME_EXAMPLES[name])).view().recording;
}

async function serving(replicas = 2): Promise<TimeLab> {
  const lab = new TimeLab();
  await lab.take(apply(web(replicas), ...SERVICE_AND_CLIENT), { wait: 40 });
  return lab;
}

function reopened(lab: TimeLab): TimeRecording {
  endOverTime(sourceOf(lab.driver.run.cluster), { key });
  forgetKept();
  return lab.view().recording;
}

function seek(run: Run, at: number): void {
  run.advanceHead();
  run.seek(at, undefined);
  while (run.step(at));
  run.idleUntil(at);
}

describe('[WT1] a recording has', () => {
  it('the failures between the stop signal and the end of the rules', async () => {
    const old = (await recorded('deploy')).pods.filter((pod) => pod.isOld);
    expect(old).toHaveLength(3);
    expect(old.some((pod) => pod.requests.failed > 0)).toBe(true);
    for (const { requests, rules, endpoint, containers } of old) {
      const [signal] = containers[0]!.runs[0]!.signals;
      const until = rules[0]!.until!;
      expect(endpoint[0]!.until).toBeLessThan(until);
      expect(requests.at.filter((at) => at > signal!.at && at < until)).toHaveLength(
        requests.failed,
      );
    }
  });

  it('hooks, signals and the grace period', async () => {
    const lab = new TimeLab('Pod/default/web');
    const lifecycle = { postStart: { sleep: { seconds: 2 } }, preStop: { sleep: { seconds: 3 } } };
    const spec = {
      terminationGracePeriodSeconds: 8,
      containers: [{ ...script('web', 'sleep 999'), lifecycle }],
    };
    await lab.take(
      apply(manifest('v1', 'Pod', 'web', { spec })),
      { wait: 10 },
      { run: 'kubectl delete pod web' },
    );
    const { postStart, preStop, stop, signals, exit } =
      lab.view().recording.pods[0]!.containers[0]!.runs[0]!;
    expect([seconds(postStart!), seconds(preStop!), stop!.graceSeconds, exit!.code]).toEqual([
      2, 3, 8, 137,
    ]);
    expect(signals.map(({ at, value }) => [value, seconds({ from: stop!.at, until: at })])).toEqual(
      [
        ['SIGTERM', 3],
        ['SIGKILL', 8],
      ],
    );
  });

  it('the probes before a kill', async () => {
    const { probes, stop } = (await recorded('liveness')).pods[0]!.containers[0]!.runs[1]!;
    expect(probes.map(({ answer }) => answer)).toEqual(['refused', 'refused', 'refused']);
    expect(seconds({ from: probes[2]!.at, until: stop!.at })).toBe(0);
  });

  it('the memory at an OOM kill, and the back-off', async () => {
    const { runs, usage, memory } = (await recorded('oomKilled')).pods[0]!.containers[0]!;
    expect(runs[0]!.exit).toEqual({ code: 137, reason: 'OOMKilled' });
    expect(usage.memory[usage.at.indexOf(runs[0]!.until!)]).toBe(memory.limit);
    expect(runs.map(({ backOff }) => backOff && seconds(backOff))).toEqual([
      undefined,
      10,
      undefined,
    ]);
  });

  it('the CPU that a throttled container wants and gets', async () => {
    const lab = await TimeLab.after({ ...TIME_EXAMPLES.throttled, steps: [load(6), { wait: 4 }] });
    const { usage, throttled } = lab.view().recording.pods[0]!.containers[0]!;
    expect([usage.cpu.at(-1), usage.wanted.at(-1), throttled.length]).toEqual([200, 300, 1]);
  });

  it('the values of a variable, a file and a subPath', async () => {
    const recording = await recorded('configMap');
    const read = recording.pods.map((pod) =>
      pod.containers[0]!.config.map(({ as, values }) =>
        [as, ...values.map(({ value }) => value.text)].join(' '),
      ),
    );
    expect(read).toEqual([
      ['variable blue', 'file blue red', 'subPath blue'],
      ['variable red', 'file red', 'subPath red'],
    ]);
    expect(kindsOf(recording)).toEqual(['edit', 'restart']);
  });

  it('the connections that are kept alive', async () => {
    const { pods } = await recorded('keepAlive');
    expect(new Set(pods.flatMap((pod) => pod.requests.connection)).size).toBe(4);
    expect(pods.slice(2).map((pod) => [pod.rules.length, pod.requests.total])).toEqual([
      [1, 0],
      [1, 0],
    ]);
  });

  it('the decisions of an autoscaler', async () => {
    const { autoscaler, replicas } = await recorded('autoscaler');
    const rescales = autoscaler!.decisions.filter((d) => d.desired !== d.current);
    expect(replicas.map(({ value }) => value)).toEqual([1, ...rescales.map((d) => d.desired)]);
    expect(Math.max(...autoscaler!.measured.map(({ value }) => value))).toBeGreaterThan(
      autoscaler!.target,
    );
  });

  it('the times of a schedule, with the Jobs that were late', async () => {
    const { ticks } = (await recorded('cronJob')).schedule!;
    expect(ticks.map(({ at, job }) => job && job.at - at > SECOND)).toEqual([
      false,
      true,
      true,
      undefined,
    ]);
  });

  it("a dead node's Pods and their replacements", async () => {
    const lab = await TimeLab.after(TIME_EXAMPLES.nodeDies);
    const { nodes, pods, zero } = lab.view({ key: 'Node/worker-2' }).recording;
    const lost = pods.find((pod) => pod.node === 'worker-2')!;
    expect(nodes).toMatchObject([{ name: 'worker-2', off: [{ from: zero }] }]);
    expect(lost.containers[0]!.runs).toMatchObject([{ until: zero, exit: { reason: 'PowerOff' } }]);
    expect(lost.rules[0]!.until).toBeGreaterThan(nodes[0]!.notReady[0]!.from);
    expect(pods.map((pod) => pod.createdAt >= lost.deletedAt!)).toEqual([
      false,
      false,
      false,
      true,
    ]);
  });

  it('each request through an Ingress once, as its client saw it', async () => {
    const lab = await serving();
    await lab.take(
      {
        run: 'minikube addons enable ingress; sleep 30; kubectl create ingress web --class=nginx --rule="web.test/*=web:80"; sleep 70',
      },
      { command: { do: 'load', command: ['curl', 'http://web.test/'], perSecond: 10 } },
    );
    const since = lab.driver.now() - 1;
    await lab.take(
      RESTART,
      { wait: 8 },
      { run: 'kubectl scale deployment web --replicas=0' },
      { wait: 8 },
    );
    const { pods, services } = lab.view({ since }).recording;
    const { results } = endlessLoad(lab.driver.run.cluster)!;
    const drawn = [...pods, ...services].flatMap((row) => row.requests.result);
    expect(drawn).toHaveLength(results.reduce((sum, { calls }) => sum + calls, 0));
    expect(drawn.filter((result) => result === 200)).toHaveLength(
      results.find(({ status }) => !isFailure(status))!.calls,
    );
    expect(services[0]!.requests.result).toContain(503);
  });

  it('the runs of a static Pod', () => {
    const { pods } = new TimeLab('Node/cp-1').view().recording;
    expect(pods.find((pod) => pod.name === 'etcd-cp-1')!.containers[0]!.runs).toHaveLength(1);
  });
});

describe('[WT3] a picture', () => {
  it('begins at the last action that concerned its Pods, whether it was open or not', async () => {
    const lab = await serving();
    expect(kindsOf(lab.view().recording)).toEqual(['create']);
    await lab.take(SCALE, { wait: 5 });
    for (const run of [
      'kubectl run web-other --image=nginx:1.27',
      'kubectl delete pod web-other',
      'kubectl annotate deployment web note=1',
      'kubectl set image deployment/web web= || true',
      'kubectl cordon cp-1',
    ])
      await lab.take({ run }, { wait: 5 });
    const { from, zero, until, actions } = lab.view().recording;
    expect(actions).toEqual([{ at: zero, kind: 'scale', target: key, count: 3 }]);
    expect(reopened(lab)).toMatchObject({ from, zero, until, actions });
  });

  it('names the description of an image, which edits no object', async () => {
    const lab = await serving();
    await lab.take(
      { command: { do: 'describeImage', image: 'nginx:1.27', description: 'cpu=140ms' } },
      { wait: 5 },
    );
    expect(kindsOf(lab.view().recording)).toEqual(['describe']);
  });

  it('holds still, sends nothing meanwhile, and goes on at the next request', async () => {
    const lab = await serving();
    const view = lab.view();
    expect(view.recording.isStill).toBe(true);
    await lab.take({ wait: 60 });
    expect(lab.view().recording).toBe(view.recording);
    await lab.take({ run: 'kubectl exec client -- wget -qO- web' });
    const { pods, until } = lab.view().recording;
    expect([until, pods.flatMap((pod) => pod.requests.result)]).toEqual([lab.driver.now(), [200]]);
  });

  it('keeps moving while a Job waits to retry or a variable is out of date', async () => {
    const { job, secret } = TIME_EXAMPLES;
    for (const example of [job, secret]) {
      const lab = await TimeLab.after({ ...example, steps: [example.steps[0]!, { wait: 75 }] });
      expect(lab.view().recording.isStill).toBe(false);
      await lab.take({ wait: 90 });
      expect(lab.view().recording.isStill).toBe(true);
    }
  });

  it("keeps moving through a Job's longest back-off", async () => {
    const lab = new TimeLab('Job/default/report');
    const template = { spec: { restartPolicy: 'Never', containers: [script('main', 'exit 1')] } };
    const spec = { parallelism: 7, completions: 7, backoffLimit: 20, template };
    await lab.take(apply(manifest('batch/v1', 'Job', 'report', { spec })), { wait: 7 * 60 });
    expect(lab.view().recording).toMatchObject({ isStill: false, pods: { length: 7 } });
  });

  it('records a workload that is created later, and resolves a Pod to its workload', async () => {
    const lab = new TimeLab();
    expect(lab.view().recording.pods).toEqual([]);
    await lab.take({ wait: 20 }, apply(web(1)), { wait: 5 });
    const { recording } = lab.view();
    expect(lab.view({ key: recording.pods[0]!.key }).recording).toMatchObject({
      subject: key,
      from: recording.from,
      pods: recording.pods,
    });
  });

  it('shows the last run of a rare CronJob, and the last minutes of other workloads', async () => {
    const lab = await serving(1);
    await lab.take(
      { run: 'kubectl create cronjob rare --image=busybox:1.36 --schedule="2 0 * * *" -- sleep 5' },
      { wait: 33 * 60 },
    );
    expect(seconds(lab.view().recording)).toBe(600);
    const { schedule, from, until } = lab.view({ key: 'CronJob/default/rare' }).recording;
    expect(schedule!.ticks).toHaveLength(1);
    expect(until - from).toBeLessThan(MINUTE);
  });
});

describe('[WT4] the recording', () => {
  it('changes no state hash, and attaches nothing to the cluster', async () => {
    const [open, closed] = [new TimeLab(), new TimeLab()];
    for (const step of [...TIME_EXAMPLES.deploy.setup, ...TIME_EXAMPLES.deploy.steps]) {
      for (const lab of [open, closed]) await lab.take(step);
      open.view();
    }
    const [own, other] = [open.driver.run.cluster, closed.driver.run.cluster];
    expect(own.sim.hash()).toBe(other.sim.hash());
    expect([own.fabric.listeners.length, own.sim.trace.witness]).toEqual([
      other.fabric.listeners.length,
      undefined,
    ]);
  });

  it('follows a seek and Undo', async () => {
    const lab = await serving();
    const { run } = lab.driver;
    const before = lab.view().recording;
    await lab.take(RESTART, { wait: 20 });
    const [after, end, changedAt] = [reopened(lab), lab.driver.now(), lastChange(run)];
    seek(run, changedAt + SECOND);
    expect(lab.view().recording).toMatchObject({ until: changedAt + SECOND, pods: { length: 3 } });
    seek(run, end);
    expect(lab.view().recording).toEqual(after);
    seek(run, changedAt - 1);
    run.leavePast();
    await lab.take({ wait: 30 });
    expect(lab.view().recording).toEqual(before);
  });

  it('is the same after a reload and from a snapshot', async () => {
    const lab = await TimeLab.after(TIME_EXAMPLES.deploy);
    const { run } = lab.driver;
    const { recording } = lab.view();
    const record = run.record(() => false);
    const reloaded = Run.from(record);
    reloaded.goTo(record.moment, () => false);
    const opened = new Run(run.cluster.config, decodeSnapshot(RUN_QUESTIONS.snapshot(run)));
    for (const other of [reloaded, opened]) {
      forgetKept();
      expect(completeView(other, { key }).recording).toEqual(recording);
    }
  });

  it('begins at a snapshot whose commands do not lead to its state', async () => {
    const { cluster, commands } = (await serving()).driver.run;
    const foreign = commands.map((command) => ({ ...command, seq: command.seq + 1 }));
    const run = new Run(cluster.config, { cluster: cluster.save(), commands: foreign });
    expect(completeView(run, { key }).recording).toMatchObject({
      from: cluster.sim.now,
      isCut: true,
      pods: { length: 2 },
    });
  });

  it('sends only the Pods that have changed', async () => {
    const lab = await serving();
    await lab.take(SCALE, { wait: 4.5 });
    const { version } = lab.view();
    await lab.take({ wait: 0.000_01 });
    const { recording } = overTime(lab.driver.run, { key, known: version });
    expect(recording!.pods.map((pod) => typeof pod)).toEqual(['string', 'string', 'string']);
  });
});

describe("[WT5] a Secret's value is not sent", () => {
  it('as a variable, a file or a subPath', async () => {
    const view = (await TimeLab.after(TIME_EXAMPLES.secret)).view();
    expect(view.recording.configs[0]!.values.map(({ value }) => value)).toEqual([
      { version: 0 },
      { version: 1 },
    ]);
    for (const text of ['hunter2', btoa('first-hunter2'), btoa('second-hunter2')])
      expect(JSON.stringify(view)).not.toContain(text);
  });

  it('as the old value of a ConfigMap key that it overrode', async () => {
    const lab = new TimeLab();
    await lab.take(
      {
        run: 'kubectl create configmap a --from-literal=KEY=plain; kubectl create secret generic b --from-literal=KEY=hunter2',
      },
      apply(web(1, { envFrom: [{ configMapRef: { name: 'a' } }, { secretRef: { name: 'b' } }] })),
      { run: 'sleep 10; kubectl delete secret b; sleep 10' },
    );
    const view = lab.view({ since: lab.driver.now() - SECOND });
    expect(view.recording.configs).toHaveLength(1);
    expect(JSON.stringify(view)).not.toContain('hunter2');
  });
});

it('keeps a picture while another tab opens and closes its own', async () => {
  const lab = await serving();
  const { run } = lab.driver;
  const { version } = lab.view();
  const other = { key: 'Node/worker-1' };
  overTime(run, other);
  endOverTime(sourceOf(run.cluster), other);
  expect(overTime(run, { key, known: version })).toEqual({ version, progress: 1 });
});
