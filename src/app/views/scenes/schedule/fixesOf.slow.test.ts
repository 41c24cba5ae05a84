import { expect, it } from 'vitest';
import {
  SchedulingLab,
  specWith,
  workloadWith,
} from '../../../../tooling/testing/SchedulingLab.ts';
import { changedValue } from '../../inspector/why/changePod.ts';
import { showOf } from './Show.ts';

it.each([
  [3, '4'],
  [5, '2'],
  [7, '1.33'],
])('offers a request with which all %i replicas fit: %s CPU', async (replicas, cpu) => {
  const lab = new SchedulingLab();
  const answer = lab.ask(lab.create(workloadWith('web', replicas, specWith({ cpu: '12' }))));
  const { change, pod } = showOf(answer, { brief: false, withFixes: true }).fixes[0]!;
  expect(changedValue(change, pod)).toBe(cpu);
  const fixed = await new SchedulingLab().given(workloadWith('web', replicas, specWith({ cpu })));
  const own = fixed.decisions().filter(({ key }) => key.startsWith('default/web-'));
  expect(own.filter(({ outcome }) => outcome === 'scheduled')).toHaveLength(replicas);
});
