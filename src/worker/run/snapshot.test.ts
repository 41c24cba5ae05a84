import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { PLog } from '../../engine/sim/PLog.ts';
import { PMap } from '../../engine/sim/PMap.ts';
import { Cluster } from '../../engine/Cluster.ts';
import { ON_DEMAND } from '../../engine/machine/onDemand.ts';
import { presentState } from './versions/stateChanges.ts';
import { Run } from './Run.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot.ts';

const RELEASED = join(import.meta.dirname, '../../../e2e/recordings/released');

function released(): Uint8Array {
  return gunzipSync(readFileSync(join(RELEASED, '14ba4a1.snapshot.gz')));
}

function edited(bytes: Uint8Array, edit: (lines: string[]) => readonly string[]): Uint8Array {
  return new TextEncoder().encode(edit(new TextDecoder().decode(bytes).split('\n')).join('\n'));
}

/** Names and phases of the Pods that a cluster stores. */
function podsOf({ cluster }: Run): readonly string[] {
  const pods: string[] = [];
  const { cache } = cluster.apiServers.find((s) => s.apiServer.ready)!.apiServer.state;
  cache.range('/registry/pods/', '/registry/pods0', ({ value }, key) => {
    const { phase } = (value as { status: { phase: string } }).status;
    pods.push(`${key.slice('/registry/pods/'.length)} ${phase}`);
  });
  return pods;
}

function typeOf(v: unknown): string {
  if (v instanceof PMap) return 'PMap';
  if (v instanceof PLog) return 'PLog';
  return Array.isArray(v) ? 'list' : typeof v;
}

/** Describes the saved state of a fresh cluster's programs, one line per part. */
function shape(): string {
  const lines = new Set<string>();
  const { sim, runtimes } = new Cluster(scenarioConfig('default', 1));
  for (const program of ON_DEMAND) runtimes[0]!.processOf(program);
  for (const a of sim.actors) {
    const program = a.name.slice(a.name.indexOf('/') + 1);
    for (const [part, { state }] of a.parts) {
      const fields = Object.keys(state)
        .sort()
        .map((k) => `${k} ${typeOf(state[k])}`);
      lines.add(`${program} ${part}: ${fields.join(', ')}`.trimEnd());
    }
  }
  return `${[...lines].sort().join('\n')}\n`;
}

const ADVICE = `The state of a process has another shape than in versions/state.txt. Clusters that browsers and
files keep have the old one. A new field or part begins there as in a fresh process: look whether that
is right for one that has run for long. For everything else (another name, type or meaning) add a step
to CHANGES in src/worker/run/versions/stateChanges.ts. Then write the file anew:
npx vitest run src/worker/run/snapshot.test.ts -u`;

describe('a snapshot', () => {
  it('[WO19] of another version is brought to the present state: its shape is known', async () => {
    await expect(shape(), ADVICE).toMatchFileSnapshot('versions/state.txt');
  });

  it('[WO19] of the first release opens whole and goes on', () => {
    const snapshot = decodeSnapshot(released());
    const run = new Run(snapshot.config, snapshot);
    expect(snapshot.commands).toHaveLength(7);
    const pods = podsOf(run);
    expect(pods.filter((p) => /^default\/web-\S+ Running$/.test(p))).toHaveLength(5);
    const until = run.cluster.sim.now + 60e6;
    while (run.step(until));
    expect(run.cluster.sim.faults).toEqual([]);
    expect(podsOf(run)).toEqual(pods);
  });

  it('[WO19] of the first release, which names no parts, gets the right name for each', () => {
    const { config, cluster } = decodeSnapshot(released());
    const fresh = new Cluster(config).sim;
    const misnamed = cluster.sim.actors.flatMap(({ name, saved }) =>
      (saved?.parts ?? []).flatMap((state, i) => {
        const part = saved!.names![i];
        if (part === undefined) return [`${name} ${i}`];
        // Some parts and fields no longer exist; a wrong name shows as a part with no field in common.
        const present = Object.keys(fresh.find(name)!.parts.get(part)?.state ?? {});
        return present.length === 0 || present.some((f) => f in state) ? [] : [`${name} ${part}`];
      }),
    );
    expect(misnamed).toEqual([]);
  });

  it('[WO19] that was cut is refused, of whatever format', () => {
    const old = released();
    const now = encodeSnapshot(decodeSnapshot(old));
    expect(() => decodeSnapshot(edited(old, (l) => l.slice(0, -50)))).toThrow('was cut');
    expect(() => decodeSnapshot(edited(now, (l) => l.slice(0, -50)))).toThrow('was cut');
    expect(() => decodeSnapshot(edited(now, (l) => l.slice(0, 1)))).toThrow('was cut');
    expect(() => decodeSnapshot(edited(old, (l) => l.slice(0, 1)))).toThrow('no cluster');
    expect(() => decodeSnapshot(edited(old, ([f]) => [f!, '{}']))).toThrow('no cluster');
    expect(() => decodeSnapshot(new TextEncoder().encode('kind: Pod'))).toThrow('not a snapshot');
  });

  it('[WO19] goes through the changes since its version, which name programs and parts', () => {
    const { cluster, config } = decodeSnapshot(released());
    const rename = (program: string, part: string, state: Readonly<Record<string, unknown>>) =>
      program === 'kubelet' && part === 'nodeStatus'
        ? { ...state, known: state['registered'] }
        : state;
    const { sim } = presentState(cluster, config, 1, [rename]);
    const kubelet = sim.actors.find((a) => a.name === 'worker-1/kubelet')!.saved!;
    expect(kubelet.parts[kubelet.names!.indexOf('nodeStatus')]).toMatchObject({ known: true });
    expect(presentState(cluster, config, 2, [rename])).toBe(cluster);
  });
});
