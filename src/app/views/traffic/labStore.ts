import { create } from 'zustand';
import type { LatencyModel } from '../../../engine/network/latency/LatencyModel.ts';
import type { LoadChoice } from './load/manifests.ts';

/** Parts of the lab, in the order of their switch. */
export const LAB_VIEWS = ['load', 'compare', 'syncs'] as const;

interface Lab {
  readonly view: (typeof LAB_VIEWS)[number];
  /** It covers the map, editor and inspector. */
  readonly whole: boolean;
  /** The Service that gets load, `default/web`; '' for the first one. */
  readonly target: string;
  readonly load: LoadChoice;
  readonly syncModel: LatencyModel['id'];
}

/** The lab's choices, preserved while another tab is open. */
export const useLab = create<Lab>(() => ({
  view: 'load',
  whole: false,
  target: '',
  load: { rate: 50, connections: 4, keepAlive: false },
  syncModel: 'published',
}));

/** Shows a part of the lab. */
export function showLabView(view: Lab['view']): void {
  useLab.setState({ view });
}

/** Lets the lab cover the page, or gives the room back. */
export function setLabWhole(whole: boolean): void {
  useLab.setState({ whole });
}

/** Chooses the Service that gets load. */
export function chooseLoadTarget(target: string): void {
  useLab.setState({ target });
}

/** Chooses the rate and the connections of the load. */
export function chooseLoad(load: LoadChoice): void {
  useLab.setState({ load });
}

/** Chooses the figures for the times of a sync. */
export function chooseSyncModel(syncModel: Lab['syncModel']): void {
  useLab.setState({ syncModel });
}
