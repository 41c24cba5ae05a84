import { beforeAll, describe, expect, it } from 'vitest';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../../../clients/library/bootDriver.ts';
import { createShell } from '../../../../clients/library/createShell.ts';
import { Driver } from '../../../../clients/library/Driver.ts';
import SHOP from '../../../../course/scenarios/templates/shop.yaml?raw';
import { isFailure } from '../../../../protocol/outcome.ts';
import { DEFINE_GREETING, INSTALL_GREETER } from '../../../../tooling/testing/greeterExample.ts';
import { scalingDecisions } from '../../../../worker/answers/load/usageAnswers.ts';
import { applicationAnswer } from '../../../../worker/answers/application/applicationAnswer.ts';
import { lastChange } from '../../../../worker/run/lastChange.ts';
import type { Origin } from '../../../../worker/run/Run.ts';
import { Run } from '../../../../worker/run/Run.ts';
import { decodeSnapshot, encodeSnapshot } from '../../../../worker/run/snapshot.ts';
import { loadAnswer } from '../../../../worker/answers/load/loadAnswer.ts';
import { sourceOf } from '../../../../worker/simulated/sourceOf.ts';
import { templateText } from '../../../base/stores/templateText.ts';
import { percentOfResults } from './percentOfResults.ts';
import type { Places } from '../Places.ts';
import { flowsOf, roundRate, sharesOf } from './flows.ts';
import { gaugesOf, loadBeat } from './loadBeat.ts';
import { strandsOf } from './strands.ts';

const [WEB, CATALOG] = ['Service/bookshop/web', 'Service/bookshop/catalog'];
const PER_SECOND = 20;
const HOST = 'books.example.com';
const KUBECTL = 'kubectl -n bookshop';

function world(driver: Driver) {
  const { run } = driver;
  const shell = createShell(driver);
  const facts = () => applicationAnswer(sourceOf(run.cluster), { open: [] }).facts!;
  const answer = () => loadAnswer(run.cluster);
  const flows = () => flowsOf(answer(), facts());
  return {
    run,
    facts,
    answer,
    flows,
    flow: (via: string) => flows().find((f) => f.via === via)!,
    caption: () => loadBeat(answer().load, flows(), undefined),
    wait: (seconds: number) => driver.sleep(seconds * 1e6),
    async sh(line: string) {
      let text = '';
      const write = (s: string): void => void (text += s);
      const io = { out: write, err: write, clear: () => undefined };
      await shell.run(line, io, new AbortController().signal);
      return text;
    },
    async load(path: string, seconds: number) {
      const command = ['curl', `http://${HOST}${path}`];
      run.command({ do: 'load', command, perSecond: PER_SECOND });
      await this.wait(seconds);
    },
  };
}

let booted: Run;
let origin: Origin;
const shop = (from = origin) => world(new Driver(new Run(booted.cluster.config, from)));

beforeAll(async () => {
  const driver = bootDriver({ nodes: 2, controlPlanes: 1 });
  const w = world(driver);
  await w.sh('minikube addons enable ingress; minikube addons enable metrics-server');
  await applyText(SHOP, driver, { namespace: 'default' });
  await w.wait(90);
  booted = w.run;
  origin = { cluster: booted.cluster.save(), commands: [] };
});

it('does not take the requests of a controller for a load', async () => {
  const w = shop();
  await w.sh(DEFINE_GREETING);
  await w.sh(INSTALL_GREETER);
  await w.sh('kubectl apply -f greeting.yaml; sleep 1');
  expect(await w.sh('kubectl get deployments -o name')).toContain('hello');
  expect(w.answer().legs).toEqual([]);
});

describe('a load from the browser', () => {
  it('has the shares that the Pods have logged, and begins no story', async () => {
    const w = shop();
    await w.load('/books/', 8.04);
    const turns = w.run.cluster.sim.queue.sorted().filter((e) => e.what === 'loads.turn');
    expect(new Set(turns.map((e) => e.root))).toEqual(new Set([0]));
    const flows = w.flows();
    w.run.command({ do: 'stopLoad' });
    expect(w.flows()).toEqual([]);
    expect(flows.map((f) => f.via)).toEqual(['Ingress/bookshop/bookshop', CATALOG, WEB]);
    expect(flows.map((f) => roundRate(f.rate))).toEqual(flows.map(() => PER_SECOND));
    expect(loadBeat(undefined, flows, undefined)?.params).toMatchObject({ name: 'catalog' });
    const [result] = w.answer().load!.results;
    expect(result).toMatchObject({ status: 200, calls: 8 * PER_SECOND + 1 });
    const shares = Object.entries(sharesOf(flows));
    expect(shares).toHaveLength(4);
    for (const [pod, share] of shares) {
      const log = await w.sh(
        `${KUBECTL} logs ${pod.split('/')[2]} | grep -v kube-probe | grep -c GET`,
      );
      expect(share).toBe(Math.round((100 * Number(log)) / result!.calls));
    }
  });

  it('[LD7] follows its host to a new address', async () => {
    const driver = bootDriver({ nodes: 2, controlPlanes: 1 });
    const w = world(driver);
    await applyText(SHOP, driver, { namespace: 'default' });
    await w.load('/', 1);
    expect(w.answer().load!.results).toMatchObject([{ status: -1 }]);
    const first = w.run.cluster.outside.loads.endless!.ip;
    await applyText(await templateText('shop'), driver, { namespace: 'default' });
    await w.wait(35);
    expect(w.run.cluster.outside.loads.endless!.ip).not.toBe(first);
    expect(w.answer().load!.results.filter((r) => r.recent > 0)).toMatchObject([{ status: 200 }]);
  });

  it('leaves a Pod whose probe fails', async () => {
    const w = shop();
    await w.load('/books/', 3);
    const [sick, sound] = w.flow(WEB).pods.map((p) => p.key);
    await w.sh(`${KUBECTL} exec ${sick!.split('/')[2]} -- rm /usr/share/nginx/html/index.html`);
    await w.wait(18);
    expect(w.flow(WEB).pods.map((p) => p.key)).toEqual([sound]);
    await w.wait(10);
    expect(sharesOf(w.flows())[sound!]).toBe(100);
  });

  it('makes the autoscaler add one Pod, which gets its share', async () => {
    const w = shop();
    await w.load('/books/', 75);
    expect(w.flow(CATALOG).pods).toHaveLength(3);
    const pods = w.flow(CATALOG).pods.map((p) => ({ ...p, calls: 1 }));
    expect(Object.values(sharesOf([{ ...w.flow(CATALOG), pods }]))).toEqual([34, 33, 33]);
    const decision = scalingDecisions(w.run.cluster, 'bookshop/catalog').find(
      (d) => d.current === 2,
    );
    const rescale = { ...gaugesOf(w.flows(), w.facts())[0]!, decision: decision! };
    expect(loadBeat(w.answer().load, w.flows(), rescale)).toMatchObject({
      caption: 'appLoad:scaledUp',
      params: { name: 'catalog', rate: PER_SECOND, count: 3, from: 2, to: 3 },
    });
  });

  it('ends at the gate of a policy that drops it', async () => {
    const w = shop();
    await w.sh(`${KUBECTL} patch netpol only-web --type merge -p '{"spec":{"ingress":[]}}'`);
    await w.wait(1);
    await w.load('/books/', 7);
    expect(w.answer().load!.results).toMatchObject([{ status: -1, outcome: 'timeout' }]);
    expect(w.caption()).toMatchObject({ caption: 'appLoad:fails.gate', params: { percent: 100 } });
    const places = {
      box: () => ({ x: -5, y: 35, w: 10, h: 10 }),
      way: () => [
        [0, 0],
        [0, 100],
        [50, 100],
      ],
      omits: () => false,
    } as unknown as Places;
    const strands = strandsOf(w.flows(), places, w.facts());
    expect(strands.map((s) => s.failing)).toEqual(strands.map(() => 1));
    expect(strands.filter((s) => s.cross)).toMatchObject([
      {
        points: [
          [0, 0],
          [0, 40],
        ],
      },
    ]);
  });

  it('ends at a Service without Pods, and the browser gets 502', async () => {
    const w = shop();
    await w.sh(`${KUBECTL} set selector service catalog app=none`);
    await w.wait(3);
    await w.load('/books/', 6);
    expect(w.flows().flatMap((f) => f.failures.flatMap((one) => one.endsAt))).toEqual([CATALOG]);
    expect(w.answer().load!.results[0]!.status).toBe(502);
    expect(w.caption()?.caption).toBe('appLoad:fails.empty');
    await w.sh(`${KUBECTL} set selector service catalog app=catalog`);
    expect(w.caption()?.caption).toBe('appLoad:fails.other');
    await w.wait(4);
    expect(w.caption()).toMatchObject({ caption: 'appLoad:recovered', result: 'good' });
  });

  it('names the node that is off, and the share that fails there, until it is on again', async () => {
    const driver = bootDriver({ nodes: 2, controlPlanes: 1 });
    const w = world(driver);
    await applyText(await templateText('shop'), driver, { namespace: 'default' });
    await w.wait(35);
    const pods = await w.sh('kubectl get pods -n ingress-nginx -o wide');
    const target = pods.includes('worker-1') ? 'worker-2' : 'worker-1';
    await w.load('/books/', 2);
    w.run.command({ do: 'fault', fault: { kind: 'stop', target } });
    await w.wait(4);
    // The load balancer uses the node until it is NotReady.
    const controller = w.flow('Service/ingress-nginx/ingress-nginx-controller');
    expect(controller.calls).toBeGreaterThanOrEqual(6 * PER_SECOND);
    expect(controller.failures).toMatchObject([{ cause: 'off', nodes: [target] }]);
    await w.wait(10);
    const { caption, params } = w.caption()!;
    expect([caption, params['nodes']]).toEqual(['appLoad:fails.off', target]);
    expect(params['percent']).toBeGreaterThan(20);
    expect(params['percent']).toBeLessThanOrEqual(percentOfResults(w.answer().load!, isFailure));
    w.run.command({ do: 'fault', fault: { kind: 'start', target } });
    expect(w.caption()?.caption).toBe('appLoad:fails.lost');
  });

  it('names the Service whose external IP refuses the calls', async () => {
    const w = shop();
    await w.load('/books/', 2);
    await w.sh('kubectl -n ingress-nginx scale deploy ingress-nginx-controller --replicas 0');
    await w.wait(20);
    expect(w.caption()?.params).toMatchObject({ name: 'ingress-nginx-controller', percent: 100 });
  });

  it('blames a deleted Pod only for the calls that went to it', async () => {
    const w = shop();
    await w.sh('kubectl delete daemonset kube-proxy -n kube-system');
    await w.load('/books/', 2);
    await w.sh(`${KUBECTL} delete pod ${w.flow(CATALOG).pods[0]!.key.split('/')[2]}`);
    await w.wait(8);
    expect(w.caption()).toMatchObject({
      caption: 'appLoad:fails.gone',
      params: { name: 'catalog' },
    });
  });

  it('[LD7] continues from a snapshot and in a replay, and Undo ends it', async () => {
    const w = shop();
    await w.load('/', 2);
    const { cluster, commands } = w.run;
    const bytes = encodeSnapshot({ config: cluster.config, commands, cluster: cluster.save() });
    const [restored, replayed] = [shop(decodeSnapshot(bytes)), shop()];
    await Promise.all([w.wait(2), restored.wait(2)]);
    replayed.run.repeat(commands, w.run.stamp());
    while (replayed.run.step(cluster.sim.now));
    replayed.run.idleUntil(cluster.sim.now);
    for (const other of [restored, replayed])
      expect(other.run.cluster.sim.hash()).toBe(cluster.sim.hash());
    w.run.seek(lastChange(w.run) - 1, undefined);
    expect(w.answer()).toMatchObject({ load: undefined, legs: [] });
  });

  it('is refused without an HTTP request or with an absurd rate', () => {
    const refusal = (command: string[], perSecond: number) =>
      booted.cluster.refusal({ do: 'load', command, perSecond });
    expect(refusal(['nslookup', 'web'], 1)).toBe('a load repeats an HTTP request');
    expect(refusal(['curl', '10.0.0.1'], 1e9)).toMatch('1 to 1000');
  });
});

describe('a load from a Pod', () => {
  it('[WO70] counts the requests of a kept connection', async () => {
    const w = shop();
    const fortio = 'load -qps 10 -c 1 -t 1m http://web/';
    await w.sh(`${KUBECTL} run fortio --image=fortio/fortio -- ${fortio}`);
    await w.wait(25);
    expect(w.flows()).toMatchObject([
      { via: WEB, calls: 100, callers: [{ key: 'Pod/bookshop/fortio' }], pods: [{ calls: 100 }] },
    ]);
    expect(w.caption()).toMatchObject({
      caption: 'appLoad:spreads',
      params: { rate: 10, count: 1 },
    });
  });
});
