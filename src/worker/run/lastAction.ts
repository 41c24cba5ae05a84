import type { ClusterCommand, Fault, RecordedCommand } from '../../engine/api/ClusterCommand.ts';
import { CONTROL_PLANE_TARGET, zoneOfTarget } from '../../engine/api/machines.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { ActionTarget, LastAction } from '../../protocol/lastAction.ts';
import { isChange } from '../../protocol/isChange.ts';
import { isDnsFault } from './dnsFault.ts';
import { lastChange } from './lastChange.ts';

type Named = Omit<LastAction, 'more'>;
type RequestCommand = Extract<ClusterCommand, { do: 'request' }>;

/** Matches an API path: its namespace, resource, name and subresource. */
const OBJECT =
  /^\/(?:api|apis\/[^/]+)\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)(?:\/([^/]+))?(?:\/([^/]+))?/;

/** Returns the object and the subresource that a request is aimed at. */
export function requested({ path, body }: RequestCommand) {
  const [, namespace = '', resource, inPath, subresource] = OBJECT.exec(path) ?? [];
  const name = inPath ?? (body as KubeObject | undefined)?.metadata?.name ?? '';
  return { target: resource ? { resource, namespace, name } : undefined, subresource };
}

function ofRequest(request: RequestCommand): Named {
  const { method } = request;
  const { target, subresource } = requested(request);
  if (!target) return { what: 'other', subject: '' };
  const subject = [target.resource, target.name].filter(Boolean).join('/');
  if (method === 'POST' && subresource) return { what: subresource, subject };
  return { what: method === 'PUT' ? 'PATCH' : method, subject };
}

function ofFault({ kind, target }: Fault): Named {
  if (target === CONTROL_PLANE_TARGET) return { what: `${kind}.controlPlane`, subject: '' };
  return { what: kind, subject: zoneOfTarget(target) ?? target };
}

function named(c: ClusterCommand): Named {
  if (c.do === 'request') return ofRequest(c);
  if (c.do === 'fault') return ofFault(c.fault);
  if (c.do === 'break' && c.step !== 'puzzle' && isDnsFault(c.fault))
    return { what: c.step === 'mend' ? 'mendDns' : 'breakDns', subject: '' };
  if (c.do === 'writeFile') return { what: c.do, subject: `${c.machine}:${c.path}` };
  if (c.do === 'podNetwork') return { what: c.do, subject: c.backend };
  if (c.do === 'describeImage') return { what: c.do, subject: c.image };
  if (c.do === 'proxyMode') return { what: c.do, subject: c.mode };
  return { what: c.do, subject: 'machine' in c && typeof c.machine === 'string' ? c.machine : '' };
}

/** Names the action that Undo would drop; undefined if there is none. */
export function lastAction(run: {
  readonly commands: readonly RecordedCommand[];
}): LastAction | undefined {
  const since = lastChange(run);
  const [first, ...rest] = run.commands.filter((c) => c.at >= since && isChange(c.command));
  if (!first || since === 0) return undefined;
  return { ...named(first.command), more: first.command.do === 'request' ? rest.length : 0 };
}

const LISTED_MAX = 15;

/** Names the newest actions, each with its beginning in µs, from the last to the first. */
export function lastActions(run: {
  readonly commands: readonly RecordedCommand[];
}): readonly (LastAction & { readonly at: number })[] {
  const found = [];
  for (let { commands } = run; found.length < LISTED_MAX;) {
    const action = lastAction({ commands });
    if (!action) break;
    const at = lastChange({ commands });
    found.push({ ...action, at });
    commands = commands.filter((c) => c.at < at);
  }
  return found;
}

/** Returns the object or the machine that a command is aimed at. */
export function targetOf(c: ClusterCommand): ActionTarget | undefined {
  if (c.do === 'request') return requested(c).target;
  const machine = c.do === 'fault' ? c.fault.target : 'machine' in c && c.machine;
  const isMachine =
    typeof machine === 'string' && !/[/=]/.test(machine) && machine !== CONTROL_PLANE_TARGET;
  return isMachine ? { resource: 'nodes', namespace: '', name: machine } : undefined;
}

/** Names the last action up to a time in µs. */
export function actionBefore(
  run: { readonly commands: readonly RecordedCommand[] },
  until: number,
): LastAction | undefined {
  return lastAction({ commands: run.commands.filter((c) => c.at <= until) });
}
