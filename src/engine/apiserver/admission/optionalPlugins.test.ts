import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const OFF = { settings: { enabledPlugins: [] } };

describe('[AS23] AlwaysPullImages', () => {
  const { outcome } = admissionOf('AlwaysPullImages');
  const pod = (policy: string, init = 'busybox') => ({
    spec: {
      initContainers: [{ image: init, imagePullPolicy: policy }],
      containers: [{ image: 'nginx', imagePullPolicy: policy }],
      volumes: [
        { name: 'cache' },
        { name: 'model', image: { reference: 'model', pullPolicy: policy } },
      ],
    },
  });
  const object = pod('Never');

  it.each<AdmissionCase>([
    ['sets every pull policy', { object }, pod('Always')],
    [
      'adds no empty lists',
      { object: { spec: { containers: [{}] } } },
      { spec: { containers: [{ imagePullPolicy: 'Always' }] } },
    ],
    ['applies to a new image', { object, old: pod('Never', 'alpine') }, pod('Always')],
    [
      'applies to a new main image',
      { object, old: { spec: { ...object.spec, containers: [{ image: 'httpd' }] } } },
      pod('Always'),
    ],
    ['leaves other updates', { object, old: object }, UNCHANGED],
    ['leaves deletions', { old: object }, UNCHANGED],
    ['is off by default', { object, ...OFF }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] ExtendedResourceToleration', () => {
  const { outcome } = admissionOf('ExtendedResourceToleration');
  const [fpga, gpu] = ['fpga', 'gpu'].map((name) => ({
    key: `example.com/${name}`,
    operator: 'Exists',
    effect: 'NoSchedule',
  }));
  const pod = (tolerations?: readonly unknown[]) => ({
    spec: {
      initContainers: [{ resources: { requests: { 'example.com/gpu': '1' } } }],
      containers: [
        { resources: { requests: { cpu: '1', 'example.com/fpga': '1', 'example.com/gpu': '1' } } },
      ],
      tolerations,
    },
  });
  const similar = [fpga, { ...gpu, operator: 'Equal' }, { ...gpu, effect: 'NoExecute' }];

  it.each<AdmissionCase>([
    ['tolerates each resource once, in order', { object: pod() }, pod([fpga, gpu])],
    ['needs the same key, operator and effect', { object: pod(similar) }, pod([...similar, gpu])],
    ['repeats none', { object: pod([gpu, fpga]) }, UNCHANGED],
    ['leaves deletions', { old: pod() }, UNCHANGED],
    ['is off by default', { object: pod(), ...OFF }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] LimitPodHardAntiAffinityTopology', () => {
  const { outcome } = admissionOf('LimitPodHardAntiAffinityTopology');
  const apart = (...keys: readonly string[]) => {
    const terms = keys.map((topologyKey) => ({ topologyKey }));
    return {
      object: {
        spec: {
          affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } },
        },
      },
    };
  };

  it.each<AdmissionCase>([
    ['admits the host name', apart('kubernetes.io/hostname'), UNCHANGED],
    [
      'refuses another key',
      apart('kubernetes.io/hostname', 'rack'),
      'affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey rack but only key kubernetes.io/hostname is allowed',
    ],
    ['is off by default', { ...apart('rack'), ...OFF }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] DenyServiceExternalIPs', () => {
  const { outcome } = admissionOf('DenyServiceExternalIPs', { kind: 'Service' });
  const [one, two] = [['192.0.2.1'], ['192.0.2.1', '192.0.2.2']].map((externalIPs) => ({
    spec: { externalIPs },
  }));
  const DENIED = 'Use of external IPs is denied by admission control';

  it.each<AdmissionCase>([
    ['admits a Service without them', { object: {} }, UNCHANGED],
    ['refuses a Service with one', { object: one }, DENIED],
    ['refuses one more', { old: one, object: two }, DENIED],
    ['admits one less', { old: two, object: one }, UNCHANGED],
    ['admits the removal of all', { old: two, object: {} }, UNCHANGED],
    ['leaves the status', { old: one, object: two, subresource: 'status' }, UNCHANGED],
    ['is off by default', { object: one, ...OFF }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});
