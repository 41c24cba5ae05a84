import type { Application } from '../../../../protocol/application.ts';
import { workloadsOf } from './changes/withGonePods.ts';
import { NO_CHANGES } from './layout/Changes.ts';
import type { Setting } from './layout/Drawing.ts';
import { COLUMNS_MAX, drawFrame } from './layout/frames.ts';
import { heightOf, stack } from './layout/places.ts';
import { Reserved } from './layout/Reserved.ts';
import { boxOfFrames, scaleFor } from './layout/scales.ts';
import type { Panel } from './states.ts';
import type { Wording } from './useWording.ts';

/** In detail, or as the overview. A `cramped` application is drawn in detail, but its box cannot hold all of it. */
export type DiagramForm = 'whole' | 'cramped' | 'overview';

/** The shares of the legible scale from which the details fit, and from which most of them are in view. */
const SHARE = { whole: 0.995, cramped: 0.72 };

type Fitting = Pick<Panel, 'box' | 'scales' | 'isWhole' | 'savesHeight'>;
type Look = Wording & Pick<Setting, 'reached'>;

/** Returns an application without what changes with its Pods. Each card has room for two. */
export function withoutPods({ namespaces, calls }: Application): Application {
  return {
    namespaces: namespaces.map((ns) => ({
      ...ns,
      totals: { ...ns.totals, pods: 0, ready: 0 },
      services: ns.services.map((service) => ({ ...service, endpoints: [] })),
      workloads: ns.workloads.map(({ gauge: _, job: __, ...own }) => ({
        ...own,
        pods: [],
        ready: 0,
        wanted: own.kind === 'Pod' ? 1 : 2,
      })),
    })),
    calls,
  };
}

/** Returns the share of the legible scale at which all of an application is in a box, if it is drawn in detail. */
function wholeShare(
  { namespaces, calls }: Application,
  { box, scales, savesHeight = false }: Fitting,
  look: Look,
): number {
  const setting: Setting = {
    ...look,
    ...boxOfFrames(box, scaleFor(namespaces, box, scales), namespaces.length),
    savesHeight,
    stacked: box.stacked,
    calls,
    settled: calls,
    findings: [],
    slots: () => [],
    earlier: [],
    later: [],
    reserved: new Reserved(),
    changes: NO_CHANGES,
    isSketch: true,
  };
  const frames = stack(namespaces.map((ns) => drawFrame(ns, setting)));
  const width = Math.max(...frames.map(({ sheet }) => sheet.width));
  return Math.min(box.width / width, box.height / heightOf(frames)) / scales.least;
}

/** Returns the form of a small application, given `withoutPods`. `keepsFocus`: a focus stays open although all would fit. */
export function formFor(
  facts: Application,
  fitting: Fitting,
  look: Look,
  keepsFocus = false,
): DiagramForm {
  const { box, isWhole, savesHeight } = fitting;
  const count = workloadsOf(facts).length;
  if (box.height === Infinity) return count > COLUMNS_MAX ? 'overview' : 'whole';
  if (count <= (isWhole ? 1 : COLUMNS_MAX)) return 'whole';
  const share = wholeShare(facts, fitting, look);
  if (share >= SHARE.whole) return keepsFocus ? 'cramped' : 'whole';
  // The pane beside the editor has two columns, so a third card would be out of view.
  const isMostlyOutside = count === COLUMNS_MAX && (savesHeight || share < SHARE.cramped);
  return count > COLUMNS_MAX || isMostlyOutside ? 'overview' : 'cramped';
}
