import { create } from 'zustand';
import type { Journey, JourneyAnswer, OutsideAddress } from '../../../../protocol/journey.ts';
import { objectAddress } from '../../../../protocol/objectAddress.ts';
import type { TaskButton } from '../../../base/stores/lessonStore.ts';

/** How a request of the browser ended. One through a port-forward has no stops, and so no journey. */
export interface Result extends Pick<Journey, 'root' | 'outcome'> {
  readonly answer?: Pick<JourneyAnswer, 'status' | 'body' | 'isCut' | 'location'> | undefined;
}

/** What the browser's page shows: an answer, or why nothing was sent. */
export type Visited =
  | { readonly journey: Journey; readonly address: string }
  | { readonly forwarded: Result; readonly address: string }
  | { readonly problem: string; readonly host: string; readonly port?: number };

/** Returns the result of a visit whose request was sent. */
export function resultOf(visited: Visited | undefined): Result | undefined {
  if (!visited || 'problem' in visited) return undefined;
  return 'journey' in visited ? visited.journey : visited.forwarded;
}

/** A button of a lesson, and what came of its request. */
export interface Pressed {
  readonly button: TaskButton;
  readonly visited: Visited;
}

interface RequestState {
  /** The text of the address bar; undefined until the user types or sends. */
  readonly typed: string | undefined;
  /** The address of the browser's load, while that runs. */
  readonly repeated: string | undefined;
  readonly addresses: readonly OutsideAddress[];
  readonly visited: Visited | undefined;
  readonly pressed: Pressed | undefined;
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

const TRIED_MAX = 6;

export const useRequest = create<RequestState>(() => ({
  typed: undefined,
  repeated: undefined,
  addresses: [],
  visited: undefined,
  pressed: undefined,
  sending: undefined,
  journey: undefined,
  stop: 0,
  tried: [],
  changed: 0,
}));

/** Returns the text of the address bar. */
export function addressIn({ typed, repeated, addresses }: RequestState): string {
  return typed ?? repeated ?? addresses[0]?.address ?? '';
}

/** Returns whether the address bar names an object, to which a port-forward leads. */
export function namesObject(state: RequestState): boolean {
  return objectAddress(addressIn(state)) !== undefined;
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
  pressed,
  journey,
  changed,
}: RequestState): 'changed' | 'other' | undefined {
  const root = resultOf(visited)?.root;
  if (root === undefined) return undefined;
  if (root < changed) return 'changed';
  const newest = Math.max(root, resultOf(pressed?.visited)?.root ?? 0);
  return journey && journey.root > newest ? 'other' : undefined;
}

/** Returns the last response to a lesson's button, unless the user has changed the cluster since. */
export function currentPressed({ pressed, changed }: RequestState): Pressed | undefined {
  return (resultOf(pressed?.visited)?.root ?? changed) < changed ? undefined : pressed;
}

/** Sets the text of the address bar; undefined for the first known address. */
export function typeAddress(typed: string | undefined): void {
  useRequest.setState({ typed });
}

/** Shows the address of a load. One that runs replaces the bar's text; one that has ended only fills a bar that was reset. */
export function showRepeated(address: string | undefined, hasEnded: boolean): void {
  const repeated = hasEnded ? undefined : address;
  useRequest.setState(({ typed }) => ({ repeated, typed: repeated ?? typed ?? address }));
}

/** Takes the addresses that the cluster has outside. */
export function setAddresses(addresses: readonly OutsideAddress[]): void {
  useRequest.setState({ addresses });
}

/** Records which client waits for its request; undefined when it has ended. */
export function setSending(sending: RequestState['sending']): void {
  useRequest.setState({ sending });
}

/** Shows an answer, or why nothing was sent, in the browser's page. */
export function showVisited(visited: Visited): void {
  useRequest.setState({ visited });
}

/** Shows the response to a lesson's button. */
export function showPressed(pressed: Pressed): void {
  useRequest.setState({ pressed });
}

/** Draws a request up to a stop; undefined for none. */
export function drawJourney(journey: Journey | undefined, stop: number): void {
  useRequest.setState({ journey, stop });
}

/** Moves the dot to a stop of the drawn request. */
export function reachStop(stop: number): void {
  useRequest.setState({ stop });
}

/** Puts a request first in the list of the last ones. */
export function addTried(journey: Journey): void {
  useRequest.setState(({ tried }) => ({
    tried: [journey, ...tried.filter((j) => j.root !== journey.root)].slice(0, TRIED_MAX),
  }));
}

/** Marks the requests before the change with this root as out of date. */
export function outdateRequests(changed: number): void {
  useRequest.setState({ changed });
}

/** Forgets the requests of a cluster that was replaced. */
export function forgetRequests(): void {
  useRequest.setState({ tried: [], visited: undefined, pressed: undefined, changed: 0 });
}
