import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { stringify } from 'yaml';
import { forgetKinds } from '../../../../clients/kubectl/resources/customKinds.ts';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import GATEWAY from '../../../../course/scenarios/templates/gateway.yaml?raw';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import {
  changedObjects,
  changeText,
  drawChanges,
} from '../../../../tooling/testing/randomChanges/changes.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import { automation } from '../../../base/session/automation.ts';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import {
  endDraft,
  resumeDraft,
  shownDraft,
  showNow,
  suspendDraft,
  useDraft,
  wantDraft,
} from '../../../base/stores/draftStore.ts';
import { activeFile, setText, useEditor, writeFile } from '../../../base/stores/editorStore.ts';
import { useLeftovers } from '../../../base/stores/leftoverStore.ts';
import { showView } from '../../../base/stores/viewStore.ts';
import { applyActive, useApplying } from '../apply/applying.ts';
import type { CheckedText } from '../diagnostics/followText.ts';
import { followText } from '../diagnostics/followText.ts';
import { finishTyping, typeInLine } from '../text/caret.ts';
import { useUnapplied } from '../text/unapplied.ts';
import { useDraftDetails } from './draftDetails.ts';
import { draftDiagnostics } from './draftDiagnostics.ts';
import { DraftFollower } from './DraftFollower.ts';
import { draftSentence } from './draftSentence.ts';
import { followFiles, readManifests, useAbsentKeys, useAppliedNotes } from './followFiles.ts';
import { hasWholeValue } from './settleAfterPause.ts';

// A slice then never ends early, so that no draft counts as slow on a busy machine.
const workerTime = vi.spyOn(performance, 'now').mockReturnValue(0);
const clock = new HandClock();
pageClock.inject(clock);
await import('../../../../clients/kubectl/addons/addons.ts');

const { sent, orders } = connectSession(new LessonWorld());

const t = ((key: string, params?: object) =>
  [key, ...Object.values({ ...params })].filter(Boolean).join(' | ')) as Translate<'draft'>;

let empty: Uint8Array;
let checked: CheckedText;
let stops: readonly (() => void)[];

beforeAll(async () => {
  await session.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  empty = await automation.snapshot();
}, 60_000);
beforeEach(async () => {
  await automation.restore(empty);
  useEditor.setState({ files: [{ id: 1, name: 'web.yaml', text: '' }], active: 1, verdicts: {} });
  finishTyping();
  showView('application');
  const follower = new DraftFollower(clock);
  const stopChecks = followText(clock, (next) => follower.take((checked = next)));
  stops = [stopChecks, followFiles(), () => follower.stop(), endDraft];
});
afterEach(() => stops.forEach((stop) => stop()));
afterAll(forgetKinds);

/** The worker answers at once, so only timers and imports are left to wait for. */
async function settle(): Promise<void> {
  await vi.dynamicImportSettled();
  clock.pass(900);
  await vi.dynamicImportSettled();
}

const text = (): string => activeFile(useEditor.getState()).text;
const draft = () => shownDraft(useDraft.getState());
const caption = () => draft() && draftSentence(useDraftDetails.getState()!, draft()!, t);

async function paste(...documents: readonly string[]): Promise<void> {
  finishTyping();
  setText(1, documents.join('---\n'));
  await settle();
}

async function apply(...documents: readonly string[]): Promise<void> {
  writeFile('web.yaml', documents.join('---\n'));
  await applyActive();
  await session.order({ ask: 'advance', us: 60e6 });
  await settle();
}

/** Types at the end of the file. Returns the captions on the way. */
async function type(lines: string): Promise<readonly unknown[]> {
  const captions: unknown[] = [];
  for (const keys of lines.match(/\n|.{1,6}/g)!) {
    const [before, after] = [text(), text() + keys];
    typeInLine(after.split('\n').length, keys === '\n' ? after : before, keys !== '\n');
    setText(1, after);
    await settle();
    if (captions.at(-1) !== caption()) captions.push(caption());
  }
  return captions;
}

function findings() {
  const others = readManifests(useEditor.getState().files, 'default').slice(1);
  const [details, absent] = [useDraftDetails.getState()!, useAbsentKeys.getState()];
  const sources = { checked, details, problems: draft()!.problems, present: [], others, absent };
  const found = draftDiagnostics({ ...sources, t, language: 'en' });
  return { ...found.draft!, notes: found.notes };
}

const head = (kind: string, group = ''): string =>
  `apiVersion: ${group}v1\nkind: ${kind}\nmetadata:\n  name: web\n`;
const DEPLOYMENT = `${head('Deployment', 'apps/')}spec:
  replicas: 1
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
`;
const SERVICE = `${head('Service')}spec:\n  selector:\n    app: web\n  ports:\n  - port: 80\n`;
const SECRET = `${head('Secret')}stringData:\n  password: tulip\n`;
const USES_SECRET = `${DEPLOYMENT}        envFrom:\n        - secretRef:\n            name: web\n`;

it('knows the node ports that the manifest names', async () => {
  await paste(
    `${SERVICE}    name: a\n    nodePort: 30080\n  - { name: b, port: 81 }\n  type: NodePort\n`,
  );
  expect(draft()!.nodePorts).toEqual([30_080]);
});

describe('beside a real Apply', { timeout: 60_000 }, () => {
  async function compare(documents: readonly string[]): Promise<void> {
    const start = await automation.snapshot();
    const outcomes = [];
    for (const drafts of [true, false]) {
      forgetKinds();
      if (!drafts) await automation.restore(start);
      writeFile('web.yaml', documents.join('---\n'));
      await settle();
      const before = await session.order({ ask: 'sharedMoment' });
      if (drafts) wantDraft();
      await settle();
      const { run } = useDraftDetails.getState() ?? {};
      const isChanged = caption() !== 'would.nothing';
      expect(run !== undefined).toBe(drafts);
      expect(await session.order({ ask: 'sharedMoment' })).toEqual(before);
      // kubectl stops at an unreadable document. A draft goes on with the others, and says so.
      const readable = documents.filter((one) => /^kind:/m.test(one) && /^apiVersion:/m.test(one));
      if (drafts && readable.length < documents.length) expect(caption()).toMatch(/waiting|needs/);
      await apply(...readable);
      outcomes.push(await session.order({ ask: 'hash' }));
      if (!run || !isChanged) continue;
      expect(run.result.facts).toEqual((await session.order({ ask: 'application' })).facts);
      expect(run.result.problems).toEqual(await session.order({ ask: 'problems' }));
      expect(run.result.rules).toEqual(await session.order({ ask: 'rulesInForce' }));
    }
    expect(outcomes[0]).toBe(outcomes[1]);
  }

  const changes = drawChanges(7, sweep(120, 8)).map((change, index) => ({
    change,
    isNew: index % 2 === 0,
  }));
  it.each(changes.map((one) => [changeText(one.change), one] as const))(
    'has the same objects and problems, and leaves no trace: %s',
    async (_, { change, isNew }) => {
      const { addon, objects } = change.application;
      const first = `${head('ServiceAccount')}  annotations: { kubarium/enable-addon: ${addon ?? 'none'} }\n`;
      const written = (all: typeof objects) => [first, ...all.map((object) => stringify(object))];
      // The editor would wait for the controller's webhook until someone presses Play.
      if (addon === 'ingress') await automation.apply(first);
      if (!isNew) await apply(...written(objects));
      await compare(written(changedObjects(change)));
    },
  );

  it('admits an Ingress whose controller the same file enables', async () => {
    await paste(
      `${head('ServiceAccount')}  annotations: { kubarium/enable-addon: ingress }\n`,
      `${head('Ingress', 'networking.k8s.io/')}spec: { defaultBackend: { service: { name: web, port: { number: 80 } } } }\n`,
    );
    wantDraft();
    await settle();
    expect(caption()).toMatch(/^would.create .*Ingress web/);
  });

  it('does not keep the kinds that only its copy has', async () => {
    const gateway = head('Gateway', 'gateway.networking.k8s.io/');
    await apply(`${head('ServiceAccount')}  annotations: { kubarium/enable-addon: gateway }\n`);
    await compare([
      `${gateway}spec: { gatewayClassName: a, listeners: [{ name: a, port: 80, protocol: HTTP }] }\n`,
    ]);
  });
});

describe('while a file is written', { timeout: 60_000 }, () => {
  it('grows from an outline, and never goes back or blames a half-typed line', async () => {
    expect(await type(`${USES_SECRET}---\n${SECRET}---\n${SERVICE}`)).toMatchInlineSnapshot(`
      [
        "needs | Deployment | name",
        "needs | Deployment web | selector",
        "needs | Deployment web | labels",
        "needs | Deployment web | containers",
        "needs | Deployment web | image",
        "would.create | Deployment web",
        "waiting.lastValid | 18",
        "would.create | Deployment web would.problems | 1",
        "would.create | Deployment web needs | Secret | name",
        "would.create | two | Deployment web | Secret web",
        "would.create | two | Deployment web | Secret web needs | Service | name",
        "would.create | two | Deployment web | Secret web needs | Service web | ports",
        "would.create | objects | 3",
      ]
    `);
  });

  it('calls an unfinished object rejected once the caret has left it', async () => {
    await type(head('Pod'));
    expect(draft()!.unfinished).toEqual([{ key: 'Pod/default/web', needs: 'containers' }]);
    await type('---\n');
    expect(caption()).toBe('would.reject | Pod web');
    expect(draft()!.effects!.rulings).toMatchObject([{ outcome: 'refused', code: 422 }]);
  });

  it('keeps the last valid version of an unreadable document, and updates the others', async () => {
    await paste(DEPLOYMENT, SERVICE);
    await paste(DEPLOYMENT.replace('image', '  image'), SERVICE.replace('app: web', 'app: wbe'));
    expect(caption()).toBe('waiting.lastValid | 17');
    const [{ line, repair }] = findings().problems as [never];
    expect(line).toBe(25);
    const { edited } = repair as { edited: (text: string) => string };
    expect(edited(text())).toBe(text().replace('wbe', 'web'));
  });

  it('places and repairs a problem in a kind that only the copy has', async () => {
    forgetKinds();
    await paste(GATEWAY.replace('name: store', 'name: storex'));
    const { line, repair } = findings().problems[0]!;
    const fixed = repair?.do === 'edit' ? repair.edited(text()) : '';
    expect(fixed.split('\n')[line - 1]).toContain('name: storex');
  });

  const PODINFO = 'stefanprodan/podinfo:6.14.1\n        ports: [{ containerPort: 9898 }]';
  it.each([
    ['Use webs', USES_SECRET.replace('Deployment', 'StatefulSet'), SECRET.replace('web', 'webs')],
    ['Set targetPort to 9898', DEPLOYMENT.replace('nginx:1.27', PODINFO), SERVICE],
  ])('offers: %s', async (offer, ...documents) => {
    await paste(...documents);
    expect(JSON.stringify(findings().problems)).toContain(offer);
  });

  it('knows a renamed object', async () => {
    await paste(DEPLOYMENT, SERVICE);
    await paste(DEPLOYMENT, SERVICE.replace('name: web', 'name: shop'));
    expect(draft()!.renamed).toEqual({ 'Service/default/shop': 'Service/default/web' });
  });

  it('begins with a change, and ends when that is undone or applied', async () => {
    await apply(SECRET);
    await paste(`# A comment\n${SECRET}`);
    expect(draft()).toBeUndefined();
    await paste(SECRET.replace('tulip', 'rose'));
    expect(caption()).toBe('would.change | Secret web');
    await paste(SECRET);
    expect(useDraft.getState().draft).toBeUndefined();
    await paste(SERVICE);
    await applyActive();
    await settle();
    expect(useDraft.getState().draft).toBeUndefined();
  });

  it('runs for an edit beside the diagram and on request, and for nothing else', async () => {
    sent.length = 0;
    const copies = (): number => orders('fork').length;
    writeFile('web.yaml', SECRET);
    await settle();
    showView('cluster');
    await paste(SERVICE);
    expect(copies()).toBe(0);
    showView('application');
    await paste(DEPLOYMENT);
    await session.order({ ask: 'advance', us: 60e6 });
    await type('\n  minReadySec');
    showNow();
    await settle();
    expect([copies(), draft()]).toEqual([1, undefined]);
    wantDraft();
    await settle();
    expect([copies(), caption()]).toEqual([2, 'would.create | Deployment web']);
  });

  it('drops a run that another edit or Apply overtakes', async () => {
    setText(1, DEPLOYMENT);
    clock.pass(100);
    setText(1, SECRET);
    clock.pass(100);
    await settle();
    expect(caption()).toBe('would.create | Secret web');
    setText(1, DEPLOYMENT);
    clock.pass(100);
    await applyActive();
    await settle();
    expect(useDraft.getState()).toMatchObject({ draft: undefined, noDraft: undefined });
  });

  it('computes again when an Apply ends during which the file was edited', async () => {
    await paste(SECRET);
    useApplying.setState({ pending: true });
    await paste(SECRET, SERVICE);
    await automation.apply(SECRET);
    useApplying.setState({ pending: false });
    await settle();
    expect(caption()).toMatch(/^would.create \| Service web/);
  });

  it('returns with the diagram, unless the file was applied meanwhile', async () => {
    await paste(SECRET);
    suspendDraft();
    resumeDraft(1);
    expect(useDraft.getState()).toMatchObject({ draft: undefined, wanted: 'edit' });
    await applyActive();
    resumeDraft(1);
    expect(useDraft.getState().wanted).toBeUndefined();
  });

  it('explains an object in the wrong Namespace', async () => {
    const within = (name: string) => SECRET.replace('web\n', `web\n  namespace: ${name}\n`);
    await paste(within('kube-public'), USES_SECRET);
    expect(findings().problems[0]!.sentence).toContain('There is one in kube-public');
    await paste(within('shop'), USES_SECRET);
    expect(findings()).toMatchObject({ rejections: [{ line: 5 }], problems: [] });
  });

  it('ends with Undo or a seek, also while Now is shown', async () => {
    await paste(SECRET);
    showNow();
    useCluster.setState(({ epoch }) => ({ epoch: epoch + 1 }));
    expect(useDraft.getState().draft).toBeUndefined();
  });

  const secrets = (count: number): string =>
    Array.from({ length: count }, (_, i) => SECRET.replace('web', `s${i}`)).join('---\n');
  it.each([
    ['objects', 50, secrets],
    ['new Pods', 100, (count: number) => DEPLOYMENT.replace('s: 1', `s: ${count}`)],
    ['characters', 100_000, (length: number) => SECRET.padEnd(length, '#')],
  ])('waits for the button above its limit of %s', async (_, limit, manifest) => {
    await paste(manifest(limit));
    expect(draft()).toBeDefined();
    await paste(manifest(limit + 1));
    expect(useDraft.getState()).toMatchObject({ shows: 'now', noDraft: { why: 'costly' } });
    wantDraft();
    await settle();
    expect(draft()).toBeDefined();
  });

  it('waits for the button after a slow run, until one is fast again', async () => {
    let ms = 0;
    workerTime.mockImplementation(() => (ms += 10));
    await paste(DEPLOYMENT.replace('s: 1', 's: 30'));
    workerTime.mockReturnValue(0);
    await paste(SECRET);
    expect(useDraft.getState().noDraft).toEqual({ why: 'costly' });
    wantDraft();
    await settle();
    await paste(DEPLOYMENT);
    expect(caption()).toBe('would.create | Deployment web');
  });

  it('says that no API server responds', async () => {
    await session.order({
      ask: 'command',
      command: { do: 'fault', fault: { kind: 'stop', target: 'cp-1' } },
    });
    await paste(SECRET);
    expect(useDraft.getState()).toMatchObject({ shows: 'now', noDraft: { why: 'noServer' } });
  });

  it('offers to recreate an object for an immutable field', async () => {
    await apply(DEPLOYMENT);
    await paste(`---\n${DEPLOYMENT.replaceAll('app: web', 'app: shop')}`);
    const recreate = { object: 'Deployment/default/web', text: text() };
    expect(findings().rejections).toMatchObject([{ line: 8, recreate }]);
  });

  it('names the other file of a missing object, of a duplicate, and of a problem', async () => {
    await apply(SERVICE.replace('80', '81'));
    writeFile('other.yaml', `${SECRET}---\n${text()}`);
    await paste(USES_SECRET);
    expect(findings().problems).toMatchObject([
      { sentence: 'inOtherFile | Secret web | other.yaml', repair: { label: 'applyAll' } },
    ]);
    await paste(USES_SECRET, SECRET);
    expect(findings()).toMatchObject({
      notes: [{ line: 25, sentence: 'duplicate | Secret web | other.yaml | 4' }],
      problems: [{ code: 'target-port-closed', file: 'other.yaml', line: 16 }],
    });
  });

  it('notes a design that cannot work, at its line', async () => {
    await paste(DEPLOYMENT.replace(/image: [^\s}]+/, 'image: redis:7').replace('s: 1', 's: 2'));
    const line =
      text()
        .split('\n')
        .findIndex((one) => one.includes('replicas')) + 1;
    const sentence = expect.stringContaining('Each replica of `web` is a separate database');
    expect(findings()).toMatchObject({ notes: [{ line, sentence }] });
  });

  it('has a note on a variable that the program may not be able to use', async () => {
    writeFile('other.yaml', SERVICE);
    await paste(`apiVersion: v1
kind: Pod
metadata: { name: shop }
spec:
  containers:
    - name: shop
      image: example/shop:1
      env:
        - { name: VITE_API_URL, value: 'http://web' }
`);
    expect(findings()).toMatchObject({
      notes: [{ line: 9, group: 'note', sentence: expect.stringContaining('browser') }],
      problems: [],
    });
  });

  it('keeps the note on a variable after Apply, until the value is edited', async () => {
    const withUrl = (url: string) =>
      `${DEPLOYMENT}        env: [{ name: VITE_API, value: '${url}' }]\n`;
    await apply(withUrl('http://api.default.svc.cluster.local:8080'));
    expect(draft()).toBeUndefined();
    expect(useAppliedNotes.getState()).toMatchObject([
      { object: 'Deployment/default/web', says: { en: expect.stringContaining('browser') } },
    ]);
    await paste(withUrl('/api'));
    expect(useAppliedNotes.getState()).toEqual([]);
  });

  it('marks the lines that are not applied', async () => {
    await apply(DEPLOYMENT, SECRET);
    expect(useUnapplied.getState()).toEqual({ files: [], lines: [] });
    await paste(USES_SECRET.replace('s: 1', 's: 2'), SECRET, SERVICE);
    expect(useUnapplied.getState().lines.join(' ')).toBe('6,6 18,20 29,37');
  });

  it('points out an object that has left its file, but not one that is moved or unreadable', async () => {
    await apply(SECRET, SERVICE);
    await paste(SECRET.replace('kind', '  kind'), SERVICE.replace('Service', 'Se'));
    expect(useLeftovers.getState()).toEqual([]);
    await paste(SECRET.replace('web', 'login'));
    expect(useLeftovers.getState().toSorted()).toEqual([
      'Secret/default/web',
      'Service/default/web',
    ]);
    writeFile('service.yaml', SERVICE);
    await apply(text());
    expect(useLeftovers.getState()).toEqual(['Secret/default/web']);
    await automation.kubectl('delete secret web');
    await automation.kubectl('create secret generic web');
    await apply(text());
    expect(useLeftovers.getState()).toEqual([]);
  });
});

it.each([
  ['  app: wbe', ['web'], true],
  ['  app: we', ['web'], false],
  ['  app: web', ['web', 'web-2'], true],
  ['  - ReadWriteOnce', [], true],
  ['  replic', [], false],
  ['  replicas:', [], false],
  ['  image: nginx:', [], false],
  ['  value: "Corner', [], false],
  ['  args: [a, b]', [], true],
])('knows after a pause whether %j is finished', (line, suggestions, isWhole) => {
  expect(hasWholeValue(line, suggestions)).toBe(isWhole);
});
