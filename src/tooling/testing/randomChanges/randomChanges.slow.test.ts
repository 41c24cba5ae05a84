import { expect, it } from 'vitest';
import { APPLICATIONS } from './applications.ts';
import { ChangeLab } from './ChangeLab.ts';
import { drawChanges } from './changes.ts';
import { CLUSTER_APPLICATIONS } from './clusterApplications.ts';
import { runTrial } from './runTrial.ts';

/** `KUBARIUM_CHANGES=200` runs the whole trial, and prints each result. */
const WHOLE = Number(process.env['KUBARIUM_CHANGES'] ?? 0);
const COUNT = WHOLE || 2;
const SEED = Number(process.env['KUBARIUM_DRAW'] ?? 1);

it('has applications that work and get no problem', async () => {
  const lab = new ChangeLab();
  for (const application of [APPLICATIONS, ...Object.values(CLUSTER_APPLICATIONS)].flat()) {
    expect(await lab.start(application, application.objects), application.name).toBe('works');
    expect(lab.findings()).toEqual([]);
  }
});

it(
  'names the field of a random change, and calls its repair an improvement',
  { timeout: COUNT * 60_000 },
  async () => {
    const misses = [];
    let count = 0;
    for await (const result of runTrial(drawChanges(SEED, 3000))) {
      if (WHOLE) process.stdout.write(`${JSON.stringify(result)}\n`);
      if (result.names === 'missed' || result.verdict !== 'better') misses.push(result);
      if (++count === COUNT) break;
    }
    expect(count).toBe(COUNT);
    expect(misses.length, JSON.stringify(misses)).toBeLessThanOrEqual(COUNT / 10);
  },
);

// These subjects have fewer changes that break anything, so a whole trial may run out of them.
it.each(Object.entries(CLUSTER_APPLICATIONS))(
  'names the field of a random change to %s',
  { timeout: COUNT * 60_000 },
  async (subject, applications) => {
    const names = [];
    for await (const result of runTrial(drawChanges(SEED, 300, applications), false)) {
      if (WHOLE) process.stdout.write(`${JSON.stringify({ subject, ...result })}\n`);
      if (names.push(result.names) === (WHOLE || 1)) break;
    }
    expect(names.length).toBeGreaterThan(0);
    expect(names.filter((one) => one === 'missed').length).toBeLessThanOrEqual(names.length / 10);
  },
);
