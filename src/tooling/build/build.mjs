// Builds dist/page and dist/node, each only when a source is newer than it.
import { spawnSync } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const SOURCES = [
  'src',
  'public',
  'index.html',
  'vite.config.ts',
  'package.json',
  'package-lock.json',
  // The manual links to these.
  'e2e/examples',
  'e2e/pictures',
  'e2e/recipes',
  ...['e2e/recordings', 'e2e/tools'].flatMap((group) =>
    readdirSync(join(ROOT, group), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => `${group}/${name}/README.md`),
  ),
];

/** Returns the time of the last change at or below a path, deletions included; 0 if it is missing. */
function lastChange(path) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.mtimeMs ?? 0;
  return Math.max(stats.mtimeMs, ...readdirSync(path).map((f) => lastChange(join(path, f))));
}

const sourcesChanged = Math.max(...SOURCES.map((s) => lastChange(join(ROOT, s))));

/** Vite's bundler has no binary for other versions, and its own message does not say so. */
function checkNode() {
  const [major, minor] = process.versions.node.split('.').map(Number);
  if ((major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22) return;
  console.error(
    `Building needs Node 20 from 20.19, or 22.12 and newer; this is ${process.version}.`,
  );
  process.exit(1);
}

/** Runs a script without a shell. Its output goes to stderr, because `npm pack --json` uses stdout. */
function run(script, ...args) {
  const options = { cwd: ROOT, stdio: ['ignore', 2, 2] };
  const { status } = spawnSync(process.execPath, [join(ROOT, script), ...args], options);
  if (status !== 0) process.exit(status ?? 1);
}

function buildIfStale(output, ...flags) {
  if (lastChange(join(ROOT, output)) > sourcesChanged) return;
  checkNode();
  run('src/tooling/build/checkBundler.mjs');
  run('node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn', ...flags);
}

buildIfStale('dist/page/index.html');
buildIfStale('dist/node/kubarium.js', '--ssr');
