import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { WrittenField } from '../../../protocol/effects.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { literal } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import { objectRef } from '../../base/story/objectKey.ts';
import type { Action } from './readAction.ts';

type Request = Extract<ClusterCommand, { do: 'request' }>;

/** The paths of the fields whose result says more than their value. */
const TITLE_FIELDS = /^spec\.unschedulable$|\/restartedAt$/;

/** Returns whether a command or a value is short enough for a title. */
export const fitsTitle = (command: string): boolean => /^[^`\n]{1,48}$/.test(command);

/** Names one or two objects, or the first one and the number of the others. */
export function nameObjects(keys: readonly string[]): string {
  const [first = '', second] = keys
    .map(parseKey)
    .map(({ kind, name }) => `${kind} \`${literal(name)}\``);
  if (keys.length > 2)
    return translate('proposal:objects.many', { first, others: keys.length - 1 });
  return second ? translate('proposal:objects.two', { first, second }) : first;
}

/** Returns the field that is all that an action has written, if a title can say what became of it. */
export function titleField({ effects }: Action): WrittenField | undefined {
  const [only, second] = effects?.written.filter(({ isDirect }) => isDirect) ?? [];
  const [field, other] = only?.fields ?? [];
  return !second && !other && TITLE_FIELDS.test(field?.path ?? '') ? field : undefined;
}

/** Returns whether a command is the request of `kubectl rollout undo`. */
export function isRollback(command: ClusterCommand): boolean {
  const body = command.do === 'request' && command.body;
  return Array.isArray(body) && JSON.stringify(body).includes('"path":"/spec/template"');
}

const isTo = (subresource: string, command: ClusterCommand): command is Request =>
  command.do === 'request' && objectRef(command.path).subresource === subresource;

/** Returns whether an action is `kubectl drain`. Its first key is then the node. */
export function isDrain({ changes, keys: [key = ''] }: Action): boolean {
  return key.startsWith('Node/') && changes.some((one) => isTo('eviction', one));
}

/** Returns the only command that an action has run in a Pod, or ''. */
export function commandInPod({ changes }: Action): string {
  const runs = changes.filter((one) => isTo('exec', one));
  const [command = '', other] = new Set(
    runs.map(({ query }) => [query?.['command']].flat().join(' ')),
  );
  return other === undefined ? command : '';
}

function nameRequests(requests: readonly Request[], action: Action) {
  const { keys, what, rejection, effects } = action;
  const objects = nameObjects(keys);
  if (isDrain(action)) return translate('proposal:action.drain', { objects });
  if (what === 'exec') {
    const command = commandInPod(action);
    const verb = fitsTitle(command) ? 'exec' : 'execLong';
    return translate(`proposal:action.${verb}`, { objects, command: literal(command) });
  }
  if (what === 'eviction')
    return translate(rejection ? 'proposal:attempt.evict' : 'proposal:action.evict', { objects });
  if (what !== 'POST' && what !== 'PATCH' && what !== 'DELETE') return undefined;
  const verb = requests.every(({ method }) => method === what) ? what : 'PATCH';
  if (rejection) {
    // A server-side apply creates an object with a PATCH.
    const isCreation = effects?.rulings[0]?.subject.attempt === 'create';
    return translate(`proposal:attempt.${isCreation ? 'POST' : verb}`, { objects });
  }
  return translate(`proposal:action.${verb}`, { objects });
}

function nameTraffic(command: ClusterCommand | undefined): string | undefined {
  if (command?.do !== 'load' && command?.do !== 'traffic') return undefined;
  const words = command.command;
  const url = words.find((word) => word.includes('://')) ?? (words.length === 2 && words[1]);
  if (!url) return undefined;
  return command.do === 'load'
    ? translate('proposal:action.load', { url: literal(url), count: command.perSecond })
    : translate('proposal:action.request', { url: literal(url) });
}

/** Returns the title of a slide about an action that was refused or has no known result, or '' if the action has no name. */
export function nameAction(action: Action): string {
  const { what, subject, changes, keys, line } = action;
  const requests = changes.filter((command) => command.do === 'request');
  const own =
    requests.length > 0 && keys.length > 0
      ? nameRequests(requests, action)
      : nameTraffic(changes[0]);
  if (own) return own;
  if (requests.length === changes.length && line)
    return fitsTitle(line)
      ? translate('proposal:action.line', { command: literal(line) })
      : translate('proposal:action.line', { command: literal(line.split(/\s+/, 2).join(' ')) });
  if (what === 'other') return '';
  const name = translate(`undone:what.${what}`, { subject: literal(subject), defaultValue: '' });
  return name.replace(/^(?!kube)[a-z]/, (letter) => letter.toUpperCase());
}
