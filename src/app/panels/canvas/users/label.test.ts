import { expect, it } from 'vitest';
import { endsOf, firstFitting, shorterNames } from './label.ts';

const labelOf = (name: string, ...others: string[]) => ({
  name,
  short: name,
  letters: 'I',
  names: [name, ...others],
});

it('shortens a workload’s name by whole words, as long as it stays unique', () => {
  const name = 'ingress-nginx-controller';
  expect(firstFitting(shorterNames(labelOf(name, 'web')), 100)).toBe('ingress-nginx');
  expect(firstFitting(shorterNames(labelOf(name, 'ingress-nginx-admission')), 100)).toBe('');
});

it('shortens the name of a node or a zone from its start', () => {
  expect(endsOf('ip-10-0-1.ec2.internal')).toEqual([
    'ip-10-0-1.ec2.internal',
    'ip-10-0-1',
    '10-0-1',
    '0-1',
    '1',
  ]);
});
