import { describe, expect, it } from 'vitest';
import { excerptOf } from './excerptOf.ts';

const TEXT = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: p }
spec:
  podSelector: { matchLabels: { app: api } }
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 80
    - from: [{ namespaceSelector: {} }]
      ports: [{ port: 81 }]
`;

function excerpt(index: number): readonly string[] | undefined {
  const rule = ['spec', 'ingress', index];
  const lit = [
    ['spec', 'podSelector'],
    [...rule, 'ports'],
  ];
  const lines = { policy: 'NetworkPolicy/default/p', lit, shown: [rule] };
  return excerptOf(TEXT, lines, 'default')?.map((l) => `${l.number}${l.lit ? '*' : ''}`);
}

describe('the lines of a policy', () => {
  it('run from its selector to the rule, without a long gap', () => {
    expect(excerpt(0)).toEqual(['5*', '6', '7', '8', '9*', '10*']);
    expect(excerpt(1)).toEqual(['5*', '6', '11', '12*']);
  });

  it('are not taken from a file that lacks the rule', () => {
    expect(excerpt(2)).toBeUndefined();
  });
});
