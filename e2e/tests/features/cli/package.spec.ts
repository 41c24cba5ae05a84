import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/guardedTest.ts';
import { brokenLinks } from '../../../../src/tooling/testing/markdownLinks.ts';
import { ClusterPanel } from '../../fixtures/ClusterPanel.ts';

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const SOURCES = [
  'src',
  'e2e',
  'public',
  'index.html',
  'vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  '.gitattributes',
  '.gitignore',
  'LICENSE',
  'README.md',
];
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  version: string;
};
const BIN = join('node_modules', '.bin', 'kubarium');

/** Returns the `npm install` command in the manual that has this placeholder, with a value for it. */
function documentedInstall(placeholder: string, value: string): string {
  const manual = readFileSync(join(ROOT, 'src/docs/command-line.md'), 'utf8');
  const commands = manual.match(/(?<=`)npm install [^`]+/g) ?? [];
  const command = commands.find((line) => line.includes(placeholder));
  if (!command) throw new Error(`the manual installs nothing from ${placeholder}`);
  return command.replace(placeholder, value);
}

/** `CI` keeps the browser closed. npm's own variable would lead child processes to this project. */
const env = {
  ...process.env,
  CI: '1',
  npm_config_local_prefix: undefined,
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
};

let scratch: string;
/** The empty folder of a user. */
let project: string;

test.beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), 'kubarium-package-'));
  project = join(scratch, 'my project');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
});
test.afterEach(() => rmSync(scratch, { recursive: true }));

/** Runs a command line, checks its exit code and returns its standard output. */
function sh(line: string, { cwd = project, input = '', code = 0 } = {}): string {
  const { status, stdout, stderr } = spawnSync(line, {
    shell: true,
    cwd,
    env,
    input,
    encoding: 'utf8',
    timeout: 600_000,
  });
  expect(status, `${line}\n${stdout}${stderr}`).toBe(code);
  return stdout;
}

/** Opens the installed page; its cluster must have the state of the installed library's. */
async function expectPage(page: Page): Promise<void> {
  const script = `const c = await (await import('kubarium')).createCluster(); await c.advance('20s'); console.log(await c.hash())`;
  const hash = sh('node --input-type=module', { input: script }).trim();
  const program = 'node_modules/kubarium/dist/node/kubarium.js';
  const server = spawn(process.execPath, [program, '--port', '0'], { cwd: project, env });
  try {
    const [address] = /http\S+/.exec(String(await once(server.stdout, 'data')))!;
    await page.goto(`${address}?paused=1#wait=20s`);
    await expect(new ClusterPanel(page).node('worker-3')).toBeVisible();
    expect(await page.evaluate(() => window.kubarium.ready.then(window.kubarium.hash))).toBe(hash);
    await page.getByRole('button', { name: 'Help' }).click();
    await expect(page.getByRole('dialog')).toContainText(`Version ${version}`);
    await page.goto(`${address}docs`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Kubarium manual');
    await page.close();
  } finally {
    server.kill();
  }
}

async function expectWorkingPackage(page: Page): Promise<void> {
  expect(
    readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.')),
  ).toEqual(['kubarium']);
  cpSync(join(ROOT, 'e2e/examples'), project, { recursive: true });
  cpSync(join(ROOT, 'src/course/scenarios/templates'), project, { recursive: true });
  expect(sh('npx --no kubarium run deployment.yaml')).toContain('3/3 available');
  const input = 'kubectl apply -f nginx.yaml\nwait 30s\nkubectl get pods\n';
  expect(sh(`${BIN} shell`, { input })).toMatch(/nginx +1\/1 +Running/);
  sh('node --test rollout.test.mjs');
  await expectPage(page);
}

test('the tarball has page, run, shell, library, types and licences', async ({ page }) => {
  // The tests run against the last build, so `prepare` must not replace it.
  sh(`npm pack --ignore-scripts --pack-destination "${project}"`, { cwd: ROOT });
  sh(documentedInstall('VERSION', version));
  await expectWorkingPackage(page);
  expect(sh(`${BIN} --version`)).toBe(`${version}\n`);
  expect(brokenLinks(join(project, 'node_modules/kubarium'))).toEqual([]);

  const report: unknown = JSON.parse(
    sh(`${BIN} run crash.yaml --for 1m --seed 2 --nodes 1 -o json`, { code: 1 }),
  );
  expect(report).toMatchObject({
    ok: false,
    workloads: [{ key: 'Pod/default/crash', available: false }],
  });
  for (const args of ['run missing.yaml', '--port x', 'nothing']) sh(`${BIN} ${args}`, { code: 2 });

  symlinkSync(join(ROOT, 'node_modules/vitest'), join(project, 'node_modules/vitest'), 'junction');
  sh('node node_modules/vitest/vitest.mjs run operator');
  sh(
    `"${ROOT}node_modules/.bin/tsc" --noEmit --strict --skipLibCheck --module nodenext operator.test.mts`,
  );

  const licences = (build: string) =>
    readFileSync(join(project, 'node_modules/kubarium/dist', build, 'licenses.txt'), 'utf8');
  for (const name of ['react', 'pretendard', 'unbash'])
    expect(licences('page')).toContain(`===== ${name} `);
  for (const included of ['DOMPurify', 'codicon.ttf']) expect(licences('page')).toContain(included);
  for (const build of ['page', 'node'])
    expect(licences(build)).toMatch(/===== Credits =====[^]*The etcd Authors \| Apache-2.0/);
  expect(licences('node')).toMatch(/Copyright 2008 Google[^]*===== yaml /);
});

test('a Git URL is built when it is installed @release', async ({ page }) => {
  test.skip(spawnSync('git', ['--version']).status !== 0, 'not installed: git');
  test.slow();
  const repository = join(scratch, 'repository');
  for (const name of SOURCES) cpSync(join(ROOT, name), join(repository, name), { recursive: true });
  const git = 'git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false';
  sh(`git init -q && git add . && ${git} commit -qm sources`, { cwd: repository });
  sh(documentedInstall('https://HOST/OWNER/kubarium.git', pathToFileURL(repository).href));
  await expectWorkingPackage(page);
});
