import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';
import type { ApiRequest, ApiResponse } from '../api/Request.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';

function booted(seed: number): { c: Cluster; ask(r: ApiRequest): ApiResponse } {
  const c = new Cluster({ seed, controlPlanes: 1, workers: 1 });
  c.boot();
  return { c, ask: (r) => c.kubectl.ask(r).response };
}

/** Returns a body that throws when the server reads it. */
function broken(error: unknown): object {
  return {
    get metadata(): never {
      throw error;
    },
  };
}

it('[AS33] [SI5] a request whose handling throws is answered with 500, and everything else runs on', () => {
  const { c, ask } = booted(1);
  const r = ask({ method: 'POST', path: MAPS, body: broken(new Error('no such thing')) });
  expect(r.code).toBe(500);
  expect(r.body).toMatchObject({
    reason: 'InternalError',
    message: expect.stringMatching(/caused apiserver to panic.*no such thing/),
  });
  expect(c.sim.faults.splice(0)).toMatchObject([{ survived: true }]);
  expect(ask({ method: 'POST', path: MAPS, body: { metadata: { name: 'next' } } }).code).toBe(201);
  c.sim.runUntil(c.sim.now + 5 * SECOND);
  expect(c.sim.faults).toEqual([]);
});

it('[AS33] the answer does not depend on the words of a JavaScript engine', () => {
  const hashes = ['one engine', 'another one'].map((words) => {
    const { c, ask } = booted(2);
    ask({ method: 'POST', path: MAPS, body: broken(new TypeError(words)) });
    return c.sim.hash();
  });
  expect(hashes[0]).toBe(hashes[1]);
});

/** Text of a manifest with a piece cut out, doubled or replaced. */
const damaged = fc
  .tuple(
    fc.json({ maxDepth: 4 }).map((data) => {
      const named = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } };
      return JSON.stringify({ ...named, ...(JSON.parse(data) as object) });
    }),
    fc.nat(),
    fc.nat(12),
    fc.string({ maxLength: 4 }),
  )
  .map(([text, at, length, put]) => {
    const from = at % (text.length + 1);
    return text.slice(0, from) + put + text.slice(from + length);
  });

const verbs = fc.constantFrom(
  { method: 'POST', path: MAPS, type: 'application/json' },
  { method: 'POST', path: MAPS, type: 'application/yaml' },
  { method: 'PATCH', path: `${MAPS}/a`, type: 'application/apply-patch+yaml' },
  { method: 'PATCH', path: `${MAPS}/a`, type: 'application/merge-patch+json' },
  { method: 'PATCH', path: `${MAPS}/a`, type: 'application/json-patch+json' },
  { method: 'PATCH', path: `${MAPS}/a`, type: 'application/strategic-merge-patch+json' },
  { method: 'PUT', path: `${MAPS}/a`, type: 'application/json' },
  { method: 'POST', path: '/api/v1/namespaces/default/pods', type: 'application/json' },
  {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    type: 'application/yaml',
  },
);

it('[AS33] no body makes the server throw, and each is answered', () => {
  const { c, ask } = booted(3);
  const body = fc.oneof(damaged, fc.json({ maxDepth: 5 }), fc.string());
  fc.assert(
    fc.property(verbs, body, ({ method, path, type }, text) => {
      const query = { fieldManager: 'test' };
      const r = ask({ method, path, query, headers: { 'content-type': type }, body: text });
      const [fault] = c.sim.faults.splice(0);
      if (fault) throw fault.error;
      return r.code >= 200;
    }),
    { numRuns: 300, seed: 1 },
  );
});

it.each(['[', '{"a":'])('[AS33] JSON that nests too deeply is refused in words: %s', (open) => {
  const { c, ask } = booted(4);
  for (const type of ['application/json', 'application/yaml', 'application/apply-patch+yaml']) {
    const apply = type.includes('apply');
    const r = ask({
      method: apply ? 'PATCH' : 'POST',
      path: apply ? `${MAPS}/a` : MAPS,
      query: { fieldManager: 'test' },
      headers: { 'content-type': type },
      body: open.repeat(5_000),
    });
    expect([type, r.code]).toEqual([type, 400]);
    expect(JSON.stringify(r.body)).toContain('exceeded max depth of 250');
  }
  expect(c.sim.faults).toEqual([]);
});
