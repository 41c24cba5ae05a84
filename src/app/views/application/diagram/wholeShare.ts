import type { Application } from '../../../../protocol/application.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { NO_CHANGES } from './layout/Changes.ts';
import type { Setting } from './layout/Drawing.ts';
import { drawFrame } from './layout/frames.ts';
import { heightOf, stack } from './layout/places.ts';
import { Reserved } from './layout/Reserved.ts';
import { roomOfFrames, scaleFor, type Scales } from './layout/scales.ts';
import type { Wording } from './useWording.ts';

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

/** Returns the share of the legible scale at which all of an application is in a panel, if it is drawn in detail. */
export function wholeShare(
  { namespaces, calls }: Application,
  panel: Size & Pick<Setting, 'stacked'>,
  scales: Scales,
  look: Wording & Pick<Setting, 'reached' | 'savesHeight'>,
): number {
  const setting: Setting = {
    ...look,
    ...roomOfFrames(panel, scaleFor(namespaces, panel, scales), namespaces.length),
    stacked: panel.stacked,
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
  return Math.min(panel.width / width, panel.height / heightOf(frames)) / scales.least;
}
