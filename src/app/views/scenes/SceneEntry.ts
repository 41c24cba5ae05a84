import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { RequestPath } from '../../../protocol/requestPath.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { session } from '../../base/session/session.ts';
import type { Scene, SceneCue } from '../../base/stores/Scene.ts';
import type { ViewId } from '../../base/stores/views.ts';
import type { Hop, Story } from '../../base/story/Hop.ts';

/** Asks the cluster that the page shows. A lecture reads its scenes from a hidden one instead. */
export const pageOrder: SendOrder = (order) => session.order(order);

/** A scene's code and the question for its facts. */
export interface SceneSource<Facts = unknown> {
  readonly code: () => Promise<unknown>;
  readonly read: (order: SendOrder) => Promise<Facts | undefined>;
  /** Resolves to undefined if the facts cannot be replayed. */
  readonly load: (order?: SendOrder) => Promise<Scene | undefined>;
}

/** What an action has led to. */
export interface Happened {
  readonly story: Story | undefined;
  readonly requests: readonly RequestPath[];
  /** The stories of earlier actions, oldest first. */
  readonly earlier?: readonly Story[];
  /** The scene's subject, as in links: `Deployment/default/web`. */
  readonly select?: string | undefined;
  /** The time of the hop that the scene explains, µs. The nearest one is taken. */
  readonly at?: number | undefined;
  readonly path?: PathChoice;
  /** All stories belong to one action, so a failure in any of them is preferred. */
  readonly isOneAction?: boolean;
}

/** How the path of a request is drawn. */
export interface PathChoice {
  /** The newest request is drawn, with the tally and the beats that it has in the Traffic view. */
  readonly asInView?: boolean;
  /** The assumed number of Services. */
  readonly services?: number | undefined;
  /** The connection's second packet is drawn. */
  readonly later?: boolean | undefined;
  /** Only this many of the newest requests are counted. */
  readonly tally?: number | undefined;
}

/** How the page finds a scene. An `entry.ts` is in the first download, so it has nothing else. */
export interface SceneEntry<Facts = unknown> {
  /** The view that has the scene's subject. A lecture opens it when it goes live. */
  readonly view?: ViewId;
  /** Opens the scene at a hop, at Story pace. With a `view`, only while that view is shown. */
  readonly cue?: (hop: Hop, story: Story) => (SceneSource<Facts> & SceneCue) | undefined;
  /** Offers the scene under Why. `hasOwner` is asked about a deleted Pod. */
  readonly explain?: (
    hop: Hop,
    hops: readonly Hop[],
    hasOwner: (pod: string) => boolean,
  ) => SceneSource<Facts> | undefined;
  /** Names the scene of an action. If that has no facts, the first hop with a cue or an explanation decides. */
  readonly find?: (happened: Happened) => SceneSource<Facts> | undefined;
}

/** What a scene's `definition.ts` has besides its picture. */
export interface SceneDefinition extends SceneEntry {
  /** Loads its drawing and texts, and returns the function that turns facts into a `Scene`. */
  readonly code: (name: SceneName) => Promise<unknown>;
}

const DEFINITIONS = import.meta.glob<SceneDefinition>('./*/definition.ts', { import: 'entry' });

/** Loads the definition in a scene's folder. */
export const loadDefinition = (name: SceneName) => DEFINITIONS[`./${name}/definition.ts`]!();

/** Returns the function that downloads all that a scene needs. A lecture calls it ahead of time. */
export function codeOf(name: SceneName) {
  return async () => (await loadDefinition(name)).code(name) as Promise<(facts: unknown) => Scene>;
}

/** Returns a source that fetches the code while the worker reads the facts. */
export function sceneSource<Facts>(
  code: () => Promise<(facts: Facts) => Scene>,
  read: (order: SendOrder) => Promise<Facts | undefined>,
  origin: Scene['origin'] = {},
): SceneSource<Facts> {
  const load = async (order = pageOrder) => {
    const [sceneOf, facts] = await Promise.all([code(), read(order)]);
    return facts && { origin, ...sceneOf(facts) };
  };
  return { code, read, load };
}

/** Returns the entry of a scene that opens at the first of some hops, and covers those within `spanUs` of it. */
export function spanEntry<Facts>(
  isPart: (hop: Hop) => boolean,
  spanUs: number,
  sourceAt: (at: number) => SceneSource<Facts>,
): SceneEntry<Facts> {
  const follows = (first: Hop, later: Hop): boolean =>
    isPart(first) && isPart(later) && later.at - first.at <= spanUs;
  return {
    cue: (hop, { hops }) =>
      hops.find((first) => follows(first, hop))?.n === hop.n
        ? { ...sourceAt(hop.at), covers: (later) => follows(hop, later) }
        : undefined,
    find: ({ at }) => (at === undefined ? undefined : sourceAt(at)),
  };
}
