import { Simulation } from '../../../engine/sim/Simulation.ts';
import { imageInternals } from '../../../worker/simulated/imageInternals.ts';
import { WATCHED } from '../../../clients/cli/view/resources.ts';
import { EPOCH } from '../../../engine/sim/time.ts';
import type { Candidate } from '../../../worker/answers/diagnosis/examine.ts';
import { examine } from '../../../worker/answers/diagnosis/examine.ts';
import { Sources } from '../../../worker/answers/diagnosis/Sources.ts';
import { ClusterIndex } from '../../../worker/read/ClusterIndex.ts';
import type { Internals, PodSocket, Source } from '../../../worker/read/Internals.ts';
import type { Stored } from '../../../worker/read/ObjectSource.ts';
import type { ObservedCall, Unrouted } from '../../../worker/read/ObservedCall.ts';
import { WatchedSource } from '../../../worker/real/WatchedSource.ts';

/** What a source knows besides its objects. */
interface Fact {
  /** The cluster is a real one, and these may not be read: `Secret`, or `Secret/NAMESPACE`. */
  readonly hidden?: readonly string[];
  readonly socket?: PodSocket & { readonly pod: string };
  /** The variables with which the containers have started. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly call?: ObservedCall;
  readonly unrouted?: Unrouted;
}

/** Objects and facts in any nesting. An object replaces an earlier one of the same name. */
export type World = Stored | Fact | readonly World[];

const flatten = (world: World): readonly (Stored & Fact)[] =>
  Array.isArray(world) ? world.flatMap(flatten) : [world as Stored & Fact];

function internalsOf(facts: readonly Fact[]): Internals {
  const env = facts.find((fact) => fact.environment)?.environment;
  const internals: Partial<Internals> = {
    calls: {
      changes: 0,
      acceptedAt: 0,
      refused: [],
      lastUnrouted: facts.find((fact) => fact.unrouted)?.unrouted,
      all: () => facts.flatMap(({ call }) => call ?? []),
    },
    machines: () => [],
    describedImage: () => undefined,
    images: imageInternals(new Simulation(1), () => undefined),
    takenNames: () => [],
    socketsOf: ({ metadata }) =>
      facts.flatMap(({ socket }) => (socket && socket.pod === metadata?.name ? socket : [])),
    containerOf: () => ({ isRunning: true, env }),
    failuresOn: () => undefined,
    processesVersion: () => 0,
    runtimeVersion: () => 0,
  };
  return internals as Internals;
}

function sourceWith(parts: readonly (Stored & Fact)[]): Source {
  const hidden = parts.find((part) => part.hidden)?.hidden;
  const hides = (kind: string, namespace: string): boolean =>
    (hidden ?? []).some((entry) => {
      const [hiddenKind, hiddenIn = namespace] = entry.split('/');
      return hiddenKind === kind && (namespace === '' || namespace === hiddenIn);
    });
  const gaps = hidden && { version: '', hides };
  const source = new WatchedSource({ kinds: WATCHED, gaps, now: () => EPOCH });
  for (const { kind, resource } of WATCHED) {
    const objects = parts.filter((part) => part.kind === kind);
    source.replace(
      resource,
      objects.filter(({ metadata }) => !hides(kind, metadata?.namespace ?? '')),
    );
  }
  return hidden ? source : Object.assign(source, { internals: internalsOf(parts) });
}

/** Applies all rules to plain objects at the time `EPOCH`, without hiding or joining any finding. */
export function findProblems(world: World): readonly Candidate[] {
  const source = sourceWith(flatten(world));
  const sources = new Sources(source);
  sources.update();
  const moment = { sources, machines: ClusterIndex.of(source), now: source.now };
  return [...sources.index.objects.keys()].sort().flatMap((key) => examine(moment, key).candidates);
}
