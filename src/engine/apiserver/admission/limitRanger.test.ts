import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const ranges = (...limits: readonly object[]) => ({
  limitranges: [named('shop/range', { spec: { limits } })],
});
const cpu = (request?: string, limit?: string) => ({
  resources: {
    ...(request && { requests: { cpu: request } }),
    ...(limit && { limits: { cpu: limit } }),
  },
});
const podWith = (...containers: readonly object[]) => ({ spec: { containers } });
const { outcome } = admissionOf('LimitRanger');

describe('[AS23] the defaults of a LimitRange', () => {
  const limits = { memory: '1Gi', cpu: '2' };
  const requests = { memory: '1Mi', cpu: '1' };
  const stored = ranges(
    { type: 'Container', default: limits },
    { type: 'Container', defaultRequest: requests },
    { type: 'PersistentVolumeClaim', default: { cpu: '9' } },
  );
  const noted = (note: string) => ({
    'kubernetes.io/limit-ranger': `LimitRanger plugin set: ${note}`,
  });

  it.each([
    [
      {},
      { requests, limits },
      'cpu, memory request for container app; cpu, memory limit for container app',
    ],
    [{ requests }, { requests, limits }, 'cpu, memory limit for container app'],
    [{ limits }, { requests, limits }, 'cpu, memory request for container app'],
    [
      cpu('3', '4').resources,
      { requests: { cpu: '3', memory: '1Mi' }, limits: { cpu: '4', memory: '1Gi' } },
      'memory request for container app; memory limit for container app',
    ],
  ])('fill in %j', (resources, filled, note) => {
    expect(outcome({ object: podWith({ name: 'app', resources }), stored })).toEqual({
      metadata: { annotations: noted(note) },
      ...podWith({ name: 'app', resources: filled }),
    });
  });

  it.each([
    [{ default: { cpu: '2' } }, cpu(undefined, '2'), 'cpu limit for init container setup'],
    [{ defaultRequest: { cpu: '1' } }, cpu('1'), 'cpu request for init container setup'],
  ])('give an init container only %j', (entry, filled, note) => {
    const { spec } = podWith({ name: 'app', ...cpu('1', '1') });
    const metadata = { name: 'web', annotations: { team: 'a' } };
    const object = { metadata, spec: { ...spec, initContainers: [{ name: 'setup' }] } };
    expect(outcome({ object, stored: ranges({ type: 'Container', ...entry }) })).toEqual({
      metadata: { name: 'web', annotations: { team: 'a', ...noted(note) } },
      spec: { ...spec, initContainers: [{ name: 'setup', ...filled }] },
    });
  });

  it.each<AdmissionCase>([
    [
      'leave a complete Pod',
      { stored, object: podWith({ resources: { requests, limits } }) },
      UNCHANGED,
    ],
    ['leave an existing Pod', { stored, object: podWith({}), old: podWith({}) }, UNCHANGED],
    ['leave other namespaces', { stored, object: podWith({}), namespace: 'other' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] the bounds of a LimitRange', () => {
  const MIN = 'minimum cpu usage per Container is 1';
  const MAX = 'maximum cpu usage per Container is 1';
  const RATIO = 'cpu max limit to request ratio per Container is 1, but';

  it.each([
    ['min', '1000m', undefined, UNCHANGED],
    ['min', '1', '1', UNCHANGED],
    ['min', undefined, '1', `${MIN}.  No request is specified`],
    ['min', '999m', '1', `${MIN}, but request is 999m`],
    ['min', '1', '999m', `${MIN}, but limit is 999m`],
    ['max', undefined, '1000m', UNCHANGED],
    ['max', '1', '1', UNCHANGED],
    ['max', '1', undefined, `${MAX}.  No limit is specified`],
    ['max', '1', '1001m', `${MAX}, but limit is 1001m`],
    ['max', '1001m', '1', `${MAX}, but request is 1001m`],
    ['maxLimitRequestRatio', '2', '2', UNCHANGED],
    ['maxLimitRequestRatio', '2', '2001m', `${RATIO} provided ratio is 1.000500`],
    ['maxLimitRequestRatio', '0', '1', `${RATIO} no request is specified or request is 0`],
    ['maxLimitRequestRatio', '1', undefined, `${RATIO} no limit is specified or limit is 0`],
  ])('%s 1, request %s, limit %s', (bound, request, limit, expected) => {
    const stored = ranges({ type: 'Container', [bound]: { cpu: '1' } });
    expect(outcome({ stored, object: podWith(cpu(request, limit)) })).toBe(expected);
  });

  const max = (type: string) => ranges({ type, max: { cpu: '1' } });
  const large = { stored: max('Container'), object: podWith(cpu('2', '2')) };
  const tooLarge = `${MAX}, but limit is 2`;
  it.each<AdmissionCase>([
    [
      'apply to init containers',
      { ...large, object: { spec: { initContainers: [cpu('2', '2')] } } },
      tooLarge,
    ],
    [
      'are listed once each',
      { ...large, object: podWith(cpu('2', '2'), cpu('2', '2'), cpu('3', '3')) },
      `[${tooLarge}, ${MAX}, but limit is 3]`,
    ],
    [
      'of every range apply',
      { ...large, stored: { limitranges: [...ranges().limitranges, ...large.stored.limitranges] } },
      tooLarge,
    ],
    [
      'apply to the sum of limits',
      { stored: max('Pod'), object: podWith(cpu('1m', '1'), cpu('1m', '1')) },
      'maximum cpu usage per Pod is 1, but limit is 2',
    ],
    [
      'apply to the sum of requests',
      {
        stored: ranges({ type: 'Pod', min: { cpu: '3' } }),
        object: podWith(cpu('1', '5'), cpu('1', '5')),
      },
      'minimum cpu usage per Pod is 3, but request is 2',
    ],
    [
      'for claims do not apply to Pods',
      { ...large, stored: max('PersistentVolumeClaim') },
      UNCHANGED,
    ],
    ['apply to a resize', { ...large, old: {}, subresource: 'resize' }, tooLarge],
    ['do not apply to other updates', { ...large, old: {} }, UNCHANGED],
    ['do not apply to a binding', { ...large, subresource: 'binding' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] a LimitRange for claims', () => {
  const claims = admissionOf('LimitRanger', {
    kind: 'PersistentVolumeClaim',
    stored: ranges(
      { type: 'PersistentVolumeClaim', min: { storage: '1Gi' }, max: { storage: '2Gi' } },
      { type: 'Container', min: { cpu: '1' } },
    ),
  }).outcome;
  const sized = (storage: string) => ({
    object: { spec: { resources: { requests: { storage } } } },
  });
  const MIN = 'minimum storage usage per PersistentVolumeClaim is 1Gi';
  const MAX = 'maximum storage usage per PersistentVolumeClaim is 2Gi';

  it.each<AdmissionCase>([
    ['admits the minimum', sized('1024Mi'), UNCHANGED],
    ['admits the maximum', sized('2048Mi'), UNCHANGED],
    ['refuses less', sized('1023Mi'), `${MIN}, but request is 1023Mi`],
    ['refuses more', sized('2049Mi'), `${MAX}, but request is 2049Mi`],
    [
      'needs a size',
      { object: {} },
      `[${MIN}.  No request is specified, ${MAX}.  No request is specified]`,
    ],
    ['applies to updates', { ...sized('3Gi'), old: {} }, `${MAX}, but request is 3Gi`],
    [
      'does not apply to the status',
      { ...sized('3Gi'), old: {}, subresource: 'status' },
      UNCHANGED,
    ],
    ['lets a claim be deleted', { old: sized('3Gi').object }, UNCHANGED],
    [
      'lets a deleted claim lose its finalizer',
      { ...sized('3Gi'), old: { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } } },
      UNCHANGED,
    ],
  ])('%s', (_, request, expected) => expect(claims(request)).toEqual(expected));
});
