import { expect, it } from 'vitest';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { MS } from '../../../engine/sim/time.ts';
import { isFailure } from '../../../protocol/outcome.ts';
import { Dice } from '../../../tooling/testing/kustomize/Dice.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { randomWorkload } from '../../../tooling/testing/time/randomWorkload.ts';
import { TimeLab } from '../../../tooling/testing/time/TimeLab.ts';
import { apply, load, SERVICE_AND_CLIENT } from '../../../tooling/testing/time/timeManifests.ts';
import { endlessLoad } from '../load/loadAnswer.ts';

/** A watch event reaches the client this soon after its write. */
const WATCH_US = 10 * MS;

/** Collects, as `kubectl get pods --watch` would, when each Pod became ready or stopped being so. */
function watchReadiness({ driver }: TimeLab): ReadonlyMap<string, readonly number[]> {
  const flips = new Map<string, number[]>();
  const query = { watch: 'true', labelSelector: 'app=web' };
  driver.open(
    { method: 'GET', path: '/api/v1/namespaces/default/pods', query },
    {
      onOpen: () => undefined,
      onClose: () => undefined,
      onEvent({ type, object }) {
        const { metadata, status } = object as Pod;
        const times = flips.get(metadata!.uid!) ?? [];
        flips.set(metadata!.uid!, times);
        const isReady =
          type !== 'DELETED' &&
          status?.conditions?.find((c) => c.type === 'Ready')?.status === 'True';
        if (Number(isReady) !== times.length % 2) times.push(driver.now());
      },
    },
  );
  return flips;
}

const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);

it.each(Array.from({ length: sweep(200, 25) }, (_, i) => i + 1))(
  '[WT2] random workload %i agrees with kubectl and the client',
  async (seed) => {
    const dice = new Dice(seed);
    const { subject, setup, steps } = randomWorkload(dice);
    const lab = new TimeLab(subject);
    const since = lab.driver.now();
    const flips = watchReadiness(lab);
    const mode = dice.one('iptables', 'iptables', 'ipvs', 'nftables', 'userspace');
    if (mode !== 'iptables') await lab.take({ command: { do: 'proxyMode', mode } });
    await lab.take(
      apply(...SERVICE_AND_CLIENT),
      { wait: 4 },
      ...setup,
      load(4, { keepAlive: dice.chance(0.3) }),
    );
    const isOpen = dice.chance(0.3);
    for (const step of steps) {
      await lab.take(step);
      if (isOpen) lab.view({ since });
    }
    await lab.take({ command: { do: 'stopLoad' } }, { wait: 3.5 });
    const table = await lab.run('kubectl get pods -l app=web --no-headers 2>/dev/null');
    const { pods, services, isCut } = lab.view({ since }).recording;
    expect(isCut).toBe(false);

    const present = pods.filter((pod) => pod.removedAt === undefined);
    const printed = table
      .split('\n')
      .filter(Boolean)
      .map((line) => line.split(/ +/));
    expect(
      present
        .map((pod) => [pod.name, pod.status.at(-1)!.value, pod.restarts.at(-1)!.value].join())
        .sort(),
    ).toEqual(printed.map(([name, , status, restarts]) => [name, status, restarts].join()));
    for (const { containers, restarts } of pods) {
      for (const { runs } of containers)
        expect(runs.map((run) => run.attempt)).toEqual([...runs.keys()]);
      // A bar begins before the kubelet reports it.
      expect(sum(containers.map((c) => c.runs.slice(1).length))).toBeGreaterThanOrEqual(
        restarts.at(-1)!.value,
      );
    }

    expect(pods.map((pod) => pod.uid).sort()).toEqual([...flips.keys()].sort());
    for (const { uid, ready } of pods) {
      const drawn = ready.flatMap(({ from, until }) =>
        until === undefined ? [from] : [from, until],
      );
      expect(drawn).toHaveLength(flips.get(uid)!.length);
      for (const [i, at] of drawn.entries())
        expect(Math.abs(at - flips.get(uid)![i]!)).toBeLessThan(WATCH_US);
    }

    const { results } = endlessLoad(lab.driver.run.cluster)!;
    const rows = [...pods, ...services].map((row) => row.requests);
    expect([sum(rows.map((row) => row.failed)), sum(rows.map((row) => row.total))]).toEqual([
      sum(results.filter(({ status }) => isFailure(status)).map(({ calls }) => calls)),
      sum(results.map(({ calls }) => calls)),
    ]);
  },
);
