import type { ClusterCommand } from '../../../../../engine/api/ClusterCommand.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import { literal } from '../../../../../protocol/markup.ts';
import { translate } from '../../../../base/kit/translate.ts';
import { objectRef } from '../../../../base/story/objectKey.ts';
import type { Action } from './readAction.ts';

type Request = Extract<ClusterCommand, { do: 'request' }>;

/** The fields by which a patch is recognized. */
interface Patch {
  readonly metadata?: { readonly labels?: unknown };
  readonly spec?: {
    readonly replicas?: number;
    readonly unschedulable?: boolean | null;
    readonly taints?: unknown;
    readonly template?: {
      readonly metadata?: { readonly annotations?: Readonly<Record<string, unknown>> };
      readonly spec?: { readonly containers?: readonly { readonly image?: string }[] };
    };
  };
}

/** A longer command would fill the title. */
const fitsTitle = (command: string): boolean => /^[^`\n]{1,48}$/.test(command);

/** Names one or two objects, or the first one and the number of the others. */
export function nameObjects(keys: readonly string[]): string {
  const [first = '', second] = keys
    .map(parseKey)
    .map(({ kind, name }) => `${kind} \`${literal(name)}\``);
  if (keys.length > 2)
    return translate('proposal:objects.many', { first, others: keys.length - 1 });
  return second ? translate('proposal:objects.two', { first, second }) : first;
}

function namePatch({ method, path, body }: Request, objects: string): string | undefined {
  if (method !== 'PATCH' && objectRef(path).subresource !== 'scale') return undefined;
  const { metadata, spec } = (body ?? {}) as Patch;
  // A server-side apply sends the whole object, which does not tell what has changed.
  if (Object.keys(spec ?? {}).length > 1) return undefined;
  const { replicas, unschedulable, taints, template } = spec ?? {};
  const image = template?.spec?.containers?.[0]?.image;
  if (image) return translate('proposal:action.image', { objects, image: literal(image) });
  if (replicas !== undefined)
    return translate('proposal:action.scale', { objects, count: replicas });
  const signs = {
    restart: template?.metadata?.annotations?.['kubectl.kubernetes.io/restartedAt'],
    rollBack: Array.isArray(body) && JSON.stringify(body).includes('"path":"/spec/template"'),
    cordon: unschedulable,
    uncordon: unschedulable !== undefined,
    taint: taints !== undefined,
    label: !spec && metadata?.labels,
  };
  const verb = (Object.keys(signs) as (keyof typeof signs)[]).find((name) => signs[name]);
  return verb && translate(`proposal:action.${verb}`, { objects });
}

function nameRequests(requests: readonly Request[], { keys, what, rejection }: Action) {
  const to = (name: string) => requests.filter(({ path }) => objectRef(path).subresource === name);
  const objects = nameObjects(keys);
  if (to('eviction').length > 0 && keys[0]!.startsWith('Node/'))
    return translate('proposal:action.drain', { objects });
  if (what === 'exec') {
    const lines = new Set(to('exec').map(({ query }) => [query?.['command']].flat().join(' ')));
    const [command = ''] = lines.size === 1 ? lines : [];
    const verb = fitsTitle(command) ? 'exec' : 'execLong';
    return translate(`proposal:action.${verb}`, { objects, command: literal(command) });
  }
  if (what === 'eviction') return translate('proposal:action.evict', { objects });
  if (what !== 'POST' && what !== 'PATCH' && what !== 'DELETE') return undefined;
  const count = (name: string): number => requests.filter(({ method }) => method === name).length;
  // Objects that are created and then adjusted are still new.
  const areNew = count('POST') >= keys.length && count('DELETE') === 0;
  const verb = areNew || count(what) === requests.length ? what : 'PATCH';
  if (rejection) return translate(`proposal:attempt.${verb}`, { objects });
  const patch = requests.length === 1 && namePatch(requests[0]!, objects);
  return patch || translate(`proposal:action.${verb}`, { objects });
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

/** Returns the title of a slide about an action, or '' if the action has no name. */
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
