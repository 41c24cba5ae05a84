import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { EffectsQuestion } from '../../../protocol/effects.ts';
import { isChange } from '../../../protocol/isChange.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { requested, targetOf } from '../../run/lastAction.ts';
import { lastChange } from '../../run/lastChange.ts';

/** The commands of one action that may have changed something. There is at least one. */
export type Action = readonly RecordedCommand[];

/** Bounds the search for earlier actions. A step of an experiment can be many actions of one request. */
const ACTIONS_MAX = 100;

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

/** Returns the actions that a question selects, the oldest first. */
export function selectedActions(
  all: readonly RecordedCommand[],
  { since, until = Infinity, onlyWrites }: EffectsQuestion,
): readonly Action[] {
  const found: Action[] = [];
  let commands = all;
  for (let count = 0; count < ACTIONS_MAX;) {
    const at = lastChange({ commands });
    if (at === 0 || (found.length > 0 && at < (since ?? Infinity))) break;
    const start = commands.findLastIndex((c) => c.at < at) + 1;
    const action = commands.slice(start).filter((c) => isChange(c.command));
    commands = commands.slice(0, start);
    if (at > until) continue;
    count++;
    if (found.length > 0 || !onlyWrites || action.some(isWrite)) found.unshift(action);
  }
  return found;
}
