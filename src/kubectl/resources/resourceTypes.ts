import type { Kind } from '../../engine/api/Kind.ts';
import type { KubectlError } from '../client/errors.ts';
import { quoted, UnknownTypeError } from '../client/errors.ts';
import { everyKind } from './customKinds.ts';

/** Resources behind `all`, in the order of discovery. */
const ALL = [
  'pods',
  'replicationcontrollers',
  'services',
  'daemonsets.apps',
  'deployments.apps',
  'replicasets.apps',
  'statefulsets.apps',
  'horizontalpodautoscalers.autoscaling',
  'cronjobs.batch',
  'jobs.batch',
];

/** Returns the kinds that `all` expands to. */
export function allKinds(): readonly Kind[] {
  return ALL.flatMap((name) => findKind(name) ?? []);
}

/** kubectl's refusal of an unknown resource type. */
export function noSuchType(name: string): KubectlError {
  const [resource = ''] = name.split('.');
  return new UnknownTypeError(`the server doesn't have a resource type ${quoted(resource)}`);
}

/** Returns the kind that a user names, or throws kubectl's error. */
export function kindNamed(name: string): Kind {
  const kind = findKind(name);
  if (!kind) throw noSuchType(name);
  return kind;
}

/**
 * Resolves names such as `pods`, `pod`, `po`, `Pod`, `deployments.apps`, `deployments.v1.apps`.
 * Models: apimachinery pkg/api/meta RESTMapper, client-go restmapper shortcut expansion
 */
export function findKind(name: string): Kind | undefined {
  const [word, ...rest] = name.split('.');
  const group = rest.join('.');
  const matches = everyKind().filter(
    (k) => isNamed(k, word!) && inGroup(k, group, rest.length > 0),
  );
  return matches.sort((a, b) => rank(a) - rank(b))[0];
}

function isNamed(k: Kind, word: string): boolean {
  const w = word.toLowerCase();
  return (
    k.resource === w || k.singular === w || k.kind.toLowerCase() === w || k.shortNames.includes(w)
  );
}

function inGroup(k: Kind, group: string, given: boolean): boolean {
  if (!given) return true;
  return group === `${k.version}.${k.group}` || (k.group !== '' && k.group.startsWith(group));
}

/** Core first, then the newest version. */
function rank(k: Kind): number {
  const version = Number(/\d+/.exec(k.version)![0]);
  return (k.group === '' ? 0 : 1_000) - version;
}

/** `pods`, `deployments.apps`. */
export function resourceName(k: Kind): string {
  return k.group === '' ? k.resource : `${k.resource}.${k.group}`;
}

/** `Pod`, `Deployment.apps`. Models: apimachinery schema.GroupKind String */
export function groupKind(k: Kind): string {
  return k.group === '' ? k.kind : `${k.kind}.${k.group}`;
}

/** `pod`, `deployment.apps`. */
export function kindName(k: Kind): string {
  const kind = k.kind.toLowerCase();
  return k.group === '' ? kind : `${kind}.${k.group}`;
}
