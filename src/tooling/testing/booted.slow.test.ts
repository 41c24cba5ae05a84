import { expect, it } from 'vitest';
import { Cluster } from '../../engine/Cluster.ts';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import { earlierBoot, keepBoot } from '../../clients/library/earlierBoots.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Run } from '../../worker/run/Run.ts';
import { bootedCluster, bootedOrigin, bootedRun } from './booted.ts';
import { POD, PODS } from './HostPage.ts';

/** Returns the hashes before and after a change. */
function hashesOf(cluster: Cluster): readonly string[] {
  const { sim } = cluster;
  const before = sim.hash();
  cluster.command({ do: 'request', method: 'POST', path: PODS, body: POD });
  sim.runUntil(sim.now + 15e6);
  return [before, sim.hash()];
}

it.each(['small', 'default', 'bare'])(
  'a restored cluster of the scenario %s equals a booted one, also after another has changed',
  (scenario) => {
    const config = scenarioConfig(scenario, 1);
    const booted = hashesOf(new Run(config).cluster);
    expect(hashesOf(bootedRun(config).cluster)).toEqual(booted);
    expect(hashesOf(bootedCluster(config))).toEqual(booted);
  },
);

it('the library and the tests share a boot, but only for equal configurations', () => {
  const { cluster } = bootDriver({ seed: 7, controlPlanes: 1, nodes: 0 }).run;
  const { seed, ...rest } = cluster.config;
  expect(earlierBoot({ ...rest, seed, epoch: undefined })).toBe(bootedOrigin(cluster.config));
  expect(hashesOf(bootedRun(cluster.config).cluster)).toEqual(hashesOf(cluster));
  const { version: _, ...unstated } = cluster.config;
  expect(earlierBoot(unstated)).toBe(bootedOrigin(cluster.config));
  expect(earlierBoot({ ...rest, seed, epoch: 7 })).toBeUndefined();
});

it('forgets the boot that was unused for longest', () => {
  const [used, unused, last] = [1, 2, 3].map(
    (seed) => new Cluster({ seed, controlPlanes: 1, workers: 59 }),
  );
  keepBoot(used!);
  keepBoot(unused!);
  earlierBoot(used!.config);
  keepBoot(last!);
  expect([used, unused, last].map((one) => !!earlierBoot(one!.config))).toEqual([
    true,
    false,
    true,
  ]);
});
