import { expect, it } from 'vitest';
import type { AppliedObject } from '../../../../kubectl/apply/applyText.ts';
import { diffOf } from './diffOf.ts';

const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [] } };
const deployment = (replicas: number, generation: number) => ({
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'shop', generation, resourceVersion: String(generation) },
  spec: { replicas, template },
  status: { observedGeneration: generation },
});
const diff = (result: object) =>
  diffOf({ verb: 'configured', line: 1, problems: [], ...result } as unknown as AppliedObject);

it('shows what the manifest changes, without the status and what every write changes', () => {
  const { lines } = diff({ before: deployment(1, 1), after: deployment(2, 2) });
  expect(JSON.stringify(lines)).toMatch(/replicas: 1.*replicas: 2/);
  expect(diff({ before: deployment(1, 1), after: deployment(1, 2) }).lines).toEqual([]);
});

it('makes a Pod of a template, and none of other kinds', () => {
  expect(diff({ after: deployment(1, 1) }).pod).toEqual({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { labels: { app: 'web' }, name: 'web-…', namespace: 'shop' },
    spec: template.spec,
  });
  expect(diff({ after: { kind: 'ConfigMap' } }).pod).toBeUndefined();
});

it('shows a refusal at the line of its first problem', () => {
  const refused = diff({ verb: 'failed', message: 'invalid', problems: [{ line: 7 }] });
  expect(refused).toMatchObject({ kind: 'failed', line: 7, message: 'invalid', lines: [] });
});
