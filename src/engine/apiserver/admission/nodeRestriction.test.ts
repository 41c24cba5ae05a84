import { describe, expect, it } from 'vitest';
import type { AdmissionCase, AdmissionRequest } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';
import { base64Encode } from '../../go/base64.ts';
import { toPem } from '../../api/certificates/placeholders.ts';

const user = { username: 'system:node:a', groups: ['system:nodes'] };
const restricted = (usual: AdmissionRequest) =>
  admissionOf('NodeRestriction', { user, ...usual }).outcome;
const ON_A = { spec: { nodeName: 'a' } };
const ON_B = { spec: { nodeName: 'b' } };

describe('[AS50] NodeRestriction', () => {
  const outcome = restricted({ kind: 'Node', name: 'b', object: {} });

  it.each<AdmissionCase>([
    ['applies to a node', {}, 'node "a" is not allowed to modify node "b"'],
    ['does not apply outside its group', { user: { ...user, groups: [] } }, UNCHANGED],
    [
      "needs the node's name",
      { user: { ...user, username: 'system:node:' } },
      'could not determine node from user "system:node:"',
    ],
    ['can be left out', { settings: { lacksNodeRestriction: true } }, UNCHANGED],
    ['does not apply to Events', { kind: 'Event' }, UNCHANGED],
    ['allows its Lease', { kind: 'Lease', namespace: 'kube-node-lease', name: 'a' }, UNCHANGED],
    [
      "refuses another's Lease",
      { kind: 'Lease', namespace: 'kube-node-lease' },
      'can only access node lease with the same name as the requesting node',
    ],
    [
      'refuses a Lease elsewhere',
      { kind: 'Lease', name: 'a' },
      'can only access leases in the "kube-node-lease" system namespace',
    ],
    ['allows its CSINode', { kind: 'CSINode', name: 'a' }, UNCHANGED],
    [
      "refuses another's CSINode",
      { kind: 'CSINode' },
      'can only access CSINode with the same name as the requesting node',
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS50] a node and its Node', () => {
  const outcome = restricted({ kind: 'Node', name: 'a' });
  const labelled = (labels: object) => ({ metadata: { labels } });
  const ROLE = 'node-role.kubernetes.io/worker';
  const PROTECTED = 'node-restriction.kubernetes.io/secure';
  const tainted = { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } };

  it.each([
    ['add', {}, { [PROTECTED]: 'yes' }],
    ['change', { [PROTECTED]: 'no' }, { [PROTECTED]: 'yes' }],
    ['remove', { [PROTECTED]: 'yes' }, {}],
  ])('may not %s a protected label', (_, before, after) => {
    expect(outcome({ old: labelled(before), object: labelled(after) })).toBe(
      `is not allowed to modify labels: ${PROTECTED}`,
    );
  });

  it.each<AdmissionCase>([
    ['may register with taints', { object: tainted }, UNCHANGED],
    [
      'may not register with protected labels',
      { object: labelled({ [ROLE]: '', team: 'a', [PROTECTED]: '' }) },
      `node "a" is not allowed to set the following labels: ${PROTECTED}, ${ROLE}`,
    ],
    [
      'may change other labels',
      {
        old: labelled({ [ROLE]: '', team: 'a' }),
        object: labelled({ [ROLE]: '', 'kubernetes.io/os': 'linux' }),
      },
      UNCHANGED,
    ],
    ['may keep its taints', { old: tainted, object: tainted }, UNCHANGED],
    [
      'may not remove a taint',
      { old: tainted, object: {} },
      'node "a" is not allowed to modify taints',
    ],
    [
      'may not set owners',
      { old: {}, object: { metadata: { ownerReferences: [{ name: 'x' }] } } },
      'node "a" is not allowed to modify ownerReferences',
    ],
    ['is not stopped from deleting it', { old: tainted }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS50] a node and Pods', () => {
  const outcome = restricted({ stored: { nodes: [named('a', {}, { uid: '1' })] } });
  const OWNER = { apiVersion: 'v1', kind: 'Node', name: 'a', uid: '1', controller: true };
  const mirror = (ownerReferences?: readonly object[], spec = {}) => ({
    object: {
      metadata: { annotations: { 'kubernetes.io/config.mirror': '' }, ownerReferences },
      spec: { nodeName: 'a', ...spec },
    },
  });
  const ownedBy = (change: object) => mirror([{ ...OWNER, ...change }]);
  const needs = (what: string) => `node "a" can only create pods with ${what} set to itself`;
  const status = (change: object) => ({
    subresource: 'status',
    old: ON_A,
    object: { ...ON_A, ...change },
  });
  const eviction = { operation: 'CREATE', subresource: 'eviction' } as const;

  it.each<AdmissionCase>([
    ['creates a mirror Pod', ownedBy({}), UNCHANGED],
    [
      'creates no other Pod',
      { object: ON_A },
      'pod does not have "kubernetes.io/config.mirror" annotation, node "a" can only create mirror pods',
    ],
    ['creates none elsewhere', mirror([OWNER], ON_B.spec), needs('spec.nodeName')],
    ['needs an owner', mirror(), needs('an owner reference')],
    ['needs only one', mirror([OWNER, OWNER]), needs('a single owner reference')],
    ['needs its version', ownedBy({ apiVersion: 'v2' }), needs('an owner reference')],
    ['needs its kind', ownedBy({ kind: 'Pod' }), needs('an owner reference')],
    ['needs its name', ownedBy({ name: 'b' }), needs('an owner reference')],
    ['needs a controller', ownedBy({ controller: false }), needs('a controller owner reference')],
    ['needs its UID', ownedBy({ uid: '2' }), 'node a UID mismatch: expected 2 got 1'],
    ['needs its Node', { ...ownedBy({}), stored: { nodes: [] } }, '404 node "a" not found'],
    [
      'blocks no deletion',
      ownedBy({ blockOwnerDeletion: true }),
      'node "a" must not set blockOwnerDeletion on an owner reference',
    ],
    [
      'refers to no API objects',
      mirror([OWNER], { volumes: [{ configMap: { name: 'x' } }] }),
      'node "a" can not create pods that reference configmaps',
    ],
    ['writes the status', status({ status: { phase: 'Running' } }), UNCHANGED],
    [
      "writes no other Pod's status",
      { ...status({}), old: ON_B },
      'node "a" can only update pod status for pods with spec.nodeName set to itself',
    ],
    [
      'writes no labels with it',
      status({ metadata: { labels: { app: 'x' } } }),
      'node "a" cannot update labels through pod status',
    ],
    [
      'writes no claims with it',
      status({ status: { resourceClaimStatuses: [{ name: 'x' }] } }),
      'node "a" cannot update resource claim statues',
    ],
    ['evicts its Pod', { ...eviction, old: ON_A }, UNCHANGED],
    [
      'evicts no other',
      { ...eviction, old: ON_B },
      'node a can only evict pods with spec.nodeName set to itself',
    ],
    ['deletes its Pod', { old: ON_A }, UNCHANGED],
    [
      'deletes no other',
      { old: ON_B },
      'node "a" can only delete pods with spec.nodeName set to itself',
    ],
    [
      'updates none',
      { old: ON_A, object: ON_A },
      'unexpected operation "UPDATE", node "a" can only create and delete mirror pods',
    ],
    [
      'resizes none',
      { ...status({}), subresource: 'resize' },
      `unexpected pod subresource "resize", only 'status' and 'eviction' are allowed`,
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS50] a node and claims', () => {
  const old = { metadata: { name: 'web', resourceVersion: '1' }, status: { phase: 'Bound' } };
  const outcome = restricted({ kind: 'PersistentVolumeClaim', subresource: 'status', old });
  const REFUSED =
    'node "a" is not allowed to update fields other than status.quantity and status.conditions';

  it.each([
    ['capacity', UNCHANGED],
    ['conditions', UNCHANGED],
    ['allocatedResources', UNCHANGED],
    ['allocatedResourceStatuses', UNCHANGED],
    ['phase', REFUSED],
    ['accessModes', REFUSED],
  ])('status.%s', (field, expected) => {
    expect(outcome({ object: { ...old, status: { ...old.status, [field]: 'new' } } })).toBe(
      expected,
    );
  });

  it.each<AdmissionCase>([
    [
      'ignores the version and the managers',
      {
        object: {
          ...old,
          metadata: { name: 'web', resourceVersion: '2', managedFields: [{ manager: 'kubelet' }] },
        },
      },
      UNCHANGED,
    ],
    [
      'refuses other metadata',
      { object: { ...old, metadata: { ...old.metadata, labels: { app: 'x' } } } },
      REFUSED,
    ],
    ['refuses the spec', { object: { ...old, spec: { volumeName: 'x' } } }, REFUSED],
    ['writes only the status', { object: old, subresource: '' }, 'may only update PVC status'],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS50] a node and tokens', () => {
  const POD = { apiVersion: 'v1', kind: 'Pod', name: 'app', uid: '1' };
  const pods = (nodeName: string, ...sources: readonly object[]) => ({
    pods: [
      named(
        'shop/app',
        { spec: { nodeName, volumes: [{ emptyDir: {} }, { projected: { sources } }] } },
        { uid: '1' },
      ),
    ],
  });
  const outcome = restricted({
    kind: 'ServiceAccount',
    subresource: 'token',
    stored: {
      ...pods(
        'a',
        { configMap: {} },
        { serviceAccountToken: {} },
        { serviceAccountToken: { audience: 'vault' } },
      ),
      clusterrolebindings: [
        named('nodes', {
          subjects: [{ kind: 'Group', name: 'system:nodes' }],
          roleRef: { kind: 'ClusterRole', name: 'audience' },
        }),
      ],
      clusterroles: [
        named('audience', {
          rules: [
            {
              verbs: ['request-serviceaccounts-token-audience'],
              apiGroups: [''],
              resources: ['registry'],
              resourceNames: ['web'],
            },
          ],
        }),
      ],
    },
  });
  const token = (change: object, audiences?: readonly string[]) => ({
    object: { spec: { boundObjectRef: { ...POD, ...change }, audiences } },
  });
  const UNBOUND = 'node requested token not bound to a pod';
  const lacks = (audience: string) =>
    `audience "${audience}" not found in pod spec volume, system:node:a is not authorized to request tokens for this audience`;

  it.each<AdmissionCase>([
    ["gets its Pod's token", token({}), UNCHANGED],
    ['gets a mounted audience', token({}, ['vault']), UNCHANGED],
    ['gets an audience that a role allows', token({}, ['registry']), UNCHANGED],
    ['gets no other audience', token({}, ['bank']), lacks('bank')],
    [
      'gets none for a Pod that mounts none',
      { ...token({}), stored: pods('a', { configMap: {} }) },
      lacks(''),
    ],
    [
      'gets one audience at most',
      token({}, ['vault', 'registry']),
      'node may only request 0 or 1 audiences',
    ],
    ['needs a binding', { object: {} }, UNBOUND],
    ['needs its version', token({ apiVersion: 'v2' }), UNBOUND],
    ['needs its kind', token({ kind: 'Secret' }), UNBOUND],
    ['needs its name', token({ name: '' }), UNBOUND],
    ['needs a UID', token({ uid: '' }), 'node requested token with a pod binding without a uid'],
    [
      'needs the right UID',
      token({ uid: '2' }),
      expect.stringContaining('(2) does not match the UID in record'),
    ],
    ['needs the Pod', token({ name: 'none' }), '404 pod "none" not found'],
    [
      'needs it on itself',
      { ...token({}), stored: pods('b') },
      'node requested token bound to a pod scheduled on a different node',
    ],
    ['is not checked for the account itself', { object: {}, subresource: '' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS50] a node and ResourceSlices', () => {
  const outcome = restricted({ kind: 'ResourceSlice' });
  const only = (verb: string) =>
    `can only ${verb} ResourceSlice with the same NodeName as the requesting node`;

  it.each<AdmissionCase>([
    ['creates its own', { object: ON_A }, UNCHANGED],
    ['deletes its own', { old: ON_A }, UNCHANGED],
    ['creates no other', { object: ON_B }, only('create')],
    ['deletes no other', { old: ON_B }, only('delete')],
    ['leaves updates to the authorizer', { old: ON_B, object: ON_B }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS50] a node and certificates', () => {
  const outcome = restricted({ kind: 'CertificateSigningRequest' });
  const REFUSED = 'can only create a node CSR with CN=system:node:a';

  it.each([
    ['kube-apiserver-client-kubelet', 'a', UNCHANGED],
    ['kube-apiserver-client-kubelet', 'b', REFUSED],
    ['kubelet-serving', 'a', UNCHANGED],
    ['kubelet-serving', 'b', REFUSED],
    ['kube-apiserver-client', 'b', UNCHANGED],
  ])('asks %s for the node %s', (signer, node, expected) => {
    const subject = `/O=system:nodes/CN=system:node:${node}`;
    const request = base64Encode(toPem('CERTIFICATE REQUEST', { key: 'key', subject }));
    const object = { spec: { signerName: `kubernetes.io/${signer}`, request } };
    expect(outcome({ object })).toBe(expected);
    expect(outcome({ object, old: object })).toBe(UNCHANGED);
  });
});
