import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { WATCHED } from '../../../clients/cli/view/resources.ts';
import { BROKEN_APPS } from '../../../tooling/testing/brokenApps.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { MemorySource } from '../../../tooling/testing/MemorySource.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { Diagnosis } from './Diagnosis.ts';
import { REPORTED } from './isProven.ts';
import { RULES } from './rules.ts';
import { plainProblem } from './wording.ts';
import { REQUEST_APPS } from '../../../tooling/testing/requestApps.ts';

it('has a case and a row in the manual for each rule', () => {
  const ids = RULES.map((rule) => rule.id);
  const manual = readFileSync(new URL('../../../docs/problems.md', import.meta.url), 'utf8');
  expect(new Set(BROKEN_APPS.map((app) => app.id))).toEqual(new Set(ids));
  expect([...manual.matchAll(/^\| `([a-z-]+)` \|/gm)].map((row) => row[1])).toEqual(ids);
});

/** What objects alone show of the cases that need sockets, containers or observed calls. */
const WITHOUT_INTERNALS: Readonly<Record<string, readonly string[]>> = {
  'target-port-closed': [],
  'listens-on-loopback': [],
  'env-outdated': [],
  'pod-address': [],
  'login-fails': [],
  'controller-loops': [],
  'hpa-overridden': [],
  overloaded: [],
  'access-denied': [],
  'policy-drops-call: the API server': [],
  'disk-full': [],
  'data-outside-claim': [],
  'data-locked': [],
  'ingress-no-rule': [],
  ...Object.fromEntries(REQUEST_APPS.map(({ id }) => [id, []])),
  'service-drops-call: another proxy': [],
  // Roles, definitions and webhook configurations are not watched.
  'crd-name-conflict': [],
  'webhook-fails': [],
  'finalizer-holds: without a controller': [],
  // A real load balancer has minutes to answer.
  'load-balancer-no-address': [],
  'readiness-fails: a gate': [],
  'policy-drops-dns': ['container-crashes', 'policy-drops-dns'],
  'name-not-resolved: nginx exits': ['container-crashes', 'name-not-resolved'],
  'name-not-resolved: an init container waits': [],
};

/** In a real cluster these quote a component, or do not claim that a policy is enforced. */
const IN_OTHER_WORDS = new Set(['image-not-found', 'policy-drops-call']);

/** What is still true of a fault when the rest may not be read. */
const VAGUER: Readonly<Record<string, string>> = {
  'selector-other-namespace': 'selector-matches-nothing',
};

const CASES = BROKEN_APPS.map(
  (app) => [[app.id, app.variant ?? []].flat().join(': '), app] as const,
);

// `takeRemedy.slow.test.ts` presses the button of each case.
it.each(CASES)('finds only %s', async (name, app) => {
  const { id, object, sentence } = app;
  const lab = new DiagnosisLab();
  await lab.break(app);
  const findings = lab.findings();
  expect(findings.map(plainProblem)).toEqual([{ id, object, sentence }]);
  expect(new Diagnosis(sourceOf(lab.driver.run.cluster)).findings()).toEqual(findings);

  const api = new MemorySource(sourceOf(lab.driver.run.cluster));
  await lab.run(Math.min(25, 1.5 * app.seconds), 1);
  api.watch();
  const fromApi = new Diagnosis(api).findings();
  const fewer = WITHOUT_INTERNALS[name] ?? WITHOUT_INTERNALS[id];
  if (fewer) expect(fromApi.map((f) => f.id)).toEqual(fewer);
  else if (IN_OTHER_WORDS.has(id)) expect(fromApi).toMatchObject([{ id, object }]);
  else expect(fromApi.map(plainProblem)).toEqual(lab.findings().map(plainProblem));
  // What may not be read may hide a problem or its cause, but is never the fault.
  const sample = WATCHED.filter(
    ({ kind }, index) =>
      app.manifest.includes(`kind: ${kind}`) || (index + BROKEN_APPS.indexOf(app)) % 8 === 0,
  );
  for (const { kind } of sweep(WATCHED, sample)) {
    const source = new MemorySource(sourceOf(lab.driver.run.cluster), [kind]);
    const others = new Diagnosis(source)
      .findings()
      .filter((f) => f.id !== id && f.id !== VAGUER[id] && !REPORTED.has(f.id));
    expect([kind, others.map(plainProblem)]).toEqual([kind, []]);
  }
  const shown = lab.seen.map((all) => all.map((f) => f.id).join());
  expect(shown.filter((ids, i) => ids !== shown[i - 1])).toEqual(['', id]);

  const { says, button } = findings[0]!;
  expect(says.ko).toMatch(/^[^[]*\*\*[^[]+\*\*[^[]*$/);
  expect(says.ko + button.ko).toMatch(/^[^[]*니다[^[]*[가-힣]$/);
});
