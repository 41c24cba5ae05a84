import { create } from 'zustand';
import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { NETWORK_PATH } from '../../../engine/api/networkPath.ts';
import { isChange } from '../../../protocol/isChange.ts';
import { useContextOf } from './contextStore.ts';
import { can } from './permissions.ts';
import { LESSON_PROFILE } from './lessonStore.ts';

/** What the user has made in a visit. What links, lessons and lectures do is no part of it. */
export interface Work {
  /**
   * When the user last changed or chose it, ms since the Unix epoch. It is 0 if there is no work, or
   * if another visit has all of it.
   */
  readonly at: number;
  /** The name that the user gave it, or ''. */
  readonly name: string;
  /** Files were written in the editor or the terminal, outside of lessons. */
  readonly files: boolean;
  /** The profiles that the user has changed, each with the names of its first objects. */
  readonly clusters: Readonly<Record<string, readonly string[]>>;
  /** The title of the lesson in which the user last worked. */
  readonly lesson?: string;
}

export const NO_WORK: Work = { at: 0, name: '', files: false, clusters: {} };

/** Work without a name is listed by this many of its objects and files. */
export const NAMES_MAX = 3;

/** The work in this tab's visit. */
export const useWork = create<Work>(() => NO_WORK);

let scripts = 0;

/** Stops counting changes as the user's, until the returned function is first called. */
export function beginScript(): () => void {
  let ended = false;
  scripts++;
  return () => {
    if (!ended) scripts--;
    ended = true;
  };
}

/** Runs a synchronous step of a link, a lesson or a lecture. */
export function scripted<T>(step: () => T): T {
  const end = beginScript();
  try {
    return step();
  } finally {
    end();
  }
}

/** Returns whether a change that is made now is the user's, and no script's. */
export function isUsersChange(): boolean {
  return scripts === 0 && can('recordWork');
}

/** Returns the names that list a profile's work, or undefined if the user has not changed it. */
export function workIn(profile: string): readonly string[] | undefined {
  const { clusters } = useWork.getState();
  return Object.hasOwn(clusters, profile) ? clusters[profile] : undefined;
}

/** Records that the user has changed a profile's cluster, perhaps by creating an object. */
export function noteClusterWork(profile: string, name?: string): void {
  if (!isUsersChange()) return;
  const names = [...new Set([...(workIn(profile) ?? []), ...(name ? [name] : [])])];
  const clusters = { ...useWork.getState().clusters, [profile]: names.slice(0, NAMES_MAX) };
  useWork.setState({ at: Date.now(), clusters });
}

/** Marks the user's files as modified, even during a lesson or a script. */
export function noteOwnFiles(): void {
  useWork.setState({ at: Date.now(), files: true });
}

/** Records that the user has written a file. In a lesson it belongs to the lesson's cluster. */
export function noteFileWork(): void {
  if (!can('ownFiles')) noteClusterWork(LESSON_PROFILE);
  else if (isUsersChange()) noteOwnFiles();
}

/** Sending traffic to an application, or asking what one may do, makes nothing. */
function isWork(command: ClusterCommand): boolean {
  if (command.do !== 'request')
    return isChange(command) && !['traffic', 'load', 'stopLoad', 'compact'].includes(command.do);
  const { path, background } = command;
  return isChange(command) && !background && path !== NETWORK_PATH && !/\w+reviews$/.test(path);
}

/** Returns the name of the object that a command creates, if that is work. The Pod of `kubectl run -i` is only a tool. */
export function createdName(command: ClusterCommand): string | undefined {
  const body = command.do === 'request' && command.method === 'POST' ? command.body : undefined;
  const { metadata, spec } = (body ?? {}) as {
    metadata?: { name?: unknown };
    spec?: { containers?: readonly { stdinOnce?: unknown }[] };
  };
  if (spec?.containers?.[0]?.stdinOnce) return undefined;
  const name = metadata?.name;
  return typeof name === 'string' && isWork(command) ? name : undefined;
}

/** Records a command to the open cluster, if it is work. */
export function noteCommand(command: ClusterCommand): void {
  if (isWork(command)) noteClusterWork(useContextOf.getState().profile, createdName(command));
}

/** Forgets the work in a profile, because it was deleted or is stored in another visit. */
export function forgetWorkIn(profile: string): void {
  const { at, name, files, clusters: before } = useWork.getState();
  const { [profile]: _, ...clusters } = before;
  const remains = files || name !== '' || Object.keys(clusters).length > 0;
  useWork.setState({ at: remains ? at : 0, clusters });
}

/** Takes over stored work, or changes its name or time. */
export function setWork(work: Partial<Work>): void {
  useWork.setState(work);
}
