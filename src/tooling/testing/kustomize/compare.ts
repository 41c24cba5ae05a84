import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { filesBelow } from '../../build/filesBelow.ts';
import { fromBytes } from '../../../engine/go/bytes.ts';
import type { Answer, Overlay } from './Overlay.ts';
import {
  answerFrom,
  comparable,
  folderOf,
  ownAnswer,
  RECORDINGS,
  TOP,
  writtenOverlays,
} from './Overlay.ts';
import { randomOverlay } from './randomOverlay.ts';

const USAGE = 'usage: npm run kustomize -- record | random FIRST LAST | folders DIRECTORY';
const RECORDED_SEEDS = 150;

/** Runs the kubectl on the PATH, or the one in KUBECTL. */
function realAnswer(directory: string): Answer {
  const { stdout, stderr, error } = spawnSync(
    process.env['KUBECTL'] ?? 'kubectl',
    ['kustomize', directory],
    {
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    },
  );
  if (error) throw error;
  return { out: stdout, err: stderr.replace(/^I\d{4} .*? log\.go:\d+\] /gm, '') };
}

function realAnswerTo(overlay: Overlay): Answer {
  const top = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'overlay-')));
  for (const [path, text] of Object.entries(overlay.files)) {
    fs.mkdirSync(dirname(join(top, path)), { recursive: true });
    fs.writeFileSync(join(top, path), text);
  }
  const { out, err } = realAnswer(join(top, folderOf(overlay)));
  fs.rmSync(top, { recursive: true });
  return { out, err: err.replaceAll(top, TOP) };
}

const isRefusal = ({ err }: Answer): boolean => /^(?:error|panic): /m.test(err);

function verdict(own: Answer, real: () => Answer): string {
  if (own.err.includes('error: not modelled: ')) return 'refused by name';
  const [a, b] = [comparable(own), comparable(real())];
  if (a.out === b.out && a.err === b.err) return isRefusal(a) ? 'same refusal' : 'equal';
  const [ours, theirs] = [a, b].map(({ out, err }) => `${err}\n${out}`.split('\n')) as [
    string[],
    string[],
  ];
  const at = Math.max(
    ours.findIndex((line, i) => line !== theirs[i]),
    0,
  );
  for (const [who, lines] of [
    ['here', ours],
    ['real', theirs],
  ] as const)
    console.log(
      lines
        .slice(Math.max(at - 2, 0), at + 3)
        .map((line) => `  ${who}: ${line}`)
        .join('\n'),
    );
  return isRefusal(a) && isRefusal(b) ? 'refused in other words' : 'DIFFERENT';
}

/** Prints each case that is not equal, and the count of each verdict. */
function report(cases: readonly (readonly [name: string, judge: () => string])[]): void {
  const counts: Record<string, number> = {};
  for (const [name, judge] of cases) {
    const result = judge();
    counts[result] = (counts[result] ?? 0) + 1;
    if (result !== 'equal' && result !== 'same refusal') console.log(`${result}: ${name}`);
  }
  console.log(counts);
  if (counts['DIFFERENT']) process.exitCode = 1;
}

function seeds(first: number, last: number): Overlay[] {
  return Array.from({ length: last - first + 1 }, (_, i) => randomOverlay(first + i));
}

function record(): void {
  const overlays = [...writtenOverlays(), ...seeds(1, RECORDED_SEEDS)];
  const answers = Object.fromEntries(overlays.map((o) => [o.name, realAnswerTo(o)]));
  fs.writeFileSync(join(RECORDINGS, 'answers.json.gz'), gzipSync(JSON.stringify(answers)));
  report(overlays.map((o) => [o.name, () => verdict(ownAnswer(o), () => answers[o.name]!)]));
}

/** Compares every kustomization below a directory. One that is refused by name is not given to kubectl. */
function compareFolders(top: string): void {
  const stat = (path: string): fs.Stats | undefined =>
    fs.existsSync(path) ? fs.statSync(path) : undefined;
  const disk = {
    files: { realPath: (path: string) => fs.realpathSync(path) },
    readFile: (path: string) =>
      stat(path)?.isFile() ? fromBytes(fs.readFileSync(path)) : undefined,
    listFiles: (path: string) => (stat(path)?.isDirectory() ? fs.readdirSync(path) : undefined),
  };
  const folders = filesBelow(top)
    .filter((path) => /(?:^|\/)kustomization\.ya?ml$/.test(path))
    .map((path) => fs.realpathSync(join(top, dirname(path))));
  report(folders.map((f) => [f, () => verdict(answerFrom(disk, f), () => realAnswer(f))]));
}

const [mode, first = '', last = first] = process.argv.slice(2);
if (mode === 'record') record();
else if (mode === 'folders') compareFolders(first);
else if (mode === 'random') {
  const overlays = seeds(Number(first), Number(last));
  report(overlays.map((o) => [o.name, () => verdict(ownAnswer(o), () => realAnswerTo(o))]));
} else console.log(USAGE);
