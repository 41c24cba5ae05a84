import type { ComponentType } from 'react';
import { create } from 'zustand';
import type { Journey, OutsideAddress } from '../../../../protocol/journey.ts';

/** What the browser's page shows: an answer, or why nothing was sent. */
export type Visited =
  | { readonly journey: Journey; readonly address: string }
  | { readonly problem: string; readonly host: string };

interface RequestState {
  /** The text of the address bar; undefined until the user types or sends. */
  readonly typed: string | undefined;
  readonly addresses: readonly OutsideAddress[];
  readonly visited: Visited | undefined;
  /** The client of a request that the view has sent and the worker has not finished. */
  readonly sending: 'browser' | 'pod' | undefined;
  /** The request that is drawn, and the index of its current stop. */
  readonly journey: Journey | undefined;
  readonly stop: number;
  /** The user's requests, the newest first. */
  readonly tried: readonly Journey[];
  /** The root of the user's newest change. Requests before it say nothing about the present. */
  readonly changed: number;
}

export const useRequest = create<RequestState>(() => ({
  typed: undefined,
  addresses: [],
  visited: undefined,
  sending: undefined,
  journey: undefined,
  stop: 0,
  tried: [],
  changed: 0,
}));

/** Returns the text of the address bar. */
export function addressIn({ typed, addresses }: RequestState): string {
  return typed ?? addresses[0]?.address ?? '';
}

/** Returns whether the dot has stops ahead of it. */
export function isUnderWay({ journey, stop }: RequestState): boolean {
  return journey !== undefined && stop < journey.stops.length - 1;
}

/** Returns whether a request has been sent whose dot has not passed its last Service yet. */
export function awaitsCall({ sending, journey, stop }: RequestState): boolean {
  const ahead = journey?.stops.slice(stop + 1) ?? [];
  return sending !== undefined || ahead.some(({ code }) => code.startsWith('service.'));
}

/** Returns why the browser's answer is out of date: a later change, or another client's request. */
export function whyPast({
  visited,
  journey,
  changed,
}: RequestState): 'changed' | 'other' | undefined {
  if (!visited || !('journey' in visited)) return undefined;
  const { root } = visited.journey;
  if (root < changed) return 'changed';
  return journey && journey.root > root ? 'other' : undefined;
}

/** Components that replace the browser's page and status, as they do while a load runs. */
export const useBrowserCover = create<{
  readonly cover?: { readonly Page: ComponentType; readonly Status: ComponentType } | undefined;
}>(() => ({}));
