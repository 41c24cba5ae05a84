import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { EffectsQuestion } from '../../../protocol/effects.ts';
import { isChange } from '../../../protocol/isChange.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { requested, targetOf } from '../../run/lastAction.ts';
import { lastChange } from '../../run/lastChange.ts';
import { RECORD_NAME } from './helmReleases.ts';

/** The commands of one action that may have changed something. There is at least one. */
export type Action = readonly RecordedCommand[];

/** Bounds the search for earlier actions. A step of an experiment can be many actions of one request. */
const ACTIONS_MAX = 100;

/** A drain waits 5 s between its attempts, and may go on for hours. */
const RETRY_US = 8e6;
const REQUESTS_MAX = 1000;

const CONNECTIONS = new Set(['exec', 'attach', 'portforward', 'proxy', 'token']);

/** Returns the root of all that follows from a command. */
export function rootOf({ seq }: RecordedCommand): number {
  return seq + 1;
}

/** Returns whether a command can write an object, by itself or through the cluster's programs. */
export function isWrite({ command }: RecordedCommand): boolean {
  if (command.do !== 'request') return !['traffic', 'load', 'stopLoad'].includes(command.do);
  const { target, subresource = '' } = requested(command);
  return (
    target !== undefined && !target.resource.endsWith('reviews') && !CONNECTIONS.has(subresource)
  );
}

/** Returns the key of the object that a command is aimed at; its name is '' if the server generates it. */
export function targetKey(
  objects: StoredObjects,
  { command }: RecordedCommand,
): string | undefined {
  const { resource, namespace, name } = targetOf(command) ?? {};
  const { kind } = objects.kinds.find((k) => k.resource.split('/').at(-1) === resource) ?? {};
  return kind && `${kind}/${namespace && `${namespace}/`}${name}`;
}

/** Returns what a request is for, if it is of a kind that a command line sends after a wait. */
function purposeOf({ command }: RecordedCommand): 'eviction' | 'record' | undefined {
  if (command.do !== 'request') return undefined;
  const { target, subresource } = requested(command);
  if (subresource === 'eviction') return subresource;
  return target?.resource === 'secrets' && target.name.startsWith(RECORD_NAME)
    ? 'record'
    : undefined;
}

/** The page ends an action at a pause, but `kubectl drain` tries again, and Helm records its result after `--wait`. */
function resumes(later: Action, earlier: Action): boolean {
  const last = earlier.at(-1)!;
  if (later.every((one) => purposeOf(one) === 'eviction'))
    return purposeOf(last) === 'eviction' && later[0]!.at - last.at < RETRY_US;
  const isUnfinished =
    purposeOf(last) !== 'record' && earlier.some((one) => purposeOf(one) === 'record');
  return isUnfinished && later.every((one) => purposeOf(one) === 'record');
}

/** Yields the actions of a run, the newest first. */
function* newestFirst(all: readonly RecordedCommand[]): Generator<Action> {
  let commands = all;
  let later: Action | undefined;
  for (let at = lastChange({ commands }); at > 0; at = lastChange({ commands })) {
    const start = commands.findLastIndex((c) => c.at < at) + 1;
    const action = commands.slice(start).filter((c) => isChange(c.command));
    commands = commands.slice(0, start);
    const isResumed = later !== undefined && later.length < REQUESTS_MAX && resumes(later, action);
    if (later && !isResumed) yield later;
    later = isResumed ? [...action, ...later!] : action;
  }
  if (later) yield later;
}

/** Returns the actions that a question selects, the oldest first. */
export function selectedActions(
  commands: readonly RecordedCommand[],
  { since = Infinity, until = Infinity, onlyWrites }: EffectsQuestion,
): readonly Action[] {
  const found: Action[] = [];
  let count = 0;
  for (const action of newestFirst(commands)) {
    const { at } = action[0]!;
    if (at > until) continue;
    if (++count > ACTIONS_MAX || (found.length > 0 && at < since)) break;
    if (found.length > 0 || !onlyWrites || action.some(isWrite)) found.unshift(action);
  }
  return found;
}
