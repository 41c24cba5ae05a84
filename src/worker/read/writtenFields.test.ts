import { expect, it } from 'vitest';
import type { Stored } from './ObjectSource.ts';
import { writtenFields } from './writtenFields.ts';

it('names a removed affinity, and not the labels that it has selected', () => {
  const term = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'web' } } };
  const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [term] };
  const pod = (spec: object) => ({ kind: 'Pod', spec }) as Stored;
  expect(writtenFields(pod({ affinity: { podAntiAffinity } }), pod({}))).toEqual([
    { path: 'spec.affinity.podAntiAffinity', name: 'podAntiAffinity', before: 'required' },
  ]);
});
