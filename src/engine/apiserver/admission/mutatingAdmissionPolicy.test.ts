import { describe, expect, it } from 'vitest';
import type { AdmissionCase, AdmissionRequest } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const { outcome, status } = admissionOf('MutatingAdmissionPolicy', {
  kind: 'Service',
  object: named('web'),
});
const applies = (expression: string) => ({
  patchType: 'ApplyConfiguration',
  applyConfiguration: { expression },
});
const patches = (expression: string) => ({ patchType: 'JSONPatch', jsonPatch: { expression } });
const LABELS = applies("Object{metadata: Object.metadata{labels: {'team': 'a'}}}");

function policy(mutations: readonly object[], spec = {}, binding = {}): AdmissionRequest {
  return {
    stored: {
      mutatingadmissionpolicies: [named('rule', { spec: { mutations, ...spec } })],
      mutatingadmissionpolicybindings: [
        named('bound', { spec: { policyName: 'rule', ...binding } }),
      ],
    },
  };
}

describe('[AS43] a MutatingAdmissionPolicy', () => {
  it.each<readonly [string, readonly object[], object]>([
    [
      'merges an apply configuration',
      [LABELS],
      { metadata: { name: 'web', labels: { team: 'a' } } },
    ],
    [
      'applies a JSON patch, then defaults',
      [patches("[JSONPatch{op: 'add', path: '/spec', value: {'ports': [{'port': 80}]}}]")],
      { spec: { ports: [{ port: 80, protocol: 'TCP' }] } },
    ],
    [
      'passes each result to the next mutation',
      [LABELS, applies('Object{spec: Object.spec{selector: object.metadata.labels}}')],
      { metadata: { labels: { team: 'a' } }, spec: { selector: { team: 'a' } } },
    ],
  ])('%s', (_, mutations, expected) => {
    expect(outcome(policy(mutations))).toMatchObject(expected);
  });

  const others = { objectSelector: { matchLabels: { app: 'db' } } };
  const when = (expression: string) => policy([LABELS], { matchConditions: [{ expression }] });
  const failing = [LABELS, applies('object.none'), LABELS];
  const DENIED = "policy 'rule' with binding 'bound' denied request:";
  const denied = (why: string) => `422 services "web" is forbidden: ${DENIED} ${why}`;
  const NO_KEY = "expression 'object.none' resulted in error: no such key: none";
  const NO_LIST = denied('the patch is not a list of operations');

  it.each<AdmissionCase>([
    ['needs its constraints to match', policy([LABELS], { matchConstraints: others }), UNCHANGED],
    ["needs its binding's to match", policy([LABELS], {}, { matchResources: others }), UNCHANGED],
    ['needs its conditions to hold', when('false'), UNCHANGED],
    ['needs a binding with its name', policy([LABELS], {}, { policyName: 'other' }), UNCHANGED],
    ['leaves deletions', { ...policy([LABELS]), object: undefined, old: {} }, UNCHANGED],
    ['leaves policies', { ...policy([LABELS]), kind: 'MutatingAdmissionPolicy' }, UNCHANGED],
    ['denies at an error', policy(failing), denied(NO_KEY)],
    ['denies at an error in a condition', when('object.none'), denied(NO_KEY)],
    ['may ignore errors', policy(failing, { failurePolicy: 'Ignore' }), UNCHANGED],
    ['denies a patch that is not a list', policy([patches('object')]), NO_LIST],
    ['denies a list of other things', policy([patches('[object, object.metadata.name]')]), NO_LIST],
    [
      'denies a patch that does not apply',
      policy([patches("[JSONPatch{op: 'remove', path: '/none'}]")]),
      expect.stringMatching(/^422 .* denied request: .*(nonexistent|missing)/),
    ],
    [
      'denies a patch with a wrong type',
      policy([patches("[JSONPatch{op: 'add', path: '/spec', value: 1}]")]),
      expect.stringMatching(/^422 .* cannot unmarshal number/),
    ],
    [
      'denies an unknown field',
      policy([applies('Object{colour: 1}')]),
      denied('.colour: field not declared in schema'),
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  it('names the object in its Status', () => {
    expect(status(policy(failing))).toMatchObject({
      reason: 'Invalid',
      details: { name: 'web', kind: 'services', causes: [{ message: `${DENIED} ${NO_KEY}` }] },
    });
  });
});
