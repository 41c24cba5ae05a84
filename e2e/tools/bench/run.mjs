// Builds the bench, fetches and bundles what it is measured against, and runs it.
import { execFileSync, execSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { byTurns, parseFigures, runBoth } from './byTurns.mjs';

const HERE = import.meta.dirname;
const ROOT = join(HERE, '../../..');
const asked = process.argv.slice(2);
/** Figures of the page that this script measures in both builds. */
const BY_TURNS = ['frame', 'packets', 'why-page', 'paint', 'calls'];
/** Figures of the page, measured in a browser. */
const SHORT = [
  ...BY_TURNS,
  'answers',
  'article-link',
  'load',
  'classroom',
  'class-links',
  'course',
  'draft',
  'editor',
  'next',
  'plain-url',
  'rest',
  'experiments',
  'reload',
  'scenes',
  'slides',
  'lecture',
  'stream',
  'users',
  'race',
  'policy-page',
  'application-page',
  'time-frame',
  'time-return',
  'thumbnail',
];
/** The others take 2 GB, ten minutes, an hour or a real API server, and run only when they are named. */
const PAGE = [...SHORT, 'large-page', 'memory-max', 'memory-hour', 'view'];
/** Figures of the built page's files. */
const BUILT = 'size';
const run = (command, cwd) => execSync(command, { cwd, stdio: ['ignore', 'ignore', 'inherit'] });

run('npx vite build --ssr --logLevel warn', ROOT);
if (asked.length === 0 || asked.some((id) => id.startsWith('bringup'))) {
  if (!existsSync(join(HERE, 'node_modules'))) run('npm ci --no-audit --no-fund', HERE);
  run('npx vite build --config e2e/tools/bench/vite.config.js --logLevel warn', ROOT);
}
if (asked.length === 0 || asked.some((id) => id === BUILT || PAGE.includes(id))) {
  run('npx vite build --logLevel warn', ROOT);
}
const engine = asked.filter((id) => !PAGE.includes(id));
const bench = join(ROOT, 'dist/node/bench.js');
// 150,000 Pods do not fit into Node's default heap.
const flags = ['--expose-gc', '--max-old-space-size=12000'];
const other = process.env.KUBARIUM_BUILD;
if (other && asked.length > 0) {
  for (const id of engine) {
    // `request` runs this build's benchmark on each build's library, because older releases lack it.
    const argumentsFor = (build) =>
      id === 'request' ? [bench, 'request-of', build] : [join(build, 'dist/node/bench.js'), id];
    const commands = [resolve(other), ROOT].map((build) => [
      process.execPath,
      ...flags,
      ...argumentsFor(build),
    ]);
    await byTurns(() => runBoth(commands, ROOT));
  }
} else if (asked.length === 0 || engine.length > 0) {
  execFileSync(process.execPath, [...flags, bench, ...engine], { cwd: ROOT, stdio: 'inherit' });
}
const page = asked.length === 0 ? SHORT : asked.filter((id) => PAGE.includes(id));
// The other figures of the page alternate between the builds themselves.
const compared = other ? page.filter((id) => BY_TURNS.includes(id)) : [];
for (const id of compared)
  await byTurns(() => ['other', 'own'].map((turn) => parseFigures(measurePage([id], turn))));
const rest = page.filter((id) => !compared.includes(id));
if (rest.length > 0) process.stdout.write(measurePage(rest, 'own'));

function measurePage(ids, turn) {
  const figures = join(tmpdir(), `kubarium-figures-${process.pid}`);
  const env = { ...process.env, KUBARIUM_FIGURES: figures, KUBARIUM_TURN: turn };
  const grep = ids.map((id) => `(^| )${id}( |$)`).join('|');
  const args = ['playwright', 'test', '-c', 'e2e/tools/bench/page.config.ts', '-g', grep];
  // Standard output is for figures; the runner's report names a measurement that failed.
  execFileSync('npx', args, { cwd: ROOT, env, stdio: ['ignore', process.stderr, 'inherit'] });
  const text = readFileSync(figures, 'utf8');
  rmSync(figures);
  return text;
}
