import type { BackEnd } from '../../../engine/network/latency/responseTime.ts';
import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { SubviewName } from '../../../protocol/subviews.ts';
import type { AccessForm } from '../stores/accessForm.ts';
import type { InspectorTab } from '../stores/inspectorTab.ts';
import type { LARGE_VIEWS } from '../stores/largeView.ts';
import type { PanelId } from '../stores/panels.ts';
import type { CellKeys } from '../stores/reachStore.ts';
import type { TrafficTab } from '../stores/trafficTab.ts';
import type { RequestLeg } from '../stores/requestLegs.ts';
import type { ViewId } from '../stores/views.ts';
import type { TimeSettings } from '../../../protocol/timeSettings.ts';

/**
 * What is on screen. It says nothing about the cluster's state, so going to a screen is always safe.
 * Objects are named by their keys (`Pod/default/web`), and '' means none. Each field is also a URL parameter.
 */
export interface Screen extends TimeSettings {
  readonly view: ViewId;
  readonly details: boolean;
  /** The object in the inspector. */
  readonly select: string;
  /** The inspector's tab. */
  readonly inspect: InspectorTab;
  /** The panel in front. Going to a panel that is part of a view, such as `rules`, opens that view. */
  readonly panel: PanelId | '';
  /** The terminal is enlarged. */
  readonly enlarged: boolean;
  /** The section of the Lessons page. */
  readonly section: string;
  /** The chapter that the Lessons page shows; '' for the one in which the learner continues. */
  readonly chapter: string;
  /** The Pod whose scheduling table is open. */
  readonly why: string;

  /** The strip of what users get is shown before they send anything, aimed at `target` and `client`. */
  readonly users: boolean;

  /** The only Namespace that the Cluster view draws. */
  readonly namespace: string;
  /** The Cluster view draws the system's Pods. */
  readonly system: boolean;
  /** The workload whose calls the Cluster view shows while users send requests. */
  readonly workload: string;
  /** How the Cluster view shows a large cluster. */
  readonly overview: (typeof LARGE_VIEWS)[number];

  /** What the Application view shows. */
  readonly show: 'diagram' | SubviewName;
  /** What a subview is about: the opened Pod, or the Namespace of the matrix. */
  readonly subject: string;
  /** A Namespace that is unfolded in the diagram. */
  readonly unfold: string;
  /** The object that the diagram of a large application shows in detail. */
  readonly focus: string;
  /** The workload whose rollout is drawn in place of the diagram. */
  readonly rollout: string;
  /** The open cell of the matrix. */
  readonly cell: CellKeys | '';
  /** The action that Access asks about. */
  readonly access: AccessForm;

  /** The tab of the Traffic view. */
  readonly tab: TrafficTab;
  readonly leg: RequestLeg;
  /** The Service that is called (`default/web`), and its client (`default/client` or `outside`). */
  readonly target: string;
  readonly client: string;
  /** The Rules drawer is open, and the node that is chosen in it. */
  readonly rules: boolean;
  readonly node: string;
  /** The number of Services that Path and Race assume; 0 for the cluster's own. */
  readonly services: number;
  /** The variant of iptables that Race assumes. */
  readonly backend: BackEnd;

  readonly scene: SceneName | '';
  /** The name of the scene's current beat. */
  readonly beat: string;
  /** The time of the event that the scene explains, µs; 0 for the newest such event. */
  readonly moment: number;
  /** The object that the scene is about. */
  readonly about: string;
}
