import { expect, it } from 'vitest';
import type { Node } from '../../engine/api/core/node/fields.ts';
import type { PersistentVolume } from '../../engine/api/core/persistentvolume/fields.ts';
import { localDisk } from './localDisk.ts';
import { nodeFields } from './nodeRow.ts';

it('lists only the labels that people set', () => {
  const own = ['disk', 'mykubernetes.io/a', 'node-role.kubernetes.io/gpu'];
  const builtIn = [
    'kubernetes.io/os',
    'node-role.kubernetes.io/control-plane',
    'eks.amazonaws.com/nodegroup',
  ];
  const labels = Object.fromEntries([...builtIn, ...own].map((key) => [key, 'x']));
  expect(nodeFields({ metadata: { labels } } as Node).labels).toEqual(own.map((key) => `${key}=x`));
});

function diskOn(values: string[], phase: string, operator = 'In') {
  const nodeSelectorTerms = [
    { matchExpressions: [{ key: 'kubernetes.io/hostname', operator, values }] },
  ];
  const spec = {
    capacity: { storage: '1Ki' },
    claimRef: { namespace: 'shop', name: 'data' },
    nodeAffinity: { required: { nodeSelectorTerms } },
  };
  return localDisk({ spec, status: { phase } } as PersistentVolume);
}

it('takes a volume for a local disk if only one node can use it', () => {
  expect(diskOn(['a'], 'Bound')?.claim).toEqual({ namespace: 'shop', name: 'data' });
  expect(diskOn(['a'], 'Released')).toEqual({ node: 'a', bytes: 1024, phase: 'Released' });
  expect(diskOn(['a', 'b'], 'Bound')).toBeUndefined();
  expect(diskOn(['a'], 'Bound', 'NotIn')).toBeUndefined();
});
