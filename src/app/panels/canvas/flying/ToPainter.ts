import type { Rect } from '../../../base/kit/geometry.ts';
import type { Course } from '../../../base/graph/course.ts';
import type { Traffic } from '../../../base/stores/traffic.ts';
import type { MessageKind } from '../../../base/stores/viewStore.ts';
import type { Route } from '../../../base/graph/route.ts';
import type { MarkName } from '../../../base/kit/marks.ts';

/** A course with its number, and the number of its route. */
export interface NumberedCourse extends Course {
  readonly n: number;
  readonly way: number;
  readonly mark: MarkName;
}

/** The diagram's viewport and the style of marks. Sizes are in panel pixels. */
export interface Sight {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
  readonly width: number;
  readonly height: number;
  /** Device pixels per panel pixel. */
  readonly ratio: number;
  readonly still: boolean;
  /** The page lacks processor time, so fewer frames are drawn. */
  readonly slow: boolean;
  readonly hidden: Readonly<Partial<Record<MessageKind, boolean>>>;
}

/** Messages from the page to the worker that draws moving messages. */
export type ToPainter =
  | { readonly say: 'canvas'; readonly canvas: OffscreenCanvas }
  | { readonly say: 'sight'; readonly sight: Sight }
  | { readonly say: 'colours'; readonly colours: Readonly<Record<string, string>> }
  /** Clears everything after a layout change. */
  | { readonly say: 'clear' }
  /** The boxes that marks pass beneath. */
  | { readonly say: 'labels'; readonly labels: readonly Rect[] }
  | {
      readonly say: 'change';
      readonly clock: Traffic['clock'];
      /** Routes not sent before; their numbers continue the sequence. */
      readonly ways: readonly Route[];
      readonly gone: readonly number[];
      readonly more: readonly NumberedCourse[];
      /** Message counts by route, used when single messages are too many to follow. */
      readonly flow: readonly (readonly [way: number, count: number])[];
    };
