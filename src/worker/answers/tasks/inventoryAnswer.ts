import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { SessionInput } from '../../../engine/api/Request.ts';
import { NETWORK_PATH } from '../../../engine/api/networkPath.ts';
import type { TerminalTask } from '../../../engine/network/client/TerminalTask.ts';
import type { ComponentRow } from '../../../protocol/rows.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { controlPlaneRows, otherRows } from '../../simulated/componentRows.ts';
import { ResponseLog } from '../../run/ResponseLog.ts';
import type { Run } from '../../run/Run.ts';
import type { LoadErrors } from '../load/loadErrors.ts';
import { loadErrors } from '../load/loadErrors.ts';
import { isChange } from '../../../protocol/isChange.ts';

/** The state of a cluster at one moment, as the checks of a lesson read it. */
export interface Inventory {
  /** Virtual time, µs. */
  readonly now: number;
  /** The stored objects of the requested kinds. */
  readonly objects: readonly KubeObject[];
  readonly components: readonly ComponentRow[];
  /** Names of the machines without power. */
  readonly off: readonly string[];
  readonly load: LoadErrors | undefined;
  /** The commands of this branch up to now, each as one line. */
  readonly commands: readonly {
    readonly at: number;
    readonly text: string;
    readonly isChange: boolean;
    /** It is more than a call to an application or a question about permissions. */
    readonly isWrite?: boolean;
    /** Is undefined for a command that gets none, such as a fault. */
    readonly responses?: readonly string[] | undefined;
  }[];
}

function lineOf(c: ClusterCommand): string {
  if (c.do === 'open') return lineOf(c.request);
  if (c.do === 'traffic') return c.command.join(' ');
  if (c.do === 'fault') return `${c.fault.kind} ${c.fault.target}`;
  if (c.do !== 'request') return c.do;
  if (c.path === NETWORK_PATH) {
    const request = (c.body as Partial<TerminalTask> | undefined)?.request;
    return `${c.method} ${c.path} ${request && 'host' in request ? request.host : ''}`;
  }
  const typed = (c.body as SessionInput | undefined)?.stdin ?? [];
  return [c.method, c.path, ...Object.values(c.query ?? {}), typed].flat().join(' ');
}

function isWrite(c: ClusterCommand): boolean {
  if (c.do !== 'request') return isChange(c) && c.do !== 'traffic';
  return (
    isChange(c) &&
    c.path !== NETWORK_PATH &&
    !/\/(?:exec|attach|portforward|\w+reviews)$/.test(c.path)
  );
}

const ANSWERED: ReadonlySet<ClusterCommand['do']> = new Set(['request', 'open', 'traffic']);

/** Handles `inventory`. Reads the store directly, so it also works without an API server. */
export function inventoryAnswer(run: Run, q: { readonly kinds: readonly string[] }): Inventory {
  const { cluster } = run;
  const objects: KubeObject[] = [];
  newestMember(cluster).state.kvs.range('/registry/', '/registry0', (kv) => {
    const object = kv.value as KubeObject;
    if (q.kinds.includes(object.kind ?? '')) objects.push(object);
  });
  const controlPlane = controlPlaneRows(cluster);
  const down = cluster.kernels.filter((k) => !k.up && !cluster.removed.includes(k.machine));
  const log = ResponseLog.of(run);
  return {
    now: cluster.sim.now,
    objects,
    components: [...controlPlane, ...otherRows(cluster, new Set(controlPlane.map((c) => c.id)))],
    off: down.map((k) => k.machine),
    load: loadErrors(cluster),
    commands: run.commands.map((recorded) => ({
      at: recorded.at,
      text: lineOf(recorded.command),
      isChange: isChange(recorded.command),
      isWrite: isWrite(recorded.command),
      responses: ANSWERED.has(recorded.command.do) ? log.to(recorded) : undefined,
    })),
  };
}
