import type { ComponentType } from 'react';
import type { TextKey } from '../kit/translate.ts';
import type { Finding } from '../../../protocol/problems.ts';
import type { Layout } from '../graph/layout.ts';
import type { CommonStep } from '../story/commonStep.ts';
import type { Hop, HopParams, Story } from '../story/Hop.ts';
import type { ClusterView } from './ClusterView.ts';

/** One step of a scene. */
export interface Beat {
  /** The label of the beat in the progress bar. */
  readonly name: TextKey;
  /** The caption, with its first half in bold. */
  readonly caption: TextKey;
  readonly params: HopParams;
  /** How long it stays at Story pace and normal reading speed, ms. */
  readonly ms: number;
  /** The cluster's time in the picture, µs, if the cluster later changes what it shows. */
  readonly at?: number | undefined;
  /** Replaces the caption's number by the mark of a result. */
  readonly result?: 'good' | 'progress' | 'waiting' | 'failed';
  /** Is set if it shows nothing that is particular to this story, which may then skip it. */
  readonly common?: CommonStep;
  /** Screen readers do not announce the caption. */
  readonly silent?: boolean;
}

/** A scene's drawing animates once when `beat`, an index, changes. */
interface BeatIndex {
  readonly beat: number;
}

/** A decision of the engine, drawn beat by beat. */
export interface Scene {
  /** Becomes `data-scene` and the key of the line colour: `schedule`, `election`. */
  readonly kind: string;
  readonly beats: readonly Beat[];
  /** How a lecture finds it again: by the time of its hop, µs, and by the key of its subject. */
  readonly origin?: { readonly at?: number | undefined; readonly select?: string | undefined };
  /** Drawn on the map, in the diagram's pixels. Without it, `Large` covers the map. */
  readonly OnMap?: ComponentType<BeatIndex & { readonly l: Layout }>;
  /** Fills its box, and is used in a presentation. Without it, a presentation shows the map. */
  readonly Large?: ComponentType<BeatIndex>;
  /** Keeps the last beat open while it returns true, until the user's next action. */
  readonly staysWhile?: (cluster: ClusterView) => boolean;
  /** Delays its closing while the map has not caught up with what the scene has shown. */
  readonly isAheadOf?: (cluster: ClusterView) => boolean;
  /** Reads a scene that stays again before it comes back, because later hops have changed its facts. */
  readonly renew?: SceneCue['load'];
  /** Called when the user closes the scene with Escape, before it closes. */
  readonly onEscape?: () => void;
  /** Handles Step back at the first beat. */
  readonly onBack?: () => void;
  /** A link at the end of the caption. */
  readonly link?: { readonly text: TextKey; readonly params?: HopParams; readonly act: () => void };
}

/** A scene that a view draws itself. It stays until the view releases its claim. */
export interface ViewScene extends Scene {
  /** Handles a press after the last beat. */
  readonly onNext: () => void;
  /** At Story pace the clock waits until the last beat was read. */
  readonly holdsClock?: boolean;
  /** Called when the last beat was read, and a scene of a lower rank has waited for some seconds. */
  readonly giveWay?: () => void;
}

/** A sentence about the problem or the cell that the user went to. */
export interface CaptionNote extends Partial<Pick<Finding, 'tone'>> {
  /** A problem's number. */
  readonly n?: number;
  readonly text: string;
}

/** Announces the scene of a hop. */
export interface SceneCue {
  /** Loads code, texts and data. The worker is paused at the hop's moment or just after it. */
  readonly load: () => Promise<Scene | undefined>;
  /** Returns whether the scene already shows a later hop, which then gets no caption and no press. */
  readonly covers: (later: Hop) => boolean;
}

/** Returns the cue of a hop, if the hop opens a scene. */
export type CueOf = (hop: Hop, story: Story) => SceneCue | undefined;
