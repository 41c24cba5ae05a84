import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';
import { policyOf } from '../podsecurity/policyOf.ts';

/** Returns a namespace with labels such as `enforce`. */
function namespace(modes: Readonly<Record<string, string>>): object {
  const labels = Object.entries(modes).map(([mode, value]) => [
    `pod-security.kubernetes.io/${mode}`,
    value,
  ]);
  return named('shop', {}, { labels: Object.fromEntries(labels) });
}

const labelled = (modes: Readonly<Record<string, string>>) => ({ namespaces: [namespace(modes)] });
const configured = (config: object) => ({
  podSecurity: {
    defaults: policyOf({}),
    namespaces: [],
    usernames: [],
    runtimeClasses: [],
    ...config,
  },
});
const running = (...images: readonly string[]) => ({
  spec: {
    hostPID: true,
    runtimeClassName: 'kata',
    containers: images.map((image) => ({ name: image, image })),
  },
});
const BAD = running('a', 'b');
const GOOD = { spec: { containers: BAD.spec.containers } };
const PROFILE = {
  metadata: { annotations: { 'container.apparmor.security.beta.kubernetes.io/a': 'unconfined' } },
  ...GOOD,
};
const VIOLATION = 'PodSecurity "baseline:latest": host namespaces (hostPID=true)';

describe('[AS23] Pod Security for a Pod', () => {
  const { outcome, warnings } = admissionOf('PodSecurity', {
    stored: labelled({ enforce: 'baseline' }),
    object: BAD,
  });
  const baseline = policyOf({ 'pod-security.kubernetes.io/enforce': 'baseline' });

  it.each<AdmissionCase>([
    ['a violation', {}, true],
    ['a compliant Pod', { object: GOOD }, false],
    ['a namespace without labels', { stored: labelled({}) }, false],
    ['an update with the same images', { old: BAD }, false],
    ['an update of one image', { old: running('a', 'c') }, true],
    ['a new ephemeral container', { old: running('a'), subresource: 'ephemeralcontainers' }, true],
    ['a resize', { old: BAD, subresource: 'resize' }, false],
    ['a status', { old: running('c'), subresource: 'status' }, false],
    ['a binding', { subresource: 'binding' }, false],
    ['a deletion', { old: BAD, object: undefined }, false],
    [
      '[AS53] a default level',
      { stored: labelled({}), settings: configured({ defaults: baseline }) },
      true,
    ],
    ['[AS53] an exempt namespace', { settings: configured({ namespaces: ['shop'] }) }, false],
    ['[AS53] an exempt user', { settings: configured({ usernames: ['jane'] }) }, false],
    [
      '[AS53] an exempt RuntimeClass',
      { settings: configured({ runtimeClasses: ['kata'] }) },
      false,
    ],
  ])('%s', (_, request, violates) => {
    expect([outcome(request), warnings(request)]).toEqual(
      violates ? [`violates ${VIOLATION}`, [`would violate ${VIOLATION}`]] : [UNCHANGED, []],
    );
  });

  it('only warns at the level warn', () => {
    const request = { stored: labelled({ warn: 'baseline' }) };
    expect([outcome(request), warnings(request)]).toEqual([
      UNCHANGED,
      [`would violate ${VIOLATION}`],
    ]);
  });

  it('reads annotations too', () => {
    expect(outcome({ object: PROFILE })).toContain('forbidden AppArmor profile');
    expect(warnings({ object: PROFILE })).toEqual([
      expect.stringContaining('forbidden AppArmor profile'),
    ]);
  });

  it('uses the version that a label names', () => {
    const sysctls = [{ name: 'net.ipv4.tcp_keepalive_time', value: '1' }];
    const object = { spec: { ...GOOD.spec, securityContext: { sysctls } } };
    const at = (version: string) =>
      outcome({ object, stored: labelled({ enforce: 'baseline', 'enforce-version': version }) });
    expect(at('v1.28')).toContain('"baseline:v1.28": forbidden sysctls');
    expect(at('v1.29')).toBe(UNCHANGED);
  });

  const workload = { spec: { template: BAD } };
  it.each<readonly [string, object]>([
    ['PodTemplate', { template: BAD }],
    ['CronJob', { spec: { jobTemplate: workload } }],
    ...['ReplicationController', 'ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job'].map(
      (kind) => [kind, workload] as const,
    ),
  ])('admits a %s with a warning', (kind, object) => {
    expect(outcome({ kind, object: { ...object, spec: { ...BAD.spec } } })).toBe(UNCHANGED);
    expect(warnings({ kind, object })).toEqual([`would violate ${VIOLATION}`]);
    expect(warnings({ kind, object, old: object })).toHaveLength(1);
    expect(warnings({ kind, object, old: object, subresource: 'scale' })).toEqual([]);
    expect(warnings({ kind, object: {} })).toEqual([]);
  });
});

describe('[AS23] the Pod Security labels of a namespace', () => {
  const { outcome, warnings } = admissionOf('PodSecurity', {
    kind: 'Namespace',
    name: 'shop',
    stored: { pods: [named('shop/a', BAD)] },
  });
  const wrong = namespace({ enforce: 'strict' });
  const INVALID =
    '422 Namespace "shop" is invalid: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "strict": must be one of privileged, baseline, restricted';

  it.each<AdmissionCase>([
    ['may name a level', { object: namespace({ enforce: 'baseline' }) }, UNCHANGED],
    ['may not name anything else', { object: wrong }, INVALID],
    ['may not get a new mistake', { object: wrong, old: namespace({ enforce: 'lax' }) }, INVALID],
    ['may keep an old mistake', { object: wrong, old: wrong }, UNCHANGED],
    ['may lose it', { object: namespace({}), old: wrong }, UNCHANGED],
    [
      'are not checked with the status',
      { object: wrong, old: {}, subresource: 'status' },
      UNCHANGED,
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  const levelOf = (text: string) =>
    namespace({ enforce: text.split(':')[0]!, 'enforce-version': text.split(':')[1] ?? 'latest' });
  const change = (from: string, to: string) => ({ old: levelOf(from), object: levelOf(to) });
  const raised = change('privileged', 'baseline');
  const heading = (level = 'baseline:latest') =>
    `existing pods in namespace "shop" violate the new PodSecurity enforce level "${level}"`;
  const pods = (...pods: readonly object[]) => ({ ...raised, stored: { pods } });
  const bad = (...names: readonly string[]) => names.map((name) => named(`shop/${name}`, BAD));

  it.each<AdmissionCase>([
    ['warn of Pods below a higher level', raised, [heading(), 'a: host namespaces']],
    [
      'warn for another version',
      change('restricted', 'baseline:v1.30'),
      [heading('baseline:v1.30'), 'a: host namespaces'],
    ],
    ['do not warn for the same level', change('baseline', 'baseline'), []],
    ['do not warn for a lower level', change('restricted', 'baseline'), []],
    ['do not warn in a new namespace', { object: raised.object }, []],
    ['do not warn with the status', { ...raised, subresource: 'status' }, []],
    ['do not warn of compliant Pods', pods(named('shop/a', GOOD)), []],
    [
      'count a second Pod',
      pods(...bad('b', 'a')),
      [heading(), 'a (and 1 other pod): host namespaces'],
    ],
    [
      'group Pods by violation, sorted by name',
      pods(named('shop/z', GOOD, PROFILE.metadata), ...bad('b', 'a', 'c')),
      [heading(), 'a (and 2 other pods): host namespaces', 'z: forbidden AppArmor profile'],
    ],
    [
      '[AS53] are ignored in an exempt namespace',
      { ...raised, settings: configured({ namespaces: ['shop'] }) },
      [
        'namespace "shop" is exempt from Pod Security, and the policy (enforce=baseline:latest) will be ignored',
      ],
    ],
    [
      '[AS53] may be privileged in it',
      { ...change('baseline', 'privileged:v1.30'), settings: configured({ namespaces: ['shop'] }) },
      [],
    ],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));

  it('are checked against 3,000 Pods, first against one of each controller', () => {
    const owned = (uid: string) => ({
      ownerReferences: [{ uid: 'other' }, { uid, controller: true }],
    });
    const replicas = Array<object>(2999).fill(named('shop/replica', GOOD, owned('1')));
    const [late, last] = [named('shop/late', BAD, owned('1')), named('shop/last', BAD, owned('2'))];
    const partly = (count: number) =>
      `new PodSecurity enforce level only checked against the first 3000 of ${count} existing pods`;
    expect(warnings(pods(...replicas, late))).toEqual([heading(), 'late: host namespaces']);
    expect(warnings(pods(...replicas, late, named('shop/a', GOOD)))).toEqual([partly(3001)]);
    expect(warnings(pods(...replicas, late, last, ...bad('x', 'y')))).toEqual([
      partly(3003),
      heading(),
      'last (and 2 other pods): host namespaces',
    ]);
  });
});
