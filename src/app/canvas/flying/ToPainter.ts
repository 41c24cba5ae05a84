import type { Course } from '../../graph/course.ts';
import type { Traffic } from '../../stores/traffic.ts';
import type { MessageKind } from '../../stores/viewStore.ts';
import type { Route } from '../../graph/route.ts';
import type { MarkName } from '../../kit/marks.ts';

/** A course with its number, and the number of its route. */
export interface NumberedCourse extends Course {
  readonly n: number;
  readonly way: number;
  readonly mark: MarkName;
}

/** How the diagram stands in its panel, and how marks look. Sizes in px of the panel. */
export interface Sight {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
  readonly width: number;
  readonly height: number;
  /** Device pixels to one of the panel. */
  readonly ratio: number;
  readonly still: boolean;
  /** The page lacks processor time, so fewer frames are drawn. */
  readonly slow: boolean;
  readonly hidden: Readonly<Partial<Record<MessageKind, boolean>>>;
}

/** What the page tells the worker that draws what travels. */
export type ToPainter =
  | { readonly say: 'canvas'; readonly canvas: OffscreenCanvas }
  | { readonly say: 'sight'; readonly sight: Sight }
  | { readonly say: 'colours'; readonly colours: Readonly<Record<string, string>> }
  /** Another layout: nothing of before is there. */
  | { readonly say: 'clear' }
  | {
      readonly say: 'change';
      readonly clock: Traffic['clock'];
      /** Routes that were not told before, numbered on. */
      readonly ways: readonly Route[];
      readonly gone: readonly number[];
      readonly more: readonly NumberedCourse[];
      /** Messages by route, where single ones say nothing. */
      readonly flow: readonly (readonly [way: number, count: number])[];
    };
