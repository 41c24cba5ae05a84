import { expect, test } from 'vitest';
import { SimulatedServer } from '../../../tooling/testing/golden/SimulatedServer.ts';

const GROUP = '/apis/admissionregistration.k8s.io/v1';
const MAPS = '/api/v1/namespaces/default/configmaps';

function policy(expression: string, more = {}): object {
  const all = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'] };
  const matchConstraints = { resourceRules: [{ ...all, resources: ['configmaps'] }] };
  const validations = [{ expression, message: 'needs an owner' }];
  return { metadata: { name: 'owned' }, spec: { matchConstraints, validations, ...more } };
}

async function server(p: object): Promise<SimulatedServer> {
  const s = new SimulatedServer(
    [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } }],
    0,
  );
  const spec = { policyName: 'owned', validationActions: ['Deny'] };
  const binding = { metadata: { name: 'everywhere' }, spec };
  await s.request({ method: 'POST', path: `${GROUP}/validatingadmissionpolicies`, body: p });
  const path = `${GROUP}/validatingadmissionpolicybindings`;
  expect((await s.request({ method: 'POST', path, body: binding })).code).toBe(201);
  return s;
}

test('[AS29] a bound policy refuses what its expressions deny', async () => {
  const s = await server(policy("has(object.data) && 'owner' in object.data"));
  const post = (body: object) => s.request({ method: 'POST', path: MAPS, body });
  const refused = await post({ metadata: { name: 'a' } });
  expect(refused.code).toBe(422);
  expect(JSON.stringify(refused.body)).toContain("'everywhere' denied request: needs an owner");
  expect((await post({ metadata: { name: 'a' }, data: { owner: 'me' } })).code).toBe(201);
});

test('[AS29] a failing expression refuses, unless failures are ignored', async () => {
  const post = { method: 'POST' as const, path: MAPS, body: { metadata: { name: 'a' } } };
  const strict = await server(policy('object.data.owner == "me"'));
  expect((await strict.request(post)).code).toBe(422);
  const mild = await server(policy('object.data.owner == "me"', { failurePolicy: 'Ignore' }));
  expect((await mild.request(post)).code).toBe(201);
});
