// Runs the manual's code blocks as printed. A new block must run here, or be listed in NOT_RUN.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test as commandTest } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { PROJECT, readManual } from '../../../../src/tooling/build/manual/readManual.ts';

const PROGRAM = join(PROJECT, 'dist/node/kubarium.js');

/** The page, the beginning of a block ('' for all of them), and the reason. */
const NOT_RUN = [
  ['command-line', 'kubarium run FILE', 'a synopsis'],
  ['command-line', 'kubarium shell [', 'a synopsis'],
  ['command-line', 'k8s/api.yaml', 'sample output'],
  ['command-line', 'kubarium run --strict', "needs the reader's project and kubectl"],
  ['containers', 'metadata:', 'a part of a manifest'],
  ['embeds', '', 'HTML for another site; embed.spec.ts opens the lecture notes'],
  ['hosting', '', 'would replace the build that is being tested'],
  ['large', 'kubectl exec', 'needs the 5,000-node cluster, which the command line does not have'],
  ['nodes', 'start:', 'a part of a lesson'],
  ['problems', 'await cluster', "shows the result for the reader's application"],
  ['real-cluster', 'kubarium view [', 'a synopsis'],
  ['serve', '', 'needs a running server and real clients'],
  ['writing-courses', '', 'read by checkCourse.test.ts'],
  ['writing-experiments', '', 'run by example.slow.test.ts'],
  ['writing-lectures', '', 'played by builtInLectures.slow.test.ts'],
  ['writing-lessons', '', 'solved by Attempt.slow.test.ts'],
] as const;

/** Each block of kubeadm.md starts with a new cluster. */
const KUBEADM_SCENARIOS = ['spare', 'bare', 'old', 'spare'];

const ALL = readManual().flatMap(({ name, file, tokens }) =>
  tokens
    .filter(({ type }) => type === 'fence' || type === 'code_block')
    .map(({ info, content }) => ({ name, file: basename(file), language: info, content })),
);

type Block = (typeof ALL)[number];

const isListed = (block: Block, [name, start]: (typeof NOT_RUN)[number]): boolean =>
  block.name === name && block.content.startsWith(start);

const BLOCKS = ALL.filter((block) => !NOT_RUN.some((entry) => isListed(block, entry)));
const claimed = new Set<Block>();

function claim(matches: (block: Block) => boolean): readonly Block[] {
  const blocks = BLOCKS.filter(matches);
  for (const block of blocks) claimed.add(block);
  return blocks;
}

/** Runs a script in the test's folder, which is inside the package, and returns its output. */
function run([command, ...options]: readonly string[], input: string, exitCode = 0): string {
  const cwd = commandTest.info().outputDir;
  mkdirSync(cwd, { recursive: true });
  const { status, stdout, stderr } = spawnSync(command!, options, { cwd, input, encoding: 'utf8' });
  expect(status, `${input}\n${stdout}${stderr}`).toBe(exitCode);
  return stdout + stderr;
}

/** Stops at the first failure, also on a node. A comment after a command quotes its output. */
function runInCluster(blocks: readonly Block[], scenario = 'mixed'): void {
  const script = blocks
    .map(({ language, content }) =>
      language === 'yaml' ? `kubectl apply -f - <<'END'\n${content}END\n` : content,
    )
    .join('')
    .replaceAll(/^ssh \S+$/gm, '$&\nset -e')
    .replace('# x509', '|| true $&');
  const output = run(
    [process.execPath, PROGRAM, 'shell', '--scenario', scenario],
    `set -e\n${script}echo reached the end\n`,
  );
  expect(output).toContain('reached the end');
  for (const [, quoted] of script.matchAll(/ # (.*)/g)) expect(output).toContain(quoted);
}

const tagOf = (file: string) => (file.endsWith('.ko.md') ? ['@release'] : []);

const inCluster = claim(({ language }) => language === 'sh' || language === 'yaml');
for (const file of new Set(inCluster.map((block) => block.file))) {
  commandTest(`the commands and manifests of ${file} run in order`, { tag: tagOf(file) }, () => {
    const blocks = inCluster.filter((block) => block.file === file);
    if (file !== 'kubeadm.md') return runInCluster(blocks);
    blocks.forEach((block, at) => runInCluster([block], KUBEADM_SCENARIOS[at]));
  });
}

for (const { content } of claim((block) => /^(\$ )?kubarium /.test(block.content))) {
  const [firstLine = '', ...printed] = content.split('\n');
  commandTest(`the command line runs ${firstLine}`, () => {
    commandTest.skip(process.platform === 'win32', 'needs a POSIX shell');
    cpSync(join(PROJECT, 'src/course/scenarios/templates'), commandTest.info().outputDir, {
      recursive: true,
    });
    writeFileSync(
      commandTest.info().outputPath('compose.yaml'),
      'services: { web: { image: nginx } }',
    );
    const alias = `kubarium() { "${process.execPath}" "${PROGRAM}" "$@"; }\n`;
    if (!firstLine.startsWith('$')) return void run(['sh', '-e'], alias + content);
    const output = run(['sh'], alias + firstLine.slice(2), content.includes('FAIL') ? 1 : 0);
    for (const line of printed) expect(output).toContain(line.replace('…', ''));
  });
}

for (const { content } of claim(({ name }) => name === 'library')) {
  commandTest('the example of the library runs', () => {
    expect(run([process.execPath, '--input-type=module'], content)).toContain('Running');
  });
}

for (const { file, content } of claim(({ name }) => name === 'page')) {
  test(
    `the script of ${file} runs in the browser console`,
    { tag: tagOf(file) },
    async ({ page }) => {
      await page.goto('/?paused=1');
      await page.waitForFunction(() => 'kubarium' in window);
      await page.evaluate(`(async () => {${content}})()`);
      await expect(page.locator('li[data-id^="Pod/default/web"]')).toHaveCount(1);
    },
  );
}

const [steps] = claim(({ content }) => content.startsWith('#template='));
const [nodes] = claim(({ content }) => content.startsWith('name='));
test('the setup link runs on the described nodes', async ({ page }) => {
  await page.goto(`/?paused=1&nodes=${nodes!.content.trim()}${steps!.content.trim()}`);
  await expect(page.locator('[data-id="Node/big"]').first()).toBeVisible();
  await expect(page.locator('li[data-id^="Pod/default/web"]')).toHaveCount(5);
});

commandTest('every block runs or is listed with a reason', () => {
  expect(BLOCKS.filter((block) => !claimed.has(block))).toEqual([]);
  expect(NOT_RUN.filter((entry) => !ALL.some((block) => isListed(block, entry)))).toEqual([]);
});
