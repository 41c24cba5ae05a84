import type { TextKey, TextKeys } from '../../../../base/kit/translate.ts';
import type {
  AppCall,
  Application,
  AppNamespace,
  AppShelfItem,
  AppWorkload,
} from '../../../../../protocol/application.ts';
import type { Finding } from '../../../../../protocol/problems.ts';
import type { Point, Rect } from '../../../../base/kit/geometry.ts';
import type { Condition } from '../../../../base/draw/things.ts';
import type { MarkName } from '../../../../base/kit/marks.ts';
import type { Workload } from '../../../../base/stores/workloads.ts';
import type { Changes } from './Changes.ts';
import type { Reserved } from './Reserved.ts';
import type { Text, Tone } from './text.ts';
import type { ObjectPart } from '../../../../base/stores/matchStore.ts';

export type Icon =
  | 'entrance'
  | 'gateway'
  | 'route'
  | 'class'
  | 'grant'
  | 'service'
  | 'outside'
  | 'unknown'
  | 'ConfigMap'
  | 'Secret'
  | 'disk'
  | 'fold';

/** What a press on a thing does. The target is a key, or the name of a Namespace. */
export interface Action {
  readonly do: 'pod' | 'fold' | 'go';
  readonly target: string;
}

/** A box of the diagram. */
export interface Thing {
  /** Unique in its frame. It is the key of the object, if there is one and it is drawn once. */
  readonly id: string;
  readonly shape:
    | 'namespace'
    | 'entrance'
    | 'table'
    | 'row'
    | 'pill'
    | 'card'
    | 'tile'
    | 'mark'
    | 'slot'
    | 'gauge'
    | 'gate'
    | 'item'
    | 'gone'
    | 'outline'
    | 'note';
  readonly box: Rect;
  /** The column in which the arrow keys find it. */
  readonly column: number;
  readonly key?: string;
  /** What a press selects. */
  readonly uid?: string | undefined;
  readonly action?: Action | undefined;
  /** The id of the thing that it lies in or on. */
  readonly within?: string | undefined;
  readonly text?: Text;
  /** Text at its right edge. */
  readonly aside?: Text;
  /** The mark of a change, on its upper edge. */
  readonly tag?: Text;
  /** Its accessible name. A thing without one is not in the tree. */
  readonly label?: string;
  readonly description?: string;
  readonly level?: number;
  /** Class names. */
  readonly look?: string;
  readonly tone?: Tone | undefined;
  readonly icon?: Icon;
  readonly chip?: Workload | undefined;
  readonly mark?: MarkName;
  /** Set for a Pod. */
  readonly condition?: Condition;
  /** Sizes that the stylesheet of its shape reads as custom properties, px. */
  readonly sizes?: Readonly<Record<string, number>>;
  /** It has a button that sends a request. */
  readonly sends?: boolean;
  readonly workload?: AppWorkload;
  /** How full a gauge is, from 0 to 1. Its target is at the half. */
  readonly fill?: number;
  /** Set for every thing of a draft. */
  readonly draft?: 'existing' | 'new' | 'unfinished' | 'refused';
  /** The editor's marks: the caret is in its object, it has a matching value, or no file has it any more. */
  readonly hasCaret?: true;
  readonly isMatch?: true;
  readonly isLeftover?: true;
}

export interface Wire {
  readonly id: string;
  readonly points: readonly Point[];
  readonly look: 'solid' | 'dotted' | 'off' | 'tether';
  readonly tone?: Tone | undefined;
  /** Set for a backend's share of a rule. */
  readonly width?: number | undefined;
}

/** A small figure on a wire or an edge. */
export interface Sign {
  readonly id: string;
  readonly shape:
    | 'tip'
    | 'share'
    | 'pin'
    | 'plug'
    | 'unplugged'
    | 'misfit'
    | 'dangling'
    | 'loose'
    | 'socket'
    | 'cross'
    | 'ask'
    | 'probes'
    | 'gate';
  readonly at: Point;
  /** Degrees. */
  readonly turn?: number;
  readonly text?: string;
  /** The width of a gate or of a tip's wire, or the number of failed probes. */
  readonly size?: number;
  readonly tone?: Tone | 'pale' | undefined;
  /** The port that it shows, and whether that must match the value at the caret. */
  readonly part?: ObjectPart;
  readonly isMatch?: true;
}

/** The part of a frame that has its Gateways and routes. It draws on a `Sheet`. */
export interface GatewayPart<Sheet = unknown> {
  /** What is left for the shelf. */
  readonly shelf: readonly AppShelfItem[];
  /** The keys of the Services that rules name, in their order. */
  readonly backends: readonly string[];
  /** The x from which the rest of the frame is at its right; 0 if that is below it. */
  readonly beside: number;
  /** Returns its lower edge. */
  draw(sheet: Sheet): number;
  /** Draws what lies outside of the frame. */
  finish(sheet: Sheet): void;
}

/** What a draft adds to the drawing of a `Sheet`. */
export interface DraftPart<Sheet = unknown> {
  /** The keys of the objects and Pods that Apply would create. */
  readonly created: ReadonlySet<string>;
  /** The node ports that exist or that the manifest names. Apply may allocate others than its draft. */
  readonly nodePorts: ReadonlySet<number>;
  finish(sheet: Sheet): void;
}

/** The place of a unit in the grid of its frame. */
export interface GridPlace {
  readonly column: number;
  readonly row: number;
}

/** The room that the drawing of rules needs. */
export interface RuleRoom {
  /** The Namespaces that have tabs. Their frames are drawn even if they are empty. */
  readonly framed: readonly string[];
  /** The workloads whose missing Pods were refused. These share the slot `refusedKey(workload)`. */
  readonly refused: readonly string[];
}

/** What a picture that is short of room draws in less detail. */
export interface Brevity {
  /** If it is set, only these Pods and troubled ones have tiles. The others are marks. */
  readonly tiled?: ReadonlySet<string> | undefined;
  /** Services lack the note about their callers, and a selector that is neither wrong nor changed. Deleted Pods have no outline. */
  readonly isBare?: boolean;
  /** What lies behind these is left out, and must not look as if it were missing. */
  readonly endsAt?: 'services' | 'entrances';
}

/** What the layout reads besides the Namespaces. */
export interface Setting {
  readonly width: number;
  readonly height: number;
  /** The browser is above the diagram, not at its left. */
  readonly stacked: boolean;
  /** The rule that compares a request's path needs room at its entrance. */
  readonly hasPathRule?: boolean;
  /** All of it must be in view, so it gives up details before its text shrinks. */
  readonly savesHeight?: boolean;
  /** A presentation, a focus and a writing lesson are read without panning, so a frame whose shelf would be out of view gives up its secondary text. */
  readonly dropsNotes?: boolean;
  /**
   * All its states are known, and nothing can be added to them. So it keeps no space for later Pods, buttons
   * or rules, and may take forms that a new object would upset, such as an Ingress at the left.
   */
  readonly isFixed?: boolean;
  readonly t: (
    key: TextKeys['diagram'] | TextKey,
    values?: Readonly<Record<string, unknown>>,
  ) => string;
  readonly language: 'en' | 'ko';
  readonly chip: (namespace: string, name: string) => Workload;
  readonly calls: readonly AppCall[];
  /** Calls cannot be observed, so one that was not seen may have happened. */
  readonly missesCalls?: boolean;
  /** The calls that decide the columns: those of all states. They lag behind `calls` while nothing may move. */
  readonly settled: readonly AppCall[];
  readonly findings: readonly Finding[];
  /** Set while causes are hidden: what the user's requests have reached. */
  readonly reached: ReadonlySet<string> | undefined;
  /** Returns the keys of a workload's Pods by slot, with '' for a gap. */
  readonly slots: (workload: AppWorkload) => readonly string[];
  /** The states before and after this one that share its layout. */
  readonly earlier: readonly Application[];
  readonly later: readonly Application[];
  readonly reserved: Reserved;
  /** The cells that units had before, by the keys of their objects. */
  readonly cells?: ReadonlyMap<string, GridPlace> | undefined;
  readonly changes: Changes;
  readonly draft?: DraftPart;
  /** The application began as a draft, so its first workload leaves room for a Service and an Ingress. */
  readonly leavesRoom?: boolean;
  /** The keys of what Apply is creating. Each keeps its outline from the draft until it exists. */
  readonly awaited?: ReadonlySet<string>;
  readonly ruleRoom?: RuleRoom | undefined;
  /** The room that open rules need above the edges of frames, by Namespace. */
  readonly headroom?: ReadonlyMap<string, number>;
  readonly brevity?: Brevity | undefined;
  /** Only its size is wanted, so the wires between things are left out, which take most of the time. */
  readonly isSketch?: boolean;
  /** Is undefined until its code is loaded. */
  readonly gatewayPicture?:
    | ((ns: AppNamespace, setting: Setting, left: number) => GatewayPart)
    | undefined;
}
