import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const NOT_READY = 'node.kubernetes.io/not-ready';
const UNREACHABLE = 'node.kubernetes.io/unreachable';

describe('[AS23] DefaultTolerationSeconds', () => {
  const { outcome } = admissionOf('DefaultTolerationSeconds');
  const added = (key: string, tolerationSeconds = 300) => ({
    key,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds,
  });
  const pod = (...tolerations: readonly object[]) => ({ spec: { nodeName: 'a', tolerations } });

  it.each([
    [{ key: 'gpu' }, [NOT_READY, UNREACHABLE]],
    [{ key: NOT_READY, effect: 'NoSchedule' }, [NOT_READY, UNREACHABLE]],
    [{ key: NOT_READY, effect: 'NoExecute' }, [UNREACHABLE]],
    [{ key: UNREACHABLE }, [NOT_READY]],
  ])('adds to %j', (own, keys) => {
    expect(outcome({ object: pod(own) })).toEqual(pod(own, ...keys.map((key) => added(key))));
  });

  it.each<AdmissionCase>([
    [
      'adds nothing if all is tolerated',
      { object: pod({ key: 'gpu' }, { operator: 'Exists' }) },
      UNCHANGED,
    ],
    [
      'adds them in an update too',
      { object: { spec: { nodeName: 'a' } }, old: {} },
      pod(added(NOT_READY), added(UNREACHABLE)),
    ],
    [
      "takes the server's flags",
      { object: pod(), settings: { tolerationSeconds: [0, 60] } },
      pod(added(NOT_READY, 0), added(UNREACHABLE, 60)),
    ],
    ['leaves the status', { object: pod(), old: {}, subresource: 'status' }, UNCHANGED],
    ['leaves deletions', { old: pod() }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] TaintNodesByCondition', () => {
  const { outcome } = admissionOf('TaintNodesByCondition', { kind: 'Node' });
  const taint = { key: NOT_READY, effect: 'NoSchedule' };
  const others = [
    { ...taint, key: 'gpu' },
    { ...taint, effect: 'NoExecute' },
  ];
  const node = (...taints: readonly object[]) => ({ spec: { unschedulable: true, taints } });

  it.each<AdmissionCase>([
    ['taints a new Node', { object: {} }, { spec: { taints: [taint] } }],
    ['keeps other taints', { object: node(...others) }, node(...others, taint)],
    ['does not repeat the taint', { object: node(...others, taint) }, UNCHANGED],
    ['lets it be removed', { object: node(), old: node(taint) }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS23] PodTopologyLabels', () => {
  const zone = { 'topology.kubernetes.io/zone': 'seoul-1' };
  const both = { ...zone, 'topology.kubernetes.io/region': 'seoul' };
  const { outcome } = admissionOf('PodTopologyLabels', {
    stored: {
      nodes: [
        named('both', {}, { labels: { ...both, disk: 'ssd' } }),
        named('zone', {}, { labels: zone }),
        named('bare'),
      ],
    },
  });
  const pod = (nodeName: string, labels = {}) => named('web', { spec: { nodeName } }, { labels });
  const binding = (kind: string) => ({
    subresource: 'binding',
    object: { target: { kind, name: 'both' } },
  });

  it.each<AdmissionCase>([
    [
      'copies zone and region',
      { object: pod('both', { app: 'web' }) },
      pod('both', { app: 'web', ...both }),
    ],
    [
      'overwrites a wrong zone',
      { object: pod('zone', { 'topology.kubernetes.io/zone': 'x' }) },
      pod('zone', zone),
    ],
    ['keeps what the node lacks', { object: pod('zone', both) }, UNCHANGED],
    ['needs labels', { object: pod('bare') }, UNCHANGED],
    ['needs a node', { object: pod('') }, UNCHANGED],
    [
      'labels a binding',
      binding('Node'),
      { ...binding('Node').object, metadata: { labels: both } },
    ],
    ['needs a binding to a Node', binding(''), UNCHANGED],
    ['leaves updates', { object: pod('both'), old: pod('both') }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});
