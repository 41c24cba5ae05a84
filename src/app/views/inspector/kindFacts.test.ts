import { expect, it } from 'vitest';
import { kindFacts } from './kindFacts.ts';

it('describes a claim by its fields, and omits unset ones', () => {
  const claim = {
    spec: { accessModes: ['ReadWriteOnce'], storageClassName: 'standard' },
    status: { phase: 'Pending' },
  };
  expect(kindFacts('PersistentVolumeClaim', claim).map(([name, value]) => [name, value])).toEqual([
    ['phase', 'Pending'],
    ['accessModes', 'ReadWriteOnce'],
    ['storageClassName', 'standard'],
  ]);
  expect(kindFacts('ConfigMap', {})).toEqual([]);
});
