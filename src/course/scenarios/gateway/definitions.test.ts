import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { gatewayDefinitions } from './definitions.ts';

// Even the descriptions are stored in the cluster and printed by kubectl explain.
it('keeps the Gateway API definitions that were released in 1.0.0', () => {
  const digest = createHash('sha256').update(gatewayDefinitions()).digest('hex');
  expect(digest.slice(0, 12)).toMatchInlineSnapshot(`"0c8fa41dd509"`);
});
