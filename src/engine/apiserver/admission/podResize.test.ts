import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const nodes = (status: object, labels = {}) => ({ nodes: [named('a', { status }, { labels })] });

describe('[AS23] PodResizeValidator', () => {
  const allocatable = { cpu: '2', memory: '1Ki' };
  const { outcome, status } = admissionOf('PodResizeValidator', {
    subresource: 'resize',
    old: { metadata: { generation: 1 } },
    stored: nodes({ allocatable }),
  });
  const to = (requests: object, nodeName = 'a') => ({
    object: {
      metadata: { generation: 2 },
      spec: { nodeName, containers: [{ resources: { requests } }] },
    },
  });
  const large = to({ cpu: '2001m' });
  const windows = { ...to({}), stored: nodes({ allocatable }, { 'kubernetes.io/os': 'windows' }) };
  const LACKS = "node didn't have enough allocatable resources:";

  it.each<AdmissionCase>([
    ['admits the whole node', to(allocatable), UNCHANGED],
    ['refuses more CPU', large, `${LACKS} cpu, requested: 2001, allocatable: 2000`],
    [
      'names both resources',
      to({ cpu: '3', memory: '1025' }),
      `${LACKS} cpu, requested: 3000, allocatable: 2000; memory, requested: 1025, allocatable: 1024`,
    ],
    [
      'counts a missing resource as 0',
      { ...large, stored: nodes({}) },
      `${LACKS} cpu, requested: 2001, allocatable: 0`,
    ],
    ['needs the node', to({}, 'b'), 'node "b" not found'],
    ['needs Linux', windows, 'pod resize is only supported on linux nodes, node "a" is "windows"'],
    ['leaves an unscheduled Pod', to({ cpu: '3' }, ''), UNCHANGED],
    ['leaves an unchanged spec', { ...large, old: large.object }, UNCHANGED],
    ['leaves other updates', { ...large, subresource: '' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  it.each<AdmissionCase>([
    ['capacity', large, [{ reason: 'NodeCapacity' }]],
    ['platform', windows, [{ reason: 'UnsupportedPlatform' }]],
    ['missing node', to({}, 'b'), undefined],
  ])('gives the cause for a %s', (_, request, causes) => {
    expect(status(request).details).toEqual({ name: 'web', kind: 'pods', causes });
  });
});

describe('[AS23] NodeDeclaredFeatureValidator', () => {
  const POD_LEVEL = 'InPlacePodLevelResourcesVerticalScaling';
  const INIT = 'InPlacePodVerticalScalingInitContainers';
  const [small, large] = ['1', '2'].map((cpu) => ({ resources: { requests: { cpu } } }));
  const sidecar = { restartPolicy: 'Always' };
  const spec = { nodeName: 'a', ...small, initContainers: [{ ...sidecar, ...small }, small] };
  const { outcome } = admissionOf('NodeDeclaredFeatureValidator', {
    subresource: 'resize',
    old: { spec },
    stored: nodes({}),
  });
  const to = (change: object) => ({ object: { spec: { ...spec, ...change } } });
  const both = to({ ...large, initContainers: [{ ...sidecar, ...small }, large] });
  const lacks = (features: string) =>
    `pod update requires features ${features} which are not available on node "a"`;

  it.each<AdmissionCase>([
    [
      'needs nothing for a sidecar',
      to({ initContainers: [{ ...sidecar, ...large }, small] }),
      UNCHANGED,
    ],
    ['needs a feature for the Pod', to({ ...large }), lacks(POD_LEVEL)],
    [
      'needs one for an init container',
      { ...both, stored: nodes({ declaredFeatures: [POD_LEVEL] }) },
      lacks(INIT),
    ],
    ['names both', both, lacks(`${POD_LEVEL}, ${INIT}`)],
    [
      'admits declared features',
      { ...both, stored: nodes({ declaredFeatures: [POD_LEVEL, INIT] }) },
      UNCHANGED,
    ],
    ['needs the node', to({ ...large, nodeName: 'b' }), 'node "b" not found'],
    ['leaves an unscheduled Pod', to({ ...large, nodeName: '' }), UNCHANGED],
    ['leaves other updates', { ...both, subresource: '' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});
