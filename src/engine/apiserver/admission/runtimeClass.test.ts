import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const { outcome } = admissionOf('RuntimeClass');
const pod = (spec: object) => ({ spec: { runtimeClassName: 'kata', ...spec } });
const created = (runtimeClass: object, spec: object = {}) => ({
  object: pod(spec),
  stored: { runtimeclasses: [named('kata', runtimeClass)] },
});

describe('[AS23] a RuntimeClass', () => {
  const overhead = { cpu: '250m' };
  const costly = { overhead: { podFixed: overhead } };
  const selects = (nodeSelector: object) => ({ scheduling: { nodeSelector } });
  const OTHER = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";
  const UNFOUNDED =
    'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead';

  it.each<AdmissionCase>([
    ['is optional', { object: { spec: {} } }, UNCHANGED],
    ['need not change a Pod', created({}), UNCHANGED],
    ['must exist', { object: pod({}) }, 'pod rejected: RuntimeClass "kata" not found'],
    ['is not checked in an update', { object: pod({}), old: pod({}) }, UNCHANGED],
    ['needs a name', created({}, { runtimeClassName: '' }), '500 resource name may not be empty'],
    [
      'needs a valid name',
      created({}, { runtimeClassName: '..' }),
      `500 invalid resource name "..": [may not be '..']`,
    ],
    ['sets the overhead', created(costly), pod({ overhead })],
    ['replaces an empty overhead', created(costly, { overhead: {} }), pod({ overhead })],
    ['accepts the same overhead', created(costly, { overhead }), pod({ overhead })],
    ['refuses another overhead', created(costly, { overhead: { cpu: '1' } }), OTHER],
    ['without overhead refuses any', created({}, { overhead }), UNFOUNDED],
    ['is needed for an overhead', { object: { spec: { overhead } } }, UNFOUNDED],
    ['adds nothing for empty scheduling', created({ scheduling: {} }), pod({})],
    [
      'adds its node selector',
      created(selects({ a: '1', constructor: '2' }), { nodeSelector: { a: '1', b: '3' } }),
      pod({ nodeSelector: { a: '1', b: '3', constructor: '2' } }),
    ],
    [
      'refuses a conflicting selector',
      created(selects({ a: '1' }), { nodeSelector: { a: '2' } }),
      'conflict: runtimeClass.scheduling.nodeSelector[a] = 1; pod.spec.nodeSelector[a] = 2',
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] the tolerations of a RuntimeClass and a Pod', () => {
  const any = { key: 'gpu', operator: 'Exists' };
  const equal = (value?: string) => ({ key: 'gpu', operator: 'Equal', value });
  const evicts = (tolerationSeconds?: number) => ({
    ...any,
    effect: 'NoExecute',
    tolerationSeconds,
  });
  const merged = (own: object, ofClass: object) =>
    outcome(created({ scheduling: { tolerations: [ofClass] } }, { tolerations: [own] }));

  it.each([
    [any, any],
    [{ operator: 'Exists' }, any],
    [any, equal('a')],
    [any, evicts(5)],
    [equal('a'), { ...equal('a'), effect: 'NoSchedule' }],
    [equal(), { ...equal(''), effect: 'NoSchedule' }],
    [equal(''), { ...equal(), effect: 'NoSchedule' }],
    [evicts(), evicts(5)],
    [evicts(), { ...evicts(), ...equal('a') }],
    [evicts(6), evicts(5)],
    [evicts(5), { ...evicts(5), ...equal('a') }],
  ])('%j covers %j', (wide, narrow) => {
    const expected = pod({ tolerations: [wide] });
    expect([merged(wide, narrow), merged(narrow, wide)]).toEqual([expected, expected]);
  });

  it.each([
    [any, { ...any, key: 'ssd' }],
    [{ operator: 'Equal', value: 'a' }, equal('a')],
    [equal('a'), equal('b')],
    [equal(), evicts()],
    [evicts(), { ...any, effect: 'NoSchedule' }],
    [evicts(5), { ...evicts(6), ...equal('a') }],
    [evicts(5), { ...evicts(), ...equal('a') }],
  ])('%j and %j are both kept', (first, second) => {
    expect(merged(first, second)).toEqual(pod({ tolerations: [first, second] }));
    expect(merged(second, first)).toEqual(pod({ tolerations: [second, first] }));
  });
});
