// Reads the test runners' reports in test-results. Prints the time of each folder and of the slowest
// files, why tests were skipped, the tests that failed with what their page showed, and last
// "N passed, N failed, N skipped".
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const SLOWEST = 20;
/** How much of a page is printed, in characters. */
const SHOWN = 3000;
const folder = process.env.KUBARIUM_REPORT ?? 'test-results';
/** The page and the features are large, so their subfolders are listed. Windows has other slashes. */
const FOLDER = /^(src.app|src|e2e.tests.features|e2e.tests)([/\\][^/\\.]+(?=[/\\]))?/;
const PLAYWRIGHT = { expected: 'passed', skipped: 'skipped' };

/** Returns the tests of Vitest's report. A file's time includes its hooks. */
function unitTests(report) {
  return report.testResults.flatMap(({ name, status, startTime, endTime, assertionResults }) => {
    const file = relative('.', name);
    const tests = assertionResults.map((t) => ({
      file,
      title: t.fullName,
      status: t.status === 'passed' || t.status === 'failed' ? t.status : 'skipped',
      reason: t.meta?.skipReason,
      ms: (endTime - startTime) / assertionResults.length,
    }));
    const failedOutside = status === 'failed' && !tests.some((t) => t.status === 'failed');
    return failedOutside
      ? [...tests, { file, title: 'its import or hooks', status, ms: 0 }]
      : tests;
  });
}

/** Returns a failed test's page as a line of text, because CI keeps the output but no files. */
function shownPage(results) {
  const { path } =
    results.flatMap((r) => r.attachments).find(({ name }) => name === 'error-context') ?? {};
  if (!path || !existsSync(path)) return undefined;
  return /```yaml\n([^]*?)```/
    .exec(readFileSync(path, 'utf8'))?.[1]
    .replaceAll(/ \[(ref|cursor)=\w+\]/g, '')
    .replaceAll(/^ *- generic:?\n/gm, '')
    .replaceAll(/\s+/g, ' ')
    .slice(0, SHOWN);
}

/** Returns the tests of Playwright's report, or of one of its suites. */
function browserTests({ suites = [], specs = [] }) {
  const own = specs.flatMap(({ file, title, tests }) =>
    tests.map((t) => ({
      file: join('e2e', file),
      title,
      status: PLAYWRIGHT[t.status] ?? 'failed',
      reason: t.annotations.find(({ type }) => type === 'skip')?.description,
      page: shownPage(t.results),
      ms: t.results.reduce((sum, r) => sum + r.duration, 0),
    })),
  );
  return [...own, ...suites.flatMap(browserTests)];
}

const tests = readdirSync(folder)
  .filter((f) => f.endsWith('.json'))
  .map((f) => JSON.parse(readFileSync(join(folder, f), 'utf8')))
  .flatMap((report) => ('testResults' in report ? unitTests(report) : browserTests(report)));

/** Prints the total time of the tests in each group, the longest first. */
function printTimes(heading, groupOf, count = Infinity) {
  const times = new Map();
  for (const { file, ms } of tests) times.set(groupOf(file), (times.get(groupOf(file)) ?? 0) + ms);
  console.log(heading);
  for (const [group, ms] of [...times].sort((a, b) => b[1] - a[1]).slice(0, count))
    console.log(`${(ms / 1000).toFixed(0).padStart(5)} s  ${group}`);
}

printTimes('The folders, of which several run at once:', (file) => FOLDER.exec(file)?.[0] ?? file);
printTimes(`The ${SLOWEST} slowest files:`, (file) => file, SLOWEST);

// The runners also skip tests by themselves, after a failed hook or with a filter.
const skips = new Map();
for (const { status, file, reason = 'not run' } of tests) {
  const line = `${file}: ${reason}`;
  if (status === 'skipped') skips.set(line, (skips.get(line) ?? 0) + 1);
}
for (const [line, count] of skips) console.log(`skipped ${count} in ${line}`);

for (const { file, title, page } of tests.filter(({ status }) => status === 'failed')) {
  console.log(`failed: ${file}: ${title}`);
  if (page) console.log(`  The page showed: ${page}`);
}

const [passed, failed, skipped] = ['passed', 'failed', 'skipped'].map(
  (status) => tests.filter((t) => t.status === status).length,
);
console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
