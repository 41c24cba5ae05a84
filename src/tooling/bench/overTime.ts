import { serialize } from 'node:v8';
import { SECOND } from '../../engine/sim/time.ts';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import { createShell } from '../../clients/library/createShell.ts';
import type { TimeView } from '../../protocol/timeAnswer.ts';
import { mergeTimeAnswer } from '../../protocol/timeAnswer.ts';
import type { TimeStep } from '../testing/time/TimeExample.ts';
import { takeSteps } from '../testing/time/TimeExample.ts';
import { apply, load, SERVICE_AND_CLIENT, web } from '../testing/time/timeManifests.ts';
import { forgetKept } from '../../worker/answers/time/kept.ts';
import { RunFollower } from '../../worker/answers/time/RunFollower.ts';
import { endOverTime, timeAnswer } from '../../worker/answers/time/timeAnswer.ts';
import { sourceOf } from '../../worker/simulated/sourceOf.ts';
import { cpuSeconds, figure, heapMB, median, print } from './Figure.ts';

const PROBED = { readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 } };
const SUBJECT = 'Deployment/default/web';
const RESTART = { run: 'kubectl rollout restart deployment web' };

/** The page asks this often while the clock runs, s. */
const FRAME_S = 0.2;

/** A Deployment under load on three control plane nodes, and a page that asks for its picture. */
class Viewing {
  readonly driver = bootDriver({ controlPlanes: 3, nodes: 3 });
  view: TimeView | undefined;
  readonly #shell = createShell(this.driver);
  #since = 0;
  #follower: RunFollower | undefined;

  /** The picture begins at the end of this setup. */
  async begin(replicas: number): Promise<void> {
    await this.take(apply(web(replicas, PROBED), ...SERVICE_AND_CLIENT), { wait: 60 }, load(20), {
      wait: 30,
    });
    this.#since = this.driver.now();
  }

  take(...steps: readonly TimeStep[]): Promise<void> {
    const io = { out: () => undefined, err: console.error, clear: () => undefined };
    return takeSteps(steps, {
      run: (line) => this.#shell.run(`${line}\n`, io, new AbortController().signal),
      command: (command) => this.driver.command(command),
      wait: (seconds) => this.driver.sleep(seconds * SECOND),
    });
  }

  /** Asks until the view is as wanted. Returns the CPU time in ms, with that of copying the answers. */
  ask(isWanted = (view: TimeView): boolean => view.progress === 1): number {
    const { run } = this.driver;
    const follow = (key: string) => (this.#follower = new RunFollower(run, key, this.#since));
    return (
      1000 *
      cpuSeconds(() => {
        do {
          const question = { key: SUBJECT, known: this.view?.version ?? 0 };
          const answer = timeAnswer(sourceOf(run.cluster), question, follow);
          this.view = mergeTimeAnswer(this.view, structuredClone(answer));
        } while (!isWanted(this.view));
      })
    );
  }

  /** Returns the median cost of a frame in a rollout, and that of the copy's slices relative to the cluster's. */
  async rollOut(frames: number): Promise<{ readonly frameMs: number; readonly replay: number }> {
    await this.take(RESTART);
    this.ask();
    const { run } = this.driver;
    const costs = [];
    let [own, copied] = [0, 0];
    while (costs.length < frames) {
      const until = this.driver.now() + FRAME_S * SECOND;
      own += cpuSeconds(() => {
        while (run.step(until));
      });
      run.idleUntil(until);
      copied += cpuSeconds(() => {
        while (this.#follower!.advance() < 1);
      });
      costs.push(this.ask());
    }
    return { frameMs: median(costs), replay: copied / own };
  }

  close(): void {
    endOverTime(sourceOf(this.driver.run.cluster), { key: SUBJECT });
    this.#follower = undefined;
    forgetKept();
  }

  /** A rollout each minute keeps the picture from holding still. */
  async pass(minutes: number): Promise<void> {
    for (let i = 0; i < minutes; i++) {
      await this.take(RESTART, { wait: 60 });
      if (this.view) this.ask();
    }
  }
}

/** Measures the worker's part of the Over time picture. */
export async function overTimeCost(id: string): Promise<void> {
  const report = (
    name: string,
    what: string,
    value: number,
    [max, unit]: readonly [number, string],
  ): void => print(figure(`${id}-${name}`, what, value, { unit, target: `<= ${max}` }));
  const few = new Viewing();
  await few.begin(3);
  await few.pass(5);
  const first = few.ask((view) => Boolean(view.recording?.pods.length));
  report('first', 'CPU time until the first rows', first, [500, 'ms']);
  report(
    'complete',
    'CPU time for five minutes of 3 Pods at 20 requests a second',
    first + few.ask(),
    [3000, 'ms'],
  );
  report('frame', 'CPU time of a frame in a rollout of 3 Pods', (await few.rollOut(40)).frameMs, [
    8,
    'ms',
  ]);
  await few.pass(25);
  const half = serialize(few.view).length;
  await few.pass(30);
  const size = serialize(few.view).length;
  report('size', 'size of the recording after an hour under load', size / 1e6, [2, 'MB']);
  report('growth', 'that size relative to the one after half an hour', size / half, [1.1, '×']);
  report('frame-hour', 'CPU time of a frame after that hour', (await few.rollOut(40)).frameMs, [
    8,
    'ms',
  ]);
  const open = heapMB();
  few.close();
  report(
    'heap',
    'heap that dropping it then frees, with the copy of the cluster',
    open - heapMB(),
    [40, 'MB'],
  );
  const many = new Viewing();
  await many.begin(200);
  const { frameMs, replay } = await many.rollOut(100);
  report(
    'replay-200',
    'CPU time of recording a rollout of 200 Pods relative to running it',
    replay,
    [1.5, '×'],
  );
  report('frame-200', 'CPU time of a frame in a rollout of 200 Pods', frameMs, [8, 'ms']);
}
