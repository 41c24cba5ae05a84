// Asks a real Helm and stores its answers: node e2e/recordings/helm/record.mjs HELM [FILE SEED EXPRESSIONS CHARTS]
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { brokenYaml, randomCharts, randomExpressions, SET, VALUES } from './generate.mjs';

const HERE = import.meta.dirname;
const [helm, file = join(HERE, 'answers.json.gz'), ...numbers] = process.argv.slice(2);
const [seed = 1, expressionCount = 2000, chartCount = 90] = numbers.map(Number);
const KUBARIUM = process.env.KUBARIUM ?? join(HERE, '../../../dist/node/kubarium.js');
const CHART = 'apiVersion: v2\nname: c\nversion: 0.1.0\n';
const written = (name) => readFileSync(join(HERE, name), 'utf8');

/** Runs commands in a new folder with the files. The folder is called /root in the answers. */
function run(files, commands, variables = {}) {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'helm-')));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const env = {
    PATH: `${dirname(resolve(helm))}:${process.env.PATH}`,
    HOME: cwd,
    TZ: 'UTC',
    ...variables,
  };
  const answers = commands.map((command) => {
    const { stdout, stderr, status } = spawnSync('bash', ['-c', command], {
      cwd,
      env,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    });
    const [out, err] = [stdout, stderr].map((text) => text.replaceAll(cwd, '/root'));
    return { command, out, err, code: status };
  });
  rmSync(cwd, { recursive: true });
  return answers;
}

/** Helm starts twice: `lint` gives the error of each expression, and one chart the text of the others. */
function askExpressions(sources) {
  const charts = sources.flatMap((source, i) => [
    [`e${i}/Chart.yaml`, `${CHART}icon: https://example.com\n`],
    [`e${i}/values.yaml`, VALUES],
    [`e${i}/templates/NOTES.txt`, source],
  ]);
  const [linted] = run(Object.fromEntries(charts), [`helm lint --set ${SET} e*`]);
  if (!/chart\(s\) linted/.test(linted.out + linted.err))
    throw new Error(linted.err.slice(0, 2000));
  const failures = linted.out.matchAll(
    /^==> Linting e(\d+)\n\[ERROR\] templates\/: (.*?)\n\n(?===> |$(?!\n))/gms,
  );
  const answers = sources.map((source) => ({ source }));
  for (const [, i, error] of failures) answers[i].error = error;
  const valid = [...answers.keys()].filter((i) => !answers[i].error);
  const lines = valid.map(
    (
      i,
    ) => `{{ $_ := set $ "Values" (deepCopy $values) }}{{ $_ := set $ "Release" (deepCopy $release) }}
e${i}: "{{ include "c/templates/_${i}" $ | replace "<no value>" "" | b64enc }}"`,
  );
  const release =
    '(dict "Name" "test-release" "Revision" 0 "IsInstall" false) | mergeOverwrite .Release';
  const files = {
    'c/Chart.yaml': CHART,
    'c/values.yaml': VALUES,
    'c/templates/all.yaml': `{{ $values := .Values }}{{ $release := ${release} }}${lines.join('')}`,
    ...Object.fromEntries(valid.map((i) => [`c/templates/_${i}`, sources[i]])),
  };
  const [{ out, err, code }] = run(files, [`helm template c --set ${SET}`]);
  if (code !== 0) throw new Error(err);
  for (const [, i, text] of out.matchAll(/^e(\d+): "(.*)"$/gm))
    answers[i].text = Buffer.from(text, 'base64').toString();
  return answers;
}

/** Runs commands against a new cluster of `kubarium serve`. */
async function runOnCluster(files, commands) {
  const home = mkdtempSync(join(tmpdir(), 'helm-cluster-'));
  const server = spawn(
    process.execPath,
    [KUBARIUM, 'serve', '--nodes=1', '--port=0', '--speed=5'],
    {
      env: { ...process.env, KUBARIUM_HOME: home },
    },
  );
  const closed = new Promise((done) => server.on('close', done));
  try {
    const KUBECONFIG = await new Promise((done, fail) => {
      const read = (text) => {
        const path = /KUBECONFIG=["']?([^\s"']+)/.exec(text)?.[1];
        if (path) done(path);
      };
      server.stdout.on('data', read);
      server.stderr.on('data', read);
      server.on('close', () => fail(new Error(`${KUBARIUM} did not start; run npm run build`)));
    });
    return run(files, commands, { KUBECONFIG });
  } finally {
    server.kill();
    await closed;
    rmSync(home, { recursive: true });
  }
}

function writtenCharts(source) {
  return written(source)
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [body, ...commands] = section.split(/^\$ /m);
      const [name, ...parts] = body.split(/^== /m);
      const files = Object.fromEntries(parts.map((part) => part.split(/\n(.*)/s, 2)));
      return {
        name: name.trim(),
        files: { 'c/Chart.yaml': CHART, ...files },
        commands: commands.map((command) => command.trim()),
      };
    });
}

const sources = written('expressions.txt')
  .trim()
  .split('\n')
  .map((line) => line.replaceAll('⏎', '\n'));
const answers = {
  version: run({}, ['helm version --short'])[0].out.trim(),
  base: { 'Chart.yaml': CHART, 'values.yaml': VALUES },
  set: SET,
  expressions: askExpressions([
    ...new Set([
      ...sources,
      ...randomExpressions(seed, expressionCount),
      ...brokenYaml(seed, expressionCount / 10),
    ]),
  ]),
  charts: [...writtenCharts('charts.txt'), ...randomCharts(seed, chartCount)].map(
    ({ name, files, commands }) => ({ name, files, steps: run(files, commands) }),
  ),
};
for (const { name, files, commands } of writtenCharts('releases.txt'))
  answers.charts.push({ name, files, steps: await runOnCluster(files, commands) });
writeFileSync(file, gzipSync(JSON.stringify(answers), { level: 9 }));
