import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

const DELETED = { deletionTimestamp: '2026-01-01T00:00:00Z' };
const stored = { namespaces: [named('shop'), named('ending', {}, DELETED)] };

describe('[AS23] NamespaceLifecycle', () => {
  const { outcome, status } = admissionOf('NamespaceLifecycle', { stored });

  it.each<AdmissionCase>([
    ['admits to an active namespace', { object: {} }, UNCHANGED],
    ['refuses a missing one', { object: {}, namespace: 'none' }, '404 namespaces "none" not found'],
    [
      'refuses a terminating one',
      { object: {}, namespace: 'ending' },
      'unable to create new content in namespace ending because it is being terminated',
    ],
    ['admits updates in it', { object: {}, old: {}, namespace: 'ending' }, UNCHANGED],
    ['admits deletions in it', { old: {}, namespace: 'ending' }, UNCHANGED],
    [
      'admits an access review in it',
      { kind: 'authorization.k8s.io/LocalSubjectAccessReview', object: {}, namespace: 'ending' },
      UNCHANGED,
    ],
    ['needs no namespace for a Node', { kind: 'Node', object: {} }, UNCHANGED],
    ['deletes a namespace', { kind: 'Namespace', name: 'kube-node-lease', old: {} }, UNCHANGED],
    ['deletes a Pod named default', { name: 'default', old: {} }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  it.each(['default', 'kube-system', 'kube-public'])('keeps the namespace %s', (name) => {
    expect(outcome({ kind: 'Namespace', name, old: {} })).toBe('this namespace may not be deleted');
    expect(outcome({ kind: 'Namespace', name, old: {}, object: {} })).toBe(UNCHANGED);
  });

  it.each([
    ['Pod', { kind: 'pods' }],
    ['Deployment', { group: 'apps', kind: 'deployments' }],
  ])('gives controllers the cause for a %s', (kind, resource) => {
    const cause = {
      reason: 'NamespaceTerminating',
      message: 'namespace ending is being terminated',
      field: 'metadata.namespace',
    };
    expect(status({ kind, object: {}, namespace: 'ending' }).details).toEqual({
      name: 'web',
      ...resource,
      causes: [cause],
    });
  });
});

describe('[AS23] NamespaceExists', () => {
  const { outcome } = admissionOf('NamespaceExists', { stored, object: {}, old: {} });

  it.each<AdmissionCase>([
    ['admits to a namespace', {}, UNCHANGED],
    [
      'refuses even an update without one',
      { namespace: 'none' },
      '404 namespaces "none" not found',
    ],
    ['needs none for a Node', { kind: 'Node' }, UNCHANGED],
    ['is off by default', { namespace: 'none', settings: { enabledPlugins: [] } }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS28] a definition that is being deleted', () => {
  const { outcome } = admissionOf('CustomResourceDefinitionLifecycle', {
    object: {},
    stored: {
      customresourcedefinitions: [named('carts.shop.io'), named('orders.shop.io', {}, DELETED)],
    },
  });

  it.each<AdmissionCase>([
    [
      'gets no new objects',
      { kind: 'shop.io/Order' },
      'create not allowed while custom resource definition is terminating',
    ],
    ['lets its objects change', { kind: 'shop.io/Order', old: {} }, UNCHANGED],
    ['does not affect another definition', { kind: 'shop.io/Cart' }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});
