import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { BROKEN_APPS } from '../../../testing/brokenApps.ts';
import { DiagnosisLab } from '../../../testing/DiagnosisLab.ts';
import { MemorySource } from '../../../testing/MemorySource.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { Diagnosis } from './Diagnosis.ts';
import { RULES } from './rules.ts';
import { plainProblem } from './wording.ts';

it('has a case and a row in the manual for each rule', () => {
  const ids = RULES.map((rule) => rule.id);
  const manual = readFileSync(new URL('../../../docs/problems.md', import.meta.url), 'utf8');
  expect([...new Set(BROKEN_APPS.map((app) => app.id))]).toEqual(ids);
  expect([...manual.matchAll(/^\| `([a-z-]+)` \|/gm)].map((row) => row[1])).toEqual(ids);
});

/** Problems that only sockets, containers or observed calls show. */
const NEED_INTERNALS = new Set([
  'target-port-closed',
  'listens-on-loopback',
  'env-outdated',
  'policy-drops-dns',
  'policy-drops-call',
  'ingress-no-rule',
]);

const CASES = BROKEN_APPS.map(
  (app) => [[app.id, app.variant ?? []].flat().join(': '), app] as const,
);

// `takeRemedy.slow.test.ts` presses the button of each case.
it.each(CASES)('finds only %s', async (_, app) => {
  const { id, object, sentence } = app;
  const lab = new DiagnosisLab();
  await lab.break(app);
  const findings = lab.findings();
  expect(findings.map(plainProblem)).toEqual([{ id, object, sentence }]);
  expect(new Diagnosis(sourceOf(lab.driver.run.cluster)).findings()).toEqual(findings);

  const api = new MemorySource(sourceOf(lab.driver.run.cluster));
  await lab.run(Math.min(25, 1.5 * app.seconds), 1);
  api.watch();
  const fromApi = new Diagnosis(api).findings().map(plainProblem);
  expect(fromApi).toEqual(NEED_INTERNALS.has(id) ? [] : lab.findings().map(plainProblem));
  const shown = lab.seen.map((all) => all.map((f) => f.id).join());
  expect(shown.filter((ids, i) => ids !== shown[i - 1])).toEqual(['', id]);

  const { says, button } = findings[0]!;
  expect(says.ko).toMatch(/^[^[]*\*\*[^[]+\*\*[^[]*$/);
  expect(says.ko + button.ko).toMatch(/^[^[]*니다[^[]*[가-힣]$/);
});
