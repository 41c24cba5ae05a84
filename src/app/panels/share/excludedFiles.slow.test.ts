import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { Prng } from '../../../engine/sim/Prng.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { decodeShare, decodeText } from '../../base/link/shareCode.ts';
import { automation } from '../../base/session/automation.ts';
import { notedScripts } from '../../base/session/scriptJournal.ts';
import { session } from '../../base/session/session.ts';
import { activateFileNamed, FIRST_FILES, restoreFiles } from '../../base/stores/editorStore.ts';
import { restoreTerminalFiles } from '../../base/stores/terminalFiles.ts';
import { lectureSource } from '../../page/recorder/lectureSource.ts';
import { withNewSlide, withRun } from '../../page/recorder/operations.ts';
import type { Recording } from '../../page/recorder/Recording.ts';
import { recordSlide } from '../../page/recorder/recordSlide.ts';
import { sharedMaterial } from '../../page/recorder/sharing/sharedMaterial.ts';
import { recordedFiles, sharedRecording } from '../../page/recorder/sharing/sharedRecording.ts';
import { applyActive } from '../editor/apply/applying.ts';
import { convertActive, editManifests } from '../editor/compose/converting.ts';
import { renamePath } from '../editor/files/nameFiles.ts';
import { writeContent } from '../editor/opening/fileContents.ts';
import { addTerminal, closeTerminal, runInTerminal } from '../terminal/pageShell.ts';
import type { Edits } from './Choice.ts';
import { choiceOf, NO_EDITS, withTicks } from './Choice.ts';
import { historyOf } from './history.ts';
import { filesOfMoment, makeShare, recordMoment } from './makeShare.ts';

vi.mock('../editor/files/deletedFiles.ts', () => ({ keepCopy: vi.fn() }));
vi.stubGlobal('window', { location: { origin: '', pathname: '/', search: '', hash: '' } });
pageClock.inject(new HandClock());
vi.stubGlobal('document', { documentElement: { lang: 'en' } });

connectSession(new LessonWorld());

let empty: Uint8Array;
let firstScript = 0;
beforeAll(async () => {
  await session.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  empty = await automation.snapshot();
}, 60_000);
beforeEach(async () => {
  await automation.restore(empty);
  // To replay a command at a run's very first moment, the worker would have to boot a cluster.
  await automation.advance(1);
  restoreFiles({ files: FIRST_FILES, active: 1, binaries: new Map() });
  restoreTerminalFiles({ sources: new Map(), formerNames: new Map() });
  // The session gets no frames here, so it learns the restored time from a response.
  await automation.kubectl('get namespaces');
  firstScript = notedScripts().length;
  addTerminal();
  return closeTerminal;
});

async function run(...lines: string[]): Promise<void> {
  for (const line of lines)
    expect([line, await runInTerminal(line, new AbortController().signal)]).toMatchObject([
      line,
      { exitCode: 0 },
    ]);
}

async function clickApply(name: string): Promise<void> {
  activateFileNamed(name);
  expect(await applyActive()).toBe(true);
}

/** Returns whether a text has a marker, plain or in base64 at any offset. */
function has(text: string, marker: string): boolean {
  const encoded = ['', 'x', 'xx'].map((start) => btoa(start + marker).slice(4, -4));
  return [marker, ...encoded].some((form) => text.includes(form));
}

/** Opens the dialog, and changes its choice. */
async function dialog() {
  const moment = await recordMoment();
  const history = historyOf(moment.commands);
  const files = filesOfMoment(history);
  const choose = (edits: Edits) => choiceOf(files, history, edits);
  const share = async (edits: Edits) => {
    const made = await makeShare(moment, choose(edits));
    return made && decodeText(made.code);
  };
  return { files, choose, share };
}

async function withSlide(recording: Recording): Promise<Recording> {
  const at = Math.round((await session.order({ ask: 'now' })) * 1000);
  const slide = { at, picture: { kind: 'tour', view: 'application' }, title: 'Look', text: '' };
  const order: typeof session.order = (asked) => session.order(asked);
  const take = await recordSlide(recording, slide, {
    order,
    scripts: notedScripts().slice(firstScript),
  });
  if (typeof take === 'string') throw new Error(take);
  return withNewSlide(withRun(recording, take), {
    kind: 'moment',
    ...take.moment,
    ...take.proposed,
  });
}

const NO_SLIDES: Recording = {
  id: 'a',
  title: 'A',
  language: 'en',
  added: 0,
  runs: [],
  slides: [],
};

const DOCKERFILE = 'FROM busybox\nCOPY . .\n';
const kustomization = (file: string): string => `secretGenerator: [{ name: g, files: [${file}] }]`;

/** Ways in which the content of `FOLDER/FILE` reaches the history or another file. */
const READERS: Readonly<Record<string, (folder: string, file: string) => Promise<void>>> = {
  build: (d) => (writeContent(`${d}/Dockerfile`, DOCKERFILE), run(`docker build -t ${d} ${d}`)),
  volume: (d) => run(`docker create -v ./${d}:/data busybox`),
  secret: (d, f) => run(`kubectl create secret generic ${d} --from-file=${d}/${f}`),
  folder: (d) => run(`kubectl create configmap ${d} --from-file=${d}`),
  envFile: (d, f) =>
    run(
      `grep -o 'mark[a-z0-9]*' ${d}/${f} | sed s/^/K=/ > /tmp/${d}`,
      `kubectl create configmap ${d} --from-env-file=/tmp/${d}`,
    ),
  apply: (d, f) => run(`kubectl apply -f ${d}/${f}`),
  redirect: (d, f) => run(`kubectl apply -f - < ${d}/${f}`),
  kustomize: (d, f) => (
    writeContent(`${d}/kustomization.yaml`, kustomization(f)),
    run(`kubectl apply -k ${d}`)
  ),
  helm: (d, f) =>
    run(
      `mkdir -p /tmp/chart-${d}/templates; printf 'apiVersion: v2\\nname: c\\nversion: 1.0.0\\n' > /tmp/chart-${d}/Chart.yaml; cp ${d}/${f} /tmp/chart-${d}/templates/a.yaml`,
      `helm install ${d} /tmp/chart-${d}`,
    ),
  substitution: (d, f) => run(`kubectl create configmap ${d} --from-literal=a="$(cat ${d}/${f})"`),
  variable: (d, f) =>
    run(`V=$(base64 -w0 ${d}/${f})`, 'true', `kubectl create configmap ${d} --from-literal=a=$V`),
  job: (d, f) => run(`(sleep 2; kubectl create configmap ${d} --from-file=${d}/${f}) &`, 'wait'),
  copy: (d, f) => run(`cp ${d}/${f} ${d}.txt`),
  copies: (d, f) =>
    run(
      `cat ${d}/${f} > ${d}.1`,
      `mv ${d}.1 ${d}.2`,
      `kubectl create configmap ${d} --from-file=${d}.2`,
    ),
  renamedCopy: async (d, f) => (
    await run(`cat nginx.yaml ${d}/${f} > ${d}.1`),
    void renamePath(`${d}.1`, `${d}.2`)
  ),
  deleted: (d, f) => run(`kubectl create -f ${d}/${f}`, `rm ${d}/${f}`),
  node: (d, f) => run(`scp ${d}/${f} worker-1:/tmp/${d}`),
  output: (d, f) => run(`cat ${d}/${f}; kubectl get nodes`),
  button: (d, f) => clickApply(`${d}/${f}`),
  kustomizeButton: (d, f) => (
    writeContent(`${d}/kustomization.yaml`, kustomization(f)),
    clickApply(`${d}/kustomization.yaml`)
  ),
};

/** Writes a manifest with a marker, and uses it in one of the ways of `READERS`. */
async function plant(reader: string, folder: string, prng: Prng) {
  const [marker, file] = [`mark${prng.hex(3)}`, ['a.yaml', 'b.yml', 'prod.env.yaml'][prng.int(3)]!];
  const padding = '#'.repeat(prng.int(3));
  writeContent(
    `${folder}/${file}`,
    `${padding}\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${folder}-own }\ndata: { a: ${marker} }\n`,
  );
  await READERS[reader]!(folder, file);
  return { marker, name: `${folder}/${file}` };
}

/** Checks the link and the lecture, for each file that is excluded while all others that are no copies are included. */
async function expectExclusions(
  planted: readonly { marker: string; name: string }[],
  recording: Recording,
) {
  const link = await dialog();
  const lecture = recordedFiles(recording);
  const lectureOf = (edits: Edits) => {
    const shared = sharedRecording(recording, choiceOf(lecture.files, lecture.history, edits));
    return shared && lectureSource(shared);
  };
  for (const { marker, name } of planted) {
    for (const [files, share] of [
      [link.files, link.share],
      [lecture.files, lectureOf],
    ] as const) {
      const all = withTicks(
        NO_EDITS,
        files,
        files.map((file) => file.name),
        true,
      );
      const edits = withTicks(all, files, [name], false);
      for (const history of [undefined, 'anyway', 'without'] as const)
        expect([name, has((await share({ ...edits, history })) ?? '', marker)]).toEqual([
          name,
          false,
        ]);
      expect(await share({ ...edits, history: 'without' })).toBeDefined();
      if (files === link.files) expect(has((await share(all))!, marker)).toBe(true);
      else
        expect(readLecture(lectureOf({ ...edits, history: 'without' })!)).toHaveProperty('value');
    }
  }
}

it('a course leaves out the same files as its lecture does, also in handwritten items', async () => {
  writeContent('.env', 'KEY=markerofthekey\n');
  await run('kubectl create secret generic s --from-env-file=.env');
  const recorded = lectureSource(await withSlide(NO_SLIDES));
  const lesson = `---
id: lab
title: Lab
tasks: [{ id: a, check: [get: pod/a] }]
files:
  env: 'apiVersion: v1'
  db-password: |
    KEY=markerofthekey
---
## a
Do it.
`;
  const { files, history, share } = sharedMaterial([recorded, `# Edited\n${recorded}`, lesson]);
  const shared = (edits: Edits) => share(choiceOf(files, history, edits));
  expect([...choiceOf(files, history, NO_EDITS).excluded]).toEqual(['.env', 'db-password']);
  expect(shared(NO_EDITS)).toBeUndefined();
  const texts = shared({ ...NO_EDITS, history: 'without' })!;
  expect(has(texts.join(), 'markerofthekey')).toBe(false);
  for (const text of texts.slice(0, 2)) expect(readLecture(text)).toHaveProperty('value.id', 'a');
  expect(readLesson(texts[2]!)).toHaveProperty('value.files', {
    env: 'apiVersion: v1',
    'db-password': '',
  });
  expect(shared(withTicks(NO_EDITS, files, ['.env', 'db-password'], true))![0]).toBe(recorded);
});

it.each(Object.keys(READERS))('an excluded file is in no link or lecture: %s', async (reader) => {
  const planted = await plant(reader, 'one', new Prng(1));
  await expectExclusions([planted], await withSlide(NO_SLIDES));
});

it.each(sweep([1, 2, 3, 4, 5, 6, 7, 8], [1, 2]))(
  'nor after random commands, with the seed %i',
  async (seed) => {
    const prng = new Prng(seed);
    const readers = Object.keys(READERS);
    const planted = [];
    let recording = NO_SLIDES;
    for (let i = 0; i < 5; i++) {
      planted.push(await plant(readers[prng.int(readers.length)]!, `f${seed}-${i}`, prng));
      if (i === 4 || prng.int(2) === 0) recording = await withSlide(recording);
    }
    await expectExclusions(planted, recording);
  },
);

it('names the build that read .env, and neither a file that was only removed nor one that was only looked at', async () => {
  const files = {
    '.env': 'KEY=a',
    'grades.txt': 'Grade B',
    Dockerfile: DOCKERFILE,
    '.dockerignore': '*.key',
    'a.key': 'b',
  };
  for (const [name, content] of Object.entries(files)) writeContent(`app/${name}`, content);
  await run('cat app/a.key; ls -l app', 'kubectl get nodes');
  const early = await withSlide(NO_SLIDES);
  const by = 'rm app/grades.txt; ls app; docker build -t me/app:1 app';
  await run(by);
  const { choose, share, files: listed } = await dialog();
  expect(choose(NO_EDITS)).toMatchObject({
    conflicts: [{ name: 'app/.env', by }],
    unknown: 'none',
  });
  expect(await share(NO_EDITS)).toBeUndefined();
  const whole = await share(withTicks(NO_EDITS, listed, ['app/.env'], true));
  expect(whole).toContain('"reads":[{"name":');
  expect(whole).not.toMatch(/grades|docker build/);

  const recording = await withSlide(early);
  expect(recording.runs[0]!.actions.slice(1).map(({ script }) => script?.text)).toEqual([
    'kubectl get nodes',
    by,
  ]);
  expect(lectureSource(recording)).not.toMatch(/Grade B|interrupted/);
  const lecture = recordedFiles(recording);
  const choice = choiceOf(lecture.files, lecture.history, { ...NO_EDITS, history: 'without' });
  expect(choice.conflicts).toEqual([{ name: 'app/.env', by }]);
  expect(sharedRecording(recording, choice)!.slides.map(({ kind }) => kind)).toEqual([
    'moment',
    'title',
  ]);
});

it.each([
  ['the editor', async (from: string, to: string) => void renamePath(from, to)],
  ['the terminal', (from: string, to: string) => run(`mv ${from} ${to}`)],
])('follows a file that is renamed in %s, also if another takes its name', async (_, rename) => {
  const { marker, name } = await plant('apply', 'one', new Prng(1));
  await rename(name, 'draft.yaml');
  await rename('draft.yaml', 'grades.yaml');
  writeContent(name, '# Another file');
  const { files, choose, share } = await dialog();
  const edits = withTicks(NO_EDITS, files, ['grades.yaml'], false);
  expect(choose(edits).conflicts).toEqual([
    { name: 'grades.yaml', by: `kubectl apply -f ${name}` },
  ]);
  expect(await share(edits)).toBeUndefined();
  expect(has((await share({ ...edits, history: 'without' }))!, marker)).toBe(false);
  expect(choose(withTicks(edits, files, ['grades.yaml'], true)).history).toBe('included');
});

it('asks nothing about a renamed file, and shares it under its new name', async () => {
  await clickApply('nginx.yaml');
  renamePath('nginx.yaml', 'web.yaml');
  const { files, share } = await dialog();
  expect(files.map(({ name }) => name)).toEqual(['web.yaml', 'ubuntu.yaml']);
  const shared = await share(NO_EDITS);
  expect(shared).toContain('"reads":[{"name":"web.yaml"}]');
  expect(shared).not.toContain('nginx.yaml');
});

it('withholds a private file under a harmless new name', async () => {
  writeContent('.env', 'KEY=a');
  await run('kubectl create secret generic s --from-env-file=.env');
  renamePath('.env', 'notes.txt');
  const { choose, share } = await dialog();
  expect(choose(NO_EDITS).conflicts).toMatchObject([{ name: 'notes.txt' }]);
  expect(await share(NO_EDITS)).toBeUndefined();
});

it.each(['true', 'mv notes.txt x.txt', 'mv notes.txt x.txt; rm x.txt', 'rm notes.txt'])(
  'withholds the copy of a private file that was renamed later, also after %s',
  async (line) => {
    writeContent('.env', 'KEY=topsecret');
    await run('cp .env copy.txt');
    renamePath('.env', 'notes.txt');
    await run(line);
    expect(await (await dialog()).share(NO_EDITS)).not.toContain('topsecret');
  },
);

it('does not count ignored files as read if .dockerignore has an exception', async () => {
  const files = {
    '.dockerignore': '.env*\n!.env.example\nkeys\n!keys/public',
    '.env': 'KEY=a',
    '.env.example': 'KEY=',
    'keys/private': 'b',
    'keys/public': 'c',
    Dockerfile: DOCKERFILE,
  };
  for (const [name, content] of Object.entries(files)) writeContent(`app/${name}`, content);
  await run('docker build -t app app');
  const { reads } = historyOf((await recordMoment()).commands);
  expect(reads.map(({ name }) => name).sort()).toEqual(
    ['.dockerignore', '.env.example', 'Dockerfile', 'keys/public'].map((name) => `app/${name}`),
  );
});

it('lists a file that a line of a lecture writes', async () => {
  await run('echo KEY=a > .env; kubectl get nodes');
  expect(recordedFiles(await withSlide(NO_SLIDES)).files).toMatchObject([
    { name: '.env', isPrivate: true },
  ]);
});

it('leaves out manifests that were converted with an env file', async () => {
  writeContent('.env', 'KEY=markofcompose');
  writeContent('compose.yaml', 'services: { web: { image: nginx, environment: ["A=${KEY}"] } }');
  activateFileNamed('compose.yaml');
  convertActive();
  editManifests();
  const { choose, share } = await dialog();
  expect([...choose(NO_EDITS).excluded]).toEqual(['.env', 'manifests.yaml']);
  expect(await share(NO_EDITS)).not.toContain('markofcompose');
});

it('asks about a history of 1.2.0 if it has a build, or if a file is excluded', async () => {
  const [, code] = String(releasedSample('1.2.0-build.link.txt')).trim().split('#run=');
  const { commands } = await decodeShare(code!);
  const decide = (from: number, history?: Edits['history']) => {
    const old = historyOf(commands.slice(from));
    const choice = choiceOf(filesOfMoment(old), old, { ...NO_EDITS, history });
    return [choice.unknown, choice.history];
  };
  expect(decide(0)).toEqual(['conflict', 'undecided']);
  expect(decide(-5)).toEqual(['noted', 'included']);
  writeContent('.env', 'KEY=a');
  expect(decide(-5)).toEqual(['conflict', 'undecided']);
  expect(decide(-5, 'anyway')).toEqual(['noted', 'included']);
  expect(decide(-5, 'without')).toEqual(['conflict', 'omitted']);
});

it('has the same state hash without the record of reads', async () => {
  await plant('build', 'one', new Prng(1));
  const { input, hash } = await session.order({ ask: 'sharedMoment' });
  const commands = input.commands.map(({ reads: _, ...command }) => command);
  await session.order({ ask: 'start', config: input.config, input: { ...input, commands } });
  expect(await session.order({ ask: 'hash' })).toBe(hash);
});
