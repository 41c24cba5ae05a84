// Compares `helm template` of a real Helm and of the built command line: node e2e/recordings/helm/compare.mjs HELM CHART…
// Each chart is rendered with its defaults, and with each file in its folder `ci`.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

const [helm, ...charts] = process.argv.slice(2);
const KUBARIUM = join(import.meta.dirname, '../../../dist/node/kubarium.js');
const END = '=== exit ';
const run = (cwd, program, args) =>
  spawnSync(program, args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 30 });
const errorOf = (text) => (/^Error: .*/ms.exec(text)?.[0] ?? '').split('\n').sort().join('\n');

/** A line that differs between two runs of Helm is random, and only its key counts. */
function verdict(own, ask) {
  const first = ask();
  if (own.err.includes('Error: not modelled')) return `refused: ${errorOf(own.err).trim()}`;
  if (errorOf(first.stderr) !== errorOf(own.err)) return `DIFFERENT\n${first.stderr}\n${own.err}`;
  if (first.stdout === own.out) return first.status === 0 ? 'equal' : 'equal error';
  const [a, b, ours] = [first.stdout, ask().stdout, own.out].map((text) => text.split('\n'));
  const key = (line) => line?.split(':')[0];
  const at = a.findIndex((line, i) =>
    line === b[i] ? line !== ours[i] : key(line) !== key(ours[i]),
  );
  return at < 0 && a.length === ours.length
    ? 'equal but for random values'
    : `DIFFERENT at line ${at + 1}\n${a[at]}\n${ours[at]}`;
}

for (const chart of charts) {
  const files = existsSync(join(chart, 'ci')) ? readdirSync(join(chart, 'ci')) : [];
  const variants = [
    [],
    ...files.filter((name) => name.endsWith('.yaml')).map((name) => ['-f', `ci/${name}`]),
  ];
  const script = variants.map(
    (flags) => `helm template r . ${flags.join(' ')}; echo ${END}; echo ${END} >&2`,
  );
  const { stdout, stderr } = run(chart, process.execPath, [
    KUBARIUM,
    'shell',
    '-c',
    script.join('\n'),
  ]);
  const [outs, errs] = [stdout, stderr].map((text) => text.split(`${END.trim()}\n`));
  for (const [i, flags] of variants.entries()) {
    const ask = () => run(chart, resolve(helm), ['template', 'r', '.', ...flags]);
    const text = verdict({ out: outs[i] ?? '', err: errs[i] ?? '' }, ask);
    if (text.startsWith('DIFFERENT')) process.exitCode = 1;
    console.log(`${[chart, ...flags].join(' ')}: ${text}`);
  }
}
