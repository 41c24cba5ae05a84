import { expect, it } from 'vitest';
import { Cluster } from '../../Cluster.ts';
import { SECOND } from '../../sim/time.ts';

const KEEPS = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const SPEC = { type: 'object', properties: { a: { type: 'integer' } } };

/** The owned fields that Kubernetes 1.36.3 returns for the same object, by the schema. */
const OWNED = {
  whole: {
    schema: KEEPS,
    other: true,
    fields: {
      'f:other': { '.': {}, 'f:z': {} },
      'f:spec': {
        '.': {},
        'f:a': {},
        'f:b': { '.': {}, 'f:c': { '.': {}, 'f:d': {} }, 'f:e': {} },
        'f:g': {},
      },
    },
  },
  part: {
    schema: { ...KEEPS, properties: { spec: SPEC } },
    other: true,
    fields: {
      'f:other': { '.': {}, 'f:z': {} },
      'f:spec': {
        'f:a': {},
        'f:b': { '.': {}, 'f:c': { '.': {}, 'f:d': {} }, 'f:e': {} },
        'f:g': {},
      },
    },
  },
  deep: {
    schema: { type: 'object', properties: { spec: KEEPS } },
    other: false,
    fields: {
      'f:spec': {
        'f:a': {},
        'f:b': { '.': {}, 'f:c': { '.': {}, 'f:d': {} }, 'f:e': {} },
        'f:g': {},
      },
    },
  },
};

it('[AS19] applies fields that a schema keeps without declaring them', () => {
  const c = new Cluster({ seed: 1, controlPlanes: 1, workers: 1 });
  c.boot();
  for (const [name, { schema, other, fields }] of Object.entries(OWNED)) {
    const kind = name[0]!.toUpperCase() + name.slice(1);
    const names = { plural: `${name}s`, singular: name, kind, listKind: `${kind}List` };
    const version = {
      name: 'v1',
      served: true,
      storage: true,
      schema: { openAPIV3Schema: schema },
    };
    const definition = {
      metadata: { name: `${name}s.u.example.com` },
      spec: { group: 'u.example.com', scope: 'Namespaced', names, versions: [version] },
    };
    const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    expect(c.kubectl.ask({ method: 'POST', path, body: definition }).response.code).toBe(201);
    c.sim.runUntil(c.sim.now + 3 * SECOND);
    const { response } = c.kubectl.ask({
      method: 'PATCH',
      path: `/apis/u.example.com/v1/namespaces/default/${name}s/x`,
      query: { fieldManager: 'one' },
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: {
        apiVersion: 'u.example.com/v1',
        kind,
        metadata: { name: 'x' },
        spec: { a: 1, b: { c: { d: 1 }, e: [1, { f: 2 }] }, g: 's' },
        ...(other ? { other: { z: 1 } } : {}),
      },
    });
    expect(response.body).toMatchObject({ metadata: { managedFields: [{ fieldsV1: fields }] } });
  }
});

it('[AS19] a name that is no text does not name the object in the error', () => {
  const c = new Cluster({ seed: 1, controlPlanes: 1, workers: 1 });
  c.boot();
  const { response } = c.kubectl.ask({
    method: 'PATCH',
    path: '/api/v1/namespaces/default/configmaps/a',
    query: { fieldManager: 'one' },
    headers: { 'content-type': 'application/apply-patch+yaml' },
    body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: { a: 1 } } },
  });
  const { message } = response.body as { readonly message: string };
  expect(message).toMatch(/^failed to create typed patch object \(\/; \/v1, Kind=ConfigMap\)/);
});
