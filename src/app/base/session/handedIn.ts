import type { ComponentType } from 'react';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import type { ProxyMode } from '../../../engine/api/ProxyMode.ts';
import type { Finding } from '../../../protocol/problems.ts';
import type { ReachChanges } from '../../../protocol/reach.ts';
import type { SchedulingQuestion } from '../../../protocol/scheduling.ts';
import type { DocumentKinds } from '../documents/SavedDocument.ts';
import type { Layout } from '../graph/layout.ts';
import type { PanelId } from '../stores/panels.ts';
import type { Scene } from '../stores/Scene.ts';
import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { Way } from '../item/OpenItem.ts';

/** What code needs from folders that it must not import. Each `load` fetches its code at the first call. */
interface HandedIn {
  readonly loadScheduling: (question: SchedulingQuestion) => Promise<Scene | undefined>;
  readonly recallScene: (name: SceneName, origin: Scene['origin']) => Promise<Scene | undefined>;
  readonly loadMapProblems: () => Promise<ComponentType<{ map: HTMLElement; l: Layout }>>;
  readonly loadRemedyButton: () => Promise<ComponentType<{ problem: Finding; dataId: string }>>;
  readonly loadChangedCells: () => Promise<ComponentType<ReachChanges>>;
  /** Loads the function that opens lessons, course indexes and progress files, and lists those that stay `unread`. */
  readonly loadOpenFiles: () => Promise<
    (files: readonly [name: string, text: string][], unread?: readonly Problem[]) => void
  >;
  /** Loads the two functions that put a saved cluster in place of the current one. */
  readonly loadOpenShared: () => Promise<{
    readonly openShared: (code: string, file: string) => Promise<boolean>;
    readonly openSnapshot: (bytes: Uint8Array, file: string) => Promise<void>;
  }>;
  /** Opens what a URL names in the running page. */
  readonly moveTo: (url: string, way?: Way) => Promise<void>;
  /** Prepares that while the page is idle. Returns a function that calls it off, unless it has begun. */
  readonly expectMove: (url: string) => () => void;
  /** Does what the Start button of the course does. */
  readonly startCourse: () => Promise<void>;
  /** Adds the example of the view Traffic, and switches the mode of one machine's kube-proxy. */
  readonly switchWithExample: (machine: string, mode: ProxyMode) => Promise<void>;
  /** Does what the button Send requests does. */
  readonly sendRequests: () => Promise<void>;
  /** Does what the link Next problem does. */
  readonly nextProblem: () => Promise<void>;
  readonly loadDocumentKinds: () => Promise<DocumentKinds>;
  readonly loadDraft: () => Promise<{ readonly editGenerated: (text: string) => Promise<void> }>;
  /** Resolves to whether a lecture has files that are shared only by the user's choice. */
  readonly hasPrivateFiles: (source: string) => Promise<boolean>;
  /** Only `page` reads this. The other layers ask for a permission. */
  readonly isBlock: boolean;
  readonly PanelBody: ComponentType<{ tab: PanelId }>;
  /** The choice of kube-proxy's mode. A button of the map opens it with `data-part="mode"`. */
  readonly ProxyModes: ComponentType;
  /** Opens the scene of a probe's Event. */
  readonly ProbeLink: ComponentType<{ event: string }>;
}

let parts: HandedIn | undefined;

/** Takes the parts. The frame calls it before the first render. */
export function handIn(given: HandedIn): void {
  parts = given;
}

/** Returns the parts that the frame has handed in. */
export function handedIn(): HandedIn {
  if (!parts) throw new Error('The frame has not handed in its parts.');
  return parts;
}
