import type { Point, Rect } from '../../base/kit/geometry.ts';

/** The key of the point where the browser's wire enters the drawing. */
export const BROWSER = 'browser';

/** Returns the key of a gate in a workload's fence. */
export function gateKey(workload: string, direction: 'ingress' | 'egress'): string {
  return `${direction}:${workload}`;
}

/** Returns the key of a gate's workload; any other key stays. */
export const withoutGate = (key: string): string => key.replace(/^(?:in|e)gress:/, '');

/** Returns the key of the slot that a workload's refused Pods share. */
export const refusedKey = (workload: string): string => `${workload}#refused`;

/** Where the diagram has drawn what, in its own pixels. */
export interface Places {
  readonly width: number;
  readonly height: number;
  /**
   * Returns the box of an object, a Pod, a gate or the browser. What is not drawn by itself has the
   * box of what contains it: a card of the overview, or a frame's name.
   */
  box(key: string): Rect | undefined;
  /** Returns whether an open frame leaves an object out. */
  omits(key: string): boolean;
  /** Returns the box of a listener or a rule, if it is drawn. */
  row(key: string): Rect | undefined;
  /**
   * Returns the corners of the way along the wires: from the browser to an entrance or a Service, from
   * an entrance or a Pod to a Service, from a Service to a Pod. Other pairs get a way through the gutters.
   */
  way(from: string, to: string): readonly Point[] | undefined;
  /** Everything that a callout must not cover. */
  readonly taken: readonly Rect[];
}

/** Returns the key of a Pod's tile without the socket that stands out of it. */
export const tileKey = (pod: string): string => `${pod}#tile`;
