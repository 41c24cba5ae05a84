import { describe, expect, it } from 'vitest';
import type { AdmissionRequest } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';
import type { ApiCall } from '../../api/Request.ts';
import { KINDS } from '../../api/kinds.ts';
import type { RequestNote } from '../Witness.ts';
import { isDisabled, isEnabled } from './Admission.ts';
import type { Environment } from '../Task.ts';

const POD = { spec: { containers: [{ name: 'app', image: 'nginx' }] } };
const call = {
  id: 1,
  request: { method: 'POST', path: '/api/v1/namespaces/shop/pods' },
} as ApiCall;

describe('[AS23] the admission chain', () => {
  const { outcome } = admissionOf(
    'NamespaceLifecycle Priority DefaultTolerationSeconds PodSecurity',
    {
      stored: {
        namespaces: [
          named('shop', {}, { labels: { 'pod-security.kubernetes.io/enforce': 'baseline' } }),
        ],
      },
    },
  );
  function notesOf(request: AdmissionRequest): readonly RequestNote[] {
    const notes: RequestNote[] = [];
    outcome({ ...request, witness: (_, note) => notes.push(note) });
    return notes;
  }

  it("gives each plugin the previous plugin's result, and reports each change", () => {
    const first = { spec: { ...POD.spec, priority: 0, preemptionPolicy: 'PreemptLowerPriority' } };
    const second = { spec: { ...first.spec, tolerations: expect.any(Array) } };
    expect(outcome({ object: POD })).toEqual(second);
    expect(notesOf({ object: POD, call })).toEqual([
      { step: 'mutated', plugin: 'Priority', before: POD, after: first },
      { step: 'mutated', plugin: 'DefaultTolerationSeconds', before: first, after: second },
      { step: 'admitted' },
      { step: 'validated' },
    ]);
  });

  it('ends at the first refusal, and reports its plugin', () => {
    expect(notesOf({ object: POD, call, namespace: 'none' })).toEqual([
      { step: 'denied', plugin: 'NamespaceLifecycle' },
    ]);
    expect(notesOf({ object: { spec: { hostPID: true } }, call }).slice(-2)).toEqual([
      { step: 'validated' },
      { step: 'denied', plugin: 'PodSecurity' },
    ]);
  });

  it('reports nothing without a call', () => {
    expect(notesOf({ object: { spec: { hostPID: true } } })).toEqual([]);
  });

  it('skips a disabled plugin in every phase', () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    const security = admissionOf('PodSecurity Priority', {
      object: POD,
      stored: { namespaces: [named('shop', {}, { labels })] },
    });
    const settings = { disabledPlugins: ['PodSecurity', 'Priority'] };
    expect(security.warnings({})).toHaveLength(1);
    expect([security.outcome({ settings }), security.warnings({ settings })]).toEqual([
      UNCHANGED,
      [],
    ]);
  });

  it('has the default plugins when the server has no settings', () => {
    expect(isDisabled('Priority', {} as Environment)).toBe(false);
    expect(isEnabled('AlwaysPullImages', {} as Environment)).toBe(false);
  });

  it.each(KINDS.map(({ kind }) => kind))('leaves a custom kind named %s alone', (kind) => {
    const builtIn = admissionOf(
      'ServiceAccount NodeRestriction TaintNodesByCondition PodSecurity Priority DefaultStorageClass StorageObjectInUseProtection DefaultIngressClass DenyServiceExternalIPs Certificates RBACEscalation',
    );
    const request = {
      kind: `example.com/${kind}`,
      object: {
        spec: { hostPID: true, externalIPs: ['192.0.2.1'], template: { spec: { hostPID: true } } },
      },
      user: { username: 'system:node:worker-1', groups: ['system:nodes'] },
      stored: {
        namespaces: [
          named('shop', {}, { labels: { 'pod-security.kubernetes.io/enforce': 'baseline' } }),
        ],
        ingressclasses: [
          named(
            'nginx',
            {},
            { annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
          ),
        ],
      },
    };
    expect([builtIn.outcome(request), builtIn.warnings(request)]).toEqual([UNCHANGED, []]);
  });
});
