import { expect, it } from 'vitest';
import { keysNamed } from './checks.ts';

it('names the objects of checks, but no list, node or answer', () => {
  const checks = [
    { ready: 'deploy/web' },
    { get: 'svc/db', namespace: 'shop' },
    { get: 'pods' },
    { get: 'node/worker-1' },
    { get: 'deploy/api', spoiler: true },
    { run: 'kubectl get pods' },
  ];
  expect(keysNamed(checks, {})).toEqual(['Deployment/default/web', 'Service/shop/db']);
});
