import type {
  ClusterCommand,
  Fault,
  RequestCommand,
} from '../../../../engine/api/ClusterCommand.ts';
import type { Node } from '../../../../engine/api/core/node/fields.ts';
import { templateOf } from '../../../../engine/api/helpers/podTemplate.ts';
import { CONTROL_PLANE_TARGET } from '../../../../engine/api/machines.ts';
import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import { isChange } from '../../../../protocol/isChange.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { TimeAction } from '../../../../protocol/overTime.ts';
import type { Stored } from '../../../read/ObjectSource.ts';
import { requested } from '../../../run/lastAction.ts';
import { Revisions } from '../../rollout/Revisions.ts';
import type { Rolled } from '../../rollout/Rolled.ts';
import type { Subject } from './Subject.ts';

type Untimed = Omit<TimeAction, 'at'>;

/** Actions that follow each other within this time belong together. */
export const TOGETHER_US = 2 * SECOND;

const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** These end or complete an earlier action. */
const SEQUELS = new Set<TimeAction['kind']>(['stopLoad', 'powerOn', 'repair', 'uncordon']);

function ofRequest(request: RequestCommand, { objects }: Subject): Untimed | undefined {
  if (!isChange(request)) return undefined;
  const { target: named, subresource } = requested(request);
  const { kind } =
    objects.kinds.find(({ resource }) => resource.split('/').at(-1) === named?.resource) ?? {};
  if (!named?.name || !kind) return undefined;
  const target = [kind, named.namespace, named.name].filter(Boolean).join('/');
  if (subresource === 'eviction') return { kind: 'drain', target };
  if (request.method === 'POST') return subresource ? undefined : { kind: 'create', target };
  if (request.method === 'DELETE') return { kind: 'delete', target };
  const patch = request.method === 'PATCH' && templateOf({ ...(request.body as Stored), kind });
  if (patch && !patch.spec && patch.metadata?.annotations?.[RESTARTED_AT])
    return { kind: 'restart', target };
  const cordons =
    kind === 'Node' ? (request.body as Node | undefined)?.spec?.unschedulable : undefined;
  return { kind: cordons === undefined ? 'edit' : cordons ? 'cordon' : 'uncordon', target };
}

function ofFault(fault: Fault): Untimed {
  if (fault.kind === 'kill-container') return { kind: 'kill', target: `Pod/${fault.target}` };
  if (fault.target === CONTROL_PLANE_TARGET)
    return { kind: fault.kind === 'start' ? 'repair' : 'fault', target: '' };
  const [machine = '', process] = fault.target.split('/');
  const target = /[*=]/.test(machine) ? '' : `Node/${machine}`;
  if (fault.kind === 'stop' && !process) return { kind: 'powerOff', target };
  if (fault.kind === 'start') return { kind: process ? 'repair' : 'powerOn', target };
  const repairs = fault.kind === 'heal' || (fault.kind === 'pressure' && !fault.available);
  return { kind: repairs ? 'repair' : 'fault', target };
}

/** Returns the action that a command attempts. Whether it affects the Pods shows only when it runs. */
export function attemptOf(command: ClusterCommand, subject: Subject): Untimed | undefined {
  if (command.do === 'request') return ofRequest(command, subject);
  if (command.do === 'fault') return ofFault(command.fault);
  if (command.do === 'load') return { kind: 'load', target: '', count: command.perSecond };
  if (command.do === 'stopLoad') return { kind: 'stopLoad', target: '' };
  if (command.do === 'removeWorker') return { kind: 'delete', target: `Node/${command.machine}` };
  if (command.do === 'resizeMachine') return { kind: 'edit', target: `Node/${command.machine}` };
  if (command.do !== 'describeImage') return undefined;
  const { initContainers = [], containers = [] } = subject.template?.spec ?? {};
  const isDescribed = [...initContainers, ...containers].some((c) => c.image === command.image);
  return isDescribed ? { kind: 'describe', target: subject.key } : undefined;
}

/** Names an edit by what it changed. Returns undefined if it cannot affect a Pod. */
export function editOf(
  old: Stored,
  object: Stored,
  { objects }: Subject,
): Pick<TimeAction, 'kind' | 'count'> | undefined {
  const differs = (read: (version: Stored) => unknown): boolean =>
    JSON.stringify(read(old)) !== JSON.stringify(read(object));
  if (
    object.kind === 'Deployment' &&
    differs(templateOf) &&
    Revisions.of(objects, object as Rolled).newest
  )
    return { kind: 'rollback' };
  if (
    differs((o) => templateOf(o)?.metadata?.annotations?.[RESTARTED_AT]) &&
    !differs((o) => templateOf(o)?.spec)
  )
    return { kind: 'restart' };
  if (object.kind !== 'Pod' && differs(templateOf)) return { kind: 'deploy' };
  const replicasOf = (o: Stored): number => (o as Rolled).spec?.replicas ?? 0;
  if (differs(replicasOf)) return { kind: 'scale', count: replicasOf(object) };
  const hasSelectedLabels = object.kind === 'Pod' || object.kind === 'Node';
  return differs((o) => ({ ...o, metadata: hasSelectedLabels && o.metadata?.labels, status: null }))
    ? { kind: 'edit' }
    : undefined;
}

const isOfConfig = ({ target }: TimeAction): boolean => /^(?:ConfigMap|Secret)\//.test(target);

/** A change of configuration is completed by a restart in any form, or by recreating its source. */
function completesConfig(action: TimeAction): boolean {
  const { kind, target } = action;
  if (kind === 'create') return isOfConfig(action);
  return kind === 'restart' || kind === 'kill' || (kind === 'delete' && target.startsWith('Pod/'));
}

/** Returns whether an action goes on with the picture so far, instead of beginning a new one. */
export function continues(
  previous: TimeAction | undefined,
  action: TimeAction,
  subject: Subject,
): boolean {
  const { kind, target, at } = action;
  if (SEQUELS.has(kind) || (subject.isNode && target !== subject.key && kind !== 'powerOff'))
    return true;
  if (!previous) return false;
  const gap = at - previous.at;
  if (gap < TOGETHER_US) return true;
  if (gap > 10 * MINUTE) return false;
  if (kind === 'drain') return previous.kind === 'cordon' || previous.kind === 'drain';
  if (kind === 'load') return previous.kind !== 'create' && gap < MINUTE;
  if (isOfConfig(previous) && previous.kind !== 'create') return completesConfig(action);
  if (kind === 'create') return target !== subject.key;
  // Replacing the Pods completes the loss of their node.
  return previous.kind === 'powerOff' && (kind === 'delete' || parseKey(target).kind === 'Node');
}
