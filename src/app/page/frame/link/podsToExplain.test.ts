import { expect, it } from 'vitest';
import { podsToExplain } from './podsToExplain.ts';

it("lists the user's Pods, those without a node first", () => {
  const rows = [
    { namespace: 'kube-system', name: 'dns', node: '' },
    { namespace: 'default', name: 'placed', node: 'worker-1' },
    { namespace: 'shop', name: 'pending', node: '' },
  ];
  const pods = new Map(rows.map((row) => [row.name, row]));
  expect(podsToExplain({ pods } as never)).toEqual(['shop/pending', 'default/placed']);
});
