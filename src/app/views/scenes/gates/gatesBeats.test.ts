import { describe, expect, it } from 'vitest';
import type { Passage } from '../../../../protocol/scenes.ts';
import { gatesBeats } from './gatesBeats.ts';

const added = (name: string, plugin = '') => ({ path: `spec.${name}`, name, value: '1', plugin });

const STORED: Passage = {
  client: 'kubectl',
  pod: undefined,
  verb: 'create',
  resource: 'pods',
  kind: 'Pod',
  namespace: 'default',
  name: 'web',
  workload: 'web',
  user: 'jane',
  groups: [],
  proof: 'certificate',
  role: 'ClusterRole edit',
  passed: ['who', 'may', 'fill', 'valid', 'limits'],
  webhooks: [],
  refusedAt: undefined,
  plugin: '',
  written: [],
  added: [added('restartPolicy')],
  invalid: [],
  quota: undefined,
  key: '/registry/pods/default/web',
  code: 201,
  reason: '',
  message: '',
  why: '',
  cause: undefined,
};

const beatsOf = (change: Partial<Passage>) => gatesBeats({ ...STORED, ...change });

describe('[WO44] the beats of the gates', () => {
  it.each<readonly [Partial<Passage>, string]>([
    [{}, 'fill valid limits stored'],
    [{ passed: ['who', 'may', 'fill'], refusedAt: 'valid' }, 'fill refused'],
    [{ passed: ['who', 'may'], refusedAt: 'fill' }, ''],
    [{ passed: ['who', 'may'], refusedAt: 'store' }, ''],
  ])('of %j show the added fields at: %s', (change, steps) => {
    const showing = beatsOf(change).filter((beat) => beat.added.length > 0);
    expect(showing.map((beat) => beat.step).join(' ')).toBe(steps);
  });

  it.each<readonly [Partial<Passage>, number, string]>([
    [{}, 2, 'passed passed open shut shut'],
    [{ passed: ['who'], refusedAt: 'may' }, -1, 'passed refused shut shut shut'],
    [{ passed: ['who', 'may', 'fill', 'limits'] }, -1, 'passed passed passed skipped passed'],
    [{ refusedAt: 'store' }, -1, 'passed passed passed passed passed'],
  ])('of %j have at beat %i: %s', (change, index, states) => {
    expect(beatsOf(change).at(index)!.gates.join(' ')).toBe(states);
  });

  it.each([
    ['abc', 'xyz', 'abxy'],
    ['abcde', 'x', 'abcx'],
    ['a', 'vwxyz', 'avwx'],
  ])('share four places between defaults %s and admission %s', (defaults, admitted, shown) => {
    const fields = [
      ...admitted.split('').map((name) => added(name, 'Priority')),
      ...defaults.split('').map((name) => added(name)),
    ];
    const last = beatsOf({ added: fields }).at(-1)!;
    expect(last.added.map(({ name }) => name).join('')).toBe(shown);
  });
});
