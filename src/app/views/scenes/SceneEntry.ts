import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { TextKeys } from '../../base/kit/translate.ts';
import { session } from '../../base/session/session.ts';
import type { Scene, SceneCue } from '../../base/stores/Scene.ts';
import type { ViewId } from '../../base/stores/views.ts';
import type { Hop, Story } from '../../base/story/Hop.ts';

/** Asks the cluster that the page shows. */
const pageOrder: SendOrder = (order) => session.order(order);

/** A scene's code and the question for its facts. */
export interface SceneSource<Facts = unknown> {
  readonly code: () => Promise<unknown>;
  readonly read: (order: SendOrder) => Promise<Facts | undefined>;
  /** Resolves to undefined if the facts cannot be replayed. */
  readonly load: () => Promise<Scene | undefined>;
}

/** What an action has led to. */
export interface Happened {
  readonly story: Story | undefined;
  /** The stories of earlier actions, oldest first. */
  readonly earlier?: readonly Story[];
  /** The scene's subject, as in links: `Deployment/default/web`. */
  readonly select?: string | undefined;
  /** The time of the hop that the scene explains, µs. The nearest one is taken. */
  readonly at?: number | undefined;
  /** All stories belong to one action, so a failure in any of them is preferred. */
  readonly isOneAction?: boolean;
}

/** How the page finds a scene. An `entry.ts` is in the first download, so it has nothing else. */
export interface SceneEntry<Facts = unknown> {
  /** The view that has the scene's subject. A lecture opens it when it goes live. */
  readonly view?: ViewId;
  /** Opens the scene at a hop, at Story pace. With a `view`, only while that view is shown. */
  readonly cue?: (hop: Hop, story: Story) => (SceneSource<Facts> & SceneCue) | undefined;
  /** The link that offers a cue's scene where it would begin a second story. Without it, the scene opens. */
  readonly offer?: TextKeys['story'];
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
  readonly code: (name: SceneName) => Promise<(facts: never) => Scene>;
}

const DEFINITIONS = import.meta.glob<SceneDefinition>('./*/definition.ts', { import: 'entry' });

/** Loads the definition in a scene's folder. */
export const loadDefinition = (name: SceneName) => DEFINITIONS[`./${name}/definition.ts`]!();

/** Returns the function that downloads all that a scene needs in the page. */
export function codeOf(name: SceneName) {
  return async () => (await loadDefinition(name)).code(name) as Promise<(facts: unknown) => Scene>;
}

/** Returns a source that fetches the code while the worker reads the facts. */
export function sceneSource<Facts>(
  code: () => Promise<(facts: Facts) => Scene>,
  read: (order: SendOrder) => Promise<Facts | undefined>,
  origin: Scene['origin'] = {},
): SceneSource<Facts> {
  const load = async () => {
    const [sceneOf, facts] = await Promise.all([code(), read(pageOrder)]);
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
