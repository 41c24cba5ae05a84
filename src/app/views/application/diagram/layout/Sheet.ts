import type { AppNamespace } from '../../../../../protocol/application.ts';
import { plainText } from '../../../../../protocol/markup.ts';
import type { Finding } from '../../../../../protocol/problems.ts';
import type { Point, Rect } from '../../../../base/kit/geometry.ts';
import { affectedBy } from '../../problems/affectedBy.ts';
import type { FieldChange } from './Changes.ts';
import type { GridPlace, Setting, Sign, Thing, Wire } from './Drawing.ts';
import { namespaceKey } from './keys.ts';
import type { AtLeast } from './Reserved.ts';
import type { Port } from './router.ts';
import type { Text, Tone } from './text.ts';

/** The y of a frame's upper edge. Its name lies across it. */
export const FRAME_TOP = 16;
/** The room between a frame's left edge and what is drawn in it. */
export const FRAME_PADDING = 18;
/** The distance between two wires in a gap between rows. */
export const LANE = 6;
/** The height of a loose end whose text fits. A wire meets a box without a port at half of this. */
export const SMALL_H = 50;

/** A tether that is still to be routed. */
export interface Tether {
  readonly from: string;
  readonly to: string;
  readonly ports: readonly [Port, Port];
  readonly look: Wire['look'];
  readonly tone: Tone | undefined;
}

/** A wire from a listener to a route, or from a rule to a Service. Its start may be in another frame. */
export interface Routed extends Pick<Wire, 'look' | 'tone' | 'width'> {
  readonly from: string;
  readonly to: string;
  /** Its own port, in place of that of `from`. */
  readonly start?: Port;
  /** It is refused, and has a cross. */
  readonly isCut: boolean;
}

/** Where the Pods of a card join its calls. */
interface Callers {
  readonly pods: readonly (readonly [key: string, at: Point])[];
  /** The x of the line that collects them. */
  readonly bus: number;
}

/** The drawing of one Namespace, in coordinates that begin at the top of its frame. */
export class Sheet {
  readonly ns: AppNamespace;
  readonly setting: Setting;
  readonly things: Thing[] = [];
  readonly wires: Wire[] = [];
  readonly signs: Sign[] = [];
  readonly fences: Rect[] = [];
  /** What wires must avoid. It includes the room that is kept for Pods. */
  readonly blocks: Rect[] = [];
  readonly streets: number[] = [];
  /** Ports by key: for calls that arrive, for routes that arrive from above, and for both that leave. */
  readonly ins = new Map<string, Port>();
  readonly tops = new Map<string, Port>();
  readonly outs = new Map<string, Port>();
  /** The ports of Pods, for requests that pass no Service. */
  readonly podIns = new Map<string, Port>();
  readonly callers = new Map<string, Callers>();
  readonly tethers: Tether[] = [];
  readonly routed: Routed[] = [];
  /** The Gateways, to which the browser has a wire. */
  readonly entries: { readonly key: string; readonly works: boolean }[] = [];
  /** Boxes of gates, and of objects that are drawn as a part of something else. */
  readonly boxes = new Map<string, Rect>();
  /** The lines between two keys, by `from>to`. */
  readonly ways = new Map<string, readonly Point[]>();
  /** The pairs of keys that a wire joins. */
  readonly links: (readonly [from: string, to: string])[] = [];
  /** Where the browser's wire enters, if there is one. */
  door: Point | undefined;
  width: number;
  height = 0;
  /** The height of what lies above the frame. */
  above = 0;
  /** Where Services, cards and the shelf begin: beside or below the Gateways and routes. */
  indent = 0;
  drop = 0;
  /** The lower edge of the cards, above the shelf. */
  cardsEnd = 0;
  /** The form for a low panel: entrances, pills and tiles are flatter. */
  isFlat = false;
  /** Items leave out keys that need further lines, unless they have a change or a problem. */
  omitsKeys = false;
  /** Notes on calls, selectors, an autoscaler's range and the shelf's details are drawn only if they are wrong or changed. */
  isTerse = false;
  /** The tiles that each card keeps room for. */
  kept = 0;
  /** The Namespace in each state that shares the layout, and the union of these. */
  versions: readonly AppNamespace[];
  united: AppNamespace;
  /** The keys of what only other states have. It is drawn to keep its place, and then removed. */
  readonly vacant = new Set<string>();
  /** The keys of the Secrets that are drawn at a Gateway, even if another state has them on its shelf. */
  readonly certificates = new Set<string>();
  /** The changed fields that a thing's own text shows. */
  readonly marked = new Set<FieldChange>();
  /** The cell of each object. */
  readonly cells = new Map<string, GridPlace>();
  /** Returns the coordinate or size that something has in all states. */
  held: AtLeast = (_, value) => value;

  constructor(ns: AppNamespace, setting: Setting) {
    this.ns = ns;
    this.versions = [ns];
    this.united = ns;
    this.setting = setting;
    this.width = setting.width;
  }

  /** The x of the frame's left edge. The browser's wire runs in the margin before it. */
  get left(): number {
    return this.setting.stacked ? 8 : 20;
  }

  /** The column in which the arrow keys find Gateways and routes. */
  get bandColumn(): number {
    return this.indent > 0 ? -2 : 0;
  }

  /** The Namespace is gone, and its frame is only an outline. */
  get isDeleted(): boolean {
    return this.setting.changes.objects.get(namespaceKey(this.ns.name))?.is === 'deleted';
  }

  findingsAt(key: string): Finding[] {
    return this.setting.findings.filter((f) => affectedBy(f).includes(key));
  }

  fieldsOf(key: string): readonly FieldChange[] {
    return this.setting.changes.objects.get(key)?.fields ?? [];
  }

  /** Returns the word for an object that is named but not there. It is unknown if its kind may not be read. */
  absenceOf(kind: string): string {
    return this.setting.t(this.ns.unknownKinds?.includes(kind) ? 'unknown' : 'missing');
  }

  /** Returns the one of two sizes that this sheet uses. */
  sized({ usual, flat }: { readonly usual: number; readonly flat: number }): number {
    return this.isFlat ? flat : usual;
  }

  /** Adds a thing. The problems at its key are its description. */
  put(thing: Thing): Rect {
    const { language } = this.setting;
    const says = this.findingsAt(thing.key ?? '').map((f) => f.says[language]);
    const description = plainText(says.join(' '));
    this.things.push(description ? { ...thing, description } : thing);
    return thing.box;
  }

  /** Adds text without a box around it. */
  note(id: string, text: Text, [x, y]: Point): Rect {
    const box = { x, y, w: text.w, h: text.h };
    if (text.h > 0) this.put({ id, shape: 'note', box, text, column: -1 });
    return box;
  }

  /** Adds the lanes of a gap between two rows, and returns the gap's lower edge. */
  gap(y: number, lanes: number): number {
    for (let i = 0; i < lanes; i++) this.streets.push(y + LANE * (i + 1));
    return y + LANE * (lanes + 1);
  }
}

/** Returns the worst tone of some problems. */
export function toneOf(findings: readonly Finding[]): Tone | undefined {
  return findings.some((f) => f.tone === 'red') ? 'red' : findings[0]?.tone;
}

/** A column of a frame. */
export interface Column {
  readonly index: number;
  readonly x: number;
  readonly w: number;
  /** The lanes of the gutters at its left and right. */
  readonly before: readonly number[];
  readonly after: readonly number[];
}

/** Returns the port of a box that opens to the gutter at its left. */
export function leftPort(column: Column, x: number, y: number): Port {
  const free = Math.max(...column.before);
  return {
    stub: [
      [x, y],
      [free, y],
    ],
    lanes: column.before,
  };
}

export function rightPort(column: Column, x: number, y: number): Port {
  return {
    stub: [
      [x, y],
      [column.x + column.w + 2, y],
    ],
    lanes: column.after,
  };
}

/** Returns a port that leads up or down from a point to `free`. */
export function verticalPort([x, y]: Point, free: number, lanes: readonly number[]): Port {
  return {
    stub: [
      [x, y],
      [x, free],
    ],
    lanes: [x, ...lanes],
  };
}
