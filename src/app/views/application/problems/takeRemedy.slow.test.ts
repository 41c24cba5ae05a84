import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { forgetKinds } from '../../../../clients/kubectl/resources/customKinds.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import type { BrokenApp } from '../../../../tooling/testing/BrokenApp.ts';
import { BROKEN_APPS } from '../../../../tooling/testing/brokenApps.ts';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { edited, HEALTHY_APP } from '../../../../tooling/testing/smallApp.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { automation } from '../../../base/session/automation.ts';
import { session } from '../../../base/session/session.ts';
import { activeFile, setText, useEditor } from '../../../base/stores/editorStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { useTerminalLines } from '../../../base/stores/terminalLines.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useWanted } from '../../../base/stores/wanted.ts';
import { useWhy } from '../../../base/stores/whyStore.ts';
import { useCommandNote } from '../../../panels/editor/apply/commandNote.ts';
import { recreateObject } from '../../../panels/editor/change/applyChange.ts';
import { changedValue } from '../../inspector/why/changePod.ts';
import { fixPod } from '../../inspector/why/fixPod.ts';
import { takeRemedy } from './takeRemedy.ts';

pageClock.inject(new HandClock());
connectSession(new LessonWorld());

const problems = (): Promise<readonly Finding[]> => session.order({ ask: 'problems' });
const shownText = (): string => activeFile(useEditor.getState()).text;

async function advance(seconds: number): Promise<void> {
  useTime.setState({ now: 1000 * (await automation.advance(seconds * 1000)) });
}

async function run(line: string): Promise<string> {
  const { stdout, stderr, exitCode } = await automation.kubectl(line);
  expect([line, exitCode, exitCode && stderr]).toEqual([line, 0, 0]);
  return stdout;
}

/** Requests a host and path from outside, at the address of the Ingress add-on. */
async function request(address: string): Promise<void> {
  const ip = (await run('minikube ip')).trim();
  const command = ['curl', '--resolve', `${address.split('/')[0]}:80:${ip}`, `http://${address}`];
  await session.order({
    ask: 'command',
    command: { do: 'traffic', from: { at: 'outside' }, command },
  });
}

const clusters = new Map<BrokenApp['addon'], Uint8Array>();

beforeAll(async () => {
  await session.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  clusters.set(undefined, await automation.snapshot());
  for (const addon of ['gateway', 'ingress', 'metrics-server'] as const) {
    await automation.restore(clusters.get(undefined)!);
    await run(`minikube addons enable ${addon}`);
    await advance(20);
    clusters.set(addon, await automation.snapshot());
  }
}, 120_000);
afterAll(forgetKinds);

/** Brings a broken application into the cluster and the editor. Returns its only problem. */
async function open(app: BrokenApp, text = app.manifest): Promise<Finding> {
  await automation.restore(clusters.get(app.addon)!);
  useEditor.setState({ files: [{ id: 1, name: 'app.yaml', text }], active: 1, verdicts: {} });
  useTerminalLines.setState([], true);
  if (app.needsSecondWorker)
    await session.order({ ask: 'command', command: { do: 'addWorker' } }).then(() => advance(30));
  if (app.before) await automation.apply(app.before).then(() => advance(10));
  await automation.apply(app.manifest);
  if (app.fault)
    await session.order({ ask: 'command', command: { do: 'fault', fault: app.fault } });
  if (app.kubectl ?? app.request) await advance(10);
  if (app.kubectl) await automation.kubectl(app.kubectl);
  if (app.request) await request(app.request);
  await advance(app.seconds);
  const found = await problems();
  expect(found.map((p) => [p.id, p.object, p.remedy.do])).toEqual([[app.id, app.object, app.does]]);
  return found[0]!;
}

async function withClock(work: Promise<unknown>): Promise<void> {
  const done = work.then(() => true);
  const tick = () => new Promise<false>((resolve) => setImmediate(resolve, false));
  while (!(await Promise.race([done, tick()]))) await advance(0.01);
}

/** Presses a button while the clock runs, and runs what it types. Returns the terminal's output. */
async function press(problem: Finding): Promise<string> {
  await withClock(takeRemedy(problem));
  const [line] = useTerminalLines.getState();
  return line === undefined ? '' : run(line);
}

/** The longer a container has crashed, the longer it waits for its next start. */
async function expectFixed({ seconds }: BrokenApp): Promise<void> {
  await advance(3 * seconds + 10);
  expect(await problems()).toEqual([]);
  const pods = (await run('get pods --no-headers')).trim().split('\n');
  expect(pods.filter((row) => !/1\/1 +Running|Terminating/.test(row))).toEqual([]);
}

const appOf = (id: BrokenApp['id']): BrokenApp => BROKEN_APPS.find((app) => app.id === id)!;

it.each(BROKEN_APPS.map((app) => [app.id, app.variant ?? '', app] as const))(
  'the button of %s %s',
  async (_, __, app) => {
    const problem = await open(app);
    const { remedy, object, field } = problem;
    await press(problem);
    if (remedy.do === 'line') {
      const place = fieldPlace(app.manifest, object, field)!;
      expect([place.exact, useEditor.getState().reveal?.line]).toEqual([true, place.line]);
    } else if (remedy.do === 'logs') {
      const line = `kubectl logs ${remedy.object.split('/')[2]} -c ${remedy.container}`;
      expect(useTerminalLines.getState()).toEqual([line]);
    } else if (remedy.do === 'why') {
      expect(problem.pods).toContain(`Pod/${useWhy.getState().name}`);
    } else if (remedy.do === 'inspect') {
      expect(Object.values(useWanted.getState())).toContain(remedy.object);
    } else {
      await expectFixed(app);
      expect(useEditor.getState().files).toHaveLength(1);
      expect(shownText() === app.manifest).toBe(['install', 'restart', 'type'].includes(remedy.do));
      if (remedy.do !== 'rollBack') return;
      expect(shownText()).toBe(app.before);
      expect(useCommandNote.getState()?.command).toMatch(/^kubectl rollout undo deployment\//);
    }
  },
);

describe('a fix', () => {
  const app = appOf('selector-matches-nothing');

  it('does not apply other edits of its file', async () => {
    const problem = await open(app, edited('replicas: 2', 'replicas: 3', app.manifest));
    await press(problem);
    await expectFixed(app);
    expect(shownText()).toBe(edited('replicas: 2', 'replicas: 3'));
    expect(await run('get deploy web -o jsonpath={.spec.replicas}')).toBe('2');
  });

  it.each([
    ['None', undefined],
    ['ClientIP', 'changeNotes:caughtUp'],
  ])('keeps a change in the cluster, and says so: %s', async (affinity, note) => {
    const manifest = edited(
      '{ app: apii }',
      '{ app: apii }\n  sessionAffinity: None',
      app.manifest,
    );
    const problem = await open({ ...app, manifest });
    await run(`patch service api -p '{"spec":{"sessionAffinity":"${affinity}"}}'`);
    await press(problem);
    expect(await run('get service api -o jsonpath={.spec.sessionAffinity}')).toBe(affinity);
    expect(useCommandNote.getState()?.why).toBe(note);
  });

  it('leaves the Apply to the user if its object has other edits', async () => {
    const problem = await open(app);
    setText(1, edited('- port: 5678', '- port: 81', app.manifest));
    await press(problem);
    expect(shownText()).toBe(edited('- port: 5678', '- port: 81', HEALTHY_APP));
    expect(useCommandNote.getState()?.why).toBe('changeNotes:notApplied');
    expect(await problems()).toEqual([problem]);
  });

  it.each([app, appOf('claim-cannot-bind')])(
    'opens the object of $id if no file has it',
    async (app) => {
      await press(await open(app, ''));
      await expectFixed(app);
      expect(fieldPlace(shownText(), app.object, [])).toBeDefined();
      expect(shownText()).not.toMatch(/status:|uid:/);
    },
  );

  const restarts = BROKEN_APPS.find((a) => a.variant === 'nginx exits')!;
  it.each([appOf('claim-cannot-bind'), restarts])(
    'of $id with several requests is taken back by one Undo, with its text',
    async (app) => {
      usePlayback.setState({ undone: undefined });
      const problem = await open(app);
      await press(problem);
      await expectFixed(app);
      await session.order({
        ask: 'seek',
        at: (await session.order({ ask: 'lastChange' })) - 1,
        undo: true,
      });
      usePlayback.setState({ undone: { branch: 0, until: session.now } });
      expect(await problems()).toEqual([problem]);
      expect(shownText()).toBe(app.manifest);
    },
  );
});

it('recreates an object in its own namespace when the context has another', async () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {state: new}\n';
  await automation.restore(clusters.get(undefined)!);
  useEditor.setState({ files: [{ id: 1, name: 'app.yaml', text }], active: 1, verdicts: {} });
  await run('create namespace dev');
  for (const namespace of ['default', 'dev'])
    await run(`create configmap web -n ${namespace} --from-literal=state=old`);
  await withClock(recreateObject(text, 'ConfigMap/dev/web'));
  expect(await run('get configmap web -n dev -o jsonpath={.data.state}')).toBe('new');
  expect(await run('get configmap web -o jsonpath={.data.state}')).toBe('old');
});

describe('a scheduling fix', () => {
  const pod = (restart: string): string =>
    `{restartPolicy: ${restart}, containers: [{name: web, image: nginx, resources: {requests: {cpu: 16}}}]}`;
  const replicas = `{selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: ${pod('Always')}}}`;
  const job = `{template: {spec: ${pod('Never')}}}`;
  const cron = `{schedule: "* * * * *", concurrencyPolicy: Forbid, jobTemplate: {spec: ${job}}}`;

  it.each([
    ['Deployment', 'its file', 'apps/v1', replicas],
    ['StatefulSet', 'its file', 'apps/v1', replicas],
    ['Pod', 'its file', 'v1', pod('Always')],
    ['CronJob', 'its file', 'batch/v1', cron],
    ['Job', 'its file', 'batch/v1', job],
    ['Job', 'a new file', 'batch/v1', job],
    ['Pod', 'a new file', 'v1', pod('Always')],
  ])('changes the Pending %s in %s, and not its namesake', async (kind, where, version, spec) => {
    const pending = `apiVersion: ${version}\nkind: ${kind}\nmetadata: {name: web}\nspec: ${spec}\n`;
    const healthy = pending.replace('web}', 'web, namespace: dev}').replace('16', '100m');
    const text = where === 'its file' ? `${healthy}---\n${pending}` : healthy;
    await automation.restore(clusters.get(undefined)!);
    useEditor.setState({ files: [{ id: 1, name: 'app.yaml', text }], active: 1, verdicts: {} });
    await run('create namespace dev');
    await advance(1);
    await automation.apply(`${healthy}---\n${pending}`);
    await advance(65);
    const [waiting] = (JSON.parse(await run('get pods -o json')) as { items: KubeObject[] }).items;
    const of = { key: `default/${waiting!.metadata!.name}` };
    const changes = await session.order({ ask: 'whatWouldHelp', of });
    const change = changes.find(({ what }) => what === 'cpu')!;
    await withClock(fixPod(change, waiting!));
    await advance(75);
    expect(useEditor.getState().files[0]!.text).toBe(
      text.replace('cpu: 16', `cpu: ${changedValue(change, waiting)}`),
    );
    expect(await run('get pods -o jsonpath={.items[*].status.phase}')).toBe('Running');
    expect(await run('get pods -n dev -o jsonpath={.items[*].spec..requests.cpu}')).toBe('100m');
  });
});
