import { expect, test } from 'vitest';
import { SimulatedServer } from '../../../tooling/testing/golden/SimulatedServer.ts';
import { kubectl } from '../../../clients/kubectl/kubectl.ts';
import { forgetKinds } from '../../../clients/kubectl/resources/customKinds.ts';

const DEFINITION = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crontabs.stable.example.com}
spec:
  group: stable.example.com
  scope: Namespaced
  names: {plural: crontabs, singular: crontab, kind: CronTab, shortNames: [ct]}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              cronSpec: {type: string}
              replicas: {type: integer, default: 1, minimum: 1}
    additionalPrinterColumns:
    - {name: Spec, type: string, jsonPath: .spec.cronSpec}
    - {name: Replicas, type: integer, jsonPath: .spec.replicas}
`;

const OBJECT = `
apiVersion: stable.example.com/v1
kind: CronTab
metadata: {name: mine}
spec: {cronSpec: "* * * * */5"}
`;

const NAMESPACE = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } };

/** Returns a kubectl runner that resolves to the output, errors included. */
function terminal(): (line: string, stdin?: string) => Promise<string> {
  forgetKinds();
  const transport = new SimulatedServer([NAMESPACE], 0);
  const config = { context: 'a', cluster: 'a', user: 'a', server: '', namespace: 'default' };
  return async (line, stdin = '') => {
    let text = '';
    const say = (s: string): void => void (text += s);
    const { signal } = new AbortController();
    await kubectl(line.split(' '), { transport, out: say, err: say, stdin, signal, config });
    return text;
  };
}

test('[AS28] a definition makes a resource that is served, defaulted, checked and printed', async () => {
  const say = terminal();
  expect(await say('get crontabs')).toContain(`doesn't have a resource type "crontabs"`);
  expect(await say('apply -f -', DEFINITION)).toContain('crontabs.stable.example.com created');
  await say('wait --for=condition=Established crd/crontabs.stable.example.com');
  expect(await say('apply -f -', OBJECT)).toBe('crontab.stable.example.com/mine created\n');
  expect(await say('get ct')).toMatch(/^NAME +SPEC +REPLICAS\nmine +\* \* \* \* \*\/5 +1\n$/);
  const wrong = OBJECT.replace('spec: {', 'spec: {replicas: 0, ');
  expect(await say('apply -f -', wrong)).toContain('should be greater than or equal to 1');
});

test('[AS28] the objects of a deleted definition go with it', async () => {
  const say = terminal();
  await say('apply -f -', DEFINITION);
  await say('wait --for=condition=Established crd/crontabs.stable.example.com');
  await say('apply -f -', OBJECT);
  expect(await say('delete crd crontabs.stable.example.com')).toContain('deleted');
  expect(await say('get crd')).toBe('No resources found\n');
  await say('apply -f -', DEFINITION);
  await say('wait --for=condition=Established crd/crontabs.stable.example.com');
  expect(await say('get ct')).toBe('No resources found in default namespace.\n');
});

function withPattern(pattern: string): string {
  const property = `cronSpec: {type: string, pattern: '${pattern}'}`;
  return DEFINITION.replace('cronSpec: {type: string}', () => property);
}

const withValue = (value: string): string => OBJECT.replace('* * * * */5', value);

test.each([
  // With backtracking, this wrong value takes hours.
  ['^([a-z0-9]+-?)+$', 'payment-service', 'paymentservicebackendproductioneuwest1.'],
  ['(?i)^ok', 'OK', 'no'],
  ['^[a-z\\-\\_]+$', 'a-b_c', 'a.b'],
  ['^[[:alpha:]]+$', 'abc', 'a1'],
  ['^\\pL+$', '한글', 'a1'],
])('[AS28] the pattern %s is matched as Go matches it', async (pattern, good, bad) => {
  const say = terminal();
  expect(await say('apply -f -', withPattern(pattern))).toContain('created');
  await say('wait --for=condition=Established crd/crontabs.stable.example.com');
  expect(await say('apply -f -', withValue(bad))).toContain(`should match '${pattern}'`);
  expect(await say('apply -f -', withValue(good))).toContain('mine created');
});

test('[AS28] a pattern that Go cannot compile is refused', async () => {
  expect(await terminal()('apply -f -', withPattern('^(?!x)'))).toContain(
    "must be a valid regular expression, but isn't: error parsing regexp: invalid or unsupported Perl syntax: `(?!`",
  );
});
