import { create } from 'zustand';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';

/** A value of an object that both its manifest and the diagram show. */
export interface ObjectPart {
  /** The object as it is written: `Deployment/default/web`, and never one of its Pods. */
  readonly key: string;
  /**
   * A `selector` and a Pod's `label` read `app=web`. `port` and `targetPort` are a Service's, and
   * `containerPort` is the number that a Pod listens on. A route's `backend` reads `web:80`. A `key` is
   * in a ConfigMap or a Secret.
   */
  readonly is:
    | 'name'
    | 'selector'
    | 'label'
    | 'port'
    | 'targetPort'
    | 'containerPort'
    | 'backend'
    | 'key';
  readonly text: string;
}

/** A value that must match another. */
export interface MatchingPart extends ObjectPart {
  /** If it does not match: the offsets in its text at which the difference begins and ends. */
  readonly differs?: readonly [number, number] | undefined;
}

/** What the editor's caret means for the diagram. */
interface Matches {
  /** The key of the object that the caret is in, or ''. */
  readonly object: string;
  readonly parts: readonly MatchingPart[];
}

export const useMatches = create<Matches>(() => ({ object: '', parts: [] }));

/** Replaces the caret's object and the matching values, unless they are the same. */
export function setMatches(matches: Matches): void {
  if (!equalJson(matches, useMatches.getState())) useMatches.setState(matches);
}
