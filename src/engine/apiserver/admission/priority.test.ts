import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';
import type { ApiCall } from '../../api/Request.ts';

const PREEMPTS = 'PreemptLowerPriority';
const HIGH = named('high', { value: 1000, preemptionPolicy: 'Never' });
const defaults = (...values: readonly number[]) => ({
  priorityclasses: [
    HIGH,
    ...values.map((value, i) => named(`default-${i}`, { value, globalDefault: true })),
  ],
});

describe("[AS23] a Pod's priority", () => {
  const { outcome } = admissionOf('Priority', { stored: defaults() });
  const high = { priorityClassName: 'high', priority: 1000, preemptionPolicy: 'Never' };
  const created = (spec: object) => ({ object: { spec } });
  const updated = (spec: object, old: object = high) => ({ object: { spec }, old: { spec: old } });

  it.each([
    ['high', 1000, 'Never'],
    ['system-cluster-critical', 2_000_000_000, PREEMPTS],
    ['system-node-critical', 2_000_001_000, PREEMPTS],
  ])('comes from the class %s', (priorityClassName, priority, preemptionPolicy) => {
    expect(outcome({ ...created({ priorityClassName }), stored: defaults(5) })).toEqual({
      spec: { priorityClassName, priority, preemptionPolicy },
    });
  });

  it.each(['low', 'constructor'])('needs the class %s to exist', (priorityClassName) => {
    expect(outcome(created({ priorityClassName }))).toBe(
      `no PriorityClass with name ${priorityClassName} was found`,
    );
  });

  it.each<AdmissionCase>([
    ['is 0 without a class', created({}), { spec: { priority: 0, preemptionPolicy: PREEMPTS } }],
    [
      'comes from the first of the lowest defaults',
      { ...created({}), stored: defaults(2000, 1500, 1500, 3000) },
      { spec: { priorityClassName: 'default-1', priority: 1500 } },
    ],
    ['may repeat its class', created(high), { spec: high }],
    [
      'may not have another value',
      created({ ...high, priority: 0 }),
      expect.stringMatching(/^the integer value of priority \(0\) must not be .* computed 1000 /),
    ],
    [
      'may not have another policy',
      created({ ...high, preemptionPolicy: PREEMPTS }),
      expect.stringMatching(
        /^the string value of PreemptionPolicy \(PreemptLowerPriority\) .* computed Never /,
      ),
    ],
    [
      'is kept by an update',
      updated({ preemptionPolicy: 'Never' }),
      { spec: { priority: 1000, preemptionPolicy: 'Never' } },
    ],
    [
      'keeps its policy in an update',
      updated({ priority: 7 }),
      { spec: { priority: 7, preemptionPolicy: 'Never' } },
    ],
    [
      'is left to validation if an update changes it',
      updated({ priority: 7, preemptionPolicy: PREEMPTS }),
      UNCHANGED,
    ],
    ['is not added by an update', updated({}, {}), UNCHANGED],
    [
      'does not protect a Pod named like a class',
      { name: 'system-node-critical', old: {} },
      UNCHANGED,
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] a PriorityClass', () => {
  const { outcome } = admissionOf('Priority', { kind: 'PriorityClass', stored: defaults(5) });
  const object = { globalDefault: true };
  const TWICE = 'PriorityClass default-0 is already marked as default. Only one default can exist';
  const SYSTEM = 'this is a system priority class and cannot be deleted';
  const system = { name: 'system-node-critical', old: {} };
  const deleting = (end: string) => ({
    ...system,
    call: {
      request: { method: 'DELETE', path: `/apis/scheduling.k8s.io/v1/priorityclasses${end}` },
    } as ApiCall,
  });

  it.each<AdmissionCase>([
    ['may be the first default', { object, stored: defaults() }, UNCHANGED],
    ['may not be the second', { object }, TWICE],
    ['may not become the second', { object, old: {} }, TWICE],
    ['may not be created again', { object, name: 'default-0' }, TWICE],
    ['may stay the default', { object, old: object, name: 'default-0' }, UNCHANGED],
    ['need not be a default', { object: {} }, UNCHANGED],
    ['can be deleted', { old: object, name: 'constructor' }, UNCHANGED],
    ['of the system can be updated', { ...system, object: {} }, UNCHANGED],
    ['of the system cannot be deleted', system, SYSTEM],
    ['of the system cannot be deleted by name', deleting('/system-node-critical'), SYSTEM],
    ['of the system is deleted with the collection', deleting(''), UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});
